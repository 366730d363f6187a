import type { ComponentMetadata } from '../../kube/contract/contract';
import { MACHINE_NOTES } from '../../nodes/host/machineNotes';

export const machineMetadata: ComponentMetadata = {
  // A stacked member has its node's name, so actions address it by its pod's.
  processes: {
    etcd: ({ kube, etcd }) =>
      kube?.controlPlane?.externalEtcd.length === 0
        ? etcd.members.map((name) => `etcd-${name}`)
        : [],
  },
  eventTypes: MACHINE_NOTES,
};

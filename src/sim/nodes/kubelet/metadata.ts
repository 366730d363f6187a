/** Entity names, event types and lane labels that kubelets contribute to scenarios and search. */

import type { ComponentMetadata } from '../../kube/contract/contract';

const getNodeNames: NonNullable<ComponentMetadata['entities']>[string] = ({ kube }) =>
  kube?.kubelets.map(({ name }) => name) ?? [];

export const kubeletMetadata: ComponentMetadata = {
  entities: { kubelet: getNodeNames },
  processes: { kubelet: getNodeNames },
  hosts: getNodeNames,
  eventTypes: ['reported', 'podWorker', 'orphan', 'mirrorRefused', 'roundTrip'],
  laneIds: ['nodes'],
};

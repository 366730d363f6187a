import type { Pod } from '../../../../kube/types';
import { ALLOWED, forbid, type Plugin } from './plugin';

const HOSTNAME = 'kubernetes.io/hostname';

/** No pod keeps others out of more than its own node (plugin/pkg/admission/antiaffinity). */
export const limitPodHardAntiAffinityTopology: Plugin<Pod> = {
  name: 'LimitPodHardAntiAffinityTopology',
  isOptional: true,
  handles: ['CREATE pods', 'UPDATE pods'],
  validate: (attributes) => {
    const { podAntiAffinity } = attributes.object.spec.affinity ?? {};
    const wide = podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.find(
      ({ topologyKey }) => topologyKey !== HOSTNAME,
    );
    return wide === undefined
      ? ALLOWED
      : forbid(
          attributes,
          `affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey ${wide.topologyKey} but only key ${HOSTNAME} is allowed`,
        );
  },
};

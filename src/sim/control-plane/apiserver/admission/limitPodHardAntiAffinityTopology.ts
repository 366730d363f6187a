import type { Pod } from '../../../kube/api/types';
import { HOSTNAME_LABEL } from '../../../kube/api/wellKnownNames';
import { type AdmissionPlugin, ALLOWED, forbid } from './plugin';

/** Limits required pod anti-affinity to a single node (plugin/pkg/admission/antiaffinity). */
export const limitPodHardAntiAffinityTopology: AdmissionPlugin<Pod> = {
  name: 'LimitPodHardAntiAffinityTopology',
  isOptional: true,
  handles: ['CREATE pods', 'UPDATE pods'],
  validate: (attributes) => {
    const { podAntiAffinity } = attributes.object.spec.affinity ?? {};
    const widerTerm = podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.find(
      ({ topologyKey }) => topologyKey !== HOSTNAME_LABEL,
    );
    return widerTerm === undefined
      ? ALLOWED
      : forbid(
          attributes,
          `affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey ${widerTerm.topologyKey} but only key ${HOSTNAME_LABEL} is allowed`,
        );
  },
};

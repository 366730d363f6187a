import { isSameJson } from '../../../base/kernel/json';
import { isExtendedResource } from '../../../kube/api/quotas';
import type { Pod, Toleration } from '../../../kube/api/types';
import { type AdmissionPlugin, ALLOWED, getAllContainers, withSpec } from './plugin';

/**
 * A pod that requests an extended resource tolerates the taint of the same name
 * (plugin/pkg/admission/extendedresourcetoleration).
 */
export const extendedResourceToleration: AdmissionPlugin<Pod> = {
  name: 'ExtendedResourceToleration',
  isOptional: true,
  handles: ['CREATE pods', 'UPDATE pods'],
  mutate: ({ object }) => {
    const { tolerations = [] } = object.spec;
    const requested = getAllContainers(object.spec).flatMap(({ resources }) =>
      Object.keys(resources?.requests ?? {}),
    );
    const missing = [...new Set(requested.filter(isExtendedResource))]
      .sort()
      .map((key): Toleration => ({ key, operator: 'Exists', effect: 'NoSchedule' }))
      .filter((toleration) => !tolerations.some((existing) => isSameJson(existing, toleration)));
    return missing.length === 0
      ? ALLOWED
      : { object: withSpec(object, { tolerations: [...tolerations, ...missing] }) };
  },
};

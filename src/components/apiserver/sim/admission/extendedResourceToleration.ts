import { isSameJson } from '../../../../kernel/json';
import { isExtended } from '../../../../kube/quotas';
import type { Pod, Toleration } from '../../../../kube/types';
import { ALLOWED, containersOf, type Plugin, withSpec } from './plugin';

/** Who asks for a device tolerates the taint of that name (plugin/pkg/admission/extendedresourcetoleration). */
export const extendedResourceToleration: Plugin<Pod> = {
  name: 'ExtendedResourceToleration',
  isOptional: true,
  handles: ['CREATE pods', 'UPDATE pods'],
  mutate: ({ object }) => {
    const { tolerations = [] } = object.spec;
    const asked = containersOf(object.spec).flatMap(({ resources }) =>
      Object.keys(resources?.requests ?? {}),
    );
    const missing = [...new Set(asked.filter(isExtended))]
      .sort()
      .map((key): Toleration => ({ key, operator: 'Exists', effect: 'NoSchedule' }))
      .filter((one) => !tolerations.some((own) => isSameJson(own, one)));
    return missing.length === 0
      ? ALLOWED
      : { object: withSpec(object, { tolerations: [...tolerations, ...missing] }) };
  },
};

import type { Pod } from '../../../../kube/types';
import { ALLOWED, forbid, type Plugin } from './plugin';

/** plugin/pkg/admission/runtimeclass. */
export const runtimeClass: Plugin<Pod> = {
  name: 'RuntimeClass',
  handles: ['CREATE pods'],
  mutate: (attributes) => {
    const name = attributes.object.spec.runtimeClassName;
    return name ? forbid(attributes, `pod rejected: RuntimeClass "${name}" not found`) : ALLOWED;
  },
};

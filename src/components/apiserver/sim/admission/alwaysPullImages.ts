import type { Pod } from '../../../../kube/types';
import { unsupported } from '../../kinds/causes';
import { unknownError } from '../status';
import {
  ALLOWED,
  type Attributes,
  aggregate,
  containersOf,
  forbid,
  type Plugin,
  withContainers,
} from './plugin';

/** Nobody runs an image only because somebody else has pulled it onto the node (plugin/pkg/admission/alwayspullimages). */
export const alwaysPullImages: Plugin<Pod> = {
  name: 'AlwaysPullImages',
  isOptional: true,
  handles: ['CREATE pods', 'UPDATE pods'],
  mutate: (attributes) =>
    hasNewImage(attributes)
      ? {
          object: withContainers(attributes.object, (one) =>
            one.imagePullPolicy === 'Always' ? one : { ...one, imagePullPolicy: 'Always' },
          ),
        }
      : ALLOWED,
  // A webhook may have changed it since.
  validate: (attributes) => {
    if (!hasNewImage(attributes)) return ALLOWED;
    const errors = (['initContainers', 'containers'] as const).flatMap((list) =>
      (attributes.object.spec[list] ?? []).flatMap(({ imagePullPolicy: policy }, i) => {
        if (policy === 'Always') return [];
        const { field, message } = unsupported(`spec.${list}[${i}].imagePullPolicy`, policy, [
          'Always',
        ]);
        return forbid(attributes, `${field}: ${message}`).refused.message ?? '';
      }),
    );
    // Wrapped in a list, they are no longer a 403.
    return errors.length === 0 ? ALLOWED : { refused: unknownError(aggregate(errors)) };
  },
};

function hasNewImage({ object, before }: Attributes<Pod>): boolean {
  const old = before === null ? [] : containersOf(before.spec).map(({ image }) => image);
  return containersOf(object.spec).some(({ image }) => !old.includes(image));
}

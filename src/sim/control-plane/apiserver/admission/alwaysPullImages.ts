import { aggregateErrors } from '../../../base/text/goFormat';
import type { Pod } from '../../../kube/api/types';
import { unsupported } from '../kinds/fieldErrors';
import { internalErrorStatus } from '../server/status';
import {
  type AdmissionAttributes,
  type AdmissionPlugin,
  ALLOWED,
  forbid,
  getAllContainers,
  mapContainers,
} from './plugin';

/**
 * Forces image pulls, so that a pod cannot use an image just because another user pulled it onto
 * the node (plugin/pkg/admission/alwayspullimages).
 */
export const alwaysPullImages: AdmissionPlugin<Pod> = {
  name: 'AlwaysPullImages',
  isOptional: true,
  handles: ['CREATE pods', 'UPDATE pods'],
  mutate: (attributes) =>
    hasNewImage(attributes)
      ? {
          object: mapContainers(attributes.object, (container) =>
            container.imagePullPolicy === 'Always'
              ? container
              : { ...container, imagePullPolicy: 'Always' },
          ),
        }
      : ALLOWED,
  // A webhook may have changed the policy after the mutation.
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
    // Errors wrapped in an aggregate become a 500 instead of a 403.
    return errors.length === 0
      ? ALLOWED
      : { refused: internalErrorStatus(aggregateErrors(errors)) };
  },
};

function hasNewImage({ object, before }: AdmissionAttributes<Pod>): boolean {
  const oldImages = before === null ? [] : getAllContainers(before.spec).map(({ image }) => image);
  return getAllContainers(object.spec).some(({ image }) => !oldImages.includes(image));
}

import { getObjectKey } from '../../../kube/api/api';
import { getRequestedBytes, needsExpansion } from '../../../kube/api/storage';
import { getCached } from '../../../kube/controller-runtime/caches';
import { defineController } from '../../../kube/controller-runtime/controller';

/**
 * Reports that a claim waits for its driver's resizer. A volume without one, such as a hostPath,
 * keeps its size (pkg/controller/volume/expand).
 */
export const volumeExpander = defineController<null>({
  name: 'persistentvolume-expander-controller',
  account: 'expand-controller',
  eventSource: 'volume_expand',
  wakesOn: 'expansion',
  workers: 10,
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  eventHandlers: {
    persistentvolumeclaims: ({ object, before }, ctx) => {
      if (
        needsExpansion(object) &&
        (!before || getRequestedBytes(object) > getRequestedBytes(before))
      )
        ctx.enqueue(getObjectKey(object));
    },
  },
  // biome-ignore lint/correctness/useYield: a sync is a generator, and this one sends no request.
  *sync(ctx) {
    const claim = getCached(ctx.caches, 'persistentvolumeclaims', ctx.key);
    if (claim !== null && needsExpansion(claim))
      ctx.recordEvent(
        claim,
        'Normal',
        'ExternalExpanding',
        'waiting for an external controller to expand this PVC',
      );
  },
});

/**
 * The StatefulSet controller.
 *
 * Simplified: It behaves as in 1.34, except that `maxUnavailable` follows its feature gate. A
 * rejected write waits for the next sync, and `ConflictingController` is not reported for a claim.
 */

import { getObjectKey } from '../../../../kube/api/api';
import type { InformerChange } from '../../../../kube/client/informer';
import { defineController } from '../../../../kube/controller-runtime/controller';
import { enqueueOwners } from '../../../../kube/controller-runtime/controllerRef';
import { statefulSetChart } from './chart';
import { startSync } from './sync';

const CACHE = 'statefulsets';

/**
 * Keeps exactly one pod for each ordinal, and never two (pkg/controller/statefulset,
 * stateful_set_control.go).
 */
export const statefulSetController = defineController<null>({
  name: 'statefulset-controller',
  workers: 'concurrent-statefulset-syncs',
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  ignoresPodsWithout: CACHE,
  eventHandlers: {
    [CACHE]: ({ object }: InformerChange, ctx) => ctx.enqueue(getObjectKey(object)),
    pods: (change: InformerChange, ctx) => enqueueOwners(ctx, 'StatefulSet', change),
  },
  readOnlyCaches: ['persistentvolumeclaims', 'controllerrevisions'],
  sync: (ctx) => statefulSetChart.run(ctx, startSync(ctx)),
});

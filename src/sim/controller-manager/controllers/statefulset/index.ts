import { isSameJson } from '../../../kernel/json';
import { getObjectKey } from '../../../kube/api';
import type { InformerChange } from '../../../kube/client/informer';
import { selectorMatches } from '../../../kube/labelSelectors';
import type { Pod } from '../../../kube/types';
import {
  getControllerRef,
  listCachedInNamespace,
  resolveControllerRef,
} from '../../runtime/caches';
import { type ControllerContext, defineController } from '../../runtime/controller';
import { statefulSetMachine } from './machine';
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
    pods: onPodChange,
  },
  readOnlyCaches: ['persistentvolumeclaims', 'controllerrevisions'],
  sync: (ctx) => statefulSetMachine.run(ctx, startSync(ctx)),
});

function onPodChange(
  { type, object: pod, before }: InformerChange<Pod>,
  ctx: ControllerContext<null>,
): void {
  for (const version of [before, pod]) {
    const statefulSet = version && resolveControllerRef(ctx.caches, CACHE, 'StatefulSet', version);
    if (statefulSet !== null) ctx.enqueue(getObjectKey(statefulSet));
  }
  if (type === 'deleted' || getControllerRef(pod) !== null) return;
  const { namespace, labels } = pod.metadata;
  if (
    before !== null &&
    getControllerRef(before) === null &&
    isSameJson(before.metadata.labels, labels)
  )
    return;
  for (const statefulSet of listCachedInNamespace(ctx.caches, CACHE, namespace))
    if (selectorMatches(statefulSet.spec.selector, labels)) ctx.enqueue(getObjectKey(statefulSet));
}

import { isSameJson } from '../../../kernel/json';
import { SortedMap } from '../../../kernel/sortedMap';
import type { Micros } from '../../../kernel/types';
import { keyOf } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import type { Node, Pod, Taint, Toleration } from '../../../kube/types';
import { isFor } from '../../scheduler/sim/taints';
import { known } from './machinery/caches';
import { getting } from './machinery/owning';
import { dismiss, disruption, podsOn } from './machinery/pods';
import { ask, controller, type Desk, type Sync, type SyncContext } from './machinery/syncing';

/** Deletes pods that do not tolerate a NoExecute taint of their node, or not any longer (pkg/controller/tainteviction). */
export const taintEvictionController = controller<Plans>({
  name: 'taint-eviction-controller',
  account: 'node-controller',
  workers: 8,
  retries: 0,
  memory: SortedMap.of(),
  hears: { nodes: hearNode, pods: hearPod },
  sync,
});

/** When pods have to go, by their keys. That is written nowhere: a new leader counts from the beginning. */
type Plans = SortedMap<{ readonly uid: string; readonly at: Micros }>;

const FOR_EVER = Number.POSITIVE_INFINITY;
/** Then it gives up (taint_eviction.go, retries). */
const TRIES = 5;

export function noExecuteTaints(node: Pick<Node, 'spec'> | null): readonly Taint[] {
  return (node?.spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute');
}

/** Seconds until the first of them runs out (getMinTolerationTime). */
export function shortest(tolerations: readonly Toleration[]): number {
  if (tolerations.length === 0) return 0;
  return Math.max(0, Math.min(...tolerations.map((one) => one.tolerationSeconds ?? FOR_EVER)));
}

function nodeOf({ caches }: Desk<Plans>, { spec }: Pod): Node | null {
  return known(caches, 'nodes', spec.nodeName ?? '');
}

function hearNode({ type, object, before }: Change<Node>, desk: Desk<Plans>): void {
  if (type === 'deleted' || isSameJson(noExecuteTaints(object), noExecuteTaints(before))) return;
  for (const pod of podsOn(desk, keyOf(object))) desk.queue(keyOf(pod));
}

function hearPod({ type, object, before }: Change<Pod>, desk: Desk<Plans>): void {
  const key = keyOf(object);
  if (!desk.memory.has(key) && noExecuteTaints(nodeOf(desk, object)).length === 0) return;
  const facts = (pod: Pod | null) => [pod?.metadata.uid, pod?.spec.nodeName, pod?.spec.tolerations];
  if (type === 'deleted' || !isSameJson(facts(object), facts(before))) desk.queue(key);
}

/** So many seconds a pod may stay; null = there is a taint that it does not tolerate at all. */
export function toleratedFor({ spec }: Pod, node: Node | null): number | null {
  const used = noExecuteTaints(node).map((taint) =>
    spec.tolerations?.find((one) => isFor(one, taint)),
  );
  if (used.length === 0) return FOR_EVER;
  return used.every((one) => one !== undefined) ? shortest(used) : null;
}

/** processPodOnNode. A time that is set stays as it is, whatever becomes of the seconds or of the Node. */
function* sync(job: SyncContext<Plans>): Sync {
  const { key, now } = job;
  const pod = known(job.caches, 'pods', key);
  const node = pod && nodeOf(job, pod);
  const seconds = pod && toleratedFor(pod, node);
  let plan = job.memory.get(key);
  const isVoid = seconds === null || (seconds === FOR_EVER && node !== null);
  if (plan !== undefined && (isVoid || plan.uid !== pod?.metadata.uid)) {
    job.note('evictionCancelled', { pod: key });
    close(job, 'Cancelling deletion of');
    plan = undefined;
  }
  if (pod === null) return;
  const at = plan?.at ?? now + (seconds ?? 0) * 1_000_000;
  if (at <= now) return yield* evict(job, pod);
  if (at === FOR_EVER) return;
  job.queue(key, at - now);
  if (plan !== undefined) return;
  job.note('evictionPlanned', { pod: key, seconds });
  job.remember((plans) => plans.with(key, { uid: pod.metadata.uid, at }));
}

/** The plan is over, one way or the other. Its Event names no uid, so `kubectl describe` does not find it. */
function close(job: SyncContext<Plans>, words: string): void {
  const { key } = job;
  const [namespace = '', name = ''] = key.split('/');
  job.remember((plans) => plans.without(key));
  job.report(
    { kind: 'Pod', namespace, name, apiVersion: 'v1' },
    'Normal',
    'TaintManagerEviction',
    `${words} Pod ${key}`,
  );
}

function* evict(job: SyncContext<Plans>, { spec }: Pod): Sync {
  job.note('evicted', { pod: job.key, node: spec.nodeName });
  close(job, 'Marking for deletion');
  for (let tries = 0; tries < TRIES; tries += 1) {
    const { error, body } = yield* ask(getting('pods', job.key));
    if (error !== '') continue;
    const pod = body as Pod;
    const why = 'Taint manager: deleting due to NoExecute taint';
    if (yield* dismiss(pod, disruption(job, pod, 'DeletionByTaintManager', why))) return;
  }
}

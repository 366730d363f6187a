import { isSameJson } from '../../../../kernel/json';
import { keyOf } from '../../../../kube/api';
import type { Change } from '../../../../kube/client/informer';
import { selects } from '../../../../kube/labelSelectors';
import { isEnabled } from '../../../../kube/release';
import type { ControllerRevision, Pod, StatefulSet } from '../../../../kube/types';
import { discard, hashOf, isCurrent, revisionsOf, rewrite, snapshot } from '../controllerRevisions';
import { partOf } from '../deployment/rollout';
import {
  controlledBy,
  controllerOf,
  known,
  knownIn,
  orphansIn,
  resolved,
} from '../machinery/caches';
import { aggregated, claim, updating } from '../machinery/owning';
import { hasEnded, isReady, slowStart, untilAvailable } from '../machinery/pods';
import {
  ask,
  controller,
  type Desk,
  fail,
  type Sync,
  type SyncContext,
} from '../machinery/syncing';
import {
  createClaims,
  createMember,
  deleteMember,
  hasStaleClaim,
  isWanted,
  mendMember,
  ordinalOf,
  ownClaims,
  parentAndOrdinal,
  podOf,
} from './identity';

const CACHE = 'statefulsets';

/** Keeps one pod for each number, and never two (pkg/controller/statefulset, stateful_set_control.go). */
export const statefulSetController = controller<null>({
  name: 'statefulset-controller',
  workers: 'concurrent-statefulset-syncs',
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  hears: { [CACHE]: ({ object }: Change, desk) => desk.queue(keyOf(object)), pods: hearPod },
  reads: ['persistentvolumeclaims', 'controllerrevisions'],
  sync,
});

function hearPod({ type, object: pod, before }: Change<Pod>, desk: Desk<null>): void {
  for (const one of [before, pod]) {
    const set = one && resolved(desk.caches, CACHE, 'StatefulSet', one);
    if (set !== null) desk.queue(keyOf(set));
  }
  if (type === 'deleted' || controllerOf(pod) !== null) return;
  const { namespace, labels } = pod.metadata;
  if (
    before !== null &&
    controllerOf(before) === null &&
    isSameJson(before.metadata.labels, labels)
  )
    return;
  for (const set of knownIn(desk.caches, CACHE, namespace))
    if (selects(set.spec.selector, labels)) desk.queue(keyOf(set));
}

interface Look {
  readonly job: SyncContext<null>;
  readonly set: StatefulSet;
  readonly pods: readonly Pod[];
  /** The version before the update, and the one of the template; mostly the same. */
  readonly current: ControllerRevision;
  readonly update: ControllerRevision;
  readonly collisionCount: number;
  readonly isOrdered: boolean;
  /** Deleted in this sync, to make room for the new version. */
  readonly replaced: Pod[];
}

/** An error; '' = go on; null = nothing is wrong, but whoever keeps the order has to wait here. */
type Step = Sync<string | null>;

function* sync(job: SyncContext<null>): Sync {
  const { caches, key } = job;
  const set = known(caches, CACHE, key);
  if (set === null) return;
  const { uid, name, namespace, deletionTimestamp } = set.metadata;
  const revisions = yield* revisionsOf(job, set, CACHE);
  const candidates = [
    ...controlledBy(caches, 'pods', uid),
    ...orphansIn(caches, 'pods', namespace),
  ];
  const isMember = ({ metadata }: Pod) => parentAndOrdinal(metadata.name).parent === name;
  const pods = yield* claim(job, 'pods', set, CACHE, candidates, undefined, isMember);
  const { update, collisionCount } = yield* revise(set, revisions);
  const current =
    revisions.find(({ metadata }) => metadata.name === set.status.currentRevision) ?? update;
  const isOrdered = set.spec.podManagementPolicy !== 'Parallel';
  const look: Look = { job, set, pods, current, update, collisionCount, isOrdered, replaced: [] };
  // Nobody else says when a pod has been ready for long enough.
  const waits = pods.flatMap(
    (pod) => untilAvailable(pod, set.spec.minReadySeconds ?? 0, job) || [],
  );
  if (waits.length > 0) job.queue(key, Math.min(...waits));

  const errors = [deletionTimestamp === undefined ? yield* manage(look) : ''];
  const next = { ...set, status: statusOf(look) };
  if (!isSameJson(next.status, set.status))
    errors.push((yield* ask(updating(CACHE, next, 'status'))).error);
  const live = new Set([current.metadata.name, update.metadata.name, ...pods.map(hashOf)]);
  const past = revisions.filter(({ metadata }) => !live.has(metadata.name));
  const { revisionHistoryLimit: limit } = set.spec;
  if (limit >= 0) yield* discard(past.slice(0, Math.max(0, past.length - limit)));
  const error = aggregated(errors.flatMap((one) => one || []));
  if (error !== '') yield* fail(error);
}

/** The template's revision. One that comes back keeps its name and gets the next number. */
function* revise(
  set: StatefulSet,
  revisions: readonly ControllerRevision[],
): Sync<Pick<Look, 'update' | 'collisionCount'>> {
  let { collisionCount = 0 } = set.status;
  const newest = revisions.at(-1);
  const revision = (newest?.revision ?? 0) + 1;
  const same = revisions.findLast((one) => isCurrent(set, one));
  if (same !== undefined)
    return {
      update: same === newest ? same : yield* rewrite({ ...same, revision }),
      collisionCount,
    };
  for (; ; collisionCount += 1) {
    const { there, collision } = yield* snapshot(
      set,
      revision,
      collisionCount,
      'controller.kubernetes.io/hash',
    );
    if (collision === '') return { update: there, collisionCount };
  }
}

function isGoing({ metadata }: Pod): boolean {
  return metadata.deletionTimestamp !== undefined;
}

function isAvailable({ job, set }: Look, pod: Pod): boolean {
  return (
    pod.status.phase === 'Running' && untilAvailable(pod, set.spec.minReadySeconds ?? 0, job) === 0
  );
}

function isHealthy(look: Look, pod: Pod): boolean {
  return isAvailable(look, pod) && !isGoing(pod);
}

/**
 * First all that are wanted, then those that are too many, and only then the update. So in order a pod that never gets
 * ready keeps even a mended template from reaching it (kubernetes/kubernetes#67250).
 */
function* manage(look: Look): Step {
  const { job, set, pods, current, update } = look;
  const {
    replicas: length,
    ordinals,
    updateStrategy: { type, rollingUpdate },
  } = set.spec;
  const old =
    type === 'OnDelete' ? 0 : (rollingUpdate?.partition ?? set.status.currentReplicas ?? 0);
  const byOrdinal = new Map(pods.map((pod) => [ordinalOf(pod), pod]));
  const wanted = Array.from({ length }, (_, place) => {
    const ordinal = place + (ordinals?.start ?? 0);
    return byOrdinal.get(ordinal) ?? podOf(set, place < old ? current : update, ordinal);
  });
  const condemned = pods
    .filter((pod) => ordinalOf(pod) >= 0 && !isWanted(set, pod))
    .sort((a, b) => ordinalOf(b) - ordinalOf(a));
  const firstUnhealthy = condemned.findLast((pod) => !isHealthy(look, pod));
  let outcome = yield* forAll(look, wanted, (pod) => keep(look, pod));
  if (outcome === '') outcome = yield* forAll(look, condemned, (pod) => ownClaims(job, set, pod));
  if (outcome === '')
    outcome = yield* forAll(look, condemned, (pod) => retire(look, pod, firstUnhealthy));
  return outcome === '' && type === 'RollingUpdate' ? yield* roll(look, wanted) : outcome;
}

function* forAll({ isOrdered }: Look, pods: readonly Pod[], step: (pod: Pod) => Step): Step {
  if (!isOrdered) {
    const left = [...pods];
    const { error } = yield* slowStart(pods.length, function* () {
      return (yield* step(left.shift() as Pod)) ?? ''; // once for each
    });
    return error;
  }
  for (const pod of pods) {
    const outcome = yield* step(pod);
    if (outcome !== '') return outcome;
  }
  return '';
}

function* keep(look: Look, pod: Pod): Step {
  const { job, set, isOrdered } = look;
  if (hasEnded(pod))
    return isGoing(pod) ? null : (yield* remove(look, pod, 'it has ended')).error || null;
  if (pod.status.phase === undefined) {
    if (hasStaleClaim(job, set, pod)) return null;
    job.note('ordinalMissing', { statefulSet: job.key, pod: pod.metadata.name });
    return (yield* createMember(job, set, pod)) || null;
  }
  if (pod.status.phase === 'Pending')
    return (
      (yield* createClaims(job, set, pod)) ||
      (yield* (isOrdered ? ownClaims : mendMember)(job, set, pod)) ||
      null
    );
  return isOrdered && !isHealthy(look, pod) ? null : yield* mendMember(job, set, pod);
}

function* retire(look: Look, pod: Pod, firstUnhealthy: Pod | undefined): Step {
  if (isGoing(pod) || (look.isOrdered && !isAvailable(look, pod) && pod !== firstUnhealthy))
    return null;
  return (yield* remove(look, pod, 'not wanted')).error || null;
}

function remove({ job, set }: Look, pod: Pod, why: string) {
  job.note('ordinalDismissed', { statefulSet: job.key, pod: pod.metadata.name, why });
  return deleteMember(job, set, pod);
}

/** From the highest number down to the partition. */
function* roll(look: Look, wanted: readonly Pod[]): Step {
  const { job, set, update } = look;
  const { partition = 0, maxUnavailable = 1 } = set.spec.updateStrategy.rollingUpdate ?? {};
  const isCounted = isEnabled(job.release, 'MaxUnavailableStatefulSet');
  const most = Math.max(1, partOf(maxUnavailable, wanted.length, Math.floor) ?? 1);
  const room = isCounted ? most - wanted.filter((pod) => !isHealthy(look, pod)).length : 1;
  for (const pod of wanted.slice(partition).reverse()) {
    if (look.replaced.length >= room) break;
    if (hashOf(pod) !== update.metadata.name && !isGoing(pod)) {
      const { code, error } = yield* remove(look, pod, 'old version');
      if (error !== '' && code !== 404) return error;
      look.replaced.push(pod);
    } else if (!isCounted && !isHealthy(look, pod)) break;
  }
  return '';
}

function statusOf(look: Look): StatefulSet['status'] {
  const { set, pods, update, collisionCount, replaced } = look;
  const madeOf = ({ metadata }: ControllerRevision) =>
    pods.filter((pod) => hashOf(pod) === metadata.name && !isGoing(pod) && !replaced.includes(pod))
      .length;
  const readyReplicas = pods.filter((pod) => pod.status.phase === 'Running' && isReady(pod)).length;
  const updatedReplicas = madeOf(update);
  const isOver =
    set.spec.updateStrategy.type === 'RollingUpdate' &&
    Math.min(readyReplicas, updatedReplicas) >= set.spec.replicas;
  const current = isOver ? update : look.current;
  const currentReplicas = madeOf(current);
  return {
    observedGeneration: set.metadata.generation ?? 0,
    replicas: pods.length,
    ...(readyReplicas > 0 && { readyReplicas }),
    ...(currentReplicas > 0 && { currentReplicas }),
    ...(updatedReplicas > 0 && { updatedReplicas }),
    currentRevision: current.metadata.name,
    updateRevision: update.metadata.name,
    collisionCount,
    availableReplicas: pods.filter((pod) => isAvailable(look, pod)).length,
  };
}

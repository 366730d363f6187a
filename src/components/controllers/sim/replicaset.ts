import { canonicalJson } from '../../../kernel/json';
import { SortedMap } from '../../../kernel/sortedMap';
import type { Micros } from '../../../kernel/types';
import { keyOf, pathOf } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import { matches, requirementsOf, selects } from '../../../kube/labelSelectors';
import { isSince, type Release } from '../../../kube/release';
import { sinceStart, timestamp } from '../../../kube/time';
import type {
  Condition,
  LabelSelector,
  Pod,
  ReplicaSet,
  ReplicationController,
} from '../../../kube/types';
import {
  controlledBy,
  controllerOf,
  known,
  knownIn,
  orphansIn,
  RESOURCES,
  resolved,
} from './machinery/caches';
import { claim, updating } from './machinery/owning';
import {
  createPod,
  deletePod,
  deletionSeen,
  type Expectations,
  expectCreations,
  expectDeletions,
  isActive,
  isReady,
  isSatisfied,
  lower,
  readySince,
  restartsOf,
  sidecarsOf,
  slowStart,
  untilAvailable,
} from './machinery/pods';
import {
  ask,
  type Controller,
  controller,
  type Desk,
  fail,
  must,
  type Sync,
  type SyncContext,
  together,
} from './machinery/syncing';

/** Keeps as many pods as a ReplicaSet wants (pkg/controller/replicaset). */
export const replicaSetController = controller<Expectations>({
  name: 'replicaset-controller',
  workers: 'concurrent-replicaset-syncs',
  ...keeping('replicasets'),
});

/** The same for its ancestor (pkg/controller/replication). */
export const replicationController = controller<Expectations>({
  name: 'replicationcontroller-controller',
  account: 'replication-controller',
  signs: 'replication-controller',
  workers: 'concurrent-rc-syncs',
  ...keeping('replicationcontrollers'),
});

type SetCache = 'replicasets' | 'replicationcontrollers';
type PodSet = ReplicaSet | ReplicationController;

function keeping(cache: SetCache): Omit<Controller<Expectations>, 'name' | 'workers'> {
  return {
    retries: Number.POSITIVE_INFINITY,
    memory: SortedMap.of(),
    hears: { [cache]: hearSet, pods: (change: Change<Pod>, desk) => hearPod(cache, change, desk) },
    sync: (job) => sync(cache, job),
  };
}

function selectorOf({ kind, spec }: PodSet): LabelSelector {
  return kind === 'ReplicaSet' ? spec.selector : { matchLabels: spec.selector };
}

/** Pods that are created or deleted in one sync at most (BurstReplicas). */
const BURST = 500;

type SetDesk = Desk<Expectations>;

function hearSet({ type, object, before }: Change<PodSet>, desk: SetDesk): void {
  const key = keyOf(object);
  const isOther = before !== null && before.metadata.uid !== object.metadata.uid;
  if (type === 'deleted' || isOther) desk.remember((all) => all.without(key));
  desk.queue(key);
}

function hearPod(cache: SetCache, { type, object: pod, before }: Change<Pod>, desk: SetDesk): void {
  const isGoing = type === 'deleted' || pod.metadata.deletionTimestamp !== undefined;
  const set = setOf(cache, pod, desk);
  if (isGoing) {
    // Marked is as good as gone: its place can be taken.
    if (set !== null) {
      const key = keyOf(set);
      desk.remember((all) => deletionSeen(all, key, keyOf(pod)));
      desk.queue(key);
    }
    return;
  }
  const controllerBefore = before === null ? null : controllerOf(before);
  const isMoved = controllerBefore?.uid !== controllerOf(pod)?.uid;
  if (before !== null && controllerBefore !== null && isMoved) {
    const old = setOf(cache, before, desk);
    if (old !== null) desk.queue(keyOf(old));
  }
  if (controllerOf(pod) !== null) {
    if (set === null) return;
    const key = keyOf(set);
    if (before === null) desk.remember((all) => lower(all, key, { add: 1 }));
    desk.queue(key);
    const { minReadySeconds = 0 } = set.spec;
    if (before !== null && !isReady(before) && isReady(pod) && minReadySeconds > 0)
      desk.queue(key, minReadySeconds * 1_000_000);
    return;
  }
  // Nobody controls it: perhaps somebody wants it now.
  const isOther = canonicalJson(before?.metadata.labels) !== canonicalJson(pod.metadata.labels);
  if (before !== null && !isOther && !isMoved) return;
  for (const one of knownIn(desk.caches, cache, pod.metadata.namespace))
    if (selects(selectorOf(one), pod.metadata.labels)) desk.queue(keyOf(one));
}

function setOf(cache: SetCache, pod: Pod, { caches }: SetDesk): PodSet | null {
  return resolved(
    caches,
    cache,
    cache === 'replicasets' ? 'ReplicaSet' : 'ReplicationController',
    pod,
  );
}

function* sync(cache: SetCache, job: SyncContext<Expectations>): Sync {
  const { caches, key } = job;
  const set = known(caches, cache, key);
  if (set === null) {
    job.remember((all) => all.without(key));
    return;
  }
  const mayAct = isSatisfied(job.memory, key, job.now) && !isEnding(set);
  const candidates = [
    ...controlledBy(caches, 'pods', set.metadata.uid),
    ...orphansIn(caches, 'pods', set.metadata.namespace),
  ].filter(isActive);
  const pods = yield* claim(
    job,
    'pods',
    { ...set, spec: { selector: selectorOf(set) } },
    cache,
    candidates,
  );
  const error = mayAct ? yield* manage(job, set, pods) : '';
  const { now, epoch } = job;
  const written = yield* writeStatus(cache, set, statusOf(set, pods, error, { now, epoch }));
  if (error !== '') yield* fail(error);
  const { minReadySeconds = 0 } = set.spec;
  const { readyReplicas = 0, availableReplicas = 0 } = written.status;
  if (minReadySeconds === 0 || readyReplicas === availableReplicas) return;
  // Some will be available in a while, and nobody else says so.
  const waits = pods
    .map((pod) => untilAvailable(pod, minReadySeconds, job) ?? 0)
    .filter((wait) => wait > 0);
  job.queue(key, waits.length > 0 ? Math.min(...waits) : minReadySeconds * 1_000_000);
}

function isEnding({ metadata }: PodSet): boolean {
  return metadata.deletionTimestamp !== undefined;
}

/** Creates pods that are missing, deletes those that are too many; gives the first error. */
function* manage(job: SyncContext<Expectations>, set: PodSet, pods: readonly Pod[]): Sync<string> {
  const { key } = job;
  const missing = set.spec.replicas - pods.length;
  const count = Math.min(Math.abs(missing), BURST);
  const told = { replicaSet: key, has: pods.length, wants: set.spec.replicas };
  if (missing > 0) {
    job.remember((all) => expectCreations(all, key, count, job.now));
    job.note('tooFewReplicas', { ...told, count });
    const { successes, error } = yield* slowStart(count, () =>
      createPod(job, set, set.spec.template),
    );
    // These will never be seen.
    job.remember((all) => lower(all, key, { add: count - successes }));
    return error;
  }
  if (missing === 0) return '';
  const ranked = ranksOf(pods, relatedPods(job, set));
  const chosen = podsToDelete(ranked, count, job);
  job.remember((all) => expectDeletions(all, key, chosen, job.now));
  job.note('tooManyReplicas', { ...told, pods: chosen.map(({ metadata }) => metadata.name) });
  const errors = yield* together(chosen.map((pod) => remove(job, set, pod)));
  return errors.find((error) => error !== '') ?? '';
}

function* remove(job: SyncContext<Expectations>, set: PodSet, pod: Pod): Sync<string> {
  const { code, error } = yield* deletePod(job, set, pod);
  if (error === '') return '';
  job.remember((all) => deletionSeen(all, job.key, keyOf(pod)));
  return code === 404 ? '' : `unable to delete pods: ${error}`;
}

/** Pods of all ReplicaSets that the same Deployment controls. */
function relatedPods({ caches }: SyncContext<Expectations>, set: PodSet): Pod[] {
  const owner = controllerOf(set);
  if (owner === null) return [];
  return controlledBy(caches, 'replicasets', owner.uid).flatMap(({ metadata }) =>
    controlledBy(caches, 'pods', metadata.uid),
  );
}

/** A pod, and how many active ones related to it are on its node. */
export interface RankedPod {
  readonly pod: Pod;
  readonly rank: number;
}

export function ranksOf(pods: readonly Pod[], related: readonly Pod[]): RankedPod[] {
  const onNode = new Map<string, number>();
  for (const pod of related.filter(isActive)) {
    const { nodeName = '' } = pod.spec;
    onNode.set(nodeName, (onNode.get(nodeName) ?? 0) + 1);
  }
  return pods.map((pod) => ({ pod, rank: onNode.get(pod.spec.nodeName ?? '') ?? 0 }));
}

interface Clock {
  /** Absent = the newest. */
  readonly release?: Release;
  readonly now: Micros;
  readonly epoch: Micros;
}

/** Those whose loss is felt least. */
export function podsToDelete(pods: readonly RankedPod[], count: number, clock: Clock): Pod[] {
  const sorted =
    count < pods.length
      ? [...pods].sort((a, b) => compareForDeletion(a, b, clock).order || byUid(a, b))
      : pods;
  return sorted.slice(0, count).map(({ pod }) => pod);
}

function byUid({ pod: a }: RankedPod, { pod: b }: RankedPod): number {
  return a.metadata.uid < b.metadata.uid ? -1 : 1;
}

const DELETION_COST = 'controller.kubernetes.io/pod-deletion-cost';
const PHASES = ['Pending', 'Unknown', 'Running'];

/** Below 0: `a` goes first; 0: neither is better, whatever comes after; null: the next rule decides. */
type Rule = (a: RankedPod, b: RankedPod, clock: Clock) => number | null;

const RULES: readonly (readonly [name: string, rule: Rule])[] = [
  ['unassigned', lowest(({ pod }) => ((pod.spec.nodeName ?? '') === '' ? 0 : 1))],
  ['phase', lowest(({ pod }) => PHASES.indexOf(pod.status.phase ?? 'Pending'))],
  ['not ready', lowest(({ pod }) => (isReady(pod) ? 1 : 0))],
  [
    'deletion cost',
    lowest(({ pod }, clock) =>
      isOld(clock) ? 0 : Number(pod.metadata.annotations?.[DELETION_COST] ?? 0),
    ),
  ],
  ['crowded node', lowest(({ rank }) => -rank)],
  ['ready for a shorter time', youngest(({ pod }, { epoch }) => readySince(pod, epoch))],
  ['more restarts', lowest(({ pod }) => -restartsOf(pod.status.containerStatuses))],
  ['more restarts', lowest(({ pod }) => -restartsOf(sidecarsOf(pod)))],
  ['younger', youngest(createdAt)],
];

/** PodDeletionCost and LogarithmicScaleDown are on from 1.22. */
function isOld({ release }: Clock): boolean {
  return release !== undefined && !isSince(release, 22);
}

function lowest(numberOf: (one: RankedPod, clock: Clock) => number): Rule {
  return (a, b, clock) => Math.sign(numberOf(a, clock) - numberOf(b, clock)) || null;
}

/** Ages count by their power of two, so that pods of about the same age are equal: nobody is spared for ever. */
function youngest(timeOf: (one: RankedPod, clock: Clock) => Micros | null): Rule {
  return (a, b, clock) => {
    const [first, second] = [timeOf(a, clock), timeOf(b, clock)];
    if (first === second) return null;
    if (first === null || second === null) return first === null ? -1 : 1;
    if (isOld(clock)) return Math.sign(second - first);
    return Math.sign(magnitude(clock.now - first) - magnitude(clock.now - second));
  };
}

function magnitude(age: Micros): number {
  return age > 0 ? Math.trunc(Math.log2(age * 1_000)) : -1;
}

/** Which of two pods goes first, and by which rule (ActivePodsWithRanks); 0 = their uids decide. */
export function compareForDeletion(
  a: RankedPod,
  b: RankedPod,
  clock: Clock,
): { readonly order: number; readonly rule: string } {
  for (const [name, rule] of RULES) {
    const order = rule(a, b, clock);
    if (order !== null) return { order, rule: name };
  }
  return { order: 0, rule: '' };
}

function createdAt({ pod }: RankedPod, { epoch }: Clock): Micros | null {
  const { creationTimestamp = '' } = pod.metadata;
  return creationTimestamp === '' ? null : sinceStart(epoch, creationTimestamp);
}

type SetStatus = ReplicaSet['status'];

/** What there is, and what has failed. Numbers of 0 are left out but for the first, as Go writes them. */
export function statusOf(
  { metadata, spec, status }: PodSet,
  pods: readonly Pod[],
  error: string,
  clock: Clock,
): SetStatus {
  const { minReadySeconds = 0 } = spec;
  const template = requirementsOf({ matchLabels: spec.template.metadata?.labels ?? {} });
  const fullyLabeled = pods.filter((pod) => matches(template, pod.metadata.labels)).length;
  const ready = pods.filter(isReady).length;
  const available = pods.filter((pod) => untilAvailable(pod, minReadySeconds, clock) === 0).length;
  const conditions = conditionsOf(
    status?.conditions ?? [],
    spec.replicas - pods.length,
    error,
    clock,
  );
  const { generation = 0 } = metadata;
  return {
    replicas: pods.length,
    ...(fullyLabeled > 0 && { fullyLabeledReplicas: fullyLabeled }),
    ...(ready > 0 && { readyReplicas: ready }),
    ...(available > 0 && { availableReplicas: available }),
    ...(generation > 0 && { observedGeneration: generation }),
    ...(conditions.length > 0 && { conditions }),
  };
}

/** `missing` < 0 = there are too many pods. */
function conditionsOf(
  before: readonly Condition[],
  missing: number,
  message: string,
  { epoch, now }: Clock,
): readonly Condition[] {
  const hasFailed = before.some(({ type }) => type === 'ReplicaFailure');
  if (message === '') return before.filter(({ type }) => type !== 'ReplicaFailure');
  if (hasFailed) return before;
  const failure: Condition = {
    type: 'ReplicaFailure',
    status: 'True',
    lastTransitionTime: timestamp(epoch, now),
    reason: missing > 0 ? 'FailedCreate' : 'FailedDelete',
    message,
  };
  return [...before, failure];
}

/** Writes the status if it is news; who was too late looks once more what there is now. */
function* writeStatus(cache: SetCache, set: PodSet, status: SetStatus): Sync<PodSet> {
  if (canonicalJson(set.status) === canonicalJson(status)) return set;
  const first = yield* ask(updating(cache, { ...set, status } as PodSet, 'status'));
  if (first.error === '') return first.body as PodSet;
  const { namespace, name } = set.metadata;
  const path = pathOf(RESOURCES[cache], { namespace, name });
  const current = yield* must<PodSet>(yield* ask({ method: 'GET', path }));
  const again = { ...current, status } as PodSet;
  return yield* must<PodSet>(yield* ask(updating(cache, again, 'status')));
}

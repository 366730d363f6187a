import { isSameJson } from '../../../../kernel/json';
import { SortedMap } from '../../../../kernel/sortedMap';
import { keyOf } from '../../../../kube/api';
import type { Change } from '../../../../kube/client/informer';
import { type BatchJob, endOf, holding, type JobStatus } from '../../../../kube/jobs';
import { selects } from '../../../../kube/labelSelectors';
import { isSince } from '../../../../kube/release';
import { timestamp } from '../../../../kube/time';
import type { Condition, Pod } from '../../../../kube/types';
import {
  controlledBy,
  controllerOf,
  known,
  knownIn,
  orphansIn,
  resolved,
} from '../machinery/caches';
import { claim, patching, updating } from '../machinery/owning';
import {
  createPod,
  deletePod,
  type Expectations,
  expectCreations,
  expectDeletions,
  isReady,
  isSatisfied,
  lower,
  slowStart,
} from '../machinery/pods';
import {
  ask,
  controller,
  type Desk,
  fail,
  type Sync,
  type SyncContext,
  together,
} from '../machinery/syncing';
import {
  awaitsEnds,
  backOffIn,
  failuresWith,
  indexedTemplate,
  indexesOf,
  isIndexed,
  isTracked,
  lowestFree,
  NO_STREAK,
  namePrefix,
  SECOND,
  TRACKING,
} from './rules';
import {
  counted,
  entered,
  fate,
  fateOf,
  type Notes,
  overOf,
  SUCCESS,
  surplusOf,
  type Tally,
  tallyOf,
  untilDeadline,
  wantedOf,
} from './tally';

interface Memory {
  readonly expected: Expectations;
  readonly notes: SortedMap<Notes>;
}
/** One sync. The Job that it is about is called `owner` here. */
type Work = SyncContext<Memory>;

/** Runs pods until enough have succeeded or too many have failed, and counts each once (pkg/controller/job). */
export const jobController = controller<Memory>({
  name: 'job-controller',
  workers: 'concurrent-job-syncs',
  retries: Number.POSITIVE_INFINITY,
  // DefaultJobApiBackOff, MaxJobApiBackOff.
  limiter: { type: 'itemExponential', base: SECOND, max: 60 * SECOND },
  memory: { expected: SortedMap.of(), notes: SortedMap.of() },
  hears: { jobs: hearJob, pods: hearPod },
  sync: (work) => (work.key.startsWith(ORPHAN) ? syncOrphan(work) : sync(work)),
});

/** News of pods and of the status is collected for so long (SyncJobBatchPeriod). */
const BATCH = SECOND;
/** It came with JobReadyPods. */
const batchOf = ({ release }: Desk<Memory>) => (isSince(release, 24) ? BATCH : 0);
/** Pods in one sync (MaxPodCreateDeletePerSync, MaxUncountedPods). */
const MOST = 500;
/** Before the key of a pod that has the finalizer, and no Job to take it off. */
const ORPHAN = 'orphan:';
const NO_NOTES: Notes = { streak: NO_STREAK, released: [] };

function expecting(desk: Desk<Memory>, change: (all: Expectations) => Expectations): void {
  desk.remember((memory) => ({ ...memory, expected: change(memory.expected) }));
}

function noting(desk: Desk<Memory>, key: string, change: (notes: Notes) => Partial<Notes>): void {
  desk.remember(({ expected, notes }) => {
    const before = notes.get(key) ?? NO_NOTES;
    return { expected, notes: notes.with(key, { ...before, ...change(before) }) };
  });
}

function trustCache(desk: Desk<Memory>, key: string, { metadata }: Pod): void {
  noting(desk, key, ({ released }) => ({
    released: released.filter((uid) => uid !== metadata.uid),
  }));
}

function forget(desk: Desk<Memory>, key: string): void {
  desk.remember(({ expected, notes }) => ({
    expected: expected.without(key),
    notes: notes.without(key),
  }));
}

function isForeign({ spec: { managedBy } }: BatchJob): boolean {
  return managedBy !== undefined && managedBy !== 'kubernetes.io/job-controller';
}

function hearJob({ type, object, before }: Change<BatchJob>, desk: Desk<Memory>): void {
  const key = keyOf(object);
  const { uid } = (before ?? object).metadata;
  const isGone = type === 'deleted' || uid !== object.metadata.uid;
  desk.queue(
    key,
    !isGone && before?.metadata.generation === object.metadata.generation ? batchOf(desk) : 0,
  );
  if (isGone) forget(desk, key);
  if (isGone || endOf(object) !== null)
    for (const pod of controlledBy(desk.caches, 'pods', uid).filter(isTracked))
      desk.queue(ORPHAN + keyOf(pod));
}

function hearPod(change: Change<Pod>, desk: Desk<Memory>): void {
  const { type, object: pod, before } = change;
  const isGoing = type === 'deleted' || pod.metadata.deletionTimestamp !== undefined;
  const owner = resolved(desk.caches, 'jobs', 'Job', pod);
  const former = before && resolved(desk.caches, 'jobs', 'Job', before);
  const isFree = controllerOf(pod) === null;
  // A Job that is not known may only be late: its pods are left alone until they are deleted.
  if ((isFree || isGoing) && isOrphan(desk, pod)) desk.queue(ORPHAN + keyOf(pod));
  if (isFree && !isGoing) offer(change, desk);
  if (former !== null && former !== owner) desk.queue(keyOf(former), batchOf(desk));
  if (owner === null || endOf(owner) !== null) return;
  const key = keyOf(owner);
  if (isGoing || before === null)
    expecting(desk, (all) => lower(all, key, { [isGoing ? 'del' : 'add']: 1 }));
  if (type === 'deleted' || !isTracked(pod)) trustCache(desk, key, pod);
  desk.queue(key, batchOf(desk));
}

/** Nobody controls it: perhaps a Job wants it now. */
function offer({ object: { metadata }, before }: Change<Pod>, desk: Desk<Memory>): void {
  if (before && !controllerOf(before) && isSameJson(before.metadata.labels, metadata.labels))
    return;
  for (const one of knownIn(desk.caches, 'jobs', metadata.namespace))
    if (selects(one.spec.selector, metadata.labels)) desk.queue(keyOf(one), batchOf(desk));
}

function isOrphan({ caches }: Desk<Memory>, pod: Pod): boolean {
  if (!isTracked(pod)) return false;
  const { apiVersion = 'batch/v1', kind = 'Job' } = controllerOf(pod) ?? {};
  if (apiVersion !== 'batch/v1' || kind !== 'Job') return false;
  const owner = resolved(caches, 'jobs', kind, pod);
  return owner === null || (!isForeign(owner) && endOf(owner) !== null);
}

function* syncOrphan(work: Work): Sync {
  const pod = known(work.caches, 'pods', work.key.slice(ORPHAN.length));
  const error = pod !== null && isOrphan(work, pod) ? yield* untrack(pod) : '';
  if (error !== '') yield* fail(error);
}

function* untrack(pod: Pod): Sync<string> {
  const metadata = { '$deleteFromPrimitiveList/finalizers': [TRACKING] };
  const { code, error } = yield* ask(patching('pods', pod, { metadata }));
  return code === 404 ? '' : error;
}

/** What a sync has done about pods, and its first error. */
interface Deeds {
  readonly created?: number;
  readonly deleted?: readonly Pod[];
  readonly error?: string | undefined;
}

function* sync(work: Work): Sync {
  const { caches, key, memory } = work;
  const owner = known(caches, 'jobs', key);
  if (owner === null || isForeign(owner) || endOf(owner) !== null) return forget(work, key);
  const seesAll = isSatisfied(memory.expected, key, work.now);
  const tally = tallyOf(owner, yield* podsOf(work, owner), memory.notes.get(key) ?? NO_NOTES);
  const timeLeft = untilDeadline(owner, work.epoch + work.now);
  const end = fateOf(tally, timeLeft);
  const unseenFor = end?.reason === 'BackoffLimitExceeded' ? untilNoticed(work, tally) : 0;
  if (unseenFor > 0 && (timeLeft ?? Infinity) > 0)
    return work.queue(key, Math.min(unseenFor, timeLeft ?? Infinity));
  if (end === null && timeLeft !== null) work.queue(key, timeLeft);
  const { error } = yield* end === null
    ? goOn(work, tally, seesAll)
    : stop(work, tally, seesAll ? end : null);
  if (error) yield* fail(error);
}

/** Before 1.26 the back-off held up the news of a failed pod (updatePod), so that of the last one too. */
function untilNoticed({ release, memory, key, epoch, now }: Work, { streak }: Tally): number {
  const { failures } = (memory.notes.get(key) ?? NO_NOTES).streak;
  if (isSince(release, 26) || streak.failures <= failures) return 0;
  return backOffIn(release, { ...streak, failures: failures + 1 }, epoch + now);
}

function* podsOf(work: Work, owner: BatchJob): Sync<Pod[]> {
  const { uid, namespace } = owner.metadata;
  const candidates = [
    ...controlledBy(work.caches, 'pods', uid),
    ...orphansIn(work.caches, 'pods', namespace),
  ];
  const finalizers = [TRACKING];
  const pods = yield* claim(work, 'pods', owner, 'jobs', candidates, finalizers);
  // The cache does not show yet what adoption has added.
  return pods.map((pod) =>
    controllerOf(pod) ? pod : { ...pod, metadata: { ...pod.metadata, finalizers } },
  );
}

/** Its pods are deleted with their finalizers on, so they count. It cannot end while one may be left. */
function* stop(work: Work, tally: Tally, end: Condition | null): Sync<Deeds> {
  const deeds = yield* deleting(tally.active, function* (pod) {
    const { code, error } = yield* deletePod(work, tally.owner, pod);
    return code === 404 ? '' : error;
  });
  yield* account(work, tally, statusAfter(work, tally, deeds), deeds.error ? null : end);
  return deeds;
}

function* deleting(pods: readonly Pod[], each: (pod: Pod) => Sync<string>): Sync<Deeds> {
  const errors = yield* together(pods.map(each));
  return { deleted: pods.filter((_, i) => errors[i] === ''), error: errors.find(Boolean) };
}

function* goOn(work: Work, tally: Tally, seesAll: boolean): Sync<Deeds> {
  const { owner } = tally;
  const mayAct = seesAll && owner.metadata.deletionTimestamp === undefined;
  const deeds = mayAct ? yield* manage(work, tally) : {};
  const status = statusAfter(work, tally, deeds);
  if (status.active === 0 && tally.succeeded >= (owner.spec.completions ?? 1)) {
    const end = fate('CompletionsReached', 'Reached expected number of succeeded pods', SUCCESS);
    yield* account(
      work,
      tally,
      status,
      isSince(work.release, 31) ? end : { type: SUCCESS, status: 'True' },
    );
  } else yield* account(work, tally, mayAct ? withSuspension(work, owner, status) : status, null);
  return deeds;
}

/** Either deletes or creates. */
function* manage(work: Work, tally: Tally): Sync<Deeds> {
  const [{ key }, { owner, active, terminating }] = [work, tally];
  const wanted = wantedOf(tally);
  const surplus = surplusOf(tally, wanted).slice(0, owner.spec.suspend ? undefined : MOST);
  if (surplus.length === 0) {
    const missing = wanted - active.length - (awaitsEnds(owner.spec) ? terminating.length : 0);
    return missing > 0 ? yield* create(work, tally, Math.min(missing, MOST)) : {};
  }
  expecting(work, (all) => expectDeletions(all, key, surplus, work.now));
  work.note('jobPodsDismissed', { job: key, count: surplus.length, pods: surplus.map(keyOf) });
  return yield* deleting(surplus, function* (pod) {
    // The finalizer goes first: a pod that is not wanted has not failed.
    const refused = isTracked(pod) ? yield* untrack(pod) : '';
    const { code, error } = refused
      ? { code: 0, error: refused }
      : yield* deletePod(work, owner, pod);
    if (error !== '') expecting(work, (all) => lower(all, key, { del: 1 }));
    return code === 404 ? '' : error;
  });
}

function* create(work: Work, tally: Tally, missing: number): Sync<Deeds> {
  const [{ key }, { owner, active, terminating, kept }] = [work, tally];
  const { spec } = owner;
  const { completions = 0, template } = spec;
  const busy = indexesOf('', awaitsEnds(spec) ? [...active, ...terminating] : active, completions);
  const places = isIndexed(spec)
    ? lowestFree(missing, completions, busy, tally.done, tally.lost)
    : lowestFree(missing, missing);
  if (places.length === 0) return {};
  const waits = places.map((index) =>
    backOffIn(
      work.release,
      spec.backoffLimitPerIndex === undefined ? tally.streak : failuresWith(spec, kept.get(index)),
      work.epoch + work.now,
    ),
  );
  const due = places.filter((_, i) => waits[i] === 0);
  const count = due.length;
  if (count === 0) {
    const wait = Math.max(BATCH, Math.min(...waits));
    work.note('jobBackOff', { job: key, failed: tally.failed, wait });
    work.queue(key, wait);
    return {};
  }
  expecting(work, (all) => expectCreations(all, key, count, work.now));
  work.note('jobPodsMissing', { job: key, count });
  const finalizers = [...new Set(template.metadata?.finalizers).add(TRACKING)];
  const { successes, error } = yield* slowStart(count, () => {
    if (!isIndexed(spec)) return createPod(work, owner, template, { finalizers });
    const index = due.shift() as number; // one for each attempt
    const generateName = namePrefix(owner.metadata.name, index);
    return createPod(work, owner, indexedTemplate(owner, index, kept.get(index)), {
      finalizers,
      generateName,
    });
  });
  expecting(work, (all) => lower(all, key, { add: count - successes }));
  return { created: successes, error };
}

function statusAfter(
  { epoch, now }: Work,
  { owner, active, terminating }: Tally,
  { created = 0, deleted = [] }: Deeds,
): JobStatus {
  return {
    ...(!owner.spec.suspend && { startTime: timestamp(epoch, now) }),
    ...owner.status,
    active: active.length + created - deleted.length,
    ready: active.filter(isReady).length - deleted.filter(isReady).length,
    terminating: terminating.length + deleted.length,
  };
}

function withCondition({ epoch, now }: Work, status: JobStatus, condition: Condition): JobStatus {
  const time = timestamp(epoch, now);
  const others = (status.conditions ?? []).filter(({ type }) => type !== condition.type);
  return {
    ...status,
    conditions: [...others, { ...condition, lastProbeTime: time, lastTransitionTime: time }],
    ...(condition.type === 'Complete' && { completionTime: time }),
    // The deadline counts anew.
    ...(condition.reason === 'JobResumed' && { startTime: time }),
  };
}

function withSuspension(work: Work, owner: BatchJob, status: JobStatus): JobStatus {
  const [type, { suspend = false }] = ['Suspended', owner.spec];
  if (suspend === (holding(owner, type) !== null)) return status;
  const [what, message] = suspend ? [type, 'Job suspended'] : ['Resumed', 'Job resumed'];
  work.report(owner, 'Normal', what, message);
  return withCondition(work, status, {
    type,
    status: suspend ? 'True' : 'False',
    reason: `Job${what}`,
    message,
  });
}

/**
 * No write changes a pod and its Job at once. So a pod is entered in the status, then loses its finalizer, then is
 * counted: wherever that breaks off, the next sync can tell how far it came (trackJobStatusAndRemoveFinalizers).
 */
function* account(work: Work, tally: Tally, status: JobStatus, end: Condition | null): Sync {
  const [{ key }, { owner, tracked, streak }] = [work, tally];
  const over = overOf(tally, end).slice(0, MOST);
  const waitsForPods = isSince(work.release, 31);
  // A policy's reason may go with the pod that gave it, so that was always written first.
  const isNews =
    end !== null && !holding(owner, end.type) && (waitsForPods || end.reason?.endsWith('Policy'));
  const first = entered(isNews ? withCondition(work, status, end) : status, tally, over, end);
  const written = yield* write(owner, counted(first, tracked), 'adding uncounted pods to');
  if (written !== owner) noting(work, key, () => ({ streak }));

  noting(work, key, ({ released }) => ({
    released: [...released, ...over.map(({ metadata }) => metadata.uid)],
  }));
  const errors = yield* together(over.map(untrack));
  for (const pod of over.filter((_, i) => errors[i] !== '')) trustCache(work, key, pod);
  const left = tracked.filter((pod) => errors[over.indexOf(pod)] !== '');

  const last = counted(written.status, left);
  const isOver = end !== null && left.length === 0 && !(waitsForPods && status.terminating);
  const type = end?.type === SUCCESS ? 'Complete' : 'Failed';
  const final = isOver ? withCondition(work, last, { ...end, type }) : last;
  announce(work, yield* write(written, final, 'removing uncounted pods from'));
  const error = errors.find(Boolean);
  if (error) yield* fail(`tracking status: ${error}`);
}

function* write(owner: BatchJob, status: JobStatus, doing: string): Sync<BatchJob> {
  if (isSameJson(owner.status, status)) return owner;
  const { error, body } = yield* ask(updating('jobs', { ...owner, status } as BatchJob, 'status'));
  if (error !== '') yield* fail(`tracking status: ${doing} status: ${error}`);
  return body as BatchJob;
}

function announce(work: Work, owner: BatchJob): void {
  const { type, reason = '', message = '' } = endOf(owner) ?? {};
  if (type === undefined) return;
  work.note('jobEnded', { job: work.key, as: type, why: reason });
  if (type === 'Failed') work.report(owner, 'Warning', reason, message);
  else {
    if (Number(owner.status.succeeded) > Number(owner.spec.completions))
      work.report(
        owner,
        'Warning',
        'TooManySucceededPods',
        'Too many succeeded pods running after completion count reached',
      );
    work.report(owner, 'Normal', 'Completed', 'Job completed');
  }
}

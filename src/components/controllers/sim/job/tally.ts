import type { Micros } from '../../../../kernel/types';
import { type BatchJob, holding, type JobSpec, type JobStatus } from '../../../../kube/jobs';
import { parseTime } from '../../../../kube/time';
import type { Condition, Pod } from '../../../../kube/types';
import { hasEnded, isActive } from '../machinery/pods';
import {
  byProgress,
  endedAt,
  failuresWith,
  hasFailed,
  hasSucceeded,
  type Indexes,
  indexesOf,
  indexOf,
  isIgnored,
  isIndexed,
  isTracked,
  metRule,
  rulingOn,
  SECOND,
  type Streak,
  statusesOf,
  streakAfter,
  textOf,
} from './rules';

/** Where a Job stands, by its status and the pods that are not in it yet. */
export interface Tally {
  readonly owner: BatchJob;
  readonly pods: readonly Pod[];
  readonly active: readonly Pod[];
  readonly terminating: readonly Pod[];
  /** They still have the finalizer. */
  readonly tracked: readonly Pod[];
  readonly succeeded: number;
  readonly failed: number;
  readonly streak: Streak;
  /** Indexes that have succeeded, and those that are given up. */
  readonly done: Indexes;
  readonly lost: Indexes;
  /** By index: the failed pod that is kept until a new one has inherited its count of failures. */
  readonly kept: ReadonlyMap<number, Pod>;
}

/** What the controller remembers of a Job. */
export interface Notes {
  readonly streak: Streak;
  /** Uids of pods whose finalizer it has taken off, though the cache still shows it: they would count twice. */
  readonly released: readonly string[];
}

export function tallyOf(owner: BatchJob, pods: readonly Pod[], notes: Notes): Tally {
  const { spec, status } = owner;
  const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {};
  const tracked = pods.filter(
    (pod) => isTracked(pod) && !notes.released.includes(pod.metadata.uid),
  );
  const valid = tracked.filter((pod) => isInRange(spec, pod));
  const broken = valid.filter((pod) => hasFailed(spec, pod));
  const successes = valid.filter(
    (pod) => hasSucceeded(pod) && !succeeded.includes(pod.metadata.uid),
  );
  const failures = broken.filter((pod) => !failed.includes(pod.metadata.uid));
  const active = pods.filter(isActive);
  const { completions = 0, backoffLimitPerIndex } = spec;
  const done = indexesOf(status.completedIndexes ?? '', successes, completions);
  const perIndex = backoffLimitPerIndex === undefined ? [] : broken;
  const isLast = (pod: Pod) =>
    rulingOn(spec, pod).action === 'FailIndex' ||
    failuresWith(spec, pod).counted > Number(backoffLimitPerIndex);
  const lost = indexesOf(status.failedIndexes ?? '', perIndex.filter(isLast), completions);
  const settled = [done, lost, indexesOf('', active, completions)];
  const waiting = perIndex
    .filter((pod) => !settled.some((some) => some.has(indexOf(pod))))
    .sort(
      (a, b) =>
        failuresWith(spec, a).failures - failuresWith(spec, b).failures || endedAt(a) - endedAt(b),
    );
  return {
    owner,
    pods,
    active,
    terminating: pods.filter((pod) => !isActive(pod) && !hasEnded(pod)),
    tracked,
    succeeded: isIndexed(spec)
      ? done.size
      : (status.succeeded ?? 0) + succeeded.length + successes.length,
    failed:
      (status.failed ?? 0) + failed.length + failures.filter((pod) => !isIgnored(spec, pod)).length,
    streak: streakAfter(notes.streak, successes.map(endedAt), failures.map(endedAt)),
    done,
    lost,
    kept: new Map(waiting.map((pod) => [indexOf(pod), pod])),
  };
}

function isInRange(spec: JobSpec, pod: Pod): boolean {
  return !isIndexed(spec) || indexOf(pod) < Number(spec.completions);
}

/** The conditions that say how a Job will end, while its pods are still going. */
export const SUCCESS = 'SuccessCriteriaMet';
const FAILURE = 'FailureTarget';

export function fate(reason: string, message: string, type = FAILURE): Condition {
  return { type, status: 'True', reason, message };
}

/** Why it ends without waiting for its pods; of several reasons the first counts. */
export function fateOf(tally: Tally, timeLeft: Micros | null): Condition | null {
  const { owner, pods, done, lost } = tally;
  const { spec } = owner;
  const sealed = holding(owner, SUCCESS) ?? holding(owner, FAILURE);
  if (sealed !== null) return sealed;
  const fatal = pods.find(
    (pod) => hasFailed(spec, pod) && rulingOn(spec, pod).action === 'FailJob',
  );
  if (fatal) return fate('PodFailurePolicy', rulingOn(spec, fatal).message);
  const limit = Number(spec.backoffLimit);
  // Failed pods have to exceed the limit; for restarts it is enough to reach it.
  if (tally.failed > limit || restartsOf(tally) >= Math.max(1, limit))
    return fate('BackoffLimitExceeded', 'Job has reached the specified backoff limit');
  if (timeLeft !== null && timeLeft <= 0)
    return fate('DeadlineExceeded', 'Job was active longer than specified deadline');
  if (lost.size > Number(spec.maxFailedIndexes))
    return fate(
      'MaxFailedIndexesExceeded',
      'Job has exceeded the specified maximal number of failed indexes',
    );
  if (lost.size > 0 && lost.size + done.size >= Number(spec.completions))
    return fate('FailedIndexes', 'Job has failed indexes');
  const rule = metRule(spec, done);
  return rule < 0 ? null : fate('SuccessPolicy', `Matched rules at index ${rule}`, SUCCESS);
}

function restartsOf({ owner, pods }: Tally): number {
  if (owner.spec.template.spec.restartPolicy !== 'OnFailure') return 0;
  const statuses = pods.filter((pod) => !hasEnded(pod)).flatMap(statusesOf);
  return statuses.reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);
}

/** null = no deadline is running. */
export function untilDeadline({ spec, status }: BatchJob, now: Micros): Micros | null {
  if (spec.activeDeadlineSeconds === undefined || spec.suspend) return null;
  const start = status.startTime === undefined ? now : parseTime(status.startTime);
  return start + spec.activeDeadlineSeconds * SECOND - now;
}

/** Without `completions` one success says that the work is done: the others may finish, and none is added. */
export function wantedOf({ owner, active, succeeded }: Tally): number {
  const { suspend, completions, parallelism = 1 } = owner.spec;
  if (suspend) return 0;
  if (completions === undefined) return succeeded > 0 ? active.length : parallelism;
  return Math.max(0, Math.min(parallelism, completions - succeeded));
}

/** All pods without an index of their own, and as many more as are too many. */
export function surplusOf({ owner: { spec }, active }: Tally, wanted: number): Pod[] {
  const sorted = active.toSorted(byProgress);
  const best = new Map(sorted.map((pod) => [indexOf(pod), pod]));
  const hasPlace = (pod: Pod) =>
    !isIndexed(spec) || (isInRange(spec, pod) && best.get(indexOf(pod)) === pod);
  const placed = sorted.filter(hasPlace);
  return [
    ...sorted.filter((pod) => !hasPlace(pod)),
    ...placed.slice(0, Math.max(0, placed.length - wanted)),
  ];
}

/** Pods that need their finalizer no longer, once they are entered. */
export function overOf({ owner, tracked, kept }: Tally, end: Condition | null): readonly Pod[] {
  if (end !== null || owner.metadata.deletionTimestamp !== undefined) return tracked;
  return tracked.filter(
    (pod) => hasSucceeded(pod) || (hasFailed(owner.spec, pod) && kept.get(indexOf(pod)) !== pod),
  );
}

/** Enters pods by uid, or successes by index: doing that twice does no harm, as adding to a number would. */
export function entered(
  status: JobStatus,
  { owner: { spec }, done, lost }: Tally,
  pods: readonly Pod[],
  end: Condition | null,
): JobStatus {
  const succeeded = new Set(status.uncountedTerminatedPods?.succeeded);
  const failed = new Set(status.uncountedTerminatedPods?.failed);
  for (const pod of pods.filter((one) => isInRange(spec, one) && !failed.has(one.metadata.uid))) {
    const { uid } = pod.metadata;
    if (hasSucceeded(pod)) succeeded.add(uid);
    // With a Job fail all of its pods that still run.
    else if ((hasFailed(spec, pod) || end?.type === FAILURE) && !isIgnored(spec, pod))
      failed.add(uid);
  }
  return {
    ...status,
    uncountedTerminatedPods: {
      succeeded: isIndexed(spec) ? [] : [...succeeded],
      failed: [...failed],
    },
    ...(isIndexed(spec) && { succeeded: done.size, completedIndexes: textOf(done) }),
    ...(spec.backoffLimitPerIndex !== undefined && { failedIndexes: textOf(lost) }),
  };
}

/** What is entered and tracked no more cannot be entered again: now it becomes a number. */
export function counted(status: JobStatus, tracked: readonly Pod[]): JobStatus {
  const uids = new Set(tracked.map(({ metadata }) => metadata.uid));
  const next = { ...status, uncountedTerminatedPods: {} as Record<string, string[]> };
  for (const how of ['succeeded', 'failed'] as const) {
    const all = status.uncountedTerminatedPods?.[how] ?? [];
    const left = all.filter((uid) => uids.has(uid));
    next[how] = (status[how] ?? 0) + all.length - left.length;
    if (left.length > 0) next.uncountedTerminatedPods[how] = left;
  }
  // Go leaves these out where they are empty.
  for (const name of ['active', 'succeeded', 'failed', 'completedIndexes'] as const)
    if (!next[name]) delete next[name];
  return next;
}

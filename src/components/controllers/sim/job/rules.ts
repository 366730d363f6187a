import type { Micros } from '../../../../kernel/types';
import { keyOf } from '../../../../kube/api';
import type { BatchJob, FailureRule, JobSpec } from '../../../../kube/jobs';
import { isSince, type Release } from '../../../../kube/release';
import { parseTime } from '../../../../kube/time';
import type { Container, Pod, PodTemplate } from '../../../../kube/types';
import { isReady, readySince, restartsOf, sidecarsOf } from '../machinery/pods';

/** What a pod means to its Job. Instants are microseconds since 1970, as objects tell them. */

export const SECOND = 1_000_000;
/** Keeps a pod until its Job has taken note of its end. */
export const TRACKING = 'batch.kubernetes.io/job-tracking';
export const INDEX = 'batch.kubernetes.io/job-completion-index';
const FAILURES = 'batch.kubernetes.io/job-index-failure-count';
const IGNORED = 'batch.kubernetes.io/job-index-ignored-failure-count';

export function isTracked({ metadata }: Pod): boolean {
  return metadata.finalizers?.includes(TRACKING) === true;
}

export function hasSucceeded({ status }: Pod): boolean {
  return status.phase === 'Succeeded';
}

/** A pod that is deleted keeps its place until it has ended. A podFailurePolicy is refused without this. */
export function awaitsEnds(spec: JobSpec): boolean {
  return spec.podReplacementPolicy === 'Failed';
}

export function hasFailed(spec: JobSpec, pod: Pod): boolean {
  const isGivenUp = pod.metadata.deletionTimestamp !== undefined && !awaitsEnds(spec);
  return pod.status.phase === 'Failed' || (isGivenUp && !hasSucceeded(pod));
}

export function statusesOf({ status }: Pod) {
  return [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])];
}

/** What the first rule that fits makes of a failure (pod_failure_policy.go). */
export function rulingOn({ podFailurePolicy }: JobSpec, pod: Pod) {
  for (const [i, rule] of (podFailurePolicy?.rules ?? []).entries()) {
    const [found, { action }] = [findingOf(rule, pod), rule];
    if (found) return { action, message: `${found} matching ${action} rule at index ${i}` };
  }
  return { action: 'Count', message: '' };
}

function findingOf({ onExitCodes, onPodConditions = [] }: FailureRule, pod: Pod): string {
  if (onExitCodes === undefined) {
    const found = pod.status.conditions?.find(({ type, status }) =>
      onPodConditions.some((one) => one.type === type && one.status === status),
    );
    return found ? `Pod ${keyOf(pod)} has condition ${found.type}` : '';
  }
  for (const { name, state } of statusesOf(pod)) {
    const { containerName = name, operator, values } = onExitCodes;
    const code = state?.terminated?.exitCode;
    if (code && containerName === name && values.includes(code) === (operator === 'In'))
      return `Container ${name} for pod ${keyOf(pod)} failed with exit code ${code}`;
  }
  return '';
}

export function isIgnored(spec: JobSpec, pod: Pod): boolean {
  return rulingOn(spec, pod).action === 'Ignore';
}

/** Position of the first rule of the successPolicy that is met, or -1 (success_policy.go). */
export function metRule({ successPolicy, completions = 0 }: JobSpec, done: Indexes): number {
  return (successPolicy?.rules ?? []).findIndex(({ succeededIndexes, succeededCount = 0 }) => {
    if (succeededIndexes === undefined) return done.size >= Math.max(1, succeededCount);
    const wanted = [...indexesOf(succeededIndexes, [], completions)];
    const { length } = wanted.filter((index) => done.has(index));
    return length > 0 && length >= (succeededCount || wanted.length);
  });
}

/** Failures since the last success, and when the last of them was (backoff_utils.go). */
export interface Streak {
  readonly failures: number;
  readonly last: Micros;
}
export const NO_STREAK: Streak = { failures: 0, last: 0 };

export function streakAfter(
  before: Streak,
  successes: readonly Micros[],
  failures: readonly Micros[],
): Streak {
  const kept = successes.length > 0 ? NO_STREAK : before;
  const success = Math.max(...successes);
  const since = failures.filter((at) => at > success);
  if (since.length === 0) return kept;
  return { failures: kept.failures + since.length, last: Math.max(...since) };
}

/** Until the next pod may come (DefaultJobPodFailureBackOff, MaxJobPodFailureBackOff). */
export function backOffLeft(
  { failures, last }: Streak,
  now: Micros,
  base = 10 * SECOND,
  most = 600 * SECOND,
): Micros {
  return failures === 0 ? 0 : Math.max(0, last + Math.min(base * 2 ** (failures - 1), most) - now);
}

/** Before 1.26 the first replacement came at once; before 1.27 none waited more than 6 minutes. */
export function backOffIn(release: Release, streak: Streak, now: Micros): Micros {
  if (isSince(release, 27)) return backOffLeft(streak, now);
  const failures = isSince(release, 26) ? streak.failures : Math.max(0, streak.failures - 1);
  return backOffLeft({ ...streak, failures }, now, 10 * SECOND, 360 * SECOND);
}

/** The best that a pod tells of when it ended (getFinishedTime). */
export function endedAt(pod: Pod): Micros {
  const { metadata, status } = pod;
  const { containerStatuses = [], conditions = [] } = status;
  const sidecars = sidecarsOf(pod) ?? [];
  const ends = [...containerStatuses, ...sidecars].map(
    ({ state }) => state?.terminated?.finishedAt,
  );
  const unready = conditions.find((one) => one.type === 'Ready' && one.status === 'False');
  const { deletionTimestamp = '', deletionGracePeriodSeconds = 0 } = metadata;
  const told = [
    Math.max(...ends.map((end) => parseTime(end ?? ''))),
    parseTime(unready?.lastTransitionTime ?? ''),
    parseTime(deletionTimestamp) - deletionGracePeriodSeconds * SECOND,
  ];
  return told.find((at) => at > 0) ?? parseTime(metadata.creationTimestamp);
}

/** Those that have come least far go first (controller_utils.go, ActivePods). */
export function byProgress(a: Pod, b: Pod): number {
  const other = progressOf(b);
  return progressOf(a).reduce((order, one, i) => order || one - (other[i] ?? 0), 0);
}

function progressOf(pod: Pod): number[] {
  const { phase = 'Pending', containerStatuses = [] } = pod.status;
  return [
    pod.spec.nodeName ? 1 : 0,
    ['Pending', 'Unknown', 'Running'].indexOf(phase),
    Number(isReady(pod)),
    -(readySince(pod, 0) ?? Number.MAX_SAFE_INTEGER),
    -restartsOf(containerStatuses),
    -restartsOf(sidecarsOf(pod)),
    -parseTime(pod.metadata.creationTimestamp),
  ];
}

/** Of an Indexed Job (indexed_job_utils.go). */
export type Indexes = ReadonlySet<number>;

export function isIndexed(spec: JobSpec): boolean {
  return spec.completionMode === 'Indexed';
}

/** NaN is below no bound, so what is no index is never in range. */
function numberIn(text = ''): number {
  return /^\d+$/.test(text) ? Number(text) : Number.NaN;
}

export function indexOf({ metadata }: Pod): number {
  return numberIn(metadata.annotations?.[INDEX]);
}

/** Those that a text like `0,2-5` names, and those of some pods. */
export function indexesOf(text: string, pods: readonly Pod[], completions: number): Indexes {
  const found = new Set(pods.map(indexOf).filter((index) => index < completions));
  for (const part of text.split(',')) {
    const [first = 0, last = first] = part.split('-').map(numberIn);
    for (let index = first; index <= last && index < completions; index += 1) found.add(index);
  }
  return found;
}

export function textOf(indexes: Indexes): string {
  const firsts = [...indexes].filter((index) => !indexes.has(index - 1)).sort((a, b) => a - b);
  const runs = firsts.map((first) => {
    let last = first;
    while (indexes.has(last + 1)) last += 1;
    return last === first ? first : `${first}${last === first + 1 ? ',' : '-'}${last}`;
  });
  return runs.join();
}

export function lowestFree(count: number, completions: number, ...taken: Indexes[]): number[] {
  const free: number[] = [];
  for (let index = 0; index < completions && free.length < count; index += 1)
    if (!taken.some((some) => some.has(index))) free.push(index);
  return free;
}

/** The failures of an index up to that of this pod, which is all that remembers them. */
export function failuresWith(spec: JobSpec, pod: Pod | undefined) {
  if (pod === undefined) return { ...NO_STREAK, counted: 0, ignored: 0 };
  const before = (name: string) => numberIn(pod.metadata.annotations?.[name]) || 0;
  const failures = before(FAILURES) + before(IGNORED) + 1;
  const ignored = before(IGNORED) + Number(isIgnored(spec, pod));
  return { failures, last: endedAt(pod), counted: failures - ignored, ignored };
}

/** The index is never cut off: five letters follow, and 63 is the most. */
export function namePrefix(job: string, index: number): string {
  const end = `-${index}-`;
  return job.slice(0, 58 - end.length) + end;
}

/** `failed` = the pod whose place it takes. */
export function indexedTemplate(job: BatchJob, index: number, failed?: Pod): PodTemplate {
  const { metadata, spec } = job.spec.template;
  const { counted, ignored } = failuresWith(job.spec, failed);
  return {
    metadata: {
      labels: { ...metadata?.labels, [INDEX]: String(index) },
      annotations: {
        ...metadata?.annotations,
        [INDEX]: String(index),
        ...(job.spec.backoffLimitPerIndex !== undefined && { [FAILURES]: String(counted) }),
        ...(ignored > 0 && { [IGNORED]: String(ignored) }),
      },
    },
    spec: {
      ...spec,
      hostname: `${job.metadata.name}-${index}`,
      containers: spec.containers.map(toldItsIndex),
      ...(spec.initContainers && { initContainers: spec.initContainers.map(toldItsIndex) }),
    },
  };
}

function toldItsIndex(container: Container): Container {
  const [name, { env = [] }] = ['JOB_COMPLETION_INDEX', container];
  if (env.some((one) => one.name === name)) return container;
  const valueFrom = { fieldRef: { fieldPath: `metadata.labels['${INDEX}']` } };
  return { ...container, env: [...env, { name, valueFrom }] };
}

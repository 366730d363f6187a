import type { SortedMap } from '../../../../kernel/sortedMap';
import type { Micros } from '../../../../kernel/types';
import { keyOf, pathOf } from '../../../../kube/api';
import type { Answer } from '../../../../kube/client/apiClient';
import { sinceStart, timestamp } from '../../../../kube/time';
import type {
  Condition,
  KubeObject,
  Node,
  Pod,
  PodStatus,
  PodTemplate,
} from '../../../../kube/types';
import { allKnown, RESOURCES } from './caches';
import { referenceOf, STRATEGIC } from './owning';
import { ask, type Desk, isTerminating, type Sync, type SyncContext, together } from './syncing';

/** What all controllers of pods share (pkg/controller/controller_utils.go). */

export function hasEnded({ status }: Pod): boolean {
  return status.phase === 'Succeeded' || status.phase === 'Failed';
}

export function isActive(pod: Pod): boolean {
  return !hasEnded(pod) && pod.metadata.deletionTimestamp === undefined;
}

export function podsOn({ caches }: Pick<Desk, 'caches'>, node: string): Pod[] {
  return allKnown(caches, 'pods').filter(({ spec }) => spec.nodeName === node);
}

function readiness({ status }: Pod | Node): Condition | null {
  return status.conditions?.find((one) => one.type === 'Ready' && one.status === 'True') ?? null;
}

export function isReady(object: Pod | Node): boolean {
  return readiness(object) !== null;
}

/** Since when it has been ready, in microseconds of the run; null = it is not, or nobody has said. */
export function readySince(pod: Pod, epoch: Micros): Micros | null {
  const time = readiness(pod)?.lastTransitionTime;
  return time === undefined ? null : sinceStart(epoch, time);
}

/** How long a pod has to stay ready until it counts as available: 0 = it does; null = it is not even ready. */
export function untilAvailable(
  pod: Pod,
  minReadySeconds: number,
  { epoch, now }: { readonly epoch: Micros; readonly now: Micros },
): Micros | null {
  if (!isReady(pod)) return null;
  if (minReadySeconds === 0) return 0;
  const since = readySince(pod, epoch);
  return since === null ? null : Math.max(0, since + minReadySeconds * 1_000_000 - now);
}

/** Creates a pod from a template, and says so. The answer's error '' = it was created, or there is no use in trying. */
export function* createPod(
  job: Pick<SyncContext, 'report'>,
  owner: KubeObject,
  { metadata = {}, spec }: PodTemplate,
  more: Partial<Pod['metadata']> = {},
): Sync<string> {
  const { namespace, name } = owner.metadata;
  const { labels, annotations } = metadata;
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName: `${name}-`,
      ...(labels !== undefined && { labels }),
      ...(annotations !== undefined && { annotations }),
      ownerReferences: [referenceOf(owner)],
      ...more,
    },
    spec,
  };
  const path = pathOf(RESOURCES.pods, { namespace });
  const { error, body } = yield* ask({ method: 'POST', path, body: pod });
  if (error === '')
    job.report(owner, 'Normal', 'SuccessfulCreate', `Created pod: ${(body as Pod).metadata.name}`);
  else if (isTerminating(body)) return '';
  else job.report(owner, 'Warning', 'FailedCreate', `Error creating: ${error}`);
  return error;
}

/** Deletes a pod, and says so. */
export function* deletePod(
  job: Pick<SyncContext, 'report'>,
  owner: KubeObject,
  pod: Pod,
): Sync<Answer> {
  const { namespace, name } = pod.metadata;
  const answer = yield* ask({
    method: 'DELETE',
    path: pathOf(RESOURCES.pods, { namespace, name }),
  });
  if (answer.error === '') job.report(owner, 'Normal', 'SuccessfulDelete', `Deleted pod: ${name}`);
  else if (answer.code !== 404)
    job.report(owner, 'Warning', 'FailedDelete', `Error deleting: ${answer.error}`);
  return answer;
}

/** What a pod's status says when it has to go through no fault of its own. */
export function disruption(
  { epoch, now }: Pick<SyncContext, 'epoch' | 'now'>,
  pod: Pod,
  reason: string,
  message: string,
): PodStatus {
  const type = 'DisruptionTarget';
  const before = pod.status.conditions?.find((one) => one.type === type && one.status === 'True');
  const lastTransitionTime = before?.lastTransitionTime ?? timestamp(epoch, now);
  const { generation: observedGeneration = 1 } = pod.metadata;
  return {
    conditions: [{ type, status: 'True', reason, message, lastTransitionTime, observedGeneration }],
  };
}

/** Adds its last words to a pod's status, if there are any, and deletes it; false = one of the two has failed. */
export function* dismiss(pod: Pod, status: PodStatus | null, options: object = {}): Sync<boolean> {
  const path = pathOf(RESOURCES.pods, pod.metadata);
  if (status !== null) {
    const body = { metadata: { uid: pod.metadata.uid }, status };
    const { error } = yield* ask({
      method: 'PATCH',
      path: `${path}/status`,
      headers: STRATEGIC,
      body,
    });
    if (error !== '') return false;
  }
  return (yield* ask({ method: 'DELETE', path, body: options })).error === '';
}

export interface Started {
  readonly successes: number;
  /** Of the first that failed; '' = none did. */
  readonly error: string;
}

/**
 * Does the same so many times: once, then twice at a time, four times and so on. Where one fails, all others of its
 * kind probably would, so nothing follows.
 */
export function* slowStart(count: number, attempt: () => Sync<string>): Sync<Started> {
  let successes = 0;
  for (let size = Math.min(count, 1); size > 0; size = Math.min(2 * size, count - successes)) {
    const errors = yield* together(Array.from({ length: size }, attempt));
    const failed = errors.filter((error) => error !== '');
    successes += size - failed.length;
    if (failed.length > 0) return { successes, error: failed[0] ?? '' };
  }
  return { successes, error: '' };
}

/**
 * What a controller has done and has not seen in its caches yet. As long as something is missing it does not act on
 * that key again: it would do it twice. Below zero is as good as zero.
 */
export interface Expectation {
  readonly add: number;
  readonly del: number;
  /** Keys of pods that shall go: each counts once, when it is marked or when it has gone. */
  readonly going: readonly string[];
  readonly at: Micros;
}
export type Expectations = SortedMap<Expectation>;

/** After so long it acts anyway: something was missed (ExpectationsTimeout). In microseconds. */
export const EXPECTATIONS_TIMEOUT = 300_000_000;

export function isSatisfied(
  expectations: Expectations,
  key: string,
  now: Micros,
  timeout = EXPECTATIONS_TIMEOUT,
): boolean {
  const expected = expectations.get(key);
  if (expected === undefined) return true;
  return (expected.add <= 0 && expected.del <= 0) || now - expected.at > timeout;
}

/** So many pods will come that were created. */
export function expectCreations(
  expectations: Expectations,
  key: string,
  add: number,
  at: Micros,
): Expectations {
  return expectations.with(key, { add, del: 0, going: [], at });
}

/** These pods will go. */
export function expectDeletions(
  expectations: Expectations,
  key: string,
  pods: readonly Pod[],
  at: Micros,
): Expectations {
  return expectations.with(key, { add: 0, del: pods.length, going: pods.map(keyOf), at });
}

/** Something has been seen, or will never be. */
export function lower(
  expectations: Expectations,
  key: string,
  { add = 0, del = 0 }: Partial<Pick<Expectation, 'add' | 'del'>>,
): Expectations {
  const expected = expectations.get(key);
  if (expected === undefined) return expectations;
  return expectations.with(key, {
    ...expected,
    add: expected.add - add,
    del: expected.del - del,
  });
}

export function deletionSeen(expectations: Expectations, key: string, pod: string): Expectations {
  const expected = expectations.get(key);
  if (expected === undefined || !expected.going.includes(pod)) return expectations;
  const going = expected.going.filter((one) => one !== pod);
  return lower(expectations.with(key, { ...expected, going }), key, { del: 1 });
}

type Statuses = Pod['status']['containerStatuses'];

export function restartsOf(statuses: Statuses = []): number {
  return Math.max(0, ...statuses.map(({ restartCount }) => restartCount));
}

export function sidecarsOf({ spec, status }: Pod): Statuses {
  const isSidecar = (name: string) =>
    spec.initContainers?.find((one) => one.name === name)?.restartPolicy === 'Always';
  return status.initContainerStatuses?.filter(({ name }) => isSidecar(name));
}

/** Helpers shared by all controllers that manage pods (pkg/controller/controller_utils.go). */

import type { SortedMap } from '../../base/kernel/sortedMap';
import type { Micros } from '../../base/kernel/types';
import { buildApiPath, getObjectKey } from '../api/api';
import { isReady } from '../api/conditions';
import { isPodTerminal } from '../api/pods';
import { formatTimestamp, toRunMicros } from '../api/time';
import type { Condition, KubeObject, Node, Pod, PodStatus, PodTemplate } from '../api/types';
import type { ApiResult } from '../client/apiClient';
import { listCached, RESOURCES } from './caches';
import {
  type ControllerContext,
  callApi,
  isNamespaceTerminatingError,
  runConcurrently,
  type SyncContext,
  type SyncTask,
} from './controller';
import { newControllerRef, STRATEGIC_PATCH_HEADERS } from './controllerRef';

export function isPodActive(pod: Pod): boolean {
  return !isPodTerminal(pod) && pod.metadata.deletionTimestamp === undefined;
}

export function listPodsOnNode({ caches }: Pick<ControllerContext, 'caches'>, node: string): Pod[] {
  return listCached(caches, 'pods').filter(({ spec }) => spec.nodeName === node);
}

function findTrueReadyCondition({ status }: Pod | Node): Condition | null {
  return (
    status.conditions?.find(
      (condition) => condition.type === 'Ready' && condition.status === 'True',
    ) ?? null
  );
}

/**
 * Returns when the pod became ready, in microseconds of the run, or null if it is not ready or has
 * no transition time.
 */
export function getReadyTime(pod: Pod, epoch: Micros): Micros | null {
  const time = findTrueReadyCondition(pod)?.lastTransitionTime;
  return time === undefined ? null : toRunMicros(epoch, time);
}

/**
 * Returns how much longer a pod must stay ready to be available: 0 if it is available, null if it
 * is not ready.
 */
export function getTimeUntilAvailable(
  pod: Pod,
  minReadySeconds: number,
  { epoch, now }: { readonly epoch: Micros; readonly now: Micros },
): Micros | null {
  if (!isReady(pod)) return null;
  if (minReadySeconds === 0) return 0;
  const since = getReadyTime(pod, epoch);
  return since === null ? null : Math.max(0, since + minReadySeconds * 1_000_000 - now);
}

/**
 * Creates a pod from a template and records an Event. Returns an error message, or '' on success or
 * if the namespace is terminating.
 */
export function* createPod(
  ctx: Pick<SyncContext, 'recordEvent'>,
  owner: KubeObject,
  { metadata = {}, spec }: PodTemplate,
  extraMetadata: Partial<Pod['metadata']> = {},
): SyncTask<string> {
  const { namespace, name } = owner.metadata;
  const { labels, annotations, finalizers } = metadata;
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName: `${name}-`,
      ...(labels !== undefined && { labels }),
      ...(annotations !== undefined && { annotations }),
      ...(finalizers !== undefined && { finalizers }),
      ownerReferences: [newControllerRef(owner)],
      ...extraMetadata,
    },
    spec,
  };
  const path = buildApiPath(RESOURCES.pods, { namespace });
  const { error, body } = yield* callApi({ method: 'POST', path, body: pod });
  if (error === '')
    ctx.recordEvent(
      owner,
      'Normal',
      'SuccessfulCreate',
      `Created pod: ${(body as Pod).metadata.name}`,
    );
  else if (isNamespaceTerminatingError(body)) return '';
  else ctx.recordEvent(owner, 'Warning', 'FailedCreate', `Error creating: ${error}`);
  return error;
}

/** Deletes a pod and records an Event. */
export function* deletePod(
  ctx: Pick<SyncContext, 'recordEvent'>,
  owner: KubeObject,
  pod: Pod,
): SyncTask<ApiResult> {
  const { namespace, name } = pod.metadata;
  const response = yield* callApi({
    method: 'DELETE',
    path: buildApiPath(RESOURCES.pods, { namespace, name }),
  });
  if (response.error === '')
    ctx.recordEvent(owner, 'Normal', 'SuccessfulDelete', `Deleted pod: ${name}`);
  else if (response.code !== 404)
    ctx.recordEvent(owner, 'Warning', 'FailedDelete', `Error deleting: ${response.error}`);
  return response;
}

/** Builds the DisruptionTarget status of a pod that is removed through no fault of its own. */
export function buildDisruptionStatus(
  { epoch, now }: Pick<SyncContext, 'epoch' | 'now'>,
  pod: Pod,
  reason: string,
  message: string,
): PodStatus {
  const type = 'DisruptionTarget';
  const before = pod.status.conditions?.find(
    (condition) => condition.type === type && condition.status === 'True',
  );
  const lastTransitionTime = before?.lastTransitionTime ?? formatTimestamp(epoch, now);
  const { generation: observedGeneration = 1 } = pod.metadata;
  return {
    conditions: [{ type, status: 'True', reason, message, lastTransitionTime, observedGeneration }],
  };
}

/**
 * Patches the pod's status, if one is given, and deletes the pod. Returns false if either request
 * fails.
 */
export function* patchStatusAndDeletePod(
  pod: Pod,
  status: PodStatus | null,
  options: object = {},
): SyncTask<boolean> {
  const path = buildApiPath(RESOURCES.pods, pod.metadata);
  if (status !== null) {
    const body = { metadata: { uid: pod.metadata.uid }, status };
    const { error } = yield* callApi({
      method: 'PATCH',
      path: `${path}/status`,
      headers: STRATEGIC_PATCH_HEADERS,
      body,
    });
    if (error !== '') return false;
  }
  return (yield* callApi({ method: 'DELETE', path, body: options })).error === '';
}

export interface BatchResult {
  readonly successes: number;
  /** The first error, or '' if none failed. */
  readonly error: string;
}

/**
 * Runs `count` attempts in batches of 1, 2, 4 and so on. Stops after a batch with a failure,
 * because the rest would probably fail too.
 */
export function* slowStartBatch(
  count: number,
  attempt: () => SyncTask<string>,
  initialSize = 1,
): SyncTask<BatchResult> {
  let successes = 0;
  for (
    let size = Math.min(count, initialSize);
    size > 0;
    size = Math.min(2 * size, count - successes)
  ) {
    const errors = yield* runConcurrently(Array.from({ length: size }, attempt));
    const failed = errors.filter((error) => error !== '');
    successes += size - failed.length;
    if (failed.length > 0) return { successes, error: failed[0] ?? '' };
  }
  return { successes, error: '' };
}

/**
 * Creations and deletions that a controller has requested but not yet seen in its cache. It does
 * not act on the key while any are pending, because it would act twice. Negative counts are treated
 * as zero.
 */
export interface Expectation {
  readonly add: number;
  readonly del: number;
  /**
   * Keys of the pods expected to be deleted. Each counts once, when it gets a deletion timestamp or
   * disappears.
   */
  readonly expectedDeletionKeys: readonly string[];
  readonly at: Micros;
}
export type Expectations = SortedMap<Expectation>;

/**
 * After this time the controller assumes that it missed an event and acts anyway
 * (ExpectationsTimeout).
 */
export const EXPECTATIONS_TIMEOUT_MICROS = 300_000_000;

/** The result of a guard that holds while the cache lacks the controller's own pod changes. */
export function checkPendingExpectations(expectations: Expectations, key: string, now: Micros) {
  const { add = 0, del = 0 } = expectations.get(key) ?? {};
  return {
    answer: !areExpectationsSatisfied(expectations, key, now),
    creations: Math.max(0, add),
    deletions: Math.max(0, del),
  };
}

export function areExpectationsSatisfied(
  expectations: Expectations,
  key: string,
  now: Micros,
  timeout = EXPECTATIONS_TIMEOUT_MICROS,
): boolean {
  const expected = expectations.get(key);
  if (expected === undefined) return true;
  return (expected.add <= 0 && expected.del <= 0) || now - expected.at > timeout;
}

export function expectCreations(
  expectations: Expectations,
  key: string,
  add: number,
  at: Micros,
): Expectations {
  return expectations.with(key, { add, del: 0, expectedDeletionKeys: [], at });
}

export function expectDeletions(
  expectations: Expectations,
  key: string,
  pods: readonly Pod[],
  at: Micros,
): Expectations {
  return expectations.with(key, {
    add: 0,
    del: pods.length,
    expectedDeletionKeys: pods.map(getObjectKey),
    at,
  });
}

/** Lowers the counts for changes that were observed or will never happen. */
export function lowerExpectations(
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

export function observeDeletion(
  expectations: Expectations,
  key: string,
  pod: string,
): Expectations {
  const expected = expectations.get(key);
  if (expected === undefined || !expected.expectedDeletionKeys.includes(pod)) return expectations;
  const going = expected.expectedDeletionKeys.filter((podKey) => podKey !== pod);
  return lowerExpectations(
    expectations.with(key, { ...expected, expectedDeletionKeys: going }),
    key,
    { del: 1 },
  );
}

type ContainerStatuses = Pod['status']['containerStatuses'];

export function getMaxRestartCount(statuses: ContainerStatuses = []): number {
  return Math.max(0, ...statuses.map(({ restartCount }) => restartCount));
}

export function getSidecarStatuses({ spec, status }: Pod): ContainerStatuses {
  const isSidecar = (name: string) =>
    spec.initContainers?.find((container) => container.name === name)?.restartPolicy === 'Always';
  return status.initContainerStatuses?.filter(({ name }) => isSidecar(name));
}

export function updateExpectations<M extends { readonly podExpectations: Expectations }>(
  ctx: ControllerContext<M>,
  update: (expectations: Expectations) => Expectations,
): void {
  ctx.updateMemory((memory) => ({ ...memory, podExpectations: update(memory.podExpectations) }));
}

/**
 * Sends pod statuses to the API server one at a time: reads the pod, patches the difference, and
 * finally deletes a terminated pod that has a deletion timestamp
 * (pkg/kubelet/status/status_manager.go).
 */

import { isSameJsonText } from '../../base/kernel/json';
import { extend } from '../../base/kernel/update';
import { buildApiPath, getObjectKey } from '../../kube/api/api';
import { setProcessTimer, updateState } from '../../kube/api/processLifecycle';
import type { Pod, PodStatus } from '../../kube/api/types';
import { type ApiResult, type RequestPurpose, sendRequest } from '../../kube/client/apiClient';
import type { KubeletContext } from '../host/kubeletContext';
import { getPodWorker, getRuntimePod, updatePodWorker } from '../host/kubeletContext';
import type { PodWorker } from '../host/kubeletTypes';
import { getMirroredUid, isStaticPod } from './mirrorPod';
import {
  buildStatusPatch,
  generateFailedPodStatus,
  generatePodStatus,
  type PodStatusInput,
} from './podStatus';
import { isContainerReady, isContainerStarted } from './prober';

const PODS = { apiVersion: 'v1', resource: 'pods' };
/** Failed updates are retried after this delay (syncPeriod). */
const SYNC_PERIOD_MICROS = 10_000_000;

interface StatusRequestTag extends RequestPurpose {
  readonly uid: string;
  readonly version: number;
}

/** Regenerates a pod's status and sends it if it changed. */
export function updatePodStatus(ctx: KubeletContext, uid: string): void {
  const worker = getPodWorker(ctx, uid);
  if (worker === null) return;
  const { epoch, release, address } = ctx.state;
  const input: PodStatusInput = {
    pod: worker.pod,
    resize: worker.resize,
    runtime: getRuntimePod(ctx, uid),
    previousStatus: worker.status,
    reasons: worker.reasons,
    isStarted: (container) => isContainerStarted(worker, container),
    isReady: (container) => isContainerReady(worker, container),
    isTerminated: isTerminated(worker),
    now: ctx.now,
    epoch,
    release,
    hostAddress: address,
  };
  const { podFailureReason: failure } = worker;
  setPodStatus(
    ctx,
    uid,
    failure ? generateFailedPodStatus(input, failure) : generatePodStatus(input),
  );
}

function isTerminated({ chart }: PodWorker): boolean {
  return chart.value === 'terminated';
}

export function setPodStatus(ctx: KubeletContext, uid: string, status: PodStatus): void {
  const worker = getPodWorker(ctx, uid);
  if (worker === null || isSameJsonText(status, worker.status)) return;
  updatePodWorker(ctx, uid, { status, version: worker.version + 1 });
  enqueueStatus(ctx, uid);
}

/**
 * Resends the status if the node controller marked the pod not ready while the kubelet was
 * unreachable (needsReconcile).
 */
export function reconcileStatus(ctx: KubeletContext, before: Pod, { metadata, status }: Pod): void {
  const worker = getPodWorker(ctx, metadata.uid);
  const getReadyStatus = (podStatus: PodStatus) =>
    podStatus.conditions?.find(({ type }) => type === 'Ready')?.status;
  if (worker === null || getReadyStatus(status) !== 'False') return;
  if (getReadyStatus(before.status) !== 'True' || getReadyStatus(worker.status) !== 'True') return;
  updatePodWorker(ctx, metadata.uid, { version: worker.version + 1 });
  enqueueStatus(ctx, metadata.uid);
}

export function enqueueStatus(ctx: KubeletContext, uid: string): void {
  const { state } = ctx;
  if (state.unsentStatusPods.includes(uid)) return;
  updateState(ctx, { unsentStatusPods: [...state.unsentStatusPods, uid] });
  sendNextStatus(ctx);
}

/** Starts on the next queued pod, unless a request is in flight. */
function sendNextStatus(ctx: KubeletContext): void {
  const { state } = ctx;
  if (state.statusInFlightPod !== '') return;
  const uid = state.unsentStatusPods.find((queuedUid) => needsUpdate(ctx, queuedUid));
  if (uid === undefined) {
    if (state.unsentStatusPods.length > 0) updateState(ctx, { unsentStatusPods: [] });
    return;
  }
  updateState(ctx, { statusInFlightPod: uid });
  sendPodRequest(ctx, uid, 'STATUS_READ');
}

function needsUpdate(ctx: KubeletContext, uid: string): boolean {
  const worker = getPodWorker(ctx, uid);
  if (worker === null || worker.isGone) return false;
  if (isStaticPod(worker.pod)) {
    const mirror = ctx.state.connection.informers
      .get('pods')
      ?.objects.get(getObjectKey(worker.pod));
    if (mirror === undefined || getMirroredUid(mirror as Pod) !== uid) return false;
  }
  return worker.version > worker.sentVersion || canBeDeleted(worker, worker.pod);
}

/** Whether the pod has a deletion timestamp and has fully terminated. */
function canBeDeleted(worker: PodWorker, { metadata }: Pod): boolean {
  return isTerminated(worker) && !worker.isDeleted && metadata.deletionTimestamp !== undefined;
}

function sendPodRequest(
  ctx: KubeletContext,
  uid: string,
  type: 'STATUS_READ' | 'STATUS_WRITTEN' | 'POD_DELETED',
  body?: unknown,
): void {
  const worker = getPodWorker(ctx, uid);
  if (worker === null) return;
  const { namespace, name } = worker.pod.metadata;
  const what: StatusRequestTag = { type, uid, version: worker.version };
  if (type === 'STATUS_WRITTEN') {
    const path = buildApiPath(PODS, { namespace, name, sub: 'status' });
    const headers = { 'content-type': 'application/strategic-merge-patch+json' };
    sendRequest(ctx, { method: 'PATCH', path, headers, body }, what);
    return;
  }
  const method = type === 'STATUS_READ' ? 'GET' : 'DELETE';
  const path = buildApiPath(PODS, { namespace, name });
  sendRequest(ctx, { method, path, ...(body !== undefined && { body }) }, what);
}

/** Returns whether the response belonged to this module. */
export function handleStatusResponse(
  ctx: KubeletContext,
  { what, code, error, body }: ApiResult,
): boolean {
  if (!['STATUS_READ', 'STATUS_WRITTEN', 'POD_DELETED'].includes(what.type)) return false;
  const { uid, version } = what as StatusRequestTag;
  const worker = getPodWorker(ctx, uid);
  const isDifferentPod =
    error === '' && (!(body as Pod | null)?.metadata || getMirroredUid(body as Pod) !== uid);
  if (worker === null || code === 404 || code === 409 || isDifferentPod) {
    // The pod is gone or was replaced by one with the same name, so there is no status to write.
    // The watch reports its deletion.
    updatePodWorker(ctx, uid, { sentVersion: worker?.version ?? 0, isDeleted: true });
    finishPod(ctx, uid);
  } else if (error !== '') {
    updateState(ctx, { statusInFlightPod: '' });
    setProcessTimer(ctx, 'statuses', SYNC_PERIOD_MICROS, { type: 'STATUSES' });
  } else if (what.type === 'POD_DELETED') {
    updatePodWorker(ctx, uid, { isDeleted: true });
    finishPod(ctx, uid);
  } else if (what.type === 'STATUS_WRITTEN') {
    onStatusStored(ctx, worker, body as Pod, version);
  } else {
    const stored = body as Pod; // the request was for a pod
    const patch = buildStatusPatch(stored.status ?? {}, worker.status, !isTerminated(worker));
    if (patch !== null)
      sendPodRequest(ctx, uid, 'STATUS_WRITTEN', {
        metadata: { uid: stored.metadata.uid },
        status: patch,
      });
    else onStatusStored(ctx, worker, stored, worker.version);
  }
  return true;
}

/** Called once the API server has the status. Sends the final deletion if it is due. */
function onStatusStored(
  ctx: KubeletContext,
  worker: PodWorker,
  stored: Pod,
  sentVersion: number,
): void {
  const { uid } = worker.pod.metadata;
  updatePodWorker(ctx, uid, { sentVersion });
  if (sentVersion < worker.version || !canBeDeleted(worker, stored)) {
    finishPod(ctx, uid);
    return;
  }
  const preconditions = { uid };
  const kind = { kind: 'DeleteOptions', apiVersion: 'v1' };
  sendPodRequest(ctx, uid, 'POD_DELETED', extend(kind, { gracePeriodSeconds: 0, preconditions }));
}

function finishPod(ctx: KubeletContext, uid: string): void {
  const { state } = ctx;
  const needsAnotherUpdate = needsUpdate(ctx, uid);
  const others = state.unsentStatusPods.filter((queuedUid) => queuedUid !== uid);
  updateState(ctx, {
    statusInFlightPod: '',
    unsentStatusPods: needsAnotherUpdate ? [...others, uid] : others,
  });
  sendNextStatus(ctx);
}

/** Retries failed updates. */
export function resendStatuses(ctx: KubeletContext): void {
  sendNextStatus(ctx);
}

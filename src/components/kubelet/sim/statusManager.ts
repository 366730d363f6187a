import { pathOf } from '../../../kube/api';
import { type Answer, call, type Purpose } from '../../../kube/client/apiClient';
import { wake } from '../../../kube/daemon';
import type { Pod, PodStatus } from '../../../kube/types';
import type { PodWorker } from '../types';
import type { KubeletTurn } from './kubeletTurn';
import { changeWorker, runtimeOf, workerOf } from './kubeletTurn';
import { type Findings, failedStatusOf, podStatusOf, statusPatch } from './podStatus';
import { isReady, isStarted } from './prober';

/**
 * Tells the API server how pods are, one after the other: it reads the pod, writes what differs, and deletes it for
 * good when it was to go and nothing of it is left (pkg/kubelet/status/status_manager.go).
 */

const PODS = { apiVersion: 'v1', resource: 'pods' };
/** What could not be told is told again after so long (syncPeriod). */
const RETRY = 10_000_000;

interface StatusPurpose extends Purpose {
  readonly uid: string;
  readonly version: number;
}

/** Looks how a pod is, and says so if that is news. */
export function reportStatus(turn: KubeletTurn, uid: string): void {
  const worker = workerOf(turn, uid);
  if (worker === null) return;
  const { epoch, release, address } = turn.state;
  const found: Findings = {
    pod: worker.pod,
    runtime: runtimeOf(turn, uid),
    before: worker.status,
    reasons: worker.reasons,
    isStarted: (container) => isStarted(worker, container),
    isReady: (container) => isReady(worker, container),
    isOver: isTerminated(worker),
    now: turn.now,
    epoch,
    release,
    hostAddress: address,
  };
  const { verdict } = worker;
  setStatus(turn, uid, verdict ? failedStatusOf(found, verdict) : podStatusOf(found));
}

function isTerminated({ chart }: PodWorker): boolean {
  return chart.value === 'terminated';
}

export function setStatus(turn: KubeletTurn, uid: string, status: PodStatus): void {
  const worker = workerOf(turn, uid);
  if (worker === null || JSON.stringify(status) === JSON.stringify(worker.status)) return;
  changeWorker(turn, uid, { status, version: worker.version + 1 });
  sendStatus(turn, uid);
}

/** While it was not heard, the node controller has called a pod not ready: it says again how it is (needsReconcile). */
export function reconcileStatus(turn: KubeletTurn, before: Pod, { metadata, status }: Pod): void {
  const worker = workerOf(turn, metadata.uid);
  const ready = (one: PodStatus) => one.conditions?.find(({ type }) => type === 'Ready')?.status;
  if (worker === null || ready(status) !== 'False') return;
  if (ready(before.status) !== 'True' || ready(worker.status) !== 'True') return;
  changeWorker(turn, metadata.uid, { version: worker.version + 1 });
  sendStatus(turn, metadata.uid);
}

/** Puts a pod into the line of those that the API server has to hear of. */
export function sendStatus(turn: KubeletTurn, uid: string): void {
  const { state } = turn;
  if (state.unsent.includes(uid)) return;
  turn.state = { ...state, unsent: [...state.unsent, uid] };
  next(turn);
}

/** Starts with the next pod in line, unless one is on its way. */
function next(turn: KubeletTurn): void {
  const { state } = turn;
  if (state.sending !== '') return;
  const uid = state.unsent.find((one) => isNews(workerOf(turn, one)));
  if (uid === undefined) {
    if (state.unsent.length > 0) turn.state = { ...state, unsent: [] };
    return;
  }
  turn.state = { ...state, sending: uid };
  ask(turn, uid, 'STATUS_READ');
}

function isNews(worker: PodWorker | null): boolean {
  if (worker === null || worker.isGone) return false;
  return worker.version > worker.sentVersion || isRemovable(worker, worker.pod);
}

/** Its object was to go, and nothing of it is left here. */
function isRemovable(worker: PodWorker, { metadata }: Pod): boolean {
  return isTerminated(worker) && !worker.isDeleted && metadata.deletionTimestamp !== undefined;
}

function ask(
  turn: KubeletTurn,
  uid: string,
  type: 'STATUS_READ' | 'STATUS_WRITTEN' | 'POD_DELETED',
  body?: unknown,
): void {
  const worker = workerOf(turn, uid);
  if (worker === null) return;
  const { namespace, name } = worker.pod.metadata;
  const what: StatusPurpose = { type, uid, version: worker.version };
  if (type === 'STATUS_WRITTEN') {
    const path = pathOf(PODS, { namespace, name, sub: 'status' });
    const headers = { 'content-type': 'application/strategic-merge-patch+json' };
    call(turn, { method: 'PATCH', path, headers, body }, what);
    return;
  }
  const method = type === 'STATUS_READ' ? 'GET' : 'DELETE';
  const path = pathOf(PODS, { namespace, name });
  call(turn, { method, path, ...(body !== undefined && { body }) }, what);
}

/** Returns whether the answer was for this. */
export function hearStatus(turn: KubeletTurn, { what, code, error, body }: Answer): boolean {
  if (!['STATUS_READ', 'STATUS_WRITTEN', 'POD_DELETED'].includes(what.type)) return false;
  const { uid, version } = what as StatusPurpose;
  const worker = workerOf(turn, uid);
  const isOther = (body as Pod | null)?.metadata?.uid !== uid && error === '';
  if (worker === null || code === 404 || code === 409 || isOther) {
    // Whoever is not there any more, or is another of the same name, has no status; its end is heard by watching.
    changeWorker(turn, uid, { sentVersion: worker?.version ?? 0, isDeleted: true });
    finish(turn, uid);
  } else if (error !== '') {
    turn.state = { ...turn.state, sending: '' };
    wake(turn, 'statuses', RETRY, { type: 'STATUSES' });
  } else if (what.type === 'POD_DELETED') {
    changeWorker(turn, uid, { isDeleted: true });
    finish(turn, uid);
  } else {
    const stored = body as Pod; // the answer to a request for a pod
    const patch = statusPatch(stored.status ?? {}, worker.status, !isTerminated(worker));
    if (what.type === 'STATUS_READ' && patch !== null)
      ask(turn, uid, 'STATUS_WRITTEN', { metadata: { uid }, status: patch });
    else conclude(turn, worker, stored, what.type === 'STATUS_READ' ? worker.version : version);
  }
  return true;
}

/** The API server has the status. */
function conclude(turn: KubeletTurn, worker: PodWorker, stored: Pod, sentVersion: number): void {
  const { uid } = worker.pod.metadata;
  changeWorker(turn, uid, { sentVersion });
  if (sentVersion < worker.version || !isRemovable(worker, stored)) {
    finish(turn, uid);
    return;
  }
  const preconditions = { uid };
  const kind = { kind: 'DeleteOptions', apiVersion: 'v1' };
  ask(turn, uid, 'POD_DELETED', { ...kind, gracePeriodSeconds: 0, preconditions });
}

function finish(turn: KubeletTurn, uid: string): void {
  const { state } = turn;
  const isLeft = isNews(workerOf(turn, uid));
  const others = state.unsent.filter((one) => one !== uid);
  turn.state = { ...state, sending: '', unsent: isLeft ? [...others, uid] : others };
  next(turn);
}

/** Tries again what has failed. */
export function resendStatuses(turn: KubeletTurn): void {
  next(turn);
}

/**
 * Each pod has a worker that performs one operation at a time, and syncs again if something changed
 * meanwhile (pkg/kubelet/pod_workers.go; kubelet.go, SyncPod and SyncTerminatingPod).
 */

import { randomFraction } from '../../base/kernel/random';
import { createChart, memoizeTransitions, setup } from '../../base/kernel/statechart';
import { SECOND } from '../../base/kernel/time';
import type { Micros } from '../../base/kernel/types';
import { findContainer } from '../../kube/api/pods';
import { addNote, setProcessTimer } from '../../kube/api/processLifecycle';
import { hasChange } from '../../kube/api/release';
import { formatTimestamp, parseTime } from '../../kube/api/time';
import type { Pod } from '../../kube/api/types';
import { findLatestContainer, isRunning, withoutSandbox } from '../host/containerd';
import type { KubeletContext } from '../host/kubeletContext';
import {
  getNextRelistTime,
  getPodWorker,
  getRuntimePod,
  isFirstBoot,
  isRuntimeDown,
  recordKubeletEvent,
  setHostState,
  updatePodWorker,
} from '../host/kubeletContext';
import type { PodWorker, RuntimePod, WorkerState } from '../host/kubeletTypes';
import { copyHost, copyKubelet, copyPodSync } from '../host/updates';
import { clearFetchedVolumes, unmountDisks } from './claimedVolumes';
import {
  beginContainerStart,
  finishContainerStart,
  finishImagePull,
  setWaitingReason,
  type WorkerStep,
} from './containerStart';
import { schedulePressureChecks } from './evictionManager';
import { type HookCall, stopContainer } from './lifecycleHooks';
import { getNextPodAction, type PodAction } from './podActions';
import { actuateResize, advanceResize, retryDeferredResizes } from './podResize';
import { mountVolumes, releaseConfigMaps } from './podVolumes';
import {
  createProbeWorkers,
  getProbeResult,
  isContainerStarted,
  stopProbes,
  updateProbes,
} from './prober';
import { syncProcesses } from './runtime/commands';
import { finishSandboxCreation, waitForNetwork } from './sandboxCreation';
import { enqueueStatus, updatePodStatus } from './statusManager';

type WorkerEvent = {
  readonly type:
    | 'SANDBOX_MISSING'
    | 'IMAGE_MISSING'
    | 'IMAGE_PRESENT'
    | 'UNHEALTHY'
    | 'SETTLED'
    | 'DELETED'
    | 'STOPPED';
};

const SYNC_TRANSITIONS = {
  SANDBOX_MISSING: 'creatingSandbox',
  IMAGE_MISSING: 'pulling',
  IMAGE_PRESENT: 'starting',
  UNHEALTHY: 'stopping',
  SETTLED: 'idle',
  DELETED: 'terminating',
} as const;

export const podWorkerChart = createChart<unknown, WorkerEvent>(
  setup({ types: { context: {}, events: {} as WorkerEvent } }).createMachine({
    id: 'podWorker',
    context: {},
    initial: 'idle',
    states: {
      idle: { on: SYNC_TRANSITIONS },
      creatingSandbox: { on: SYNC_TRANSITIONS },
      pulling: { on: SYNC_TRANSITIONS },
      starting: { on: SYNC_TRANSITIONS },
      stopping: { on: SYNC_TRANSITIONS },
      terminating: { on: { STOPPED: 'terminated' } },
      terminated: {},
    },
  }),
);

const IDLE_CHART = podWorkerChart.start({});
const getNextWorkerState = memoizeTransitions<WorkerState, WorkerEvent['type']>(podWorkerChart);

/** Assumed time that containerd and the network plugin take to create a sandbox. */
const SANDBOX_CREATION_MICROS: Micros = 300_000;
/** Delay after a failed sync, plus up to 50% jitter (pod_workers.go). */
const RETRY_DELAY_MICROS: Micros = 10 * SECOND;
/** The kubelet's --sync-frequency. */
const RESYNC_INTERVAL_MICROS: Micros = 60 * SECOND;

/** The end of an operation that waits for a `postStart` hook. */
const UNTIL_HOOK_ENDS: Micros = Number.MAX_SAFE_INTEGER;

export function createPodWorker(pod: Pod, now: Micros): PodWorker {
  return {
    pod,
    isGone: false,
    chart: IDLE_CHART,
    activePodSync: null,
    needsAnotherSync: false,
    lastObservedAt: now,
    hasFailed: false,
    reasons: {},
    probes: createProbeWorkers(pod, now),
    grace: 0,
    status: pod.status ?? {},
    version: 0,
    sentVersion: 0,
    isDeleted: false,
  };
}

export function getWorkerState({ chart: { value } }: PodWorker): WorkerState {
  return value as WorkerState; // the chart has no other states
}

function sendWorkerEvent(ctx: KubeletContext, uid: string, type: WorkerEvent['type']): void {
  const worker = getPodWorker(ctx, uid);
  if (worker === null) return;
  const state = getNextWorkerState(getWorkerState(worker), type);
  if (state === worker.chart.value) return;
  updatePodWorker(ctx, uid, { chart: { value: state, context: worker.chart.context } });
  const { namespace, name } = worker.pod.metadata;
  addNote(ctx, 'podWorker', { pod: `${namespace}/${name}`, state, because: type });
}

/** Requests a sync of a pod, now or as soon as its worker is free. */
export function syncPod(ctx: KubeletContext, uid: string): void {
  const worker = getPodWorker(ctx, uid);
  if (worker === null || isRuntimeDown(ctx.state)) return;
  const state = getWorkerState(worker);
  if (state === 'terminated') cleanUpTerminatedPod(ctx, uid);
  else if (state === 'terminating') shortenGracePeriod(ctx, worker);
  else if (worker.activePodSync?.until === UNTIL_HOOK_ENDS && shouldTerminate(worker))
    runPodActions(ctx, uid);
  else if (worker.activePodSync !== null) updatePodWorker(ctx, uid, { needsAnotherSync: true });
  else beginSync(ctx, uid);
}

/** Called when containerd answers again. */
export function resumePodWorkers(ctx: KubeletContext): void {
  for (const [uid, worker] of ctx.state.workers) {
    const until = worker.activePodSync?.until;
    if (getWorkerState(worker) === 'terminating') handleContainerChange(ctx, uid, true);
    else if (until !== undefined && until <= ctx.now) scheduleWorker(ctx, uid, ctx.now);
    syncPod(ctx, uid);
  }
}

export function handlePodTimer(ctx: KubeletContext, uid: string): void {
  const worker = getPodWorker(ctx, uid);
  if (worker === null || isRuntimeDown(ctx.state)) return;
  const state = getWorkerState(worker);
  // A retry timer may fire after the pod has terminated.
  if (state === 'terminated') return;
  if (worker.activePodSync === null) {
    beginSync(ctx, uid);
    return;
  }
  if (state === 'terminating') {
    finishTermination(ctx, uid);
    return;
  }
  if (state === 'creatingSandbox') {
    if (!finishSandboxCreation(ctx, worker.pod)) {
      updatePodWorker(ctx, uid, { hasFailed: true });
      finishSync(ctx, uid);
      return;
    }
  } else if (state === 'starting') {
    if (finishContainerStart(ctx, uid)) {
      updatePodWorker(ctx, uid, {
        activePodSync: { ...worker.activePodSync, until: UNTIL_HOOK_ENDS },
      });
      if (shouldTerminate(worker)) runPodActions(ctx, uid);
      return;
    }
  } else if (state === 'pulling') {
    const step = finishImagePull(ctx, uid);
    if (step !== null) {
      enterStep(ctx, uid, step, 'IMAGE_PRESENT');
      return;
    }
    updatePodWorker(ctx, uid, { hasFailed: true });
  }
  runPodActions(ctx, uid);
}

/** Continues the sync. A container whose hook has failed is stopped. */
export function handlePostStartResult(
  ctx: KubeletContext,
  { uid, container, report }: HookCall,
): void {
  const worker = getPodWorker(ctx, uid);
  if (worker?.activePodSync?.until !== UNTIL_HOOK_ENDS || getWorkerState(worker) !== 'starting')
    return;
  const { pod, activePodSync } = worker;
  updatePodWorker(ctx, uid, { activePodSync: { ...activePodSync, until: ctx.now } });
  if (report.exitCode === 0) {
    runPodActions(ctx, uid);
    return;
  }
  recordKubeletEvent(ctx, pod, 'Warning', 'FailedPostStartHook', 'PostStartHook failed', container);
  const { exec } = findContainer(pod, container)?.lifecycle?.postStart ?? {};
  const command = exec?.command?.join(' ');
  const output = report.output.map(({ text }) => text).join('');
  const subject = `for Container "${container}" in Pod "${pod.metadata.name}_${pod.metadata.namespace}(${uid})" failed`;
  const message = exec
    ? `Exec lifecycle hook ([${command}]) ${subject} - error: command '${command}' exited with ${report.exitCode}: ${output}, message: ${JSON.stringify(output)}`
    : `HTTP lifecycle hook ${subject}`;
  setWaitingReason(ctx, uid, container, { reason: 'PostStartHookError', message });
  updatePodWorker(ctx, uid, { hasFailed: true });
  const until = stopContainers(ctx, pod, getEffectiveGracePeriod(pod), {
    [container]: 'FailedPostStartHook',
  });
  enterStep(ctx, uid, { until, container, pull: null }, 'UNHEALTHY');
}

/** A pod's processes have changed its files or servers, or the time at which a container ends. */
export function handleContainerChange(ctx: KubeletContext, uid: string, hasNewEnd: boolean): void {
  const worker = getPodWorker(ctx, uid);
  if (worker === null) return;
  const state = getWorkerState(worker);
  if (worker.grace === 0 && state !== 'terminated') updateProbes(ctx, uid);
  if (!hasNewEnd) return;
  if (state !== 'terminating' && state !== 'stopping') {
    scheduleRelist(ctx, uid);
    return;
  }
  const ends = (getRuntimePod(ctx, uid)?.containers ?? [])
    .filter(({ name }) => state === 'terminating' || name === worker.activePodSync?.container)
    .map(({ end }) => end?.at ?? 0);
  scheduleWorker(ctx, uid, Math.max(ctx.now, ...ends));
}

function beginSync(ctx: KubeletContext, uid: string): void {
  const { now } = ctx;
  updatePodWorker(ctx, uid, { lastObservedAt: now, hasFailed: false, needsAnotherSync: false });
  syncProcesses(ctx, uid, true);
  updateProbes(ctx, uid);
  enforceActiveDeadline(ctx, uid);
  const worker = getPodWorker(ctx, uid);
  if (worker?.resize && !shouldTerminate(worker)) {
    advanceResize(ctx, uid);
    if (actuateResize(ctx, uid)) schedulePressureChecks(ctx);
  }
  updatePodStatus(ctx, uid);
  const round = { since: now, until: now, container: '', attemptedContainers: [], pull: null };
  updatePodWorker(ctx, uid, { activePodSync: round });
  runPodActions(ctx, uid);
}

/**
 * The deadline counts from `startTime`, so it includes image pulls and init containers
 * (pkg/kubelet/active_deadline.go).
 */
function enforceActiveDeadline(ctx: KubeletContext, uid: string): void {
  const worker = getPodWorker(ctx, uid);
  const seconds = worker?.pod.spec.activeDeadlineSeconds;
  if (worker === null || seconds === undefined || shouldTerminate(worker)) return;
  const { now, state } = ctx;
  const start =
    parseTime(worker.status.startTime ?? formatTimestamp(state.epoch, now)) - state.epoch;
  const due = start + seconds * SECOND;
  if (now < due) {
    const body = { type: 'POD_DEADLINE', uid };
    setProcessTimer(ctx, `deadline/${uid}`, getNextRelistTime(ctx, due - 1) - now, body);
    return;
  }
  const reason = 'DeadlineExceeded';
  const message = 'Pod was active on the node longer than the specified deadline';
  recordKubeletEvent(ctx, worker.pod, 'Normal', reason, message);
  updatePodWorker(ctx, uid, { podFailureReason: { reason, message } });
}

/** Performs actions until none is left or one takes time. */
function runPodActions(ctx: KubeletContext, uid: string): void {
  for (;;) {
    const worker = getPodWorker(ctx, uid);
    if (worker === null || worker.activePodSync === null) return;
    if (shouldTerminate(worker)) {
      beginTermination(ctx, worker);
      return;
    }
    const action = getNextPodAction({
      pod: worker.pod,
      runtime: getRuntimePod(ctx, uid),
      attempted: worker.activePodSync.attemptedContainers,
      syncStartedAt: worker.activePodSync.since,
      now: ctx.now,
      resizeRestarts: worker.resize?.inProgress?.restarts,
      isStarted: (container) => isContainerStarted(worker, container),
      getFailedProbe: (container) =>
        (['startup', 'liveness'] as const).find(
          (type) => getProbeResult(worker, container, type) === 'failure',
        ) ?? null,
    });
    if (action === null) break;
    if (performPodAction(ctx, worker, action)) return;
  }
  finishSync(ctx, uid);
}

export function shouldTerminate({ pod, isGone, status, podFailureReason }: PodWorker): boolean {
  if (podFailureReason !== undefined) return true;
  const isFinal = status.phase === 'Failed' || status.phase === 'Succeeded';
  return isGone || isFinal || pod.metadata.deletionTimestamp !== undefined;
}

/** Returns whether the action takes time. */
function performPodAction(
  ctx: KubeletContext,
  { pod, activePodSync }: PodWorker,
  action: PodAction,
): boolean {
  const { uid } = pod.metadata;
  const { now } = ctx;
  switch (action.do) {
    case 'createSandbox': {
      const retryAt = waitForNetwork(ctx, pod) ?? mountVolumes(ctx, pod);
      if (retryAt !== null) {
        // Wait outside a sync, so that a deletion is not blocked.
        updatePodWorker(ctx, uid, { activePodSync: null });
        scheduleWorker(ctx, uid, retryAt);
        return true;
      }
      const runtime = getRuntimePod(ctx, uid);
      if (runtime !== null && runtime.sandbox !== null)
        recordKubeletEvent(
          ctx,
          pod,
          'Normal',
          'SandboxChanged',
          'Pod sandbox changed, it will be killed and re-created.',
        );
      enterStep(
        ctx,
        uid,
        { until: now + SANDBOX_CREATION_MICROS, container: '', pull: null },
        'SANDBOX_MISSING',
      );
      return true;
    }
    case 'stop': {
      const until = stopContainers(ctx, pod, action.grace ?? getEffectiveGracePeriod(pod), {
        [action.container]: action.why,
      });
      enterStep(ctx, uid, { until, container: action.container, pull: null }, 'UNHEALTHY');
      return true;
    }
    case 'start': {
      const done = [...(activePodSync?.attemptedContainers ?? []), action.container.name];
      updatePodWorker(ctx, uid, {
        activePodSync:
          activePodSync === null ? null : copyPodSync(activePodSync, { attemptedContainers: done }),
      });
      const step = beginContainerStart(ctx, uid, action.container);
      if (step === null) {
        updatePodWorker(ctx, uid, { hasFailed: true });
        return false;
      }
      enterStep(ctx, uid, step, step.pull === null ? 'IMAGE_PRESENT' : 'IMAGE_MISSING');
      return true;
    }
  }
}

function enterStep(
  ctx: KubeletContext,
  uid: string,
  step: WorkerStep,
  type: WorkerEvent['type'],
): void {
  const { activePodSync: round = null, pod } = getPodWorker(ctx, uid) ?? {};
  const isInstant =
    (type === 'SANDBOX_MISSING' || type === 'IMAGE_PRESENT') && isFirstBoot(ctx, pod);
  updatePodWorker(ctx, uid, { activePodSync: round === null ? null : copyPodSync(round, step) });
  sendWorkerEvent(ctx, uid, type);
  if (isInstant) updatePodWorker(ctx, uid, { needsAnotherSync: true });
  scheduleWorker(ctx, uid, isInstant ? ctx.now : step.until);
}

function scheduleWorker(ctx: KubeletContext, uid: string, at: Micros): void {
  const body = { type: 'POD', uid };
  setProcessTimer(ctx, `pod/${uid}`, at - ctx.now, body);
}

/**
 * Ends a sync and schedules the next: immediately, at the next container change, or after a
 * failure's delay.
 */
function finishSync(ctx: KubeletContext, uid: string): void {
  sendWorkerEvent(ctx, uid, 'SETTLED');
  const worker = getPodWorker(ctx, uid);
  if (worker === null) return;
  const { needsAnotherSync, hasFailed, lastObservedAt } = worker;
  const { state, now, self } = ctx;
  let due = Number.POSITIVE_INFINITY;
  if (hasFailed) {
    const jitter = randomFraction(state.seed, `${self}/retry`, state.randomCounter);
    ctx.state = { ...state, randomCounter: state.randomCounter + 1 };
    const delay = getRetryDelay(ctx, worker);
    due = getNextRelistTime(ctx, now + Math.round(delay * (1 + jitter / 2)));
  }
  const change = findNextContainerChange(getRuntimePod(ctx, uid), lastObservedAt);
  if (change !== null) due = Math.min(due, getNextRelistTime(ctx, change));
  updatePodWorker(ctx, uid, { activePodSync: null });
  if (needsAnotherSync || due <= now) beginSync(ctx, uid);
  else if (due < Number.POSITIVE_INFINITY) scheduleWorker(ctx, uid, due);
}

/** Returns the wait after a failed sync, before jitter (pod_workers.go, completeWork). */
function getRetryDelay(ctx: KubeletContext, { pod, reasons }: PodWorker): Micros {
  const { release, backoffs } = ctx.state;
  if (!hasChange(release, 'restartAtBackoffEnd')) return RETRY_DELAY_MICROS;
  const { uid } = pod.metadata;
  const ends = Object.entries(reasons).flatMap(([name, { reason }]) => {
    const exit = findLatestContainer(getRuntimePod(ctx, uid), name)?.end;
    const backoff = backoffs.get(`${uid}/${name}`);
    return reason === 'CrashLoopBackOff' && exit && backoff ? exit.at + backoff.wait : [];
  });
  if (ends.length === 0) return RETRY_DELAY_MICROS;
  return Math.min(Math.max(0, Math.min(...ends) - ctx.now), RESYNC_INTERVAL_MICROS);
}

/** Returns the first container change after an instant, which may be in the future. */
function findNextContainerChange(runtime: RuntimePod | null, after: Micros): Micros | null {
  if (runtime === null) return null;
  const times = [runtime.sandbox?.since ?? 0];
  for (const { startedAt, end } of runtime.containers) times.push(startedAt, end?.at ?? 0);
  const changes = times.filter((at) => at > after);
  return changes.length === 0 ? null : Math.min(...changes);
}

/** The pod's containers were changed externally. The kubelet notices at its next relist. */
export function scheduleRelist(ctx: KubeletContext, uid: string): void {
  const worker = getPodWorker(ctx, uid);
  if (worker !== null && worker.activePodSync === null)
    scheduleWorker(ctx, uid, getNextRelistTime(ctx, ctx.now));
}

/**
 * Returns the grace period in seconds. It can only shrink (pod_workers.go,
 * calculateEffectiveGracePeriod).
 */
function getEffectiveGracePeriod({ metadata, spec }: Pod, max = Number.POSITIVE_INFINITY): number {
  const { deletionGracePeriodSeconds = 0 } = metadata;
  const seconds = deletionGracePeriodSeconds || (spec.terminationGracePeriodSeconds ?? 30);
  return Math.max(1, Math.min(seconds, max));
}

function beginTermination(ctx: KubeletContext, { pod, podFailureReason }: PodWorker): void {
  const { uid } = pod.metadata;
  stopProbes(ctx, uid);
  sendWorkerEvent(ctx, uid, 'DELETED');
  const grace = getEffectiveGracePeriod(pod, podFailureReason?.grace);
  updatePodWorker(ctx, uid, { grace });
  stopAllContainers(ctx, pod, grace);
}

/** Handles a repeated deletion or an eviction with a shorter grace period. */
function shortenGracePeriod(
  ctx: KubeletContext,
  { pod, grace, podFailureReason }: PodWorker,
): void {
  const newGrace = getEffectiveGracePeriod(pod, podFailureReason?.grace);
  if (newGrace >= grace) return;
  updatePodWorker(ctx, pod.metadata.uid, { grace: newGrace });
  stopAllContainers(ctx, pod, newGrace);
}

function stopAllContainers(ctx: KubeletContext, pod: Pod, grace: number): void {
  const { uid } = pod.metadata;
  const running =
    getRuntimePod(ctx, uid)?.containers.filter((container) => isRunning(container, ctx.now)) ?? [];
  const messages = running.map(({ name }) => [name, `Stopping container ${name}`] as const);
  const until = stopContainers(ctx, pod, grace, Object.fromEntries(messages));
  if (until <= ctx.now) finishTermination(ctx, uid);
  else scheduleWorker(ctx, uid, until);
}

/**
 * Stops containers and returns when the last one will have exited. `messages` has the Event message
 * for each container name.
 */
function stopContainers(
  ctx: KubeletContext,
  pod: Pod,
  grace: number,
  messages: Readonly<Record<string, string>>,
): Micros {
  const { uid } = pod.metadata;
  for (const [name, message] of Object.entries(messages)) {
    recordKubeletEvent(ctx, pod, 'Normal', 'Killing', message, name);
    stopContainer(ctx, uid, findContainer(pod, name) ?? { name }, grace * SECOND);
  }
  const stopped = getRuntimePod(ctx, uid)?.containers.filter(({ name }) =>
    Object.hasOwn(messages, name),
  );
  return Math.max(ctx.now, ...(stopped ?? []).map(({ end }) => end?.at ?? 0));
}

/** Terminates the worker of a pod that has already finished or was rejected. */
export function markPodTerminated(ctx: KubeletContext, uid: string): void {
  sendWorkerEvent(ctx, uid, 'DELETED');
  sendWorkerEvent(ctx, uid, 'STOPPED');
  cleanUpTerminatedPod(ctx, uid);
}

/** Called when all of the pod's containers have exited. */
function finishTermination(ctx: KubeletContext, uid: string): void {
  syncProcesses(ctx, uid, true);
  setHostState(ctx, withoutSandbox(ctx.state.machine, uid));
  sendWorkerEvent(ctx, uid, 'STOPPED');
  updatePodWorker(ctx, uid, { activePodSync: null });
  updatePodStatus(ctx, uid);
  cleanUpTerminatedPod(ctx, uid);
  retryDeferredResizes(ctx);
}

/**
 * Unmounts a terminated pod's disks, and drops all its state once it is gone from the API server.
 */
function cleanUpTerminatedPod(ctx: KubeletContext, uid: string): void {
  const worker = getPodWorker(ctx, uid);
  if (worker === null) return;
  unmountDisks(ctx, uid);
  if (!worker.isGone) {
    enqueueStatus(ctx, uid);
    return;
  }
  const { state } = ctx;
  let { backoffs } = state;
  for (const [key] of backoffs.range(uid, `${uid}~`)) backoffs = backoffs.without(key);
  const machine = copyHost(state.machine, { pods: state.machine.pods.without(uid) });
  ctx.state = copyKubelet(state, { machine, backoffs, workers: state.workers.without(uid) });
  releaseConfigMaps(ctx);
  clearFetchedVolumes(ctx, uid);
}

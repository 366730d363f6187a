import { drawFraction } from '../../../kernel/draw';
import { chart, setup } from '../../../kernel/machine';
import type { Micros } from '../../../kernel/types';
import { dotted } from '../../../kube/addresses';
import { note, wake } from '../../../kube/daemon';
import { parseTime, timestamp } from '../../../kube/time';
import type { Pod } from '../../../kube/types';
import type { PodWorker, RuntimePod, WorkerState } from '../types';
import { releaseClaims, unmountDisks } from './claimedVolumes';
import { mountVolumes, releaseConfigMaps } from './configMaps';
import { isRunning, stopping, withoutSandbox, withSandbox } from './containerd';
import type { KubeletTurn } from './kubeletTurn';
import {
  changeWorker,
  lookAfter,
  runtimeOf,
  say,
  setMachine,
  setRuntime,
  workerOf,
} from './kubeletTurn';
import { NO_NETWORK, podRangeOf } from './nodeStatus';
import { nextTask, type Task } from './podActions';
import { isStarted, probesFor, resultOf, stopProbes, tendProbes } from './prober';
import { lengthOf } from './software';
import { beginStart, endPull, endStart, type Step } from './starting';
import { reportStatus, sendStatus } from './statusManager';

/**
 * One worker for each pod: it does one thing at a time, and when something has changed meanwhile, it begins anew
 * (pkg/kubelet/pod_workers.go; kubelet.go, SyncPod and SyncTerminatingPod).
 */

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

const working = {
  SANDBOX_MISSING: 'creatingSandbox',
  IMAGE_MISSING: 'pulling',
  IMAGE_PRESENT: 'starting',
  UNHEALTHY: 'stopping',
  SETTLED: 'idle',
  DELETED: 'terminating',
} as const;

export const workerChart = chart<unknown, WorkerEvent>(
  setup({ types: { context: {}, events: {} as WorkerEvent } }).createMachine({
    id: 'podWorker',
    context: {},
    initial: 'idle',
    states: {
      idle: { on: working },
      creatingSandbox: { on: working },
      pulling: { on: working },
      starting: { on: working },
      stopping: { on: working },
      terminating: { on: { STOPPED: 'terminated' } },
      terminated: {},
    },
  }),
);

const SECOND = 1_000_000;
/** What containerd and the network plugin need to make a sandbox: an assumption. */
const SANDBOX: Micros = 300_000;
/** After a failure it tries again so much later, and up to half as long again by luck (pod_workers.go). */
const RETRY: Micros = 10 * SECOND;

/** Somebody to look after a pod that is new here. */
export function newWorker(pod: Pod, now: Micros): PodWorker {
  const [idle] = workerChart.start({});
  return {
    pod,
    isGone: false,
    chart: idle,
    round: null,
    isBehind: false,
    lookedAt: now,
    hasFailed: false,
    reasons: {},
    probes: probesFor(pod, now),
    grace: 0,
    status: pod.status ?? {},
    version: 0,
    sentVersion: 0,
    isDeleted: false,
  };
}

export function stateOf({ chart: { value } }: PodWorker): WorkerState {
  return value as WorkerState; // the chart has no others
}

function tell(turn: KubeletTurn, uid: string, type: WorkerEvent['type']): void {
  const worker = workerOf(turn, uid);
  if (worker === null) return;
  const [next] = workerChart.transition(worker.chart, { type });
  if (next.value === worker.chart.value) return;
  changeWorker(turn, uid, { chart: next });
  const { namespace, name } = worker.pod.metadata;
  const state = next.value;
  note(turn, 'podWorker', { pod: `${namespace}/${name}`, state, because: type });
}

/** Something about a pod has changed: its worker looks at it, now or as soon as it can. */
export function syncPod(turn: KubeletTurn, uid: string): void {
  const worker = workerOf(turn, uid);
  if (worker === null) return;
  const state = stateOf(worker);
  if (state === 'terminated') settle(turn, uid);
  else if (state === 'terminating') hurry(turn, worker);
  else if (worker.round !== null) changeWorker(turn, uid, { isBehind: true });
  else begin(turn, uid);
}

/** The worker's own timer. */
export function tickPod(turn: KubeletTurn, uid: string): void {
  const worker = workerOf(turn, uid);
  if (worker === null) return;
  const state = stateOf(worker);
  // The timer of a retry may outlive what it was set for.
  if (state === 'terminated') return;
  if (worker.round === null) {
    begin(turn, uid);
    return;
  }
  if (state === 'terminating') {
    end(turn, uid);
    return;
  }
  if (state === 'creatingSandbox') {
    if (!endSandbox(turn, worker.pod)) {
      changeWorker(turn, uid, { hasFailed: true });
      rest(turn, uid);
      return;
    }
  } else if (state === 'starting') endStart(turn, uid);
  else if (state === 'pulling') {
    const step = endPull(turn, uid);
    if (step !== null) {
      enter(turn, uid, step, 'IMAGE_PRESENT');
      return;
    }
    changeWorker(turn, uid, { hasFailed: true });
  }
  proceed(turn, uid);
}

/** Returns whether the pod has one now. */
function endSandbox(turn: KubeletTurn, pod: Pod): boolean {
  const range = podRangeOf(turn.state);
  if (range === null) return false;
  const machine = withSandbox(turn.state.machine, pod, range, turn.now);
  if (machine !== null) setMachine(turn, machine);
  else {
    const id = pod.metadata.uid.replaceAll('-', '').repeat(2);
    const message = `Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "${id}": plugin type="ptp" failed (add): failed to allocate for range 0: no IP addresses available in range set: ${dotted(range.first + 1)}-${dotted(range.first + range.size - 2)}`;
    say(turn, pod, 'Warning', 'FailedCreatePodSandBox', message);
  }
  return machine !== null;
}

/** When it looks again; null = it need not wait (pod_workers.go, backOffOnTransientErrorPeriod). */
function awaitNetwork(turn: KubeletTurn, pod: Pod): Micros | null {
  if (podRangeOf(turn.state) !== null) return null;
  say(turn, pod, 'Warning', 'NetworkNotReady', `network is not ready: ${NO_NETWORK}`);
  return turn.now + SECOND;
}

function begin(turn: KubeletTurn, uid: string): void {
  const { now } = turn;
  changeWorker(turn, uid, { lookedAt: now, hasFailed: false, isBehind: false });
  tendProbes(turn, uid);
  mindDeadline(turn, uid);
  reportStatus(turn, uid);
  const round = { since: now, until: now, container: '', done: [], pull: null };
  changeWorker(turn, uid, { round });
  proceed(turn, uid);
}

/** It counts from `startTime`, so pulls and init containers use it up, too (pkg/kubelet/active_deadline.go). */
function mindDeadline(turn: KubeletTurn, uid: string): void {
  const worker = workerOf(turn, uid);
  const seconds = worker?.pod.spec.activeDeadlineSeconds;
  if (worker === null || seconds === undefined || isEnding(worker)) return;
  const { now, state } = turn;
  const start = parseTime(worker.status.startTime ?? timestamp(state.epoch, now)) - state.epoch;
  const due = start + seconds * SECOND;
  if (now < due) {
    const body = { type: 'POD_DEADLINE', uid };
    wake(turn, `deadline/${uid}`, lookAfter(turn, due - 1) - now, body);
    return;
  }
  const reason = 'DeadlineExceeded';
  const message = 'Pod was active on the node longer than the specified deadline';
  say(turn, worker.pod, 'Normal', reason, message);
  changeWorker(turn, uid, { verdict: { reason, message } });
}

/** Does one thing after the other until there is nothing left to do, or something takes its time. */
function proceed(turn: KubeletTurn, uid: string): void {
  for (;;) {
    const worker = workerOf(turn, uid);
    if (worker === null || worker.round === null) return;
    if (isEnding(worker)) {
      terminate(turn, worker);
      return;
    }
    const task = nextTask({
      pod: worker.pod,
      runtime: runtimeOf(turn, uid),
      done: worker.round.done,
      now: turn.now,
      isStarted: (container) => isStarted(worker, container),
      failedBy: (container) =>
        (['startup', 'liveness'] as const).find(
          (type) => resultOf(worker, container, type) === 'failure',
        ) ?? null,
    });
    if (task === null) break;
    if (carryOut(turn, worker, task)) return;
  }
  rest(turn, uid);
}

export function isEnding({ pod, isGone, status, verdict }: PodWorker): boolean {
  if (verdict !== undefined) return true;
  const isFinal = status.phase === 'Failed' || status.phase === 'Succeeded';
  return isGone || isFinal || pod.metadata.deletionTimestamp !== undefined;
}

/** Returns whether it takes its time. */
function carryOut(turn: KubeletTurn, { pod, round }: PodWorker, task: Task): boolean {
  const { uid } = pod.metadata;
  const { now } = turn;
  switch (task.do) {
    case 'createSandbox': {
      const again = awaitNetwork(turn, pod) ?? mountVolumes(turn, pod);
      if (again !== null) {
        // It waits outside of a round, so that a deletion need not.
        changeWorker(turn, uid, { round: null });
        setTimer(turn, uid, again);
        return true;
      }
      const runtime = runtimeOf(turn, uid);
      if (runtime !== null && runtime.sandbox !== null)
        say(
          turn,
          pod,
          'Normal',
          'SandboxChanged',
          'Pod sandbox changed, it will be killed and re-created.',
        );
      enter(turn, uid, { until: now + SANDBOX, container: '', pull: null }, 'SANDBOX_MISSING');
      return true;
    }
    case 'stop': {
      const until = stop(turn, pod, graceIn(pod), { [task.container]: task.why });
      enter(turn, uid, { until, container: task.container, pull: null }, 'UNHEALTHY');
      return true;
    }
    case 'start': {
      const done = [...(round?.done ?? []), task.container.name];
      changeWorker(turn, uid, { round: round === null ? null : { ...round, done } });
      const step = beginStart(turn, uid, task.container);
      if (step === null) {
        changeWorker(turn, uid, { hasFailed: true });
        return false;
      }
      enter(turn, uid, step, step.pull === null ? 'IMAGE_PRESENT' : 'IMAGE_MISSING');
      return true;
    }
  }
}

function enter(turn: KubeletTurn, uid: string, step: Step, type: WorkerEvent['type']): void {
  const round = workerOf(turn, uid)?.round ?? null;
  changeWorker(turn, uid, { round: round === null ? null : { ...round, ...step } });
  tell(turn, uid, type);
  setTimer(turn, uid, step.until);
}

function setTimer(turn: KubeletTurn, uid: string, at: Micros): void {
  const body = { type: 'POD', uid };
  wake(turn, `pod/${uid}`, at - turn.now, body);
}

/** The round is over: the next one comes at once, at the next change of its containers, or after a failure. */
function rest(turn: KubeletTurn, uid: string): void {
  tell(turn, uid, 'SETTLED');
  const worker = workerOf(turn, uid);
  if (worker === null) return;
  const { isBehind, hasFailed, lookedAt } = worker;
  const { state, now, self } = turn;
  let due = Number.POSITIVE_INFINITY;
  if (hasFailed) {
    const luck = drawFraction(state.seed, `${self}/retry`, state.draws);
    turn.state = { ...state, draws: state.draws + 1 };
    due = lookAfter(turn, now + Math.round(RETRY * (1 + luck / 2)));
  }
  const change = changeIn(runtimeOf(turn, uid), lookedAt);
  if (change !== null) due = Math.min(due, lookAfter(turn, change));
  changeWorker(turn, uid, { round: null });
  if (isBehind || due <= now) begin(turn, uid);
  else if (due < Number.POSITIVE_INFINITY) setTimer(turn, uid, due);
}

/** The first change of a pod's containers after an instant; it may lie ahead. */
function changeIn(runtime: RuntimePod | null, after: Micros): Micros | null {
  if (runtime === null) return null;
  const changes = [
    runtime.sandbox?.since ?? 0,
    ...runtime.containers.flatMap(({ startedAt, end }) => [startedAt, end?.at ?? 0]),
  ].filter((at) => at > after);
  return changes.length === 0 ? null : Math.min(...changes);
}

/** Somebody else has changed its containers: the kubelet sees it when it looks next. */
export function expectChange(turn: KubeletTurn, uid: string): void {
  const worker = workerOf(turn, uid);
  if (worker !== null && worker.round === null) setTimer(turn, uid, lookAfter(turn, turn.now));
}

/** Seconds that the containers get; it only ever shrinks (pod_workers.go, calculateEffectiveGracePeriod). */
function graceIn({ metadata, spec }: Pod, most = Number.POSITIVE_INFINITY): number {
  const { deletionGracePeriodSeconds = 0 } = metadata;
  const seconds = deletionGracePeriodSeconds || (spec.terminationGracePeriodSeconds ?? 30);
  return Math.max(1, Math.min(seconds, most));
}

function terminate(turn: KubeletTurn, { pod, verdict }: PodWorker): void {
  const { uid } = pod.metadata;
  stopProbes(turn, uid);
  tell(turn, uid, 'DELETED');
  const grace = graceIn(pod, verdict?.grace);
  changeWorker(turn, uid, { grace });
  stopAll(turn, pod, grace);
}

/** It was deleted once more or evicted, with less time. */
function hurry(turn: KubeletTurn, { pod, grace, verdict }: PodWorker): void {
  const left = graceIn(pod, verdict?.grace);
  if (left >= grace) return;
  changeWorker(turn, pod.metadata.uid, { grace: left });
  stopAll(turn, pod, left);
}

function stopAll(turn: KubeletTurn, pod: Pod, grace: number): void {
  const { uid } = pod.metadata;
  const running = runtimeOf(turn, uid)?.containers.filter((one) => isRunning(one, turn.now)) ?? [];
  const why = running.map(({ name }) => [name, `Stopping container ${name}`] as const);
  const until = stop(turn, pod, grace, Object.fromEntries(why));
  if (until <= turn.now) end(turn, uid);
  else setTimer(turn, uid, until);
}

/** Asks containers to end; returns when the last of them will have done so. `why` = by their names. */
function stop(
  turn: KubeletTurn,
  pod: Pod,
  grace: number,
  why: Readonly<Record<string, string>>,
): Micros {
  const { now } = turn;
  let runtime = runtimeOf(turn, pod.metadata.uid);
  if (runtime === null) return now;
  let until = now;
  for (const [name, message] of Object.entries(why)) {
    say(turn, pod, 'Normal', 'Killing', message, name);
    runtime = stopping(runtime, { now, grace: grace * SECOND, hook: hookOf(pod, name), name });
    for (const one of runtime.containers)
      if (one.name === name && one.end !== null) until = Math.max(until, one.end.at);
  }
  setRuntime(turn, runtime);
  return until;
}

/** How long a container's preStop hook takes. */
function hookOf({ spec }: Pod, name: string): Micros {
  const all = [...(spec.initContainers ?? []), ...spec.containers];
  const { exec, sleep } = all.find((one) => one.name === name)?.lifecycle?.preStop ?? {};
  if (sleep !== undefined) return sleep.seconds * SECOND;
  return exec === undefined ? 0 : lengthOf(exec.command ?? []);
}

/** A pod that has ended before, or does not begin. */
export function closePod(turn: KubeletTurn, uid: string): void {
  tell(turn, uid, 'DELETED');
  tell(turn, uid, 'STOPPED');
  settle(turn, uid);
}

/** All of its containers have ended. */
function end(turn: KubeletTurn, uid: string): void {
  setMachine(turn, withoutSandbox(turn.state.machine, uid));
  tell(turn, uid, 'STOPPED');
  changeWorker(turn, uid, { round: null });
  reportStatus(turn, uid);
  settle(turn, uid);
}

/** Nothing is left of a pod that nobody knows any more. */
function settle(turn: KubeletTurn, uid: string): void {
  const worker = workerOf(turn, uid);
  if (worker === null) return;
  unmountDisks(turn, uid);
  if (!worker.isGone) {
    sendStatus(turn, uid);
    return;
  }
  const { state } = turn;
  let { backoffs } = state;
  for (const [key] of backoffs.range(uid, `${uid}~`)) backoffs = backoffs.without(key);
  const machine = { ...state.machine, pods: state.machine.pods.without(uid) };
  turn.state = { ...state, machine, backoffs, workers: state.workers.without(uid) };
  releaseConfigMaps(turn);
  releaseClaims(turn, uid);
}

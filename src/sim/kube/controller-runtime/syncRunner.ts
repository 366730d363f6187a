/**
 * Runs controllers. Changes add keys to a queue, and workers sync one key at a time. A sync is a
 * generator that yields API requests. The state stores only its initial inputs and the responses so
 * far, so the generator can be replayed to the same point whenever that instant is revisited.
 */

import { assert } from '../../base/kernel/assert';
import { createChart, memoizeTransitions, setup } from '../../base/kernel/statechart';
import { decide } from '../../base/kernel/takeover';
import type { EventId, Micros } from '../../base/kernel/types';
import { defineUpdate, extend } from '../../base/kernel/update';
import { MANAGED_KEYS, type ManagerKeys } from '../api/managedKeys';
import { addNote, setProcessTimer } from '../api/processLifecycle';
import type { ClusterEnvironment } from '../api/release';
import type { KubeObject, ObjectReference } from '../api/types';
import {
  type ApiResult,
  type InformerOptions,
  type RequestOptions,
  sendRequest,
  sendRequestAfter,
} from '../client/apiClient';
import { startInformer } from '../client/informer';
import { recordEvent, toObjectReference } from '../client/recorder';
import {
  addRateLimited,
  type BucketRate,
  countRequeues,
  forgetFailures,
  markKeyDone,
  reserveToken,
  takeKey,
} from '../client/workqueue';
import type { ManagerFlags } from '../config/managerFlags';
import {
  type Controller,
  type ExternalReply,
  type NumberSetting,
  PERIODIC_KEY,
  type SyncBody,
  type SyncContext,
  type SyncEffect,
  type SyncRequestTag,
  type SyncTask,
} from './controller';
import {
  enqueueKey,
  getCaches,
  getControllerState,
  type ManagerContext,
  setControllerState,
  setQueueWithCause,
  updateControllerMemory,
} from './controllerState';
import { type ReconcileRecord, ReconcileRecorder } from './reconcileRecord';
import type { ActiveSync, Caches, RecordedResponse, Worker, WorkerStage } from './types';

type WorkerEvent = { readonly type: 'TAKEN' | 'ASKED' | 'DONE' };

/** Statechart of a worker. */
export const workerChart = createChart<unknown, WorkerEvent>(
  setup({ types: { context: {}, events: {} as WorkerEvent } }).createMachine({
    id: 'worker',
    context: {},
    initial: 'idle',
    states: {
      idle: { on: { TAKEN: 'syncing' } },
      syncing: { on: { ASKED: 'waiting', DONE: 'idle' } },
      // Waiting for API server responses.
      waiting: { on: { DONE: 'idle' } },
    },
  }),
);

const getNextWorkerStage = memoizeTransitions<WorkerStage, WorkerEvent['type']>(workerChart);

export const IDLE_WORKER: Worker = { stage: 'idle', syncing: null };

const updateSync = defineUpdate<ActiveSync>((sync) => ({
  key: sync.key,
  number: sync.number,
  since: sync.since,
  capturedInputs: sync.capturedInputs,
  recordedResponses: sync.recordedResponses,
  recordedMoves: sync.recordedMoves,
}));

/** Assumed time between taking a key and the first request, long enough to be visible. */
const DEFAULT_SYNC_MICROS = 200;

/**
 * Returns the rate limit of a controller's client, or null if unlimited. A flag of 0 selects
 * client-go's default (rest/config.go).
 */
function getClientRateLimit(
  { rateLimitMultiplier = { qps: 1, burst: 1 } }: Controller,
  flags: ManagerFlags,
): BucketRate | null {
  const qps = flags['kube-api-qps'] * rateLimitMultiplier.qps || 5;
  const burst = flags['kube-api-burst'] * rateLimitMultiplier.burst || 10;
  return qps < 0 ? null : { burst, every: rateToInterval(qps) };
}

/**
 * Converts a rate per second to an interval, capped at about 11 days, which is longer than any run.
 */
export function rateToInterval(rate: number): Micros {
  return Math.min(Math.round(1_000_000 / rate), 1e12);
}

export function resolveNumberSetting({ state }: ManagerContext, setting: NumberSetting): number {
  if (typeof setting === 'function') return setting(state.flags);
  return typeof setting === 'number' ? setting : state.flags[setting];
}

/** Gives waiting keys to idle workers. Each sync starts after a short delay. */
export function assignIdleWorkers(ctx: ManagerContext, { name }: Controller): void {
  for (let worker = 0; worker < getControllerState(ctx, name).workers.length; worker += 1) {
    const { queue, workers, syncs, because } = getControllerState(ctx, name);
    if (queue.waiting.length === 0) return;
    if (workers[worker]?.syncing !== null) continue;
    const taken = takeKey(queue);
    if (taken === null) return;
    const [rest, key] = taken;
    const number = syncs + 1;
    // A slowed worker reads its caches immediately and acts late, so changes in between need
    // another sync.
    const known = name in ctx.state.syncTime ? captureSyncInputs(ctx, name) : null;
    const syncing = { key, number, since: ctx.now, capturedInputs: known, recordedResponses: [] };
    setControllerState(ctx, name, { queue: rest, syncs: number, because: because.without(key) });
    setWorker(ctx, name, worker, 'TAKEN', syncing);
    const body: SyncBody = { type: 'SYNC', controller: name, worker, number };
    setProcessTimer(
      ctx,
      `sync/${name}/${worker}`,
      ctx.state.syncTime[name] ?? DEFAULT_SYNC_MICROS,
      body,
      because.get(key)?.slice(),
    );
  }
}

function captureSyncInputs(
  ctx: ManagerContext,
  name: string,
): NonNullable<ActiveSync['capturedInputs']> {
  return { at: ctx.now, caches: getCaches(ctx), memory: getControllerState(ctx, name).memory };
}

function getWorker(ctx: ManagerContext, name: string, worker: number): Worker {
  return getControllerState(ctx, name).workers[worker] as Worker; // callers pass a valid index
}

/** A null `event` keeps the worker's stage. */
function setWorker(
  ctx: ManagerContext,
  name: string,
  index: number,
  event: WorkerEvent['type'] | null,
  syncing: ActiveSync | null,
): void {
  const { workers } = getControllerState(ctx, name);
  const { stage } = getWorker(ctx, name, index);
  const next = { stage: event === null ? stage : getNextWorkerStage(stage, event), syncing };
  setControllerState(ctx, name, { workers: workers.with(index, next) });
}

/** Starts the sync of the key that a worker has taken. */
export function beginSync(ctx: ManagerContext, controller: Controller): void {
  const { worker } = ctx.event.body as SyncBody; // the manager checked the type
  const { name } = controller;
  const { syncing } = getWorker(ctx, name, worker);
  assert(syncing !== null, 'a worker begins with a key');
  const { caches, memory } = syncing.capturedInputs ?? captureSyncInputs(ctx, name);
  const capturedInputs = { at: ctx.now, caches, memory };
  const run = new SyncRun(
    ctx,
    controller,
    worker,
    updateSync(syncing, { capturedInputs, recordedResponses: [] }),
  );
  run.begin(true);
  updateWorkerAfterStep(ctx, run);
}

/** Handles the API server's response to a request of a sync. */
export function handleSyncResponse(
  ctx: ManagerContext,
  controller: Controller,
  response: ApiResult,
): void {
  resumeSync(ctx, controller, response.what as SyncRequestTag, response); // controllers send no other requests
}

/**
 * Handles an external service's reply, which may arrive after its timeout or after the process has
 * restarted.
 */
export function handleExternalReply(
  ctx: ManagerContext,
  controller: Controller,
  reply: ExternalReply,
): void {
  const { ticket } = reply;
  if (ticket.starts !== ctx.state.starts) return;
  ctx.effects.push({ kind: 'cancel', key: getTimeoutTimerKey(ticket) });
  const { syncing } = getWorker(ctx, controller.name, ticket.worker);
  if (!syncing?.recordedResponses.some(({ asked }) => asked === ticket.asked))
    resumeSync(ctx, controller, ticket, reply);
}

function getTimeoutTimerKey({ controller, number, asked }: SyncRequestTag): string {
  return `party/${controller}/${number}/${asked}`;
}

function resumeSync(
  ctx: ManagerContext,
  controller: Controller,
  { worker, number, asked }: SyncRequestTag,
  response: RecordedResponse['answer'],
): void {
  const { syncing } = getWorker(ctx, controller.name, worker);
  // The sync may have failed while this response was in flight.
  if (syncing?.number !== number) return;
  const run = SyncRun.resume(ctx, controller, worker, syncing);
  run.handleResponse({ asked, at: ctx.now, answer: response, caches: getCaches(ctx) }, true);
  updateWorkerAfterStep(ctx, run);
}

/** Receives the records while `recordReconciles` runs. */
let activeRecords: ReconcileRecord[] | null = null;

/**
 * Returns a record for each time that a reconcile starts or gets a response while `simulate` runs.
 * Each record has the whole path up to then, because it comes from a replay of the reconcile. The
 * run itself is unchanged.
 */
export function recordReconciles(simulate: () => void): ReconcileRecord[] {
  const outer = activeRecords;
  const records: ReconcileRecord[] = [];
  activeRecords = records;
  try {
    simulate();
  } finally {
    activeRecords = outer;
  }
  return records;
}

function buildRecord(ctx: ManagerContext, run: SyncRun): ReconcileRecord {
  const { controller, worker, syncing, outcome } = run;
  const recorder = new ReconcileRecorder();
  SyncRun.replay(ctx, controller, worker, syncing, recorder);
  return {
    entity: ctx.self,
    controller: controller.name,
    key: syncing.key,
    number: syncing.number,
    event: ctx.event.id,
    startedAt: syncing.since,
    chartId: recorder.chartId,
    visits: recorder.visits,
    status: outcome === null ? 'waiting' : outcome.error === '' ? 'done' : 'failed',
    error: outcome?.error ?? '',
  };
}

/** Suspends a sync that is waiting, or finishes it and requeues its key on failure. */
function updateWorkerAfterStep(ctx: ManagerContext, run: SyncRun): void {
  const { controller, worker, syncing, outcome } = run;
  const { name, period } = controller;
  activeRecords?.push(buildRecord(ctx, run));
  if (outcome === null) {
    const isWaiting = getWorker(ctx, name, worker).stage === 'waiting';
    setWorker(ctx, name, worker, isWaiting ? null : 'ASKED', syncing);
    run.suspend();
    return;
  }
  const { key, since } = syncing;
  const { error, isFinal } = outcome;
  const { queue } = getControllerState(ctx, name);
  const willRetry = error !== '' && !isFinal && countRequeues(queue, key) < controller.retries;
  if (willRetry)
    setQueueWithCause(ctx, name, key, markKeyDone(addRateLimited(queue, key, ctx.now), key));
  else setControllerState(ctx, name, { queue: markKeyDone(forgetFailures(queue, key), key) });
  if (key === PERIODIC_KEY && period !== undefined)
    enqueueKey(ctx, name, key, resolveNumberSetting(ctx, period));
  setWorker(ctx, name, worker, 'DONE', null);
  const data = { controller: name, key, took: ctx.now - since };
  addNote(ctx, 'synced', error === '' ? data : { ...data, error, again: willRetry });
}

/** A running task and the fork that waits for it. */
interface TaskBranch {
  readonly task: SyncTask<unknown>;
  readonly fork: Fork | null;
  readonly index: number;
}
interface Fork {
  readonly branch: TaskBranch;
  readonly results: unknown[];
  pending: number;
}
interface SyncOutcome {
  readonly error: string;
  readonly isFinal: boolean;
}

/**
 * Suspended runs, keyed by their responses so far, so that resuming needs no replay. An entry is
 * removed when used, so revisiting an instant replays the sync.
 */
const suspendedRuns = new WeakMap<readonly RecordedResponse[], SyncRun>();

/** Drives the generator of one sync. */
class SyncRun implements SyncContext {
  outcome: SyncOutcome | null = null;
  /** False during a replay, when side effects are suppressed. */
  private isLive = false;
  private requestCount = 0;
  private decisionCount = 0;
  private readonly waiting = new Map<number, TaskBranch>();
  now: Micros;

  constructor(
    private ctx: ManagerContext,
    readonly controller: Controller,
    readonly worker: number,
    public syncing: ActiveSync,
    readonly recorder: ReconcileRecorder | null = null,
  ) {
    this.now = ctx.now;
  }

  /** Returns the suspended run of a sync, or rebuilds it by replay. */
  static resume(
    ctx: ManagerContext,
    controller: Controller,
    worker: number,
    syncing: ActiveSync,
  ): SyncRun {
    const { recordedResponses } = syncing;
    const suspendedRun = suspendedRuns.get(recordedResponses);
    if (suspendedRun === undefined) return SyncRun.replay(ctx, controller, worker, syncing, null);
    suspendedRuns.delete(recordedResponses);
    suspendedRun.ctx = ctx;
    return suspendedRun;
  }

  /** Runs a sync from its inputs through its responses so far, without side effects. */
  static replay(
    ctx: ManagerContext,
    controller: Controller,
    worker: number,
    syncing: ActiveSync,
    recorder: ReconcileRecorder | null,
  ): SyncRun {
    const run = new SyncRun(
      ctx,
      controller,
      worker,
      { ...syncing, recordedResponses: [] },
      recorder,
    );
    run.now = run.inputs.at;
    run.begin(false);
    for (const recorded of syncing.recordedResponses) run.handleResponse(recorded, false);
    return run;
  }

  suspend(): void {
    suspendedRuns.set(this.syncing.recordedResponses, this);
  }

  begin(isLive: boolean): void {
    this.isLive = isLive;
    this.advance({ task: this.controller.sync(this), fork: null, index: 0 }, undefined);
  }

  handleResponse(response: RecordedResponse, isLive: boolean): void {
    this.isLive = isLive;
    this.now = response.at;
    this.syncing = updateSync(this.syncing, {
      recordedResponses: [...this.syncing.recordedResponses, response],
    });
    const branch = this.waiting.get(response.asked);
    assert(branch !== undefined, 'an answer belongs to a request');
    this.waiting.delete(response.asked);
    this.recorder?.addResponse(response.asked, response.answer);
    this.advance(branch, response.answer);
  }

  private advance(branch: TaskBranch, value: unknown): void {
    if (this.outcome !== null) return;
    const { done: isDone, value: next } = branch.task.next(value);
    if (isDone === true) this.completeBranch(branch, next);
    else this.performEffect(branch, next as SyncEffect); // a yielded value is always an effect
  }

  private performEffect(branch: TaskBranch, effect: SyncEffect): void {
    if (effect.type === 'ask' || effect.type === 'party') {
      this.waiting.set(this.requestCount, branch);
      if (effect.type === 'ask') this.recorder?.addCall(effect.request.method, effect.request.path);
      else this.recorder?.addCall(effect.question.call ?? effect.question.type, effect.to);
      if (this.isLive && effect.type === 'ask') this.send(effect.request, effect.after);
      if (this.isLive && effect.type === 'party') this.sendExternal(effect);
      this.requestCount += 1;
    } else if (effect.type === 'fail') this.outcome = effect;
    else if (effect.tasks.length === 0) this.advance(branch, []);
    else {
      const fork: Fork = { branch, results: [], pending: effect.tasks.length };
      for (const [taskIndex, task] of effect.tasks.entries())
        this.advance({ task, fork, index: taskIndex }, undefined);
    }
  }

  private completeBranch({ fork, index }: TaskBranch, result: unknown): void {
    if (fork === null) {
      this.outcome = { error: '', isFinal: false };
      return;
    }
    fork.results[index] = result;
    fork.pending -= 1;
    if (fork.pending === 0) this.advance(fork.branch, fork.results);
  }

  private get requestTag(): SyncRequestTag {
    const { controller, worker, syncing, requestCount } = this;
    return {
      type: 'SYNC',
      controller: controller.name,
      worker,
      number: syncing.number,
      asked: requestCount,
    };
  }

  private sendExternal({ to, question, timeout }: Extract<SyncEffect, { type: 'party' }>): void {
    const { ctx } = this;
    const ticket = { ...this.requestTag, starts: ctx.state.starts };
    const body = { ...question, ticket };
    ctx.effects.push({ kind: 'send', to, body });
    const error = 'context deadline exceeded';
    const timeoutReply: ExternalReply = { type: 'NO_REPLY', ticket, code: 0, body: null, error };
    setProcessTimer(ctx, getTimeoutTimerKey(ticket), timeout, timeoutReply);
  }

  private send(original: RequestOptions, pause: Micros = 0): void {
    const { ctx, requestTag: what } = this;
    const { name, account = name } = this.controller;
    const rate = getClientRateLimit(this.controller, this.flags);
    const request =
      account !== '' && this.flags['use-service-account-credentials']
        ? extend(original, { credentials: { account } })
        : original;
    const [wait, throttle] =
      rate === null ? [0, 0] : reserveToken(getControllerState(ctx, name).throttle, rate, ctx.now);
    setControllerState(ctx, name, { throttle });
    const delay = Math.max(wait, pause);
    if (delay > 0) sendRequestAfter(ctx, delay, request, what);
    else sendRequest(ctx, request, what);
  }

  get key(): string {
    return this.syncing.key;
  }
  get keys(): ManagerKeys {
    return this.ctx.state.hosting?.keys ?? MANAGED_KEYS;
  }
  get event(): EventId {
    return this.ctx.event.id;
  }
  get epoch(): Micros {
    return this.ctx.state.epoch;
  }
  get release(): ClusterEnvironment['release'] {
    return this.ctx.state.release;
  }
  get flags(): ManagerFlags {
    return this.ctx.state.flags;
  }
  get caches(): Caches {
    return this.inputs.caches;
  }
  get latestCaches(): Caches {
    return (this.syncing.recordedResponses.at(-1) ?? this.inputs).caches;
  }
  get memory(): unknown {
    return this.inputs.memory;
  }
  private get inputs(): NonNullable<ActiveSync['capturedInputs']> {
    assert(this.syncing.capturedInputs !== null, 'a sync has begun');
    return this.syncing.capturedInputs;
  }

  updateMemory(change: (memory: unknown) => unknown): void {
    if (this.isLive) updateControllerMemory(this.ctx, this.controller.name, change);
  }

  enqueue(key: string, after = 0): void {
    if (this.isLive) enqueueKey(this.ctx, this.controller.name, key, after);
  }

  startInformer(name: string, watchSpec: InformerOptions): void {
    if (this.isLive && !this.ctx.state.connection.informers.has(name))
      startInformer(this.ctx, name, watchSpec);
  }

  decide<Option extends string>(
    ...[kind, componentChoice, ask]: Parameters<typeof decide<Option>>
  ): Option {
    const index = this.decisionCount;
    this.decisionCount += 1;
    const { recordedMoves } = this.syncing;
    // A recorded move was one of this decision's options.
    if (!this.isLive) return (recordedMoves?.[index] as Option | undefined) ?? componentChoice;
    const move = decide(kind, componentChoice, ask);
    if (move !== componentChoice)
      this.syncing = updateSync(this.syncing, {
        recordedMoves: { ...recordedMoves, [index]: move },
      });
    return move;
  }

  enqueueRateLimited(): void {
    if (!this.isLive) return;
    const { name } = this.controller;
    const { queue } = getControllerState(this.ctx, name);
    setQueueWithCause(this.ctx, name, this.key, addRateLimited(queue, this.key, this.ctx.now));
  }

  recordEvent(
    object: KubeObject | ObjectReference,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
  ): void {
    if (!this.isLive) return;
    const { ctx, controller, flags } = this;
    const { name, eventSource = name, account = name, rules } = controller;
    const { hosting } = ctx.state;
    // A bootstrap role includes Events, so they fail with the controller's other requests.
    const hasOwnAccount = hosting && !rules && flags['use-service-account-credentials'];
    recordEvent(
      ctx,
      object,
      type,
      reason,
      message,
      eventSource,
      hasOwnAccount ? { account } : undefined,
    );
    if (hosting && ctx.self.startsWith('cloud/'))
      addNote(ctx, 'eventRecorded', { ...toObjectReference(object), type, reason, message });
  }

  note(reason: string, data: Readonly<Record<string, unknown>>, cause?: EventId): void {
    if (this.isLive)
      addNote(this.ctx, reason, { controller: this.controller.name, ...data }, cause);
  }
}

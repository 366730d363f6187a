import { assert } from '../../../../kernel/assert';
import { chart, setup, waysOf } from '../../../../kernel/machine';
import type { Body, EntityId, EventId, Micros } from '../../../../kernel/types';
import {
  type Answer,
  type Ask,
  call,
  callAfter,
  type Wanted,
} from '../../../../kube/client/apiClient';
import { type Change, follow } from '../../../../kube/client/informer';
import { report } from '../../../../kube/client/recorder';
import {
  add,
  addAt,
  addRateLimited,
  done,
  forget,
  type Limiter,
  type Rate,
  requeues,
  reserve,
  take,
  type WorkQueue,
} from '../../../../kube/client/workqueue';
import { note, type Turn, wake } from '../../../../kube/daemon';
import type { Surroundings } from '../../../../kube/release';
import type { KubeObject, ObjectReference, Status } from '../../../../kube/types';
import type { ManagerFlags, NumberFlag } from '../../managerFlags';
import type {
  Caches,
  ControllerState,
  ControllersState,
  Heard,
  Reply,
  Syncing,
  Worker,
  WorkerStage,
} from '../../types';
import type { Cache, Kinds } from './caches';

/**
 * How controllers work: changes put keys into a queue, workers take one after the other and make what there is into
 * what is wanted. Such a sync asks the API server many things one after the other. It is written as a generator; what
 * is kept of it are the facts that it began with and the answers so far, and with them it can be brought to the same
 * point again, at any later look at this instant.
 */
export interface Controller<M = unknown> {
  /** As `--controllers` and the events that it reports name it: `deployment-controller`. */
  readonly name: string;
  /** The service account of kube-system with whose rights it asks, if that has another name. */
  readonly account?: string;
  /**
   * RBAC rules for a controller that Kubernetes does not have, written as in `bootstrapPolicy.json`. The API server
   * creates the account, a ClusterRole and its binding. Upstream controllers already have theirs.
   */
  readonly rules?: readonly string[];
  /** In its events, if it has another name there. */
  readonly signs?: string;
  /** Without this flag it does not start, whatever --controllers says. */
  readonly needs?: 'allocate-node-cidrs';
  /** It looks at everything when it begins, and again so long after each look: that key is `ROUND`. */
  readonly period?: Amount;
  /** How many keys it syncs at a time, or the flag that says so. */
  readonly workers: Amount;
  /** After so many failures in a row it lets go of a key until something changes. */
  readonly retries: number;
  readonly limiter?: Limiter;
  /** Its client may ask so many times as much as --kube-api-qps and --kube-api-burst say. */
  readonly haste?: { readonly qps: number; readonly burst: number };
  /** What it begins with. */
  readonly memory: M;
  /** What it does about a change, by the names of the caches that it follows. */
  readonly hears: { readonly [C in Cache]?: (change: Change<Kinds[C]>, desk: Desk<M>) => void };
  /** Caches that begin with it and that it shares with nobody, by their names. */
  readonly own?: Readonly<Record<string, Wanted>>;
  /** Hears those, and caches that a sync has begun. */
  readonly hearsOwn?: (change: Change, desk: Desk<M>) => void;
  /** Whether its workers have to wait for one of these. */
  readonly awaitsOwn?: (desk: Desk<M>) => boolean;
  /** Caches that it only looks into. */
  readonly reads?: readonly Cache[];
  sync(job: SyncContext<M>): Sync;
}

/** A function reads a flag that only another program has. */
type Amount = number | NumberFlag | ((flags: ManagerFlags) => number);

/** No object can have this key. */
export const ROUND = '*';

/** Types of memories and objects stay within each controller. */
export function controller<M>(given: Controller<M>): Controller {
  return given as unknown as Controller;
}

/** What a controller can do when it hears of a change. */
export interface Desk<M = unknown> extends Surroundings {
  /** By their real names: `flags['node-monitor-period']`. */
  readonly flags: ManagerFlags;
  readonly now: Micros;
  /** What is happening now: to be remembered as the cause of a later decision, and for nothing else. */
  readonly event: EventId;
  readonly caches: Caches;
  readonly memory: M;
  remember(change: (memory: M) => M): void;
  /** Puts a key into its own queue, now or in a while. */
  queue(key: string, after?: Micros): void;
}

/** What it can do in a sync. Caches and memory are those of its beginning. */
export interface SyncContext<M = unknown> extends Desk<M> {
  readonly key: string;
  /** The caches as they were at its last answer, for a sync that looks a second time. */
  readonly newest: Caches;
  /** An Event about an object, in the controller's name. */
  report(
    about: KubeObject | ObjectReference,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
  ): void;
  /** A reason in the trace; `cause` = an earlier event that it rests on. */
  note(reason: string, data: Readonly<Record<string, unknown>>, cause?: EventId): void;
  /** Begins a cache, unless there is one of that name. */
  follow(name: string, wanted: Wanted): void;
  /** Puts its key back, later each time until a sync goes well. */
  queueRateLimited(): void;
}

/** A sync, or a part of it. */
export type Sync<T = void> = Generator<Wish, T, unknown>;
export type Wish =
  | { readonly type: 'ask'; readonly ask: Ask }
  | {
      readonly type: 'party';
      readonly to: EntityId;
      readonly question: Body;
      readonly timeout: Micros;
    }
  | { readonly type: 'together'; readonly parts: readonly Sync<unknown>[] }
  | { readonly type: 'fail'; readonly error: string; readonly isFinal: boolean };

export function* ask(request: Ask): Sync<Answer> {
  // The run gives an answer for each request.
  return (yield { type: 'ask', ask: request }) as Answer;
}

/** Asks somebody who is no API server. The question gets a `ticket`, which the reply has to bring back. */
export function* askParty(to: EntityId, question: Body, timeout: Micros): Sync<Reply> {
  return (yield { type: 'party', to, question, timeout }) as Reply;
}

export interface PartyReply extends Body, Reply {
  readonly ticket: SyncPurpose & { readonly starts: number };
}

/** Several parts at the same time; it goes on when all of them are done. */
export function* together<T>(parts: readonly Sync<T>[]): Sync<T[]> {
  return (yield { type: 'together', parts }) as T[]; // a result for each part
}

/** Ends the sync here: it is tried again later. Not within `together`. */
export function* fail(error: string, isFinal = false): Sync<never> {
  yield { type: 'fail', error, isFinal };
  throw new Error('nobody goes on with a sync that has failed');
}

/** What was asked for; otherwise the sync ends here. */
export function* must<O>({ error, body }: Pick<Answer, 'error' | 'body'>): Sync<O> {
  if (error !== '') yield* fail(error, isTerminating(body));
  return body as O;
}

/** Nothing can be created any more in a namespace that goes: there is no use in trying again. */
export function isTerminating(body: unknown): boolean {
  const causes = (body as Status | null)?.details?.causes ?? [];
  return causes.some(({ reason }) => reason === 'NamespaceTerminating');
}

type ManagerTurn = Turn<ControllersState>;
type WorkerEvent = { readonly type: 'TAKEN' | 'ASKED' | 'DONE' };

/** Where a worker stands. */
export const workerChart = chart<unknown, WorkerEvent>(
  setup({ types: { context: {}, events: {} as WorkerEvent } }).createMachine({
    id: 'worker',
    context: {},
    initial: 'idle',
    states: {
      idle: { on: { TAKEN: 'syncing' } },
      syncing: { on: { ASKED: 'waiting', DONE: 'idle' } },
      // For answers of the API server.
      waiting: { on: { DONE: 'idle' } },
    },
  }),
);

const nextStage = waysOf<WorkerStage, WorkerEvent['type']>(workerChart);

export const IDLE: Worker = { stage: 'idle', syncing: null };

/** Between taking a key and the first request: an assumption, so that it can be seen. In microseconds. */
const THINKING = 200;

/** Of a controller's client; null = no limit. 0 means client-go's own defaults (rest/config.go). */
function rateOf({ haste = { qps: 1, burst: 1 } }: Controller, flags: ManagerFlags): Rate | null {
  const qps = flags['kube-api-qps'] * haste.qps || 5;
  const burst = flags['kube-api-burst'] * haste.burst || 10;
  return qps < 0 ? null : { burst, every: intervalOf(qps) };
}

/** Between two of so many in a second; beyond 11 days it is all the same to a run. */
export function intervalOf(rate: number): Micros {
  return Math.min(Math.round(1_000_000 / rate), 1e12);
}

export function amountOf({ state }: ManagerTurn, said: Amount): number {
  if (typeof said === 'function') return said(state.flags);
  return typeof said === 'number' ? said : state.flags[said];
}

/** A timer or a request of one of the controllers. */
export interface ControllerBody extends Body {
  readonly controller: string;
}
interface SyncBody extends ControllerBody {
  readonly type: 'SYNC';
  readonly worker: number;
  readonly number: number;
}
/** What an answer is for. */
interface SyncPurpose extends SyncBody {
  readonly asked: number;
}

export function stateOf(turn: ManagerTurn, name: string): ControllerState {
  const found = turn.state.controllers[name];
  assert(found !== undefined, `${name} runs`);
  return found;
}

export function cachesIn({ state: { connection, controlled } }: ManagerTurn): Caches {
  return { informers: connection.informers, controlled };
}

export function setState(turn: ManagerTurn, name: string, change: Partial<ControllerState>): void {
  const { controllers } = turn.state;
  const next = { ...stateOf(turn, name), ...change };
  turn.state = { ...turn.state, controllers: { ...controllers, [name]: next } };
}

/** Puts a key into a controller's queue. */
export function enqueue(turn: ManagerTurn, name: string, key: string, after: Micros): void {
  const { queue } = stateOf(turn, name);
  setQueue(turn, name, key, after <= 0 ? add(queue, key) : addAt(queue, key, turn.now + after));
}

/** A key has come into the queue, by this event. */
function setQueue(turn: ManagerTurn, name: string, key: string, queue: WorkQueue): void {
  const { because } = stateOf(turn, name);
  const known = because.get(key) ?? [];
  const { id } = turn.event;
  setState(turn, name, {
    queue,
    because: known.at(-1) === id ? because : because.with(key, [...known, id]),
  });
}

/** Idle workers take what waits; each begins a moment later. */
export function occupy(turn: ManagerTurn, { name }: Controller): void {
  for (let worker = 0; worker < stateOf(turn, name).workers.length; worker += 1) {
    const { queue, workers, syncs, because } = stateOf(turn, name);
    if (queue.waiting.length === 0) return;
    if (workers[worker]?.syncing !== null) continue;
    const taken = take(queue);
    if (taken === null) return;
    const [rest, key] = taken;
    const number = syncs + 1;
    // A slowed worker reads at once and acts late, so what changes meanwhile takes another sync.
    const known = name in turn.state.syncTime ? knownTo(turn, name) : null;
    const syncing = { key, number, since: turn.now, known, heard: [] };
    setState(turn, name, { queue: rest, syncs: number, because: because.without(key) });
    setWorker(turn, name, worker, 'TAKEN', syncing);
    const body: SyncBody = { type: 'SYNC', controller: name, worker, number };
    wake(
      turn,
      `sync/${name}/${worker}`,
      turn.state.syncTime[name] ?? THINKING,
      body,
      because.get(key),
    );
  }
}

function knownTo(turn: ManagerTurn, name: string): NonNullable<Syncing['known']> {
  return { at: turn.now, caches: cachesIn(turn), memory: stateOf(turn, name).memory };
}

function workerOf(turn: ManagerTurn, name: string, worker: number): Worker {
  return stateOf(turn, name).workers[worker] as Worker; // whoever asks has it from there
}

/** `event` null = it stays where it is. */
function setWorker(
  turn: ManagerTurn,
  name: string,
  at: number,
  event: WorkerEvent['type'] | null,
  syncing: Syncing | null,
): void {
  const { workers } = stateOf(turn, name);
  const { stage } = workerOf(turn, name, at);
  const next = { stage: event === null ? stage : nextStage(stage, event), syncing };
  setState(turn, name, { workers: workers.with(at, next) });
}

/** A worker begins with the key that it has taken. */
export function begin(turn: ManagerTurn, controller: Controller): void {
  const { worker } = turn.event.body as SyncBody; // the manager has looked
  const { name } = controller;
  const { syncing } = workerOf(turn, name, worker);
  assert(syncing !== null, 'a worker begins with a key');
  const known = { ...(syncing.known ?? knownTo(turn, name)), at: turn.now };
  const run = new Run(turn, controller, worker, { ...syncing, known, heard: [] });
  run.begin(true);
  settle(turn, run);
}

/** An answer to a request of a sync. */
export function hearSync(turn: ManagerTurn, controller: Controller, answer: Answer): void {
  goOn(turn, controller, answer.what as SyncPurpose, answer); // controllers ask for nothing else
}

/** A reply may come after its timeout, or to the process that has taken the asker's place. */
export function hearReply(turn: ManagerTurn, controller: Controller, reply: PartyReply): void {
  const { ticket } = reply;
  if (ticket.starts !== turn.state.starts) return;
  turn.effects.push({ kind: 'cancel', key: timerOf(ticket) });
  const { syncing } = workerOf(turn, controller.name, ticket.worker);
  if (!syncing?.heard.some(({ asked }) => asked === ticket.asked))
    goOn(turn, controller, ticket, reply);
}

function timerOf({ controller, number, asked }: SyncPurpose): string {
  return `party/${controller}/${number}/${asked}`;
}

function goOn(
  turn: ManagerTurn,
  controller: Controller,
  { worker, number, asked }: SyncPurpose,
  answer: Heard['answer'],
): void {
  const { syncing } = workerOf(turn, controller.name, worker);
  // The sync may have failed before: this was still on its way.
  if (syncing?.number !== number) return;
  const run = Run.at(turn, controller, worker, syncing);
  run.hear({ asked, at: turn.now, answer, caches: cachesIn(turn) }, true);
  settle(turn, run);
}

/** What has become of a sync. */
function settle(turn: ManagerTurn, run: Run): void {
  const { controller, worker, syncing, outcome } = run;
  const { name, period } = controller;
  if (outcome === null) {
    const isWaiting = workerOf(turn, name, worker).stage === 'waiting';
    setWorker(turn, name, worker, isWaiting ? null : 'ASKED', syncing);
    run.keep();
    return;
  }
  const { key, since } = syncing;
  const { error, isFinal } = outcome;
  const { queue } = stateOf(turn, name);
  const isTriedAgain = error !== '' && !isFinal && requeues(queue, key) < controller.retries;
  if (isTriedAgain) setQueue(turn, name, key, done(addRateLimited(queue, key, turn.now), key));
  else setState(turn, name, { queue: done(forget(queue, key), key) });
  if (key === ROUND && period !== undefined) enqueue(turn, name, key, amountOf(turn, period));
  setWorker(turn, name, worker, 'DONE', null);
  note(turn, 'synced', {
    controller: name,
    key,
    took: turn.now - since,
    ...(error !== '' && { error, again: isTriedAgain }),
  });
}

/** A part of a sync, and who waits for it. */
interface Branch {
  readonly part: Sync<unknown>;
  readonly fork: Fork | null;
  readonly place: number;
}
interface Fork {
  readonly branch: Branch;
  readonly results: unknown[];
  open: number;
}
interface Outcome {
  readonly error: string;
  readonly isFinal: boolean;
}

/**
 * Runs that wait for an answer, by the answers that they have had: who goes on from there need not begin anew. An
 * entry is taken out when it is used, so an instant that is looked at again is played again.
 */
const waitingRuns = new WeakMap<readonly Heard[], Run>();

/** A sync while it runs. */
class Run implements SyncContext {
  outcome: Outcome | null = null;
  /** What it does counts: it is not only being brought back to where it was. */
  private isLive = false;
  private asked = 0;
  private readonly waiting = new Map<number, Branch>();
  now: Micros;

  constructor(
    private turn: ManagerTurn,
    readonly controller: Controller,
    readonly worker: number,
    public syncing: Syncing,
  ) {
    this.now = turn.now;
  }

  /** The run of a sync, where it stands. */
  static at(turn: ManagerTurn, controller: Controller, worker: number, syncing: Syncing): Run {
    const { heard } = syncing;
    const known = waitingRuns.get(heard);
    if (known !== undefined) {
      waitingRuns.delete(heard);
      known.turn = turn;
      return known;
    }
    const run = new Run(turn, controller, worker, { ...syncing, heard: [] });
    run.now = run.known.at;
    run.begin(false);
    for (const one of heard) run.hear(one, false);
    return run;
  }

  keep(): void {
    waitingRuns.set(this.syncing.heard, this);
  }

  begin(isLive: boolean): void {
    this.isLive = isLive;
    this.advance({ part: this.controller.sync(this), fork: null, place: 0 }, undefined);
  }

  hear(heard: Heard, isLive: boolean): void {
    this.isLive = isLive;
    this.now = heard.at;
    this.syncing = { ...this.syncing, heard: [...this.syncing.heard, heard] };
    const branch = this.waiting.get(heard.asked);
    assert(branch !== undefined, 'an answer belongs to a request');
    this.waiting.delete(heard.asked);
    this.advance(branch, heard.answer);
  }

  private advance(branch: Branch, value: unknown): void {
    if (this.outcome !== null) return;
    const { done: isDone, value: next } = branch.part.next(value);
    if (isDone === true) this.conclude(branch, next);
    else this.grant(branch, next as Wish); // a generator's value before its end
  }

  private grant(branch: Branch, wish: Wish): void {
    if (wish.type === 'ask' || wish.type === 'party') {
      this.waiting.set(this.asked, branch);
      if (this.isLive && wish.type === 'ask') this.send(wish.ask);
      if (this.isLive && wish.type === 'party') this.sendTo(wish);
      this.asked += 1;
    } else if (wish.type === 'fail') this.outcome = wish;
    else if (wish.parts.length === 0) this.advance(branch, []);
    else {
      const fork: Fork = { branch, results: [], open: wish.parts.length };
      for (const [place, part] of wish.parts.entries())
        this.advance({ part, fork, place }, undefined);
    }
  }

  private conclude({ fork, place }: Branch, result: unknown): void {
    if (fork === null) {
      this.outcome = { error: '', isFinal: false };
      return;
    }
    fork.results[place] = result;
    fork.open -= 1;
    if (fork.open === 0) this.advance(fork.branch, fork.results);
  }

  private get purpose(): SyncPurpose {
    const { controller, worker, syncing, asked } = this;
    return { type: 'SYNC', controller: controller.name, worker, number: syncing.number, asked };
  }

  private sendTo({ to, question, timeout }: Extract<Wish, { type: 'party' }>): void {
    const { turn } = this;
    const ticket = { ...this.purpose, starts: turn.state.starts };
    const body = { ...question, ticket };
    turn.effects.push({ kind: 'send', to, body });
    const error = 'context deadline exceeded';
    const late: PartyReply = { type: 'NO_REPLY', ticket, code: 0, body: null, error };
    wake(turn, timerOf(ticket), timeout, late);
  }

  private send(wished: Ask): void {
    const { turn, purpose: what } = this;
    const { name, account = name } = this.controller;
    const rate = rateOf(this.controller, this.flags);
    const request = this.flags['use-service-account-credentials']
      ? { ...wished, credentials: { account } }
      : wished;
    const [wait, throttle] =
      rate === null ? [0, 0] : reserve(stateOf(turn, name).throttle, rate, turn.now);
    setState(turn, name, { throttle });
    if (wait > 0) callAfter(turn, wait, request, what);
    else call(turn, request, what);
  }

  get key(): string {
    return this.syncing.key;
  }
  get event(): EventId {
    return this.turn.event.id;
  }
  get epoch(): Micros {
    return this.turn.state.epoch;
  }
  get release(): Surroundings['release'] {
    return this.turn.state.release;
  }
  get flags(): ManagerFlags {
    return this.turn.state.flags;
  }
  get caches(): Caches {
    return this.known.caches;
  }
  get newest(): Caches {
    return (this.syncing.heard.at(-1) ?? this.known).caches;
  }
  get memory(): unknown {
    return this.known.memory;
  }
  private get known(): NonNullable<Syncing['known']> {
    assert(this.syncing.known !== null, 'a sync has begun');
    return this.syncing.known;
  }

  remember(change: (memory: unknown) => unknown): void {
    if (this.isLive) remember(this.turn, this.controller.name, change);
  }

  queue(key: string, after = 0): void {
    if (this.isLive) enqueue(this.turn, this.controller.name, key, after);
  }

  follow(name: string, wanted: Wanted): void {
    if (this.isLive && !(name in this.turn.state.connection.informers))
      follow(this.turn, name, wanted);
  }

  queueRateLimited(): void {
    if (!this.isLive) return;
    const { name } = this.controller;
    const { queue } = stateOf(this.turn, name);
    setQueue(this.turn, name, this.key, addRateLimited(queue, this.key, this.turn.now));
  }

  report(
    about: KubeObject | ObjectReference,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
  ): void {
    const { name, signs = name } = this.controller;
    if (this.isLive) report(this.turn, about, type, reason, message, signs);
  }

  note(reason: string, data: Readonly<Record<string, unknown>>, cause?: EventId): void {
    if (this.isLive) note(this.turn, reason, { controller: this.controller.name, ...data }, cause);
  }
}

export function remember(
  turn: ManagerTurn,
  name: string,
  change: (memory: unknown) => unknown,
): void {
  setState(turn, name, { memory: change(stateOf(turn, name).memory) });
}

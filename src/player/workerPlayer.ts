import type { RunInput, UserAction } from '../scenario/types';
import type {
  Frame,
  Listener,
  Move,
  Opened,
  Opening,
  Player,
  Queries,
  QueryName,
  SeekTarget,
} from './types';
import { type Call, Receiver, type Reply, type Request, type WireOpened } from './wire';

interface Waiting {
  readonly call: Call;
  readonly resolve: (answer: unknown) => void;
  readonly reject: (error: Error) => void;
}

/** The run that is looked at, and where: what a new worker has to be told. */
interface Shown {
  /** Of the call that opened it. */
  readonly id: number;
  readonly input: RunInput;
  readonly opening: Opening;
  readonly listener: Listener;
}

/** Milliseconds between two looks whether the worker has said something. */
const LOOK = 500;
/** Looks without a word after which it counts as gone: about three seconds. */
const SILENT_MAX = 6;
/** A worker that goes again and again at the same place is no accident. */
const ATTEMPTS_MAX = 3;

/**
 * The page's side: the same interface, every call a message. A worker that ends or hangs is replaced by another one,
 * which is led to where the first one stood and then asked what that one has left unanswered.
 */
class WorkerPlayer implements Player {
  /** By number, in the order in which they were asked. */
  private readonly waiting = new Map<number, Waiting>();
  private calls = 0;
  private worker: Worker;
  private receiver = new Receiver();
  private shown: Shown | null = null;
  private cursor: SeekTarget | null = null;
  private isGrowing = false;
  /** Call that opens a run: until it is answered, nothing else can be. */
  private opens: number | null = null;
  private silent = 0;
  private attempts = 0;
  private watch: ReturnType<typeof setInterval> | undefined;

  constructor(private readonly create: () => Worker) {
    this.worker = this.begin();
  }

  async open(input: RunInput, opening: Opening, listener: Listener): Promise<Opened> {
    this.cursor = null;
    return this.begun({ input, opening, listener }, opening);
  }

  async seek(to: Move, within?: number): Promise<Frame> {
    const call = { call: 'seek', to } as const;
    const frame = await this.ask<Frame>(within === undefined ? call : { ...call, within });
    this.cursor = { at: frame.at, step: frame.step };
    return frame;
  }

  query<Q extends QueryName>(name: Q, ask: Queries[Q]['ask']): Promise<Queries[Q]['answer']> {
    return this.ask({ call: 'query', name, ask });
  }

  follow(done: readonly UserAction[], now: number): Promise<void> {
    // A worker that takes this one's place has to know it, too.
    if (this.shown !== null) this.shown = followed(this.shown, done, now);
    return this.ask({ call: 'follow', done, now });
  }

  close(): void {
    clearInterval(this.watch);
    this.worker.terminate();
    this.shown = null;
    this.failAll('the player was closed');
  }

  private begin(): Worker {
    const worker = this.create();
    worker.onmessage = (event: MessageEvent<Reply>) => {
      try {
        this.hear(event.data);
      } catch {
        this.restart('the simulation worker is garbled');
      }
    };
    worker.onerror = (event) => {
      event.preventDefault();
      this.restart(event.message || 'the simulation worker has stopped');
    };
    return worker;
  }

  /** Has the worker open a run; nothing else is asked of it before that is done. */
  private async begun(shown: Omit<Shown, 'id'>, opening: Opening): Promise<Opened> {
    const { input, listener } = shown;
    const id = this.calls;
    this.opens = id;
    this.shown = { ...shown, id };
    const { frame, run, isEarly } = await this.ask<WireOpened>({ call: 'open', input, opening });
    const opened = { frame, run: this.receiver.unpack(run), isEarly };
    if (listener === this.shown?.listener) {
      this.isGrowing = !opened.run.isComplete;
      if (!isEarly) this.cursor = { at: frame.at, step: frame.step };
    }
    return opened;
  }

  /** Whether the worker is still there; asked only while something is expected of it. */
  private look(): void {
    if (this.waiting.size === 0 && !this.isGrowing) {
      clearInterval(this.watch);
      this.watch = undefined;
      this.attempts = 0;
      return;
    }
    this.silent += 1;
    if (this.silent === 2) this.post(-1, { call: 'ping' });
    // Whoever is slow at the same place again may need longer.
    if (this.silent > SILENT_MAX * 2 ** this.attempts)
      this.restart('the simulation does not answer');
  }

  private restart(why: string): void {
    this.worker.terminate();
    this.silent = 0;
    if (this.attempts === ATTEMPTS_MAX) {
      this.isGrowing = false;
      this.failAll(why);
      return;
    }
    this.attempts += 1;
    this.worker = this.begin();
    this.receiver = new Receiver();
    const { shown } = this;
    if (shown !== null && !this.waiting.has(shown.id)) void this.leadBack(shown);
    else
      for (const [id, { call }] of this.waiting)
        if (this.opens === null || this.opens === id) this.post(id, call);
  }

  /** To where the worker stood that is gone. */
  private async leadBack(shown: Shown): Promise<void> {
    const at = this.cursor ?? shown.opening.at;
    try {
      const { frame, run } = await this.begun(shown, { ...shown.opening, at, isPatient: true });
      if (this.shown?.listener !== shown.listener) return;
      shown.listener.onRestarted(frame);
      shown.listener.onGrown(run);
    } catch {
      // Another run was opened, or no worker can do it: whoever waits for an answer hears that.
    }
  }

  private hear(reply: Reply): void {
    if (!(reply.id >= -1 && reply.id < this.calls)) throw new RangeError();
    this.silent = 0;
    if ('grown' in reply) {
      const run = this.receiver.unpack(reply.grown);
      if (reply.id !== this.shown?.id) return;
      this.isGrowing = !run.isComplete;
      this.shown?.listener.onGrown(run);
      return;
    }
    const waiting = this.waiting.get(reply.id);
    if ('error' in reply) waiting?.reject(new Error(reply.error));
    else waiting?.resolve(reply.answer);
    this.waiting.delete(reply.id);
    if (reply.id !== this.opens) return;
    this.opens = null;
    for (const [id, { call }] of this.waiting) this.post(id, call);
  }

  private ask<T>(call: Call): Promise<T> {
    const id = this.calls;
    this.calls += 1;
    this.watch ??= setInterval(() => this.look(), LOOK);
    return new Promise<T>((resolve, reject) => {
      // The worker answers each call with what the interface promises for it.
      this.waiting.set(id, { call, resolve: resolve as Waiting['resolve'], reject });
      if (this.opens === null || this.opens === id) this.post(id, call);
    });
  }

  private post(id: number, call: Call): void {
    this.worker.postMessage({ ...call, id } satisfies Request);
  }

  private failAll(message: string): void {
    const unanswered = [...this.waiting.values()];
    this.waiting.clear();
    this.opens = null;
    for (const { reject } of unanswered) reject(new Error(message));
  }
}

function followed(shown: Shown, done: readonly UserAction[], now: number): Shown {
  const { input, opening } = shown;
  if (opening.branch === 'A')
    return { ...shown, input: { ...input, actions: [...input.actions, ...done], now } };
  const others = { ...opening.others, A: [...(opening.others.A ?? []), ...done] };
  return { ...shown, input: { ...input, now }, opening: { ...opening, others } };
}

/**
 * A player in a worker of its own. The reference player is not offered here: with it the whole simulation
 * would come to the page as well.
 */
/** `create` = begins a worker; the page's own, unless one is given. */
export function createPlayer(create: () => Worker = begin): Player {
  return new WorkerPlayer(create);
}

/** A worker that nobody has a player for yet. */
let spare: Worker | null = null;

/**
 * Has the first worker fetch and read its code while the page still does the same. What is given to the answer will
 * probably be opened: its run is computed meanwhile.
 */
export function beginEarly(): (input: RunInput) => void {
  const worker = begin();
  worker.onerror = () => {
    if (spare === worker) spare = null;
  };
  spare = worker;
  return (input) => {
    if (spare === worker) worker.postMessage({ call: 'foresee', input, id: -1 } satisfies Request);
  };
}

function begin(): Worker {
  const ready = spare;
  spare = null;
  return ready ?? newWorker();
}

/** Also for searches: a second entry would have all components a second time. */
export function newWorker(): Worker {
  return new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name: 'orrery' });
}

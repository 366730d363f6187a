import type { Action } from '../../actions/registry';
import type { ClusterSystem, ClusterWorld, Parts } from '../../components/contract';
import { runUntil } from '../../kernel/run';
import { nextDue } from '../../kernel/step';
import type { Micros, SimEvent } from '../../kernel/types';
import type { ApiResponse, ApiWatch } from '../../kube/api';
import { alsoDoing, compile } from '../../scenario/compile';
import type { RunInput, UserAction } from '../../scenario/types';

/** Whoever waits for the answer to an HTTP request. */
export interface Caller {
  hearAnswer(answer: ApiResponse): void;
  hearStream(stream: ApiWatch): void;
  /** The connection has ended without an answer. */
  lose(): void;
}

/** A request that runs within the simulation. */
export interface Exchange {
  /** As the trace names it; '' = it has not been sent yet. */
  id: string;
  /** Its answer has begun, and goes on. */
  isStream: boolean;
  readonly caller: Caller;
}

/** Model time is nobody's to wait for: a computer of any age gets through a slice within this. */
const SLICE_MILLIS = 10;

/**
 * A run that goes on while things are done to it. Every deed has an instant of its own, later than everything that has
 * happened: the scenario with all deeds, played anew, is the same run.
 */
export class LiveRun {
  readonly deeds: UserAction[] = [];
  /** Everything up to here has happened. */
  now: Micros = 0;
  /** Changes that watches have told. */
  told = 0;
  /** Told of each deed, as soon as it has its instant. */
  onDeed: (deed: UserAction) => void = () => {};
  private system: ClusterSystem;
  private world: ClusterWorld;
  /** By the instant of their deeds, until the trace has named them. */
  private readonly asked = new Map<Micros, Exchange>();
  private readonly open = new Map<string, Exchange>();

  constructor(
    readonly input: RunInput,
    parts: Parts,
  ) {
    const { system, world } = compile(input, parts);
    // Nobody keeps the events: a session may last for days.
    const bounds = { ...system.bounds, eventsPerRun: Number.POSITIVE_INFINITY };
    this.system = { ...system, bounds };
    this.world = world;
  }

  do(action: Action): UserAction {
    const last = Math.max(this.now, this.world.at, this.deeds.at(-1)?.at ?? 0);
    // Whole milliseconds: one reads them in the file that is saved.
    const at = (Math.floor(last / 1_000) + 1) * 1_000;
    const deed: UserAction = { at, action };
    this.deeds.push(deed);
    this.system = alsoDoing(this.system, deed);
    this.onDeed(deed);
    return deed;
  }

  /** Sends a request to the API server, now. */
  request(action: Extract<Action, { readonly do: 'request' }>, caller: Caller): Exchange {
    const exchange: Exchange = { id: '', isStream: false, caller };
    this.asked.set(this.do(action).at, exchange);
    return exchange;
  }

  /** The client has gone: nobody reads the rest. */
  hangUp(exchange: Exchange): void {
    if (!this.open.delete(exchange.id)) return;
    this.do({ do: 'hangup', request: exchange.id });
  }

  /** Requests that have no answer yet. */
  get unanswered(): number {
    return this.asked.size + this.open.size - this.streams;
  }

  /** Watches that clients have open. */
  get streams(): number {
    let count = 0;
    for (const { isStream } of this.open.values()) if (isStream) count += 1;
    return count;
  }

  /**
   * Runs up to an instant, or as far as a slice of computing time gets; stops behind an event for which `isEnough`
   * says so. Returns whether it got there.
   */
  advance(until: Micros, isEnough: () => boolean = () => false): boolean {
    const end = performance.now() + SLICE_MILLIS;
    let isStopped = false;
    this.world = runUntil(
      this.system,
      this.world,
      {
        at: until,
        when: ({ id }) => {
          isStopped = isEnough() || (id % 64 === 0 && performance.now() > end);
          return isStopped;
        },
      },
      (event) => this.hear(event),
    );
    this.now = isStopped ? Math.max(this.now, this.world.at) : until;
    return !isStopped;
  }

  /** When something happens next. */
  get nextAt(): Micros {
    return nextDue(this.system, this.world);
  }

  /** What bystanders may look at. */
  get present(): ClusterWorld {
    return this.world;
  }

  private hear(event: SimEvent): void {
    if (!event.to.startsWith('kubectl/')) return;
    const { body } = event;
    if (event.kind === 'action') this.name(event);
    else if (body.type === 'ApiResponse') this.answer(body as ApiResponse);
    else if (body.type === 'ApiWatch') this.stream(body as ApiWatch);
    for (const { reason, data } of event.notes)
      if (reason === 'unanswered') this.lose(String(data.request));
  }

  /** The trace says under which name a request was sent. */
  private name({ at, notes }: SimEvent): void {
    const sent = notes.find(({ reason }) => reason === 'asked');
    const exchange = this.asked.get(at);
    if (sent === undefined || exchange === undefined) return;
    this.asked.delete(at);
    exchange.id = String(sent.data.request);
    this.open.set(exchange.id, exchange);
  }

  private answer(answer: ApiResponse): void {
    const exchange = this.open.get(answer.id);
    if (exchange === undefined) return;
    // Of a watch this is the head; what it tells follows.
    if (answer.body === null && answer.code === 200) exchange.isStream = true;
    else this.open.delete(answer.id);
    exchange.caller.hearAnswer(answer);
  }

  private stream(stream: ApiWatch): void {
    const exchange = this.open.get(stream.id);
    this.told += stream.events.length;
    if (stream.ends === true) this.open.delete(stream.id);
    exchange?.caller.hearStream(stream);
  }

  private lose(id: string): void {
    const exchange = this.open.get(id);
    this.open.delete(id);
    exchange?.caller.lose();
  }
}

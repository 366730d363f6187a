import type {
  ClusterSystem,
  ClusterWorld,
  Cut,
  EventView,
  Parts,
  Refused,
  SimPart,
  TimelineView,
  Transitions,
  Watched,
} from '../components/contract';
import { partsOf } from '../components/list';
import { machinesOf } from '../components/machines';
import { viewNetwork } from '../components/network/observe';
import type { NetworkView } from '../components/network/types';
import { type Limit, runUntil } from '../kernel/run';
import { ModelError, nextDue } from '../kernel/step';
import type { Micros, Occurrence, SimEvent } from '../kernel/types';
import { alsoDoing, compile } from '../scenario/compile';
import { endOf } from '../scenario/runEnd';
import type { RunInput, UserAction } from '../scenario/types';
import type { Bounds, Excess } from './bounds';
import { BOUNDS, excessOf, isExcessive, isLong, printExcess } from './bounds';
import { DigestCache } from './digestCache';
import { PAGE, Pages } from './pages';
import { asKnownBefore, GrowingTimeline } from './timeline';
import { viewEvent } from './viewEvent';

/** Model time that a run which goes on seems to have left. */
const AHEAD = 5_000_000;

/** Ends a run that has become too large. */
class Excessive extends Error {}

/** A reader of a long run has had its turn: it is to be asked again, and goes on where it was. */
export class Interrupted extends Error {}

/** Worlds that are kept because they were looked at lately: stepping to and fro is then a step each. */
const LATELY = 12;

interface Inherited {
  readonly world: ClusterWorld;
  readonly pages: Pages;
  readonly digests: DigestCache;
  readonly cuts: readonly Cut[];
  readonly transitions: Transitions | null;
  readonly timeline: GrowingTimeline;
}

/**
 * One run: its events and enough worlds to reach every instant again. It grows by `extend`, in slices, so
 * that a long run can report its progress; what has been run once is only re-run from a checkpoint. A run of hours
 * forgets what is far from the cursor, and computes it again for whoever asks.
 */
export class History {
  /** Called whenever some of what was forgotten has been computed again: much of it may be, for a single answer. */
  static onReplayed: () => void = () => {};
  private readonly pages: Pages;
  readonly digests: DigestCache;
  /** The latest step at which somebody has looked at the world. */
  private seenUntil = 0;
  private system: ClusterSystem;
  private newest: ClusterWorld;
  private lately: readonly ClusterWorld[] = [];
  private known: readonly Cut[] = [];
  /** Events that were looked at for cuts. */
  private lookedAt = 0;
  /** How the statecharts of its processes came to where they are; null = no component listens to them. */
  readonly transitions: Transitions | null;
  private readonly growing: GrowingTimeline;
  /** Set when an assertion or a bound has ended the run; `excess` = it was too large. */
  failure: { readonly message: string; readonly event: Occurrence } | null = null;
  excess: Excess | null = null;
  isComplete = false;
  /** Where a run stood that is followed, before it was told that it has gone on. */
  private reached: Micros = -1;
  private readonly until: Micros;

  constructor(
    public input: RunInput,
    /** The components of its cluster. */
    readonly parts: Parts,
    /** What is known of the past of this very input, so that it need not be run again. */
    past: Inherited | null = null,
    private readonly bounds: Bounds = BOUNDS,
  ) {
    const { system, world } = compile(input, parts);
    this.system = { ...system, bounds };
    this.until = endOf(input.scenario, input.actions);
    this.growing = past?.timeline ?? new GrowingTimeline();
    this.newest = past?.world ?? world;
    this.transitions = past?.transitions ?? oneOf(parts, (part) => part.transitions?.());
    this.pages = new Pages(world, this.looksEvery, (from, step, see) => {
      runUntil(this.system, from, { step }, see);
      History.onReplayed();
    });
    this.digests = past?.digests.fork(this.pages, past.world.step) ?? new DigestCache(this.pages);
    if (past === null) return;
    this.pages.inherit(past.pages, past.world);
    this.known = past.cuts;
    this.lookedAt = past.world.step;
  }

  /**
   * The same run with other actions from `at` on. Up to there the two are one, so the past is taken over:
   * events, checkpoints and the world before `at`.
   */
  fork(input: RunInput, at: number): History {
    const step = this.stepAt(at - 1);
    const past = {
      world: this.worldAt(step),
      pages: this.pages,
      digests: this.digests,
      cuts: asKnownBefore(this.cuts, at),
      transitions: this.transitions?.until(step) ?? null,
      timeline: this.growing.until(step, at),
    };
    return new History(input, this.parts, past, this.bounds);
  }

  /** It goes on elsewhere: what has been done to it since, and how far it has come. */
  follow(done: readonly UserAction[], now: Micros): void {
    if (this.isComplete) this.reached = this.computedUntil;
    for (const deed of done) this.system = alsoDoing(this.system, deed);
    this.input = { ...this.input, actions: [...this.input.actions, ...done], now };
    this.isComplete = this.failure !== null;
  }

  /** Time between two looks at it, if it is too crowded for every event to be looked at; null = it is not. */
  get looksEvery(): Micros | null {
    return oneOf(this.parts, (part) => part.looksEvery);
  }

  /** Model time at which the run ends. */
  get endAt(): number {
    if (this.failure !== null) return this.newest.at;
    const { now } = this.input;
    // There is always something ahead of a run that goes on.
    return now === undefined ? this.until : now + AHEAD;
  }

  /** Nothing later than this can be known. */
  private get knownUntil(): number {
    return this.input.now ?? this.until;
  }

  /** Up to here everything is known: of the newest instant there may be more to come. */
  get computedUntil(): number {
    if (this.isComplete) return this.failure === null ? this.knownUntil : this.newest.at;
    return Math.max(this.reached, this.newest.at - 1);
  }

  get length(): number {
    return this.pages.length;
  }

  /** The run at a glance, as far as it has been computed. */
  get timeline(): TimelineView {
    return this.growing.of(this);
  }

  event(id: number): SimEvent | undefined {
    return this.pages.event(id);
  }

  get isLong(): boolean {
    return this.pages.room < Number.POSITIVE_INFINITY;
  }

  /** Whether an event can be had without computing it again. */
  holds(id: number): boolean {
    return this.pages.holds(id);
  }

  inTurn(id: number, isWhole?: true): SimEvent | undefined {
    if (this.holds(id)) return this.event(id);
    if (id >= this.seenUntil && !isWhole) return undefined;
    this.pages.fetch(id);
    throw new Interrupted();
  }

  /** The cursor stands behind `step` events. Returns whether the timeline is another one for it. */
  lookAt(step: number): boolean {
    this.pages.cursor = step;
    return this.growing.lookAt(step);
  }

  /** An event in the words of the timeline. */
  view(event: SimEvent): EventView {
    return viewEvent(event);
  }

  /** Runs up to `slice` further events; sets `isComplete` at the end. */
  extend(slice: number): void {
    if (this.isComplete) return;
    const until = this.knownUntil;
    const target = this.newest.step + slice;
    this.transitions?.listen();
    try {
      runUntil(this.system, this.newest, { at: until, step: target }, (event, world) => {
        this.pages.keep(event, this.newest, world);
        this.newest = world;
        this.transitions?.note(event);
        if (isExcessive(world, this.pages, until, this.bounds)) throw new Excessive();
        if (world.step % PAGE === 0 && isLong(world, this.pages, until, this.bounds)) this.forget();
      });
      this.isComplete = this.newest.step < target || nextDue(this.system, this.newest) > until;
    } catch (error) {
      const event = error instanceof ModelError ? error.event : this.event(this.length - 1);
      // Without a single event there is nothing to be kept.
      if (event === undefined) throw error;
      if (error instanceof Excessive) this.excess = excessOf(this.pages, this.input.scenario);
      const message = error instanceof Error ? error.message : String(error);
      this.failure = { message: this.excess === null ? message : printExcess(this.excess), event };
      this.isComplete = true;
    } finally {
      this.transitions?.stopListening();
    }
  }

  complete(): void {
    while (!this.isComplete) this.extend(Number.POSITIVE_INFINITY);
  }

  private forget(): void {
    // Timeline and cuts read what is new while it is there.
    this.growing.shorten(this);
    this.readCuts();
    this.digests.extendTo(this.length);
    this.pages.room = this.bounds.bytesHeld;
    this.pages.forget();
  }

  /** The world after `step` events; re-runs from the checkpoint before, or from a world that was looked at lately. */
  worldAt(step: number): ClusterWorld {
    this.seenUntil = Math.max(this.seenUntil, step);
    const start = step >= this.newest.step ? this.newest : this.pages.before(step);
    if (start.step >= step) return start;
    const near = this.lately
      .filter((world) => world.step <= step && world.step > start.step)
      .reduce<ClusterWorld>((best, world) => (world.step > best.step ? world : best), start);
    if (near.step === step) return near;
    // Whoever looks at an event asks next what was before it.
    const before = near.step < step - 1 ? runUntil(this.system, near, { step: step - 1 }) : near;
    const world = runUntil(this.system, before, { step });
    this.lately = [...this.lately.filter((one) => one !== before), before, world].slice(-LATELY);
    return world;
  }

  /** Runs the event behind `step` again, for whoever listens to how it happens. */
  rerun(step: number): void {
    runUntil(this.system, this.worldAt(step), { step: step + 1 });
  }

  /** Plays on from a world that never was; the run stays as it is. */
  suppose(world: ClusterWorld, limit: Limit, deed?: UserAction): ClusterWorld {
    return runUntil(deed ? alsoDoing(this.system, deed) : this.system, world, limit);
  }

  /** What its components have not taken of the document, so far. */
  get refused(): readonly Refused[] {
    const parts = new Set(Object.values(this.parts));
    const timeline = this.input.scenario.timeline.map(({ action }) => action);
    return [...parts].flatMap(
      (part) => part.refused?.(this.newest, timeline, this.input.scenario.cluster) ?? [],
    );
  }

  /** Runs the events between two steps again, for whoever wants to see the world after each. */
  replay(from: number, to: number, see: (event: SimEvent, world: ClusterWorld) => void): void {
    runUntil(this.system, this.worldAt(from), { step: to }, see);
  }

  /** What the run is made of, with its cuts so far. */
  get watched(): Watched {
    return { cluster: this.input.scenario.cluster, parts: this.parts, cuts: this.cuts };
  }

  /** Cuts and heals, ascending; cuts that are healed have an end. */
  get cuts(): readonly Cut[] {
    this.readCuts();
    return this.known;
  }

  private readCuts(): void {
    for (; this.lookedAt < this.length; this.lookedAt += 1) {
      const event = this.event(this.lookedAt);
      // Its own timers change no cut.
      if (event?.to !== 'network' || event.kind === 'timer') continue;
      const world = this.worldAt(event.id + 1);
      const { cluster } = this.input.scenario;
      const { names, voters } = machinesOf(world, { cluster, parts: this.parts });
      const { sides } = viewNetwork(world.network, names, voters, [], cluster.kube?.zones);
      this.known = cutsAfter(this.known, sides, event.at);
    }
  }

  /** Number of events at or before `at`. */
  stepAt(at: number): number {
    return this.pages.stepAt(at);
  }

  /** When the cursor stands behind `step` events: the time of the last of them. */
  timeOf(step: number): number {
    return this.event(step - 1)?.at ?? 0;
  }

  /** Names and times of the script's entries and moments that have fired. */
  get fired(): ClusterWorld['script']['fired'] {
    return this.newest.script.fired;
  }

  get last(): ClusterWorld {
    return this.newest;
  }

  *all(from = 0): Generator<SimEvent> {
    for (let event = this.event(from); event !== undefined; event = this.event(event.id + 1))
      yield event;
  }
}

/** What the first component that says it says of a run; null = none does. */
function oneOf<T>(parts: Parts, say: (part: SimPart) => T | undefined): T | null {
  for (const part of Object.values(parts)) {
    const said = say(part);
    if (said !== undefined) return said;
  }
  return null;
}

/** A run with the components that it has. */
export async function historyOf(input: RunInput, bounds: Bounds = BOUNDS): Promise<History> {
  return new History(input, await partsOf(input.scenario.cluster, input), null, bounds);
}

/**
 * The cuts of a run after something was done to its network, which now has these sides. Any change begins a new one: a
 * laboratory measures each by itself.
 */
function cutsAfter(
  before: readonly Cut[],
  sides: NetworkView['sides'],
  at: number,
): readonly Cut[] {
  const last = before.at(-1);
  const closed =
    last !== undefined && last.to === null ? [...before.slice(0, -1), { ...last, to: at }] : before;
  return sides.length === 0 ? closed : [...closed, { from: at, to: null, sides }];
}

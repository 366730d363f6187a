import type { ClusterWorld } from '../components/contract';
import type { Micros, SimEvent } from '../kernel/types';
import { bytesOf } from './bounds';

/** Events of a page. */
export const PAGE = 1_000;
/** Events between two checkpoints. A checkpoint is a reference, a seek re-runs at the most this many. */
const EVERY = 50;
/** Pages that keep the world before them when they are forgotten: no page is further from one than a 16th of the run. */
const ANCHORS = 32;
/** Pages on either side of the cursor that are not forgotten. */
const NEAR = 10;
/** Events of forgotten pages that are kept one by one: a view asks for the same few old ones with every frame. */
const RECALLED = 500;

interface Held {
  readonly events: SimEvent[];
  /** Checkpoints, ascending; the first is the world before the page. */
  readonly worlds: ClusterWorld[];
  /** The world behind its last event. */
  end: ClusterWorld;
}

interface Page {
  /** Time of its first event. */
  readonly from: Micros;
  /** The world before it; null = it is reached from an earlier one. */
  anchor: ClusterWorld | null;
  /** null = forgotten. */
  held: Held | null;
  /** What it takes while it is held. */
  bytes: number;
  usedAt: number;
}

/** Runs from a world up to a number of events. */
type Replay = (
  from: ClusterWorld,
  step: number,
  see: (event: SimEvent, world: ClusterWorld) => void,
) => void;

/**
 * The events of a run, and enough worlds to reach every instant again. A page that is forgotten is computed anew when
 * somebody reads it, so that forgetting costs time and changes no answer.
 */
export class Pages {
  length = 0;
  /** What its events would take if none were forgotten, by `bytesOf`. */
  bytes = 0;
  /** The step that is looked at. */
  cursor = 0;
  /** Bytes that may be held. */
  room = Number.POSITIVE_INFINITY;
  private pages: Page[] = [];
  private uses = 0;
  private readonly recalled = new Map<number, SimEvent>();

  constructor(
    private readonly start: ClusterWorld,
    /** Time between two looks at a crowded run; null = it is none. */
    private readonly looksEvery: Micros | null,
    private readonly replay: Replay,
  ) {}

  /** Takes over what another run has of the events before `end`, in which both are the same. */
  inherit(other: Pages, end: ClusterWorld): void {
    const whole = Math.floor(end.step / PAGE);
    const rest = end.step % PAGE;
    const part = rest === 0 ? null : other.open(whole);
    this.pages = other.pages.slice(0, Math.ceil(end.step / PAGE)).map((page) => ({ ...page }));
    const last = this.pages[whole];
    if (part !== null && last !== undefined) {
      const events = part.events.slice(0, rest);
      const worlds = part.worlds.filter(({ step }) => step <= end.step);
      last.held = { events, worlds, end };
      last.bytes = events.reduce((sum, event) => sum + bytesOf(event), 0);
    }
    this.length = end.step;
    this.bytes = this.pages.reduce((sum, { bytes }) => sum + bytes, 0);
    this.uses = other.uses;
    this.room = other.room;
    this.cursor = end.step;
  }

  /** An event has led from one world to another. */
  keep(event: SimEvent, before: ClusterWorld, after: ClusterWorld): void {
    if (this.length % PAGE === 0) {
      const { at: from } = event;
      this.pages.push({ from, anchor: before, held: blank(before), bytes: 0, usedAt: 0 });
    }
    const number = this.pages.length - 1;
    const bytes = bytesOf(event);
    this.write(this.open(number), event, after);
    this.page(number).bytes += bytes;
    this.bytes += bytes;
    this.length += 1;
  }

  /** Whether an event can be had without computing it again. */
  holds(id: number): boolean {
    return this.pages[Math.floor(id / PAGE)]?.held !== null;
  }

  event(id: number): SimEvent | undefined {
    if (!(id >= 0 && id < this.length)) return undefined;
    const isHeld = this.holds(id);
    const event =
      (isHeld ? null : this.recalled.get(id)) ?? this.open(Math.floor(id / PAGE)).events[id % PAGE];
    if (isHeld || event === undefined) return event;
    if (this.recalled.size >= RECALLED) this.recalled.clear();
    this.recalled.set(id, event);
    return event;
  }

  /** Has the page of an event at hand. */
  fetch(id: number): void {
    this.open(Math.floor(id / PAGE));
  }

  /** The newest checkpoint that is no later than after `step` events. */
  before(step: number): ClusterWorld {
    if (step <= 0) return this.start;
    const { worlds } = this.open(Math.floor(step / PAGE));
    return worlds.findLast((world) => world.step <= step) ?? this.start;
  }

  /** Number of events at or before `at`. */
  stepAt(at: Micros): number {
    const number = countUpTo(this.pages, ({ from }) => from <= at) - 1;
    if (number < 0) return 0;
    return number * PAGE + countUpTo(this.open(number).events, (event) => event.at <= at);
  }

  /** Lets go of the pages that were used longest ago, until the others have room; those at the cursor and the end stay. */
  forget(): void {
    if (this.bytes <= this.room) return;
    const { pages } = this;
    const stride = 2 ** Math.ceil(Math.log2(Math.max(1, pages.length / ANCHORS)));
    const held = pages.filter((page, number) => {
      if (number % stride !== 0) page.anchor = null;
      const isNear = Math.abs(number - this.cursor / PAGE) <= NEAR || number >= pages.length - NEAR;
      return page.held !== null && !isNear;
    });
    let bytes = 0;
    for (const page of held.sort((a, b) => b.usedAt - a.usedAt)) {
      bytes += page.bytes;
      if (bytes > this.room) page.held = null;
    }
  }

  private page(number: number): Page {
    const page = this.pages[number];
    if (page === undefined) throw new RangeError(`the run has no page ${number}`);
    return page;
  }

  private open(number: number): Held {
    const page = this.page(number);
    this.uses += 1;
    page.usedAt = this.uses;
    if (page.held !== null) return page.held;
    // The first page is always an anchor.
    const start = page.anchor ?? this.open(number - 1).end;
    const held = blank(start);
    this.replay(start, start.step + PAGE, (event, world) => this.write(held, event, world));
    this.forget();
    page.held = held;
    return held;
  }

  /** The many entities of a crowded run make a checkpoint large: there one stands at each look, where most seeks end. */
  private write(held: Held, event: SimEvent, after: ClusterWorld): void {
    const { worlds, end: before } = held;
    const since = after.step - (worlds.at(-1)?.step ?? 0);
    const { looksEvery } = this;
    if (looksEvery === null) {
      if (since >= EVERY) worlds.push(after);
    } else if (since > 1 && Math.ceil(before.at / looksEvery) < Math.ceil(after.at / looksEvery)) {
      // An event at a look's own instant is part of it.
      worlds.push(before);
    }
    held.events.push(event);
    held.end = after;
  }
}

function blank(start: ClusterWorld): Held {
  return { events: [], worlds: [start], end: start };
}

/** How many of a list's first satisfy a test that none of the later ones does. */
function countUpTo<T>(list: readonly T[], holds: (item: T) => boolean): number {
  let [low, high] = [0, list.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(list[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}

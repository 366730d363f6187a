import type { BandView, Cut, EventShape, EventView, TimelineView } from '../components/contract';
import { memberName } from '../components/etcd/members';
import type { Micros, SimEvent } from '../kernel/types';
import { PAGE } from './pages';
import { viewEvent } from './viewEvent';

/** Of a longer run only what a viewer steps to is told: nobody picks one heartbeat of so many. */
const ALL_TOLD = 60_000;

/** What of a run is told. */
interface Told {
  readonly length: number;
  readonly endAt: number;
  readonly looksEvery: number | null;
  readonly cuts: TimelineView['cuts'];
  event(id: number): SimEvent | undefined;
  all(from: number): Iterable<SimEvent>;
  timeOf(step: number): Micros;
}

type Reign = Omit<BandView, 'side'>;

/** What is told of a run that is too eventful, wherever the cursor is. */
const LANDMARKS: readonly EventShape[] = ['user', 'role', 'error'];
/** Events of a long run that are told from its start to its end. */
const TOLD_OF_LONG = 5_000;
/** Beyond these, pages before and behind the cursor's of which everything is told. */
const DETAILED = { before: 3, behind: 6 };

/**
 * The whole run at a glance, for as long as the run grows: every event is looked at once, and runs with the same
 * past share what was said of it.
 */
export class GrowingTimeline {
  private events: readonly EventView[] = [];
  private readonly ended: Reign[] = [];
  private readonly reigning = new Map<string, Reign>();
  private lookedAt = 0;
  private isBrief = false;
  /** `events` has only landmarks; the rest is told around the cursor. */
  private isSketch = false;
  private page = 0;
  private near: readonly EventView[] = [];
  private nearIds: readonly [from: number, to: number] = [0, 0];

  /** What was said of the first `step` events of a run, which are those before `at`. */
  until(step: number, at: Micros): GrowingTimeline {
    const same = new GrowingTimeline();
    same.lookedAt = Math.min(step, this.lookedAt);
    same.isBrief = this.isBrief;
    same.isSketch = this.isSketch;
    same.page = Math.floor(step / PAGE);
    same.events = this.events.filter(({ id }) => id < same.lookedAt);
    for (const reign of asKnownBefore([...this.ended, ...this.reigning.values()], at))
      if (reign.to === null) same.reigning.set(reign.member, reign);
      else same.ended.push(reign);
    return same;
  }

  of(history: Told): TimelineView {
    this.read(history);
    const { cuts, endAt } = history;
    const bands = [...this.ended, ...this.reigning.values()].map((reign) => ({
      ...reign,
      side: sideOf(cuts, reign.member, reign.to ?? endAt),
    }));
    bands.sort((a, b) => a.from - b.from || (a.member < b.member ? -1 : 1));
    const whole = { start: 0, end: endAt, events: this.events, bands, cuts };
    return this.isSketch ? { ...whole, ...this.around(history) } : whole;
  }

  /** The cursor stands behind `step` events. Returns whether something else is told now. */
  lookAt(step: number): boolean {
    const before = this.page;
    this.page = Math.floor(step / PAGE);
    return this.isSketch && this.page !== before;
  }

  /** The run is long: it reads what is new, and from now on does not grow with the run. */
  shorten(history: Told): void {
    this.read(history);
    this.isBrief = true;
    this.events = this.events.filter(({ visible }) => visible);
    if (this.events.length <= TOLD_OF_LONG) return;
    this.isSketch = true;
    const landmarks = this.events.filter(({ shape }) => LANDMARKS.includes(shape));
    const every = Math.ceil((2 * landmarks.length) / TOLD_OF_LONG);
    this.events = landmarks.filter(({ shape }, i) => shape === 'user' || i % every === 0);
  }

  private read(history: Told): void {
    // Nobody picks one of the many thousands of messages of a crowded run.
    this.isBrief ||= history.looksEvery !== null;
    const told: EventView[] = [];
    for (const event of history.all(this.lookedAt)) {
      const seen = viewEvent(event);
      const isTold = seen.visible
        ? !this.isSketch || LANDMARKS.includes(seen.shape)
        : !this.isBrief;
      if (isTold) told.push(seen);
      this.note(event);
    }
    this.lookedAt = history.length;
    if (told.length > 0) this.events = [...this.events, ...told];
    if (!this.isBrief && this.events.length > ALL_TOLD) {
      this.isBrief = true;
      this.events = this.events.filter(({ visible }) => visible);
    }
  }

  private around(history: Told): Pick<TimelineView, 'events' | 'detailed'> {
    const from = Math.max(0, this.page - DETAILED.before) * PAGE;
    const to = Math.min((this.page + 1 + DETAILED.behind) * PAGE, history.length);
    // Playing, it slides: only what comes into it is read.
    const [keptFrom, keptTo] = this.nearIds;
    const isKept = keptFrom <= from && from <= keptTo;
    const near = isKept ? this.near.filter(({ id }) => id >= from && id < to) : [];
    for (let id = isKept ? keptTo : from; id < to; id += 1) {
      const event = history.event(id);
      const seen = event && viewEvent(event);
      if (seen?.visible) near.push(seen);
    }
    [this.near, this.nearIds] = [near, [from, to]];
    const { events } = this;
    return {
      events: [
        ...events.filter(({ id }) => id < from),
        ...near,
        ...events.filter(({ id }) => id >= to),
      ],
      detailed: {
        from: from === 0 ? 0 : history.timeOf(from),
        to: to === history.length ? history.endAt : history.timeOf(to),
      },
    };
  }

  /** Who begins to lead with an event, and who leads no more. */
  private note(event: SimEvent): void {
    const { at: from, notes } = event;
    for (const { reason, about, data } of notes) {
      if (reason !== 'role') continue;
      this.end(about, from);
      if (data.to === 'leader')
        this.reigning.set(about, { member: about, term: Number(data.term), from, to: null });
    }
    const stopped = stoppedMember(event);
    if (stopped !== null) this.end(stopped, from);
  }

  private end(member: string, to: number): void {
    const reign = this.reigning.get(member);
    if (reign === undefined) return;
    this.reigning.delete(member);
    this.ended.push({ ...reign, to });
  }
}

function stoppedMember(event: SimEvent): string | null {
  const { signal } = event.body as { signal?: string };
  const isKilled = event.body.type === 'STOP' && signal !== 'TERM';
  const hasEnded = event.notes.some(({ reason }) => reason === 'exited' || reason === 'wiped');
  return isKilled || hasEnded ? memberName(event.to) : null;
}

/** The side a leader was on when its reign ended, if a cut was on at some time of it. */
function sideOf(cuts: TimelineView['cuts'], member: string, at: number): string {
  const cut = cuts.findLast(
    ({ from, to }) => from < at && (to === null || to >= at || at - to < 1_000_000),
  );
  return cut?.sides.find(({ members }) => members.includes(member))?.letter ?? '';
}

/** Stretches of time as they were known before an instant: without the later ones, and not yet ended. */
export function asKnownBefore<T extends Pick<Cut, 'from' | 'to'>>(
  all: readonly T[],
  at: Micros,
): T[] {
  return all
    .filter(({ from }) => from < at)
    .map((one) => (one.to !== null && one.to >= at ? { ...one, to: null } : one));
}

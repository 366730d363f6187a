import type { BandView, EventView, TimelineView } from '../components/contract';
import { memberName } from '../components/etcd/members';
import { viewEvent } from '../components/observe';
import type { SimEvent } from '../kernel/types';

/** Of a longer run only what a viewer steps to is told: nobody picks one heartbeat of so many. */
const ALL_TOLD = 60_000;

/** What of a run is told. */
interface Told {
  readonly length: number;
  readonly endAt: number;
  readonly looksEvery: number | null;
  readonly cuts: TimelineView['cuts'];
  event(id: number): SimEvent | undefined;
}

type Reign = Omit<BandView, 'side'>;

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

  /** What was said of the first `step` events of a run. */
  until(step: number, events: readonly SimEvent[]): GrowingTimeline {
    const same = new GrowingTimeline();
    same.lookedAt = Math.min(step, this.lookedAt);
    same.isBrief = this.isBrief;
    same.events = this.events.filter(({ id }) => id < same.lookedAt);
    for (const event of events.slice(0, same.lookedAt)) same.note(event);
    return same;
  }

  of(history: Told): TimelineView {
    const { cuts, endAt } = history;
    // Nobody picks one of the many thousands of messages of a crowded run.
    this.isBrief ||= history.looksEvery !== null;
    const told: EventView[] = [];
    for (; this.lookedAt < history.length; this.lookedAt += 1) {
      const event = history.event(this.lookedAt);
      if (event === undefined) break;
      const seen = viewEvent(event);
      if (seen.visible || !this.isBrief) told.push(seen);
      this.note(event);
    }
    if (told.length > 0) this.events = [...this.events, ...told];
    if (!this.isBrief && this.events.length > ALL_TOLD) {
      this.isBrief = true;
      this.events = this.events.filter(({ visible }) => visible);
    }
    const bands = [...this.ended, ...this.reigning.values()].map((reign) => ({
      ...reign,
      side: sideOf(cuts, reign.member, reign.to ?? endAt),
    }));
    bands.sort((a, b) => a.from - b.from || (a.member < b.member ? -1 : 1));
    return { start: 0, end: endAt, events: this.events, bands, cuts };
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

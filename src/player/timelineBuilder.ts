/** Builds a run's timeline view incrementally. */

import type { Micros, SimEvent } from '../sim/base/kernel/types';
import type {
  EventShape,
  EventView,
  PartitionInterval,
  TimelineView,
} from '../sim/kube/contract/contract';
import { EVENTS_PER_PAGE } from './eventPages';
import { toEventView } from './eventView';

/**
 * With more events than this, only visible ones are listed; no viewer picks one heartbeat among so
 * many.
 */
const MAX_UNFILTERED_EVENTS = 60_000;

/** The parts of a run that the timeline reads. */
interface TimelineSource {
  readonly length: number;
  readonly endAt: number;
  readonly sampleInterval: number | null;
  event(id: number): SimEvent | undefined;
  isInMemory(id: number): boolean;
  iterateEvents(from: number): Iterable<SimEvent>;
  getTimeAfterEvents(eventCount: number): Micros;
}

/** The events that a very busy run lists regardless of the cursor. */
const LANDMARK_SHAPES: readonly EventShape[] = ['user', 'role', 'error'];
/** The most events that a long run lists from start to end. */
const MAX_LONG_RUN_EVENTS = 5_000;
/**
 * Beyond that limit, the number of pages before and after the cursor's page that are listed in
 * full.
 */
const DETAILED_PAGES = { before: 3, after: 6 };

/**
 * Builds the timeline while a run grows. Each event is read once, and branches share the results
 * for their common prefix.
 */
export class TimelineBuilder {
  private events: readonly EventView[] = [];
  private scannedEvents = 0;
  private isVisibleOnly = false;
  /** `events` holds only landmarks; other events are listed only around the cursor. */
  private isLandmarksOnly = false;
  private page = 0;
  private nearbyEvents: readonly EventView[] = [];
  private nearbyRange: readonly [from: number, to: number] = [0, 0];

  /** Returns a copy with the first `eventCount` events. */
  copyPrefix(eventCount: number): TimelineBuilder {
    const copy = new TimelineBuilder();
    copy.scannedEvents = Math.min(eventCount, this.scannedEvents);
    copy.isVisibleOnly = this.isVisibleOnly;
    copy.isLandmarksOnly = this.isLandmarksOnly;
    copy.page = Math.floor(eventCount / EVENTS_PER_PAGE);
    copy.events = this.events.slice(0, this.events.findLastIndex(({ id }) => id < eventCount) + 1);
    return copy;
  }

  build(history: TimelineSource): TimelineView {
    this.scan(history);
    const timeline = { start: 0, end: history.endAt, events: this.events };
    return this.isLandmarksOnly
      ? { ...timeline, ...this.addDetailAroundCursor(history) }
      : timeline;
  }

  /** Moves the cursor to after `eventCount` events. Returns whether that changes the timeline. */
  setCursor(eventCount: number): boolean {
    const before = this.page;
    this.page = Math.floor(eventCount / EVENTS_PER_PAGE);
    return this.isLandmarksOnly && this.page !== before;
  }

  /** Returns an event of the nearest discarded page that should be listed in full, or null. */
  findMissingDetail(history: TimelineSource): number | null {
    if (!this.isLandmarksOnly) return null;
    const [first, end] = this.getDetailedPages(history);
    if (end <= this.page + DETAILED_PAGES.after && end * EVENTS_PER_PAGE < history.length)
      return end * EVENTS_PER_PAGE;
    return first > Math.max(0, this.page - DETAILED_PAGES.before)
      ? (first - 1) * EVENTS_PER_PAGE
      : null;
  }

  /** Returns the range of pages around the cursor's that can be listed without recomputing any. */
  private getDetailedPages(history: TimelineSource): readonly [first: number, end: number] {
    const { page } = this;
    const minPage = Math.max(0, page - DETAILED_PAGES.before);
    let first = page;
    while (first > minPage && history.isInMemory((first - 1) * EVENTS_PER_PAGE)) first -= 1;
    let end = page + 1;
    while (end <= page + DETAILED_PAGES.after && history.isInMemory(end * EVENTS_PER_PAGE))
      end += 1;
    return [first, end];
  }

  /**
   * For a long run: reads new events and drops detail, so that the timeline stops growing with the
   * run.
   */
  compact(history: TimelineSource): void {
    this.scan(history);
    this.isVisibleOnly = true;
    this.events = this.events.filter(({ visible }) => visible);
    if (this.events.length <= MAX_LONG_RUN_EVENTS) return;
    this.isLandmarksOnly = true;
    const landmarks = this.events.filter(({ shape }) => LANDMARK_SHAPES.includes(shape));
    const stride = Math.ceil((2 * landmarks.length) / MAX_LONG_RUN_EVENTS);
    this.events = landmarks.filter(({ shape }, i) => shape === 'user' || i % stride === 0);
  }

  private scan(history: TimelineSource): void {
    // No viewer picks one of the thousands of messages in a high-volume run.
    this.isVisibleOnly ||= history.sampleInterval !== null;
    const added: EventView[] = [];
    for (const event of history.iterateEvents(this.scannedEvents)) {
      const view = toEventView(event);
      const isIncluded = view.visible
        ? !this.isLandmarksOnly || LANDMARK_SHAPES.includes(view.shape)
        : !this.isVisibleOnly;
      if (isIncluded) added.push(view);
    }
    this.scannedEvents = history.length;
    if (added.length > 0) this.events = this.events.concat(added);
    if (!this.isVisibleOnly && this.events.length > MAX_UNFILTERED_EVENTS) {
      this.isVisibleOnly = true;
      this.events = this.events.filter(({ visible }) => visible);
    }
  }

  private addDetailAroundCursor(
    history: TimelineSource,
  ): Pick<TimelineView, 'events' | 'detailed'> {
    const [firstPage, endPage] = this.getDetailedPages(history);
    const from = firstPage * EVENTS_PER_PAGE;
    const to = Math.min(endPage * EVENTS_PER_PAGE, history.length);
    // During playback the window slides, so only newly included events are read.
    const [keptFrom, keptTo] = this.nearbyRange;
    const isKept = keptFrom <= from && from <= keptTo;
    const near = isKept ? this.nearbyEvents.filter(({ id }) => id >= from && id < to) : [];
    for (let id = isKept ? keptTo : from; id < to; id += 1) {
      const event = history.event(id);
      const view = event && toEventView(event);
      if (view?.visible) near.push(view);
    }
    [this.nearbyEvents, this.nearbyRange] = [near, [from, to]];
    const { events } = this;
    return {
      events: [
        ...events.filter(({ id }) => id < from),
        ...near,
        ...events.filter(({ id }) => id >= to),
      ],
      detailed: {
        from: from === 0 ? 0 : history.getTimeAfterEvents(from + 1),
        to: to === history.length ? history.endAt : history.getTimeAfterEvents(to),
      },
    };
  }
}

/**
 * Returns intervals as they were known before a time: later ones are dropped, and later ends are
 * unset.
 */
export function truncateIntervals<T extends Pick<PartitionInterval, 'from' | 'to'>>(
  intervals: readonly T[],
  at: Micros,
): T[] {
  return intervals
    .filter(({ from }) => from < at)
    .map((interval) =>
      interval.to !== null && interval.to >= at ? { ...interval, to: null } : interval,
    );
}

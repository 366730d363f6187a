import type { EventView } from '../components/contract';
import type { FlightView } from '../components/network/types';
import { drawsMessages, pastFlight } from '../components/observe';
import type { ViewObject } from '../components/viewObject';
import type { History } from './history';
import type { Cursor } from './openRun';
import { type Course, type Paced, paced, standing } from './paced';
import { byPoints, placed } from './scene';

/**
 * A run watched event by event: whatever the timeline shows gets the time on screen that it has in a lesson, and what
 * lies between passes quickly. Paced a stretch at a time, so that a long run is watched as soon as a short one.
 */
export class EventPace {
  private course: Course | null;
  private paced: Paced = { times: [], flights: [], total: 0, isStill: true };
  /** Milliseconds on screen since the stretch began. */
  private millis = 0;

  constructor(
    private readonly history: History,
    private from: Cursor,
  ) {
    this.course = this.begin(from);
  }

  /** Goes on by milliseconds on screen; where the run has not been computed, it waits. */
  pass(millis: number): void {
    this.millis += millis;
    while (this.course === null || this.millis >= this.paced.total) {
      const left = this.course === null ? 0 : this.millis - this.paced.total;
      this.from = this.course?.points.at(-1) ?? this.from;
      this.course = this.begin(this.from);
      this.millis = left;
      if (this.course === null) return;
    }
  }

  /** Where the run stands: a true instant, also between two events. */
  get cursor(): Cursor {
    const { course, history } = this;
    if (course === null) return this.from;
    const { at, behind } = standing(course, this.paced, this.millis);
    const here = course.points[behind] ?? this.from;
    const next = course.points[behind + 1] ?? here;
    // What nobody sees on the timeline, such as heartbeats, happens at its own time.
    return { at, step: Math.max(here.step, Math.min(history.stepAt(at), next.step - 1)) };
  }

  /** Puts messages where they are on screen: all that matter take long enough to be followed. */
  move(objects: Map<string, ViewObject>): void {
    const { course } = this;
    if (course === null) return;
    const followed = new Set(course.flights.map(({ view }) => nameOf(view)));
    for (const [key, object] of objects)
      if (object.kind === 'flight' && followed.has(nameOf(object))) objects.delete(key);
    const { flying } = standing(course, this.paced, this.millis);
    const endOf = new Map(
      course.flights.map(({ view }, i) => [view.id, this.paced.flights[i]?.to]),
    );
    for (const flight of flying)
      if (flight.dropped === null || this.millis < (endOf.get(flight.id) ?? 0) + CROSS)
        objects.set(flight.id, flight);
  }

  private begin(from: Cursor): Course | null {
    const course = stretchFrom(this.history, from);
    if (course !== null) this.paced = paced(course, null);
    return course;
  }
}

/** How long one sees on screen where a message has ended, in milliseconds. */
const CROSS = 800;

/** On its way a message has another id than behind it. */
function nameOf({ from, to, type, label, sentAt }: FlightView): string {
  return `${from} ${to} ${type} ${label} ${sentAt}`;
}

/** Events that are paced at once. */
const STRETCH = 40;

interface Told {
  readonly event: EventView;
  /** The message that has brought it, if one sees messages; null = none has. */
  readonly flight: FlightView | null;
}

/** What the timeline shows from an instant on; null = nothing more has been computed. */
function stretchFrom(history: History, from: Cursor): Course | null {
  const { computedUntil, isComplete, endAt, length } = history;
  const isDrawn = drawsMessages(history);
  const told = history.timeline.events
    .filter(({ id, at, visible }) => visible && id >= from.step && at <= computedUntil)
    // Those behind the end tell what is under way there.
    .slice(0, 2 * STRETCH)
    .map((event): Told => {
      const past = isDrawn ? history.event(event.id) : undefined;
      return { event, flight: past === undefined ? null : pastFlight(past) };
    });
  const to =
    endOf(told) ??
    (isComplete
      ? { at: endAt, step: length }
      : { at: computedUntil, step: history.stepAt(computedUntil) });
  if (to.at < from.at || (to.at === from.at && to.step <= from.step)) return null;
  const flights = told.flatMap(({ flight }) =>
    flight === null || flight.sentAt >= to.at ? [] : [placed(history, flight, from, to, true)],
  );
  const moments = told
    .filter(
      ({ event, flight }) => event.id < to.step && (flight === null || event.shape === 'role'),
    )
    .map(({ event: { at, id } }) => ({ at, step: id + 1 }));
  return { ...byPoints(from, to, flights, [from, ...moments]), wait: null, lasts: null };
}

/** Behind an event, and if possible while no message is on its way; null = nothing happens any more. */
function endOf(told: readonly Told[]): Cursor | null {
  const events = told.slice(0, STRETCH).map(({ event }) => event);
  const isQuiet = ({ id, at }: EventView) =>
    told.every(({ event, flight }) => event.id <= id || flight === null || flight.sentAt >= at);
  const last = events.findLast(isQuiet) ?? events.at(-1);
  return last === undefined ? null : { at: last.at, step: last.id + 1 };
}

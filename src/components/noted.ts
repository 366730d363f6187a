import type { Note, SimEvent } from '../kernel/types';
import type { ChartView, Moment, Past } from './contract';

/** Finds the newest event that tells something about somebody, without walking through the whole run. */

/**
 * An index of a run's events, each added once. It catches up whenever it is asked for: a run grows, and one that is
 * followed does so even after it was complete. It has at least the events before any moment that is asked about,
 * and all that are computed for whoever says `isWhole`.
 */
export function runIndex<I>(
  empty: () => I,
  add: (index: I, event: SimEvent) => void,
): (history: Read, isWhole?: true) => I {
  const known = new WeakMap<object, { readonly index: I; length: number }>();
  const keptOf = (history: Read) => {
    const kept = known.get(history) ?? { index: empty(), length: 0 };
    known.set(history, kept);
    return kept;
  };
  const follow: Follower = (history, event) => {
    const kept = keptOf(history);
    if (kept.length !== event.id) return;
    add(kept.index, event);
    kept.length += 1;
  };
  return (history, isWhole) => {
    const kept = keptOf(history);
    const next = () => history.inTurn(kept.length, isWhole);
    inUse.add(follow);
    for (let event = next(); event !== undefined; event = next())
      if (history.isLong) for (const one of inUse) one(history, event);
      else follow(history, event);
    return kept.index;
  };
}

type Read = Pick<Past, 'inTurn' | 'isLong'>;
type Follower = (history: Read, event: SimEvent) => void;

/** Indexes that were ever asked for. To read a long run is to compute it again, so they do that together. */
const inUse = new Set<Follower>();

/** The events of a rare kind before a moment, ascending. */
export function eventsThat(isOne: (event: SimEvent) => boolean) {
  const allIn = runIndex(
    (): SimEvent[] => [],
    (all, event) => isOne(event) && all.push(event),
  );
  return ({ history, step }: Pick<Moment, 'history' | 'step'>) =>
    allIn(history).filter(({ id }) => id < step);
}

/** Ids of events by what their notes say and about whom, ascending. */
const indexOf = runIndex(
  () => new Map<string, number[]>(),
  (index, { id, notes }) => {
    for (const { reason, about } of notes) {
      const key = `${reason} ${about}`;
      const ids = index.get(key);
      if (ids === undefined) index.set(key, [id]);
      else if (ids.at(-1) !== id) ids.push(id);
    }
  },
);

/** Id of the last of the first `step` events with a note of that reason about somebody; null = there is none. */
export function lastNoted(
  history: Past,
  step: number,
  reason: string,
  about: string,
  /** Which of these notes is meant; absent = any. */
  isMeant: (note: Note) => boolean = () => true,
): number | null {
  const isNote = (note: Note) => note.reason === reason && note.about === about && isMeant(note);
  return (
    indexOf(history)
      .get(`${reason} ${about}`)
      ?.findLast((id) => id < step && history.event(id)?.notes.some(isNote) === true) ?? null
  );
}

/** The newest transition of somebody's statechart, as its notes tell it. */
export function lastTransition(history: Past, step: number, about: string): ChartView['last'] {
  const id = lastNoted(history, step, 'transition', about);
  const event = id === null ? undefined : history.event(id);
  const note = event?.notes.findLast(({ reason }) => reason === 'transition');
  if (event === undefined || note === undefined) return null;
  return {
    transition: String(note.data.taken),
    event: event.id,
    at: event.at,
    because: String(note.data.because),
  };
}

import type { Answers, Moment } from '../components/contract';
import type { FlightView } from '../components/network/types';
import { observe, pastFlight } from '../components/observe';
import type { ViewObject } from '../components/viewObject';
import type { FlightPattern, LessonStep, MomentRef } from '../scenario/types';
import type { History } from './history';
import { LONGEST_FLIGHT, resolveFacts, resolveMoment } from './lesson';
import type { Course } from './paced';
import { changes } from './patch';
import type { Place } from './runs';
import type { Scene, SceneFlight, ScenePoint } from './types';

/**
 * What a step of a lesson shows: a window of the run, the messages that it follows through it, and the instants at
 * which something that matters happens. How long each of them stands on screen is `paced.ts`' business.
 */

export interface Instant {
  readonly at: number;
  /** Events delivered by then. */
  readonly step: number;
}

/** null = the lesson has no such scene, or its moments did not come in this run. */
export function sceneOf(
  { history, branchOf }: Place,
  index: number,
  components: readonly Answers[],
): Scene | null {
  const { lesson, glides } = history.input.scenario;
  const step = lesson[index];
  if (step === undefined || step.scene === null) return null;
  const to = resolveMoment(history, step.stop);
  const from = beginningOf(history, lesson, index);
  if (to === null || from === null) return null;
  const facts = resolveFacts(history, branchOf, step.facts);
  const named = (text: string | null) =>
    text?.replace(/^\{(\w+)\}$/, (whole, name: string) => {
      const fact = facts[name];
      return fact?.kind === 'member' ? fact.name : fact?.kind === 'text' ? fact.value : whole;
    }) ?? null;
  const patterns = step.scene.fly.map((one) => ({
    ...one,
    from: named(one.from),
    to: named(one.to),
  }));
  const before = lesson[index - 1]?.scene?.fly ?? [];
  const flights = flightsIn(history, from, to, patterns).map((view) =>
    placed(
      history,
      view,
      from,
      to,
      before.some((pattern) => fits(view, pattern)),
    ),
  );
  const moments = step.scene.clauses.map(({ when }) =>
    when === null ? null : resolveMoment(history, when),
  );
  const inside = moments.map((moment) => (moment === null ? from : clamped(moment, from, to)));
  const passed = step.scene.through.flatMap((ref) => resolveMoment(history, ref) ?? []);
  const stops = [...inside, ...passed.map((moment) => clamped(moment, from, to)), to];
  const { points, clauses, ...rest } = byPoints(from, to, flights, stops);
  return {
    ...rest,
    clauses: clauses.slice(0, inside.length),
    ...(glides && { glides: clauses.filter((point) => point > 0) }),
    points: withObjects(history, points, components),
    moments: moments.map((moment) => moment?.at ?? null),
    wait: step.scene.wait,
    lasts: step.scene.lasts,
  };
}

/** Everything by the points between which it happens. */
export function byPoints(
  from: Instant,
  to: Instant,
  flights: readonly Placed[],
  moments: readonly Instant[],
): Pick<Course, 'points' | 'flights' | 'clauses'> {
  const ends = flights.flatMap(({ start, end }) => [start, end]);
  const points = ascending([from, to, ...ends, ...moments]);
  const indexOf = (instant: Instant) => points.findIndex((one) => isSame(one, instant));
  return {
    points,
    flights: flights.map(
      ({ start, end, ...flight }): SceneFlight => ({
        ...flight,
        start: indexOf(start),
        end: indexOf(end),
      }),
    ),
    clauses: moments.map(indexOf),
  };
}

function beginningOf(
  history: History,
  lesson: readonly LessonStep[],
  index: number,
): Instant | null {
  const given: MomentRef | undefined =
    lesson[index]?.scene?.from ?? lesson[index - 1]?.stop ?? lesson[index]?.stop;
  return given === undefined ? null : resolveMoment(history, given);
}

export function flightsIn(
  history: History,
  from: Instant,
  to: Instant,
  patterns: readonly FlightPattern[],
): FlightView[] {
  if (patterns.length === 0) return [];
  const found: FlightView[] = [];
  for (let id = from.step; id < history.length; id += 1) {
    const event = history.event(id);
    if (event === undefined || event.at > to.at + LONGEST_FLIGHT) break;
    const view = event.kind === 'message' || event.kind === 'dropped' ? pastFlight(event) : null;
    // Some take no time at all, and have arrived in the very instant in which the window ends.
    if (view !== null && (view.sentAt < to.at || id < to.step)) found.push(view);
  }
  const inOrder = found.sort((a, b) => a.sentAt - b.sentAt);
  const wanted = new Set(
    patterns.flatMap((pattern) => {
      const fitting = inOrder.filter((view) => fits(view, pattern));
      const isUnderWay = ({ sentAt }: FlightView) => sentAt < from.at;
      return [...fitting.filter((view) => !isUnderWay(view)), ...fitting.filter(isUnderWay)].slice(
        0,
        pattern.first ?? undefined,
      );
    }),
  );
  return inOrder.filter((view) => wanted.has(view));
}

function fits(view: FlightView, { type, from, to, label }: FlightPattern): boolean {
  const isAt = (id: string, name: string | null) =>
    name === null || name.startsWith('{') || id === name || id.endsWith(`/${name}`);
  return (
    view.type === type &&
    isAt(view.from, from) &&
    isAt(view.to, to) &&
    (label === null || view.label === label)
  );
}

interface Placed extends Pick<SceneFlight, 'view' | 'left' | 'reached'> {
  readonly start: Instant;
  readonly end: Instant;
}

/** A message that was under way already starts at its sender, unless the step before has shown it. */
export function placed(
  history: History,
  view: FlightView,
  from: Instant,
  to: Instant,
  wasShown: boolean,
): Placed {
  const span = Math.max(1, view.dueAt - view.sentAt);
  const share = (at: number) => Math.min(1, Math.max(0, (at - view.sentAt) / span));
  const sent = history.event(view.cause);
  const start =
    view.sentAt < from.at
      ? from
      : {
          at: view.sentAt,
          step: sent?.at === view.sentAt ? sent.id + 1 : history.stepAt(view.sentAt),
        };
  const id = Number(view.id.slice('flight/d'.length));
  const endsAt = view.dropped?.at ?? view.dueAt;
  const isOver = id < to.step;
  return {
    view,
    start: clamped(start, from, to),
    end: isOver ? { at: endsAt, step: id + 1 } : to,
    left: wasShown && view.sentAt < from.at ? share(from.at) : 0,
    reached: isOver ? (view.dropped?.fraction ?? 1) : share(to.at),
  };
}

function clamped(instant: Instant, from: Instant, to: Instant): Instant {
  if (isBefore(instant, from)) return from;
  return isBefore(to, instant) ? to : instant;
}

function isBefore(one: Instant, other: Instant): boolean {
  return one.step === other.step ? one.at < other.at : one.step < other.step;
}

function isSame(one: Instant, other: Instant): boolean {
  return one.at === other.at && one.step === other.step;
}

/** Many share a microsecond: what was delivered by then tells them apart. */
function ascending(instants: readonly Instant[]): Instant[] {
  const sorted = [...instants].sort((a, b) => a.step - b.step || a.at - b.at);
  return sorted.filter((one, i) => i === 0 || !isSame(one, sorted[i - 1] ?? one));
}

/** The first with all objects, each other one with what has changed. Messages on their way are drawn from `flights`. */
export function withObjects(
  history: History,
  points: readonly Instant[],
  components: readonly Answers[],
): ScenePoint[] {
  const sceneryAt = sceneryOf(history, history.input.scenario.figure ?? '', components);
  let before = new Map<string, ViewObject>();
  return points.map(({ at, step }) => {
    const world = history.worldAt(step);
    const seen = observe(world, at, (id) => history.event(id), history.watched);
    for (const [key, { kind }] of seen) if (kind === 'flight') seen.delete(key);
    for (const [key, object] of sceneryAt({ history, world, at, step })) seen.set(key, object);
    const changed = changes(before, seen);
    before = seen;
    return { at, step, changed };
  });
}

/** What a figure draws besides the objects of a frame. */
export function sceneryOf(history: History, figure: string, components: readonly Answers[]) {
  const since = beginningOf(history, history.input.scenario.lesson, 0)?.step ?? 0;
  // The list has a kind of object for everything that a component shows.
  return (moment: Moment) =>
    components.flatMap(({ scenery }) => [...(scenery?.(moment, { figure, since }) ?? [])]) as [
      string,
      ViewObject,
    ][];
}

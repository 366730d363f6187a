import type { FlightView } from '../components/network/types';
import type { ViewObject } from '../components/viewObject';
import { patched } from './patch';
import type { Scene, SceneFlight, ScenePoint } from './types';

/**
 * A scene in screen time. The run decides the order, and the eye how long each thing takes: an election of 25 ms is
 * watched for three seconds, a silence of minutes for half a second. Every stop is a true instant; in between only the
 * order is. Screen times are milliseconds from the moment at which the step appears.
 */
export interface Paced {
  /** When each point of the scene is reached. */
  readonly times: readonly number[];
  /** When each flight leaves and arrives; never faster than the eye. */
  readonly flights: readonly { readonly from: number; readonly to: number }[];
  readonly total: number;
  /** Nothing moves and no word waits: the picture is there at once. */
  readonly isStill: boolean;
}

/** Milliseconds that a thing needs to be seen. Tried on films of real runs. */
const FLIGHT = 700;
const LABELLED = 900;
const SHORTEST_FLIGHT = 250;
const BETWEEN_LANDINGS = 250;
const BETWEEN_MOMENTS = 500;
const GLIDE = 900;
const FOLDED = 600;
const LAST_PICTURE = 800;
const SHORTEST_SCENE = 2_000;
/** What is held back at its end leaves later, so that it does not crawl. */
const SLOWEST = 1.35;

/** A new sentence is read first; after an answer one looks already. */
export const LEAD = { sentence: 1_200, answer: 600 } as const;

/** What of a scene takes time. */
export interface Course extends Pick<Scene, 'flights' | 'clauses' | 'wait' | 'lasts' | 'glides'> {
  readonly points: readonly Pick<ScenePoint, 'at' | 'step'>[];
}

/**
 * `reading` = how long the picture stands before anything moves; null = this is a part of a longer way: nothing stands
 * before it or behind it, and however short it is, it is not stretched.
 */
export function paced(scene: Course, reading: number | null): Paced {
  const { points, flights, clauses } = scene;
  const last = points.length - 1;
  const [lead, rest, least] =
    reading === null ? [0, 0, 0] : [reading, LAST_PICTURE, SHORTEST_SCENE];
  const isStill =
    reading !== null &&
    flights.length === 0 &&
    clauses.every((point) => point === 0) &&
    scene.wait === null;
  if (isStill) return { times: points.map(() => 0), flights: [], total: 0, isStill };
  const bounds = boundsOf(scene);
  const silences = silencesOf(scene);
  const times: number[] = [];
  for (let point = 0; point <= last; point += 1) {
    const earliest = point === 0 ? lead : (times[point - 1] ?? 0) + (silences[point] ?? 0);
    times.push(
      bounds
        .filter(({ to }) => to === point)
        .reduce((time, { from, millis }) => Math.max(time, (times[from] ?? 0) + millis), earliest),
    );
  }
  const end = times[last] ?? 0;
  // What is over too soon is stretched evenly behind the time to read.
  const stretch = Math.max(
    1,
    (least - lead) / Math.max(1, end - lead + rest),
    (scene.lasts ?? 0) / 1_000 / Math.max(1, end - lead),
  );
  const at = (time: number) => lead + (time - lead) * stretch;
  return {
    times: times.map(at),
    flights: flights.map((flight) => {
      const [from, to] = ownTimes(flight, times);
      return { from: at(from), to: at(to) };
    }),
    total: Math.max(least, at(end) + rest),
    isStill,
  };
}

function lengthOf({ view, left, reached }: SceneFlight): number {
  const whole = view.label === '' ? FLIGHT : LABELLED;
  return Math.max(SHORTEST_FLIGHT, whole * (reached - left));
}

function ownTimes(flight: SceneFlight, times: readonly number[]): readonly [number, number] {
  const [from = 0, next = from] = times.slice(flight.start);
  const to = times[flight.end] ?? from;
  return [Math.max(from, Math.min(to - SLOWEST * lengthOf(flight), next)), to];
}

interface Bound {
  readonly from: number;
  readonly to: number;
  readonly millis: number;
}

function boundsOf({ flights, clauses, glides = [] }: Course): Bound[] {
  const landings = flights.filter(({ reached }) => reached === 1).sort((a, b) => a.end - b.end);
  const moments = [...new Set(clauses)].sort((a, b) => a - b);
  return [
    ...flights.map((flight) => ({ from: flight.start, to: flight.end, millis: lengthOf(flight) })),
    ...landings.flatMap((landing, i): Bound[] => {
      const before = landings.slice(0, i).findLast(({ view }) => view.to === landing.view.to);
      return before === undefined || before.end === landing.end
        ? []
        : [{ from: before.end, to: landing.end, millis: BETWEEN_LANDINGS }];
    }),
    ...glides.map((to) => ({ from: to - 1, to, millis: GLIDE })),
    ...moments.slice(1).map((to, i) => ({ from: moments[i] ?? 0, to, millis: BETWEEN_MOMENTS })),
  ];
}

/** For each point how long nothing at all is under way before it, on screen. */
function silencesOf({ points, flights, wait }: Course): number[] {
  const gaps = points.map(({ at }, point) => {
    const before = points[point - 1];
    const isSilent = !flights.some(({ start, end }) => start < point && end >= point);
    return before === undefined || !isSilent ? 0 : (at - before.at) / 1_000;
  });
  const longest = wait === null ? -1 : gaps.indexOf(Math.max(...gaps));
  return gaps.map((gap, i) => (i === longest ? (wait ?? 0) / 1_000 : Math.min(FOLDED, gap)));
}

/** How far a scene has come on screen. */
interface Standing {
  /** The last point that was passed. */
  readonly behind: number;
  /** Virtual microseconds. */
  readonly at: number;
  /** Messages where they are on screen, those that have died too. */
  readonly flying: readonly FlightView[];
  /** Messages that have arrived. */
  readonly landed: readonly FlightView[];
}

/** Drawings place a message by its times: these put it where it is on screen. Microseconds. */
const WAY = 1_000_000;

/** `millis` after the scene began; its end for everything behind it. */
export function standing(
  scene: Course,
  { times, flights, total }: Paced,
  millis: number,
): Standing {
  const { points } = scene;
  const isOver = millis >= total;
  const passed = isOver ? points.length - 1 : times.findLastIndex((time) => time <= millis);
  const behind = Math.max(0, passed);
  const here = points[behind];
  if (here === undefined) throw new Error('a scene has at least one point');
  const next = points[behind + 1] ?? here;
  const [from = 0, to = from] = times.slice(behind);
  const share = to > from ? Math.min(1, Math.max(0, (millis - from) / (to - from))) : 0;
  const at = Math.round(here.at + (next.at - here.at) * share);
  const flying: FlightView[] = [];
  const landed: FlightView[] = [];
  scene.flights.forEach(({ view, left, reached, end }, i) => {
    const own = flights[i] ?? { from: 0, to: 0 };
    if (!isOver && millis < own.from && !(left > 0)) return;
    const flown = isOver || own.to <= own.from ? 1 : (millis - own.from) / (own.to - own.from);
    const way = left + (reached - left) * Math.min(1, Math.max(0, flown));
    const isThere = flown >= 1 && end <= behind;
    const { dropped } = view;
    if (isThere && dropped === null && reached === 1) landed.push(view);
    else
      flying.push({
        ...view,
        sentAt: at - way * WAY,
        dueAt: at + (1 - way) * WAY,
        dropped: isThere && reached === dropped?.fraction ? dropped : null,
      });
  });
  return { behind, at, flying, landed };
}

/** What stands on screen at a time of the scene. */
export interface Shot {
  /** Virtual microseconds; clocks run between two points. */
  readonly at: number;
  /** Events delivered by then. */
  readonly step: number;
  readonly objects: ReadonlyMap<string, ViewObject>;
  /** How many clauses are true by now. */
  readonly told: number;
  /** Messages that have arrived in this step. */
  readonly landed: readonly FlightView[];
  readonly isOver: boolean;
  /** The next point's objects and how much of the way to them is done; null = nothing glides. */
  readonly glide: {
    readonly objects: Shot['objects'];
    readonly share: number;
    /** The virtual times of the two points. */
    readonly between: readonly number[];
    readonly isFirst: boolean;
  } | null;
}

/** Plays a scene: all objects at its points are there before the first picture. */
export class Film {
  readonly paced: Paced;
  private readonly worlds: readonly ReadonlyMap<string, ViewObject>[];

  constructor(
    readonly scene: Scene,
    lead: number,
  ) {
    this.paced = paced(scene, lead);
    let world: ReadonlyMap<string, ViewObject> = new Map();
    this.worlds = scene.points.map(({ changed }) => {
      const next = new Map(world);
      for (const { key, value, patch } of changed) {
        const before = next.get(key);
        if (value === null) next.delete(key);
        else if (value !== undefined) next.set(key, value);
        else if (patch !== undefined && before !== undefined)
          next.set(key, patched(before, patch) as ViewObject);
      }
      world = next;
      return next;
    });
  }

  /** `millis` after the step appeared; the end of the scene for everything behind it. */
  shot(millis: number): Shot {
    const { scene, paced, worlds } = this;
    const { behind, at, flying, landed } = standing(scene, paced, millis);
    const isOver = millis >= paced.total;
    const objects = new Map(worlds[behind]);
    for (const flight of flying) objects.set(flight.id, flight);
    return {
      at,
      step: scene.points[behind]?.step ?? 0,
      objects,
      landed,
      told: paced.isStill || isOver ? scene.clauses.length : this.toldBy(behind, millis),
      isOver,
      glide: this.glideFrom(behind, millis, flying),
    };
  }

  private glideFrom(behind: number, millis: number, flying: readonly FlightView[]): Shot['glide'] {
    const { scene, paced, worlds } = this;
    if (!scene.glides?.includes(behind + 1)) return null;
    const [from = 0, to = from] = paced.times.slice(behind);
    // What ends a wait does not creep all through it.
    const length = scene.wait === null ? to - from : GLIDE;
    const objects = new Map(worlds[behind + 1]);
    for (const flight of flying) objects.set(flight.id, flight);
    const between = scene.points.slice(behind, behind + 2).map(({ at }) => at);
    return {
      objects,
      between,
      share: Math.max(0, 1 - (to - millis) / length),
      isFirst: behind === 0,
    };
  }

  /** Words are read in their order: what is true already waits for what stands before it. */
  private toldBy(behind: number, millis: number): number {
    const { scene, paced } = this;
    const waiting = scene.clauses.findIndex(
      (point, i) =>
        scene.moments[i] !== null && (point > behind || millis < (paced.times[point] ?? 0)),
    );
    return waiting < 0 ? scene.clauses.length : waiting;
  }
}

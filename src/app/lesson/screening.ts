import { createStore, type StoreApi } from 'zustand/vanilla';
import { Film, LEAD, type Shot } from '../../player/paced';
import type { Scene } from '../../player/types';
import type { LessonStep } from '../../scenario/types';
import type { Store } from '../../store/store';
import { createDrawingLoop, type FrameClock } from '../playback/drawingLoop';

/** What the lesson's page shows: one step, played as a film. The run itself stands still meanwhile. */
export interface Screen {
  /** Counted from 0; −1 = nothing has come yet. The one behind the last is the lesson's end. */
  readonly step: number;
  /** null = the run has no such scene: its moments did not come. */
  readonly film: Film | null;
  /** Milliseconds since the step appeared. */
  readonly millis: number;
  readonly shot: Shot | null;
  readonly state: 'coming' | 'playing' | 'paused' | 'over';
  /** The step that Next cannot leave until the run has judged the guess before it. */
  readonly unmarked?: number | null;
  /** A what-if in place of the step: of the member whose stop is supposed, or of the closing's deed with this index. */
  readonly supposed?: string | number | null;
}

export interface Screening {
  readonly screen: StoreApi<Screen>;
  /** Plays a step from its beginning, or shows how it ended. */
  go(step: number, arrival: Arrival): void;
  /** The same once more; where nothing moves, the next one of its stills. */
  again(): void;
  /** Pauses, goes on, or plays again what is over. */
  toggle(): void;
  pause(): void;
  /** To the end of what is being played. */
  finish(): void;
  /** Where another window stands in a step: so does this one, now or as soon as the step has come. null = nobody leads. */
  cue(cue: Cue | null): void;
  close(): void;
}

interface Cue {
  readonly step: number;
  /** null = at its end. */
  readonly millis: number | null;
  readonly isPlaying: boolean;
}

export type Arrival = 'playing' | 'ended';

interface Parts {
  readonly store: Store;
  /** Of a step, counted from 0. */
  readonly scene: (step: number) => Promise<Scene | null>;
  readonly clock: FrameClock;
}

const NOTHING: Screen = { step: -1, film: null, millis: 0, shot: null, state: 'coming' };

/** A frame that took longer slows the film down instead of making it leap. Seconds. */
const LONGEST_FRAME = 0.1;

export function createScreening({ store, scene: fetchScene, clock }: Parts): Screening {
  const screen = createStore<Screen>()(() => NOTHING);
  const scenes = new Map<number, Promise<Scene | null>>();
  const loop = createDrawingLoop(clock, (seconds) =>
    put(screen.getState().millis + Math.min(seconds, LONGEST_FRAME) * 1_000),
  );
  let asked = 0;
  let cued: Cue | null = null;

  const lesson = () => store.getState().run?.input.scenario.lesson ?? [];

  function sceneOf(step: number): Promise<Scene | null> {
    const known = scenes.get(step);
    if (known !== undefined) return known;
    const coming = fetchScene(step).catch(() => {
      // A run that breaks says so itself; another one has other scenes.
      scenes.delete(step);
      return null;
    });
    scenes.set(step, coming);
    return coming;
  }

  function put(millis: number): void {
    const { film, state } = screen.getState();
    if (film === null) return;
    const shot = film.shot(millis);
    if (shot.isOver) loop.stop();
    // Who goes through the stills of a step that was over has its question still to come.
    const now = state === 'over' ? 'paused' : state;
    screen.setState({ millis, shot, state: shot.isOver ? 'over' : now });
  }

  async function go(step: number, arrival: Arrival): Promise<void> {
    asked += 1;
    const ticket = asked;
    loop.stop();
    const steps = lesson();
    const last = Math.min(step, steps.length - 1);
    const scene = await sceneOf(last);
    if (ticket !== asked) return;
    // The end stands on the last picture.
    const isEnd = step > last;
    const film = scene === null ? null : new Film(scene, leadOf(steps, last));
    const isStill = store.getState().view.reducedMotion || isEnd || arrival === 'ended';
    const millis = film === null || isStill ? Number.POSITIVE_INFINITY : 0;
    const shot = film?.shot(millis) ?? null;
    const isOver = shot?.isOver !== false;
    const state = isOver ? 'over' : 'playing';
    screen.setState({ step, film, millis, shot, state, supposed: null });
    if (!isOver) loop.start();
    takeCue();
    // So that the next step is there as soon as it is wanted.
    if (last + 1 < steps.length) void sceneOf(last + 1);
  }

  function play(from: number): void {
    const { film } = screen.getState();
    if (film === null || film.paced.isStill) return;
    screen.setState({ state: 'playing' });
    put(from);
    loop.start();
  }

  function pause(): void {
    loop.stop();
    if (screen.getState().state === 'playing') screen.setState({ state: 'paused' });
  }

  function takeCue(): void {
    const { step, film } = screen.getState();
    if (cued?.step !== step || film === null || store.getState().view.reducedMotion) return;
    if (cued.millis !== null && cued.isPlaying) play(cued.millis);
    else {
      pause();
      put(cued.millis ?? Number.POSITIVE_INFINITY);
    }
  }

  function again(): void {
    const { film, millis } = screen.getState();
    if (film === null) return;
    if (!store.getState().view.reducedMotion) play(0);
    else {
      const stills = stillsOf(film);
      put(stills.find((still) => still > millis) ?? stills[0] ?? Number.POSITIVE_INFINITY);
    }
  }

  return {
    screen,
    go: (step, arrival) => void go(step, arrival),
    again,
    toggle() {
      const { state, millis } = screen.getState();
      if (state === 'playing') pause();
      else if (state === 'paused' && !store.getState().view.reducedMotion) play(millis);
      else again();
    },
    pause,
    finish: () => put(Number.POSITIVE_INFINITY),
    cue(cue) {
      cued = cue;
      takeCue();
    },
    close() {
      asked += 1;
      loop.stop();
    },
  };
}

/** After a question one looks already; a new sentence is read first. */
export function leadOf(lesson: readonly LessonStep[], step: number): number {
  return lesson[step - 1]?.ask == null ? LEAD.sentence : LEAD.answer;
}

/** One for each clause, at the instant at which it becomes true; the last one is the end of the step. */
export function stillsOf({ scene, paced }: Film): readonly number[] {
  const moments = [...new Set(scene.clauses.map((point) => paced.times[point] ?? 0))].sort(
    (one, other) => one - other,
  );
  return [...moments.slice(0, -1), Number.POSITIVE_INFINITY];
}

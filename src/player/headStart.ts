import type { RunInput } from '../scenario/types';
import type { Frame, Player, Queries, RunView, Scene } from './types';

/**
 * How a lesson begins, computed by the reference player while the page is built. A run is the same everywhere, so
 * this is what the worker will say once it has fetched its components and started a cluster; nobody waits for that.
 */
export interface HeadStart {
  /** At the first step. */
  readonly frame: Frame;
  /** All but the first two are pending; the second is there so that Next works at once. */
  readonly steps: RunView['lesson']['steps'];
  /** Of those two; none where the lesson has no figure. */
  readonly scenes: readonly (Scene | null)[];
}

/**
 * The same player, except that it opens a lesson by its head start if that comes first. `find`: null = the scenario
 * has none. What else is asked meanwhile waits for the player.
 */
export function withHeadStart(
  player: Player,
  find: (scenario: RunInput['scenario']) => Promise<HeadStart> | null,
): Player {
  let scenes: HeadStart['scenes'] = [];
  let opened = 0;
  return {
    async open(input, opening, listener) {
      const ticket = ++opened;
      scenes = [];
      const { scenario, seed, actions, now } = input;
      const { at } = opening;
      const isAsWritten = seed === scenario.seed && actions.length === 0 && now === undefined;
      const isFirstStep = typeof at === 'object' && 'lessonStep' in at && at.lessonStep === 0;
      const coming = isAsWritten && isFirstStep ? find(scenario) : null;
      if (coming === null) return player.open(input, opening, listener);
      let steps: HeadStart['steps'] = [];
      // Numbers that a sentence has shown do not become unknown again.
      const onGrown = (run: RunView) => {
        const known = run.lesson.steps.map((step, i) => (steps[i]?.at == null ? step : steps[i]));
        listener.onGrown(
          run.isComplete ? run : { ...run, lesson: { ...run.lesson, steps: known } },
        );
      };
      const real = player.open(input, { ...opening, isPatient: true }, { ...listener, onGrown });
      const first = await Promise.race([real, coming.catch(() => real)]);
      if ('run' in first || ticket !== opened) return real;
      ({ steps, scenes } = first);
      real.then(
        ({ run }) => onGrown(run),
        (error: unknown) => listener.onFailed?.(error),
      );
      const { frame } = first;
      const { at: computedUntil, end } = frame;
      const rest = { isComplete: false, failure: null, timelines: {}, hits: [] };
      return {
        frame,
        run: { ...rest, computedUntil, end, lesson: { steps, poster: null } },
        isEarly: false,
      };
    },
    query(name, ask) {
      // Name, question and answer belong together.
      const scene = name === 'scene' ? scenes[(ask as Queries['scene']['ask']).step] : undefined;
      return scene === undefined ? player.query(name, ask) : Promise.resolve(scene as never);
    },
    seek: (to, within) => player.seek(to, within),
    follow: (done, now) => player.follow(done, now),
    close: () => player.close(),
  };
}

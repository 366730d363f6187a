import type { CaptionBatch } from '../../explain/captions/types';
import type { RunInput } from '../../scenario/format/types';
import { isSameJson } from '../../sim/base/kernel/json';
import type { FoldedChartView } from '../../sim/kube/contract/foldedChart';
import type { Frame, LessonScene, Player, Queries, RunView } from '../protocol/types';

/**
 * The start of a lesson, precomputed by the in-process player at build time. Runs are
 * deterministic, so it equals what the worker will return, and the page need not wait for the
 * worker to load and start a cluster.
 */
export interface HeadStart {
  /** The frame at the first step, or without a lesson at the poster. */
  readonly frame: Frame;
  /**
   * All but the first two steps are pending. The second is included so that Next works immediately.
   */
  readonly steps: RunView['lesson']['steps'];
  /** The scenes of those two steps; empty if the lesson has no figure. */
  readonly scenes: readonly (LessonScene | null)[];
  /** In a scenario with tries, the captions of its first panel up to the poster. */
  readonly captions?: CaptionBatch;
  /** In a scenario with tries, the statechart beside its first panel at the poster. */
  readonly statechart?: FoldedChartView;
}

/**
 * Wraps a player to open a lesson from its head start if that arrives first. `findHeadStart`
 * returns null if the scenario has none. All other calls wait for the player.
 */
export function withHeadStart(
  player: Player,
  findHeadStart: (scenario: RunInput['scenario']) => Promise<HeadStart> | null,
): Player {
  let scenes: HeadStart['scenes'] = [];
  let captions: HeadStart['captions'];
  let statechart: HeadStart['statechart'];
  let captionPanel: string | undefined;
  let openCount = 0;
  /** The run that is on screen while the player has yet to open it. */
  let catchingUp: { scenario: RunInput['scenario']; done: Promise<unknown> } | null = null;
  return {
    async open(input, options, listener) {
      const ticket = ++openCount;
      scenes = [];
      captions = undefined;
      statechart = undefined;
      const { scenario, seed, actions, now } = input;
      const { at } = options;
      const isUnmodified = seed === scenario.seed && actions.length === 0 && now === undefined;
      const isFirstStep =
        scenario.lesson.length === 0
          ? at === 'poster'
          : typeof at === 'object' && 'lessonStep' in at && at.lessonStep === 0;
      const headStart = isUnmodified && isFirstStep ? findHeadStart(scenario) : null;
      // A command that is typed early branches off that run.
      if (actions.length > 0 && catchingUp?.scenario === scenario) {
        await catchingUp.done;
        if (ticket !== openCount) throw new Error('another run was opened');
      }
      if (headStart === null) return player.open(input, options, listener);
      let steps: HeadStart['steps'] = [];
      // Keep precomputed step values when the worker sends a partial result.
      const onProgress = (run: RunView) => {
        const mergedSteps = run.lesson.steps.map((step, i) =>
          steps[i]?.at == null ? step : steps[i],
        );
        listener.onProgress(
          run.isComplete ? run : { ...run, lesson: { ...run.lesson, steps: mergedSteps } },
        );
      };
      const opened = player.open(
        input,
        { ...options, waitForTarget: true },
        { ...listener, onProgress },
      );
      const first = await Promise.race([opened, headStart.catch(() => opened)]);
      if ('run' in first || ticket !== openCount) return opened;
      ({ steps, scenes, captions, statechart } = first);
      captionPanel = scenario.panels[0];
      const done = opened.then(
        ({ run }) => {
          // From now on, the cursor can leave the poster.
          statechart = undefined;
          onProgress(run);
        },
        (error: unknown) => listener.onFailed?.(error),
      );
      catchingUp = { scenario, done };
      const { frame } = first;
      const { at: computedUntil, end } = frame;
      const timeline = { start: 0, end: 0, events: [] };
      const rest = { isComplete: false, failure: null, timeline, breakpoints: [] };
      return {
        frame,
        run: { ...rest, computedUntil, end, lesson: { steps, openingCursor: null } },
        isTargetPending: false,
      };
    },
    query(name, request) {
      // The casts are safe: the query name determines the request and response types.
      if (name === 'captions' && captions !== undefined) {
        const { panel, after, until } = request as Queries['captions']['request'];
        if (panel === captionPanel && after < 0 && until <= captions.readUntil)
          return Promise.resolve(captions as never);
      }
      if (
        name === 'foldedChart' &&
        statechart &&
        isSameJson(request, { machine: statechart.machine })
      )
        return Promise.resolve(statechart as never);
      const scene =
        name === 'scene' ? scenes[(request as Queries['scene']['request']).lessonStep] : undefined;
      return scene === undefined ? player.query(name, request) : Promise.resolve(scene as never);
    },
    seek: (to, within) => player.seek(to, within),
    follow: (newActions, now) => player.follow(newActions, now),
    abandonSearch: (interruption) => player.abandonSearch?.(interruption),
    close: () => player.close(),
  };
}

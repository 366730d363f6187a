/**
 * A reconcile loop for playback. The store's `request` is the desired state: which run, which
 * position (`target`), playing or paused. The loop drives the player, which runs the simulation, to
 * that state, and writes its frames to the store. Nothing else opens a run or seeks in the player.
 */

import { createActor } from 'xstate';
import { showComparison } from '../../../store/actions/comparison';
import { changeRequest, showFrame, showPlayerFailure } from '../../../store/actions/request';
import {
  closeRun,
  showCommandSearch,
  showGrownRun,
  showRequestedRun,
  showRestartNotice,
  showStoredPicture,
} from '../../../store/actions/run';
import type { Instant } from '../../../store/instant';
import { isFulfilled, type RequestedRun, type RequestedTarget } from '../../../store/request';
import { getTimeToCompute } from '../../../store/seekTime';
import { getQuestionHorizon, isGuided, type State, type Store } from '../../../store/store';
import type {
  CursorMove,
  Player,
  PlayerListener,
  SeekTarget,
} from '../../../worker/protocol/types';
import { createDrawingLoop, type FrameClock } from './drawingLoop';
import type { FramePacer } from './framePacer';
import { createRunMachine } from './runMachine';

export interface RunLoop {
  getPlayer(): Player;
  /** Whether the request is fulfilled. A frame of playback may be on its way. */
  isReady(): boolean;
  /** Like `isReady`, but no frame is on its way. */
  isStill(): boolean;
  /**
   * Cancels a seek that is still waiting for the run to be computed. If another seek replaces it,
   * its target counts as viewed, as it would on a faster device. Among questions, none is replaced.
   */
  stopWaiting(isReplaced: boolean): void;
  /** Whether a target has been given up since a run or branch was last opened. */
  hasStoppedWaiting(): boolean;
  /** Shows a stored picture of the target, or else how far the run has got. */
  preview(picture?: Pick<Instant, 'at' | 'objects'>): void;
  showsStoredPicture(): boolean;
  /** How far the current branch has been viewed, in simulated microseconds. */
  getSeenUntil(): number;
  markSeen(at: number): void;
  forgetSeenAfter(at: number): void;
  close(): void;
}

interface RunLoopDeps {
  readonly store: Store;
  readonly createPlayer: () => Player;
  readonly clock: FrameClock;
  readonly pacer: FramePacer;
  /** Called with a run's input when the player has reached its target, before the page draws. */
  readonly onOpened: (run: RequestedRun) => void;
  /** Called after every change of state, and never in the middle of an update of the store. */
  readonly onProgress: () => void;
}

export function createRunLoop(deps: RunLoopDeps): RunLoop {
  const { store, createPlayer, clock, pacer } = deps;
  const getRequest = () => store.getState().request;
  let player = createPlayer();
  /** The listener of the run that was opened last. Earlier ones may still be called. */
  let listener: PlayerListener | null = null;
  let seenUntil = 0;
  let hasStoppedWaiting = false;
  let showsStoredPicture = false;
  /** The signal of the playback whose next frame is on its way. */
  let awaitedFrame: AbortSignal | null = null;

  function createListener({ input }: RequestedRun): PlayerListener {
    const own: PlayerListener = {
      onProgress: (run) => listener === own && showGrownRun(store, run, input),
      onSearch: (progress) => showCommandSearch(store, listener === own ? progress : null),
      onFailed: (error) => listener === own && showPlayerFailure(store, error),
      onRestarted(frame) {
        if (listener !== own) return;
        showComparison(store, null);
        showFrame(store, frame);
        showRestartNotice(store, frame.at);
      },
    };
    return own;
  }

  async function open(signal: AbortSignal): Promise<void> {
    const { request, marks } = store.getState();
    const { run, target } = request;
    if (run === null || target === null) return;
    const { input, branches, change } = run;
    const others = branches.list.filter(({ name }) => name !== branches.current);
    const isReplay = input.actions.length > 0 && ['run', 'restore'].includes(change.kind);
    hasStoppedWaiting = false;
    showsStoredPicture = false;
    listener = createListener(run);
    const options = {
      // `requestRun` takes no other kind of move.
      at: target.to as SeekTarget,
      branch: branches.current,
      otherBranches: Object.fromEntries(others.map(({ name, actions }) => [name, actions])),
      breaks: marks.breakpoints,
      ...(isReplay && { isReplay }),
    };
    const opened = await player.open(input, options, listener);
    if (signal.aborted) return;
    if (!opened.isTargetPending) deps.onOpened(run);
    if (change.kind !== 'end') seenUntil = opened.frame.at;
    showRequestedRun(store, opened);
  }

  async function fetchFrame(move: CursorMove, limit: number | undefined, signal: AbortSignal) {
    const frame = await player.seek(move, limit);
    signal.throwIfAborted();
    seenUntil = Math.max(seenUntil, frame.at);
    showsStoredPicture = false;
    return frame;
  }

  async function seek(signal: AbortSignal): Promise<void> {
    const { target } = getRequest();
    if (target === null) return;
    const frame = await fetchFrame(target.to, getSeekLimit(store.getState(), target), signal);
    const arrival = { target: null, ...(frame.at >= frame.end.at && { playing: null }) };
    showFrame(store, frame, getRequest().target === target ? arrival : undefined);
  }

  async function advance(move: CursorMove, signal: AbortSignal): Promise<void> {
    awaitedFrame = signal;
    try {
      const limit = getQuestionHorizon(store.getState()) ?? undefined;
      pacer.showFrame(await fetchFrame(move, limit, signal));
    } catch (error) {
      if (!signal.aborted) showPlayerFailure(store, error);
    }
    if (signal.aborted) return;
    awaitedFrame = null;
    if (shouldStopClock()) actor.send({ type: 'CHANGE' });
    else deps.onProgress();
  }

  function isAdvancing(): boolean {
    return awaitedFrame?.aborted === false;
  }

  function shouldStopClock(): boolean {
    const { target, playing } = getRequest();
    return !isAdvancing() && (target !== null || playing === null);
  }

  function startClock(): () => void {
    const playback = new AbortController();
    const ticks = createDrawingLoop(clock, (seconds) => {
      const move = pacer.tick(seconds, isAdvancing());
      // Choosing a move can itself end playback.
      if (move !== null && !playback.signal.aborted) void advance(move, playback.signal);
      if (pacer.getIdleSeconds() > 0) ticks.sleep(pacer.getIdleSeconds());
    });
    ticks.start();
    return () => {
      ticks.stop();
      playback.abort();
    };
  }

  function replacePlayer(): void {
    player.close();
    player = createPlayer();
  }

  const actor = createActor(
    createRunMachine({
      getRequest,
      isTargetComputed: () => getMissingTime(store.getState()) === null,
      requestComputing() {
        // A frame that was on its way can take the cursor past the last known event, so that a
        // step needs more of the run than it did when it was requested.
        const [{ target }, ahead] = [getRequest(), getMissingTime(store.getState())];
        if (target !== null && ahead !== null && ahead > (target.ahead ?? 0))
          changeRequest(store, { target: { ...target, ahead } });
      },
      open,
      seek,
      preview: async (signal) => showFrame(store, await fetchFrame('computed', undefined, signal)),
      startClock,
      shouldStopClock,
      replacePlayer,
      showFailure: (error) => showPlayerFailure(store, error),
    }),
  );
  const isReady = () => isFulfilled(getRequest()) && !actor.getSnapshot().hasTag('moving');

  // The store's own `before` skips a state when a subscriber makes another update.
  let before = store.getState();
  store.subscribe(() => {
    const [{ request, run }, old] = [store.getState(), before];
    before = store.getState();
    if (request === old.request && run === old.run) return;
    const type = getEventType(before, old);
    if (type !== 'CHANGE') listener = null;
    actor.send({ type });
  });
  actor.subscribe(() => queueMicrotask(deps.onProgress));
  actor.start();

  return {
    getPlayer: () => player,
    isReady,
    isStill: () => isReady() && !isAdvancing(),
    stopWaiting(isReplaced) {
      const { run, target, failure } = getRequest();
      if (run !== null || failure !== null || target?.ahead == null) return;
      if (isReplaced && hasQuestions(store.getState())) return;
      hasStoppedWaiting = true;
      if (isReplaced) seenUntil = Math.max(seenUntil, target.ahead);
      // A stored picture shows the target, and must give way to where the cursor really is.
      const rest = { to: 'computed', ahead: null, isOpening: true } as const;
      changeRequest(store, { target: showsStoredPicture ? rest : null });
    },
    hasStoppedWaiting: () => hasStoppedWaiting,
    preview(picture) {
      if (picture === undefined) return actor.send({ type: 'PREVIEW' });
      showsStoredPicture = true;
      showStoredPicture(store, picture);
    },
    showsStoredPicture: () => showsStoredPicture && !isFulfilled(getRequest()),
    getSeenUntil: () => seenUntil,
    markSeen(at) {
      seenUntil = Math.max(seenUntil, at);
    },
    forgetSeenAfter(at) {
      seenUntil = Math.min(seenUntil, at);
    },
    close() {
      const isReusable = isPlayerReusable(store.getState());
      closeRun(store);
      if (!isReusable) replacePlayer();
    },
  };
}

function getEventType({ request, run }: State, before: State) {
  if (request.failure !== null) return 'FAIL';
  if (request.run === null) return run === null ? 'CLOSE' : 'CHANGE';
  return request.run.change === before.request.run?.change ? 'CHANGE' : 'OPEN';
}

/** Returns the time up to which the run has yet to be computed for the requested target. */
function getMissingTime(state: State): number | null {
  const { target } = state.request;
  return target && getTimeToCompute(state, target.to, getSeekLimit(state, target));
}

/** A question stops a seek that starts before it, so the next seek depends on where this one ends. */
function hasQuestions(state: State): boolean {
  return isGuided(state) && !!state.run?.input.scenario.lesson.some(({ ask }) => ask !== null);
}

function getSeekLimit(state: State, { isOpening }: RequestedTarget): number | undefined {
  return isOpening ? undefined : (getQuestionHorizon(state) ?? undefined);
}

/**
 * A busy or oversized player is terminated. An idle one is kept, so that the next run finds its
 * code already loaded and compiled.
 */
function isPlayerReusable({ run, instant, request }: State): boolean {
  if (request.failure !== null) return false;
  if (run === null) return true;
  const isIdle =
    request.run === null && (run.isComplete || run.isIdle === true) && run.input.now === undefined;
  return isIdle && instant.failure === null;
}

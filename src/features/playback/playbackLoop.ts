/**
 * Advances the run frame by frame at the user's speed, until the end, a question or a breakpoint.
 * An open-ended run is extended before its end is reached.
 */
import { advanceTime, getRateSpeed } from '../../player/playbackRate';
import type { Frame } from '../../player/types';
import { getExtensionMicros } from '../../scenario/runEnd';
import { getVisibleTimes } from '../../store/loadedRun';
import { isOpenEnded } from '../../store/openEnded';
import { isPlaying } from '../../store/playback';
import { isCrowded } from '../../store/renderThrottle';
import { canExtendRun } from '../../store/runExtension';
import type { CommandStepControls } from '../../store/services/session';
import { dispatchPlayback, getQuestionHorizon, type Store, showFrame } from '../../store/store';
import { getNextBreakTime } from '../../store/timelineMarks';
import { createDrawingLoop, type FrameClock } from './drawingLoop';
import type { SeekQueue } from './seekQueue';

interface PlaybackLoop {
  /** Plays up to a time; null plays to the end. */
  play(until: number | null): void;
  pause(): void;
  /** Starts or stops the animation loop to match the playback state. */
  syncLoop(): void;
  stop(): void;
  onFrame(frame: Frame, isLast: boolean): void;
  scrub(on: boolean): void;
  /** How far the current branch has been viewed, in simulated microseconds. */
  getSeenUntil(): number;
  /** Call when a run is opened at this time. */
  startAt(at: number): void;
}

interface PlaybackLoopDeps {
  readonly store: Store;
  readonly clock: FrameClock;
  readonly getSeekQueue: () => SeekQueue | null;
  readonly getCommandStepControls: () => CommandStepControls | null;
  readonly extendRun: (until: number) => Promise<void>;
  /** Called when a lesson step has played to its stop. */
  readonly onLessonStop: () => void;
}

/** A longer frame slows the run down instead of making it jump. */
const MAX_TICK_SECONDS = 0.1;
/** With reduced motion, the run advances in still frames of this duration. */
const REDUCED_MOTION_FRAME_SECONDS = 0.5;
/** At a high speed, an extension lasts at least this many seconds on screen. */
const MIN_EXTENSION_WALL_SECONDS = 2;

export function createPlaybackLoop({
  store,
  clock,
  getSeekQueue,
  getCommandStepControls,
  extendRun,
  onLessonStop,
}: PlaybackLoopDeps): PlaybackLoop {
  let isScrubbing = false;
  let isExtending = false;
  let seenUntil = 0;
  /** Wall-clock seconds since the last frame was requested. */
  let pendingSeconds = 0;
  /** In a crowded view, every other animation frame is left to the browser. */
  let skipsFrame = false;
  const meter = createRateMeter();
  const loop = createDrawingLoop(clock, tick);

  function tick(elapsed: number): void {
    const { playback, run, instant, view } = store.getState();
    const seekQueue = getSeekQueue();
    if (playback.state !== 'playing' || run === null || seekQueue === null || isScrubbing) return;
    if (isExtending) return;
    const goesOn = playsPastEnd();
    if (goesOn && instant.end.at - instant.at < getExtension() / 4) {
      extend();
      return;
    }
    pendingSeconds += elapsed;
    const minFrameSeconds = view.reducedMotion ? REDUCED_MOTION_FRAME_SECONDS : 0;
    if (seekQueue.busy || pendingSeconds < minFrameSeconds) return;
    skipsFrame = !skipsFrame && isCrowded(store.getState());
    if (skipsFrame) return;
    const playedSeconds = Math.min(pendingSeconds, minFrameSeconds + MAX_TICK_SECONDS);
    dispatchPlayback(store, {
      type: 'MEASURED',
      factor: meter.record(pendingSeconds, playedSeconds),
    });
    pendingSeconds = 0;
    const goal = Math.min(
      playback.until ?? instant.end.at,
      instant.end.at,
      getNextBarrier(instant.at),
    );
    if (goal <= instant.at) {
      pause();
      return;
    }
    // At the end of the computed part, wait for more.
    const end = Math.min(goal, run.computedUntil, run.timeline.detailed?.to ?? goal);
    if (end <= instant.at) return;
    const visibleTimes = getVisibleTimes(run.timeline);
    // Idle time after the last event has no end, so compressing it would race through hours.
    const isEndlessGap = goesOn && instant.at >= (visibleTimes.at(-1) ?? 0);
    const at = advanceTime({
      at: instant.at,
      wallSeconds: playedSeconds,
      rate: getRateSpeed(view.rate),
      visibleTimes,
      compress: view.compress && !isEndlessGap,
      end,
    });
    const byClock =
      view.rate === 'events'
        ? { screenMillis: playedSeconds * 1_000, until: end }
        : { at: Math.min(Math.max(Math.floor(at), instant.at + 1), end) };
    const controls = getCommandStepControls();
    const move = controls === null ? byClock : controls.advance(playedSeconds, byClock, end);
    if (move !== null) seekQueue.send(move);
  }

  function playsPastEnd(): boolean {
    const state = store.getState();
    const { playback } = state;
    return playback.state === 'playing' && playback.until === null && isOpenEnded(state);
  }

  /** Returns by how many microseconds the run is extended at a time. */
  function getExtension(): number {
    const { run, view } = store.getState();
    const atSpeed = getRateSpeed(view.rate) * MIN_EXTENSION_WALL_SECONDS * 1e6;
    return Math.max(atSpeed, run === null ? 0 : getExtensionMicros(run.input.scenario));
  }

  function extend(): void {
    if (isExtending) return;
    isExtending = true;
    void extendRun(store.getState().instant.end.at + getExtension()).finally(() => {
      isExtending = false;
    });
  }

  /** Returns the time of the next open question or breakpoint. */
  function getNextBarrier(at: number): number {
    const state = store.getState();
    return Math.min(
      getQuestionHorizon(state) ?? Number.POSITIVE_INFINITY,
      getNextBreakTime(state.marks, at) ?? Number.POSITIVE_INFINITY,
    );
  }

  function onFrame(frame: Frame, isLast: boolean): void {
    const { playback, instant } = store.getState();
    const atEnd = frame.at >= frame.end.at;
    seenUntil = Math.max(seenUntil, frame.at);
    if (playback.state === 'seeking') {
      showFrame(store, frame, isLast ? { type: 'ARRIVED', atEnd } : null);
    } else if (playback.state === 'playing') {
      const isStop = playback.until !== null && frame.at >= playback.until;
      if (isStop || frame.at >= getNextBarrier(instant.at)) {
        showFrame(store, frame, { type: 'PAUSE' });
        if (isStop) onLessonStop();
      } else showFrame(store, frame, atEnd && !playsPastEnd() ? { type: 'REACHED_END' } : null);
    } else {
      showFrame(store, frame, null);
    }
    syncLoop();
  }

  function syncLoop(): void {
    if (isPlaying(store.getState().playback)) loop.start();
    else loop.stop();
  }

  function pause(): void {
    const { playback, view } = store.getState();
    dispatchPlayback(store, { type: 'PAUSE' });
    // On pause, show every message at its true position.
    if (playback.state === 'playing' && view.rate === 'events') getSeekQueue()?.send('here');
    syncLoop();
  }

  return {
    play(until) {
      const { playback, instant } = store.getState();
      if (playback.state === 'loading' || playback.state === 'broken') return;
      meter.reset();
      pendingSeconds = 0;
      // Do not play past an open question.
      if (getQuestionHorizon(store.getState()) === instant.at) return;
      dispatchPlayback(store, { type: 'PLAY', until });
      // Playing at the end extends the run, or restarts one that cannot be extended.
      if (instant.at >= instant.end.at) {
        if (until === null && canExtendRun(store.getState())) extend();
        else getSeekQueue()?.send('start');
      }
      syncLoop();
    },
    pause,
    syncLoop,
    stop: () => loop.stop(),
    onFrame,
    scrub(on) {
      isScrubbing = on;
    },
    getSeenUntil: () => seenUntil,
    startAt(at) {
      seenUntil = at;
    },
  };
}

/** Measures what fraction of the requested speed was achieved over roughly the last second. */
interface RateMeter {
  /**
   * Takes the elapsed wall time and the part of it that was played. Returns the fraction, from 0 to
   * 1.
   */
  record(elapsed: number, played: number): number;
  reset(): void;
}

/** Above this fraction, any shortfall is frame clock noise. */
const FULL_RATE_THRESHOLD = 0.9;
const RATE_WINDOW_SECONDS = 1;

function createRateMeter(): RateMeter {
  let elapsedSum = 0;
  let playedSum = 0;
  return {
    record(elapsed, played) {
      elapsedSum += elapsed;
      playedSum += played;
      if (elapsedSum > RATE_WINDOW_SECONDS) {
        playedSum *= RATE_WINDOW_SECONDS / elapsedSum;
        elapsedSum = RATE_WINDOW_SECONDS;
      }
      // Too few frames to measure yet.
      if (elapsedSum < RATE_WINDOW_SECONDS / 2) return 1;
      const fraction = playedSum / elapsedSum;
      return fraction >= FULL_RATE_THRESHOLD ? 1 : Math.max(0.05, Math.round(fraction * 20) / 20);
    },
    reset() {
      elapsedSum = 0;
      playedSum = 0;
    },
  };
}

/** Playing: one frame after the other, at the viewer's rate, up to whatever stands in the way. */
import { advance } from '../../player/pace';
import type { Frame } from '../../player/types';
import { nextBreak } from '../../store/marks';
import { isPlaying } from '../../store/playback';
import { visibleTimes } from '../../store/shownRun';
import { horizonOf, type Store, showFrame, tellPlayback } from '../../store/store';
import { isCrowded } from '../../store/turns';
import type { Courier } from './courier';
import { createDrawingLoop, type FrameClock } from './drawingLoop';

interface Playing {
  /** Plays up to a time; null = to the end. */
  play(until: number | null): void;
  pause(): void;
  /** Asks for frames while the run plays and only then. */
  keepLoop(): void;
  stop(): void;
  onFrame(frame: Frame, isLast: boolean): void;
  scrub(on: boolean): void;
  /** How far along its branch the run has been looked at, in virtual microseconds. */
  seen(): number;
  /** A run was put on the stage at this time. */
  startAt(at: number): void;
}

interface Parts {
  readonly store: Store;
  readonly clock: FrameClock;
  readonly courier: () => Courier | null;
  /** A lesson step was played to its stop. */
  readonly onLessonStop: () => void;
}

/** A frame that took longer than this slows the run down instead of making it leap. */
const tickSecondsMax = 0.1;
/** With less motion nothing glides: the run goes on in stills, each of which stands so long. */
const stillSeconds = 0.5;

export function createPlaying({ store, clock, courier, onLessonStop }: Parts): Playing {
  let scrubbing = false;
  let seen = 0;
  /** Wall seconds since the frame before was asked for. */
  let owed = 0;
  /** This frame of the screen is the browser's alone. */
  let rests = false;
  const meter = createRateMeter();
  const loop = createDrawingLoop(clock, tick);

  function tick(passed: number): void {
    const { playback, run, instant, view } = store.getState();
    const line = courier();
    if (playback.state !== 'playing' || run === null || line === null || scrubbing) return;
    owed += passed;
    const wait = view.reducedMotion ? stillSeconds : 0;
    if (line.busy || owed < wait) return;
    rests = !rests && isCrowded(store.getState());
    if (rests) return;
    const played = Math.min(owed, wait + tickSecondsMax);
    tellPlayback(store, { type: 'MEASURED', factor: meter.note(owed, played) });
    owed = 0;
    const goal = Math.min(
      playback.until ?? instant.end.at,
      instant.end.at,
      barrierAfter(instant.at),
    );
    if (goal <= instant.at) {
      pause();
      return;
    }
    // At the edge of what has been computed the picture stands until there is more.
    const end = Math.min(goal, run.computedUntil, run.timeline.detailed?.to ?? goal);
    if (end <= instant.at) return;
    if (view.rate === 'events') {
      line.send({ watch: played * 1_000, until: end });
      return;
    }
    const at = advance({
      at: instant.at,
      wallSeconds: played,
      rate: view.rate,
      visibleTimes: visibleTimes(run.timeline),
      compress: view.compress,
      end,
    });
    line.send({ at: Math.min(Math.max(Math.floor(at), instant.at + 1), end) });
  }

  /** Where playing stops by itself: at a question that is open, or where a breakpoint is met. */
  function barrierAfter(at: number): number {
    const state = store.getState();
    return Math.min(
      horizonOf(state) ?? Number.POSITIVE_INFINITY,
      nextBreak(state.marks, at) ?? Number.POSITIVE_INFINITY,
    );
  }

  function onFrame(frame: Frame, isLast: boolean): void {
    const { playback, instant } = store.getState();
    const atEnd = frame.at >= frame.end.at;
    seen = Math.max(seen, frame.at);
    if (playback.state === 'seeking') {
      showFrame(store, frame, isLast ? { type: 'ARRIVED', atEnd } : null);
    } else if (playback.state === 'playing') {
      const isStop = playback.until !== null && frame.at >= playback.until;
      if (isStop || frame.at >= barrierAfter(instant.at)) {
        showFrame(store, frame, { type: 'PAUSE' });
        if (isStop) onLessonStop();
      } else showFrame(store, frame, atEnd ? { type: 'REACHED_END' } : null);
    } else {
      showFrame(store, frame, null);
    }
    keepLoop();
  }

  function keepLoop(): void {
    if (isPlaying(store.getState().playback)) loop.start();
    else loop.stop();
  }

  function pause(): void {
    const { playback, view } = store.getState();
    tellPlayback(store, { type: 'PAUSE' });
    // Who stops to look closer sees every message where it truly is.
    if (playback.state === 'playing' && view.rate === 'events') courier()?.send('here');
    keepLoop();
  }

  return {
    play(until) {
      const { playback, instant } = store.getState();
      if (playback.state === 'loading' || playback.state === 'broken') return;
      meter.reset();
      owed = 0;
      // A question waits for its answer.
      if (horizonOf(store.getState()) === instant.at) return;
      tellPlayback(store, { type: 'PLAY', until });
      // Playing at the end plays it again.
      if (instant.at >= instant.end.at) courier()?.send('start');
      keepLoop();
    },
    pause,
    keepLoop,
    stop: () => loop.stop(),
    onFrame,
    scrub(on) {
      scrubbing = on;
    },
    seen: () => seen,
    startAt(at) {
      seen = at;
    },
  };
}

/** How much of the wanted rate the computer manages, over the last second or so. */
interface RateMeter {
  /** Wall time that passed and the part of it that was played. Returns the share, 1 = all of it. */
  note(passed: number, played: number): number;
  reset(): void;
}

/** Shares above this are noise of the frame clock. */
const fullFrom = 0.9;
const windowSeconds = 1;

function createRateMeter(): RateMeter {
  let passedSum = 0;
  let playedSum = 0;
  return {
    note(passed, played) {
      passedSum += passed;
      playedSum += played;
      if (passedSum > windowSeconds) {
        playedSum *= windowSeconds / passedSum;
        passedSum = windowSeconds;
      }
      // The first frames of a run tell nothing yet.
      if (passedSum < windowSeconds / 2) return 1;
      const share = playedSum / passedSum;
      return share >= fullFrom ? 1 : Math.max(0.05, Math.round(share * 20) / 20);
    },
    reset() {
      passedSum = 0;
      playedSum = 0;
    },
  };
}

/** The playback state machine, as a pure reducer. */

import type { SeekTarget } from '../player/types';

export type Playback =
  | { readonly state: 'loading' }
  | { readonly state: 'paused' }
  /** `until` is the simulated time at which playback stops (a lesson step's stop), or null. */
  | { readonly state: 'playing'; readonly until: number | null; readonly factor: number }
  /**
   * A seek is in progress. `resume` is the state to return to; `ahead` is the time up to which the
   * run must first be computed. `replayTo` is set while a run that was opened with actions, such
   * as those of a link, is on its way to its moment.
   */
  | {
      readonly state: 'seeking';
      readonly resume: ResumeState;
      readonly ahead?: number;
      readonly replayTo?: SeekTarget | undefined;
    }
  | { readonly state: 'atEnd' }
  | { readonly state: 'broken'; readonly message: string; readonly cause: string };

type ResumeState =
  | { readonly state: 'paused' }
  | { readonly state: 'playing'; readonly until: number | null; readonly factor: number };

export type PlaybackEvent =
  | { readonly type: 'LOAD' }
  | { readonly type: 'LOADED' }
  | { readonly type: 'PLAY'; readonly until: number | null }
  | { readonly type: 'PAUSE' }
  | {
      readonly type: 'SEEK';
      readonly ahead?: number | null;
      readonly replayTo?: SeekTarget | undefined;
    }
  /** The user canceled a seek that was waiting. */
  | { readonly type: 'CANCEL' }
  /** The seek's frame has arrived. */
  | { readonly type: 'ARRIVED'; readonly atEnd: boolean }
  | { readonly type: 'REACHED_END' }
  /** The fraction of the requested speed that was achieved. */
  | { readonly type: 'MEASURED'; readonly factor: number }
  | { readonly type: 'BROKE'; readonly message: string; readonly cause: string };

export const LOADING_PLAYBACK: Playback = { state: 'loading' };
const PAUSED: Playback & ResumeState = { state: 'paused' };

export function reducePlayback(current: Playback, event: PlaybackEvent): Playback {
  if (event.type === 'BROKE') {
    return { state: 'broken', message: event.message, cause: event.cause };
  }
  if (event.type === 'LOAD') return LOADING_PLAYBACK;
  // Only LOAD leaves the broken state, and only LOADED leaves the loading state.
  if (current.state === 'broken') return current;
  if (current.state === 'loading') return event.type === 'LOADED' ? PAUSED : current;
  switch (event.type) {
    case 'LOADED':
      return current;
    case 'PLAY': {
      const playing = { state: 'playing', until: event.until, factor: 1 } as const;
      // Keep waiting for the seek target to be computed, and play afterward.
      const isWaiting =
        current.state === 'seeking' && current.ahead !== undefined && event.until === null;
      return isWaiting ? { ...current, resume: playing } : playing;
    }
    case 'PAUSE':
      return current.state === 'atEnd' ? current : PAUSED;
    case 'SEEK':
      return {
        state: 'seeking',
        resume: getResumeState(current),
        ...(event.ahead != null && { ahead: event.ahead, replayTo: event.replayTo }),
      };
    case 'CANCEL':
      return current.state === 'seeking' ? current.resume : current;
    case 'ARRIVED':
      return finishSeek(current, event.atEnd);
    case 'REACHED_END':
      return { state: 'atEnd' };
    case 'MEASURED':
      return current.state === 'playing' && current.factor !== event.factor
        ? { ...current, factor: event.factor }
        : current;
  }
}

function finishSeek(current: Playback, atEnd: boolean): Playback {
  if (current.state !== 'seeking') return current;
  return atEnd ? { state: 'atEnd' } : current.resume;
}

/** A seek during playback resumes playing, but without the pending lesson stop. */
function getResumeState(current: Playback): ResumeState {
  if (current.state === 'playing') return { ...current, until: null };
  if (current.state === 'seeking') return current.resume;
  return PAUSED;
}

export function isReplaying(playback: Playback): boolean {
  return playback.state === 'seeking' && playback.replayTo !== undefined;
}

export function isPlaying(playback: Playback): boolean {
  return (
    playback.state === 'playing' ||
    (playback.state === 'seeking' && playback.resume.state === 'playing')
  );
}

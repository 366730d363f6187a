import { describe, expect, it } from 'vitest';
import {
  LOADING_PLAYBACK,
  type Playback,
  type PlaybackEvent,
  reducePlayback,
} from '../../../src/store/playback';

function reduceEvents(...events: PlaybackEvent[]): Playback {
  return events.reduce(reducePlayback, LOADING_PLAYBACK);
}
const play: PlaybackEvent = { type: 'PLAY', until: null };

describe('playback', () => {
  it('opens paused and ignores everything before that', () => {
    expect(reduceEvents({ type: 'LOADED' }).state).toBe('paused');
    expect(reduceEvents(play).state).toBe('loading');
  });

  it('resumes playing after a seek during playback, without its old stop', () => {
    const seeking = reduceEvents({ type: 'LOADED' }, { type: 'PLAY', until: 5 }, { type: 'SEEK' });
    expect(reducePlayback(seeking, { type: 'ARRIVED', atEnd: false })).toEqual({
      state: 'playing',
      until: null,
      factor: 1,
    });
  });

  it('stays paused after a seek while paused, and is at the end when the seek leads there', () => {
    const seeking = reduceEvents({ type: 'LOADED' }, { type: 'SEEK' });
    expect(reducePlayback(seeking, { type: 'ARRIVED', atEnd: false }).state).toBe('paused');
    expect(reducePlayback(seeking, { type: 'ARRIVED', atEnd: true }).state).toBe('atEnd');
  });

  it('stays paused when the frame of an earlier seek arrives after a pause', () => {
    const paused = reduceEvents({ type: 'LOADED' }, play, { type: 'SEEK' }, { type: 'PAUSE' });
    expect(reducePlayback(paused, { type: 'ARRIVED', atEnd: false }).state).toBe('paused');
  });

  it('leaves the broken state only by loading again', () => {
    const broken = reduceEvents({ type: 'LOADED' }, { type: 'BROKE', message: 'm', cause: 'c' });
    expect(reducePlayback(broken, play).state).toBe('broken');
    expect(reducePlayback(broken, { type: 'LOAD' }).state).toBe('loading');
  });
});

it('play waits for a moment that is still being computed, as on a live page that is opened late', () => {
  const waiting = reducePlayback({ state: 'paused' }, { type: 'SEEK', ahead: 100 });
  const playRequested = reducePlayback(waiting, { type: 'PLAY', until: null });
  expect(playRequested).toMatchObject({ state: 'seeking', ahead: 100 });
  expect(reducePlayback(playRequested, { type: 'ARRIVED', atEnd: false }).state).toBe('playing');
});

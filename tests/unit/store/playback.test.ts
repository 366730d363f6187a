import { expect, test } from 'vitest';
import type { LoadedRun } from '../../../src/store/loadedRun';
import { describePlayback, isPlaying, isReplaying } from '../../../src/store/playback';
import { NO_REQUEST, type RequestedRun, type RunRequest } from '../../../src/store/request';
import { partial } from '../../support/partial';

const run = partial<LoadedRun>({ input: { actions: [{ at: 1 }] } });
const describeRequest = (changes: Partial<RunRequest>, isAtEnd = false) =>
  describePlayback({ ...NO_REQUEST, ...changes }, run, isAtEnd);
const playing = { until: null };
const target = { to: { at: 5 }, ahead: null, isOpening: false };

test('a run is loading until it is on screen, but one with another end plays on', () => {
  const request = (kind: string) => ({ run: partial<RequestedRun>({ change: { kind } }), target });
  expect(describePlayback(NO_REQUEST, null, false).state).toBe('loading');
  expect(describeRequest(request('branch')).state).toBe('loading');
  expect(describeRequest({ ...request('end'), playing }).state).toBe('playing');
});

test('a seek during playback counts as playing', () => {
  expect(describeRequest({ target, playing }).state).toBe('seeking');
  expect(isPlaying(describeRequest({ target, playing }))).toBe(true);
  expect(isPlaying(describeRequest({ target }))).toBe(false);
});

test('a cursor at rest is paused, or at the end if its move has led there', () => {
  expect([describeRequest({}).state, describeRequest({}, true).state]).toEqual(['paused', 'atEnd']);
});

test('only the way to the moment at which a run was opened is a replay', () => {
  expect(isReplaying(describeRequest({ target: { ...target, ahead: 5 } }))).toBe(false);
  expect(isReplaying(describeRequest({ target: { ...target, ahead: 5, isOpening: true } }))).toBe(
    true,
  );
});

test('a failure hides whatever else is requested', () => {
  const failure = { message: 'm', cause: 'c' };
  expect(describeRequest({ failure, target, playing })).toEqual({ state: 'broken', ...failure });
});

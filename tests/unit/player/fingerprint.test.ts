import { expect, test } from 'vitest';
import { computeFingerprint } from '../../../src/player/fingerprint';
import type { UserAction } from '../../../src/scenario/format/types';
import { canonicalJson } from '../../../src/sim/base/kernel/json';
import {
  addToDigest,
  EMPTY_DIGEST,
  formatFingerprint,
} from '../../../src/sim/base/kernel/traceDigest';
import type { SimEvent } from '../../../src/sim/base/kernel/types';
import { createHistory } from '../../support/components';
import { SHIPPED } from '../scenario/shipped/shipped';

const scenario = SHIPPED.find(({ id }) => id === 'far-follower');
if (scenario === undefined) throw new Error('the lesson is missing');
const input = { scenario, seed: scenario.seed, actions: [] };
const history = createHistory(input);
history.complete();

function hashEvents(events: readonly SimEvent[]): string {
  return formatFingerprint(events.reduce(addToDigest, EMPTY_DIGEST));
}

test('a fingerprint can be computed from the lines of a trace file', async () => {
  const events = [...history.iterateEvents()].map((event) => JSON.parse(canonicalJson(event)));
  for (const eventCount of [history.length, 0, 999, 1_000, 1_001, 2_000])
    expect(await computeFingerprint(history, eventCount)).toBe(
      hashEvents(events.slice(0, eventCount)),
    );
});

test('a fingerprint changes with any value of an early event', () => {
  const events = [...history.iterateEvents()].slice(0, 300);
  const index = events.findIndex(({ notes }) => notes.length > 0);
  const line = canonicalJson(events[index]);
  const changedLines = [...line.matchAll(/\d(?=[,}\]])|\w(?=")/g)].map(
    (match) =>
      line.slice(0, match.index) + (match[0] === '7' ? '8' : '7') + line.slice(match.index + 1),
  );
  const fingerprints = [line, ...changedLines].map((text) =>
    hashEvents(events.with(index, JSON.parse(text))),
  );
  expect(changedLines.length).toBeGreaterThan(20);
  expect(new Set(fingerprints).size).toBe(fingerprints.length);
});

test('a branch inherits only the digests of the events that it shares', async () => {
  await computeFingerprint(history, history.length);
  const at = history.getTimeAfterEvents(1_500);
  const actions: UserAction[] = [{ at, action: { do: 'crash', target: 'e2', signal: 'KILL' } }];
  const branch = history.fork({ ...input, actions }, at);
  branch.complete();
  expect(branch.length).toBeGreaterThan(2_000);
  expect(await computeFingerprint(branch, branch.length)).toBe(
    hashEvents([...branch.iterateEvents()]),
  );
});

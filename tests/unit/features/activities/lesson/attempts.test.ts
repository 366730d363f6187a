/** The attempts of older lessons, played in the workspace. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { playChallengeButton } from '../../../../../src/features/activities/lesson/challengeButton';
import { switchToExplore } from '../../../../../src/features/session/playback/switchMode';
import { findFinishedButton } from '../../../../../src/features/tools/actions/branchTexts';
import { formatLink } from '../../../../../src/protocols/link/link';
import { getButtonDocument } from '../../../../support/buttonDocuments';
import { openApp } from '../../../../support/testApp';

const ATTEMPT = parse(readFileSync('tests/unit/scenario/fixtures/v1-attempt.yaml', 'utf8'));

async function playFirstButton(document: object) {
  const app = await openApp(await formatLink({ route: { kind: 'custom', document }, view: {} }));
  const { store, session } = app;
  const button = store.getState().run?.input.scenario.summary?.actions[0] ?? expect.fail();
  switchToExplore(store, session, { step: 1, at: 100_000, events: 0, isChallenge: true });
  // The first action must not be left in the attempt's run.
  await session.act([{ do: 'heal' }]);
  await playChallengeButton(app, button);
  await session.waitUntilComputed();
  session.pauseAndSeek({ at: (button.at ?? 0) + (button.after ?? 0) + 1 });
  await session.waitUntilSettled();
  const { run, instant } = store.getState();
  expect(run && findFinishedButton(run.input, instant.at)).toEqual(button);
  const result = await session.query('attempt', { index: 0 });
  session.close();
  return result;
}

test.each([
  ['within the run', ATTEMPT],
  ['beyond the end of the run', { ...ATTEMPT, until: '4s' }],
])('an attempt %s plays to its end, and its answer has its own facts', async (_, document) => {
  const result = await playFirstButton(document);
  expect(result?.holds).toBe(true);
  expect(Object.keys(result?.facts ?? {})).toEqual(['wait']);
});

test('an answer that the run contradicts does not hold', async () => {
  const result = await playFirstButton({ ...ATTEMPT, cluster: { etcd: { members: 2 } } });
  expect(result?.holds).toBe(false);
});

test('an attempt that changes a rule of Raft plays too', async () => {
  expect((await playFirstButton(getButtonDocument('break-raft')))?.holds).toBe(true);
});

import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { splitCommands } from '../../../../src/features/console/commandLines';
import { consoleStore, submitLines } from '../../../../src/features/console/consoleController';
import type { Orrery } from '../../../../src/hooks/useOrrery';
import { parseScenario } from '../../../../src/scenario/yaml';
import { createBranches, ORIGINAL_BRANCH } from '../../../../src/store/branches';
import { isPlaying } from '../../../../src/store/playback';
import { openApp } from '../../../support/testApp';

afterEach(() => vi.unstubAllGlobals());

/**
 * Opens a console on a simulated slow machine: a playing run advances by `lag` microseconds before
 * each transcript arrives.
 */
async function openConsole(lag: number) {
  vi.stubGlobal('window', { location: { hash: '' } });
  const read = parseScenario(readFileSync('public/examples/playground.yaml', 'utf8'));
  if (!('scenario' in read)) throw new Error('the playground cannot be read');
  const { store, session } = await openApp('#/s/first-election?free');
  await session.open({
    input: { scenario: { ...read.scenario, until: 12_000_000 }, seed: 1, actions: [] },
    branchSet: createBranches([ORIGINAL_BRANCH], ORIGINAL_BRANCH.name),
    moment: { at: 3_000_000 },
    ...{ bookmarks: [], comparedBranchName: null, expectedFingerprint: null, selection: null },
  });
  await session.waitUntilSettled();
  const query: typeof session.query = async (name, ask) => {
    const answer = await session.query(name, ask);
    const { playback, instant } = store.getState();
    if (name === 'transcript' && isPlaying(playback)) session.seek({ at: instant.at + lag });
    await session.waitUntilSettled();
    return answer;
  };
  // The console uses nothing else of the page.
  const orrery = { store, session: { ...session, query } } as Orrery;
  const type = (text: string) => submitLines(orrery, splitCommands(text, 'kubectl') ?? []);
  return { store, session, type };
}

test.each([
  ['runs on', 1_000],
  ['ends meanwhile', 5_000_000],
])('a line typed while a command %s runs after it, and playback pauses', async (_, lag) => {
  const { store, session, type } = await openConsole(lag);
  const lines = ['kubectl wait --for=delete ns/default --timeout=4s', 'kubectl get ns'];
  await type(lines[0] ?? '');
  expect(isPlaying(store.getState().playback)).toBe(true);
  await type(lines[1] ?? '');
  expect(consoleStore.getState()).toMatchObject({ isBusy: false, rejectedLine: null });
  const transcript = await session.query('transcript', { tool: 'kubectl' });
  expect(transcript).toMatchObject(lines.map((line) => ({ line, isRunning: false })));
  expect(store.getState().branches.list.map(({ name }) => name)).toEqual(['A', 'B']);
  expect(store.getState().playback.state).toBe('paused');
});

test('a line typed after a command that never ends is refused, and that command keeps running', async () => {
  const { store, type } = await openConsole(1_000);
  await type('kubectl wait --for=delete ns/default --timeout=1h');
  await type('kubectl get ns');
  expect(consoleStore.getState().rejectedLine?.message).toContain('has not ended');
  expect(isPlaying(store.getState().playback)).toBe(true);
});

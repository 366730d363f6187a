import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { enter, seat } from '../../src/app/console/operator';
import { linesIn } from '../../src/app/console/pastedLines';
import { parseScenario } from '../../src/scenario/yaml';
import { branchesOf, original } from '../../src/store/branches';
import { isPlaying } from '../../src/store/playback';
import type { Orrery } from '../../src/ui/orrery';
import { stage } from './support/stage';

afterEach(() => vi.unstubAllGlobals());

/** A console on a busy machine: a run that plays has gone on by so many microseconds whenever a transcript arrives. */
async function consoleWith(lag: number) {
  vi.stubGlobal('window', { location: { hash: '' } });
  const read = parseScenario(readFileSync('public/examples/playground.yaml', 'utf8'));
  if (!('scenario' in read)) throw new Error('the playground cannot be read');
  const { store, session } = await stage('#/s/first-election?free');
  await session.open({
    input: { scenario: { ...read.scenario, until: 12_000_000 }, seed: 1, actions: [] },
    forest: branchesOf([original], original.name),
    moment: { at: 3_000_000 },
    ...{ bookmarks: [], beside: null, proof: null, selection: null },
  });
  await session.settled();
  const query: typeof session.query = async (name, ask) => {
    const answer = await session.query(name, ask);
    const { playback, instant } = store.getState();
    if (name === 'transcript' && isPlaying(playback)) session.seek({ at: instant.at + lag });
    await session.settled();
    return answer;
  };
  // The console uses nothing else of the page.
  const orrery = { store, session: { ...session, query } } as Orrery;
  const type = (text: string) => enter(orrery, linesIn(text, 'kubectl') ?? []);
  return { store, session, type };
}

test.each([
  ['runs on', 1_000],
  ['ends meanwhile', 5_000_000],
])('a line that is typed while a command %s follows it, and the clock stands', async (_, lag) => {
  const { store, session, type } = await consoleWith(lag);
  const lines = ['kubectl wait --for=delete ns/default --timeout=4s', 'kubectl get ns'];
  await type(lines[0] ?? '');
  expect(isPlaying(store.getState().playback)).toBe(true);
  await type(lines[1] ?? '');
  expect(seat.getState()).toMatchObject({ isBusy: false, refused: null });
  const transcript = await session.query('transcript', { tool: 'kubectl' });
  expect(transcript).toMatchObject(lines.map((line) => ({ line, isRunning: false })));
  expect(store.getState().branches.list.map(({ name }) => name)).toEqual(['A', 'B']);
  expect(store.getState().playback.state).toBe('paused');
});

test('a line behind a command that never ends is refused, and that command runs on', async () => {
  const { store, type } = await consoleWith(1_000);
  await type('kubectl wait --for=delete ns/default --timeout=1h');
  await type('kubectl get ns');
  expect(seat.getState().refused?.message).toContain('has not ended');
  expect(isPlaying(store.getState().playback)).toBe(true);
});

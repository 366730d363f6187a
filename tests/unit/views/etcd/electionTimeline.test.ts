import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScenario } from '../../../../src/scenario/read/yaml';
import { layoutElectionTimeline } from '../../../../src/views/etcd/election-timeline/layoutElectionTimeline';
import { listRoleSpans } from '../../../../src/views/etcd/election-timeline/roleSpans';
import { readRaftWorld } from '../../../../src/views/etcd/raftWorld';
import { runExperiment } from '../../../../src/worker/experiments/experimentRun';
import { listShownYaml } from '../../../../src/worker/experiments/experimentYaml';
import { ScenePlayback } from '../../../../src/worker/lessons/sceneTiming';

/** The edition whose network is slower than a short timeout. */
const SLOW_NETWORK = 'first-election.06d29790';

/** Returns a function that reads a mark at a time of the film. A red one ends in a cross. */
async function play(id: string, setting: number[]) {
  const folder = id === SLOW_NETWORK ? 'archive/editions' : 'scenarios';
  const { scenario } = parseScenario(readFileSync(`public/${folder}/${id}.yaml`, 'utf8'));
  const lessonStep = scenario.lesson.findIndex(({ experiment }) => experiment);
  const input = { scenario, seed: scenario.seed, actions: [] };
  const film = new ScenePlayback((await runExperiment(input, { lessonStep, setting })).scene, 0);
  return (key: string, millis = Number.POSITIVE_INFINITY) => {
    const instant = film.getFrame(millis);
    const layout = {
      instant,
      world: readRaftWorld(instant.objects),
      show: new Set(scenario.lesson[lessonStep].experiment.show),
      bounds: { x: 0, y: 0, width: 865, height: 340 },
      fontSize: 14,
      lang: 'en',
    };
    const marks = layoutElectionTimeline(layout, instant.objects.get('campaigns'));
    const mark = marks.find((item) => item.key === key);
    return mark && mark.texts[0].text + (mark.className.includes('tone-fail') ? ' ✕' : '');
  };
}

test('a vote counts only in its term, and only while the candidate waits for it', () => {
  const changes = [1, 2].map((term) => ({ member: 'e1', role: 'candidate', term, at: 10 * term }));
  const messages = [15, 25].map((dueAt) => ({ says: 'yes', to: 'e1', term: 1, dueAt }));
  expect(listRoleSpans({ changes, messages }, 'e1', 30).slice(1)).toMatchObject([
    { votes: 2, hasFailed: true },
    { votes: 1, hasFailed: false },
  ]);
});

test('the stopwatch shows a split vote only once it has failed', async () => {
  const read = await play(SLOW_NETWORK, [2, 1]);
  expect([0, 2_500, 5_000].map((millis) => read('etcd/e1 span 1', millis))).toEqual([
    undefined,
    '1 vote',
    'candidate: 1 vote ✕',
  ]);
  expect(read('round trip name')).toBe('round trip 1.2 s');
});

test('the heading counts the failed elections, and a short bar shows no bare number', async () => {
  const read = await play(SLOW_NETWORK, [0, 1]);
  expect(read('result')).toBe('9 elections failed: 1 of 3 needed votes ✕');
  expect(read('etcd/e1 span 1')).toMatch(/^(1 vote|×) ✕$/);
});

test('an answer is too late only once it reaches a leader that has stepped down', async () => {
  const read = await play(SLOW_NETWORK, [1, 0]);
  expect([read('late e3', 2_500), read('late e3')]).toEqual([undefined, 'answer too late']);
});

test('the winner needs a whole timeout and a round trip', async () => {
  const read = await play(SLOW_NETWORK, [2, 0]);
  expect([read('timeout'), read('result'), read('late e3')]).toEqual([
    'timeout 2 s',
    'e2 is elected after 3.2 s',
    undefined,
  ]);
  expect([read('timely e3', 2_500), read('timely e3')]).toEqual([undefined, 'in time']);
});

test('a timeout shorter than a freeze replaces a living leader', async () => {
  const read = await play('first-election', [0, 0]);
  expect(read('etcd/e2 frozen 500000')).toBe('frozen');
  expect(read('result')).toBe('e2 was only frozen, but is replaced ✕');
});

test('the time without a leader counts from the crash', async () => {
  const [quick, slow] = [
    await play('first-election', [1, 0]),
    await play('first-election', [3, 0]),
  ];
  expect(quick('etcd/e2 crashed 2500000')).toBe('crashed');
  expect([quick('result', 0), quick('result'), slow('result')]).toEqual([
    'e2 is the leader',
    'e1 is elected after 1.5 s',
    'No leader after 2.5 s ✕',
  ]);
});

test('the freeze, the crash and the time limit are drawn before they happen', async () => {
  const read = await play('first-election', [1, 0]);
  const keys = ['etcd/e2 planned 500000', 'etcd/e2 planned 2500000', 'limit', 'timeout name'];
  expect(keys.map((key) => read(key, 0))).toEqual([
    'freeze',
    'crash',
    'limit 2.5 s',
    'timeout 1 s = 10 round trips',
  ]);
  expect(read('etcd/e2 planned 2500000')).toBeUndefined();
});

test('a follower’s lane shows its timer, which is reset or runs off the timeline', async () => {
  const read = await play('first-election', [3, 1]);
  expect(
    ['timer 500000', 'rest 500000', 'timer 2500000'].map((key) => read(`etcd/e1 ${key}`)),
  ).toEqual(['timer 4 s', 'reset →', 'timer 4 s →']);
});

test('the notebook shows etcd’s own flag, and the timers’ lengths', () => {
  const { scenario } = parseScenario(readFileSync('public/scenarios/first-election.yaml', 'utf8'));
  const { experiment } = scenario.lesson.find(({ id }) => id === 'pick-a-timeout');
  const read = (setting: number[]) =>
    listShownYaml(experiment, setting).flatMap(({ lines }) => lines);
  expect(read([2, 0])).toEqual(['--election-timeout=2000', '2.1–3.9 s']);
  expect(read([0, 1])).toEqual(['--election-timeout=500', '0.5 s']);
});

/** The picture of a store's class has its rules before the run, and what decided each request. */

import { expect, test } from 'vitest';
import { parseScenario } from '../../../../src/scenario/read/yaml';
import { layoutSiteLesson } from '../../../../src/views/databases/stores/layoutSiteLesson';
import { runExperiment } from '../../../../src/worker/experiments/experimentRun';
import { ScenePlayback } from '../../../../src/worker/lessons/sceneTiming';
import { readScenarioFile } from '../../../support/testApp';

/** Returns the marks of the film's frames. */
async function play(...choices: string[]) {
  const { scenario } = parseScenario(readScenarioFile('cap-databases'));
  const lessonStep = scenario.lesson.findIndex((step) => step.experiment);
  const { controls, show } = scenario.lesson[lessonStep].experiment;
  const setting = controls.map(({ values }, i) =>
    values.findIndex(({ name }) => name === choices[i]),
  );
  const input = { scenario, seed: scenario.seed, actions: [] };
  const film = new ScenePlayback((await runExperiment(input, { lessonStep, setting })).scene, 0);
  const bounds = { x: 0, y: 0, width: 865, height: 400 };
  const props = { bounds, show: new Set(show), arrivedMessages: [], variant: 'study', lang: 'en' };
  return Array.from({ length: 101 }, (_, i) => {
    const instant = film.getFrame((i / 100) * film.timing.totalMillis);
    return layoutSiteLesson({ ...props, instant }).marks;
  });
}

function listChanges(frames, key: string): (string | undefined)[] {
  return [...new Set(frames.map((marks) => marks.find((mark) => mark.key === key)?.texts[0].text))];
}

test.each([
  ['redis', 'CP', '≠', 'neither CP nor AP'],
  ['rdbms', 'CA', '≠', 'CP'],
  ['couchdb', 'AP', '=', 'AP'],
])('%s is known as %s %s the measured %s', async (store, claimed, sign, measured) => {
  const frames = await play(store, 'fast');
  expect(listChanges(frames, 'class/claimed')).toEqual([expect.stringContaining(claimed)]);
  expect(listChanges(frames, 'class/measured')).toEqual([undefined, `Here: ${measured}`]);
  expect(listChanges(frames, 'sign')).toEqual([undefined, sign]);
});

test('a write that missed the primary keeps its reason after the failover', async () => {
  const frames = await play('mongodb', 'safe');
  expect(listChanges(frames, 'rule/0')).toEqual(['One primary, failover in about 10\u00a0s']);
  expect(listChanges(frames, 'rule/2')).toEqual(['Read: the primary, backed by 2 more']);
  expect(listChanges(frames.slice(-1), 'request/1 reason')).toEqual(['the primary is cut off']);
  expect(listChanges(frames, 'request/2 reason')).toEqual([undefined]);
});

test('requests travel, and a quorum read lacks the node behind the partition', async () => {
  const frames = await play('cassandra', 'safe');
  const messages = frames.flat().filter(({ key }) => key.startsWith('flight/'));
  expect(new Set(messages.map(({ x }) => x)).size).toBeGreaterThan(6);
  expect(listChanges(frames, 'rule/0')).toEqual(['No primary']);
  const dots = frames.at(-1).filter(({ key }) => key.startsWith('request/3 n'));
  expect(dots.map(({ body }) => body.fill)).toEqual(['tone', 'tone', 'card']);
});

test('DynamoDB says before the run whether its table is global or in one region', async () => {
  expect(listChanges(await play('dynamodb', 'fast'), 'lab/store title')).toEqual([
    'DynamoDB, global table',
  ]);
  expect(listChanges(await play('dynamodb', 'safe'), 'lab/store setting')).toEqual([
    'ConsistentRead, one region',
  ]);
});

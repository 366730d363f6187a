/** The pictures of the CAP experiments show what decided each run. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScenario } from '../../../../src/scenario/read/yaml';
import { getRequestResult } from '../../../../src/sim/databases/measure/requestResults';
import { layoutPacelcChoices } from '../../../../src/views/databases/requests/pacelcChoices';
import { layoutSiteLesson } from '../../../../src/views/databases/stores/layoutSiteLesson';
import { runExperiment } from '../../../../src/worker/experiments/experimentRun';
import { ScenePlayback } from '../../../../src/worker/lessons/sceneTiming';
import { readScenarioFile } from '../../../support/testApp';

/** This edition's experiment also reads in a partition, before its picture starts. */
const EARLIER_PACELC = 'pacelc-else.8d725c2a';

/** Returns the film's frames. Each has the words of its marks by key, with a `!` if they are filled. */
async function play(id: string, choices: string): Promise<Record<string, string>[]> {
  const { scenario } = parseScenario(
    id === EARLIER_PACELC
      ? readFileSync(`public/archive/editions/${id}.yaml`, 'utf8')
      : readScenarioFile(id),
  );
  const lessonStep = scenario.lesson.findIndex((step) => step.experiment);
  const { controls, newCase, show } = scenario.lesson[lessonStep].experiment;
  const variables = newCase ? [...controls, newCase.fact] : controls;
  const setting = choices
    .split(' ')
    .map((choice, i) => variables[i].values.findIndex(({ name }) => name === choice));
  const input = { scenario, seed: scenario.seed, actions: [] };
  const film = new ScenePlayback((await runExperiment(input, { lessonStep, setting })).scene, 0);
  return [...film.timing.times, Infinity].map((millis) => {
    const { marks } = layoutSiteLesson({
      instant: film.getFrame(millis),
      bounds: { x: 0, y: 0, width: 865, height: 400 },
      show: new Set(show),
      arrivedMessages: [],
      variant: 'study',
      reducedMotion: false,
      lang: 'en',
    });
    return Object.fromEntries(
      marks.map(({ key, body, texts = [] }) => [
        key.replace(/^lab\/\w+\/u/, 'client '),
        (body?.fill === 'tone' ? '!' : '') +
          texts.map(({ text }) => text.replaceAll('\u00a0', ' ')).join(' | '),
      ]),
    );
  });
}

const listChanges = (frames: Record<string, string>[], key: string) => [
  ...new Set(frames.map((frame) => frame[key])),
];

test('a linearizable read is PC/EC, and its round trips add up to its wait', async () => {
  const frames = await play(EARLIER_PACELC, 'linearizable seoul seoul');
  expect(listChanges(frames, 'pacelc')).toEqual([undefined, 'PC/EC']);
  expect(listChanges(frames, 'choice/PA')).toEqual(['Availability | answers, maybe stale']);
  expect(frames.at(-1)).toMatchObject({
    'client 3 result': '!81 ms',
    'trip/toLeader': '!ask the leader: 80 ms',
    'trip/toQuorum': 'ask a quorum: 1.0 ms',
  });
});

test('a serializable read is PA/EL, and makes no round trip', async () => {
  const end = (await play(EARLIER_PACELC, 'serializable seoul seoul')).at(-1);
  expect(end).toMatchObject({
    pacelc: 'PA/EL',
    'client 3 result': '!stale',
    'client 3 detail 0': 'read 10',
  });
  expect(end).not.toHaveProperty('trip/toLeader');
});

test.each([
  ['linearizable seoul seoul', 'choice/PC', '!Consistency | n3 gave no answer'],
  ['linearizable frankfurt frankfurt', 'choice/PC', '!Consistency | n1 gave no answer'],
  ['serializable seoul frankfurt', 'choice/PA', '!Availability | n1 still answered'],
])('with %s, the earlier partition shows only in the final tree', async (choices, key, words) => {
  const frames = await play(EARLIER_PACELC, choices);
  expect(frames.at(-1)[key]).toBe(words);
  expect(frames[0][key]).not.toContain('!');
  expect(frames[0]).not.toHaveProperty('client 3 result');
  expect(listChanges(frames, 'partition note')).toEqual([undefined]);
});

test("without a partition, only the second choice is drawn, under the slower read's trips", async () => {
  const end = (await play('pacelc-else', 'linearizable frankfurt frankfurt')).at(-1);
  expect(end).toMatchObject({
    'choice/EC': '!Consistency | n1 waited 81 ms',
    'trip/toLeader': '!ask the leader: 80 ms',
    'trip/toQuorum': 'ask a quorum: 1.0 ms',
  });
  expect(end).not.toHaveProperty('choice/PC');
  expect(end).not.toHaveProperty('pacelc');
});

test('a member that is down is no part of the quorum that a read waits for', async () => {
  const end = (await play('pacelc-else', 'linearizable frankfurt frankfurt changed')).at(-1);
  expect(end['trip/toQuorum']).toBe('!ask a quorum: 80 ms');
});

test('a fast clock is drawn before the run, and lets the earlier write win', async () => {
  const frames = await play('cap-side-by-side', 'QUORUM Bob ONE changed');
  expect(frames[0]['site/1 clock']).toMatch(/^!clock \+60/);
  expect(frames[0]).not.toHaveProperty('site/0 clock');
  expect(frames.at(-1)['site/0 write']).toBe('!milk erased');
});

const ANSWERS = {
  fast: { outcome: 'ok', missed: null, took: 0 },
  slow: { outcome: 'ok', missed: null, took: 80_000 },
  stale: { outcome: 'ok', missed: {}, took: 0 },
  failed: { outcome: 'fail', missed: null, took: 1_000_000 },
  open: null,
};

test.each([
  ['slow', ['choice/EC']],
  ['fast stale', ['choice/EL']],
  ['slow stale', []],
  ['fast@A', []],
  ['fast@A open@B', []],
  ['failed@A stale@B', []],
  ['fast@A fast@B', ['choice/PA']],
  ['fast@A failed@B', ['choice/PC']],
  ['slow stale@B', ['choice/PA', 'choice/EC', 'pacelc']],
])('the reads "%s" (@ a side of a partition) decide only %j', (reads, keys) => {
  const sent = reads.split(' ').map((read) => {
    const [answer, side = ''] = read.split('@');
    const group = { A: 'majority', B: 'minority' }[side] ?? null;
    return { node: 'n1', writes: false, side, group, heard: ANSWERS[answer] };
  });
  const marks = layoutPacelcChoices(sent, { x: 0, y: 0, width: 680, height: 62 }, 'ink', 'en');
  const decided = marks.filter(({ key, body }) => key === 'pacelc' || body?.fill === 'tone');
  expect(decided.map(({ key }) => key)).toEqual(keys);
});

test("the majority's write is drawn on its nodes, and then erased by a later timestamp", async () => {
  const frames = await play('cap-side-by-side', 'QUORUM Ann ONE');
  expect(listChanges(frames, 'site/0 write')).toEqual([undefined, '!milk saved', '!milk erased']);
  expect(listChanges(frames, 'partition note').at(-1)).toBe('partition, healed');
  expect(frames.at(-1)).toMatchObject({
    'client 1 detail 0': 'needs 3, reaches 3',
    'choice/PC': 'Safe writes | given up',
    sign: '<',
  });
});

test('with QUORUM on both sides, availability is given up once the minority is refused', async () => {
  const frames = await play('cap-side-by-side', 'QUORUM Ann QUORUM');
  expect(listChanges(frames, 'site/1 write')).toEqual([undefined, 'tea rejected']);
  expect(listChanges(frames, 'sign')).toEqual([undefined]);
  expect(listChanges(frames, 'choice/PA')).toEqual([
    'Availability | both sides can write',
    'Availability | given up',
  ]);
});

test.each([
  ['B', 'erased'],
  ['A', 'ok'],
  ['', 'ok'],
])('a write on side A that one on side "%s" has replaced is %s', (laterSide, result) => {
  const write = { key: 'x', writes: true, heard: { outcome: 'ok', missed: null } };
  const sent = ['A', laterSide].map((side, i) => ({ ...write, side, written: String(i) }));
  expect(getRequestResult(sent[0], { key: 'x', sent, nodes: [{ values: ['1'] }] })).toBe(result);
});

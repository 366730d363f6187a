import { writeFileSync } from 'node:fs';
import { groups } from 'd3-array';
import { expect, test } from 'vitest';
import { COMPARISONS } from '../../../../src/content/comparisons';
import answers from '../../../../src/content/questions/answers.json' with { type: 'json' };
import { QUESTIONS } from '../../../../src/content/questions/questionBank';
import { VARIANTS } from '../../../../src/content/questions/topics';
import { listSelfTestChanges } from '../../../../tools/codegen/answerChanges';
import { mayRecord, reportChanges } from '../../../support/acceptChanges';
import { NIGHTLY } from '../../../support/nightly';
import { simulateAnswer } from '../../../support/questionRuns';

function renewRecord(simulated: Record<string, string[]>): void {
  const changes = listSelfTestChanges(answers, simulated);
  if (mayRecord(changes))
    writeFileSync('src/content/questions/answers.json', JSON.stringify(simulated, null, 2));
  reportChanges(changes);
}

test.each(groups(VARIANTS, ({ topic }) => topic.id))(
  'the last variant of %s has the answer that its run gives',
  async (_id, variants) => {
    const variant = variants.at(-1);
    expect(await simulateAnswer(variant), variant.id).toEqual(answers[variant.id]);
  },
);

test('the recorded facts of the questions are what their runs give', NIGHTLY, async () => {
  const simulated: Record<string, string[]> = {};
  for (const variant of VARIANTS) simulated[variant.id] = await simulateAnswer(variant);
  if (process.env.UPDATE) renewRecord(simulated);
  else expect(simulated).toEqual(answers);
});

test('every question has its own id and a worded answer, and its topic has another answer', () => {
  expect(Object.keys(answers)).toEqual(VARIANTS.map(({ id }) => id));
  for (const { id, topic, answer } of QUESTIONS) {
    expect(answer, id).not.toMatch(/^(undefined|null|NaN|)$/);
    if (topic.labels) expect(Object.keys(topic.labels), id).toContain(answer);
    expect(
      QUESTIONS.some((other) => other.topic === topic && other.answer !== answer),
      id,
    ).toBe(true);
  }
});

test('a worked answer arrives at the number that the run gave, and explains no other answer', () => {
  for (const { id, topic, answer, reason } of QUESTIONS)
    for (const lang of ['en', 'ko'] as const) {
      expect(reason[lang], id).not.toMatch(/undefined|NaN|\[object|\.\d{3}/);
      if (/^\d+$/.test(answer)) expect(reason[lang].match(/\d+(\.\d+)?/g), id).toContain(answer);
      const twins = QUESTIONS.filter(
        (it) => it.topic === topic && it.reason[lang] === reason[lang],
      );
      expect(new Set(twins.map((it) => it.answer)).size, id).toBe(1);
    }
});

test('a write commits exactly when a majority is up', () => {
  for (const {
    id,
    topic,
    parameters: [members, down],
    answer,
  } of QUESTIONS)
    if (topic.id === 'commit') expect(answer, id).toBe(`${2 * Number(down) < Number(members)}`);
});

test('a table has a run in each cell, except for more failures than members', () => {
  const rows = COMPARISONS.flatMap((table) => table.rows);
  expect(rows.filter(({ cells }) => cells.includes(undefined)).map(({ name }) => name.en)).toEqual([
    '1',
    '2',
    '3',
  ]);
});

import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { type LessonFacts, readRecordedFacts } from '../../../tools/build/lessonFacts';
import { listLessonChanges, listSelfTestChanges } from '../../../tools/codegen/answerChanges';
import { mayRecord, reportChanges } from '../../support/acceptChanges';
import { parseScenarioOnce } from '../../support/parsedScenarios';

const parsed = parseScenarioOnce(readFileSync('public/scenarios/replicas-heal.yaml', 'utf8'));
if ('problems' in parsed) throw new Error('replicas-heal is invalid');
const { scenario } = parsed;
const recorded = readRecordedFacts('replicas-heal') as LessonFacts;

afterEach(() => vi.unstubAllEnvs());

test('a lesson whose run gives the recorded answers has no changes', () => {
  expect(listLessonChanges(scenario, recorded, { ...recorded, of: 'an edited text' })).toEqual([]);
});

test('a changed answer is named by its question and the words of both options', () => {
  const ask = scenario.lesson[1]?.ask;
  if (ask?.kind !== 'choice') throw new Error('step 2 asks for a choice');
  const choose = (option: number): LessonFacts => ({
    ...recorded,
    answers: [null, { kind: 'choice', option, facts: {} }, ...recorded.answers.slice(2)],
  });
  const [first, second] = ask.options.map(({ text }) => text.en);
  expect(listLessonChanges(scenario, choose(0), choose(1))).toEqual([
    `replicas-heal, step 2: the answer to "${ask.question.en}" was "${first}", and is now "${second}"`,
  ]);
});

test('changed values, outputs and results of buttons are listed, and new values are not', () => {
  const build = (pods: number, lines: string[], holds: boolean, extra = {}): LessonFacts => ({
    ...recorded,
    // Values are only compared and quoted, so a plain number can stand for a fact.
    steps: [{ pods: pods as never, ...extra }],
    summary: { pods: pods as never },
    real: [
      [{ heading: '', command: 'ls', lines: lines.map((text) => ({ text, isMarked: false })) }],
    ],
    attempts: [{ holds, expectations: [], facts: {}, missingFacts: [] }],
  });
  const before = build(3, ['a', 'b'], true);
  expect(listLessonChanges(scenario, before, build(2, ['a'], false, { nodes: 1 }))).toEqual([
    'replicas-heal, step 1: pods was 3, and is now 2',
    'replicas-heal, step 1: line 2 of "ls" was "b", and is now missing',
    'replicas-heal, summary: pods was 3, and is now 2',
    'replicas-heal, button 1 of the summary: holds was true, and is now false',
  ]);
});

test('a self-test lists changed answers and removed questions, but not new ones', () => {
  const before = { same: ['1'], changed: ['true', 'x'], removed: ['2'] };
  const after = { same: ['1'], changed: ['false', 'x'], added: ['3'] };
  expect(listSelfTestChanges(before, after)).toEqual([
    'self-test changed: the answer was "true", and is now "false"',
    'self-test removed: the question is gone, or has another id',
  ]);
});

test('a changed answer is recorded only with the flag', () => {
  vi.stubEnv('ORRERY_ACCEPT', '');
  expect([mayRecord([]), mayRecord(['a change'])]).toEqual([true, false]);
  expect(() => reportChanges(['a change'])).toThrow(/a change[\s\S]*regenerate -- --accept/);
  vi.stubEnv('ORRERY_ACCEPT', '1');
  expect(mayRecord(['a change'])).toBe(true);
});

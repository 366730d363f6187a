/**
 * Checks for every shipped lesson and seed that it can be narrated and that what it says is true.
 */

import { describe, expect, test } from 'vitest';
import type { LocalizedText } from '../../../../src/i18n/text';
import { resolveMoment } from '../../../../src/player/moments';
import type { TextVariant } from '../../../../src/scenario/format/types';
import { checkExpectation, getOutcome } from '../../../../src/scenario/run/outcome';
import {
  resolveAllAnswers,
  resolveAnswer,
  resolveLessonStep,
} from '../../../../src/worker/lessons/lessonResolver';
import { findMatchingVariant, renderNarration } from '../../../../src/worker/lessons/narration';
import type { FactValue } from '../../../../src/worker/protocol/types';
import { testEveryRun } from './everyRun';
import {
  getBranchLetters,
  getCachedRun,
  OLDER_LESSONS,
  SEEDS,
  SHIPPED,
  type ShippedRun,
} from './shipped';

type Facts = Readonly<Record<string, FactValue>>;

function testEveryLesson(title: string, check: (run: ShippedRun) => void): void {
  testEveryRun(title, check);
  for (const scenario of OLDER_LESSONS)
    test(`older ${scenario.id} ${title}`, () => check(getCachedRun(scenario, scenario.seed)));
}

function findMissingFacts(text: LocalizedText | null | undefined, facts: Facts): string[] {
  if (text == null) return [];
  return (['en', 'ko'] as const).flatMap((lang) =>
    renderNarration(text[lang], facts, lang).flatMap((segment) =>
      segment.kind === 'missing' ? [`${lang} {${segment.name}}: ${text[lang]}`] : [],
    ),
  );
}

function findMissingInVariant(variants: readonly TextVariant[], facts: Facts): string[] {
  const variant = findMatchingVariant(variants, facts);
  return variant === null ? ['no variant fits'] : findMissingFacts(variant.text, facts);
}

const resolveLessonSteps = ({ scenario, history, branchOf }: ShippedRun) =>
  scenario.lesson.map((step) => resolveLessonStep(history, branchOf, step));

testEveryLesson('meets every expectation, in every branch', ({ scenario, history, branchOf }) => {
  expect(history.failure).toBeNull();
  for (const expectation of scenario.expect) {
    const run = branchOf(expectation.branch) ?? history;
    const moment =
      expectation.at === 'end' ? { eventCount: run.length } : resolveMoment(run, expectation.at);
    const outcome =
      moment === null
        ? null
        : getOutcome(
            run.worldAt(moment.eventCount),
            run.runContext,
            'at' in moment ? moment.at : run.getTimeAfterEvents(moment.eventCount),
          );
    expect(checkExpectation(expectation, outcome), JSON.stringify(expectation)).toMatchObject({
      ok: true,
    });
  }
});

testEveryLesson('has a stop for every step, each later than the last, and has a poster', (run) => {
  const { scenario } = run;
  const stops = resolveLessonSteps(run)
    .filter((_, i) => !scenario.lesson[i].experiment)
    .map(({ at }) => at ?? Number.NaN);
  expect(stops).not.toContain(Number.NaN);
  expect(stops).toEqual([...new Set(stops)].sort((a, b) => a - b));
  expect(resolveMoment(run.history, scenario.poster)?.eventCount ?? 0).toBeGreaterThan(0);
});

testEveryLesson('has those stops on every other branch too', (run) => {
  const { branchOf, scenario } = run;
  for (const letter of getBranchLetters(scenario)) {
    const history = branchOf(letter);
    if (history === null) throw new Error(`no branch ${letter}`);
    const stops = scenario.lesson
      .filter(({ experiment }) => !experiment)
      .map((step) => resolveMoment(history, step.stop)?.at ?? -1);
    expect(stops, letter).toEqual([...new Set(stops)].sort((a, b) => a - b));
    expect(stops[0], letter).toBeGreaterThanOrEqual(0);
  }
});

testEveryLesson('has every number that its narration needs, in both languages', (run) => {
  const steps = resolveLessonSteps(run);
  const missing = run.scenario.lesson.flatMap(({ say, ask }, i) => {
    const facts = steps[i]?.facts ?? {};
    const options = ask !== null && 'options' in ask ? ask.options : [];
    return [
      ...findMissingInVariant(say, facts),
      ...findMissingFacts(ask?.question, facts),
      ...options.flatMap(({ text }) => findMissingFacts(text, facts)),
    ];
  });
  expect(missing).toEqual([]);
});

testEveryLesson(
  'answers and explains every question, and reveals no answer before it is asked',
  (run) => {
    const { scenario } = run;
    const steps = resolveLessonSteps(run);
    scenario.lesson.forEach((step, i) => {
      if (step.ask === null) return;
      const answer = resolveAnswer(run.history, run.branchOf, scenario.lesson, i);
      if (answer === null) throw new Error(`the question of step ${i + 1} has no answer`);
      // In a lesson with scenes, the next scene is the explanation.
      if (step.scene === null)
        expect(findMissingInVariant(step.ask.explain, answer.facts)).toEqual([]);
      else expect(scenario.lesson[i + 1]?.scene?.clauses ?? []).not.toEqual([]);
      if (step.ask.kind === 'choice') {
        const wrong = step.ask.options.filter(
          (_option, j) => answer.kind === 'choice' && j !== answer.option,
        );
        expect(wrong).toHaveLength(step.ask.options.length - 1);
        for (const { because } of wrong) {
          expect(because).not.toBeNull();
          expect(findMissingFacts(because, answer.facts)).toEqual([]);
        }
      }
      const reveal = step.ask.reveal === null ? steps[i + 1]?.at : steps[i]?.reveal;
      expect(reveal ?? -1).toBeGreaterThanOrEqual(steps[i]?.at ?? Number.NaN);
    });
  },
);

test('a client that a lesson mentions by name has a title in both languages', () => {
  const without = SHIPPED.flatMap(({ id, cluster, lesson, titles }) => {
    const said = lesson
      .flatMap(({ scene }) => scene?.clauses ?? [])
      .flatMap(({ say }) => say.map(({ text }) => text.en))
      .join(' ');
    return cluster.clients.flatMap(({ name }) => {
      const title = titles[`client/${name}`];
      const isWord = new RegExp(`\\b${name}\\b`).test(said);
      return isWord && /[a-z]/.test(title?.ko ?? name) ? [`${id}: ${name}`] : [];
    });
  });
  expect(without).toEqual([]);
});

describe('questions', () => {
  const questions = [...SHIPPED, ...OLDER_LESSONS].flatMap(({ id, lesson }) =>
    lesson.flatMap(({ ask }) => (ask === null ? [] : [{ id, ask }])),
  );

  test('are asked in every lesson, and of every kind', () => {
    expect([...new Set(questions.map(({ id }) => id))]).toEqual(SHIPPED.map(({ id }) => id));
    expect([...new Set(questions.map(({ ask }) => ask.kind))].sort()).toEqual([
      'choice',
      'entity',
      'number',
      'order',
    ]);
  });

  test('vary the position of the correct option', () => {
    const places = SHIPPED.flatMap((scenario) => {
      const { history, branchOf } = getCachedRun(scenario, scenario.seed);
      return resolveAllAnswers(history, branchOf, scenario).flatMap(({ answer }) =>
        answer?.kind === 'choice' ? [answer.option] : [],
      );
    });
    expect(new Set(places).size).toBeGreaterThanOrEqual(3);
    for (const place of new Set(places))
      expect(places.filter((other) => other === place).length).toBeLessThanOrEqual(
        places.length / 2,
      );
  });

  test('about order do not list their items in the correct order', () => {
    for (const scenario of [...SHIPPED, ...OLDER_LESSONS]) {
      const { history, branchOf } = getCachedRun(scenario, scenario.seed);
      for (const { answer } of resolveAllAnswers(history, branchOf, scenario))
        if (answer?.kind === 'order')
          expect(answer.order, scenario.id).not.toEqual([...answer.order].sort((a, b) => a - b));
    }
  });

  test('are answered by the run: with another seed another timer fires first', () => {
    const scenario = SHIPPED.find(({ id }) => id === 'first-election');
    if (scenario === undefined) throw new Error('first-election is not shipped');
    const first = SEEDS.map((seed) => {
      const { history, branchOf } = getCachedRun(scenario, seed);
      return resolveAllAnswers(history, branchOf, scenario).find(
        ({ answer }) => answer?.kind === 'entity',
      );
    });
    expect(first).not.toContain(undefined);
    expect(new Set(first.map((cached) => JSON.stringify(cached?.answer))).size).toBeGreaterThan(1);
  });
});

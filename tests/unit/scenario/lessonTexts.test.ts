/**
 * Checks the text of every shipped lesson: short enough, complete in both languages, and in the
 * project's tone.
 */

import { describe, expect, test } from 'vitest';
import { GLOSSARY } from '../../../src/i18n/glossary';
import { isParticle } from '../../../src/i18n/korean';
import type { LocalizedText } from '../../../src/i18n/text';
import { getPlaceholders } from '../../../src/scenario/checkLesson';
import type { LessonStep, RunTest } from '../../../src/scenario/types';
import { SHIPPED } from './shipped';

/** Collects every text that a step can show, including variants. */
function collectTexts({ say, ask }: LessonStep): LocalizedText[] {
  const options = ask !== null && 'options' in ask ? ask.options : [];
  return [
    ...say.map(({ text }) => text),
    ...(ask === null ? [] : [ask.question, ...ask.explain.map(({ text }) => text)]),
    ...(ask?.because == null ? [] : [ask.because]),
    ...options.map(({ text }) => text),
    ...options.flatMap((option) =>
      'because' in option && option.because !== null ? [option.because] : [],
    ),
  ];
}

describe.each(SHIPPED.map((scenario) => [scenario.id, scenario] as const))(
  '%s',
  (_id, scenario) => {
    const texts = scenario.lesson.flatMap(collectTexts);

    test('has five to nine steps', () => {
      expect(scenario.lesson.length).toBeGreaterThanOrEqual(5);
      expect(scenario.lesson.length).toBeLessThanOrEqual(9);
    });

    test('shows no more than 60 words, or 120 characters of Korean, at once', () => {
      for (const { en, ko } of texts) {
        expect(en.split(/\s+/).length, en).toBeLessThanOrEqual(60);
        for (const paragraph of ko.split('\n\n'))
          expect(paragraph.length, paragraph).toBeLessThanOrEqual(120);
        // A term that Korean uses in English needs no translation.
        if (!GLOSSARY.some(({ name }) => name.ko === ko)) expect(ko).toMatch(/[가-힣]/);
      }
    });

    test('uses the same facts and the same code spans in both languages', () => {
      for (const { en, ko } of texts) {
        expect([...new Set(getPlaceholders(ko))].sort(), en).toEqual(
          [...new Set(getPlaceholders(en))].sort(),
        );
        const verbatim = (text: string) => [...text.matchAll(/`[^`]+`/g)].map(String).sort();
        expect(verbatim(ko), en).toEqual(verbatim(en));
      }
    });

    test('leaves particles after facts to the particle function', () => {
      for (const { en, ko } of texts) {
        for (const [, pair = ''] of ko.matchAll(/\{[a-z][a-z0-9]*:([^}]*)\}/g))
          expect(isParticle(pair), ko).toBe(true);
        expect(ko).not.toMatch(/\}(은|는|이|가|을|를|과|와|예요|이에요)(?![가-힣])/);
        expect(en).not.toMatch(/\{[a-z0-9]+:/);
      }
    });

    test('has no exclamation marks, "simply" or "just"', () => {
      for (const { en, ko } of [scenario.title, scenario.description, ...texts]) {
        expect(en + ko).not.toContain('!');
        expect(en).not.toMatch(/\b(simply|just)\b/i);
      }
    });

    test('uses every fact that it declares', () => {
      scenario.lesson.forEach((step, i) => {
        const used = new Set([
          ...collectTexts(step).flatMap(({ en }) => getPlaceholders(en)),
          // A message filter may use a name that only the run knows.
          ...(step.scene?.fly ?? []).flatMap((flight) =>
            Object.values(flight).flatMap((value) =>
              typeof value === 'string' ? getPlaceholders(value) : [],
            ),
          ),
          ...[...step.say, ...(step.ask?.explain ?? [])].flatMap(({ if: condition }) =>
            condition === null ? [] : [condition.fact],
          ),
          ...(step.ask?.kind === 'choice' ? step.ask.options : []).flatMap(({ if: condition }) =>
            collectFactNames(condition),
          ),
        ]);
        const declared = Object.keys({ ...step.facts, ...step.ask?.facts });
        expect(
          declared.filter((name) => !used.has(name)),
          `step ${i + 1}`,
        ).toEqual([]);
      });
    });
  },
);

function collectFactNames(condition: RunTest | null): string[] {
  if (condition === null) return [];
  if ('all' in condition) return condition.all.flatMap(collectFactNames);
  return 'fact' in condition ? [condition.fact] : [];
}

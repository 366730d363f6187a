/** Finds the options whose `equals` can never hold, because it has another type than the value. */

import type { Lang } from '../../i18n/text';
import type { BranchLookup } from '../../player/branchCache';
import type { History } from '../../player/history';
import { createFinding, type Finding } from '../../scenario/format/findings';
import type { RunTest } from '../../scenario/format/types';
import { getAllByPath } from '../../scenario/run/outcome';
import {
  flattenTest,
  getComparedValue,
  getTestedOutcome,
  resolveFacts,
  resolveReveal,
} from './lessonResolver';

export const typeMismatchTexts = {
  en: {
    text: (name: string) =>
      `${name} is a string, so it never equals a value without quotation marks`,
    other: (name: string) =>
      `${name} is not a string, so it never equals a value in quotation marks`,
    fix: (value: string) => `write equals: ${value}`,
  },
  ko: {
    text: (name: string) => `${name} 값은 문자열이라서 따옴표 없는 값과 일치하지 않아요`,
    other: (name: string) => `${name} 값은 문자열이 아니라서 따옴표로 감싼 값과 일치하지 않아요`,
    fix: (value: string) => `이렇게 적으세요: equals: ${value}`,
  },
} as const;

/** The findings' paths start at the step. */
export function findTypeMismatches(
  history: History,
  branchOf: BranchLookup,
  index: number,
  lang: Lang,
): Finding[] {
  const { lesson } = history.input.scenario;
  const step = lesson[index];
  if (step?.ask?.kind !== 'choice') return [];
  const facts = resolveFacts(history, branchOf, { ...step.facts, ...step.ask.facts });
  const reveal = resolveReveal(history, lesson.slice(index));
  const readValues = (test: RunTest): unknown[] => {
    if ('path' in test)
      return getAllByPath(getTestedOutcome(history, branchOf, test, reveal), test.path);
    const fact = 'fact' in test ? facts[test.fact] : undefined;
    return fact === undefined ? [] : [getComparedValue(fact)];
  };
  const texts = typeMismatchTexts[lang];
  return step.ask.options.flatMap((option, j) =>
    flattenTest(option.if).flatMap((test) => {
      if (!('path' in test || 'fact' in test)) return [];
      const intended = toggleQuotes(test.equals);
      if (intended === null) return [];
      const values = readValues(test).filter((value) => value != null);
      if (values.length === 0 || values.some((value) => typeof value !== typeof intended))
        return [];
      const formatMessage = typeof intended === 'string' ? texts.text : texts.other;
      return createFinding(
        ['ask', 'options', j, 'if'],
        formatMessage('path' in test ? test.path : test.fact),
        texts.fix(JSON.stringify(intended)),
      );
    }),
  );
}

/** Returns the value with quotation marks added or removed; null if they make no difference to it. */
function toggleQuotes(value: unknown): string | number | boolean | null {
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (typeof value !== 'string') return null;
  if (value === 'true' || value === 'false') return value === 'true';
  return /^-?\d+(\.\d+)?$/.test(value) ? Number(value) : null;
}

/**
 * Builds a review card for an experiment's follow-up question (its "new case"), with the setting
 * that the student had chosen.
 */

import type { Lang } from '../../../i18n/text';
import { type Card, pickAnswerOptions } from '../../activities/self-test/round';
import type { NewCaseMiss } from '../../session/saved-work/newCaseMiss';
import { findCourseStep, type LessonOutline } from './courseSteps';

export const newCaseCardTexts = {
  en: { kept: 'You met the goals with', newCase: 'A new case:' },
  ko: { kept: '목표를 이룬 내 선택:', newCase: '새 상황:' },
};

/** Returns nothing if the lesson's experiment has changed since the miss. */
export function createNewCaseCard(
  { lesson, id, hash, setting, outcome }: NewCaseMiss,
  outlines: readonly LessonOutline[],
  random: () => number,
): Card | undefined {
  const { newCase, index = 0 } = findCourseStep(outlines, { lesson, id }) ?? {};
  const right = newCase?.options.find(({ outcomes }) => outcomes.includes(outcome));
  if (newCase?.hash !== hash || right === undefined) return undefined;
  const { task, controls, question, options } = newCase;
  const listChoices = (lang: Lang) =>
    controls.map(({ label, values }, i) => `${label[lang]}: ${values[setting[i] ?? 0]?.[lang]}`);
  const ask = (lang: Lang) =>
    `${task[lang]} ${newCaseCardTexts[lang].kept} ${listChoices(lang).join(' · ')}. ${newCaseCardTexts[lang].newCase} ${question[lang]}`;
  const ordered = [right, ...options.filter((option) => option !== right)];
  return {
    id,
    prompt: { en: ask('en'), ko: ask('ko') },
    options: pickAnswerOptions(
      ordered.map(({ text }) => ({ label: text })),
      random,
    ),
    reasons: [],
    newCase: { lesson, index, setting },
    step: { lesson, id },
    misses: 0,
    isSolved: false,
  };
}

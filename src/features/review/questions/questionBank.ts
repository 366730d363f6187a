/** The questions with the answers that their runs gave. `npm run regenerate` records those. */

import { inBothLanguages, type LocalizedText } from '../../../i18n/text';
import answers from './answers.json' with { type: 'json' };
import type { Topic, Variant } from './topic';
import { VARIANTS } from './topics';

export interface Question extends Variant {
  readonly id: string;
  readonly topic: Topic;
  readonly answer: string;
}

const RECORDED: Readonly<Record<string, readonly string[]>> = answers;

export const QUESTIONS: readonly Question[] = VARIANTS.flatMap((variant) => {
  const [answer, listing] = RECORDED[variant.id] ?? [];
  return answer === undefined ? [] : { ...variant, answer, ...(listing && { listing }) };
});

export function getLabel({ topic }: Question, answer: string): LocalizedText {
  return topic.labels?.[answer] ?? inBothLanguages(answer);
}

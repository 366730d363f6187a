/** Finds sentences that YAML has split at a comma. Only the source text shows this mistake. */

import { isScalar, isSeq, type Scalar } from 'yaml';
import type { Lang } from '../../i18n/text';
import { createFinding, type Finding } from '../format/findings';
import { parseScenarioFile } from './yaml';

const SENTENCE_END = /[.!?…][)”’"']?$/;

export const cutSentenceTexts = {
  en: {
    message: (start: string) => `the comma after "${start}" ends the clause, and is not shown`,
    fix: 'put each clause in quotation marks: ["One, two."]',
  },
  ko: {
    message: (start: string) => `"${start}" 뒤의 쉼표는 표시되지 않고, 문장이 거기서 나뉘어요`,
    fix: '문장마다 따옴표로 감싸세요: ["하나, 둘."]',
  },
} as const;

export function findCutSentences(text: string, lang: Lang): Finding[] {
  const { scenario } = parseScenarioFile(text);
  const steps = scenario.get('lesson');
  if (!isSeq(steps)) return [];
  const { message, fix } = cutSentenceTexts[lang];
  return steps.items.flatMap((_, i) => {
    const path = ['lesson', i, 'clauses'];
    const clauses = scenario.getIn(path);
    if (!isSeq(clauses) || !clauses.flow) return [];
    const { items } = clauses;
    const cut = items
      .filter(isUnquoted)
      .find(
        (item) =>
          isUnquoted(items[items.indexOf(item) + 1]) && !SENTENCE_END.test(String(item.value)),
      );
    return cut ? createFinding([...path, items.indexOf(cut)], message(String(cut.value)), fix) : [];
  });
}

function isUnquoted(node: unknown): node is Scalar {
  return isScalar(node) && node.type === 'PLAIN';
}

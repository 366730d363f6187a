/** Stores a student's answers to a guide's multiple-choice questions. They earn no points. */

import { useEffect, useState } from 'react';
import * as v from 'valibot';
import { useOrrery } from '../../hooks/useOrrery';
import { toLineOfText } from '../../scenario/guides/questions';
import type { GuideQuestion } from '../../scenario/guides/types';
import { readValue, writeValue } from '../labs/labStorage';
import { useTalkAnswer } from '../talk/useTalkAnswer';

const answerSchema = v.object({
  part: v.number(),
  /** The question's index within its part (page), starting at 0. */
  index: v.number(),
  /** The latest choice. After an undo, a prediction can be answered again. */
  option: v.number(),
  /** Whether the first choice was right. Null in homework, which omits the correct answers. */
  isRight: v.nullable(v.boolean()),
});

export type GuideAnswer = v.InferOutput<typeof answerSchema>;

/**
 * Returns the answers and a function that records one. If `storageKey` is null, they are kept only
 * in memory. They are cleared when the student restarts the guide.
 */
export function useAnswers(storageKey: string | null) {
  const { store } = useOrrery();
  const reportToTalk = useTalkAnswer();
  const [answers, setAnswers] = useState<readonly GuideAnswer[]>(() => {
    const stored = v.safeParse(v.array(answerSchema), storageKey && readValue(storageKey));
    return stored.success ? stored.output : [];
  });
  useEffect(
    () =>
      store.subscribe(({ run, branches }) => {
        const hasStartedOver =
          run?.input.actions.length === 0 && branches.past.at(-1)?.edit.kind === 'drop';
        if (!hasStartedOver || answers.length === 0) return;
        setAnswers([]);
        if (storageKey !== null) writeValue(storageKey, []);
      }),
    [store, storageKey, answers],
  );
  function record(question: GuideQuestion, given: Omit<GuideAnswer, 'isRight'>): void {
    const { part, index, option } = given;
    const earlier = answers.find((other) => other.part === part && other.index === index);
    const { prompt, options, answer } = question;
    const isRight = answer === null ? null : option === answer;
    const others = answers.filter((other) => other !== earlier);
    // A repeated answer updates `option`, but keeps `isRight` from the first attempt.
    const all = [...others, { isRight: earlier ? earlier.isRight : isRight, ...given }];
    setAnswers(all);
    if (storageKey !== null) writeValue(storageKey, all);
    if (answer === null || earlier !== undefined) return;
    const getLabel = (i: number) => toLineOfText(options[i]?.label ?? []);
    reportToTalk({
      id: `${part}.${index}`,
      question: toLineOfText(prompt),
      chosen: getLabel(option),
      correct: getLabel(answer),
      isRight: option === answer,
    });
  }
  return [answers, record] as const;
}

/**
 * Records a student's answers, so that a talk's last page can list the mistakes. A talk is a
 * sequence of slides, lessons and labs.
 */

import { useCallback } from 'react';
import { useOrrery } from '../../hooks/useOrrery';
import { getPartKey } from '../../protocols/talk';
import { recordAnswer, type TalkAnswer } from './playedTalks';

/**
 * Returns a function that stores an answer for the current part of the talk. The function does
 * nothing unless the student is going through a talk without a presenter.
 */
export function useTalkAnswer(): (answer: Omit<TalkAnswer, 'part'>) => void {
  const { store } = useOrrery();
  return useCallback(
    (answer) => {
      const { talk } = store.getState().view;
      const part = talk?.parts[talk.index];
      if (talk?.alone && part) recordAnswer(talk.alone.name, { ...answer, part: getPartKey(part) });
    },
    [store],
  );
}

/**
 * The answer id for the result of a level, an exercise in which the student plays a component. In
 * that answer, `chosen` is why the level was lost, and `correct` is the rule that it teaches.
 */
export const LEVEL_ANSWER_ID = 'level';

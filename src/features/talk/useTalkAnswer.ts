/** Records a student's answers, so that a talk's last page can list the mistakes. */

import { useCallback } from 'react';
import { useOrrery } from '../../hooks/useOrrery';
import { getPartKey } from '../../protocols/talk';
import { recordAnswer, type TalkAnswer } from './playedTalks';

/** Returns a function that keeps an answer for the ending of a talk that is played alone. */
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
 * The id of a level's answer. Its `chosen` says why the level was lost, and `correct` is its rule.
 */
export const LEVEL_ANSWER_ID = 'level';

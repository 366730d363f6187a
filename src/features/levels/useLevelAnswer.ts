/**
 * Reports a level's result to the talk that includes the level. A level is an exercise in which the
 * student makes the decisions of a component, such as the scheduler. A talk is a sequence of
 * slides, lessons and labs.
 */

import { useEffect } from 'react';
import type { LevelPlay } from '../../scenario/levels/types';
import { LEVEL_ANSWER_ID, useTalkAnswer } from '../talk/useTalkAnswer';
import { useLevel } from './levelContext';
import { findFailedGoals } from './verdicts';

/**
 * Records the result of the student's first attempt for the talk's last page: why the level was
 * lost, and the rule that it teaches.
 */
export function useLevelAnswer(play: LevelPlay | null): void {
  const { opened, context } = useLevel();
  const recordAnswer = useTalkAnswer();
  useEffect(() => {
    if (play === null || play.status === 'waiting') return;
    const { scenario, lab } = opened;
    const { mistake } = findFailedGoals(play);
    const goal = mistake && lab.goals[play.checklist.goals.indexOf(mistake)];
    const whyLost = mistake?.note ?? goal?.because ?? goal?.text;
    recordAnswer({
      id: LEVEL_ANSWER_ID,
      question: scenario.title[context.lang],
      chosen: whyLost?.[context.lang] ?? '',
      correct: lab.cause[context.lang],
      isRight: play.status === 'solved',
    });
  }, [play, opened, context, recordAnswer]);
}

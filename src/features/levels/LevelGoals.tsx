/**
 * The checklist of goals in a level, an exercise in which the student makes a component's
 * decisions.
 */

import { LabText } from '../../components/LabText';
import type { LevelPlay } from '../../scenario/levels/types';
import { useLabTexts } from '../labs/labTexts';
import { StatusMark } from '../labs/StatusMark';
import { useLevel } from './levelContext';
import { findFailedGoals } from './verdicts';

/** Maps each kind of `StatusMark` icon to a goal status. */
const GOAL_STATUSES = { done: 'met', failed: 'unmet', untested: 'unchecked' } as const;

/**
 * Lists a level's goals with their status. The reason is shown under one failed goal: the first
 * that can no longer be met, or else the first.
 */
export function LevelGoals({ play }: { readonly play: LevelPlay | null }) {
  const { lab } = useLevel().opened;
  const texts = useLabTexts();
  const results = play?.checklist.goals ?? [];
  const { failed, mistake } = findFailedGoals(play);
  return (
    <ul className="level-goals" aria-label={texts.goals}>
      {lab.goals.map((goal, i) => {
        const result = results[i];
        const isFailed = result !== undefined && failed.includes(result);
        const unmetKind = isFailed ? 'failed' : 'untested';
        const kind = result?.status === 'met' ? 'done' : unmetKind;
        const status = GOAL_STATUSES[kind];
        const reason = result === mistake && (result?.note ?? goal.because);
        return (
          <li key={goal.id} data-goal={goal.id} data-status={status}>
            <StatusMark kind={kind} />
            <div>
              <span className="sr-only">{texts.goalStatus[status]}: </span>
              <LabText text={goal.text} />
              {mistake && reason && (
                <div className="labs-reason" role="alert">
                  <LabText text={reason} />
                </div>
              )}
            </div>
          </li>
        );
      })}
    </ul>
  );
}

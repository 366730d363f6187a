import type { LevelPlay } from '../../scenario/levels/types';
import { LabText } from '../labs/LabText';
import { useLabTexts } from '../labs/labTexts';
import { type MarkKind, StatusMark } from '../labs/StatusMark';
import { useLevel } from './levelContext';

/** The goals, and under the first one that is lost, why. */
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
        const kind: MarkKind = result?.status === 'met' ? 'done' : isFailed ? 'failed' : 'untested';
        const status = ({ done: 'met', failed: 'unmet', untested: 'unchecked' } as const)[kind];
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

/** The results of the goals that are shown as failed, and the one among them that is explained. */
export function findFailedGoals(play: LevelPlay | null) {
  const isOver = play !== null && play.checklist.waitsFor === undefined;
  const missed = (play?.checklist.goals ?? []).filter(
    ({ status, isDeadEnd }) => status === 'unmet' && (isOver || isDeadEnd),
  );
  // The reveal ends with the first broken constraint, so what failed later would be unexplained.
  const lostAt = Math.min(...missed.flatMap(({ brokenAt }) => brokenAt ?? []));
  const first = missed.filter(({ brokenAt }) => brokenAt === lostAt);
  const failed = first.length > 0 ? first : missed;
  return { failed, mistake: failed.find(({ isDeadEnd }) => isDeadEnd) ?? failed[0] };
}

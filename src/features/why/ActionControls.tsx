/**
 * Shown under the user's action that caused a problem: whether simulating the run again without it
 * makes the problem go away (the proof), and buttons that go to the action or open that run.
 */

import type { ActionOrigin } from '../../explain/why/types';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { UserAction } from '../../scenario/types';
import { listProblems } from '../../store/actions/diagnosis';
import { addReplayBranch } from '../../store/replayBranch';
import { useCauseTexts } from './causeTexts';

interface Props {
  readonly action: ActionOrigin;
  /**
   * Whether this is the last action in the chain of causes. A single replay omits all of the
   * chain's actions at once, so its result is shown only under the last one.
   */
  readonly isLast: boolean;
}

export function ActionControls({ action, isLast }: Props) {
  const { store, session, labRules } = useOrrery();
  const { lang, texts } = useCauseTexts();
  const { question, chain, proof } = useOrreryState(({ diagnosis }) => diagnosis);
  const blamedActions = chain?.actions ?? [];
  // In a lab, the run without the actions cannot be opened, because a lab has no branches. Nor can
  // the student go to an action in the lab's hidden setup.
  const remainingActions = isLast && labRules === undefined ? proof?.actions : null;
  const canGoToAction = labRules === undefined || action.at >= labRules.start;

  function replay(actions: readonly UserAction[], at: number): void {
    void session.enqueue(async (turn) => {
      const parent = store.getState().branches.current;
      const label = texts.without(blamedActions.map(({ command }) => command[lang]).join(', '));
      const forkedAt = blamedActions[0]?.at ?? 0;
      await turn.editBranches(
        (branches, cursor) => addReplayBranch(branches, { actions, label, forkedAt }, cursor),
        at,
      );
      listProblems(store, { parent, branch: store.getState().branches.current });
    });
  }

  return (
    <>
      {isLast && (
        <p className="cause-proof" role="status" data-proof={proof?.result}>
          {proof === undefined ? texts.proving : (proof?.text[lang] ?? texts.noProof)}
        </p>
      )}
      <div className="cause-buttons">
        {canGoToAction && (
          <button
            type="button"
            className="btn"
            onClick={() => session.pauseAndSeek({ eventCount: action.event + 1 })}
          >
            {texts.goTo}
          </button>
        )}
        {remainingActions && question && (
          <button
            type="button"
            className="btn primary"
            onClick={() => replay(remainingActions, question.at)}
          >
            {texts.replay(blamedActions.length)}
          </button>
        )}
      </div>
    </>
  );
}

/** Under a blamed action: the proof, and the ways to see it for oneself. */

import type { ActionOrigin } from '../../explain/why/types';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { UserAction } from '../../scenario/types';
import { listProblems } from '../../store/actions/diagnosis';
import { addReplayBranch } from '../../store/replayBranch';
import { useCauseTexts } from './causeTexts';

interface Props {
  readonly action: ActionOrigin;
  /** One replay leaves out all of a chain's actions, so only the last has its proof. */
  readonly isLast: boolean;
}

export function ActionControls({ action, isLast }: Props) {
  const { store, session, labRules } = useOrrery();
  const { lang, texts } = useCauseTexts();
  const { question, chain, proof } = useOrreryState(({ diagnosis }) => diagnosis);
  const blamed = chain?.actions ?? [];
  // A lab has no branches, and does not show its setup.
  const otherActions = isLast && labRules === undefined ? proof?.actions : null;
  const canGo = labRules === undefined || action.at >= labRules.start;

  async function replay(actions: readonly UserAction[], at: number): Promise<void> {
    const parent = store.getState().branches.current;
    const label = texts.without(blamed.map(({ command }) => command[lang]).join(', '));
    const forkedAt = blamed[0]?.at ?? 0;
    await session.editBranches(
      (branches, cursor) => addReplayBranch(branches, { actions, label, forkedAt }, cursor),
      at,
    );
    listProblems(store, { parent, branch: store.getState().branches.current });
  }

  return (
    <>
      {isLast && (
        <p className="cause-proof" role="status" data-proof={proof?.result}>
          {proof === undefined ? texts.proving : (proof?.text[lang] ?? texts.noProof)}
        </p>
      )}
      <div className="cause-buttons">
        {canGo && (
          <button
            type="button"
            className="btn"
            onClick={() => session.pauseAndSeek({ eventCount: action.event })}
          >
            {texts.goTo}
          </button>
        )}
        {otherActions && question && (
          <button
            type="button"
            className="btn primary"
            onClick={() => void replay(otherActions, question.at)}
          >
            {texts.replay(blamed.length)}
          </button>
        )}
      </div>
    </>
  );
}

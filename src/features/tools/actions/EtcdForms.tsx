/** The forms for etcd in the Change menu. */

import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { RuleName } from '../../../sim/control-plane/etcd/types';
import type { InvariantStatusView } from '../../../sim/control-plane/etcd/viewTypes';
import { getActionObstacle } from '../../../store/actionSelectors';
import type { State } from '../../../store/store';
import { RequestForm } from './RequestForm';
import { actionTexts } from './texts';

interface FormProps {
  readonly onDone: () => void;
}

export const ETCD_FORMS = {
  write: (props: FormProps) => <RequestForm kind="write" {...props} />,
  read: (props: FormProps) => <RequestForm kind="read" {...props} />,
  rules: RulesMenu,
};

const RULES: readonly RuleName[] = [
  'ownTermCommit',
  'oneVotePerTerm',
  'persistBeforeAnswer',
  'preVote',
  'checkQuorum',
];

/** Switches for five Raft safety and stability rules, each with an explanation. */
function RulesMenu() {
  const labels = actionTexts[useOrreryState(({ view }) => view.lang)];
  const { session } = useOrrery();
  const obstacle = useOrreryState(getActionObstacle);
  const invariantStatus = useOrreryState(selectInvariantStatus);
  if (invariantStatus === null) return null;
  return (
    <fieldset className="rules-sheet">
      <legend className="hint-text">
        {obstacle === 'none' ? labels.rulesHint : labels.obstacle[obstacle]}
      </legend>
      {RULES.map((rule) => (
        <label key={rule} data-rule={rule}>
          <input
            type="checkbox"
            checked={invariantStatus.rules[rule]}
            disabled={obstacle !== 'none'}
            onChange={({ target }) =>
              void session.act([{ do: 'set', rule, to: target.checked, target: null }])
            }
          />
          <span>
            <code>{rule}</code>
            {labels.rule[rule]}
          </span>
        </label>
      ))}
    </fieldset>
  );
}

function selectInvariantStatus({ instant }: State): InvariantStatusView | null {
  const invariantStatus = instant.objects.get('lamp');
  return invariantStatus?.kind === 'lamp' ? invariantStatus : null;
}

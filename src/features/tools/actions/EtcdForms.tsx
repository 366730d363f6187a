/** The forms for etcd in the Change menu. */

import type { FormEvent } from 'react';
import { useId, useState } from 'react';
import { CLIENT_TIMEOUT_MICROS } from '../../../actions/definition';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { VIEWER_CLIENT } from '../../../sim/clients/etcdctl/types';
import type { RuleName } from '../../../sim/control-plane/etcd/types';
import type { InvariantStatusView } from '../../../sim/control-plane/etcd/viewTypes';
import type { Consistency } from '../../../sim/kube/etcd-api/messages';
import { getActionObstacle } from '../../../store/actionSelectors';
import type { State } from '../../../store/store';
import { actionTexts } from './texts';
import { useTargetMember } from './useTarget';
import {
  MAX_KEY_CHARS,
  MemberSelect,
  SubmitButton,
  TextField,
  validateKey,
  WriteForm,
} from './WriteForm';

export const ETCD_FORMS = {
  write: WriteForm,
  read: ReadForm,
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

const CONSISTENCY_LEVELS: readonly Consistency[] = ['linearizable', 'serializable', 'leader-local'];

/** A form for a read at one of the three consistency levels, explaining each guarantee. */
function ReadForm({ onDone }: { onDone: () => void }) {
  const labels = actionTexts[useOrreryState(({ view }) => view.lang)];
  const usesLeaseReads = useOrreryState(
    ({ run }) => run?.input.scenario.cluster.etcd.readOnly === 'lease',
  );
  const { session } = useOrrery();
  const obstacle = useOrreryState(getActionObstacle);
  const member = useTargetMember();
  const id = useId();
  const [key, setKey] = useState('x');
  const [consistency, setConsistency] = useState<Consistency>('linearizable');
  const [targetMember, setTargetMember] = useState(member?.name ?? 'leader');
  const keyError = validateKey(key, labels);

  function onSubmit(event: FormEvent): void {
    event.preventDefault();
    if (keyError !== null || obstacle !== 'none') return;
    void session.act([
      {
        do: 'get',
        client: VIEWER_CLIENT,
        member: targetMember,
        key,
        consistency,
        timeout: CLIENT_TIMEOUT_MICROS,
      },
    ]);
    onDone();
  }

  return (
    <form className="action-form" onSubmit={onSubmit} data-form="read">
      <TextField
        label={labels.key}
        value={key}
        max={MAX_KEY_CHARS + 1}
        onChange={setKey}
        error={keyError}
      />
      <div className="action-field">
        <label htmlFor={id}>{labels.kind}</label>
        <select
          id={id}
          className="mono"
          value={consistency}
          aria-describedby={`${id}-means`}
          onChange={(event) =>
            setConsistency(
              CONSISTENCY_LEVELS.find((level) => level === event.target.value) ?? consistency,
            )
          }
        >
          {CONSISTENCY_LEVELS.map((level) => (
            <option key={level} value={level}>
              {level}
            </option>
          ))}
        </select>
      </div>
      <p id={`${id}-means`} className="field-help">
        {consistency === 'linearizable' && usesLeaseReads
          ? labels.leaseReadHint
          : labels.kinds[consistency]}
      </p>
      <MemberSelect value={targetMember} onChange={setTargetMember} />
      <SubmitButton label={labels.sendRead} isDisabled={keyError !== null} />
    </form>
  );
}

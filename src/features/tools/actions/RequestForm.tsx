import { type FormEvent, type ReactElement, useId, useState } from 'react';
import { CLIENT_TIMEOUT_MICROS } from '../../../actions/definition';
import { Select } from '../../../components/Select';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { VIEWER_CLIENT } from '../../../sim/clients/etcdctl/types';
import type { Consistency } from '../../../sim/kube/etcd-api/messages';
import { getActionObstacle } from '../../../store/actionSelectors';
import { actionTexts } from './texts';
import { useMemberNames, useTargetMember } from './useTarget';

const MAX_KEY_CHARS = 256;
const MAX_VALUE_CHARS = 1024;
const CONSISTENCY_LEVELS: readonly Consistency[] = ['linearizable', 'serializable', 'leader-local'];

interface Props {
  readonly kind: 'read' | 'write';
  readonly onDone: () => void;
}

/** Sends a request to one member, or to the leader at that time, like `etcdctl put` and `get`. */
export function RequestForm({ kind, onDone }: Props): ReactElement {
  const labels = actionTexts[useOrreryState(({ view }) => view.lang)];
  const { session } = useOrrery();
  const obstacle = useOrreryState(getActionObstacle);
  const id = useId();
  const memberNames = useMemberNames();
  const [member, setMember] = useState(useTargetMember()?.name ?? 'leader');
  const [key, setKey] = useState('x');
  const [value, setValue] = useState('1');
  const [consistency, setConsistency] = useState<Consistency>('linearizable');
  const lengthError = key.length > MAX_KEY_CHARS ? labels.keyTooLong : null;
  const keyError = key === '' ? labels.keyRequired : lengthError;
  const canSend = keyError === null && obstacle === 'none';

  function onSubmit(event: FormEvent): void {
    event.preventDefault();
    if (!canSend) return;
    const request = { client: VIEWER_CLIENT, member, key };
    const timeout = CLIENT_TIMEOUT_MICROS;
    void session.act([
      kind === 'write'
        ? { do: 'put', ...request, value, timeout }
        : { do: 'get', ...request, consistency, timeout },
    ]);
    onDone();
  }

  return (
    <form className="action-form" onSubmit={onSubmit} data-form={kind}>
      <TextField
        label={labels.key}
        value={key}
        max={MAX_KEY_CHARS + 1}
        onChange={setKey}
        error={keyError}
      />
      {kind === 'write' ? (
        <TextField
          label={labels.value}
          value={value}
          max={MAX_VALUE_CHARS}
          onChange={setValue}
          error={null}
        />
      ) : (
        <ConsistencyField value={consistency} onChange={setConsistency} />
      )}
      <div className="action-field">
        <label htmlFor={id}>{labels.atMember}</label>
        <Select
          id={id}
          value={member}
          options={[['leader', labels.leader], ...memberNames]}
          onChange={setMember}
        />
      </div>
      <p className="hint-text">
        {obstacle === 'none' ? labels.timeoutNote : labels.obstacle[obstacle]}
      </p>
      <button type="submit" className="btn primary" disabled={!canSend}>
        {kind === 'write' ? labels.sendWrite : labels.sendRead}
      </button>
    </form>
  );
}

/** Picks a read's consistency level, and explains its guarantee. */
function ConsistencyField(props: {
  readonly value: Consistency;
  readonly onChange: (value: Consistency) => void;
}): ReactElement {
  const labels = actionTexts[useOrreryState(({ view }) => view.lang)];
  const usesLeaseReads = useOrreryState(
    ({ run }) => run?.input.scenario.cluster.etcd.readOnly === 'lease',
  );
  const id = useId();
  return (
    <>
      <div className="action-field">
        <label htmlFor={id}>{labels.kind}</label>
        <Select
          id={id}
          className="mono"
          aria-describedby={`${id}-means`}
          options={CONSISTENCY_LEVELS}
          {...props}
        />
      </div>
      <p id={`${id}-means`} className="field-help">
        {props.value === 'linearizable' && usesLeaseReads
          ? labels.leaseReadHint
          : labels.kinds[props.value]}
      </p>
    </>
  );
}

interface TextFieldProps {
  readonly label: string;
  readonly value: string;
  readonly max: number;
  readonly onChange: (value: string) => void;
  /** The validation message, or null if the value is valid. */
  readonly error: string | null;
}

/** A single-line monospace input. */
function TextField({ label, value, max, onChange, error }: TextFieldProps) {
  const id = useId();
  return (
    <div className="action-field">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        className="mono"
        value={value}
        maxLength={max}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        aria-invalid={error !== null}
        aria-describedby={error === null ? undefined : `${id}-wrong`}
        onChange={(event) => onChange(event.target.value)}
      />
      {error !== null && (
        <p id={`${id}-wrong`} className="wrong" role="alert">
          {error}
        </p>
      )}
    </div>
  );
}

import type { FormEvent } from 'react';
import { useId, useState } from 'react';
import { CLIENT_TIMEOUT } from '../../actions/definition';
import type { Action } from '../../actions/registry';
import { HAND } from '../../components/client/types';
import { obstacleToActing } from '../../store/acting';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { texts } from './texts';
import { useMember, useNames } from './useTarget';

export const KEY_MAX = 256;
const VALUE_MAX = 1024;

/** A write, as `etcdctl put` sends it to one member. */
export function WriteForm({ onDone }: { onDone: () => void }) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const { session } = useOrrery();
  const obstacle = useOrreryState(obstacleToActing);
  const member = useMember();
  const [key, setKey] = useState('x');
  const [value, setValue] = useState('1');
  const [at, setAt] = useState(member?.name ?? 'leader');
  const wrong = keyProblem(key, words);

  function onSubmit(event: FormEvent): void {
    event.preventDefault();
    if (wrong !== null || obstacle !== 'none') return;
    const put: Action = {
      do: 'put',
      client: HAND,
      member: at,
      key,
      value,
      timeout: CLIENT_TIMEOUT,
    };
    void session.act([put]);
    onDone();
  }

  return (
    <form className="acting-form" onSubmit={onSubmit} data-form="write">
      <Field label={words.key} value={key} max={KEY_MAX + 1} onChange={setKey} wrong={wrong} />
      <Field label={words.value} value={value} max={VALUE_MAX} onChange={setValue} wrong={null} />
      <AtMember value={at} onChange={setAt} />
      <Send label={words.sendWrite} isOff={wrong !== null} />
    </form>
  );
}

export function keyProblem(
  key: string,
  words: { readonly noKey: string; readonly longKey: string },
): string | null {
  if (key === '') return words.noKey;
  return key.length > KEY_MAX ? words.longKey : null;
}

/** What is wrong, or else how long one waits; and the button. */
export function Send({ label, isOff }: { label: string; isOff: boolean }) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const obstacle = useOrreryState(obstacleToActing);
  const isStuck = obstacle !== 'none';
  return (
    <>
      <p className="look">{isStuck ? words.obstacle[obstacle] : words.patience}</p>
      <button type="submit" className="btn primary" disabled={isOff || isStuck}>
        {label}
      </button>
    </>
  );
}

interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly max: number;
  readonly onChange: (value: string) => void;
  /** What is wrong with it and what to do; null = nothing. */
  readonly wrong: string | null;
}

/** A line of machine text. */
export function Field({ label, value, max, onChange, wrong }: FieldProps) {
  const id = useId();
  return (
    <div className="acting-field">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        className="mono"
        value={value}
        maxLength={max}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        aria-invalid={wrong !== null}
        aria-describedby={wrong === null ? undefined : `${id}-wrong`}
        onChange={(event) => onChange(event.target.value)}
      />
      {wrong !== null && (
        <p id={`${id}-wrong`} className="wrong" role="alert">
          {wrong}
        </p>
      )}
    </div>
  );
}

/** Which member a request goes to: one by name, or whoever leads when it is sent. */
export function AtMember({ value, onChange }: { value: string; onChange: (name: string) => void }) {
  const id = useId();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const names = useNames();
  return (
    <div className="acting-field">
      <label htmlFor={id}>{words.at}</label>
      <select id={id} value={value} onChange={(event) => onChange(event.target.value)}>
        <option value="leader">{words.leader}</option>
        {names.map((name) => (
          <option key={name} value={name}>
            {name}
          </option>
        ))}
      </select>
    </div>
  );
}

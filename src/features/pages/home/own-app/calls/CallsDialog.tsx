/** Lists the calls between an app's pods. One press makes a call optional, removes it or adds one. */

import '../../../../session/files/openDialog.css';
import './calls.css';
import { useState } from 'react';
import { Select } from '../../../../../components/Select';
import { TitledDialog } from '../../../../../components/TitledDialog';
import { getAppGraph } from '../../../../../scenario/own-app/calls/appGraph';
import {
  CALL_MODES,
  type CallChoice,
  listCallableServices,
} from '../../../../../scenario/own-app/calls/callChoices';
import { getCallKey } from '../../../../../scenario/own-app/calls/findCalls';
import type { Manifest } from '../../../../../sim/kube/api/types';
import { useCallTexts } from './texts';

interface Props {
  readonly manifests: readonly Manifest[];
  /** The calls of the run, and those that it leaves out. */
  readonly initialRows: readonly CallChoice[];
  readonly onChange: (rows: readonly CallChoice[]) => void;
  readonly onClose: () => void;
}

const getName = (key: string): string => key.slice(key.indexOf('/') + 1);

export default function CallsDialog({ manifests, initialRows, onChange, onClose }: Props) {
  const texts = useCallTexts();
  // The rows answer a press at once, and the run follows.
  const [rows, setRows] = useState(initialRows);
  const { workloads, services } = getAppGraph(manifests);
  const namespaces = new Set(
    [...workloads.keys(), ...services.keys()].map((it) => it.split('/')[0]),
  );
  const formatKey = (key: string): string => (namespaces.size > 1 ? key : getName(key));
  function choose(choice: CallChoice): void {
    const next = [...new Map([...rows, choice].map((row) => [getCallKey(row), row])).values()];
    setRows(next);
    onChange(next);
  }
  return (
    <TitledDialog className="open-dialog own-app-calls" title={texts.title} onClose={onClose}>
      <p>{rows.length > 0 ? texts.about : texts.none}</p>
      <div className="own-app-call-list">
        {rows.map((row) => (
          <fieldset
            key={getCallKey(row)}
            aria-label={texts.describe(formatKey(row.from), formatKey(row.to))}
            data-mode={row.mode}
          >
            <b translate="no">{`${formatKey(row.from)} → ${formatKey(row.to)}`}</b>
            {CALL_MODES.map((mode) => (
              <label key={mode}>
                <input
                  type="radio"
                  name={getCallKey(row)}
                  checked={row.mode === mode}
                  onChange={() => choose({ ...row, mode })}
                />
                {texts.modes[mode]}
              </label>
            ))}
          </fieldset>
        ))}
      </div>
      <NewCall {...{ manifests, rows, formatKey }} onAdd={choose} />
    </TitledDialog>
  );
}

interface NewCallProps {
  readonly manifests: readonly Manifest[];
  readonly rows: readonly CallChoice[];
  readonly formatKey: (key: string) => string;
  readonly onAdd: (choice: CallChoice) => void;
}

function NewCall({ manifests, rows, formatKey, onAdd }: NewCallProps) {
  const texts = useCallTexts();
  const [wanted, setWanted] = useState({ from: '', to: '' });
  const listed = new Set(rows.map(getCallKey));
  const listTargets = (from: string): string[] =>
    listCallableServices(manifests, from).filter((to) => !listed.has(getCallKey({ from, to })));
  const callers = [...getAppGraph(manifests).workloads.keys()].filter(
    (key) => listTargets(key).length > 0,
  );
  const from = callers.find((key) => key === wanted.from) ?? callers[0];
  const targets = from === undefined ? [] : listTargets(from);
  const to = targets.find((key) => key === wanted.to) ?? targets[0];
  if (from === undefined || to === undefined) return null;
  return (
    <p className="own-app-new-call">
      <Select
        aria-label={texts.workload}
        value={from}
        options={callers.map((key) => [key, formatKey(key)])}
        onChange={(key) => setWanted({ from: key, to })}
      />
      <span aria-hidden="true">→</span>
      <Select
        aria-label={texts.service}
        value={to}
        options={targets.map((key) => [key, formatKey(key)])}
        onChange={(key) => setWanted({ from, to: key })}
      />
      <button type="button" className="btn" onClick={() => onAdd({ from, to, mode: 'required' })}>
        {texts.add}
      </button>
    </p>
  );
}

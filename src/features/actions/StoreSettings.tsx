/** A store's N, R and W, or its read mode. They apply to its clients from now on. */

import './storeSettings.css';
import { range } from 'd3-array';
import { useState } from 'react';
import type { Action } from '../../actions/registry';
import { useAllowsAction, useOrreryState } from '../../hooks/useOrrery';
import type { LaneView } from '../../sim/consistency/laneView';
import { getRequestOptions } from '../../sim/consistency/requestOptions';
import { getReadModes } from '../../sim/consistency/types';

interface StoreSettingsProps {
  readonly lane: LaneView;
  readonly onAct: (actions: readonly Action[]) => unknown;
}

export const TEXTS = {
  en: { apply: 'Apply', reads: 'Reads', tooLarge: 'R and W must not exceed N.' },
  ko: { apply: '적용', reads: '읽기', tooLarge: 'R과 W는 N보다 클 수 없어요.' },
};

/** When the settings change, as after an undo, the form shows them again. */
export function StoreSettings(props: StoreSettingsProps) {
  return <SettingsForm key={JSON.stringify(props.lane.protocol)} {...props} />;
}

function SettingsForm({ lane: view, onAct }: StoreSettingsProps) {
  const lang = useOrreryState((state) => state.view.lang);
  const { name: lane, protocol, nodes, order } = view;
  const initial = useOrreryState(({ run }) => run?.input.scenario.cluster.lab?.lanes[order]);
  const allows: (action: Action) => boolean = useAllowsAction();
  const [chosen, setChosen] = useState<Readonly<Record<string, string>>>({});
  const texts = TEXTS[lang];
  const fields: { name: string; value: string | number; options: (string | number)[] }[] = [];
  const actions: Action[] = [];
  let isTooLarge = false;
  if (protocol.kind === 'leaderless' && initial?.protocol.kind === 'leaderless') {
    const n = Number(chosen.N ?? protocol.n);
    const [r, w] = [Number(chosen.R ?? protocol.r), Number(chosen.W ?? protocol.w)];
    const sizes = range(1, initial.protocol.n + 1);
    const quorums = { do: 'quorums', lane, r, w } as const;
    const pairs = sizes.flatMap((r) => sizes.map((w) => ({ ...quorums, r, w }))).filter(allows);
    fields.push(
      { name: 'N', value: n, options: sizes.filter((n) => allows({ do: 'replicas', lane, n })) },
      { name: 'R', value: r, options: pairs.map((pair) => pair.r) },
      { name: 'W', value: w, options: pairs.map((pair) => pair.w) },
    );
    if (n !== protocol.n) actions.push({ do: 'replicas', lane, n });
    if (r !== protocol.r || w !== protocol.w) actions.push(quorums);
    isTooLarge = Math.max(r, w) > n;
  } else if ('reads' in protocol) {
    const modes = getReadModes(protocol.kind).filter((mode) => allows({ do: 'reads', lane, mode }));
    const mode = modes.find((other) => other === chosen[texts.reads]) ?? protocol.reads;
    fields.push({ name: texts.reads, value: mode, options: modes });
    if (mode !== protocol.reads) actions.push({ do: 'reads', lane, mode });
  }
  const offered = fields.filter(({ options }) => options.length > 0);
  if (offered.length === 0) return null;
  const productNames = Object.entries(getRequestOptions(view, 'read', nodes.length));
  return (
    <fieldset className="store-settings" data-lane={lane} aria-label={initial?.title[lang]}>
      <b>{initial?.title[lang]}</b>
      {offered.map(({ name, value, options }) => (
        <label key={name}>
          {name}
          <select
            name={name}
            value={value}
            onChange={({ target }) => setChosen({ ...chosen, [name]: target.value })}
          >
            {[...new Set([...options, value])].map((option) => (
              <option key={option} value={option}>
                {productNames.find(([, { reads }]) => reads === option)?.[0] ?? option}
              </option>
            ))}
          </select>
        </label>
      ))}
      <button
        type="button"
        className="btn"
        disabled={actions.length === 0 || isTooLarge || !actions.every(allows)}
        onClick={() => onAct(actions)}
      >
        {texts.apply}
      </button>
      {isTooLarge && <span role="alert">{texts.tooLarge}</span>}
    </fieldset>
  );
}

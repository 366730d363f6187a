/** A store's N, R and W, or its read mode. They apply to its clients from now on. */

import './storeSettings.css';
import { range } from 'd3-array';
import { useRef } from 'react';
import type { Action } from '../../actions/registry';
import { Dial } from '../../components/Dial';
import { useAllowsAction, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { LaneView } from '../../sim/consistency/laneView';
import { getRequestOptions } from '../../sim/consistency/requestOptions';
import { getReadModes } from '../../sim/consistency/types';
import { findOverlapMarks } from '../../views/consistency/overlapMarks';
import { clampQuorum, type Quorum } from '../../views/consistency/pbsEstimate';

interface StoreSettingsProps {
  readonly lane: LaneView;
  readonly onAct: (actions: readonly Action[]) => unknown;
}

export const TEXTS = { en: { reads: 'Reads' }, ko: { reads: '읽기' } };

/** Releasing a dial records its action. Only the values that a lab allows are offered. */
export function StoreSettings({ lane: view, onAct }: StoreSettingsProps) {
  const lang = useOrreryState((state) => state.view.lang);
  const { name: lane, protocol, nodes, order } = view;
  const initial = useOrreryState(({ run }) => run?.input.scenario.cluster.lab?.lanes[order]);
  const allows: (action: Action) => boolean = useAllowsAction();
  const { labRules } = useOrrery();
  // One action sets both R and W, so it must not undo a change that the view does not show yet.
  const requested = useRef<Quorum | null>(null);

  function listQuorumDials(current: Quorum, maxReplicas: number) {
    const listActions = (from: Quorum, { n, r, w }: Quorum): Action[] => [
      ...(n === from.n ? [] : [{ do: 'replicas', lane, n } as const]),
      ...(r === from.r && w === from.w ? [] : [{ do: 'quorums', lane, r, w } as const]),
    ];
    /** If the lab does not allow the other quorum to stay, that one moves too. */
    const turn = (from: Quorum, name: keyof Quorum, size: number) =>
      [{}, ...(name === 'n' ? [] : range(1, from.n + 1).map((other) => ({ r: other, w: other })))]
        .map((other) => clampQuorum({ ...from, ...other, [name]: size }))
        .find((to) => listActions(from, to).every(allows));
    async function apply(name: keyof Quorum, size: number): Promise<void> {
      const from = requested.current ?? current;
      const to = turn(from, name, size) ?? from;
      const actions = listActions(from, to);
      if (actions.length === 0) return;
      requested.current = to;
      try {
        await onAct(actions);
      } finally {
        if (requested.current === to) requested.current = null;
      }
    }
    return (['n', 'r', 'w'] as const).flatMap((name) => {
      const sizes = range(1, (name === 'n' ? maxReplicas : current.n) + 1);
      const quorums = sizes.flatMap((size) => turn(current, name, size) ?? []);
      if (quorums.length < 2) return [];
      const marks = findOverlapMarks(quorums, lang).map(({ value, text }) => ({
        value: quorums[value]?.[name] ?? 0,
        text,
      }));
      return (
        <Dial
          key={name}
          name={name.toUpperCase()}
          label={name.toUpperCase()}
          stops={quorums.map((quorum) => ({ value: quorum[name], text: String(quorum[name]) }))}
          value={current[name]}
          // In a lab, a mark would give the answer away.
          {...(labRules === undefined && { marks })}
          onRelease={(size) => apply(name, size)}
        />
      );
    });
  }

  function listReadDials() {
    if (!('reads' in protocol)) return [];
    const productNames = Object.entries(getRequestOptions(view, 'read', nodes.length));
    const stops = getReadModes(protocol.kind)
      .toReversed()
      .filter((mode) => mode === protocol.reads || allows({ do: 'reads', lane, mode }))
      .map((mode) => ({
        value: mode,
        text: productNames.find(([, { reads }]) => reads === mode)?.[0] ?? mode,
      }));
    if (stops.length < 2) return [];
    return [
      <Dial
        key="reads"
        name="reads"
        label={TEXTS[lang].reads}
        stops={stops}
        value={protocol.reads}
        onRelease={(mode) => onAct([{ do: 'reads', lane, mode }])}
      />,
    ];
  }

  const dials =
    protocol.kind === 'leaderless' && initial?.protocol.kind === 'leaderless'
      ? listQuorumDials(protocol, initial.protocol.n)
      : listReadDials();
  if (dials.length === 0) return null;
  return (
    <fieldset className="store-settings" data-lane={lane} aria-label={initial?.title[lang]}>
      <b>{initial?.title[lang]}</b>
      {dials}
    </fieldset>
  );
}

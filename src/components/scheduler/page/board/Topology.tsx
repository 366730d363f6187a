import { memo, useState } from 'react';
import { sayRefusal, shortKey } from '../../../../explain/refusalWords';
import type { Lang } from '../../../../i18n/text';
import { itemAt } from '../../matrixView';
import type { Branch, TopologyView } from '../../nodeViews';
import { boardTexts } from './boardTexts';
import { type Cursor, type Line, NodeGrid, useInView, useLetters } from './NodeGrid';

interface TopologyProps {
  readonly topology: TopologyView;
  readonly lang: Lang;
  readonly height: number;
  readonly onConstraint: (index: number) => void;
  readonly onToggle: (path: string) => void;
}

/** Up to so many pods in a row are drawn one by one. */
const COUNTABLE = 24;

/** Zone → rack → node, with the pods that a constraint counts and the line that maxSkew draws. */
export const Topology = memo(function Topology({
  topology,
  lang,
  height,
  onConstraint,
  onToggle,
}: TopologyProps) {
  const words = boardTexts[lang];
  const { ruler, pitch, isNarrow } = useLetters();
  const [cursor, setCursor] = useState<Cursor | null>(null);
  const rule = topology.constraints[topology.shown];
  const line = topology.least + (rule?.maxSkew ?? 0);
  const needed = Math.max(isNarrow ? 5 : 10, topology.most + 1, line + 1);
  // A round number, so that one pod more does not move every bar.
  const unit = 10 ** (String(needed).length - 1);
  const span = Math.ceil(needed / unit) * unit;
  const share = (pods: number) => `${(100 * pods) / span}%`;
  const nameOf = ({ key, name }: Branch) => (key === '' ? name : `${shortKey(key)}=${name || '–'}`);
  const isOver = ({ skew }: Branch) => skew !== null && skew > (rule?.maxSkew ?? 0);
  const verdict = ({ key, feasible, nodes, refusals }: Branch) =>
    key === ''
      ? refusals.map((one) => sayRefusal(one, lang)).join('; ') || words.fits
      : words.feasibleOf(feasible, nodes);

  function lineAt(row: number): Line {
    const branch = itemAt(topology.branches, row) as Branch; // the grid asks for no others
    const { count, skew, isHome, isOpen, depth } = branch;
    const pods = (
      <>
        <span className="board-count">{count + Number(isHome)}</span>
        <span className="board-pods" data-countable={span <= COUNTABLE}>
          <i style={{ width: share(count), backgroundSize: `${100 / (count || 1)}%` }} />
          {(isHome || (skew !== null && skew + topology.least > count)) && (
            <i data-own={isHome} style={{ width: share(1) }} />
          )}
          {skew !== null && <i data-line style={{ left: share(line) }} />}
        </span>
      </>
    );
    const name = <span style={{ marginLeft: `${depth}em` }}>{nameOf(branch)}</span>;
    return {
      'data-branch': branch.name,
      'data-domain': skew !== null,
      'data-over': isOver(branch) && rule?.isHard,
      cells: [
        { className: 'ng-name mono', 'aria-expanded': isOpen ?? undefined, children: name },
        { className: 'ng-result', children: pods },
        {
          className: 'ng-result board-skew',
          children: isOver(branch) ? `${skew} > ${rule?.maxSkew}` : skew,
        },
        ...(isNarrow
          ? []
          : [
              {
                className: 'ng-result',
                children: <span className="ng-said">{verdict(branch)}</span>,
              },
            ]),
      ],
    };
  }

  const why = useInView(String(cursor?.row ?? ''));
  const picked = itemAt(topology.branches, cursor?.row ?? -1);
  const heads = [
    words.domain,
    rule ? words.counted : words.allPods,
    words.skewHere,
    words.allFilters,
  ];
  return (
    <div className="verdicts">
      {ruler}
      <div className="board-chips mono">
        {[...topology.constraints.entries()].map(([i, { topologyKey, maxSkew, isHard }]) => (
          <button
            key={i}
            type="button"
            aria-pressed={i === topology.shown}
            onClick={() => onConstraint(i)}
          >
            {`${shortKey(topologyKey)}, maxSkew ${maxSkew}, ${isHard ? 'DoNotSchedule' : 'ScheduleAnyway'}`}
          </button>
        ))}
      </div>
      <p className="board-outcome">
        {rule === undefined ? (
          words.noSpread
        ) : (
          <>
            <b>{words.skewNow(topology.skew)}</b> {rule.isHard ? words.hard(line) : words.soft}{' '}
            {rule.isDefault && words.byDefault}
          </>
        )}
      </p>
      <NodeGrid
        source={topology}
        isDense={span > COUNTABLE}
        label={words.tabs.topology}
        className="board-tree"
        head={heads
          .slice(0, isNarrow ? 3 : 4)
          .map((children) => ({ className: 'ng-result', children }))}
        columns={`${Math.min(isNarrow ? 12 : 20, topology.longest * 0.6 + 7)}em minmax(0, 1fr) 7em${isNarrow ? '' : ' minmax(0, 1.2fr)'}`}
        count={topology.branches.ends.length}
        lineAt={lineAt}
        pitch={pitch}
        height={height}
        cursor={picked === undefined ? null : cursor}
        onCursor={setCursor}
        onPress={({ row, column }) => {
          const branch = itemAt(topology.branches, row);
          if (column === 0 && branch?.isOpen != null) onToggle(branch.path);
        }}
      />
      <p ref={why} className="ng-why" aria-live="polite">
        {picked && (
          <>
            <b>{nameOf(picked)}:</b> {verdict(picked)}.{' '}
            {picked.skew !== null &&
              words.skewSum(picked.skew + topology.least, topology.least, picked.skew)}
          </>
        )}
      </p>
    </div>
  );
});

/** The board's topology tab. */

import { memo, useState } from 'react';
import { describeRefusal, shortenLabelKey } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import { getPackedItem } from '../../../sim/cluster/inspection/scheduler/matrixView';
import type {
  TopologyBranch,
  TopologyView,
} from '../../../sim/cluster/inspection/scheduler/nodeViews';
import { boardTexts } from './boardTexts';
import {
  type GridCursor,
  type GridRow,
  NodeGrid,
  useGridMetrics,
  useScrollIntoView,
} from './NodeGrid';

interface TopologyProps {
  readonly topology: TopologyView;
  readonly lang: Lang;
  readonly height: number;
  readonly onConstraint: (index: number) => void;
  readonly onToggle: (path: string) => void;
}

/** Up to this many pods in a row are drawn individually. */
const MAX_INDIVIDUAL_PODS = 24;

/**
 * Shows zone → rack → node, with the pods that a constraint counts and a line at the limit that
 * maxSkew sets.
 */
export const Topology = memo(function Topology({
  topology,
  lang,
  height,
  onConstraint,
  onToggle,
}: TopologyProps) {
  const labels = boardTexts[lang];
  const { ruler, pitch, isNarrow } = useGridMetrics();
  const [cursor, setCursor] = useState<GridCursor | null>(null);
  const constraint = topology.constraints[topology.shown];
  const maxCountPerDomain = topology.minCount + (constraint?.maxSkew ?? 0);
  const needed = Math.max(isNarrow ? 5 : 10, topology.maxCount + 1, maxCountPerDomain + 1);
  // Rounded up, so that one more pod does not rescale every bar.
  const unit = 10 ** (String(needed).length - 1);
  const span = Math.ceil(needed / unit) * unit;
  const toPercent = (pods: number) => `${(100 * pods) / span}%`;
  const formatBranchName = ({ key, name }: TopologyBranch) =>
    key === '' ? name : `${shortenLabelKey(key)}=${name || '–'}`;
  const exceedsMaxSkew = ({ skew }: TopologyBranch) =>
    skew !== null && skew > (constraint?.maxSkew ?? 0);
  const describeBranch = ({ key, feasible, nodes, refusals }: TopologyBranch) =>
    key === ''
      ? refusals.map((refusal) => describeRefusal(refusal, lang)).join('; ') || labels.fits
      : labels.feasibleCount(feasible, nodes);

  function buildRow(row: number): GridRow {
    const branch = getPackedItem(topology.branches, row) as TopologyBranch; // the grid requests only valid rows
    const { count, skew, hasPod, isOpen, depth } = branch;
    const pods = (
      <>
        <span className="board-count">{count + Number(hasPod)}</span>
        <span className="board-pods" data-countable={span <= MAX_INDIVIDUAL_PODS}>
          <i style={{ width: toPercent(count), backgroundSize: `${100 / (count || 1)}%` }} />
          {(hasPod || (skew !== null && skew + topology.minCount > count)) && (
            <i data-own={hasPod} style={{ width: toPercent(1) }} />
          )}
          {skew !== null && <i data-line style={{ left: toPercent(maxCountPerDomain) }} />}
        </span>
      </>
    );
    const name = <span style={{ marginLeft: `${depth}em` }}>{formatBranchName(branch)}</span>;
    return {
      'data-branch': branch.name,
      'data-domain': skew !== null,
      'data-over': exceedsMaxSkew(branch) && constraint?.isHard,
      cells: [
        { className: 'ng-name mono', 'aria-expanded': isOpen ?? undefined, children: name },
        { className: 'ng-result', children: pods },
        {
          className: 'ng-result board-skew',
          children: exceedsMaxSkew(branch) ? `${skew} > ${constraint?.maxSkew}` : skew,
        },
      ],
    };
  }

  const explanationRef = useScrollIntoView(String(cursor?.row ?? ''));
  const pickedBranch = getPackedItem(topology.branches, cursor?.row ?? -1);
  const heads = [labels.domain, constraint ? labels.counted : labels.allPods, labels.skewHere];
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
            {`${shortenLabelKey(topologyKey)}, maxSkew ${maxSkew}, ${isHard ? 'DoNotSchedule' : 'ScheduleAnyway'}`}
          </button>
        ))}
      </div>
      <p className="board-outcome">
        {constraint === undefined ? (
          labels.noSpread
        ) : (
          <>
            <b>{labels.skewNow(topology.skew)}</b>{' '}
            {constraint.isHard ? labels.hardConstraint(maxCountPerDomain) : labels.softConstraint}{' '}
            {constraint.isDefault && labels.defaultConstraint}
          </>
        )}
      </p>
      <NodeGrid
        source={topology}
        isDense={span > MAX_INDIVIDUAL_PODS}
        label={labels.tabs.topology}
        className="board-tree"
        head={heads.map((children) => ({ className: 'ng-result', children }))}
        columns={`${Math.min(isNarrow ? 12 : 20, topology.maxNameLength * 0.6 + 7)}em minmax(0, 1fr) 7em`}
        count={topology.branches.ends.length}
        getRow={buildRow}
        rowHeight={pitch}
        height={height}
        cursor={pickedBranch === undefined ? null : cursor}
        onCursor={setCursor}
        onPress={({ row, column }) => {
          const branch = getPackedItem(topology.branches, row);
          if (column === 0 && branch?.isOpen != null) onToggle(branch.path);
        }}
      />
      <p ref={explanationRef} className="ng-why" aria-live="polite">
        {pickedBranch && (
          <>
            <b>{formatBranchName(pickedBranch)}:</b> {describeBranch(pickedBranch)}.{' '}
            {pickedBranch.skew !== null &&
              labels.skewSum(
                pickedBranch.skew + topology.minCount,
                topology.minCount,
                pickedBranch.skew,
              )}
          </>
        )}
      </p>
    </div>
  );
});

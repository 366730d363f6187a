/** The board's profiles tab. */

import { memo, useState } from 'react';
import { Select } from '../../../components/Select';
import { describeRefusal } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import { getPackedItem } from '../../../sim/cluster/inspection/scheduler/matrixView';
import type { ProfilesView } from '../../../sim/cluster/inspection/scheduler/nodeViews';
import type { NodeReview } from '../../../sim/control-plane/scheduler/types';
import { boardTexts } from './boardTexts';
import { matrixTexts } from './matrixTexts';
import {
  type GridCell,
  type GridCursor,
  type GridRow,
  NodeGrid,
  useGridMetrics,
  useScrollIntoView,
} from './NodeGrid';
import { ScoreColumns, ScoreFormulas, ScoreVerdict } from './Scores';

interface ProfilesProps {
  readonly profiles: ProfilesView;
  readonly lang: Lang;
  readonly height: number;
  readonly onProfilesChange: (names: readonly string[]) => void;
}

/** Compares the same pod and nodes under two profiles. */
export const Profiles = memo(function Profiles({
  profiles,
  lang,
  height,
  onProfilesChange,
}: ProfilesProps) {
  const { choices, sides, rows, maxNameLength } = profiles;
  const labels = { ...matrixTexts[lang], ...boardTexts[lang] };
  const { ruler, pitch, isNarrow } = useGridMetrics();
  const [cursor, setCursor] = useState<GridCursor | null>(null);
  const columns = `${Math.min(isNarrow ? 12 : 26, Math.max(8, maxNameLength)) * 0.6 + 1}em repeat(2, minmax(0, 1fr))`;
  const describeUnscored = (
    { refusals: [first], wasAsked }: Pick<NodeReview, 'refusals' | 'wasAsked'>,
    side: number,
  ) =>
    first
      ? describeRefusal(first, lang)
      : wasAsked
        ? (sides[side]?.error ?? labels.onlyOne)
        : labels.wouldFit;

  function buildRow(index: number): GridRow {
    const { name = '', sides: results = [] } = getPackedItem(rows, index) ?? {};
    const cells = results.map((result, i): GridCell => {
      const tied = sides[i]?.tied ?? [];
      const isBest = tied.includes(name);
      return {
        className: 'ng-result',
        'data-chosen': isBest,
        children:
          result.score === null ? (
            <span className="ng-reason">{describeUnscored(result, i)}</span>
          ) : (
            <ScoreVerdict
              score={result.score}
              isChosen={isBest}
              isTied={isBest && tied.length > 1}
              lang={lang}
            />
          ),
      };
    });
    return {
      'data-node': name,
      cells: [{ className: 'ng-name mono', children: <span>{name}</span> }, ...cells],
    };
  }

  const explanationRef = useScrollIntoView(String(cursor?.row ?? ''));
  const pickedRow = getPackedItem(rows, cursor?.row ?? -1);
  return (
    <div className="verdicts" data-narrow={isNarrow}>
      {ruler}
      <div className="board-sides" style={isNarrow ? undefined : { gridTemplateColumns: columns }}>
        <span />
        {[...sides.entries()].map(([i, { name }]) => (
          <Select
            key={i}
            aria-label={labels.profileLabel(i + 1)}
            value={name}
            options={choices}
            onChange={(chosen) => onProfilesChange(sides.map((item) => item.name).with(i, chosen))}
          />
        ))}
      </div>
      <NodeGrid
        source={profiles}
        label={labels.tabs.profiles}
        className="board-both"
        head={[
          { className: 'ng-name', children: labels.node },
          ...sides.map((side) => ({
            className: 'ng-result',
            children: <b className="ng-reason">{labels.choice(side.tied)}</b>,
          })),
        ]}
        columns={columns}
        count={rows.ends.length}
        getRow={buildRow}
        rowHeight={pitch}
        height={height}
        cursor={pickedRow === undefined ? null : cursor}
        onCursor={setCursor}
      />
      <div ref={explanationRef} className="ng-why board-tables" aria-live="polite">
        {pickedRow === undefined && <p className="hint-text">{labels.hint}</p>}
        {[...(pickedRow?.sides ?? []).entries()].map(([i, item]) => (
          <div key={i}>
            <b>{sides[i]?.name}</b>
            {item.score === null ? (
              <p>{describeUnscored(item, i)}</p>
            ) : (
              <>
                <ScoreColumns
                  scores={[item.score]}
                  chosenNode={sides[i]?.tied.find((name) => name === pickedRow?.name) ?? ''}
                  uniformPlugins={sides[i]?.uniformPlugins ?? []}
                  lang={lang}
                />
                <ScoreFormulas score={item.score} lang={lang} />
              </>
            )}
          </div>
        ))}
      </div>
    </div>
  );
});

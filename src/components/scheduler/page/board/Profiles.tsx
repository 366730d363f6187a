import { memo, useState } from 'react';
import { sayRefusal } from '../../../../explain/refusalWords';
import type { Lang } from '../../../../i18n/text';
import { itemAt } from '../../matrixView';
import type { ProfilesView } from '../../nodeViews';
import type { NodeReview } from '../../types';
import { boardTexts } from './boardTexts';
import { matrixTexts } from './matrixTexts';
import { type Cell, type Cursor, type Line, NodeGrid, useInView, useLetters } from './NodeGrid';
import { decidingOf, ScoreBar, ScoreLegend, ScoreTable, sayShared } from './Scores';

interface ProfilesProps {
  readonly profiles: ProfilesView;
  readonly lang: Lang;
  readonly height: number;
  readonly onSides: (names: readonly string[]) => void;
}

/** The same pod and the same nodes under two profiles. */
export const Profiles = memo(function Profiles({ profiles, lang, height, onSides }: ProfilesProps) {
  const { choices, sides, rows, longest } = profiles;
  const words = { ...matrixTexts[lang], ...boardTexts[lang] };
  const { ruler, pitch, isNarrow } = useLetters();
  const [cursor, setCursor] = useState<Cursor | null>(null);
  const best = Math.max(...sides.map((side) => decidingOf(side.best, side.shared)));
  const columns = `${Math.min(isNarrow ? 12 : 26, Math.max(8, longest)) * 0.6 + 1}em repeat(2, minmax(0, 1fr))`;
  const unscored = (
    { refusals: [first], wasAsked }: Pick<NodeReview, 'refusals' | 'wasAsked'>,
    side: number,
  ) =>
    first
      ? sayRefusal(first, lang)
      : wasAsked
        ? (sides[side]?.error ?? words.onlyOne)
        : words.wouldFit;

  function lineAt(index: number): Line {
    const { name = '', sides: said = [] } = itemAt(rows, index) ?? {};
    const cells = said.map((one, i): Cell => {
      const tied = sides[i]?.tied ?? [];
      const isBest = tied.includes(name);
      return {
        className: 'ng-result',
        'data-chosen': isBest,
        children:
          one.score === null ? (
            <span className="ng-said">{unscored(one, i)}</span>
          ) : (
            <ScoreBar
              score={one.score}
              shared={sides[i]?.shared ?? []}
              best={best}
              tie={isBest && tied.length > 1 ? words.tie : ''}
            />
          ),
      };
    });
    return {
      'data-node': name,
      cells: [{ className: 'ng-name mono', children: <span>{name}</span> }, ...cells],
    };
  }

  const why = useInView(String(cursor?.row ?? ''));
  const picked = itemAt(rows, cursor?.row ?? -1);
  return (
    <div className="verdicts" data-narrow={isNarrow}>
      {ruler}
      <div className="board-sides" style={isNarrow ? undefined : { gridTemplateColumns: columns }}>
        <span />
        {[...sides.entries()].map(([i, { name }]) => (
          <select
            key={i}
            aria-label={words.side(i + 1)}
            value={name}
            onChange={({ target }) => onSides(sides.map((one) => one.name).with(i, target.value))}
          >
            {choices.map((one) => (
              <option key={one}>{one}</option>
            ))}
          </select>
        ))}
      </div>
      <NodeGrid
        source={profiles}
        label={words.tabs.profiles}
        className="board-both"
        head={[
          { className: 'ng-name', children: words.node },
          ...sides.map((side) => ({
            className: 'ng-result',
            children: (
              <b className="ng-said">
                {words.takes(side.tied)} <small>{sayShared(side.best, side.shared, lang)}</small>
              </b>
            ),
          })),
        ]}
        columns={columns}
        count={rows.ends.length}
        lineAt={lineAt}
        pitch={pitch}
        height={height}
        cursor={picked === undefined ? null : cursor}
        onCursor={setCursor}
      />
      <ScoreLegend
        plugins={sides.flatMap(
          (side) => side.best?.plugins.filter(({ plugin }) => !side.shared.includes(plugin)) ?? [],
        )}
      />
      <div ref={why} className="ng-why board-tables" aria-live="polite">
        {picked === undefined && <p className="look">{words.hint}</p>}
        {[...(picked?.sides ?? []).entries()].map(([i, one]) => (
          <div key={i}>
            <b>
              {picked?.name}: {sides[i]?.name}
            </b>
            {one.score === null ? (
              <p>{unscored(one, i)}</p>
            ) : (
              <ScoreTable shared={sides[i]?.shared ?? []} score={one.score} lang={lang} />
            )}
          </div>
        ))}
      </div>
    </div>
  );
});

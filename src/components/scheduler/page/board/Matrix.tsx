import { memo, useMemo, useState } from 'react';
import type { Lang } from '../../../../store/view';
import { distinctRefusals, printAmount, refusalTexts, sayRefusal } from '../../refusalWords';
import {
  itemAt,
  namesOf,
  type Row,
  type Sheet,
  sheetOf,
  type Verdict,
  verdictOf,
} from '../../sheet';
import type { Review } from '../../types';
import { counts, type Link, letterOf } from './FailedMessage';
import { matrixTexts, PLUGIN_WORDS } from './matrixTexts';
import { type Cell, type Line, NodeGrid, ROWS_AT_ONCE, useInView, useLetters } from './NodeGrid';
import { decidingOf, ScoreBar, ScoreLegend, ScoreTable, sayShared } from './Scores';

interface MatrixProps {
  readonly review: Review | Sheet;
  /** `useLink(review.wording)`; the same one as the message's. */
  readonly link: Link;
  readonly lang: Lang;
  /** Pixels for rows; more of them are scrolled. */
  readonly height?: number;
  /** A plugin whose column and whose part of the scores are outlined. */
  readonly outlined?: string;
  /** Without the filters' columns: each node has its points, or its reason. */
  readonly isBrief?: boolean;
  /** A node's name was pressed. */
  readonly onNode?: (name: string) => void;
}

const VERDICTS = ['passed', 'refused', 'wouldRefuse', 'notRun', 'skipped', 'unasked'] as const;

/** Nodes × plugins: every verdict and every score of one search. It knows no store and no player. */
export const Matrix = memo(function Matrix({
  review,
  link,
  lang,
  height = 420,
  outlined = '',
  isBrief = false,
  onNode,
}: MatrixProps) {
  const words = matrixTexts[lang];
  const sheet = useMemo(() => ('rows' in review ? review : sheetOf(review)), [review]);
  const { ruler, em, width, isNarrow, isWall, pitch } = useLetters();
  const hasSkipped = !isNarrow && !isWall;
  const [isRanked, setRanked] = useState(true);
  const [wanted, setColumn] = useState(0);
  const count = sheet.order.length;
  const ranks = useMemo(() => new Uint32Array(count).map((_, i) => i), [count]);
  // Among very many, those that a fragment counts would be out of sight.
  const only = count > ROWS_AT_ONCE ? link.pressed : null;
  const places = useMemo(() => {
    const all = isRanked ? ranks : sheet.order;
    return only === null ? all : all.filter((i) => counts(only, namesOf(sheet)[i] ?? ''));
  }, [sheet, ranks, isRanked, only]);
  const nameAt = (row: number | null) => namesOf(sheet)[places[row ?? -1] ?? -1] ?? '';
  const rowAt = (row: number) => itemAt(sheet.rows, places[row] ?? -1);
  const filters = sheet.filters
    .map((filter, at) => ({ ...filter, at }))
    .filter(({ isSkipped }) => !isBrief && (hasSkipped || !isSkipped));
  const best = itemAt(sheet.rows, 0)?.score ?? null;
  const { shared } = sheet;
  const forAll = sayShared(best, shared, lang);
  const active = link.picked === '' ? -1 : places.indexOf(namesOf(sheet).indexOf(link.picked));
  const column = Math.min(wanted, filters.length + 1);
  const why = useInView(active < 0 ? '' : `${link.picked} ${column}`);
  const hasZones = sheet.hasZones && width >= 58 * em;
  const letters = Math.min(isNarrow ? 14 : 26, Math.max(8, sheet.longest)) + (hasZones ? 11 : 0);

  function lineAt(index: number): Line {
    const row = rowAt(index) as Row; // the grid asks for no others
    const isLit = counts(link.lit, row.name);
    const verdicts = filters.map(({ plugin, at }): Cell => {
      const verdict = verdictOf(sheet, row, at);
      return {
        className: 'ng-verdict',
        'aria-label': words.verdict[verdict],
        'data-verdict': verdict,
        'data-turned': row.turned.includes(plugin) || undefined,
        'data-outlined': plugin === outlined || undefined,
      };
    });
    const name = (
      <>
        <span title={row.name}>{row.name}</span>
        {hasZones && <small>{row.zone}</small>}
      </>
    );
    const result =
      row.score === null ? (
        <Outcome sheet={sheet} row={row} lang={lang} />
      ) : (
        <>
          <ScoreBar
            score={row.score}
            shared={shared}
            best={decidingOf(best, shared)}
            outlined={outlined}
            tie={isTied(sheet, row) ? words.tie : ''}
          />
          {forAll && !isBrief && (
            <small className="ng-whole">{`+${row.score.total - decidingOf(row.score, shared)} = ${row.score.total}`}</small>
          )}
        </>
      );
    return {
      'data-node': row.name,
      'data-lit': isLit,
      'data-chosen': row.name === sheet.node,
      cells: [
        { className: 'ng-name mono', children: name },
        ...verdicts,
        { className: 'ng-result', children: result },
      ],
    };
  }

  const head: Cell[] = [
    {
      className: 'ng-name',
      children: (
        <>
          {words.node} {hasZones && <small>{words.zone}</small>}
        </>
      ),
    },
    ...filters.map(({ plugin, isSkipped }) => ({
      className: 'ng-plugin',
      'data-skipped': isSkipped,
      'data-outlined': plugin === outlined || undefined,
      children: <span lang="en">{plugin}</span>,
    })),
    {
      className: 'ng-result',
      children:
        best === null ? (
          words.reason
        ) : (
          <>
            {words.scores} {forAll && <span className="ng-shared">{forAll}</span>}
          </>
        ),
    },
  ];
  const widths = filters.map(({ isSkipped }) => (isSkipped ? '1.5em' : 'minmax(1.5em, 2.25em)'));
  const picked = rowAt(active);
  const isOfUse = (verdict: Verdict) =>
    verdict === 'unasked' ? sheet.asked < count : verdict !== 'skipped' || hasSkipped;
  return (
    <div className="verdicts" data-narrow={isNarrow}>
      {ruler}
      <NodeGrid
        label={words.caption(sheet.pod.metadata.name)}
        className={isBrief ? 'ng-brief' : 'ng-matrix'}
        head={head}
        columns={`${letters * 0.6 + 1}em ${widths.join(' ')} minmax(0, 1fr)`}
        count={places.length}
        lineAt={lineAt}
        pitch={isNarrow && !isBrief ? 4 * em : pitch}
        height={height}
        cursor={active < 0 ? null : { row: active, column }}
        onCursor={(cursor) => {
          link.pick(nameAt(cursor?.row ?? null));
          link.pointNode('');
          if (only === null) link.press(null);
          setColumn(cursor?.column ?? 0);
        }}
        onPress={(at) => at.column === 0 && onNode?.(nameAt(at.row))}
        onHover={(row) => link.pointNode(nameAt(row))}
        reveal={
          link.lit === null
            ? -1
            : places.findIndex((i) => counts(link.lit, namesOf(sheet)[i] ?? ''))
        }
      />
      {best !== null && (
        <ScoreLegend
          plugins={best.plugins.filter(({ plugin }) => !shared.includes(plugin))}
          forAll={isNarrow && !isBrief ? forAll : ''}
        />
      )}
      <div className="ng-legend">
        {!isBrief &&
          VERDICTS.filter(isOfUse).map((verdict) => (
            <span key={verdict}>
              <i className="ng-verdict" data-verdict={verdict} />
              {words.verdict[verdict]}
            </span>
          ))}
        {!isBrief && (sheet.changes?.turned ?? 0) > 0 && (
          <span>
            <i className="ng-verdict" data-turned />
            {words.turned}
          </span>
        )}
        {only !== null && (
          <button type="button" className="link" onClick={() => link.press(null)}>
            {words.showAll(places.length, count)}
          </button>
        )}
        <button type="button" className="link" onClick={() => setRanked(!isRanked)}>
          {isRanked ? words.inOrder : words.bestFirst}
        </button>
      </div>
      <div ref={why} className="ng-why" aria-live="polite">
        {picked === undefined ? (
          <p className="look">{words.hint}</p>
        ) : (
          <Why sheet={sheet} row={picked} at={filters[column - 1]?.at ?? null} lang={lang} />
        )}
      </div>
    </div>
  );
});

interface RowProps {
  readonly sheet: Sheet;
  readonly row: Row;
  readonly lang: Lang;
}

function isTied({ tied }: Sheet, { name }: Row): boolean {
  return tied.length > 1 && tied.includes(name);
}

/** Of a node without a score: the letters of the fragments that count it, and what was compared. */
function Outcome({ sheet, row, lang }: RowProps) {
  const words = matrixTexts[lang];
  const refusal = sheet.refused ?? row.refusals[0];
  const otherwise = row.wasAsked ? words[sheet.error ? 'unscored' : 'onlyOne'] : words.wouldFit;
  return (
    <>
      {row.countedBy.map((i) => (
        <i key={i} data-letter={letterOf(i)} />
      ))}
      <span className="ng-said">
        {refusal === undefined ? otherwise : sayRefusal(refusal, lang)}
      </span>
      {sheet.preemption?.node === row.name && <b>{words.nominated}</b>}
    </>
  );
}

/** `at`: the filter that is asked about; null = the node as a whole. */
function Why({ sheet, row, at, lang }: RowProps & { readonly at: number | null }) {
  const words = matrixTexts[lang];
  if (at !== null)
    return (
      <p>
        <b>
          {row.name}, {sheet.filters[at]?.plugin}:
        </b>{' '}
        {sayCell({ sheet, row, lang }, at)}
      </p>
    );
  const refusals = distinctRefusals(row.refusals).map(
    (one) => `${sayRefusal(one, lang)} (${one.plugin}).`,
  );
  const sentences = [
    ...(refusals.length > 0 ? refusals : [words.feasible]),
    ...(row.wasAsked ? [] : [whyUnasked(sheet, lang)]),
    ...(isTied(sheet, row) ? [words.drawn(sheet.tied.length)] : []),
  ];
  return (
    <>
      <p>
        <b>{row.name}:</b> {sentences.join(' ')}
      </p>
      {row.score !== null && <ScoreTable score={row.score} shared={sheet.shared} lang={lang} />}
    </>
  );
}

export function sayCell({ sheet, row, lang }: RowProps, at: number): string {
  const words = matrixTexts[lang];
  const plugin = sheet.filters[at]?.plugin ?? '';
  const refusal = [...row.refusals, sheet.refused].find((one) => one?.plugin === plugin);
  const against = refusal ? `${sayRefusal(refusal, lang)}.` : '';
  const unheard = row.wasAsked
    ? words.stopped(row.refusals[0]?.plugin ?? '')
    : whyUnasked(sheet, lang);
  const room = Object.entries(sheet.requests).map(([resource, request]) => {
    const free = Math.max(0, (row.allocatable[resource] ?? 0) - (row.requested[resource] ?? 0));
    const amounts = { request: printAmount(resource, request), free: printAmount(resource, free) };
    return `${refusalTexts[lang].short({ resource, ...amounts })}.`;
  });
  const passes = [
    PLUGIN_WORDS[plugin]?.passes?.[lang] ?? words.noObjection,
    ...(plugin === 'NodeResourcesFit' ? room : []),
  ];
  const sentences: Readonly<Record<Verdict, readonly string[]>> = {
    passed: passes,
    refused: [against, refusal?.code === 'Unschedulable' ? words.resolvable : words.unresolvable],
    wouldRefuse: [unheard, words.wouldRefuse, against],
    notRun: [unheard, words.wouldPass],
    unasked: [unheard, words.wouldPass],
    skipped: [words.skipped, PLUGIN_WORDS[plugin]?.skips?.[lang] ?? words.nothingToCheck],
  };
  const turned = row.turned.includes(plugin)
    ? [refusal ? words.passedBefore : words.refusedBefore]
    : [];
  return [...sentences[verdictOf(sheet, row, at)], ...turned].join(' ');
}

function whyUnasked(
  { refused, narrowedBy, pod, node, asked, feasible }: Sheet,
  lang: Lang,
): string {
  const words = matrixTexts[lang];
  if (refused !== null) return words.podRefused(refused.plugin);
  if (asked === 1 && node !== '' && node === pod.status?.nominatedNodeName)
    return words.wentToNominated;
  return narrowedBy.length > 0 ? words.narrowed(narrowedBy.join(', ')) : words.enough(feasible);
}

import { memo, useMemo, useState } from 'react';
import { printAmount, refusalTexts, sayRefusal } from '../../../../explain/refusalWords';
import type { Lang } from '../../../../i18n/text';
import { distinctRefusals } from '../../distinctRefusals';
import {
  itemAt,
  type MatrixView,
  matrixOf,
  namesOf,
  type Row,
  type Verdict,
  verdictOf,
} from '../../matrixView';
import type { Review } from '../../types';
import { counts, type Link, letterOf } from './FailedMessage';
import { matrixTexts, PLUGIN_WORDS } from './matrixTexts';
import { type Cell, type Line, NodeGrid, ROWS_AT_ONCE, useInView, useLetters } from './NodeGrid';
import { decidingOf, ScoreBar, ScoreLegend, ScoreTable, sayShared } from './Scores';

interface MatrixProps {
  readonly review: Review | MatrixView;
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
  const matrix = useMemo(() => ('rows' in review ? review : matrixOf(review)), [review]);
  const { ruler, em, width, isNarrow, isWall, pitch } = useLetters();
  const hasSkipped = !isNarrow && !isWall;
  const [isRanked, setRanked] = useState(true);
  const [wanted, setColumn] = useState(0);
  const count = matrix.order.length;
  const ranks = useMemo(() => new Uint32Array(count).map((_, i) => i), [count]);
  // Among very many, those that a fragment counts would be out of sight.
  const only = count > ROWS_AT_ONCE ? link.pressed : null;
  const places = useMemo(() => {
    const all = isRanked ? ranks : matrix.order;
    return only === null ? all : all.filter((i) => counts(only, namesOf(matrix)[i] ?? ''));
  }, [matrix, ranks, isRanked, only]);
  const nameAt = (row: number | null) => namesOf(matrix)[places[row ?? -1] ?? -1] ?? '';
  const rowAt = (row: number) => itemAt(matrix.rows, places[row] ?? -1);
  const filters = matrix.filters
    .map((filter, at) => ({ ...filter, at }))
    .filter(({ isSkipped }) => !isBrief && (hasSkipped || !isSkipped));
  const best = itemAt(matrix.rows, 0)?.score ?? null;
  const { shared } = matrix;
  const forAll = sayShared(best, shared, lang);
  // A round number, so that a point more for the best does not move every bar.
  const span = Math.ceil(decidingOf(best, shared) / 50) * 50;
  const active = link.picked === '' ? -1 : places.indexOf(namesOf(matrix).indexOf(link.picked));
  const column = Math.min(wanted, filters.length + 1);
  const why = useInView(active < 0 ? '' : `${link.picked} ${column}`);
  const hasZones = matrix.hasZones && width >= 58 * em;
  const letters = Math.min(isNarrow ? 14 : 26, Math.max(8, matrix.longest)) + (hasZones ? 11 : 0);

  function lineAt(index: number): Line {
    const row = rowAt(index) as Row; // the grid asks for no others
    const isLit = counts(link.lit, row.name);
    const verdicts = filters.map(({ plugin, at }): Cell => {
      const verdict = verdictOf(matrix, row, at);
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
        <Outcome matrix={matrix} row={row} lang={lang} />
      ) : (
        <>
          <ScoreBar
            score={row.score}
            shared={shared}
            best={span}
            outlined={outlined}
            tie={isTied(matrix, row) ? words.tie : ''}
          />
          {forAll && !isBrief && (
            <small className="ng-whole">{`+${row.score.total - decidingOf(row.score, shared)} = ${row.score.total}`}</small>
          )}
        </>
      );
    return {
      'data-node': row.name,
      'data-lit': isLit,
      'data-chosen': row.name === matrix.node,
      cells: [
        {
          className: 'ng-name mono',
          children: name,
          'data-columns': columnsOf(inputsOf(matrix, row)),
        },
        ...verdicts,
        {
          className: 'ng-result',
          children: result,
          'data-columns': columnsOf(resultOf(matrix, row)),
        },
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
    verdict === 'unasked' ? matrix.asked < count : verdict !== 'skipped' || hasSkipped;
  return (
    <div className="verdicts" data-narrow={isNarrow}>
      {ruler}
      <NodeGrid
        source={matrix}
        label={words.caption(matrix.pod.metadata.name)}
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
            : places.findIndex((i) => counts(link.lit, namesOf(matrix)[i] ?? ''))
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
        {!isBrief && (matrix.changes?.turned ?? 0) > 0 && (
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
          <Why matrix={matrix} row={picked} at={filters[column - 1]?.at ?? null} lang={lang} />
        )}
      </div>
    </div>
  );
});

/** What a cell shows as one picture, as the columns of a spreadsheet; `sheetRows.ts` reads it. */
const columnsOf: (values: Readonly<Record<string, unknown>>) => string = JSON.stringify;

function inputsOf({ pod, requests }: MatrixView, { name, zone, requested, allocatable }: Row) {
  const amounts = Object.entries({ 'of the pod': requests, requested, allocatable }).flatMap(
    ([what, { cpu = 0, memory = 0 }]) => [
      [`cpu ${what} (cores)`, cpu / 1_000],
      [`memory ${what} (MiB)`, memory / 2 ** 20],
    ],
  );
  return { pod: pod.metadata.name, node: name, zone, ...Object.fromEntries(amounts) };
}

function resultOf({ node, refused }: MatrixView, { name, score, refusals }: Row) {
  const points = (score?.plugins ?? []).flatMap(({ plugin, weight, score }) => [
    [`${plugin} score`, score],
    [`${plugin} × ${weight}`, score * weight],
  ]);
  const reason = (refused ?? refusals[0])?.reasons.join(', ');
  return { ...Object.fromEntries(points), total: score?.total, chosen: name === node, reason };
}

interface RowProps {
  readonly matrix: MatrixView;
  readonly row: Row;
  readonly lang: Lang;
}

function isTied({ tied }: MatrixView, { name }: Row): boolean {
  return tied.length > 1 && tied.includes(name);
}

/** Of a node without a score: the letters of the fragments that count it, and what was compared. */
function Outcome({ matrix, row, lang }: RowProps) {
  const words = matrixTexts[lang];
  const refusal = matrix.refused ?? row.refusals[0];
  // Feasible, yet nobody is chosen: a dump did not let every filter speak.
  const passed = matrix.node === '' ? 'soFar' : 'onlyOne';
  const otherwise = row.wasAsked ? words[matrix.error ? 'unscored' : passed] : words.wouldFit;
  return (
    <>
      {row.countedBy.map((i) => (
        <i key={i} data-letter={letterOf(i)} />
      ))}
      <span className="ng-said">
        {refusal === undefined ? otherwise : sayRefusal(refusal, lang)}
      </span>
      {matrix.preemption?.node === row.name && <b>{words.nominated}</b>}
    </>
  );
}

/** `at`: the filter that is asked about; null = the node as a whole. */
function Why({ matrix, row, at, lang }: RowProps & { readonly at: number | null }) {
  const words = matrixTexts[lang];
  if (at !== null)
    return (
      <p>
        <b>
          {row.name}, {matrix.filters[at]?.plugin}:
        </b>{' '}
        {sayCell({ matrix, row, lang }, at)}
      </p>
    );
  const refusals = distinctRefusals(row.refusals).map(
    (one) => `${sayRefusal(one, lang)} (${one.plugin}).`,
  );
  const sentences = [
    ...(refusals.length > 0 ? refusals : [words.feasible]),
    ...(row.wasAsked ? [] : [whyUnasked(matrix, lang)]),
    ...(isTied(matrix, row) ? [words.drawn(matrix.tied.length)] : []),
  ];
  return (
    <>
      <p>
        <b>{row.name}:</b> {sentences.join(' ')}
      </p>
      {row.score !== null && <ScoreTable score={row.score} shared={matrix.shared} lang={lang} />}
    </>
  );
}

export function sayCell({ matrix, row, lang }: RowProps, at: number): string {
  const words = matrixTexts[lang];
  const plugin = matrix.filters[at]?.plugin ?? '';
  const refusal = [...row.refusals, matrix.refused].find((one) => one?.plugin === plugin);
  const against = refusal ? `${sayRefusal(refusal, lang)}.` : '';
  const unheard = row.wasAsked
    ? words.stopped(row.refusals[0]?.plugin ?? '')
    : whyUnasked(matrix, lang);
  const room = Object.entries(matrix.requests).map(([resource, request]) => {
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
  return [...sentences[verdictOf(matrix, row, at)], ...turned].join(' ');
}

function whyUnasked(
  { refused, narrowedBy, pod, node, asked, feasible }: MatrixView,
  lang: Lang,
): string {
  const words = matrixTexts[lang];
  if (refused !== null) return words.podRefused(refused.plugin);
  if (asked === 1 && node !== '' && node === pod.status?.nominatedNodeName)
    return words.wentToNominated;
  return narrowedBy.length > 0 ? words.narrowed(narrowedBy.join(', ')) : words.enough(feasible);
}

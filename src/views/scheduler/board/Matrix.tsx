/** The matrix of nodes and plugins for one scheduling attempt. */

import { memo, useMemo, useState } from 'react';
import { describeRefusal, formatResourceAmount, refusalTexts } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import { withoutCordonTaint } from '../../../sim/scheduler/distinctRefusals';
import {
  buildMatrixView,
  type FilterOutcome,
  getFilterOutcome,
  getPackedItem,
  type MatrixRow,
  type MatrixView,
  unpackNames,
} from '../../../sim/scheduler/matrixView';
import type { SchedulingReview } from '../../../sim/scheduler/types';
import { fragmentCountsNode, getFragmentLetter, type MessageHighlight } from './FailedMessage';
import { matrixTexts, PLUGIN_TEXTS } from './matrixTexts';
import {
  type GridCell,
  type GridRow,
  MAX_UNVIRTUALIZED_ROWS,
  NodeGrid,
  useGridMetrics,
  useScrollIntoView,
} from './NodeGrid';
import {
  formatUniformPoints,
  getDecidingPoints,
  ScoreBar,
  ScoreLegend,
  ScoreTable,
} from './Scores';

interface MatrixProps {
  readonly review: SchedulingReview | MatrixView;
  /**
   * The result of `useMessageHighlight` for the review's message, shared with the message
   * component.
   */
  readonly highlight: MessageHighlight;
  readonly lang: Lang;
  /** Height available for rows, in pixels. Further rows scroll. */
  readonly height?: number;
  /** Hides the filter columns, leaving each node's points or reason. */
  readonly isBrief?: boolean;
  /** Called when a node's name is pressed. */
  readonly onNode?: (name: string) => void;
}

const FILTER_OUTCOMES = [
  'passed',
  'refused',
  'wouldRefuse',
  'notRun',
  'skipped',
  'unasked',
] as const;

/**
 * Shows every filter result and score of one search. It depends on neither the store nor the
 * player.
 */
export const Matrix = memo(function Matrix({
  review,
  highlight,
  lang,
  height = 420,
  isBrief = false,
  onNode,
}: MatrixProps) {
  const labels = matrixTexts[lang];
  const matrix = useMemo(() => ('rows' in review ? review : buildMatrixView(review)), [review]);
  const { ruler, em, width, isNarrow, isProjector, pitch } = useGridMetrics();
  const hasSkipped = !isNarrow && !isProjector;
  const hasFilters = !isBrief;
  const [isRanked, setRanked] = useState(true);
  const [requestedColumn, setColumn] = useState(0);
  const count = matrix.order.length;
  const ranks = useMemo(() => new Uint32Array(count).map((_, i) => i), [count]);
  // With very many nodes, show only those that the pressed fragment counts, which would otherwise
  // be off screen.
  const fragmentFilter = count > MAX_UNVIRTUALIZED_ROWS ? highlight.pressed : null;
  const rowIndexes = useMemo(() => {
    const ordered = isRanked ? ranks : matrix.order;
    return fragmentFilter === null
      ? ordered
      : ordered.filter((i) => fragmentCountsNode(fragmentFilter, unpackNames(matrix)[i] ?? ''));
  }, [matrix, ranks, isRanked, fragmentFilter]);
  const getNameAt = (row: number | null) => unpackNames(matrix)[rowIndexes[row ?? -1] ?? -1] ?? '';
  const getRowAt = (row: number) => getPackedItem(matrix.rows, rowIndexes[row] ?? -1);
  const filters = matrix.filters
    .map((filter, at) => ({ ...filter, index: at }))
    .filter(({ isSkipped }) => hasFilters && (hasSkipped || !isSkipped));
  const best = getPackedItem(matrix.rows, 0)?.score ?? null;
  const { uniformPlugins } = matrix;
  const uniformNote = formatUniformPoints(best, uniformPlugins, lang);
  // Rounded up, so that one more point for the best node does not rescale every bar.
  const span = Math.ceil(getDecidingPoints(best, uniformPlugins) / 50) * 50;
  const activeRow =
    highlight.pickedNode === ''
      ? -1
      : rowIndexes.indexOf(unpackNames(matrix).indexOf(highlight.pickedNode));
  const column = Math.min(requestedColumn, filters.length + 1);
  const explanationRef = useScrollIntoView(
    activeRow < 0 ? '' : `${highlight.pickedNode} ${column}`,
  );
  const hasZones = matrix.hasZones && width >= 58 * em;
  const decidingPlugins = (best?.plugins ?? []).filter(
    // If all nodes tie, no plugin decides, and those that give points are shown.
    ({ plugin, score }) =>
      !uniformPlugins.includes(plugin) && (score > 0 || matrix.tied.length < matrix.feasible),
  );
  const nameChars =
    Math.min(isNarrow ? 14 : 26, Math.max(8, matrix.maxNameLength)) + (hasZones ? 11 : 0);

  function buildRow(index: number): GridRow {
    const row = getRowAt(index) as MatrixRow; // the grid requests only valid rows
    const isHighlighted = fragmentCountsNode(highlight.highlighted, row.name);
    const filterOutcomes = filters.map(({ plugin, index }): GridCell => {
      const filterOutcome = getFilterOutcome(matrix, row, index);
      return {
        className: 'ng-verdict',
        'aria-label': labels.filterOutcome[filterOutcome],
        'data-verdict': filterOutcome,
        'data-turned': row.changed.includes(plugin) || undefined,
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
        <UnscoredOutcome matrix={matrix} row={row} lang={lang} />
      ) : (
        <>
          <ScoreBar
            score={row.score}
            uniformPlugins={uniformPlugins}
            fullWidthPoints={span}
            tieLabel={isTied(matrix, row) ? labels.tie : ''}
          />
          {uniformNote && hasFilters && (
            <small className="ng-whole">{`+${row.score.total - getDecidingPoints(row.score, uniformPlugins)} = ${row.score.total}`}</small>
          )}
        </>
      );
    return {
      'data-node': row.name,
      'data-lit': isHighlighted,
      'data-chosen': row.name === matrix.node,
      cells: [
        {
          className: 'ng-name mono',
          children: name,
          'data-columns': serializeColumns(getInputColumns(matrix, row)),
        },
        ...filterOutcomes,
        {
          className: 'ng-result',
          children: result,
          'data-columns': serializeColumns(getResultColumns(matrix, row)),
        },
      ],
    };
  }

  const head: GridCell[] = [
    {
      className: 'ng-name',
      children: (
        <>
          {labels.node} {hasZones && <small>{labels.zone}</small>}
        </>
      ),
    },
    ...filters.map(({ plugin, isSkipped }) => ({
      className: 'ng-plugin',
      'data-skipped': isSkipped,
      children: (
        <span translate="no" lang="en">
          {plugin}
        </span>
      ),
    })),
    {
      className: 'ng-result',
      children:
        best === null ? (
          labels.reason
        ) : (
          <>
            {labels.scores} {uniformNote && <span className="ng-shared">{uniformNote}</span>}
          </>
        ),
    },
  ];
  const widths = filters.map(({ isSkipped }) => (isSkipped ? '1.5em' : 'minmax(1.5em, 2.25em)'));
  const pickedRow = getRowAt(activeRow);
  const isInLegend = (filterOutcome: FilterOutcome) =>
    filterOutcome === 'unasked'
      ? matrix.evaluated < count
      : filterOutcome !== 'skipped' || hasSkipped;
  return (
    <div className="verdicts" data-narrow={isNarrow} data-failed={matrix.feasible === 0}>
      {ruler}
      <NodeGrid
        source={matrix}
        label={labels.caption(matrix.pod.metadata.name)}
        className={isBrief ? 'ng-brief' : 'ng-matrix'}
        head={head}
        columns={`${nameChars * 0.6 + 1}em ${widths.join(' ')} minmax(0, 1fr)`}
        count={rowIndexes.length}
        getRow={buildRow}
        rowHeight={isNarrow && !isBrief ? 4 * em : pitch}
        height={height}
        cursor={activeRow < 0 ? null : { row: activeRow, column }}
        onCursor={(cursor) => {
          highlight.pick(getNameAt(cursor?.row ?? null));
          highlight.hoverNode('');
          if (fragmentFilter === null) highlight.press(null);
          setColumn(cursor?.column ?? 0);
        }}
        onPress={(at) => at.column === 0 && onNode?.(getNameAt(at.row))}
        onHover={(row) => highlight.hoverNode(getNameAt(row))}
        scrollToRow={
          highlight.highlighted === null
            ? -1
            : rowIndexes.findIndex((i) =>
                fragmentCountsNode(highlight.highlighted, unpackNames(matrix)[i] ?? ''),
              )
        }
      />
      {best !== null && (
        <ScoreLegend
          plugins={decidingPlugins}
          uniformNote={isNarrow && !isBrief ? uniformNote : ''}
        />
      )}
      <div className="ng-legend">
        {hasFilters &&
          FILTER_OUTCOMES.filter(isInLegend).map((filterOutcome) => (
            <span key={filterOutcome}>
              <i className="ng-verdict" data-verdict={filterOutcome} />
              {labels.filterOutcome[filterOutcome]}
            </span>
          ))}
        {hasFilters && (matrix.changes?.turned ?? 0) > 0 && (
          <span>
            <i className="ng-verdict" data-turned />
            {labels.changed}
          </span>
        )}
        {fragmentFilter !== null && (
          <button type="button" className="link" onClick={() => highlight.press(null)}>
            {labels.showAll(rowIndexes.length, count)}
          </button>
        )}
        <button type="button" className="link" onClick={() => setRanked(!isRanked)}>
          {isRanked ? labels.inOrder : labels.bestFirst}
        </button>
      </div>
      <div ref={explanationRef} className="ng-why" aria-live="polite">
        {pickedRow === undefined ? (
          <p className="hint-text">{labels.hint}</p>
        ) : (
          <CellExplanation
            matrix={matrix}
            row={pickedRow}
            index={filters[column - 1]?.index ?? null}
            lang={lang}
          />
        )}
      </div>
    </div>
  );
});

/** Serializes a graphical cell's values as spreadsheet columns for the copy and export code. */
const serializeColumns: (values: Readonly<Record<string, unknown>>) => string = JSON.stringify;

function getInputColumns(
  { pod, requests }: MatrixView,
  { name, zone, requested, allocatable }: MatrixRow,
) {
  const amounts = Object.entries({ 'of the pod': requests, requested, allocatable }).flatMap(
    ([label, { cpu = 0, memory = 0 }]) => [
      [`cpu ${label} (cores)`, cpu / 1_000],
      [`memory ${label} (MiB)`, memory / 2 ** 20],
    ],
  );
  return { pod: pod.metadata.name, node: name, zone, ...Object.fromEntries(amounts) };
}

function getResultColumns({ node, refused }: MatrixView, { name, score, refusals }: MatrixRow) {
  const points = (score?.plugins ?? []).flatMap(({ plugin, weight, score }) => [
    [`${plugin} score`, score],
    [`${plugin} × ${weight}`, score * weight],
  ]);
  const reason = (refused ?? refusals[0])?.reasons.join(', ');
  return { ...Object.fromEntries(points), total: score?.total, chosen: name === node, reason };
}

interface RowProps {
  readonly matrix: MatrixView;
  readonly row: MatrixRow;
  readonly lang: Lang;
}

function isTied({ tied }: MatrixView, { name }: MatrixRow): boolean {
  return tied.length > 1 && tied.includes(name);
}

/**
 * For a node without a score, shows the letters of the fragments that count it and the compared
 * values.
 */
function UnscoredOutcome({ matrix, row, lang }: RowProps) {
  const labels = matrixTexts[lang];
  const refusal = matrix.refused ?? row.refusals[0];
  // A node can be feasible with none chosen if a dump lacked the data for some filters.
  const passed = matrix.node === '' ? 'soFar' : 'onlyOne';
  const fallback = row.wasAsked ? labels[matrix.error ? 'unscored' : passed] : labels.wouldFit;
  return (
    <>
      {row.countedBy.map((i) => (
        <i key={i} data-letter={getFragmentLetter(i)} />
      ))}
      <span className="ng-reason">
        {refusal === undefined ? fallback : describeRefusal(refusal, lang)}
      </span>
      {matrix.preemption?.node === row.name && <b>{labels.nominated}</b>}
    </>
  );
}

/** `index` is the index of the filter to explain, or null for the node as a whole. */
function CellExplanation({
  matrix,
  row,
  index,
  lang,
}: RowProps & { readonly index: number | null }) {
  if (index !== null)
    return (
      <p>
        <b>
          {row.name}, {matrix.filters[index]?.plugin}:
        </b>{' '}
        {describeCell({ matrix, row, lang }, index)}
      </p>
    );
  return (
    <>
      <p>
        <b>{row.name}:</b> {describeRow({ matrix, row, lang })}
      </p>
      {row.score !== null && (
        <ScoreTable score={row.score} uniformPlugins={matrix.uniformPlugins} lang={lang} />
      )}
    </>
  );
}

export function describeRow({ matrix, row, lang }: RowProps): string {
  const labels = matrixTexts[lang];
  const refusals = withoutCordonTaint(row.refusals).map(
    (refusal) => `${describeRefusal(refusal, lang)} (${refusal.plugin}).`,
  );
  const sentences = [
    ...(refusals.length > 0 ? refusals : [labels.feasible]),
    ...(row.wasAsked ? [] : [describeWhyNotEvaluated(matrix, lang)]),
    ...(isTied(matrix, row) ? [labels.tieExplanation(matrix.tied.length)] : []),
  ];
  return sentences.join(' ');
}

export function describeCell({ matrix, row, lang }: RowProps, filterIndex: number): string {
  const labels = matrixTexts[lang];
  const plugin = matrix.filters[filterIndex]?.plugin ?? '';
  const refusal = [...row.refusals, matrix.refused].find(
    (candidate) => candidate?.plugin === plugin,
  );
  const rejectionText = refusal ? `${describeRefusal(refusal, lang)}.` : '';
  const notRunReason = row.wasAsked
    ? labels.earlierFilterRejected(row.refusals[0]?.plugin ?? '')
    : describeWhyNotEvaluated(matrix, lang);
  const resourceSentences = Object.entries(matrix.requests).map(([resource, request]) => {
    const free = Math.max(0, (row.allocatable[resource] ?? 0) - (row.requested[resource] ?? 0));
    const amounts = {
      request: formatResourceAmount(resource, request),
      free: formatResourceAmount(resource, free),
    };
    return `${refusalTexts[lang].insufficient({ resource, ...amounts })}.`;
  });
  const passes = [
    PLUGIN_TEXTS[plugin]?.passes?.[lang] ?? labels.filterPassed,
    ...(plugin === 'NodeResourcesFit' ? resourceSentences : []),
  ];
  const sentences: Readonly<Record<FilterOutcome, readonly string[]>> = {
    passed: passes,
    refused: [
      rejectionText,
      refusal?.code === 'Unschedulable' ? labels.resolvable : labels.unresolvable,
    ],
    wouldRefuse: [notRunReason, labels.wouldRefuse, rejectionText],
    notRun: [notRunReason, labels.wouldPass],
    unasked: [notRunReason, labels.wouldPass],
    skipped: [labels.skipped, PLUGIN_TEXTS[plugin]?.skips?.[lang] ?? labels.nothingToCheck],
  };
  const changeNote = row.changed.includes(plugin)
    ? [refusal ? labels.passedBefore : labels.refusedBefore]
    : [];
  return [...sentences[getFilterOutcome(matrix, row, filterIndex)], ...changeNote].join(' ');
}

function describeWhyNotEvaluated(
  { refused, narrowedBy, pod, node, evaluated, feasible }: MatrixView,
  lang: Lang,
): string {
  const labels = matrixTexts[lang];
  if (refused !== null) return labels.podRefused(refused.plugin);
  if (evaluated === 1 && node !== '' && node === pod.status?.nominatedNodeName)
    return labels.wentToNominated;
  return narrowedBy.length > 0
    ? labels.excludedByPreFilter(narrowedBy.join(', '))
    : labels.enoughFeasibleNodes(feasible);
}

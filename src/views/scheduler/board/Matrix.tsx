/** The matrix of nodes and plugins for one scheduling attempt. */

import { range } from 'd3-array';
import { memo, useMemo, useState } from 'react';
import type { Lang } from '../../../i18n/text';
import {
  buildMatrixView,
  getPackedItem,
  type MatrixRow,
  type MatrixView,
  unpackNames,
} from '../../../sim/cluster/inspection/scheduler/matrixView';
import type { SchedulingReview } from '../../../sim/control-plane/scheduler/types';
import { CellExplanation } from './CellExplanation';
import { fragmentCountsNode, type MessageHighlight } from './FailedMessage';
import { MatrixLegend } from './MatrixLegend';
import { buildHead, buildRow, type MatrixCellContext } from './matrixCells';
import { matrixTexts } from './matrixTexts';
import { type GridRow, NodeGrid, useGridMetrics, useScrollIntoView } from './NodeGrid';
import { ScoreColumns } from './Scores';
import { useMatrixRows } from './useMatrixRows';

/** The points of this many nodes stand below the matrix: the best, and the picked one. */
const MAX_SCORE_COLUMNS = 3;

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
  /** Hides the filter columns, leaving each node's score or reason. */
  readonly isBrief?: boolean;
  /** Called when a node's name is pressed. */
  readonly onNode?: (name: string) => void;
}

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
  const [requestedColumn, setColumn] = useState(0);
  const rows = useMatrixRows(matrix, highlight);
  const { rowIndexes, fragmentFilter } = rows;
  const getNameAt = (row: number | null) => unpackNames(matrix)[rowIndexes[row ?? -1] ?? -1] ?? '';
  const getRowAt = (row: number) => getPackedItem(matrix.rows, rowIndexes[row] ?? -1);
  const filters = matrix.filters
    .map((filter, at) => ({ ...filter, index: at }))
    .filter(({ isSkipped }) => hasFilters && (hasSkipped || !isSkipped));
  const best = getPackedItem(matrix.rows, 0)?.score ?? null;
  const activeRow =
    highlight.pickedNode === ''
      ? -1
      : rowIndexes.indexOf(unpackNames(matrix).indexOf(highlight.pickedNode));
  const column = Math.min(requestedColumn, filters.length + 1);
  const explanationRef = useScrollIntoView(
    activeRow < 0 ? '' : `${highlight.pickedNode} ${column}`,
  );
  const hasZones = matrix.hasZones && width >= 58 * em;
  const nameChars =
    Math.min(isNarrow ? 14 : 26, Math.max(8, matrix.maxNameLength)) + (hasZones ? 11 : 0);
  const cells: MatrixCellContext = { matrix, lang, filters, hasZones, best };

  function buildRowAt(index: number): GridRow {
    const row = getRowAt(index) as MatrixRow; // the grid requests only valid rows
    return buildRow(cells, row, fragmentCountsNode(highlight.highlighted, row.name));
  }

  const widths = filters.map(({ isSkipped }) => (isSkipped ? '1.5em' : 'minmax(1.5em, 2.25em)'));
  const pickedRow = getRowAt(activeRow);
  const bestScores = range(MAX_SCORE_COLUMNS).flatMap(
    (i) => getPackedItem(matrix.rows, i)?.score ?? [],
  );
  const pickedScore = pickedRow?.score;
  const scores =
    !pickedScore || bestScores.some(({ node }) => node === pickedScore.node)
      ? bestScores
      : bestScores.with(-1, pickedScore);
  return (
    <div className="verdicts" data-narrow={isNarrow} data-failed={matrix.feasible === 0}>
      {ruler}
      <NodeGrid
        source={matrix}
        label={labels.caption(matrix.pod.metadata.name)}
        className={isBrief ? 'ng-brief' : 'ng-matrix'}
        head={buildHead(cells)}
        columns={`${nameChars * 0.6 + 1}em ${widths.join(' ')} minmax(0, 1fr)`}
        count={rowIndexes.length}
        getRow={buildRowAt}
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
      <MatrixLegend
        {...{ matrix, rows, lang, hasFilters, hasSkipped }}
        onShowAll={() => highlight.press(null)}
      />
      <ScoreColumns
        scores={scores}
        chosenNode={matrix.node}
        uniformPlugins={matrix.uniformPlugins}
        lang={lang}
      />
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

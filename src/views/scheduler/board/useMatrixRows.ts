/** Which nodes the matrix lists, and in which order. */

import { useMemo, useState } from 'react';
import { type MatrixView, unpackNames } from '../../../sim/cluster/inspection/scheduler/matrixView';
import { fragmentCountsNode, type MessageHighlight } from './FailedMessage';
import { MAX_UNVIRTUALIZED_ROWS } from './NodeGrid';

export interface MatrixRows {
  /** For each listed row, its index in the matrix. */
  readonly rowIndexes: MatrixView['order'];
  /** The fragment of the message whose nodes alone are listed; null if all nodes are. */
  readonly fragmentFilter: MessageHighlight['pressed'];
  /** Whether the best nodes come first. */
  readonly isRanked: boolean;
  readonly setRanked: (isRanked: boolean) => void;
}

export function useMatrixRows(matrix: MatrixView, highlight: MessageHighlight): MatrixRows {
  const [isRanked, setRanked] = useState(true);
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
  return { rowIndexes, fragmentFilter, isRanked, setRanked };
}

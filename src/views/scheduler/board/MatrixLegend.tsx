/** The legend of the matrix's filter results, with the buttons that choose and order its rows. */

import type { Lang } from '../../../i18n/text';
import type {
  FilterOutcome,
  MatrixView,
} from '../../../sim/cluster/inspection/scheduler/matrixView';
import { matrixTexts } from './matrixTexts';
import type { MatrixRows } from './useMatrixRows';

const FILTER_OUTCOMES = [
  'passed',
  'refused',
  'wouldRefuse',
  'notRun',
  'skipped',
  'unasked',
] as const;

interface MatrixLegendProps {
  readonly matrix: MatrixView;
  readonly rows: MatrixRows;
  readonly lang: Lang;
  readonly hasFilters: boolean;
  /** Whether skipped filters have columns. */
  readonly hasSkipped: boolean;
  readonly onShowAll: () => void;
}

export function MatrixLegend({
  matrix,
  rows,
  lang,
  hasFilters,
  hasSkipped,
  onShowAll,
}: MatrixLegendProps) {
  const labels = matrixTexts[lang];
  const { rowIndexes, fragmentFilter, isRanked, setRanked } = rows;
  const count = matrix.order.length;
  const isInLegend = (filterOutcome: FilterOutcome) =>
    filterOutcome === 'unasked'
      ? matrix.evaluated < count
      : filterOutcome !== 'skipped' || hasSkipped;
  return (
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
        <button type="button" className="link" onClick={onShowAll}>
          {labels.showAll(rowIndexes.length, count)}
        </button>
      )}
      <button type="button" className="link" onClick={() => setRanked(!isRanked)}>
        {isRanked ? labels.inOrder : labels.bestFirst}
      </button>
    </div>
  );
}

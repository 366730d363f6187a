/** The cells of the matrix: its head, and the row of each node. */

import { describeRefusal } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import {
  getFilterOutcome,
  type MatrixRow,
  type MatrixView,
} from '../../../sim/cluster/inspection/scheduler/matrixView';
import { isTied, type RowProps } from './describeMatrix';
import { getFragmentLetter } from './FailedMessage';
import { matrixTexts } from './matrixTexts';
import type { GridCell, GridRow } from './NodeGrid';
import { ScoreVerdict } from './Scores';

export interface MatrixCellContext {
  readonly matrix: MatrixView;
  readonly lang: Lang;
  /** The filters that have a column, each with its index among all filters. */
  readonly filters: readonly (MatrixView['filters'][number] & { readonly index: number })[];
  readonly hasZones: boolean;
  /** The best node's score; null if no node has one. */
  readonly best: MatrixRow['score'];
}

export function buildHead({ lang, filters, hasZones, best }: MatrixCellContext): GridCell[] {
  const labels = matrixTexts[lang];
  return [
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
      children: best === null ? labels.reason : labels.scores,
    },
  ];
}

export function buildRow(
  { matrix, lang, filters, hasZones }: MatrixCellContext,
  row: MatrixRow,
  isHighlighted: boolean,
): GridRow {
  const labels = matrixTexts[lang];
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
      <ScoreVerdict
        score={row.score}
        isChosen={row.name === matrix.node}
        isTied={isTied(matrix, row)}
        lang={lang}
      />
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

/** The sentences that explain a row or a cell of the matrix. */

import { describeRefusal, formatResourceAmount, refusalTexts } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import { withoutCordonTaint } from '../../../sim/cluster/inspection/scheduler/distinctRefusals';
import {
  type FilterOutcome,
  getFilterOutcome,
  type MatrixRow,
  type MatrixView,
} from '../../../sim/cluster/inspection/scheduler/matrixView';
import { matrixTexts, PLUGIN_TEXTS } from './matrixTexts';

export interface RowProps {
  readonly matrix: MatrixView;
  readonly row: MatrixRow;
  readonly lang: Lang;
}

export function isTied({ tied }: MatrixView, { name }: MatrixRow): boolean {
  return tied.length > 1 && tied.includes(name);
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

/** The placement figure as a table: each node's filter results, or its scores. */

import type { NumbersTableBuilder } from '../../../hooks/viewProps';
import { withoutCordonTaint } from '../../../sim/cluster/inspection/scheduler/distinctRefusals';
import { summarizeRefusal } from '../summarizeRefusal';
import { getPlacementSubjects } from './placementContext';
import { texts } from './placementTexts';

export const buildPlacementTable: NumbersTableBuilder = ({ instant, show, lang }) => {
  const labels = texts[lang];
  const { nodes, review } = getPlacementSubjects(instant, show);
  const scores = (review?.nodes ?? [])
    .flatMap(({ score }) => score ?? [])
    .sort((a, b) => (a.node < b.node ? -1 : 1));
  if (scores[0] !== undefined && (show.has('totals') || show.has('sums')))
    return {
      caption: labels.scoresCaption,
      columns: [labels.plugin, ...scores.map(({ node }) => node)],
      rows: [
        ...scores[0].plugins.map(({ plugin, weight }, i) => [
          // Zero-width spaces let a phone wrap the name.
          `${plugin.replaceAll(/\B(?=[A-Z])/g, '\u200b')} × ${weight}`,
          ...scores.map(({ plugins }) => String((plugins[i]?.score ?? 0) * weight)),
        ]),
        [labels.sum, ...scores.map(({ total }) => String(total))],
      ],
    };
  const verdicts = show.has('verdicts') ? review?.nodes : undefined;
  return {
    caption: labels.cpuCaption,
    columns: [labels.node, ...labels.cpus, ...(verdicts ? [labels.verdicts] : [])],
    rows: nodes.map(({ name, allocatable, requested }) => {
      const filterResult = verdicts?.find((item) => item.name === name);
      const results = withoutCordonTaint(filterResult?.refusals ?? []).map((refusal) =>
        summarizeRefusal(refusal, lang),
      );
      const cpu = [requested, allocatable].map((item) => String((item.cpu ?? 0) / 1_000));
      return [name, ...cpu, ...(filterResult ? [results.join(', ') || labels.fits] : [])];
    }),
  };
};

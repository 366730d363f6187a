/**
 * Draws a topology spread constraint in the lessons' scheduling figure: its rule, the number of
 * pods in each domain (a node or zone), and why a pod could not be placed.
 */

import { type Area, getCenter } from '../../../viz/geometry';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import type { Paragraph } from '../../../viz/kit/note';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import type { Domain } from '../node-columns/layoutNodeColumns';
import { isHostOff, type PlacementContext, type Spread } from './placementContext';
import { layoutNote } from './placementItems';
import { isBeforeRun } from './placementTopology';
import { countSpreadPods, isExcludedByTaint } from './spreadCounts';
import { topologyTexts } from './topologyTexts';

export function layoutConstraint(
  { labels, isNarrow }: PlacementContext,
  { rule }: Spread,
  box: Area,
): Mark[] {
  if (rule === undefined) return [];
  const { maxSkew, nodeTaintsPolicy: policy, topologyKey } = rule;
  const lines: Paragraph[] = [
    // A narrow picture has only two lines, so the heading gives way to the policy.
    [isNarrow && policy ? '' : labels.spreadRule, 'quiet'],
    [`maxSkew: ${maxSkew}`, 'mono strong'],
    [policy ? `nodeTaintsPolicy: ${policy}` : '', 'mono strong tone'],
  ];
  const item = { id: `rule ${maxSkew} ${policy}`, entity: 'rule', layer: 'spread', lines };
  const label = labels.spreadHint(topologyKey, maxSkew);
  return [layoutNote({ ...item, label, tone: 'scheduler' }, box, box.width)];
}

/** Draws a domain's pod count in `row`, below its nodes. */
export function layoutCount(
  ctx: PlacementContext,
  { name, nodes: members, box }: Domain,
  row: Area,
): Mark[] {
  const { labels, spread } = ctx;
  if (spread?.rule === undefined) return [];
  const nodes = ctx.nodes.filter((node) => members.includes(node.name));
  const count = countSpreadPods(ctx, nodes);
  const isExcluded = nodes.every((node) => isExcludedByTaint(ctx, node));
  const isOff =
    ctx.show.has('controls') &&
    !isBeforeRun(ctx) &&
    nodes.every((node) => isHostOff(ctx, node.name));
  const formatCount = isOff ? topologyTexts[ctx.lang].countedWhileOff : labels.pods;
  const [long, short] = isExcluded ? [labels.notCounted, '–'] : [formatCount(count), String(count)];
  const item = {
    id: `count-${name}`,
    layer: 'counts',
    text: measureText(long, BASE_FONT_SIZE, 'strong') <= box.width ? long : short,
    label: isExcluded ? labels.honorHint : labels.counted(count),
    style: isExcluded ? 'middle strong tone' : 'middle strong',
  };
  return [
    createLabelMark({ ...item, tone: 'scheduler' }, { x: getCenter(box).x, y: getCenter(row).y }),
  ];
}

/**
 * Draws the lesson's first FailedScheduling message, with each reason below the nodes that it
 * applies to.
 */
export function layoutFirstRejection(
  ctx: PlacementContext,
  domains: readonly Domain[],
  row: Area,
): Mark[] {
  return (ctx.firstRefusal?.messageParts ?? []).flatMap((part, i): Mark[] => {
    if (typeof part === 'string' || part.of !== 'filter') return [];
    const counted = domains.filter(({ nodes }) => nodes.some((node) => part.nodes.includes(node)));
    const [first, last] = [counted[0]?.box, counted.at(-1)?.box];
    if (first === undefined || last === undefined) return [];
    const width = last.x + last.width - first.x;
    const label = ctx.labels.counts(part.nodes.toSorted().join(', '));
    const mark = layoutNote(
      { id: `reason-${i}`, layer: 'reasons', label, lines: [[part.text, 'mono']] },
      { x: first.x, y: row.y + 4 },
      width,
    );
    return [
      { ...mark, parts: [{ path: `M0 -10v6H${width}v-6`, stroke: 'fail', strokeWidth: 1.5 }] },
    ];
  });
}

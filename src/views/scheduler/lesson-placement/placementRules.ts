/** What a new pod asks of a node, as text beside the pod. */

import { formatResourceAmount } from '../../../explain/refusalTexts';
import type { PlacementPod } from '../../../sim/cluster/inspection/scheduler/placementView';
import { getColumn } from '../../../viz/arrange';
import type { Area, Point } from '../../../viz/geometry';
import type { Paragraph } from '../../../viz/kit/note';
import type { Mark } from '../../../viz/marks';
import { formatCpu } from '../node-columns/podBlock';
import type { PlacementContext } from './placementContext';
import { isUnscheduled } from './placementContext';
import { buildPodItem, layoutNote } from './placementItems';
import { listRules, type Rule } from './podRules';

/**
 * Draws the pods' scheduling rules: above the queue in a narrow picture, and otherwise beside it
 * under each pod's name.
 */
export function layoutPodRules(ctx: PlacementContext, space: Area): Mark[] {
  const { podGroups, isNarrow } = ctx;
  let { y } = space;
  return podGroups.flatMap((group, i) => {
    if (isNarrow) {
      const hasRules = (other: typeof group) =>
        layoutGroupNotes(ctx, other, space, space.width).length > 0;
      const column =
        podGroups.filter(hasRules).length > 1 ? getColumn(space, i, podGroups.length, 8) : space;
      return layoutGroupNotes(ctx, group, column, column.width);
    }
    const { metadata } = group[0].pod;
    const notes = layoutGroupNotes(
      ctx,
      group,
      { x: space.x, y },
      space.width,
      metadata.ownerReferences ? buildPodItem(ctx, group[0]).workload : metadata.name,
    );
    y += notes.reduce((sum, { height }) => sum + height + 6, 0);
    return notes;
  });
}

/** The `needs` layer has one list of all that is required, and `rules` has each rule by its kind. */
function layoutRules(
  ctx: PlacementContext,
  item: PlacementPod,
  at: Point,
  width: number,
  heading = '',
): Mark[] {
  const { show, labels, isNarrow } = ctx;
  const layer = show.has('needs') ? 'needs' : 'rules';
  const rules = layer === 'needs' ? [listNeeds(ctx, item)] : listRules(item.pod, ctx.lang);
  if (!show.has(layer) || rules.length === 0) return [];
  const name = ctx.podNames.get(item.pod.metadata.name)?.workload;
  const join = ({ lines }: Rule) => lines.map(([text]) => text).join(', ');
  const label = rules.map((rule) => `${rule.title}: ${join(rule)}. ${labels.does[rule.phase]}`);
  const lines = rules.flatMap((rule): Paragraph[] =>
    isNarrow && layer === 'needs'
      ? [[`${rule.title}: ${join(rule)}`]]
      : [[rule.title, 'quiet'], ...rule.lines],
  );
  lines.unshift([heading, 'strong']);
  const id = `${name}: ${label.join(' ')}`;
  return [layoutNote({ id, label: id, entity: `needs-${name}`, layer, lines }, at, width)];
}

function listNeeds(ctx: PlacementContext, item: PlacementPod): Rule {
  const { cpu, memory } = item.requests;
  const lines: Paragraph[] = [];
  if (cpu) lines.push([formatCpu(cpu)]);
  if (memory) lines.push([ctx.labels.memory(formatResourceAmount('memory', memory))]);
  for (const rule of listRules(item.pod, ctx.lang))
    if (rule.phase === 'filter') lines.push(...rule.lines);
  return { title: ctx.labels.needs, lines, phase: 'filter' };
}

/** A group's rules, and the node that preemption is freeing for it. */
function layoutGroupNotes(
  ctx: PlacementContext,
  group: PlacementContext['podGroups'][number],
  at: Point,
  width: number,
  heading = '',
): Mark[] {
  const rules = layoutRules(ctx, group[0], at, width, heading);
  const node = group.find(isUnscheduled)?.pod.status.nominatedNodeName;
  if (!node || !ctx.show.has('nomination')) return rules;
  const nomination = layoutNote(
    {
      id: `nominated-${node}`,
      layer: 'nomination',
      label: ctx.labels.nominated(node),
      tone: 'scheduler',
      lines: [[`nominatedNodeName: ${node}`, 'mono tone']],
    },
    { x: at.x, y: at.y + (rules[0]?.height ?? 0) },
    width,
  );
  return [...rules, nomination];
}

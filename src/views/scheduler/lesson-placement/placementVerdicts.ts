/** Lays out the scheduler's verdict above each node of the lessons' scheduling figure. */

import { groups } from 'd3-array';
import { toVerdict } from '../../../sim/cluster/inspection/scheduler/nodeVerdict';
import type {
  PlacementNode,
  PlacementPod,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import type { NodeReview, PluginRefusal } from '../../../sim/control-plane/scheduler/types';
import { type Area, getCenter, type Point } from '../../../viz/geometry';
import { createTagMark } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { keepHighest } from '../../../viz/omissions';
import { placeRow } from '../../../viz/stack';
import {
  createVerdictArrow,
  createVerdictTag,
  describeVerdict,
  VERDICT_HEIGHT,
} from '../node-columns/verdictTag';
import {
  comparesWorkloads,
  focusOnPod,
  getVerdictLayer,
  isDecided,
  isUnscheduled,
  type PlacementContext,
} from './placementContext';
import { buildPodItem, describeNode } from './placementItems';
import { type Domain, getNodeLayer } from './placementNodes';

const ROW_PITCH = VERDICT_HEIGHT + 3;
const MAX_ROWS = 3;
/** A narrower node has no room even for a check or a cross. */
const MIN_WIDTH = 22;

export function measureVerdicts(ctx: PlacementContext): number {
  return ROW_PITCH * Math.max(1, listWorkloads(ctx).length);
}

/** The workloads that have a row of verdicts each. Without any, the one row is about `subject`. */
function listWorkloads(ctx: PlacementContext): [name: string, pods: PlacementPod[]][] {
  if (!comparesWorkloads(ctx.show)) return [];
  return groups(ctx.podGroups.flat(), (item) => buildPodItem(ctx, item).workload).slice(-MAX_ROWS);
}

/** With `port`, an arrow leads from there to each verdict about a single pod. */
export function layoutVerdicts(
  ctx: PlacementContext,
  domains: readonly Domain[],
  row: Area,
  port: Point | undefined,
): Mark[] {
  if (getVerdictLayer(ctx.show) === undefined) return [];
  const workloads = listWorkloads(ctx);
  return domains.flatMap((domain, i) => {
    const { x, width } = domain.box;
    const box = { ...row, x, width, y: row.y + domain.rowOffset };
    const node = findBestNode(ctx, domain);
    if (node === undefined || width < MIN_WIDTH) return [];
    const tags =
      workloads.length > 1
        ? workloads.flatMap(([name, pods], line) => {
            const cell = { ...box, y: box.y + line * ROW_PITCH };
            return layoutVerdict(focusOnWorkload(ctx, pods, node), node, domain.name, cell, name);
          })
        : layoutVerdict(ctx, node, domain.name, box);
    const hasArrow = port && ctx.subject && workloads.length <= 1 && domain.rowOffset === 0;
    const arrows = hasArrow ? [layoutArrow(ctx, node, port, box, tags.length > 0)] : [];
    // Nodes are filtered in parallel, so revealing them from the left is as true as any order.
    const timeSpan = [(i + 0.25) / domains.length, (i + 1) / domains.length] as const;
    return [...arrows, ...tags].map((mark) => ({ ...mark, timeSpan }));
  });
}

function findResult({ review }: PlacementContext, node: PlacementNode): NodeReview | undefined {
  return review?.nodes.find(({ name }) => name === node.name);
}

function isChosen(ctx: PlacementContext, { name }: PlacementNode): boolean {
  return ctx.review?.node === name && isDecided(ctx);
}

/** A zone is feasible if one of its nodes is. */
function findBestNode(ctx: PlacementContext, { nodes }: Domain): PlacementNode | undefined {
  const rank = (node: PlacementNode) =>
    isChosen(ctx, node) ? 1 : -(findResult(ctx, node)?.refusals.length ?? Infinity);
  return keepHighest(nodes, 1, rank)[0];
}

/** A node answers for a workload's Pending pod, or else for the pod that it got. */
function focusOnWorkload(
  ctx: PlacementContext,
  pods: readonly PlacementPod[],
  { name }: PlacementNode,
): PlacementContext {
  const pod =
    pods.find((item) => isUnscheduled(item) && item.review?.node === '') ??
    pods.find((item) => item.pod.spec.nodeName === name) ??
    pods.findLast(({ review }) => review !== null) ??
    pods[0];
  return focusOnPod(ctx, pod);
}

/** `workload` is named in the verdict, if there are several. */
function layoutVerdict(
  ctx: PlacementContext,
  node: PlacementNode,
  domain: string,
  box: Area,
  workload = '',
): Mark[] {
  const { review, labels, lang } = ctx;
  const layer = getVerdictLayer(ctx.show) ?? '';
  const entity = [`verdict-${domain}`, workload].filter(Boolean).join('-');
  const result = findResult(ctx, node);
  if (review === null || result === undefined) return [];
  if (layer === 'asked') {
    const tag = { id: entity, layer, text: '?', label: labels.asking(node.name) };
    return placeRow(box, [createTagMark(tag, box)], { justify: 'center', align: 'start' });
  }
  const refusals = review.refused ? [review.refused] : result.refusals;
  const verdict = toVerdict({ ...result, refusals }, review.requests);
  const { refusal } = verdict;
  const wordings = [
    ...(refusal ? describeInLessonTerms(ctx, refusal) : []),
    ...describeVerdict(verdict, isDecided(ctx), lang),
  ].map((text) => (workload ? `${workload}: ${text}` : text));
  const outcome = refusal ? 'refused' : isChosen(ctx, node) ? 'chosen' : 'feasible';
  const label = describeNode(ctx, node, result);
  return [
    createVerdictTag(
      { id: `${entity} ${wordings[0]}`, entity, layer, label, wordings, outcome },
      box,
    ),
  ];
}

/** A lesson on skew works it out, and the layer `plain` avoids terms that it has yet to teach. */
function describeInLessonTerms(
  { spread, show, labels }: PlacementContext,
  { plugin, operands }: PluginRefusal,
): string[] {
  const { count, least } = operands[0] ?? {};
  if (spread && plugin === 'PodTopologySpread' && typeof count === 'number')
    return labels.skew(count, Number(least));
  // A lesson on usage hides the amounts until it shows the pods.
  const isPlain = show.has('plain') || (show.has('use') && !show.has('pods'));
  const plain = isPlain ? labels.plainRefusals[plugin] : undefined;
  return plain ? [plain] : [];
}

function layoutArrow(
  ctx: PlacementContext,
  node: PlacementNode,
  from: Point,
  box: Area,
  hasVerdict: boolean,
): Mark {
  const to = { x: getCenter(box).x, y: box.y - 1 + (hasVerdict ? 0 : box.height) };
  const isStrong = isChosen(ctx, node);
  // Paths cannot be animated, so the ID includes the coordinates, and a moved line replaces the old
  // one.
  const id = ['line', node.name, isStrong ? 'strong' : 'faint', from.x, to.x, to.y].join(' ');
  return createVerdictArrow({ id, layer: getNodeLayer(ctx), isChosen: isStrong }, from, box, to);
}

/**
 * Picks the pod whose scores the lessons' scheduling figure explains with the layer `terms`, and
 * marks that pod and the labels that earned it points.
 */

import { greatest } from 'd3-array';
import type { PlacementPod } from '../../../sim/cluster/inspection/scheduler/placementView';
import type { NodeReview } from '../../../sim/control-plane/scheduler/types';
import { isRequirementMet } from '../../../sim/kube/api/labelSelectors';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createTagMark } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { isHostOff, isUnscheduled, listNodePods, type PlacementContext } from './placementContext';
import { buildNodeTags, getPodMarkKey } from './placementItems';
import { countSpreadPods } from './spreadCounts';

/** Returns the node on which the scenario's author wants the pod to be scheduled. */
function getTargetNode({ pod }: PlacementPod): string | undefined {
  return pod.metadata.annotations?.['orrery/target-node'];
}

/** Whether the scheduler has tried the pod, and did not choose its intended node. */
function missesTarget(item: PlacementPod): boolean {
  const target = getTargetNode(item);
  return target !== undefined && item.review !== null && item.review.node !== target;
}

/**
 * Picks the pod whose scores are shown: the first pod that missed its target node, or else the
 * first pod. A figure about spreading uses `findSurplusPod` instead.
 */
export function findScoredPod(ctx: PlacementContext): PlacementPod | undefined {
  if (!ctx.show.has('terms')) return undefined;
  if (ctx.spread) return findSurplusPod(ctx);
  const pods = ctx.podGroups.flat();
  return pods.find(missesTarget) ?? pods[0];
}

/** Finds the last pod on the fullest node, if moving that pod would even out the working nodes. */
function findSurplusPod(ctx: PlacementContext): PlacementPod | undefined {
  const working = ctx.nodes.filter(({ name }) => !isHostOff(ctx, name));
  const counts = working.map((node) => countSpreadPods(ctx, [node]));
  const fullest = greatest(working, (node) => countSpreadPods(ctx, [node]));
  const isEven = Math.max(...counts) - Math.min(...counts) <= 1;
  if (fullest === undefined || isEven || ctx.pods.some(isUnscheduled)) return undefined;
  return listNodePods(ctx, fullest).findLast(
    (item) => item.review && ctx.spread?.pods.includes(item),
  );
}

/**
 * Whether a bound pod missed the node in its `orrery/target-node` annotation. Always true in a
 * spread figure, which shows scores only for a pod that causes skew.
 */
function isMisplaced({ spread, show }: PlacementContext, item: PlacementPod): boolean {
  if (show.has('standalone')) return false;
  return !isUnscheduled(item) && (spread !== undefined || missesTarget(item));
}

/**
 * Outlines the scored pod in red if it is misplaced, and highlights the node labels that earned
 * points.
 */
export function markScoreCauses(ctx: PlacementContext, marks: readonly Mark[]): readonly Mark[] {
  const item = findScoredPod(ctx);
  if (item === undefined || isUnscheduled(item)) return marks;
  const rewarded = ctx.nodes.flatMap((node) => {
    const result = item.review?.nodes.find(({ name }) => name === node.name);
    const keys = result ? listRewardedKeys(item, result) : [];
    return buildNodeTags(ctx, node).filter(({ text }) =>
      keys.some((key) => text.startsWith(`${key}: `)),
    );
  });
  return marks.map((mark): Mark => {
    const tag = rewarded.find(({ id }) => id === mark.key);
    if (tag) {
      const highlighted = { ...tag, tone: 'ok', isSolid: true } as const;
      return createTagMark(highlighted, mark, BASE_FONT_SIZE, mark.width);
    }
    return mark.key === getPodMarkKey(ctx, item) && mark.body && isMisplaced(ctx, item)
      ? { ...mark, body: { ...mark.body, stroke: 'fail', strokeWidth: 3 } }
      : mark;
  });
}

/**
 * Lists the keys of the node's labels that earned points: the keys in each preferred node affinity
 * term that the node fully matches.
 */
function listRewardedKeys({ pod }: PlacementPod, { labels, score }: NodeReview): string[] {
  if (!score?.plugins.some((entry) => entry.plugin === 'NodeAffinity' && entry.score > 0))
    return [];
  const preferred =
    pod.spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution;
  const keys = (preferred ?? [])
    .map(({ preference }) => preference.matchExpressions ?? [])
    .filter((items) => items.every((item) => isRequirementMet(item, labels[item.key])))
    .flatMap((items) => items.map(({ key }) => key));
  return [...new Set(keys)].filter((key) => labels[key] !== undefined);
}

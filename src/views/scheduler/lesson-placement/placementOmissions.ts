/**
 * Finds the nodes, pods, labels and scores that the lessons' scheduling figure had no room to draw,
 * for the "Not shown" line under it.
 */

import type { PlacementPod } from '../../../sim/cluster/inspection/scheduler/placementView';
import type { Mark } from '../../../viz/marks';
import type { Omissions } from '../../../viz/omissions';
import {
  getVerdictLayer,
  hasTerminated,
  isUnscheduled,
  type PlacementContext,
} from './placementContext';
import { buildNodeItem, buildNodeTags, buildPodItem } from './placementItems';
import { findScoredPod } from './scoredPod';

export function findOmissions(ctx: PlacementContext, marks: readonly Mark[]): Omissions {
  const { show, nodes, review, subject } = ctx;
  const drawn = new Set(marks.flatMap(({ key, target }) => [key, target?.entity ?? key]));
  const pods = ctx.pods.filter((item) => {
    const { id, entity = id } = buildPodItem(ctx, item);
    return !hasTerminated(item) && !drawn.has(id) && !drawn.has(entity);
  });
  const getName = ({ pod }: PlacementPod) => pod.metadata.name;
  // A node that is off shows no tags on purpose, so they do not count as omitted.
  const running = nodes.filter(
    (node) => drawn.has(node.id) && !buildNodeItem(ctx, node).isNotReady,
  );
  const listTags = (...layers: string[]) =>
    running.flatMap((node) =>
      buildNodeTags(ctx, node)
        .filter(({ id, layer = '' }) => layers.includes(layer) && !drawn.has(id))
        .map(({ text }) => `${node.name} ${text}`),
    );
  const unnamed = nodes.filter(({ id }) =>
    marks.some(({ key, layer, texts }) => key === id && show.has(layer) && texts?.length === 0),
  );
  const reviewed = review?.nodes ?? [];
  // In a lesson on skew, `terms` is only about a pod that is already placed.
  const wantsVerdicts = ctx.spread
    ? show.has('verdicts')
    : (getVerdictLayer(show) ?? 'asked') !== 'asked';
  const hasReasons = marks.some(
    ({ target, texts }) => target?.entity.startsWith('verdict/') && texts?.[0]?.text !== '',
  );
  const lacksVerdicts = subject && isUnscheduled(subject) && wantsVerdicts && !hasReasons;
  const wantsScores = show.has('rope') ? show.has('room') : findScoredPod(ctx) !== undefined;
  const lacksScores = wantsScores && !marks.some(({ key }) => key.startsWith('points/'));
  return {
    nodes: show.has('nodes')
      ? nodes.filter(({ id }) => !drawn.has(id)).map(({ name }) => name)
      : [],
    nodeNames: unnamed.map(({ name }) => name),
    pods: show.has('pods') ? pods.filter((item) => !isUnscheduled(item)).map(getName) : [],
    waiting: show.has('waiting') ? pods.filter(isUnscheduled).map(getName) : [],
    labels: listTags('labels'),
    taints: listTags('taints', 'soft'),
    verdicts: lacksVerdicts ? reviewed.map(({ name }) => name) : [],
    scores: lacksScores ? reviewed.filter(({ score }) => score).map(({ name }) => name) : [],
  };
}

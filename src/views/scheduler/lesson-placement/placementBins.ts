/**
 * Lays out the lessons' scheduling ("placement") figure as the opened scheduler does: the queue, a
 * verdict above each node, and the nodes as columns (bins) that pods fill. A lesson step turns on
 * optional parts (layers) by name. One that needs room has a row in `arrangeRows`.
 */

import { getColumn } from '../../../viz/arrange';
import type { Area } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { assignLayer, type Mark } from '../../../viz/marks';
import { measureMarks, placeRow, splitRow, splitStack } from '../../../viz/stack';
import type { NodeLayout } from '../node-columns/layoutNodeColumns';
import { ARROW_HEIGHT, layoutPicture, splitRows } from '../node-columns/layoutPicture';
import { ZONE_FRAME_HEIGHT } from '../node-columns/placeColumns';
import { layoutEvictedPods } from './evictedPods';
import { markLabelChanges } from './labelChanges';
import {
  getVerdictLayer,
  hasDomains,
  hasSchedulers,
  hasUsage,
  type PlacementContext,
} from './placementContext';
import { layoutControlCards, measureControlCards } from './placementControls';
import { describeElapsedTime } from './placementItems';
import { assignNodeLayers, readColumns, readGrid } from './placementNodes';
import { measureBand, measureQueues, readQueues } from './placementQueue';
import { layoutPodRules } from './placementRules';
import { layoutSchedulerNotes } from './placementSchedulers';
import { layoutSurplusTitle, measureScores, readScores } from './placementScores';
import { layoutConstraint, layoutCount, layoutFirstRejection } from './placementSpread';
import { layoutTopology } from './placementTopology';
import { layoutTraffic } from './placementTraffic';
import { layoutUsageGauges } from './placementUsage';
import { measureVerdicts, readAttempt } from './placementVerdicts';
import {
  layoutReadyCount,
  layoutRolloutTags,
  READY_COUNT_HEIGHT,
  syncWithReadyCount,
} from './rolloutPods';
import { findScoredPod, markScoreCauses } from './scoredPod';
import { layoutSharedNodes } from './sharedNodes';
import { layoutTaintMatches, outlineUnevictedPods } from './taintMatch';

const GAP = 8;
const RULES = { width: 148, height: 36 };
/** The layers that need the area for the pods' scheduling rules. */
const RULE_LAYERS = ['rules', 'needs', 'nomination', 'spread'];
const SURPLUS_TITLE_HEIGHT = 18;
const COUNT_HEIGHT = 20;
const TRAFFIC_HEIGHT = 66;
const REASONS_HEIGHT = { narrow: 70, wide: 54 };
/**
 * If the nodes would be shorter than this, the rows of verdicts and scores are dropped. `roomy`
 * applies while those rows are empty, and `cramped` while they show something.
 */
const MIN_NODE_HEIGHT = { roomy: 110, cramped: 52, forName: 26 };
const NODE_PITCH = { forName: 56, min: 80, max: 260 };

export function layoutLessonBins(ctx: PlacementContext, space: Area): Mark[] {
  const [side, rest] = splitOffSide(ctx, space);
  const [main, notes] = splitOffNotes(ctx, rest);
  const rows = arrangeRows(ctx, main);
  const shown = hasUsage(ctx) ? { ...ctx, nodes: ctx.nodes.slice(0, 1) } : ctx;
  const hasQueue = !sharesQueueRow(ctx) || findScoredPod(ctx) === undefined;
  const hasResults = rows.verdicts.height > 0 && !(hasQueue && sharesQueueRow(ctx));
  const picture = layoutPicture(
    {
      queues: hasQueue ? readQueues(ctx) : [],
      columns: readColumns(shown, rows.nodes),
      grid: { ...readGrid(shown, rows.nodes), ...rows.grid },
      attempt: hasResults ? readAttempt(ctx, hasQueue) : undefined,
      scores: hasResults && rows.scores.height > 0 ? readScores(ctx) : undefined,
      lang: ctx.lang,
    },
    rows,
  );
  const nodes = { ...picture.nodes, marks: assignNodeLayers(ctx, picture.nodes.marks) };
  const { domains } = nodes;
  return raisePods([
    ...layoutSide(ctx, side),
    ...assignLayer('waiting', picture.queue),
    ...(hasQueue ? layoutClock(ctx, rows.queue) : layoutSurplusTitle(ctx, rows.queue)),
    ...assignLayer(getVerdictLayer(ctx.show) ?? '', picture.verdicts),
    ...assignLayer(ctx.show.has('rope') ? 'rope' : 'terms', picture.scores),
    ...annotateNodes(ctx, nodes),
    ...domains.flatMap((domain) => layoutCount(ctx, domain, rows.counts)),
    ...(ctx.show.has('talk') ? layoutTraffic(ctx, nodes.marks, rows.traffic) : []),
    ...(ctx.show.has('reasons') ? layoutFirstRejection(ctx, domains, rows.reasons) : []),
    ...(ctx.show.has('rollout') ? layoutReadyCount(ctx, rows.readyCount) : []),
    ...notes,
  ]);
}

/** The time since the last command stands at the end of the first queue. */
function layoutClock(ctx: PlacementContext, { x, y, width }: Area): Mark[] {
  const item = ctx.show.has('later') && describeElapsedTime(ctx);
  return item ? [createLabelMark(item, { x: x + width - GAP, y: y + measureBand(ctx) / 2 })] : [];
}

/**
 * Moves the pods to the end of the drawing order, so that a moving pod never passes under a node.
 */
function raisePods(marks: readonly Mark[]): Mark[] {
  const isPod = ({ className }: Mark) => className.includes('kit-pod');
  return [...marks.filter((mark) => !isPod(mark)), ...marks.filter(isPod)];
}

/** Returns the nodes and their pods, with all that the step's layers draw on them. */
function annotateNodes(ctx: PlacementContext, nodes: NodeLayout): Mark[] {
  const { show } = ctx;
  const hasRollout = show.has('rollout');
  const restyled = [markLabelChanges, markScoreCauses, outlineUnevictedPods].reduce(
    (marks: readonly Mark[], restyle) => restyle(ctx, marks),
    hasRollout ? syncWithReadyCount(ctx, nodes.marks) : nodes.marks,
  );
  const overlays = {
    taintMatch: layoutTaintMatches,
    evicted: layoutEvictedPods,
    together: layoutSharedNodes,
    use: layoutUsageGauges,
  };
  const marks = [
    ...restyled,
    ...Object.entries(overlays).flatMap(([layer, layout]) =>
      show.has(layer) ? assignLayer(layer, layout(ctx, nodes)) : [],
    ),
  ];
  return [
    ...marks,
    ...layoutTopology(ctx, marks),
    ...(hasRollout ? layoutRolloutTags(ctx, marks) : []),
  ];
}

/** An experiment has its controls at the side, and a step the pods' rules. */
function hasRules({ allLayers, show }: PlacementContext): boolean {
  return !show.has('controls') && RULE_LAYERS.some((layer) => allLayers.has(layer));
}

/** In a narrow picture, the rules are above the queue. */
function splitOffSide(ctx: PlacementContext, space: Area): [side: Area, main: Area] {
  const isAbove = hasRules(ctx) && ctx.isNarrow;
  const sideWidth = hasRules(ctx) ? RULES.width : measureControlCards(ctx);
  const [above, below] = splitStack(space, [isAbove ? RULES.height : 0, {}]);
  const [beside, main] = splitRow(
    below,
    [isAbove ? 0 : sideWidth, { max: Math.max(2, ctx.nodes.length) * NODE_PITCH.max }],
    { gap: GAP, justify: 'center' },
  );
  return [isAbove ? above : beside, main];
}

function layoutSide(ctx: PlacementContext, side: Area): Mark[] {
  if (!hasRules(ctx)) return layoutControlCards(ctx, side);
  return ctx.spread ? layoutConstraint(ctx, ctx.spread, side) : layoutPodRules(ctx, side);
}

/** With several schedulers, notes on what went wrong stand beside or below everything else. */
function splitOffNotes(ctx: PlacementContext, space: Area): [main: Area, notes: Mark[]] {
  if (!hasSchedulers(ctx)) return [space, []];
  const notes = layoutSchedulerNotes(ctx, ctx.isNarrow ? space : getColumn(space, 2, 3, GAP));
  const { width, height } = measureMarks(notes);
  const [main, aside] = ctx.isNarrow
    ? splitStack(space, [{}, height], { gap: 2 })
    : splitRow(space, [{}, width], { gap: GAP });
  return [main, placeRow(aside, [notes])];
}

/** Zones leave little height, and their scores appear only once the queue is empty. */
function sharesQueueRow(ctx: PlacementContext): boolean {
  return ctx.spread !== undefined && getVerdictLayer(ctx.show) === 'terms';
}

/** The rows depend on the layers of all steps where they can, so that the nodes stay in place. */
function arrangeRows(ctx: PlacementContext, space: Area) {
  const { allLayers, show, isNarrow } = ctx;
  const queue = { ...space, height: measureQueues(ctx) };
  const [, belowQueue, readyCount, reasons] = splitStack(space, [
    sharesQueueRow(ctx) ? SURPLUS_TITLE_HEIGHT : queue.height,
    {},
    show.has('rollout') ? READY_COUNT_HEIGHT : 0,
    show.has('reasons') ? REASONS_HEIGHT[isNarrow ? 'narrow' : 'wide'] : 2,
  ]);
  const trafficHeight = allLayers.has('talk') ? TRAFFIC_HEIGHT : 0;
  const countHeight = ctx.spread ? COUNT_HEIGHT : 0;
  const footHeight = trafficHeight + countHeight;
  const arrowHeight = sharesQueueRow(ctx) ? 0 : ARROW_HEIGHT;
  const [verdictHeight, scoreHeight] = [measureVerdicts(ctx), measureScores(ctx)];
  const neededHeight =
    arrowHeight +
    verdictHeight +
    scoreHeight +
    (allLayers.has('zones') ? ZONE_FRAME_HEIGHT : 0) +
    MIN_NODE_HEIGHT[getVerdictLayer(show) ? 'cramped' : 'roomy'] +
    footHeight;
  const hasVerdicts = getVerdictLayer(allLayers) !== undefined && neededHeight <= belowQueue.height;
  const rows = splitRows(
    belowQueue,
    hasVerdicts
      ? { arrows: arrowHeight, verdicts: verdictHeight, scores: scoreHeight }
      : { arrows: GAP },
  );
  const [, traffic, counts] = splitStack(rows.nodes, [{}, trafficHeight, countHeight]);
  const rowGap = Math.max(GAP / 2, rows.verdicts.height + 2);
  const rowCount = scoreHeight > 0 ? 1 : countNodeRows(ctx, rows.nodes, rowGap);
  const grid = { footHeight, rowCount, rowGap };
  return { ...rows, queue, traffic, counts, reasons, readyCount, grid };
}

/** Nodes that do not fit side by side continue in further rows, unless zones order them. */
function countNodeRows(ctx: PlacementContext, bins: Area, rowGap: number): number {
  if (hasDomains(ctx) || hasUsage(ctx) || ctx.show.has('areas')) return 1;
  const wanted = Math.ceil(ctx.nodes.length / Math.max(1, Math.floor(bins.width / NODE_PITCH.min)));
  const countFitting = (height: number) => Math.floor((bins.height + rowGap) / (height + rowGap));
  // Whole names matter more than the nodes' contents.
  const forNames = Math.ceil((ctx.nodes.length * NODE_PITCH.forName) / bins.width);
  return Math.max(
    1,
    Math.min(wanted, countFitting(MIN_NODE_HEIGHT.cramped)),
    Math.min(forNames, countFitting(MIN_NODE_HEIGHT.forName)),
  );
}

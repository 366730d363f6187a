/**
 * Chooses which points the lessons' scheduling figure shows above each node. The layer `terms` shows
 * every plugin that matters, and `rope` reveals two of them step by step.
 */

import { getEnabledPlugins } from '../../../sim/control-plane/scheduler/profileConfig';
import {
  DEFAULT_SCHEDULER,
  getSchedulerName,
} from '../../../sim/control-plane/scheduler/schedulerConfig';
import type { NodeScore } from '../../../sim/control-plane/scheduler/types';
import type { Area } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import type { Mark } from '../../../viz/marks';
import { listScoreLines, SCORE_LINE_HEIGHT, type ScoreLines } from '../node-columns/scoreLines';
import { isDecided, type PlacementContext } from './placementContext';

/** The plugins that a layer reveals. They keep their line when all nodes get the same points. */
const REVEALED_PLUGINS = { room: 'NodeResourcesFit', image: 'ImageLocality' };
/** `usual` lines are reserved before the first score, so that the nodes stay in place. */
const LINE_COUNT = { usual: 2, max: 3 };
const MARGIN = 2;

function listScores({ review }: PlacementContext): NodeScore[] {
  return review?.nodes.flatMap(({ score }) => score ?? []) ?? [];
}

function listLines(ctx: PlacementContext): string[][] {
  const revealed = Object.entries(REVEALED_PLUGINS)
    .filter(([layer]) => ctx.show.has(layer))
    .map(([, plugin]) => plugin);
  if (ctx.show.has('rope')) return revealed.map((plugin) => [plugin]);
  return listScoreLines(listScores(ctx), ctx.spread ? LINE_COUNT.usual : LINE_COUNT.max, revealed);
}

export function measureScores(ctx: PlacementContext): number {
  if (!ctx.show.has('terms') && !ctx.show.has('rope')) return 0;
  // Zones leave no room for the sum.
  const count = Math.max(LINE_COUNT.usual, listLines(ctx).length) + (ctx.spread ? 0 : 1);
  return count * SCORE_LINE_HEIGHT + MARGIN;
}

/** Until the node is chosen, `terms` hides the points for resources, so that they can be predicted. */
export function readScores(ctx: PlacementContext): ScoreLines {
  const { show, review, lang } = ctx;
  const hasResult = isDecided(ctx);
  return {
    scores: listScores(ctx),
    lines: listLines(ctx),
    chosenNode: hasResult ? (review?.node ?? '') : '',
    hasSum: hasResult && !ctx.spread,
    showsWeights: show.has('weights'),
    hiddenPlugin: hasResult || show.has('rope') ? undefined : REVEALED_PLUGINS.room,
    lang,
  };
}

/** With `weights`, names the strategy and weight of NodeResourcesFit, unless both are the defaults. */
export function describeResourceScoring({ show, instant }: PlacementContext): string[] {
  if (!show.has('weights')) return [];
  const scheduler = [...instant.objects.values()]
    .filter((view) => view.kind === 'scheduler')
    .find(({ strategies }) => DEFAULT_SCHEDULER in strategies);
  const profile = scheduler?.configuration.profiles.find(
    (item) => getSchedulerName(item) === DEFAULT_SCHEDULER,
  );
  const plugins = profile ? getEnabledPlugins(profile, 'score') : [];
  const plugin = plugins.find(({ name }) => name === REVEALED_PLUGINS.room);
  const strategy = scheduler?.strategies[DEFAULT_SCHEDULER];
  if (plugin === undefined || (strategy === 'LeastAllocated' && plugin.weight === 1)) return [];
  return [`${strategy} × ${plugin.weight}`];
}

/** Says which pod the scores are about, where they have taken the place of the queue. */
export function layoutSurplusTitle({ subject, labels }: PlacementContext, row: Area): Mark[] {
  const text = labels.surplus(subject?.pod.spec.nodeName ?? '');
  const at = { x: row.x, y: row.y + SCORE_LINE_HEIGHT / 2 };
  return [createLabelMark({ id: 'surplus', layer: 'terms', text, style: 'quiet' }, at)];
}

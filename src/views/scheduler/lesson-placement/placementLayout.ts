/**
 * The entry point of the lessons' scheduling ("placement") figure, which shows how the scheduler
 * puts pods on nodes. It picks a layout by the optional parts (layers) that the step shows, and
 * adds the footer and the buttons (handles).
 */

import { type Area, area } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { highlightMarks, type Mark } from '../../../viz/marks';
import { layoutWithOmissions, type PartialLayout } from '../../../viz/omissions';
import { layoutClusterHandles } from '../clusterHandles';
import { layoutLessonBins } from './placementBins';
import {
  createPlacementContext,
  focusOnPod,
  hasDomains,
  type PlacementContext,
  type PlacementInput,
} from './placementContext';
import { layoutFooter } from './placementFooter';
import { describeElapsedTime, getPodMarkKey } from './placementItems';
import { layoutLimits } from './placementLimits';
import { layoutMemory } from './placementMemory';
import { findOmissions } from './placementOmissions';
import { findScoredPod } from './scoredPod';
import { withoutOutdatedVerdicts } from './spreadCounts';
import { findSubmittedPod } from './submittedPod';

export function layoutPlacement(input: PlacementInput): readonly Mark[] {
  const latest = createPlacementContext(input);
  const ctx = withoutOutdatedVerdicts(focusOnPod(latest, findScoredPod(latest)));
  const { bounds, show } = ctx;
  const inside = area(bounds.x + 1, bounds.y + 6, bounds.width - 2, bounds.height - 8);
  const arrange = chooseArrangement(ctx);
  const footer = layoutFooter(ctx, inside);
  const layout = (space: Area): PartialLayout => {
    const marks = arrange(ctx, space);
    return { marks, omissions: findOmissions(ctx, marks) };
  };
  const marks = [
    ...layoutWithOmissions(layout, { ...inside, height: inside.height - footer.height }, ctx.lang),
    ...footer.marks,
    ...(arrange === layoutLimits ? layoutElapsedTime(ctx, inside) : []),
  ].filter(({ layer }) => layer === '' || show.has(layer));
  const highlighted = [input.selection, ...footer.countedNodeIds].reduce(highlightMarks, marks);
  // An experiment's pods keep no room for a delete button.
  const deletable = (show.has('controls') ? [] : ctx.pods)
    .filter(({ pod }) => !pod.metadata.deletionTimestamp)
    .map((item) => ({ ...item.pod.metadata, id: getPodMarkKey(ctx, item) }));
  return [...highlighted, ...layoutClusterHandles(marks, ctx.kubelets, deletable, ctx.lang)];
}

/** Limits and memory pressure are about one node's kernel and kubelet, and have their own layouts. */
function chooseArrangement(ctx: PlacementContext) {
  const { allLayers } = ctx;
  if (ctx.show.has('limits') && findSubmittedPod(ctx)) return layoutLimits;
  const isAboutMemory = allLayers.has('memory') && !hasDomains(ctx) && !allLayers.has('use');
  return isAboutMemory ? layoutMemory : layoutLessonBins;
}

function layoutElapsedTime(ctx: PlacementContext, { x, y, width }: Area): Mark[] {
  const item = describeElapsedTime(ctx);
  return item ? [createLabelMark(item, { x: x + width, y: y + 6 })] : [];
}

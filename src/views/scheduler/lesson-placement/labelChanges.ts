/**
 * Shows changes to a node's labels in the lessons' scheduling figure (the layer `selectors`): a
 * removed label stays, struck out in red, and a new one is outlined.
 */

import { shortenLabelKey } from '../../../explain/refusalTexts';
import type { PlacementNode } from '../../../sim/cluster/inspection/scheduler/placementView';
import { pathData } from '../../../viz/kit/paths';
import type { TagItem } from '../../../viz/kit/tag';
import type { Mark, MarkPart } from '../../../viz/marks';
import { comparisonTexts } from './comparisonTexts';
import type { PlacementContext } from './placementContext';

const STRIKE_INSET = 3;

/** Builds a tag for each removed label. It keeps the label's ID, so that it turns red in place. */
export function buildErasedTags(
  { show, lang }: PlacementContext,
  { id, name, node, initialLabels = {} }: PlacementNode,
): TagItem[] {
  if (!show.has('selectors') || !show.has('labels')) return [];
  return Object.entries(initialLabels)
    .filter(([key, value]) => shortenLabelKey(key) === key && node.metadata.labels?.[key] !== value)
    .map(([key, value]): TagItem => {
      const text = `${key}: ${value}`;
      return {
        id: `${id} ${text}`,
        entity: `erased-${name}-${key}`,
        layer: 'labels',
        text,
        label: comparisonTexts[lang].erasedHint(text),
        tone: 'fail',
        isCode: true,
      };
    });
}

/** Strikes out the erased labels, and outlines the new ones. */
export function markLabelChanges(ctx: PlacementContext, marks: readonly Mark[]): readonly Mark[] {
  if (!ctx.show.has('selectors')) return marks;
  const erased = ctx.nodes.flatMap((node) => buildErasedTags(ctx, node)).map(({ id }) => id);
  const added = ctx.nodes.flatMap(({ id, node, initialLabels }) =>
    Object.entries(node.metadata.labels ?? {})
      .filter(([key, value]) => initialLabels !== undefined && initialLabels[key] !== value)
      .map(([key, value]) => `${id} ${key}: ${value}`),
  );
  return marks.map((mark): Mark => {
    if (added.includes(mark.key))
      return { ...mark, body: { ...mark.body, fill: 'card', stroke: 'ink', strokeWidth: 1.5 } };
    if (!erased.includes(mark.key)) return mark;
    const path = pathData`M${STRIKE_INSET} ${mark.height / 2}H${mark.width - STRIKE_INSET}`;
    const strike: MarkPart = { path, stroke: 'fail', strokeWidth: 1.2 };
    return { ...mark, body: { ...mark.body, stroke: 'fail', strokeWidth: 1.5 }, parts: [strike] };
  });
}

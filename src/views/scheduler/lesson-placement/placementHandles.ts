/**
 * Adds power buttons to the nodes, and delete buttons to the pods, of the lessons' pod placement
 * figure. Each button (handle) takes the first position where it covers no text, or is left out.
 */

import { type Area, area, areasOverlap, containsArea } from '../../../viz/geometry';
import { HANDLE_RADIUS } from '../../../viz/kit/handle';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { createDeleteHandle, createPowerHandle } from '../clusterHandles';
import { isHostOff, type PlacementContext } from './placementContext';

/** A handle would hide a narrower pod. */
const MIN_POD_WIDTH = 30;

export function layoutHandles(ctx: PlacementContext, marks: readonly Mark[]): Mark[] {
  const taken = marks.flatMap(listTextAreas);
  const isFree = (handle: Mark) =>
    containsArea(ctx.bounds, handle) && !taken.some((other) => areasOverlap(other, handle));
  return marks.flatMap((mark) => {
    const handle = [...listPowerPlaces(ctx, mark), ...listDeletePlaces(ctx, mark)].find(isFree);
    if (handle === undefined) return [];
    taken.push(handle);
    return [{ ...handle, layer: mark.layer }];
  });
}

function listTextAreas(mark: Mark): Area[] {
  return (mark.texts ?? []).map(({ text, x, y, size, className }) => {
    const width = measureText(text, size, className);
    const shareBefore = className.includes('middle') ? 0.5 : Number(className.includes('right'));
    return area(mark.x + x - shareBefore * width, mark.y + y - size / 2, width, size);
  });
}

function listPowerPlaces(ctx: PlacementContext, { key, x, y, width, height }: Mark): Mark[] {
  const node = ctx.kubelets.find(({ name }) => key === `node/${name}`)?.name;
  if (node === undefined) return [];
  const inset = HANDLE_RADIUS + 3;
  const margin = Math.min(inset, height / 2);
  const right = x + width;
  const centers = [
    { x: right - inset, y: y + margin },
    { x: right - inset, y: y + height - margin },
    { x: right - inset, y: y + margin + 2 * HANDLE_RADIUS },
  ];
  return centers.map((center) => createPowerHandle(node, isHostOff(ctx, node), center, ctx.lang));
}

function listDeletePlaces(ctx: PlacementContext, mark: Mark): Mark[] {
  if (!mark.className.includes('kit-pod') || mark.width < MIN_POD_WIDTH) return [];
  const metadata = ctx.pods.find(
    ({ id, pod }) => id === mark.target?.entity || pod.metadata.uid === mark.key,
  )?.pod.metadata;
  if (metadata === undefined || metadata.deletionTimestamp !== undefined) return [];
  const x = mark.x + mark.width - (mark.height > 24 ? 6 : 1);
  const besideName = { x: mark.x + mark.width - 12, y: mark.y + (mark.texts?.[0]?.y ?? 0) };
  const atEdge = [4, 8, mark.height / 2].map((offset) => ({ x, y: mark.y + offset }));
  return [besideName, ...atEdge].map((center) => createDeleteHandle(metadata, center, ctx.lang));
}

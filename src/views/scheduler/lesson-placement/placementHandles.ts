/**
 * Adds power buttons to the nodes, and delete buttons to the pods, of the lessons' pod placement
 * figure.
 */

import { type Area, area, areasOverlap, containsArea } from '../../../viz/geometry';
import { HANDLE_RADIUS } from '../../../viz/kit/handle';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { createDeleteHandle, createPowerHandle } from '../clusterHandles';
import { findDeleteCenter } from '../node-columns/podBlock';
import { isHostOff, type PlacementContext } from './placementContext';

export function layoutHandles(ctx: PlacementContext, marks: readonly Mark[]): Mark[] {
  // An experiment's controls are pressed too, so no handle may lie on one.
  const taken = [...marks.flatMap(listTextAreas), ...marks.filter(({ handle }) => handle)];
  const pods = marks.filter(({ className }) => className.includes('kit-pod'));
  return marks.flatMap((mark) => {
    const handle = pods.includes(mark)
      ? offerDelete(ctx, mark)
      : offerPower(ctx, mark, [...taken, ...pods]);
    return handle ? [{ ...handle, layer: mark.layer }] : [];
  });
}

function listTextAreas(mark: Mark): Area[] {
  return (mark.texts ?? []).map(({ text, x, y, size, className }) => {
    const width = measureText(text, size, className);
    const shareBefore = className.includes('middle') ? 0.5 : Number(className.includes('right'));
    return area(mark.x + x - shareBefore * width, mark.y + y - size / 2, width, size);
  });
}

/** The power button takes the first place where it covers nothing, or is left out. */
function offerPower(
  ctx: PlacementContext,
  { key, x, y, width, height }: Mark,
  obstacles: readonly Area[],
): Mark | undefined {
  const node = ctx.kubelets.find(({ name }) => key === `node/${name}`)?.name;
  if (node === undefined) return undefined;
  const inset = HANDLE_RADIUS + 3;
  const margin = Math.min(inset, height / 2);
  const right = x + width;
  return [
    { x: right - inset, y: y + margin },
    { x: right - HANDLE_RADIUS - 1, y: y + margin },
    { x: right - inset, y: y + height - margin },
    { x: right - inset, y: y + margin + 2 * HANDLE_RADIUS },
  ]
    .map((center) => createPowerHandle(node, isHostOff(ctx, node), center, ctx.lang))
    .find(
      (handle) =>
        containsArea({ x, y, width, height }, handle) &&
        !obstacles.some((other) => areasOverlap(other, handle)),
    );
}

/** An experiment's pods keep no room for the button. */
function offerDelete(ctx: PlacementContext, mark: Mark): Mark | undefined {
  const metadata = ctx.pods.find(
    ({ id, pod }) => id === mark.target?.entity || pod.metadata.uid === mark.key,
  )?.pod.metadata;
  if (metadata === undefined || metadata.deletionTimestamp || ctx.show.has('controls'))
    return undefined;
  const center = findDeleteCenter(mark);
  return center && createDeleteHandle(metadata, center, ctx.lang);
}

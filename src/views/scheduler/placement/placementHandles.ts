/** Puts handles on the nodes and pods of the placement figure, in any of its arrangements. */

import { HANDLE_RADIUS } from '../../../viz/kit/handle';
import type { Mark } from '../../../viz/marks';
import { createDeleteHandle, createPowerHandle } from '../clusterHandles';
import { isHostOff, type PlacementContext } from './placementContext';

/** A handle would hide a narrower pod. */
const MIN_POD_WIDTH = 40;
/** In a lower node, the bottom corner belongs to the header. */
const MIN_HEIGHT_FOR_CORNER = 52;

export function layoutHandles(ctx: PlacementContext, marks: readonly Mark[]): Mark[] {
  return marks.flatMap((mark) => {
    const handle = createNodeHandle(ctx, mark) ?? createPodHandle(ctx, mark);
    return handle ? [{ ...handle, layer: mark.layer }] : [];
  });
}

function createNodeHandle(ctx: PlacementContext, mark: Mark): Mark | undefined {
  const node = ctx.nodes.find(({ id }) => id === mark.key);
  if (node === undefined || !ctx.kubelets.some(({ name }) => name === node.name)) return undefined;
  const { x, y, width, height, texts = [] } = mark;
  const inset = HANDLE_RADIUS + 3;
  const isHeaderFull = texts.some(({ className }) => className.includes('right'));
  const isBelow = isHeaderFull && height >= MIN_HEIGHT_FOR_CORNER;
  const center = {
    x: x + width + (isHeaderFull && !isBelow ? inset : -inset),
    y: isBelow ? y + height - inset : y + Math.min(inset, height / 2),
  };
  return createPowerHandle(node.name, isHostOff(ctx, node.name), center, ctx.lang);
}

function createPodHandle(ctx: PlacementContext, mark: Mark): Mark | undefined {
  if (!mark.className.includes('kit-pod') || mark.width < MIN_POD_WIDTH) return undefined;
  const metadata = ctx.pods.find(
    ({ id, pod }) => id === mark.target?.entity || pod.metadata.uid === mark.key,
  )?.pod.metadata;
  if (metadata === undefined || metadata.deletionTimestamp !== undefined) return undefined;
  return createDeleteHandle(metadata, { x: mark.x + mark.width - 4, y: mark.y + 4 }, ctx.lang);
}

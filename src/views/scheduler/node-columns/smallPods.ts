/**
 * The scheduler's pictures draw a pod as a block whose height is its CPU request. This file draws
 * the pods whose block would be too thin to see.
 */

import { shortenPodNames, splitPodName } from '../../../explain/podNames';
import { type Area, area } from '../../../viz/geometry';
import { getWorkloadTone } from '../../../viz/kit/describePods';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { createPodMark, measurePod, type PodItem } from '../../../viz/kit/pod';
import type { Mark } from '../../../viz/marks';
import { measureText, truncateEnd } from '../../../viz/text';
import { layoutPodList, listAppNames } from '../../map/layoutPods';
import { DELETE_SPACE, getPodKey, type PodBlock } from './podBlock';

export const SMALL_POD_ROW_HEIGHT = 22;
const GAP = 3;
const MIN_WIDTH_FOR_SHORT_NAMES = 88;
const CELL_SIZES = [18, 14, 10, 7, 5];
const QUEUE_CELL_PITCH = 15;

/**
 * Puts the pods at the bottom of `space`, as named pills (capsules) or, if those do not fit, as
 * status icons (cells). A gray band behind them is as tall as their requests together. With
 * `listsApps`, pods of several apps keep their names, and those that do not fit are counted.
 */
export function layoutSmallPods(
  pods: readonly PodBlock[],
  space: Area,
  requestedHeight: number,
  { listsApps = false } = {},
): Mark[] {
  if (pods.length === 0) return [];
  const items = toPodItems(pods);
  const bottom = space.y + space.height;
  const bandArea = area(space.x, bottom - requestedHeight, space.width, requestedHeight);
  const band = createKitMark('box', { id: `requests/${space.x}` }, 'muted', bandArea, {
    body: { fill: 'tint', radius: 2 },
  });
  const countColumns = (width: number) => Math.max(1, Math.floor(space.width / width));
  const fits = (width: number, height: number) =>
    Math.ceil(pods.length / countColumns(width)) * height <= Math.max(space.height, 10);
  const getPlace = (index: number, width: number, height: number) => ({
    x: space.x + (index % countColumns(width)) * width,
    y: bottom - (Math.floor(index / countColumns(width)) + 1) * height,
  });
  const named = shortenToFit(items, space.width);
  const width = Math.max(...named.map(measureCapsule));
  const hasCapsules = width <= space.width && fits(width + GAP, SMALL_POD_ROW_HEIGHT);
  const cell =
    CELL_SIZES.find((size) => size <= space.width && fits(size, size)) ?? Math.min(...CELL_SIZES);
  const apps = listAppNames(items);
  const isListed = listsApps && !hasCapsules && apps.length > 1;
  // The list grows downward, and a node fills from its bottom.
  const listed = (isListed ? layoutPodList(items, space, apps, DELETE_SPACE) : null)?.map(
    (mark) => ({
      ...mark,
      y: bottom - (mark.y - space.y) - mark.height - GAP,
    }),
  );
  const marks =
    listed ??
    named.map((item, i) =>
      hasCapsules
        ? createPodMark(item, getPlace(i, width + GAP, SMALL_POD_ROW_HEIGHT), {
            size: 'small',
            width,
          })
        : createPodMark(item, getPlace(i, cell, cell), { size: 'cell', width: cell }),
    );
  return requestedHeight > 0 ? [band, ...marks] : marks;
}

function measureCapsule(item: PodItem): number {
  return measurePod(item, { size: 'small' }).width + DELETE_SPACE;
}

/** A pod's workload tells more than its suffix, and the start of a long name more than a color. */
function shortenToFit(items: readonly PodItem[], width: number): readonly PodItem[] {
  if (width < MIN_WIDTH_FOR_SHORT_NAMES) return items;
  return items.map((item) => {
    if (measureCapsule(item) <= width) return item;
    const plain = { ...item, suffix: '' };
    const room =
      measureText(item.workload, BASE_FONT_SIZE, 'strong') + width - measureCapsule(plain);
    return { ...plain, workload: truncateEnd(item.workload, BASE_FONT_SIZE, room - 1, 'strong') };
  });
}

/** The width of so many icons in a row of the queue. */
export function measureCells(count: number, height: number): number {
  return Math.ceil(count / Math.max(1, Math.floor(height / QUEUE_CELL_PITCH))) * QUEUE_CELL_PITCH;
}

export function layoutCells(pods: readonly PodBlock[], { x, y, width }: Area): Mark[] {
  const pitch = QUEUE_CELL_PITCH;
  const columns = Math.floor(width / pitch);
  return toPodItems(pods).map((pod, i) => {
    const at = { x: x + (i % columns) * pitch, y: y + Math.floor(i / columns) * pitch };
    return createPodMark(pod, at, { size: 'cell', width: pitch - 1 });
  });
}

function toPodItems(pods: readonly PodBlock[]): PodItem[] {
  const shortNames = shortenPodNames(pods.map(({ name }) => name));
  return pods.map(({ name, id = getPodKey(name), entity = id, label, state, tone }) => {
    const { workload, suffix } = shortNames.get(name) ?? splitPodName(name);
    return { id, entity, label, state, workload, suffix, tone: tone ?? getWorkloadTone(workload) };
  });
}

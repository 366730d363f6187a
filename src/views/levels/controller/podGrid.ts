/** Lays out pods in a grid, at the largest size that fits the available area. */

import { splitPodName } from '../../../explain/podNames';
import type { ShownPod } from '../../../scenario/levels/roles/controller';
import { type Area, area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { getPodState, getWorkloadTone } from '../../../viz/kit/describePods';
import { createPodMark, type PodItem } from '../../../viz/kit/pod';
import type { Mark } from '../../../viz/marks';

/** A pod, or a dotted placeholder for a missing pod. */
export type GridCell =
  | PodItem
  | {
      readonly id: string;
      readonly label: string;
      /** The text shown in the placeholder. */
      readonly gap: string;
    };

const GAP = 8;
const SMALLEST_SIZE = { size: 'small', fontSize: 12, minWidth: 64, height: 19 } as const;
/** The sizes at which pods can be drawn, largest first. The grid uses the first size that fits. */
const SIZES = [
  { size: 'large', fontSize: 14, minWidth: 170, height: 54 },
  { size: 'large', fontSize: 12, minWidth: 132, height: 46 },
  { size: 'medium', fontSize: 12, minWidth: 120, height: 24 },
  { size: 'small', fontSize: 12, minWidth: 100, height: 19 },
  SMALLEST_SIZE,
] as const;

/**
 * Converts a pod to the item that is drawn for it. `idPrefix` keeps the IDs unique when the same
 * pod is drawn twice, in the cluster and in the cache.
 */
export function toPodItem(pod: ShownPod, idPrefix: string): PodItem {
  const { workload, suffix } = splitPodName(pod.name);
  const state = getPodState(pod);
  // `ContainerCreating` does not fit, so a starting pod shows its phase.
  const status = state === 'starting' ? pod.phase : pod.printedStatus;
  const label = `Pod ${pod.name}: ${pod.printedStatus}`;
  const tone = getWorkloadTone(workload);
  return { id: `${idPrefix}/${pod.name}`, label, workload, suffix, tone, state, status };
}

/**
 * Draws `cells` in a grid within `bounds`. The grid is sized for at least `usualCount` cells, so
 * that pods do not change size while their number stays within that count.
 */
export function layoutPodGrid(
  cells: readonly GridCell[],
  bounds: Area,
  usualCount: number,
): Mark[] {
  const count = Math.max(cells.length, usualCount);
  const countColumns = (minWidth: number) =>
    Math.max(1, Math.floor((bounds.width + GAP) / (minWidth + GAP)));
  const fits = (candidate: (typeof SIZES)[number]) => {
    const rowCount = Math.ceil(count / countColumns(candidate.minWidth));
    return rowCount * (candidate.height + GAP) - GAP <= bounds.height;
  };
  const { size, fontSize, minWidth, height } = SIZES.find(fits) ?? SMALLEST_SIZE;
  const columns = countColumns(minWidth);
  const width = (bounds.width + GAP) / columns - GAP;
  const rows = Math.ceil(count / columns);
  // If even the smallest size does not fit, the rows overlap.
  const rowStep = Math.min(height + GAP, (bounds.height - height) / Math.max(1, rows - 1));
  return cells.map((cell, i) => {
    const x = bounds.x + (i % columns) * (width + GAP);
    const y = bounds.y + Math.floor(i / columns) * rowStep;
    if (!('gap' in cell)) return createPodMark(cell, { x, y }, { size, fontSize, width });
    const box = { ...cell, text: cell.gap, variant: 'empty', tone: 'fail', isRound: true } as const;
    return createBoxMark(box, area(x, y, width, height));
  });
}

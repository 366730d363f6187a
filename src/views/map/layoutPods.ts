/** Fits a list of pods into an area, in the largest form that has room for all. */

import type { Area } from '../../viz/geometry';
import { createLabelMark } from '../../viz/kit/label';
import { createPodMark, measurePod, type PodItem } from '../../viz/kit/pod';
import type { Mark } from '../../viz/marks';

export const POD_GAP = 4;
/** What a capsule grows by to hold its delete button. */
export const DELETE_SPACE = 13;
/** Narrower nodes all show cells, even those whose one capsule would fit. */
const MIN_CAPSULE_ROW_WIDTH = 96;
const CELL_SIZES = [14, 11, 8, 6];

/** Null if they do not all fit. */
function flowCapsules(pods: readonly PodItem[], bounds: Area, size: 'medium' | 'small', extra = 0) {
  const [right, bottom] = [bounds.x + bounds.width, bounds.y + bounds.height];
  let [x, y] = [bounds.x, bounds.y];
  const places = [];
  for (const pod of pods) {
    const { width: natural, height } = measurePod(pod, { size });
    const width = Math.min(natural, Math.max(bounds.width, 110)) + extra;
    if (x + width > right && x > bounds.x) [x, y] = [bounds.x, y + height + POD_GAP - 1];
    if (x + width > right || y + height > bottom + 5) return null;
    places.push({ pod, x, y, width });
    x += width + POD_GAP;
  }
  return places.map(({ pod, width, ...at }) => {
    const mark = createPodMark(pod, at, { size, width });
    return pod.state === 'terminating' ? { ...mark, className: `${mark.className} leaving` } : mark;
  });
}

/**
 * The first that fits: capsules, small ones, only their endings, cells, or one cell and a count.
 * With `prefersNames`, the workloads' names alone are tried before the endings.
 */
export function layoutPods(
  pods: readonly PodItem[],
  bounds: Area,
  { prefersNames = false } = {},
): Mark[] {
  const named = prefersNames ? pods.map((pod) => ({ ...pod, suffix: '' })) : null;
  const toEnding = (pod: PodItem) => (pod.suffix === '' ? pod : { ...pod, workload: '' });
  const capsules =
    (prefersNames || bounds.width >= MIN_CAPSULE_ROW_WIDTH) &&
    (flowCapsules(pods, bounds, 'medium', DELETE_SPACE) ??
      flowCapsules(pods, bounds, 'small', DELETE_SPACE) ??
      flowCapsules(pods, bounds, 'small') ??
      (named && flowCapsules(named, bounds, 'small', DELETE_SPACE)) ??
      (named && flowCapsules(named, bounds, 'small')) ??
      flowCapsules(pods.map(toEnding), bounds, 'small', DELETE_SPACE) ??
      flowCapsules(pods.map(toEnding), bounds, 'small'));
  if (capsules) return capsules;
  const countCells = (size: number) =>
    Math.floor(bounds.width / size) * Math.floor(bounds.height / size);
  const size = CELL_SIZES.find((candidate) => countCells(candidate) >= pods.length);
  const [first] = pods;
  if (size === undefined) {
    if (first === undefined || bounds.width < 8 * String(pods.length).length + 12) return [];
    const middle = bounds.y + Math.min(12, bounds.height / 2);
    const count = { id: `${first.id} count`, text: String(pods.length), style: 'quiet' };
    return [
      createPodMark(first, { x: bounds.x, y: middle - 4.5 }, { size: 'cell', width: 9 }),
      createLabelMark(count, { x: bounds.x + 11, y: middle }),
    ];
  }
  const columns = Math.floor(bounds.width / size);
  const top = bounds.y + (pods.length <= columns ? (Math.min(24, bounds.height) - size) / 2 : 0);
  return pods.map((pod, i) =>
    createPodMark(
      pod,
      { x: bounds.x + (i % columns) * size, y: top + Math.floor(i / columns) * size },
      { size: 'cell', width: size },
    ),
  );
}

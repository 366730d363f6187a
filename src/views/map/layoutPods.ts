/**
 * Fits pods into an area, such as a node on the cluster map. Pods are drawn as named pills
 * (capsules) if there is room, and otherwise as status icons (cells).
 */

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

/** Places capsules from left to right, wrapping into rows. Returns null if they do not all fit. */
function flowCapsules(
  pods: readonly PodItem[],
  bounds: Area,
  size: 'medium' | 'small',
  extraWidth = 0,
) {
  const [right, bottom] = [bounds.x + bounds.width, bounds.y + bounds.height];
  let [x, y] = [bounds.x, bounds.y];
  const places = [];
  for (const pod of pods) {
    const { width: naturalWidth, height } = measurePod(pod, { size });
    const width = Math.min(naturalWidth, Math.max(bounds.width, 110)) + extraWidth;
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
 * Uses the first form that fits: capsules, small capsules, capsules with only the name's suffix,
 * cells, or one cell and a count. `prefersNames` tries the workload's name alone before the suffix.
 */
export function layoutPods(
  pods: readonly PodItem[],
  bounds: Area,
  { prefersNames = false } = {},
): Mark[] {
  const named = prefersNames ? pods.map((pod) => ({ ...pod, suffix: '' })) : null;
  const toSuffixOnly = (pod: PodItem) => (pod.suffix === '' ? pod : { ...pod, workload: '' });
  const capsules =
    (prefersNames || bounds.width >= MIN_CAPSULE_ROW_WIDTH) &&
    (flowCapsules(pods, bounds, 'medium', DELETE_SPACE) ??
      flowCapsules(pods, bounds, 'small', DELETE_SPACE) ??
      flowCapsules(pods, bounds, 'small') ??
      (named && flowCapsules(named, bounds, 'small', DELETE_SPACE)) ??
      (named && flowCapsules(named, bounds, 'small')) ??
      flowCapsules(pods.map(toSuffixOnly), bounds, 'small', DELETE_SPACE) ??
      flowCapsules(pods.map(toSuffixOnly), bounds, 'small'));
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

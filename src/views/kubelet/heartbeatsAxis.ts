/**
 * Chooses the time axis of the figure that shows node heartbeats and their deadlines. A lesson's
 * strip of user requests uses the same axis, so that the two line up.
 */

import type {
  HeartbeatsView,
  StateInterval,
} from '../../sim/cluster/inspection/controller-manager/heartbeatsView';

/** The axis's lengths in seconds. There are few, so that the scale rarely changes. */
const SPANS = [45, 120, 240, 600, 1_500];
const LONGEST_SPAN = 4_800;

/** Times are in seconds. The axis starts at `view.since`, and runs from `left` to the canvas's edge. */
export function getTimeAxis(
  { since, zones }: HeartbeatsView,
  now: number,
  show: ReadonlySet<string>,
  width: number,
): { readonly span: number; readonly left: number } {
  const nodes = zones.flatMap((zone) => zone.nodes);
  const pods = nodes.flatMap((node) => node.pods);
  const deadlines = [...nodes, ...pods]
    .flatMap(({ intervals }): readonly StateInterval[] => intervals)
    .filter(({ state }) => show.has(state))
    .map(({ from, allowed = 0 }) => from + allowed);
  const neededSeconds = Math.max(now, ...deadlines, show.has('clock') ? 60 : 0) - since;
  const span = SPANS.find((seconds) => neededSeconds <= seconds * 0.95) ?? LONGEST_SPAN;
  const left = Math.min(140, Math.max(86, 0.16 * width));
  return { span, left };
}

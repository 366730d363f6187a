/**
 * Computes the left and right ends of the time axis for a given width. The metric charts, the strip
 * of users' requests and the timeline all use it, so that their times line up.
 */

import { clamp } from '../../viz/geometry';

// The lengths below are in pixels at a scale of 1.

/** Below this width, the titles are placed above the plots instead of beside them. */
const MIN_SIDE_TITLE_WIDTH = 600;
const NARROW_MARGIN = 26;
const RIGHT_MARGIN = 32;
/** The width of the titles beside the plots: `share` of the total, clamped to `min` and `max`. */
const TITLE_WIDTH = { share: 0.39, min: 290, max: 370 };
/** With the projector theme, charts wider than `fromWidth` are scaled up, by at most `max`. */
const PROJECTOR_SCALE = { fromWidth: 720, max: 1.4 };

export interface PlotRange {
  readonly left: number;
  readonly right: number;
  readonly isNarrow: boolean;
}

export function getPlotRange(width: number, scale = 1): PlotRange {
  if (width < MIN_SIDE_TITLE_WIDTH * scale)
    return { left: NARROW_MARGIN * scale, right: width - NARROW_MARGIN * scale, isNarrow: true };
  const { share, min, max } = TITLE_WIDTH;
  const left = Math.round(clamp(share * width, min * scale, max * scale));
  return { left, right: width - RIGHT_MARGIN * scale, isNarrow: false };
}

/**
 * Returns the scale of the charts. It is 1 except with the projector theme, which enlarges the
 * charts only as far as their titles still fit beside them.
 */
export function getAxisScale(width: number, theme: string): number {
  return theme === 'projector'
    ? clamp(width / PROJECTOR_SCALE.fromWidth, 1, PROJECTOR_SCALE.max)
    : 1;
}

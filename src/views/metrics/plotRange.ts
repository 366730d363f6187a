/** Where the time axis lies in a box. The charts, the Users band and the timeline share it. */

import { clamp } from '../../viz/geometry';

// These are pixels at a scale of 1.

/** In a narrower box, the titles go above the plots. */
const MIN_SIDE_TITLE_WIDTH = 600;
const NARROW_MARGIN = 26;
const RIGHT_MARGIN = 32;
/** The titles beside the plots take a share of the width, within limits. */
const TITLE_WIDTH = { share: 0.39, min: 290, max: 370 };
/** On a projector, the charts grow in a box that is wider than `fromWidth`. */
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

/** A projector enlarges the charts, as far as their titles still fit beside them. */
export function getAxisScale(width: number, theme: string): number {
  return theme === 'projector'
    ? clamp(width / PROJECTOR_SCALE.fromWidth, 1, PROJECTOR_SCALE.max)
    : 1;
}

/** Where the time axis lies in a box. The charts, the band and the scrubber share it. */

/** In a narrower box, in units of the font size over 12, the titles go above the plots. */
const MIN_SIDE_TITLE_WIDTH = 600;

export interface PlotRange {
  readonly left: number;
  readonly right: number;
  readonly isNarrow: boolean;
}

export function getPlotRange(width: number, scale = 1): PlotRange {
  if (width < MIN_SIDE_TITLE_WIDTH * scale)
    return { left: 26 * scale, right: width - 26 * scale, isNarrow: true };
  const left = Math.round(Math.min(370 * scale, Math.max(290 * scale, 0.39 * width)));
  return { left, right: width - 32 * scale, isNarrow: false };
}

/** A projector enlarges the charts, as far as their titles still fit beside them. */
export function getAxisScale(width: number, theme: string): number {
  return theme === 'projector' ? Math.max(1, Math.min(1.4, width / 720)) : 1;
}

/**
 * Fits a picture into a frame of any size by laying it out at its minimum size and scaling it down.
 */

import type { CSSProperties } from 'react';
import type { Size } from '../../scenario/panel';

/** Minimum figure sizes for the phone and desktop layouts, in CSS pixels. */
const MIN_PHONE_SIZE = { width: 390, height: 324 };
const MIN_DESKTOP_SIZE = { width: 800, height: 360 };
/** Figures use their desktop layout from this width on. */
const DESKTOP_MIN_WIDTH = 640;

export interface Fit {
  /** The size at which the picture is laid out. */
  readonly size: Size;
  /** At most 1. */
  readonly scale: number;
}

export function fitInto(box: Size, minSize: Size): Fit {
  const scale = Math.max(0.1, Math.min(1, box.width / minSize.width, box.height / minSize.height));
  return {
    scale,
    size: { width: Math.floor(box.width / scale), height: Math.floor(box.height / scale) },
  };
}

/** embed.css centers the picture, so it shrinks toward the middle of its top edge. */
export function getFitStyle({ size, scale }: Fit): CSSProperties {
  return scale === 1 ? size : { ...size, scale: String(scale), transformOrigin: 'top' };
}

/** Prefers the desktop layout, unless the phone layout would have clearly larger text. */
export function fitFigure(box: Size): Fit {
  const [wide, narrow] = [fitInto(box, MIN_DESKTOP_SIZE), fitInto(box, MIN_PHONE_SIZE)];
  if (wide.scale >= 0.85 * narrow.scale) return wide;
  return {
    ...narrow,
    size: { ...narrow.size, width: Math.min(DESKTOP_MIN_WIDTH - 1, narrow.size.width) },
  };
}

/** In a short frame the text goes beside the picture, which then gets the full height. */
export function isShortFrame({ width, height }: Size): boolean {
  return height < 440 && width >= 1.3 * height;
}

/**
 * The height needed for narration, picture, options and buttons at this width. It is the same for
 * every step, so the host page never jumps.
 */
export function getPreferredHeight(width: number): number {
  const { height, width: minWidth } = width < DESKTOP_MIN_WIDTH ? MIN_PHONE_SIZE : MIN_DESKTOP_SIZE;
  return (
    Math.round(height * Math.min(1, width / minWidth)) + (width < DESKTOP_MIN_WIDTH ? 340 : 260)
  );
}

import type { ReactNode } from 'react';
import type { Size } from '../../scenario/panel';

/** How a picture gets into a frame of any size: it is laid out in the room that it needs, and drawn smaller as a whole. */

/** The least stages on which figures are laid out for a phone and for a desk. CSS pixels. */
const NARROW = { width: 390, height: 324 };
const WIDE = { width: 800, height: 360 };
/** From here on a figure takes itself to be on a desk. */
const DESK = 640;

export interface Framed {
  /** Puts the buttons into their row. */
  readonly foot: (controls: ReactNode) => ReactNode;
}

export interface Fit {
  /** What the picture is laid out in. */
  readonly size: Size;
  /** At most 1. */
  readonly zoom: number;
}

export function fitInto(box: Size, least: Size): Fit {
  const zoom = Math.max(0.1, Math.min(1, box.width / least.width, box.height / least.height));
  return {
    zoom,
    size: { width: Math.floor(box.width / zoom), height: Math.floor(box.height / zoom) },
  };
}

/** As on a desk, unless a phone's drawing would have clearly larger letters. */
export function fitFigure(box: Size): Fit {
  const [wide, narrow] = [fitInto(box, WIDE), fitInto(box, NARROW)];
  if (wide.zoom >= 0.85 * narrow.zoom) return wide;
  return { ...narrow, size: { ...narrow.size, width: Math.min(DESK - 1, narrow.size.width) } };
}

/** In a low frame the words stand beside the picture, which then has all of its height. */
export function isLow({ width, height }: Size): boolean {
  return height < 440 && width >= 1.3 * height;
}

/** The height in which sentence, picture, options and buttons have room at this width. Nothing that a step changes counts, so the host's page never jumps. */
export function wantedHeight(width: number): number {
  const { height, width: least } = width < DESK ? NARROW : WIDE;
  return Math.round(height * Math.min(1, width / least)) + (width < DESK ? 340 : 260);
}

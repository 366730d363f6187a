/**
 * The part of the axis that is in view. Zooming stretches the folded axis and keeps folds as wide
 * as they are: what is left out stays left out, however close one looks.
 * d3-zoom cannot do that. It takes what is in view for a multiple of the whole, so with three folds the time under
 * the pointer slips away by 66 px at four times the size and by 640 at thirty; its wheel does not move aside, and
 * a finger that scrolls the page over it is kept. It would add 15 KB (gzip) as well.
 */
import { type RefObject, useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { Axis } from '../../player/pace';
import { pointIn } from '../../ui/size';

export interface Zoom {
  /** How many times wider than the plot the whole axis is; 1 = everything is in view. */
  readonly scale: number;
  /** Virtual microseconds at the left edge. A time, not a distance, so that it survives resizing. */
  readonly left: number;
}

/** The whole axis and the pixels that it has when nothing is zoomed. */
export interface View {
  readonly base: Axis;
  readonly width: number;
}

export const FIT: Zoom = { scale: 1, left: Number.NEGATIVE_INFINITY };

/** Closer than this over the whole width there is nothing more to tell apart. */
const WINDOW_MICROS_MIN = 5_000;

/** The axis of what is in view; times outside of it stand outside 0 … width. */
export function zoomedAxis(view: View, zoom: Zoom): Axis {
  const { base, width } = view;
  const { wide, offset } = place(view, zoom);
  if (offset === 0 && wide === width) return base;
  const start = base.toTime(offset, wide);
  const end = base.toTime(offset + width, wide);
  return {
    start,
    end,
    breaks: base.breaks.filter(({ from, to }) => to > start && from < end),
    // Without the rounding what stands exactly at an edge could fall out of view.
    toX: (at) => Math.round((base.toX(at, wide) - offset) * 1000) / 1000,
    toTime: (x) => base.toTime(offset + Math.min(Math.max(x, 0), width), wide),
  };
}

/** Zooms by a factor; the time under `x` stays where it is. */
export function zoomAround(view: View, zoom: Zoom, factor: number, x: number): Zoom {
  const scale = Math.min(Math.max(zoom.scale * factor, 1), scaleMax(view.base));
  if (scale === zoom.scale) return zoom;
  return putAt(view, scale, zoomedAxis(view, zoom).toTime(x, view.width), x);
}

/** Moves what is in view to the right by that many pixels, as far as the run goes. */
export function panBy(view: View, zoom: Zoom, pixels: number): Zoom {
  if (zoom.scale <= 1 || pixels === 0) return zoom;
  const { wide, offset } = place(view, zoom);
  return startingAt(view, zoom.scale, wide, offset + pixels);
}

/** Starts the view at a share (0 … 1) of the whole axis. */
export function panTo(view: View, zoom: Zoom, share: number): Zoom {
  const wide = view.width * zoom.scale;
  return zoom.scale <= 1 ? zoom : startingAt(view, zoom.scale, wide, share * wide);
}

/** Brings a time back into view: with most of the room on the side towards which it moves. */
export function reveal(view: View, zoom: Zoom, at: number): Zoom {
  if (zoom.scale <= 1) return zoom;
  const x = zoomedAxis(view, zoom).toX(at, view.width);
  if (x >= 0 && x <= view.width) return zoom;
  return putAt(view, zoom.scale, at, view.width * (x < 0 ? 0.75 : 0.25));
}

/** Which part of the whole axis is in view, as shares 0 … 1. */
export function inView(view: View, zoom: Zoom): { readonly from: number; readonly to: number } {
  const { wide, offset } = place(view, zoom);
  return { from: offset / wide, to: (offset + view.width) / wide };
}

function putAt(view: View, scale: number, at: number, x: number): Zoom {
  const wide = view.width * scale;
  return startingAt(view, scale, wide, view.base.toX(at, wide) - x);
}

function startingAt({ base, width }: View, scale: number, wide: number, offset: number): Zoom {
  if (scale <= 1) return FIT;
  return { scale, left: base.toTime(Math.min(Math.max(offset, 0), wide - width), wide) };
}

function place({ base, width }: View, zoom: Zoom) {
  // A shorter axis (a question has opened) may allow less than was asked for.
  const scale = Math.min(zoom.scale, scaleMax(base));
  const wide = width * scale;
  const offset = scale <= 1 ? 0 : Math.min(base.toX(zoom.left, wide), wide - width);
  return { wide, offset };
}

function scaleMax({ start, end, breaks }: Axis): number {
  const skipped = breaks.reduce((sum, { from, to }) => sum + to - from, 0);
  return Math.max(1, (end - start - skipped) / WINDOW_MICROS_MIN);
}

export interface ZoomHandle {
  readonly zoom: Zoom;
  /** Tells what is drawn, once it is. */
  look(view: View): void;
  /** Zooms around a place in pixels; without one around the middle. */
  by(factor: number, x?: number): void;
  pan(pixels: number): void;
  /** Starts the view at a share of the whole run. */
  panTo(share: number): void;
  fit(): void;
}

/** Wheels turn by about a hundred pixels a notch, fingers on a pad by a few. */
const WHEEL_RATE = 0.002;
const PINCH_RATE = 0.01;
/** Pixels of a line and of a page, for wheels that count in those. */
const UNITS = [1, 16, 400] as const;

/** What is in view: wheel, and the playhead, which takes the view along. */
export function useZoom(box: RefObject<HTMLElement | null>, at: number): ZoomHandle {
  const [zoom, setZoom] = useState(FIT);
  const seen = useRef<View | null>(null);
  const now = useRef(zoom);
  useLayoutEffect(() => {
    now.current = zoom;
  }, [zoom]);

  const change = useCallback((next: (view: View, zoom: Zoom) => Zoom): boolean => {
    if (seen.current === null) return false;
    const after = next(seen.current, now.current);
    if (after === now.current) return false;
    now.current = after;
    setZoom(after);
    return true;
  }, []);

  useEffect(() => {
    change((view, before) => reveal(view, before, at));
  }, [at, change]);

  useEffect(() => {
    const target = box.current;
    if (target === null) return;
    const onWheel = (event: WheelEvent) => {
      const unit = UNITS[event.deltaMode] ?? 1;
      const [dx, dy] = [event.deltaX * unit, event.deltaY * unit];
      const isAside = event.shiftKey || Math.abs(dx) > Math.abs(dy);
      const { x } = pointIn(target, event);
      const rate = event.ctrlKey ? PINCH_RATE : WHEEL_RATE;
      const changed = change((view, before) =>
        isAside
          ? panBy(view, before, Math.abs(dx) > Math.abs(dy) ? dx : dy)
          : zoomAround(view, before, Math.exp(-dy * rate), Math.min(x, view.width)),
      );
      // A wheel that changes nothing here is the page's own; with Ctrl it would enlarge the page.
      if (changed || event.ctrlKey) event.preventDefault();
    };
    // React listens passively, and could not keep the page from scrolling.
    target.addEventListener('wheel', onWheel, { passive: false });
    return () => target.removeEventListener('wheel', onWheel);
  }, [box, change]);

  return {
    zoom,
    look: useCallback((view: View) => {
      seen.current = view;
    }, []),
    by: (factor, x) =>
      void change((view, before) => zoomAround(view, before, factor, x ?? view.width / 2)),
    pan: (pixels) => void change((view, before) => panBy(view, before, pixels)),
    panTo: (share) => void change((view, before) => panTo(view, before, share)),
    fit: () => void change(() => FIT),
  };
}

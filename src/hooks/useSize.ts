/** Measures elements and pointer positions, accounting for CSS zoom. */

import { type RefObject, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react';
import { detectBrowserZoom, subscribeToResize } from './pageLayout';

interface Size {
  readonly width: number;
  readonly height: number;
}

/**
 * Returns a ref and its element's content box in whole pixels. The size is null until the element
 * is mounted.
 */
export function useSize<E extends HTMLElement>(): readonly [RefObject<E | null>, Size | null] {
  const ref = useRef<E>(null);
  const [size, setSize] = useState<Size | null>(null);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const observer = new ResizeObserver(([entry]) => {
      if (entry === undefined) return;
      const width = Math.floor(entry.contentRect.width);
      const height = Math.floor(entry.contentRect.height);
      setSize((previous) =>
        previous?.width === width && previous.height === height ? previous : { width, height },
      );
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, size];
}

/** The minimum height that fits a lesson's sentence, figure and buttons. */
export const SLIDE_HEIGHT = 640;
/** On a desktop, slides are never scaled below 0.85. */
const MIN_DESKTOP_SLIDE_HEIGHT = 544;
/** The minimum height at which a narrow page fits its options below its figure. */
const MIN_PORTRAIT_HEIGHT = 844;

/**
 * Returns the factor by which a lesson is scaled down in a short window, like a slide; 1 means that
 * it fits. 0 means that it scrolls instead, because the user has zoomed in or the options would
 * cover the figure. An iframe never scrolls.
 */
export function useSlideScale(): number {
  return useSyncExternalStore(subscribeToResize, () => {
    const minHeight =
      innerWidth < 640
        ? MIN_PORTRAIT_HEIGHT
        : matchMedia('(pointer: coarse)').matches
          ? 0
          : MIN_DESKTOP_SLIDE_HEIGHT;
    const shouldScroll = top === window && (innerHeight < minHeight || detectBrowserZoom() > 1);
    return shouldScroll ? 0 : Math.min(1, innerHeight / SLIDE_HEIGHT);
  });
}

/**
 * Returns an element's rectangle in layout pixels, which differ from window pixels on a scaled
 * slide or a projector.
 */
export function getLayoutRect(element: Element): DOMRect {
  const { x, y, width, height } = element.getBoundingClientRect();
  const zoom = getCssZoom(element);
  return new DOMRect(x / zoom, y / zoom, width / zoom, height / zoom);
}

/** Returns the pointer position relative to an element's top-left corner, in layout pixels. */
export function getPointerPosition(
  element: Element,
  { clientX, clientY }: { readonly clientX: number; readonly clientY: number },
): { readonly x: number; readonly y: number } {
  const { x, y } = element.getBoundingClientRect();
  const zoom = getCssZoom(element);
  return { x: (clientX - x) / zoom, y: (clientY - y) / zoom };
}

/**
 * Window pixels per layout pixel. Browsers without `currentCSSZoom` already report unzoomed
 * coordinates.
 */
export function getCssZoom(element: Element): number {
  return element.currentCSSZoom ?? 1;
}

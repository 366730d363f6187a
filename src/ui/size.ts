import { type RefObject, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react';
import { browserZoom, onResize } from './pageLayout';

interface Size {
  readonly width: number;
  readonly height: number;
}

/** The content box of an element, in whole pixels; null until it is on the page. */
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
      setSize((old) => (old?.width === width && old.height === height ? old : { width, height }));
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, size];
}

/** The least height in which a sentence, a picture and the buttons have room. */
export const SLIDE = 640;
/** At a desk no slide is drawn smaller than 0.85. */
const LEAST = 544;
/** The least height in which a narrow page has room for its options under its picture. */
const UPRIGHT = 844;

/**
 * By how much a lesson is drawn smaller as a whole in a low window, like a slide; 1 = it fits. 0 = it scrolls instead:
 * somebody has zoomed for larger letters, or its options would lie on its picture. A frame never scrolls.
 */
export function useSlide(): number {
  return useSyncExternalStore(onResize, () => {
    const least = innerWidth < 640 ? UPRIGHT : matchMedia('(pointer: coarse)').matches ? 0 : LEAST;
    const scrolls = top === window && (innerHeight < least || browserZoom() > 1);
    return scrolls ? 0 : Math.min(1, innerHeight / SLIDE);
  });
}

/** Where an element is, in the pixels that it is laid out in: on a slide or a wall these are not the window's. */
export function rectOf(element: Element): DOMRect {
  const { x, y, width, height } = element.getBoundingClientRect();
  const zoom = zoomAt(element);
  return new DOMRect(x / zoom, y / zoom, width / zoom, height / zoom);
}

/** Where the pointer is, from the corner of an element, in the same pixels. */
export function pointIn(
  element: Element,
  { clientX, clientY }: { readonly clientX: number; readonly clientY: number },
): { readonly x: number; readonly y: number } {
  const { x, y } = element.getBoundingClientRect();
  const zoom = zoomAt(element);
  return { x: (clientX - x) / zoom, y: (clientY - y) / zoom };
}

/** Pixels of the window for one that an element is laid out in. Browsers that do not tell have taken it out already. */
export function zoomAt(element: Element): number {
  return element.currentCSSZoom ?? 1;
}

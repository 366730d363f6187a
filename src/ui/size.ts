import {
  type CSSProperties,
  type RefObject,
  useLayoutEffect,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react';
import { onResize } from './pageLayout';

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
const SLIDE = 640;
/** Unless it is a frame or a phone, a window this low was zoomed by somebody who wants larger letters: it scrolls. */
const LEAST = 0.85;

/** The style of a page that is drawn smaller as a whole in a lower window, like a slide. */
export function useSlide(): CSSProperties | undefined {
  const zoom = useSyncExternalStore(onResize, () => {
    const isGiven = window.top !== window || window.matchMedia('(pointer: coarse)').matches;
    return Math.max(isGiven ? 0 : LEAST, Math.min(1, window.innerHeight / SLIDE));
  });
  return zoom < 1 ? { zoom, height: SLIDE } : undefined;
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

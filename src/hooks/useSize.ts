/** Measures elements and pointer positions, accounting for the scale of the page and its parts. */

import { type CSSProperties, type RefObject, useLayoutEffect, useRef, useState } from 'react';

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

/**
 * Returns an element's rectangle in layout pixels, which differ from window pixels on a scaled
 * slide or a projector.
 */
export function getLayoutRect(element: Element): DOMRect {
  const { x, y, width, height } = element.getBoundingClientRect();
  const scale = getScale(element);
  return new DOMRect(x / scale, y / scale, width / scale, height / scale);
}

/** Returns the pointer position relative to an element's top-left corner, in layout pixels. */
export function getPointerPosition(
  element: Element,
  { clientX, clientY }: { readonly clientX: number; readonly clientY: number },
): { readonly x: number; readonly y: number } {
  const { x, y } = element.getBoundingClientRect();
  const scale = getScale(element);
  return { x: (clientX - x) / scale, y: (clientY - y) / scale };
}

/**
 * Returns the style that scales an element while it still fills its parent. Only the `scale`
 * property counts for `getScale`; a `transform` does not.
 */
export function getScaledStyle(scale: number): CSSProperties | undefined {
  if (scale === 1) return undefined;
  const size = `${100 / scale}%`;
  return { width: size, height: size, scale: String(scale), transformOrigin: '0 0' };
}

/** Returns the window pixels per layout pixel of an element. */
export function getScale(element: Element): number {
  let scale = 1;
  for (let node: Element | null = element; node !== null; node = node.parentElement) {
    if (!(node instanceof HTMLElement)) continue;
    // base.css gives these the page scale, and the top layer ignores the transforms around it.
    if (node.id === 'root' || node.localName === 'dialog' || node.hasAttribute('popover'))
      return scale * getPageScale();
    scale *= Number(node.style.scale) || 1;
  }
  return scale;
}

export function getPageScale(): number {
  return Number(document.documentElement.style.getPropertyValue('--page-scale')) || 1;
}

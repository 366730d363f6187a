/**
 * Lets the page's drawing code run in Node. The DOM globals exist only while it draws, because other
 * build code would otherwise assume that it runs in a browser.
 */

import { setImmediate, setTimeout } from 'node:timers/promises';
import { Window } from 'happy-dom';

/**
 * Strips interactive attributes, and moves inline styles to `data-style` because the page's CSP
 * ignores them. It shortens the numbers in attributes, but not those in labels, such as addresses.
 */
export function toStaticMarkup(markup: string): string {
  return markup
    .replaceAll(/ (?:role|tabindex|aria-[\w-]+|data-entity)="[^"]*"/g, '')
    .replaceAll(' style="', ' data-style="')
    .replaceAll(/="[^"]*"/g, (value) => value.replaceAll(/(\d\.\d)\d+/g, '$1'));
}

const DOM_GLOBALS = [
  'window',
  'document',
  'navigator',
  'Node',
  'Element',
  'Text',
  'HTMLElement',
  'SVGElement',
];
/** A window takes longer to create than most pictures take to draw. */
let sharedWindow: Window | undefined;
let renderQueue: Promise<unknown> = Promise.resolve();

/**
 * Runs `draw` with DOM globals installed, one call at a time. React cleans up a moment later and
 * still needs `window` then.
 */
export function withDom<T>(draw: () => T): Promise<T> {
  const result = renderQueue.then(async () => {
    sharedWindow ??= new Window();
    const window = sharedWindow as unknown as Record<string, unknown>;
    const originalDescriptors = DOM_GLOBALS.map((name) =>
      Object.getOwnPropertyDescriptor(globalThis, name),
    );
    for (const name of DOM_GLOBALS)
      Object.defineProperty(globalThis, name, { value: window[name], configurable: true });
    try {
      return draw();
    } finally {
      await setTimeout(10);
      // On a busy machine, that timer is due before the task that React has scheduled.
      await setImmediate();
      DOM_GLOBALS.forEach((name, i) => {
        Reflect.deleteProperty(globalThis, name);
        if (originalDescriptors[i] !== undefined)
          Object.defineProperty(globalThis, name, originalDescriptors[i]);
      });
    }
  });
  renderQueue = result.catch(() => undefined);
  return result;
}

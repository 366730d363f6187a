/**
 * Measures the texts, buttons and small shapes of a drawing, so that the discs and lines that
 * explain a failure (layoutChainDiscs.ts, layoutChainLines.ts) can avoid covering them.
 */

import { type Area, area } from '../../viz/geometry';
import type { Mark } from '../../viz/marks';
import { measureText } from '../../viz/text';

/** The top right corner of a card or a node, with the buttons that open and power it. */
const BUTTONS = { top: 6, width: 58, height: 18 };

export const isWire = ({ className }: Mark): boolean => /kit-(link|flow)/.test(className);
export const isMachine = ({ className }: Mark): boolean => className.includes('kit-node');

export function padArea({ x, y, width, height }: Area, padding: number): Area {
  return area(x - padding, y - padding, width + 2 * padding, height + 2 * padding);
}

export function listTextAreas(mark: Mark): Area[] {
  const texts = (mark.texts ?? []).filter(({ text }) => text !== '');
  return texts.map(({ text, size, className, x, y }) => {
    const width = measureText(text, size, className);
    let left = mark.x + x;
    if (className.includes('right')) left -= width;
    else if (className.includes('middle')) left -= width / 2;
    return area(left, mark.y + y - size / 2, width, size);
  });
}

/** Returns all of a small mark, and the buttons of a box. */
export function listShapeAreas(mark: Mark): Area[] {
  const { className, key, x, y, width } = mark;
  if (/kit-(pod|tag|handle|member|client|file|stage|queue)/.test(className)) return [mark];
  if (!key.startsWith('card ') && !isMachine(mark)) return [];
  return [area(x + width - BUTTONS.width, y + BUTTONS.top, BUTTONS.width, BUTTONS.height)];
}

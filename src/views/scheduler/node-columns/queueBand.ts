/** Draws the band in which pods wait for a scheduler. */

import type { Area } from '../../../viz/geometry';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from '../../../viz/kit/kitMark';
import { type Mark, markText, type Tone } from '../../../viz/marks';
import { truncateText } from '../../../viz/text';

export const QUEUE_PADDING = 4;
const LINE_HEIGHT = 14;
const SLOT_MARGINS = 12;

interface QueueBand extends KitItem {
  /** The scheduler's name and state, which end `titleEnd` from the band's left. */
  readonly title: readonly string[];
  readonly titleEnd: number;
  /** The height of the title's row, in a band whose pods are below the title. */
  readonly titleHeight?: number;
  /** A band of another tone than `scheduler` is dashed: nothing takes its pods. */
  readonly tone: Tone;
}

export function createQueueBand(band: QueueBand, box: Area): Mark {
  const { title, titleEnd, titleHeight = box.height, tone, ...item } = band;
  return createKitMark('box', item, tone, box, {
    body: { radius: 8, fill: 'wash', stroke: 'tone', ...(tone !== 'scheduler' && { dash: '5 3' }) },
    texts: title.map((line, i) =>
      markText(
        line,
        titleEnd,
        getLineY(i, title.length, titleHeight),
        BASE_FONT_SIZE,
        'right strong tone',
      ),
    ),
  });
}

/** The dotted outline of a pod that has left for its node, or has yet to arrive. */
export function createEmptySlot(item: KitItem, lines: readonly string[], slot: Area): Mark {
  return createKitMark('label', item, 'muted', slot, {
    body: { radius: 12, stroke: 'tone', strokeWidth: 1, dash: '1 3' },
    texts: lines.map((line, i) => {
      const text = truncateText(line, BASE_FONT_SIZE, slot.width - SLOT_MARGINS);
      return markText(
        text,
        slot.width / 2,
        getLineY(i, lines.length, slot.height),
        BASE_FONT_SIZE,
        'middle quiet',
      );
    }),
  });
}

function getLineY(index: number, count: number, height: number): number {
  return height / 2 + (index - (count - 1) / 2) * LINE_HEIGHT;
}

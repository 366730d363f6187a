/** Draws the band in which pods wait for a scheduler, with the outlines of those that have left. */

import { range } from 'd3-array';
import type { Lang } from '../../../i18n/text';
import { type Area, getCenter } from '../../../viz/geometry';
import { FADE_SPLIT_FRACTION } from '../../../viz/interpolateMarks';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { type Mark, markText, type Tone } from '../../../viz/marks';
import { keepHighest } from '../../../viz/omissions';
import { measureMarks, placeRow, splitRow, splitStack } from '../../../viz/stack';
import { measureText, truncateText } from '../../../viz/text';
import { createPodBlockMark, getPodKey, type PodBlock } from './podBlock';
import { schedulerLevelTexts } from './schedulerTexts';
import { layoutCells, measureCells } from './smallPods';

/** By the lines of text that a waiting pod has room for. */
export const QUEUE_HEIGHT = { oneLine: 30, twoLines: 46, threeLines: 61 };
/** The least width of a slot, by what its pod has to show. */
export const SLOT_WIDTH = { name: 56, request: 68, handle: 100, sentence: 152 };
const MAX_SLOT_WIDTH = 180;
const PADDING = 4;
const LINE_HEIGHT = 14;
/** The room for a count such as `+12`. */
const COUNT_WIDTH = 40;
/** An empty queue says so only after its last pod has left. */
const AFTER_DEPARTURE = [0.8, 1] as const;

export interface QueueEntry {
  readonly block: PodBlock;
  /** The node that the pod has left for. Its slot then keeps an outline, with the block's notes. */
  readonly node?: string | undefined;
  /** The pod is not stored yet, so its slot has only an outline. */
  readonly isArriving?: boolean;
  /** The verdicts are about this pod. */
  readonly isSubject?: boolean;
}

export interface Queue extends KitItem {
  /** The scheduler's name and state, a line each. */
  readonly title: readonly string[];
  /** Otherwise the title gives way to the pods. */
  readonly keepsTitle?: boolean;
  /** A band of another tone than `scheduler` is dashed: nothing takes its pods. */
  readonly tone: Tone;
  readonly entries: readonly QueueEntry[];
  readonly minSlotWidth: number;
  /** The width to keep free at the right end, for the caller's own marks. */
  readonly reservedWidth?: number;
}

interface QueueLayout {
  readonly marks: Mark[];
  /** The middle of the subject's slot. In an empty queue, that of the next pod's. */
  readonly subjectX: number | undefined;
}

export function layoutQueue(queue: Queue, band: Area, lang: Lang): QueueLayout {
  const { title, keepsTitle, tone, entries, minSlotWidth, reservedWidth = 0, ...item } = queue;
  const titleWidth =
    3 * PADDING + Math.max(0, ...title.map((line) => measureText(line, BASE_FONT_SIZE, 'strong')));
  const [, row] = splitStack(band, [PADDING, {}, PADDING]);
  const [, slots, , end] = splitRow(row, [
    PADDING,
    {},
    keepsTitle ? titleWidth : 0,
    PADDING + reservedWidth,
  ]);
  const { marks, subjectX } =
    entries.length > 0
      ? layoutSlots(queue, slots, keepsTitle ? 0 : titleWidth + PADDING, lang)
      : layoutEmptyQueue(queue, { ...slots, width: end.x - slots.x - titleWidth }, lang);
  const used = measureMarks(marks);
  const hasTitle = keepsTitle || used.x + used.width + titleWidth <= end.x;
  const frame = createKitMark('box', item, tone, band, {
    body: { radius: 8, fill: 'wash', stroke: 'tone', ...(tone !== 'scheduler' && { dash: '5 3' }) },
    texts: (hasTitle ? title : []).map((line, i) => {
      const y = getLineY(i, title.length, band.height);
      return markText(line, end.x - PADDING - band.x, y, BASE_FONT_SIZE, 'right strong tone');
    }),
  });
  // The title fades out before a pod appears in its place.
  return { marks: [{ ...frame, timeSpan: [FADE_SPLIT_FRACTION, 1] }, ...marks], subjectX };
}

function layoutEmptyQueue({ id }: Queue, row: Area, lang: Lang): QueueLayout {
  const text = schedulerLevelTexts[lang].nothingPending;
  const at = { x: row.x + PADDING, y: getCenter(row).y };
  const label = createLabelMark({ id: `empty ${id}`, text, style: 'quiet' }, at);
  return {
    marks: label.width + PADDING <= row.width ? [{ ...label, timeSpan: AFTER_DEPARTURE }] : [],
    subjectX: row.x + Math.min(row.width, MAX_SLOT_WIDTH - PADDING) / 2,
  };
}

/** If not all entries fit, the outlines of pods that have left are dropped first. */
function layoutSlots(queue: Queue, row: Area, titleWidth: number, lang: Lang): QueueLayout {
  const { id, entries, minSlotWidth } = queue;
  const width = row.width + PADDING;
  const waiting = entries.filter(({ node }) => !node);
  const capacity = Math.max(1, Math.floor(width / minSlotWidth));
  const isCrowded = waiting.length > capacity;
  const leavesRoomForCells = (count: number) =>
    count * minSlotWidth + measureCells(waiting.length - count + 1, row.height) <= width;
  const count = isCrowded ? (range(capacity, 0, -1).find(leavesRoomForCells) ?? 1) : capacity;
  const kept = keepHighest(entries, count, ({ node, isSubject }) => (isSubject ? 2 : node ? 0 : 1));
  const others = waiting.filter((entry) => !kept.includes(entry)).map(({ block }) => block);
  // The slots leave room for the title as long as their texts fit.
  const besideTitle = (width - titleWidth) / kept.length;
  const hasSentences = kept.some(({ block, node }) => node || block.notes.length > 0);
  const leavesTitle = besideTitle >= SLOT_WIDTH[hasSentences ? 'sentence' : 'handle'];
  const roomyPitch = Math.min(MAX_SLOT_WIDTH, leavesTitle ? besideTitle : Infinity);
  const pitch = Math.min(
    isCrowded ? Math.max(minSlotWidth, count === 1 ? SLOT_WIDTH.handle : 0) : roomyPitch,
    (width - (others.length > 0 ? COUNT_WIDTH : 0)) / kept.length,
  );
  const slots = splitRow(row, [...kept.map(() => pitch - PADDING), {}], { gap: PADDING });
  const subjectSlot = slots[kept.findIndex(({ isSubject }) => isSubject)];
  return {
    marks: [
      ...kept.map((entry, i) => layoutEntry(entry, slots[i] ?? row, lang)),
      ...layoutOthers(id, others, slots.at(-1) ?? row, lang),
    ],
    subjectX: subjectSlot && getCenter(subjectSlot).x,
  };
}

/** Pods without a slot are icons, or a count if those do not fit either. */
function layoutOthers(id: string, pods: readonly PodBlock[], box: Area, lang: Lang): Mark[] {
  if (pods.length === 0) return [];
  if (measureCells(pods.length, box.height) <= box.width)
    return placeRow(box, [layoutCells(pods, box)]);
  const { morePods, morePodsLabel } = schedulerLevelTexts[lang];
  const label = morePodsLabel(pods.map(({ name }) => name).join(', '));
  const item = { id: `more ${id}`, text: morePods(pods.length), label, style: 'strong' };
  return placeRow(box, [createLabelMark(item, box)]);
}

function layoutEntry({ block, node, isArriving }: QueueEntry, slot: Area, lang: Lang): Mark {
  const { name, shortName = name, id = getPodKey(name), notes } = block;
  if (isArriving) return createOutline(id, [schedulerLevelTexts[lang].arriving(name)], slot);
  if (!node) return createPodBlockMark(block, slot);
  const parts = [shortName, `→ ${node}`];
  const fitsOneLine = measureText(parts.join(' '), BASE_FONT_SIZE) <= slot.width - 3 * PADDING;
  const lineCount = slot.height > QUEUE_HEIGHT.oneLine ? 2 : 1;
  const journey = fitsOneLine ? [parts.join(' ')] : parts.slice(0, lineCount);
  return createOutline(id, [...journey, ...notes], slot);
}

function createOutline(pod: string, lines: readonly string[], slot: Area): Mark {
  return createKitMark('label', { id: `left ${pod}` }, 'muted', slot, {
    body: { radius: 12, stroke: 'tone', strokeWidth: 1, dash: '1 3' },
    texts: lines.map((line, i) => {
      const text = truncateText(line, BASE_FONT_SIZE, slot.width - 3 * PADDING);
      const y = getLineY(i, lines.length, slot.height);
      return markText(text, slot.width / 2, y, BASE_FONT_SIZE, 'middle quiet');
    }),
  });
}

function getLineY(index: number, count: number, height: number): number {
  return height / 2 + (index - (count - 1) / 2) * LINE_HEIGHT;
}

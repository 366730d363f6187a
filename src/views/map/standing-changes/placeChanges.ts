/**
 * Fits the tags of standing changes (the user's unreverted changes to the cluster) into the free
 * parts of an area. Those that do not fit are collapsed into one count, such as "+2", which opens a
 * list.
 *
 * The tags take the free room of a finished layout, so nothing moves for them.
 */

import type { MarkedChange } from '../../../explain/standing-changes/standingChange';
import type { Lang } from '../../../i18n/text';
import type { Size } from '../../../scenario/format/size';
import { type Area, area, areasOverlap } from '../../../viz/geometry';
import { type ChangeItem, createChangeMarks, measureChange } from '../../../viz/kit/change';
import type { Mark, Tone } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { changeTexts } from './changeTexts';

/** The prefix of the key of the "+2" button. */
export const OVERFLOW_PREFIX = 'changes/';
const GAP = 4;
export const MAX_TAGS = 3;

/** An area in which tags may be placed, with the shapes that they must avoid. */
export interface CandidateArea {
  readonly bounds: Area;
  readonly obstacles: readonly Area[];
  /** Tags in this area are only as tall as their text. */
  readonly isCompact?: boolean;
}

interface LabelOptions {
  readonly lang: Lang;
  /** The component or node on whose box the tags are placed, if any. */
  readonly owner?: string;
}

export function getChangeTone({ component }: MarkedChange): Tone {
  return component === 'node' ? 'kubelet' : component;
}

/**
 * Places the tags in the first of `candidates` in which they fit. Returns no marks if not even a
 * count fits.
 */
export function placeChanges(
  changes: readonly MarkedChange[],
  candidates: readonly CandidateArea[],
  options: LabelOptions,
): Mark[] {
  if (changes.length === 0) return [];
  for (const variants of listTagSets(changes, options))
    for (const candidate of candidates)
      for (const items of variants) {
        const marks = placeAll(items, candidate, options.owner !== undefined);
        if (marks !== null) return marks;
      }
  return [];
}

/**
 * Yields ever smaller sets of tags, each with long and with short labels. Blocking changes are
 * dropped last.
 */
function* listTagSets(
  changes: readonly MarkedChange[],
  options: LabelOptions,
): Generator<ChangeItem[][]> {
  const blockingFirst = changes.toSorted((a, b) => Number(b.isBlocking) - Number(a.isBlocking));
  for (let count = Math.min(changes.length, MAX_TAGS); count > 0; count -= 1) {
    const rest = blockingFirst.slice(count);
    const named = changes.filter((change) => !rest.includes(change));
    const overflow = rest.length > 0 ? [toOverflowItem(rest, `+${rest.length}`, options)] : [];
    yield [false, true].map((isShort) => [
      ...named.map((it) => toItem(it, isShort, options)),
      ...overflow,
    ]);
  }
  const counts = [changeTexts[options.lang].count(changes.length), String(changes.length)];
  yield counts.map((text) => [toOverflowItem(changes, text, options)]);
}

function toItem(change: MarkedChange, isShort: boolean, { lang, owner }: LabelOptions): ChangeItem {
  const { id, component, subject, isBlocking, reversal } = change;
  const changeText = (isShort ? change.shortText : change.text)[lang];
  // Leave out the node's name if the tag is on that node's box.
  const withoutName = changeText.replace(subject, '').replace(/^(:| is)? /, '');
  const withName = changeText.includes(subject) ? changeText : `${subject} ${changeText}`;
  const nodeText = owner === subject && change.kind !== 'cut' ? withoutName : withName;
  return {
    id: `reverse/${id}`,
    text: component === 'node' ? nodeText : changeText,
    label: changeTexts[lang].reverse(change.text[lang], isBlocking),
    tone: getChangeTone(change),
    action: reversal,
    isBlocking,
  };
}

function toOverflowItem(
  changes: readonly MarkedChange[],
  text: string,
  options: LabelOptions,
): ChangeItem {
  const { lang, owner = 'cluster' } = options;
  return {
    id: OVERFLOW_PREFIX + owner,
    text,
    label: changeTexts[lang].unfold(changes.map((change) => change.text[lang])),
    tone: 'ink',
    isBlocking: changes.some(({ isBlocking }) => isBlocking),
  };
}

function placeAll(
  items: readonly ChangeItem[],
  candidate: CandidateArea,
  isOnButton: boolean,
): Mark[] | null {
  const obstacles = candidate.obstacles.filter((obstacle) =>
    areasOverlap(obstacle, candidate.bounds),
  );
  const marks: Mark[] = [];
  for (const item of items) {
    const place = findPlace(measureChange(item, candidate.isCompact), { ...candidate, obstacles });
    if (place === undefined) return null;
    marks.push(...createChangeMarks(item, place, isOnButton));
    obstacles.push(area(place.x - GAP, place.y - GAP, place.width + GAP, place.height + 2 * GAP));
  }
  return marks;
}

/** The first free place in reading order. */
function findPlace(
  { width, height }: Size,
  { bounds, obstacles }: CandidateArea,
): Area | undefined {
  const listStarts = (first: number, last: number, others: readonly number[]) =>
    [...new Set([first, ...others])].filter((start) => start <= last).sort((a, b) => a - b);
  const rights = obstacles.map((other) => other.x + other.width + GAP);
  const bottoms = obstacles.map((other) => other.y + other.height + 1);
  const columns = listStarts(bounds.x, bounds.x + bounds.width - width, rights);
  return listStarts(bounds.y, bounds.y + (bounds.height - height), bottoms)
    .flatMap((y) => columns.map((x) => area(x, y, width, height)))
    .find((place) => !obstacles.some((other) => areasOverlap(other, place)));
}

/**
 * Lists the areas that a tag must not cover. Of lines, frames, notes and `background`, only the
 * text counts.
 */
export function listObstacles(marks: readonly Mark[], background?: Mark): Area[] {
  return marks.flatMap((mark) =>
    mark === background || /kit-(link|flow|frame|note)/.test(mark.className)
      ? listTextAreas(mark)
      : [mark],
  );
}

export function listTextAreas(mark: Mark): Area[] {
  return (mark.texts ?? []).map(({ text, x, y, size, className }) => {
    const width = measureText(text, size, className);
    const anchorFraction = className.includes('middle') ? 0.5 : Number(className.includes('right'));
    return area(mark.x + x - anchorFraction * width, mark.y + y - size / 2, width, size);
  });
}

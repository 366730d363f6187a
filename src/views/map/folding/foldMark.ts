/**
 * Draws a count, such as `+4`, in place of the pods, nodes or Services that do not fit (a "fold").
 * Pressing it opens a list of them.
 *
 * As room runs out, pods lose their suffix, then an app's pods of one version and state become one
 * capsule, and then a count. What is wrong, what serves the users and the node that the sentence
 * names are folded last, and a count that hides a problem is red.
 */

import type { Lang } from '../../../i18n/text';
import type { Area } from '../../../viz/geometry';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { fitMarkText, type Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { foldTexts } from './foldTexts';

/** The start of the key and entity of each mark that opens a list. */
export const FOLD_PREFIX = 'folded/';
const PADDING = 5;

export interface Fold {
  /** Unique among the folds of a map. */
  readonly name: string;
  /** The IDs of the hidden objects. Each node's ID is followed by those of its pods. */
  readonly ids: readonly string[];
  readonly count: number;
  /**
   * Alternative labels, longest first. The first is also the accessible name. If none fits, only
   * the count is drawn.
   */
  readonly texts: readonly string[];
  /** How many of the hidden objects have a problem. If any does, the count is red. */
  readonly problemCount: number;
  readonly radius: number;
}

export function measureFold(text: string): number {
  return Math.ceil(measureText(text, BASE_FONT_SIZE, 'strong')) + 2 * PADDING;
}

export function createFoldMark(fold: Fold, bounds: Area, lang: Lang): Mark {
  const { ids, texts, problemCount, radius } = fold;
  const [title = ''] = texts;
  const isWrong = problemCount > 0;
  const label = isWrong ? foldTexts[lang].withProblems(title, problemCount) : title;
  const item = { id: FOLD_PREFIX + fold.name, label };
  const mark = createKitMark('tag', item, isWrong ? 'fail' : 'muted', bounds, {
    body: { radius, fill: isWrong ? 'tone' : 'card', stroke: 'tone', strokeWidth: 1 },
    texts: fitMarkText([...texts, `+${fold.count}`], [BASE_FONT_SIZE], bounds.width - PADDING, {
      x: bounds.width / 2,
      y: bounds.height / 2,
      className: isWrong ? 'strong middle inverse' : 'strong middle',
    }),
  });
  return { ...mark, standsFor: ids };
}

/** Whether the mark is that of `id`, or a group or count that includes it. */
export function isMarkOf({ key, standsFor }: Mark, id: string): boolean {
  return key === id || standsFor?.includes(id) === true;
}

/** Keeps the `count` items of the lowest rank. Both lists stay in their order. */
export function splitByRank<T>(
  items: readonly T[],
  count: number,
  getRank: (item: T) => number,
): { shown: T[]; folded: T[] } {
  const kept = new Set(items.toSorted((a, b) => getRank(a) - getRank(b)).slice(0, count));
  return {
    shown: items.filter((item) => kept.has(item)),
    folded: items.filter((item) => !kept.has(item)),
  };
}

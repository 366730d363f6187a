import type { Size } from '../../scenario/panel';
import type { Shares } from './room';

/** Where the options of a question stand, and the lines that lead to them from what will answer. */
export interface Hanging {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  /** SVG paths, one for each option; none where the options stand right under what they are about. */
  readonly lines: readonly string[];
}

export interface Rect extends Size {
  readonly x: number;
  readonly y: number;
}

interface Things {
  readonly stage: Size;
  readonly aside: Shares['aside'];
  /** What the question hangs on; null = the whole picture. */
  readonly target: Rect | null;
  /** A thing of its own sends lines out; a layer is only stood by. */
  readonly isThing: boolean;
  /** Other things, of which some may stand where the options would. */
  readonly others: readonly Rect[];
  /** Bodies of the other entities, which no line may cross. */
  readonly things: readonly Rect[];
  /** Of the options, from top to bottom. */
  readonly heights: readonly number[];
  readonly gap: number;
  readonly isPhone: boolean;
}

/** To the stage's lower edge, to the upper one, where the way to the numbers is, and from a layer to what is asked about it. */
const EDGE = 16;
const TOP = 56;
const UNDER = 24;

/** Options in a column beside the picture, or on a phone under it. */
export function hang(around: Things): Hanging {
  const { stage, aside, target, isThing, others, things, heights, gap, isPhone } = around;
  const { x: left, width } = aside;
  const height = heights.reduce((sum, one) => sum + one + gap, -gap);
  const inside = (top: number) => Math.max(TOP, Math.min(top, stage.height - EDGE - height));
  if (isPhone) return { left, top: inside(aside.y), width, lines: [] };
  const inColumn = others.filter((one) => one.x + one.width / 2 > left);
  const free = (wanted: number) => freeTop(inside(wanted), height, inColumn, inside);
  if (target === null) return { left, top: free((stage.height - height) / 2), width, lines: [] };
  const isInTheWay = target.x + target.width > left;
  if (isInTheWay) {
    const from = Math.min(left, Math.max(target.x, left - width / 2));
    return { left: from, top: inside(target.y + target.height + UNDER), width, lines: [] };
  }
  const middle = target.y + target.height / 2;
  if (!isThing) return { left, top: free(middle - height / 2), width, lines: [] };
  const top = free(middle - (heights[0] ?? 0) / 2);
  const start = target.x + target.width;
  // Nothing is crossed out to say what a question is about.
  const [from, to] = [Math.min(middle, top), Math.max(middle, top + height)];
  const isBetween = things.some(
    (one) => one.x < left && one.x + one.width > start && one.y + one.height > from && one.y < to,
  );
  if (isBetween) return { left, top, width, lines: [] };
  const half = (left - start) / 2;
  let above = top;
  const lines = heights.map((own) => {
    const to = above + own / 2;
    above += own + gap;
    return `M${start} ${middle}C${start + half} ${middle} ${start + half} ${to} ${left} ${to}`;
  });
  return { left, top, width, lines };
}

/** The place nearest to the wanted one where nothing stands yet; the wanted one where there is none. */
function freeTop(
  wanted: number,
  height: number,
  others: readonly Rect[],
  inside: (top: number) => number,
): number {
  const isFree = (top: number) =>
    others.every((one) => top >= one.y + one.height || top + height <= one.y);
  const places = others.flatMap(({ y, height: own }) => [y - UNDER - height, y + own + UNDER]);
  return (
    [wanted, ...places.map(inside)]
      .filter(isFree)
      .sort((one, other) => Math.abs(one - wanted) - Math.abs(other - wanted))[0] ?? wanted
  );
}

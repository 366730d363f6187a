import type { Size } from '../../scenario/panel';
import type { LessonAreas } from './lessonLayout';

/**
 * Positions a question's options and the connector lines from the part of the figure that will
 * answer it.
 */
export interface OptionsPlacement {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  /** One SVG path per option. Empty if the options are directly below their subject. */
  readonly connectorPaths: readonly string[];
}

export interface Rect extends Size {
  readonly x: number;
  readonly y: number;
}

interface OptionsLayoutInput {
  readonly stage: Size;
  readonly aside: LessonAreas['aside'];
  /** The question's anchor; null means the whole figure. */
  readonly target: Rect | null;
  /** An entity gets connector lines; a layer only gets the options placed next to it. */
  readonly isEntity: boolean;
  /** Other drawn elements, which the options should not cover. */
  readonly obstacles: readonly Rect[];
  /** The bodies of other entities, which no line may cross. */
  readonly entityRects: readonly Rect[];
  /** The options' heights, from top to bottom. */
  readonly heights: readonly number[];
  readonly gap: number;
  readonly isPhone: boolean;
}

/** Margins in pixels. The top margin leaves space for the Numbers link. */
const BOTTOM_MARGIN = 16;
const TOP_MARGIN = 56;
const LAYER_GAP = 24;

/** Places the options in a column beside the figure, or below it on a phone. */
export function layoutOptions(input: OptionsLayoutInput): OptionsPlacement {
  const { stage, aside, target, isEntity, obstacles, entityRects, heights, gap, isPhone } = input;
  const { x: left, width } = aside;
  const height = heights.reduce((sum, item) => sum + item + gap, -gap);
  const clampTop = (top: number) =>
    Math.max(TOP_MARGIN, Math.min(top, stage.height - BOTTOM_MARGIN - height));
  if (isPhone) return { left, top: clampTop(aside.y), width, connectorPaths: [] };
  const rectsInColumn = obstacles.filter((item) => item.x + item.width / 2 > left);
  const findTop = (preferredTop: number) =>
    findFreeTop(clampTop(preferredTop), height, rectsInColumn, clampTop);
  if (target === null)
    return { left, top: findTop((stage.height - height) / 2), width, connectorPaths: [] };
  const isInTheWay = target.x + target.width > left;
  if (isInTheWay) {
    const from = Math.min(left, Math.max(target.x, left - width / 2));
    return {
      left: from,
      top: clampTop(target.y + target.height + LAYER_GAP),
      width,
      connectorPaths: [],
    };
  }
  const middle = target.y + target.height / 2;
  if (!isEntity) return { left, top: findTop(middle - height / 2), width, connectorPaths: [] };
  const top = findTop(middle - (heights[0] ?? 0) / 2);
  const start = target.x + target.width;
  // Omit the lines if they would cross another entity.
  const [from, to] = [Math.min(middle, top), Math.max(middle, top + height)];
  const isBetween = entityRects.some(
    (item) =>
      item.x < left && item.x + item.width > start && item.y + item.height > from && item.y < to,
  );
  if (isBetween) return { left, top, width, connectorPaths: [] };
  const half = (left - start) / 2;
  let nextTop = top;
  const lines = heights.map((itemHeight) => {
    const to = nextTop + itemHeight / 2;
    nextTop += itemHeight + gap;
    return `M${start} ${middle}C${start + half} ${middle} ${start + half} ${to} ${left} ${to}`;
  });
  return { left, top, width, connectorPaths: lines };
}

/** Returns the free position nearest to the preferred one, or the preferred one if none is free. */
function findFreeTop(
  preferredTop: number,
  height: number,
  obstacles: readonly Rect[],
  clampTop: (top: number) => number,
): number {
  const isFree = (top: number) =>
    obstacles.every((item) => top >= item.y + item.height || top + height <= item.y);
  const candidates = obstacles.flatMap(({ y, height: itemHeight }) => [
    y - LAYER_GAP - height,
    y + itemHeight + LAYER_GAP,
  ]);
  return (
    [preferredTop, ...candidates.map(clampTop)]
      .filter(isFree)
      .sort((item, other) => Math.abs(item - preferredTop) - Math.abs(other - preferredTop))[0] ??
    preferredTop
  );
}

import type { Figure } from '../../scenario/figures';
import type { Size, Variant } from '../../scenario/panel';
import type { FigureProps } from '../../ui/viewProps';

/**
 * How the stage is shared, all through a lesson: the things stand in the `room`; what is asked and said about them, in
 * the `aside` beside or under it.
 */
export interface Shares {
  readonly room: FigureProps['room'];
  readonly aside: FigureProps['room'];
}

/** The lesson's own margins, as the drawings have them. */
const DESK = { from: 1_280, margin: 120, aside: 384, between: 112, least: 704 };
/** In more room than `most` a figure says more than a wall's letters have height for. */
const WALL = { margin: 24, between: 64, most: 592 };
const PHONE = { below: 640, margin: 16, aside: 192, edge: 28 };
/** A row of options under a drawing. */
const ROW = { height: 64, edge: 16 };

/** `isWall` = in the projector's large letters, which need the room of the margins at any width. */
export function sharesOf({ width, height }: Size, asks: Figure['asks'], isWall = false): Shares {
  if (width < PHONE.below) {
    const inside = { x: PHONE.margin, width: width - 2 * PHONE.margin };
    const top = Math.max(0, height - PHONE.aside - PHONE.edge);
    return {
      room: { ...inside, y: 0, height: top },
      aside: { ...inside, y: top + 8, height: height - top - 8 - PHONE.edge },
    };
  }
  const isTight = isWall || width < DESK.from;
  const margin = isTight ? WALL.margin : DESK.margin;
  const content = width - 2 * margin;
  if (asks === 'below') {
    const top = height - ROW.height - 2 * ROW.edge;
    return {
      room: { x: margin, y: 0, width: content, height: top },
      aside: { x: margin, y: top + ROW.edge, width: content, height: ROW.height },
    };
  }
  const own = isTight
    ? Math.min(WALL.most, (content - WALL.between) / 2)
    : Math.max(DESK.least, content - DESK.aside - DESK.between);
  const right = margin + content;
  const left = isTight
    ? right - own
    : Math.max(margin + own + DESK.between / 2, right - DESK.aside);
  return {
    room: { x: margin, y: 0, width: own, height },
    aside: { x: left, y: 0, width: right - left, height },
  };
}

/** Behind the last step a wide drawing gives way to what is said there: it is drawn once more, in what is left. */
export function besideEnd(
  stage: Size,
  asks: Figure['asks'],
  isWall = false,
): Shares & { readonly size: Size } {
  const { room, aside } = sharesOf(stage, 'beside', isWall);
  if (asks === 'beside' || stage.width < PHONE.below) return { room, aside, size: stage };
  const width = aside.x - WALL.margin;
  return {
    aside,
    size: { width, height: stage.height },
    room: { ...room, width: width - WALL.margin - room.x },
  };
}

export function variantOf(width: number, isProjector: boolean): Variant {
  if (width < PHONE.below) return 'article';
  return isProjector ? 'projector' : 'study';
}

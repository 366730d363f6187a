import type { Area, Size, Variant } from '../../scenario/panel';
import { ACROSS } from '../../ui/pageLayout';

/** What the stage has to know of a panel, or of a panel's foot, to find a place for it. */
export interface Item {
  readonly id: string;
  readonly area: Area;
  readonly least: Size;
  /** The least room where it has to share. */
  readonly half: Size;
  readonly isLong: boolean;
  /** More height than this is of no use to it. */
  readonly most?: number;
}

/** A rectangle of the stage, in CSS pixels from its corner. Several panels in one take turns: they are tabs. */
export interface Slot extends Size {
  readonly panels: readonly string[];
  readonly x: number;
  readonly y: number;
  /** Nothing stands beside or below it, so it may be as long as it likes: the stage is scrolled. */
  readonly isOpen: boolean;
}

export interface Room extends Size {
  readonly variant: Variant;
  /** Two branches share the stage. */
  readonly isHalf: boolean;
}
export const DOWN = 14;
/** Height of a row of tabs. */
export const TABS = 40;
/** On a wall the ring is read from the last row, what stands beside it by whoever teaches. */
const BESIDE = 0.34;

/**
 * Finds a place for any set of panels. Nothing lies over anything else, and each gets at least its least size
 * or a tab; what does not fit beside stands below. A room that is narrower than a panel gives it all it has.
 */
export function arrange(items: readonly Item[], room: Room): readonly Slot[] {
  const isTight = room.isHalf || room.variant !== 'study';
  const sized = items.map((item) => ({ ...item, least: isTight ? item.half : item.least }));
  const [first, ...others] = inOrder(sized);
  if (first === undefined) return [];
  if (room.variant === 'article') return pile(lastLong([first, ...others]), room);
  if (room.variant === 'projector' && !first.isLong && others.length > 0)
    return onWall(first, others, room);
  return onDesk(first, others, room);
}

/** Main ones first, then what belongs below them, then what may stand beside. */
function inOrder(items: readonly Item[]): Item[] {
  const of = (area: Area) => items.filter((item) => item.area === area);
  return [...of('main'), ...of('below'), ...of('side')];
}

/** What is long ends a column: nobody scrolls past all of it to see what comes next. */
function lastLong(items: readonly Item[]): Item[] {
  return [...items.filter(({ isLong }) => !isLong), ...items.filter(({ isLong }) => isLong)];
}

/** A phone is read downwards. */
function pile(items: readonly Item[], { width }: Room): Slot[] {
  let y = 0;
  return items.map(({ id, least, isLong }, i) => {
    const slot = { panels: [id], x: 0, y, width, height: least.height };
    y += least.height + DOWN;
    return { ...slot, isOpen: isLong && i === items.length - 1 };
  });
}

/** Nobody scrolls a wall: the first panel, and beside it the others in turns; with less room all in turns. */
function onWall(first: Item, others: readonly Item[], { width, height }: Room): Slot[] {
  const isShared = others.some(({ area }) => area === 'main');
  const right = Math.floor((width - ACROSS) * (isShared ? 0.5 : BESIDE));
  const left = width - ACROSS - right;
  const slot = (items: readonly Item[]) => {
    const least = tallest(items) + (items.length > 1 ? TABS : 0);
    return { panels: ids(items), y: 0, height: Math.max(height, least), isOpen: false };
  };
  if (left < first.least.width || right < widest(others))
    return [{ ...slot([first, ...others]), x: 0, width }];
  return [
    { ...slot([first]), x: 0, width: left },
    { ...slot(others), x: left + ACROSS, width: right },
  ];
}

/** Columns for the main panels as far as they fit; all else beside or below the first of them. */
function onDesk(first: Item, others: readonly Item[], room: Room): Slot[] {
  const { columns, widths, sides, under } = columnsOf(first, others, room.width);
  const [width = room.width] = widths;
  const isAlone = columns.length === 1;
  const own = column({ first, sides, under, width, height: room.height, isAlone });
  const height = Math.max(room.height, ...own.map((slot) => slot.y + slot.height));
  const tall = Math.max(height, tallest(columns));
  let x = width;
  return [
    ...own,
    ...columns.slice(1).map((item, i): Slot => {
      const left = x + ACROSS;
      const wide = widths[i + 1] ?? 0;
      x = left + wide;
      return { panels: [item.id], x: left, y: 0, width: wide, height: tall, isOpen: false };
    }),
  ];
}

/** As many columns as fit, as long as what then stands in the first one has the width that it needs. */
function columnsOf(first: Item, others: readonly Item[], width: number) {
  const fitting = [first, ...beside(first, others, 'main', width)];
  for (let count = fitting.length; ; count -= 1) {
    const columns = fitting.slice(0, count);
    const widths = share(columns, width);
    const own = widths[0] ?? width;
    const sides = beside(first, others, 'side', own);
    const under = others.filter((item) => !columns.includes(item) && !sides.includes(item));
    if (count === 1 || widest([first, ...under]) <= own) return { columns, widths, sides, under };
  }
}

/** Those of an area, in their order, that fit into the width beside the first. */
function beside(first: Item, others: readonly Item[], area: Area, width: number): Item[] {
  let left = width - first.least.width;
  return others.filter((item) => {
    const needed = ACROSS + item.least.width;
    if (item.area !== area || needed > left) return false;
    left -= needed;
    return true;
  });
}

/** Whoever needs more gets more. */
function share(columns: readonly Item[], width: number): number[] {
  const room = width - ACROSS * (columns.length - 1);
  const needed = columns.reduce((sum, { least }) => sum + least.width, 0);
  return columns.map(({ least }) => Math.floor((room * least.width) / needed));
}

interface Column extends Size {
  readonly first: Item;
  readonly sides: readonly Item[];
  readonly under: readonly Item[];
  /** No other column stands beside it. */
  readonly isAlone: boolean;
}

/** The first panel with what stands beside it, and the rest under them: in rows, or in turns if these are too many. */
function column({ first, sides, under, width, height, isAlone }: Column): Slot[] {
  const top = { items: [first], height: tallest([first, ...sides]) };
  const rows = under.map((item) => ({ items: [item], height: item.least.height }));
  const sum = (all: typeof rows) => all.reduce((total, row) => total + DOWN + row.height, -DOWN);
  const isCrowded = under.length > 1 && sum([top, ...rows]) > height;
  const lower = isCrowded ? [{ items: [...under], height: tallest(under) + TABS }] : rows;
  const isLong = ({ items }: typeof top) => items.some((item) => item.isLong);
  const all = [top, ...lower];
  const sorted = [...all.filter((row) => !isLong(row)), ...all.filter(isLong)];
  // What is left over goes to the panel that the stage is about, and to what is long.
  const spare = Math.max(0, height - sum(sorted));
  const takers = sorted.filter((row) => row === top || isLong(row));
  const most = first.most ?? Number.POSITIVE_INFINITY;
  let y = 0;
  return sorted.flatMap((row, i) => {
    const wanted = row.height + (takers.includes(row) ? Math.floor(spare / takers.length) : 0);
    const tall = Math.max(row.height, Math.min(wanted, row === top ? most : wanted));
    const isLast = i === sorted.length - 1;
    const isOpen = isAlone && isLast && isLong(row) && (row !== top || sides.length === 0);
    const aside = row === top ? sides : [];
    const taken = aside.reduce((total, { least }) => total + ACROSS + least.width, 0);
    const slots: Slot[] = [
      { panels: ids(row.items), x: 0, y, width: width - taken, height: tall, isOpen },
    ];
    let x = width - taken;
    for (const { id, least } of aside) {
      slots.push({
        panels: [id],
        x: x + ACROSS,
        y,
        width: least.width,
        height: tall,
        isOpen: false,
      });
      x += ACROSS + least.width;
    }
    y += tall + DOWN;
    return slots;
  });
}

const ids = (items: readonly Item[]) => items.map(({ id }) => id);
const tallest = (items: readonly Item[]) => Math.max(...items.map(({ least }) => least.height));
const widest = (items: readonly Item[]) => Math.max(...items.map(({ least }) => least.width));

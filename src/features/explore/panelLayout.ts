/** Computes the position and size of Explore's panels. */

import { PANEL_COLUMN_GAP } from '../../hooks/pageLayout';
import type { LayoutVariant, PanelArea, Size } from '../../scenario/panel';

/** The layout requirements of a panel or a panel's footer. */
export interface LayoutItem {
  readonly id: string;
  readonly area: PanelArea;
  readonly minSize: Size;
  /** The minimum size when space is shared. */
  readonly minSharedSize: Size;
  readonly isScrollable: boolean;
  /** The panel cannot use more height than this. */
  readonly maxHeight?: number;
}

/**
 * A rectangle in CSS pixels, relative to the panel area. Several panels in one slot become tabs.
 */
export interface PanelSlot extends Size {
  readonly panels: readonly string[];
  readonly x: number;
  readonly y: number;
  /** Nothing is beside or below the slot, so it can grow and the page scrolls. */
  readonly canGrow: boolean;
}

export interface LayoutBounds extends Size {
  readonly variant: LayoutVariant;
  /** Two branches share the panel area. */
  readonly isHalf: boolean;
}
export const ROW_GAP = 14;
export const TAB_BAR_HEIGHT = 40;
/**
 * On a projector the main panel must be readable from the back row; side panels are for the
 * presenter.
 */
const PROJECTOR_SIDE_FRACTION = 0.34;

/**
 * Lays out any set of panels without overlap. Each gets at least its minimum size or becomes a tab,
 * and what does not fit beside goes below. A panel wider than the bounds gets their full width.
 */
export function layoutPanels(
  items: readonly LayoutItem[],
  bounds: LayoutBounds,
): readonly PanelSlot[] {
  const isTight = bounds.isHalf || bounds.variant !== 'study';
  const sizedItems = items.map((item) => ({
    ...item,
    minSize: isTight ? item.minSharedSize : item.minSize,
  }));
  const [first, ...others] = sortByArea(sizedItems);
  if (first === undefined) return [];
  if (bounds.variant === 'article') return layoutStacked(moveLongToEnd([first, ...others]), bounds);
  if (bounds.variant === 'projector' && !first.isScrollable && others.length > 0)
    return layoutProjector(first, others, bounds);
  return layoutDesktop(first, others, bounds);
}

/** Main panels first, then those that go below, then side panels. */
function sortByArea(items: readonly LayoutItem[]): LayoutItem[] {
  const inArea = (area: PanelArea) => items.filter((item) => item.area === area);
  return [...inArea('main'), ...inArea('below'), ...inArea('side')];
}

/** Long panels go last, so that nothing is hidden after them. */
function moveLongToEnd(items: readonly LayoutItem[]): LayoutItem[] {
  return [
    ...items.filter(({ isScrollable }) => !isScrollable),
    ...items.filter(({ isScrollable }) => isScrollable),
  ];
}

/** A phone stacks all panels vertically. */
function layoutStacked(items: readonly LayoutItem[], { width }: LayoutBounds): PanelSlot[] {
  let y = 0;
  return items.map(({ id, minSize, isScrollable }, i) => {
    const slot = { panels: [id], x: 0, y, width, height: minSize.height };
    y += minSize.height + ROW_GAP;
    return { ...slot, canGrow: isScrollable && i === items.length - 1 };
  });
}

/**
 * A projector does not scroll: the first panel is on the left and the others are tabs beside it.
 * With less space, all are tabs.
 */
function layoutProjector(
  first: LayoutItem,
  others: readonly LayoutItem[],
  { width, height }: LayoutBounds,
): PanelSlot[] {
  const isShared = others.some(({ area }) => area === 'main');
  const right = Math.floor((width - PANEL_COLUMN_GAP) * (isShared ? 0.5 : PROJECTOR_SIDE_FRACTION));
  const left = width - PANEL_COLUMN_GAP - right;
  const createSlot = (items: readonly LayoutItem[]) => {
    const minHeight = getMaxHeight(items) + (items.length > 1 ? TAB_BAR_HEIGHT : 0);
    return { panels: getIds(items), y: 0, height: Math.max(height, minHeight), canGrow: false };
  };
  if (left < first.minSize.width || right < getMaxWidth(others))
    return [{ ...createSlot([first, ...others]), x: 0, width }];
  return [
    { ...createSlot([first]), x: 0, width: left },
    { ...createSlot(others), x: left + PANEL_COLUMN_GAP, width: right },
  ];
}

/**
 * Gives main panels their own columns as far as they fit. The rest go beside or below the first.
 */
function layoutDesktop(
  first: LayoutItem,
  others: readonly LayoutItem[],
  bounds: LayoutBounds,
): PanelSlot[] {
  const { columns, widths, sides, under } = chooseColumns(first, others, bounds.width);
  const [width = bounds.width] = widths;
  const isAlone = columns.length === 1;
  const firstColumn = layoutFirstColumn({
    mainItem: first,
    sideItems: sides,
    itemsBelow: under,
    width,
    height: bounds.height,
    isOnlyColumn: isAlone,
  });
  const height = Math.max(bounds.height, ...firstColumn.map((slot) => slot.y + slot.height));
  const slotHeight = Math.max(height, getMaxHeight(columns));
  const slots = [...firstColumn];
  let x = width;
  for (const [i, item] of columns.slice(1).entries()) {
    const left = x + PANEL_COLUMN_GAP;
    const columnWidth = widths[i + 1] ?? 0;
    x = left + columnWidth;
    // Slot order is focus order, so a column precedes later panels that went below the first.
    const laterIds = getIds(listPeers(others.slice(others.indexOf(item) + 1), item));
    const index = slots.findIndex(({ panels }) => panels.some((id) => laterIds.includes(id)));
    slots.splice(index < 0 ? slots.length : index, 0, {
      panels: [item.id],
      x: left,
      y: 0,
      width: columnWidth,
      height: slotHeight,
      canGrow: false,
    });
  }
  return slots;
}

/** Returns the items that keep their order relative to `item`. */
function listPeers(items: readonly LayoutItem[], item: LayoutItem): LayoutItem[] {
  return items.filter(
    ({ area, isScrollable }) => area === item.area && isScrollable === item.isScrollable,
  );
}

/** Uses as many columns as fit while the first is wide enough for everything in it. */
function chooseColumns(first: LayoutItem, others: readonly LayoutItem[], width: number) {
  const candidates = [first, ...pickFittingBeside(first, others, 'main', width)];
  for (let count = candidates.length; ; count -= 1) {
    const columns = candidates.slice(0, count);
    const widths = distributeWidth(columns, width);
    const firstWidth = widths[0] ?? width;
    const sides = pickSidePanels(first, others, firstWidth);
    const under = others.filter((item) => !columns.includes(item) && !sides.includes(item));
    // Panels below may share one tab bar, which no column can come between.
    const splitsPanelsBelow = columns.slice(1).some((item) => {
      const isLater = (peer: LayoutItem) => others.indexOf(peer) > others.indexOf(item);
      const peers = listPeers(under, item);
      return peers.some(isLater) && !peers.every(isLater);
    });
    if (count === 1 || (getMaxWidth([first, ...under]) <= firstWidth && !splitsPanelsBelow))
      return { columns, widths, sides, under };
  }
}

/** Returns the side panels that go beside the first panel without overtaking each other. */
function pickSidePanels(
  first: LayoutItem,
  others: readonly LayoutItem[],
  width: number,
): LayoutItem[] {
  const all = others.filter(({ area }) => area === 'side');
  const fitting = pickFittingBeside(first, all, 'side', width).filter((item, i) => item === all[i]);
  // A scrollable first panel moves to the bottom, so its side panels would follow the rest.
  return first.isScrollable && fitting.length < all.length ? [] : fitting;
}

/** Returns the items of an area, in order, that fit beside the first. */
function pickFittingBeside(
  first: LayoutItem,
  others: readonly LayoutItem[],
  area: PanelArea,
  width: number,
): LayoutItem[] {
  let remaining = width - first.minSize.width;
  return others.filter((item) => {
    const neededWidth = PANEL_COLUMN_GAP + item.minSize.width;
    if (item.area !== area || neededWidth > remaining) return false;
    remaining -= neededWidth;
    return true;
  });
}

/** Distributes the width in proportion to the minimum widths. */
function distributeWidth(columns: readonly LayoutItem[], width: number): number[] {
  const usableWidth = width - PANEL_COLUMN_GAP * (columns.length - 1);
  const neededWidth = columns.reduce((sum, { minSize }) => sum + minSize.width, 0);
  return columns.map(({ minSize }) => Math.floor((usableWidth * minSize.width) / neededWidth));
}

interface ColumnSpec extends Size {
  readonly mainItem: LayoutItem;
  readonly sideItems: readonly LayoutItem[];
  readonly itemsBelow: readonly LayoutItem[];
  /** There are no other columns. */
  readonly isOnlyColumn: boolean;
}

/**
 * Lays out the first panel with its side panels, and the rest below in rows, or as tabs if rows do
 * not fit.
 */
function layoutFirstColumn({
  mainItem,
  sideItems,
  itemsBelow,
  width,
  height,
  isOnlyColumn,
}: ColumnSpec): PanelSlot[] {
  const top = { items: [mainItem], height: getMaxHeight([mainItem, ...sideItems]) };
  const rows = itemsBelow.map((item) => ({ items: [item], height: item.minSize.height }));
  const getTotalHeight = (all: typeof rows) =>
    all.reduce((total, row) => total + ROW_GAP + row.height, -ROW_GAP);
  const isCrowded = itemsBelow.length > 1 && getTotalHeight([top, ...rows]) > height;
  const lower = isCrowded
    ? [{ items: [...itemsBelow], height: getMaxHeight(itemsBelow) + TAB_BAR_HEIGHT }]
    : rows;
  const isLong = ({ items }: typeof top) => items.some((item) => item.isScrollable);
  const all = [top, ...lower];
  const sorted = [...all.filter((row) => !isLong(row)), ...all.filter(isLong)];
  // Spare height goes to the main panel and to long panels.
  const spareHeight = Math.max(0, height - getTotalHeight(sorted));
  const growingRows = sorted.filter((row) => row === top || isLong(row));
  const heightLimit = mainItem.maxHeight ?? Number.POSITIVE_INFINITY;
  let y = 0;
  return sorted.flatMap((row, i) => {
    const preferredHeight =
      row.height + (growingRows.includes(row) ? Math.floor(spareHeight / growingRows.length) : 0);
    const slotHeight = Math.max(
      row.height,
      Math.min(preferredHeight, row === top ? heightLimit : preferredHeight),
    );
    const isLast = i === sorted.length - 1;
    const isOpen = isOnlyColumn && isLast && isLong(row) && (row !== top || sideItems.length === 0);
    const aside = row === top ? sideItems : [];
    const sideWidth = aside.reduce(
      (total, { minSize }) => total + PANEL_COLUMN_GAP + minSize.width,
      0,
    );
    const slots: PanelSlot[] = [
      {
        panels: getIds(row.items),
        x: 0,
        y,
        width: width - sideWidth,
        height: slotHeight,
        canGrow: isOpen,
      },
    ];
    let x = width - sideWidth;
    for (const { id, minSize } of aside) {
      slots.push({
        panels: [id],
        x: x + PANEL_COLUMN_GAP,
        y,
        width: minSize.width,
        height: slotHeight,
        canGrow: false,
      });
      x += PANEL_COLUMN_GAP + minSize.width;
    }
    y += slotHeight + ROW_GAP;
    return slots;
  });
}

const getIds = (items: readonly LayoutItem[]) => items.map(({ id }) => id);
const getMaxHeight = (items: readonly LayoutItem[]) =>
  Math.max(...items.map(({ minSize }) => minSize.height));
const getMaxWidth = (items: readonly LayoutItem[]) =>
  Math.max(...items.map(({ minSize }) => minSize.width));

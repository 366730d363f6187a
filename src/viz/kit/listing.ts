/**
 * Draws a listing: a titled box (a sheet) with rows of prose or code. A row can be highlighted, and
 * can have a short text (a tag) at its right end.
 */

import { sumBy } from '../../sim/base/kernel/lists';
import { type Area, area } from '../geometry';
import { type Mark, markText, type Tone } from '../marks';
import { measureText, truncateEnd } from '../text';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from './kitMark';
import { createNoteMark } from './note';

export interface ListingRow extends Pick<KitItem, 'label'> {
  readonly text: string;
  /** A `MarkText` class list. */
  readonly style?: string;
  /** If true, the row keeps its indentation and is truncated to one line. Other rows wrap. */
  readonly isCode?: boolean;
  /** Highlights the row with a background of this color. */
  readonly tone?: Tone | undefined;
  /** A short text at the right end of the row. */
  readonly tag?: string;
  /** Optional rows are the first to be dropped when the listing is too tall. */
  readonly isOptional?: boolean;
}

export interface ListingItem extends KitItem {
  readonly title: string;
  /** The column heading above the rows' tags. */
  readonly tag?: string;
  readonly rows: readonly ListingRow[];
}

const TITLE_HEIGHT = 28;
const TITLE_Y = 15;
const TITLE_FONT_SIZE = 13;
const LINE_HEIGHT = 17;
const MAX_WRAPPED_LINES = 8;
const PADDING = 6;
const GAP = 1.5;
const FONT_SIZE = BASE_FONT_SIZE;
/** The padding above and below a row that wraps. */
const WRAPPED_PADDING = 3;

type DrawnRow = ListingRow & { readonly mark: Mark };

/**
 * Returns the sheet's shape, followed by a shape for each row that fits into `bounds`. The sheet is
 * only as tall as those rows. `describeRest` returns the text that counts any omitted rows.
 */
export function createListingMarks(
  listing: ListingItem,
  bounds: Area,
  describeRest: (count: number) => string,
): Mark[] {
  const { id, label = listing.title, layer = '', tag = '' } = listing;
  const createRow = (row: ListingRow, i: number | 'rest') => {
    const item = { id: `${id}-${i}`, layer, label: row.label ?? row.text };
    return { ...row, mark: createRowMark(row, item, bounds.width - 2 * PADDING) };
  };
  let rows: DrawnRow[] = listing.rows.map(createRow);
  if (measureSheet(rows) > bounds.height) {
    // One line is kept free, to say how many rows are left out.
    const kept = dropRowsToFit(rows, bounds.height - LINE_HEIGHT - GAP);
    const text = describeRest(rows.length - kept.length);
    rows = [...kept, createRow({ text, style: 'quiet', isCode: true }, 'rest')];
  }
  // Both ends have twice the padding, and one more separates the title from the tag.
  const titleWidth = bounds.width - 5 * PADDING - measureText(tag, FONT_SIZE);
  const title = truncateEnd(listing.title, TITLE_FONT_SIZE, titleWidth, 'strong');
  const sheetBounds = { ...bounds, height: measureSheet(rows) };
  const sheet = createKitMark('listing', { id, label, layer }, 'muted', sheetBounds, {
    body: { radius: 8, fill: 'card', stroke: 'edge', strokeWidth: 1 },
    texts: [
      markText(title, 2 * PADDING, TITLE_Y, TITLE_FONT_SIZE, 'strong'),
      ...(tag
        ? [markText(tag, bounds.width - 2 * PADDING, TITLE_Y, FONT_SIZE, 'right quiet')]
        : []),
    ],
  });
  const marks = [sheet];
  let y = bounds.y + TITLE_HEIGHT;
  for (const { mark } of rows) {
    marks.push({ ...mark, x: bounds.x + PADDING, y });
    y += mark.height + GAP;
  }
  return marks;
}

function measureSheet(rows: readonly DrawnRow[]): number {
  return TITLE_HEIGHT + PADDING + sumBy(rows, ({ mark }) => mark.height + GAP);
}

/** Drops rows from the end until the sheet fits `maxHeight`, starting with the optional rows. */
function dropRowsToFit(rows: readonly DrawnRow[], maxHeight: number): DrawnRow[] {
  const kept = [...rows];
  while (kept.length > 0) {
    const lastOptional = kept.findLastIndex(({ isOptional }) => isOptional);
    const next = lastOptional < 0 ? kept.length - 1 : lastOptional;
    // Also drop a heading, such as `spec:` in YAML, once the rows below it have been dropped.
    const isEmptyHeading = kept[next]?.text.endsWith(':');
    if (measureSheet(kept) <= maxHeight && !isEmptyHeading) break;
    kept.splice(next, 1);
  }
  return kept;
}

function createRowMark(row: ListingRow, item: KitItem, width: number): Mark {
  const { text, style = '', tone } = row;
  const tag = truncateEnd(row.tag ?? '', FONT_SIZE, width / 2, 'strong');
  const textWidth =
    width - 2 * PADDING - (tag ? measureText(tag, FONT_SIZE, 'strong') + PADDING : 0);
  const wrapped = row.isCode
    ? null
    : createNoteMark(
        { id: '', paragraphs: [[text, style]] },
        area(0, 0, textWidth, MAX_WRAPPED_LINES * LINE_HEIGHT),
      );
  const lines = wrapped?.texts?.map((line) => ({
    ...line,
    x: PADDING,
    y: line.y + WRAPPED_PADDING,
  })) ?? [
    markText(
      truncateEnd(text, FONT_SIZE, textWidth, style),
      PADDING,
      LINE_HEIGHT / 2,
      FONT_SIZE,
      style,
    ),
  ];
  const height = wrapped ? wrapped.height + 2 * WRAPPED_PADDING : LINE_HEIGHT;
  return createKitMark('row', item, tone ?? 'muted', area(0, 0, width, height), {
    body: { radius: 3, ...(tone && { fill: 'wash' }) },
    texts: [
      ...lines,
      ...(tag ? [markText(tag, width - PADDING, height / 2, FONT_SIZE, 'right strong tone')] : []),
    ],
  });
}

/** A listing: a titled sheet of sentences and lines of code, some of them marked and attributed. */

import { type Area, area } from '../geometry';
import { type Mark, markText, type Tone } from '../marks';
import { measureText, truncateEnd } from '../text';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from './kitMark';
import { createNoteMark } from './note';

export interface ListingRow extends Pick<KitItem, 'label'> {
  readonly text: string;
  /** A `MarkText` class list. */
  readonly style?: string;
  /** A line of code keeps its indentation and is shortened. Other rows wrap. */
  readonly isCode?: boolean;
  /** Marks the row with a band of this color. */
  readonly tone?: Tone | undefined;
  /** At the right end. */
  readonly tag?: string;
  /** The row is among the first to go when the listing is too long. */
  readonly isOptional?: boolean;
}

export interface ListingItem extends KitItem {
  readonly title: string;
  /** The heading of the tags. */
  readonly tag?: string;
  readonly rows: readonly ListingRow[];
}

const [TITLE_HEIGHT, LINE_HEIGHT, PADDING, GAP] = [28, 17, 6, 1.5];
const SIZE = BASE_FONT_SIZE;

/** The first mark is the sheet, which is as tall as the rows that fit into `bounds`. */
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
  const rows = listing.rows.map(createRow);
  const measure = () =>
    rows.reduce((sum, { mark }) => sum + mark.height + GAP, TITLE_HEIGHT + PADDING);
  if (measure() > bounds.height) {
    // A heading goes with the last of its rows.
    const findOptional = () => rows.findLastIndex(({ isOptional }) => isOptional);
    while (
      rows.length > 0 &&
      (measure() + LINE_HEIGHT + GAP > bounds.height || rows.at(findOptional())?.text.endsWith(':'))
    )
      rows.splice(findOptional(), 1);
    const text = describeRest(listing.rows.length - rows.length);
    rows.push(createRow({ text, style: 'quiet', isCode: true }, 'rest'));
  }
  const titleWidth = bounds.width - 5 * PADDING - measureText(tag, SIZE);
  const sheet = createKitMark(
    'listing',
    { id, label, layer },
    'muted',
    { ...bounds, height: measure() },
    {
      body: { radius: 8, fill: 'card', stroke: 'edge', strokeWidth: 1 },
      texts: [
        markText(
          truncateEnd(listing.title, 13, titleWidth, 'strong'),
          2 * PADDING,
          15,
          13,
          'strong',
        ),
        ...(tag ? [markText(tag, bounds.width - 2 * PADDING, 15, SIZE, 'right quiet')] : []),
      ],
    },
  );
  let y = bounds.y + TITLE_HEIGHT;
  const placed = rows.map(({ mark }) => {
    y += mark.height + GAP;
    return { ...mark, x: bounds.x + PADDING, y: y - mark.height - GAP };
  });
  return [sheet, ...placed];
}

function createRowMark(row: ListingRow, item: KitItem, width: number): Mark {
  const { text, style = '', tone } = row;
  const tag = truncateEnd(row.tag ?? '', SIZE, width / 2, 'strong');
  const space = width - 2 * PADDING - (tag ? measureText(tag, SIZE, 'strong') + PADDING : 0);
  const note = row.isCode
    ? null
    : createNoteMark({ id: '', paragraphs: [[text, style]] }, area(0, 0, space, 8 * LINE_HEIGHT));
  const lines = note?.texts?.map((line) => ({ ...line, x: PADDING, y: line.y + 3 })) ?? [
    markText(truncateEnd(text, SIZE, space, style), PADDING, LINE_HEIGHT / 2, SIZE, style),
  ];
  const height = note ? note.height + 6 : LINE_HEIGHT;
  return createKitMark('row', item, tone ?? 'muted', area(0, 0, width, height), {
    body: { radius: 3, ...(tone && { fill: 'wash' }) },
    texts: [
      ...lines,
      ...(tag ? [markText(tag, width - PADDING, height / 2, SIZE, 'right strong tone')] : []),
    ],
  });
}

/**
 * Draws a small table in the lessons' scheduling figure that compares a pod with a node, field by
 * field: the pod's values, a check or cross for each, and the node's values.
 */

import { sum } from 'd3-array';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { createIcon } from '../../../viz/kit/icons';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { type Mark, markText, type Tone } from '../../../viz/marks';
import { splitRow, splitStack } from '../../../viz/stack';
import { measureText, truncateEnd } from '../../../viz/text';
import { comparisonTexts } from './comparisonTexts';
import type { PlacementContext } from './placementContext';

const HEIGHTS = { caption: 17, cell: 20, check: 20, margin: 3 };
const CHECK_RADIUS = 8;
const CELL_GAP = 2;
const CELL_PADDING = 2;
const MAX_CELL_WIDTH = 130;
/** A shorter picture omits the caption of the node's cells. */
const MIN_HEIGHT_FOR_NODE_CAPTION = 330;

export interface Cell {
  readonly text: string;
  readonly shortText?: string;
  /** Drawn as a dotted outline. */
  readonly isMissing?: boolean;
}

/** One column of the table: `wanted` is the pod's value, and `actual` is the node's. */
export interface Field {
  /** Absent if the pod does not ask about this field. */
  readonly wanted?: Cell;
  readonly actual: Cell;
  readonly isMatch: boolean;
  /** Says why it matches or not. */
  readonly label: string;
}

interface FieldMatch {
  readonly id: string;
  /** `both` replaces the other two captions if the node's does not fit. */
  readonly captions: { readonly pod: string; readonly node: string; readonly both: string };
  readonly tone: Tone;
  /** Fills the node's cells, to show a hard rule such as a NoSchedule taint. */
  readonly isSolid?: boolean;
  /** The pod got the node anyway, so a mismatch is not red. */
  readonly isHarmless?: boolean;
  readonly fields: readonly Field[];
}

/** The ways to print the cells' text, from the widest to the narrowest. */
const TEXT_STYLES = [
  { font: 'mono', isShort: false },
  { font: '', isShort: false },
  { font: '', isShort: true },
] as const;
type TextStyle = (typeof TEXT_STYLES)[number];

function listHeights({ bounds }: PlacementContext) {
  const { caption, margin, cell, check } = HEIGHTS;
  return [
    caption,
    margin,
    cell,
    check,
    cell,
    margin,
    bounds.height < MIN_HEIGHT_FOR_NODE_CAPTION ? 2 : caption,
  ] as const;
}

export function measureFieldMatch(ctx: PlacementContext): number {
  return sum(listHeights(ctx));
}

/** The checks appear once the scheduler has tried the pod. */
export function layoutFieldMatch(ctx: PlacementContext, match: FieldMatch, box: Area): Mark[] {
  const { id, tone, captions } = match;
  const [top, , podRow, checkRow, nodeRow, , bottom] = splitStack(box, listHeights(ctx));
  const { textStyle, columns } = placeFields(match, box);
  const isBound = Boolean(ctx.subject?.pod.spec.nodeName);
  const showsChecks = ctx.review !== null && (isBound || ctx.show.has('verdicts'));
  const createCaption = (key: string, text: string, row: Area) =>
    createLabelMark(
      { id: `${id} ${key} ${text}`, text, style: 'middle quiet' },
      getCenter(row),
      BASE_FONT_SIZE,
      box.width,
    );
  const comparedColumns = columns.filter(({ field }) => field.wanted);
  const cells = columns.flatMap(({ field, x, width }, i) => {
    const item = (part: string) => ({ id: `${id}-${part}-${i}`, label: field.label });
    const actual = createCell(
      item('node'),
      field.actual,
      textStyle,
      { ...nodeRow, x, width },
      'ink',
      match.isSolid,
    );
    if (field.wanted === undefined) return [actual];
    const result = comparisonTexts[ctx.lang].compared(
      field.wanted.text,
      field.actual.text,
      field.isMatch,
    );
    const check = { ...item('check'), label: `${result} ${field.label}` };
    return [
      createCell(item('pod'), field.wanted, textStyle, { ...podRow, x, width }, tone),
      ...(showsChecks
        ? [createCheck(check, field.isMatch, { ...checkRow, x, width }, match.isHarmless)]
        : []),
      actual,
    ];
  });
  const hasNodeCaption = bottom.height === HEIGHTS.caption && cells.length > 0;
  // Without a pod, the caption has the room of the checks.
  if (comparedColumns.length === 0)
    return [createCaption('node', captions.node, checkRow), ...cells];
  return [
    createCaption('pod', hasNodeCaption ? captions.pod : captions.both, top),
    ...cells,
    ...(hasNodeCaption ? [createCaption('node', captions.node, bottom)] : []),
  ];
}

function getText({ text, shortText = text }: Cell, { isShort }: TextStyle): string {
  return isShort ? shortText : text;
}

function placeFields({ fields }: FieldMatch, box: Area) {
  const gaps = fields.map((_, i) => (i === 0 ? 0 : CELL_GAP));
  const availableWidth = Math.max(0, box.width - sum(gaps));
  const measure = (textStyle: TextStyle) => {
    const measureCell = (cell: Cell) =>
      measureText(getText(cell, textStyle), BASE_FONT_SIZE, textStyle.font);
    const widths = fields.map(({ actual, wanted = actual }) =>
      Math.max(measureCell(wanted), measureCell(actual)),
    );
    return widths.map((width) => width + 2 * CELL_PADDING);
  };
  const textStyle =
    TEXT_STYLES.find((item) => sum(measure(item)) <= availableWidth) ?? TEXT_STYLES[2];
  const shrinkFactor = Math.min(1, availableWidth / sum(measure(textStyle)));
  const tracks = measure(textStyle).flatMap((width, i) => [
    gaps[i] ?? 0,
    { min: shrinkFactor * width, max: MAX_CELL_WIDTH },
  ]);
  const areas = splitRow(box, tracks, { justify: 'center' });
  return {
    textStyle,
    columns: fields.map((field, i) => ({ field, ...(areas[2 * i + 1] ?? box) })),
  };
}

function createCell(
  item: KitItem,
  cell: Cell,
  textStyle: TextStyle,
  box: Area,
  tone: Tone,
  isSolid = false,
): Mark {
  const text = truncateEnd(
    getText(cell, textStyle),
    BASE_FONT_SIZE,
    box.width - CELL_PADDING,
    textStyle.font,
  );
  const color = cell.isMissing ? 'quiet' : isSolid ? 'inverse' : '';
  const fill = isSolid ? 'tone' : tone === 'ink' ? 'wash' : 'tint';
  return createKitMark('box', item, tone, box, {
    body: {
      radius: 3,
      stroke: 'tone',
      strokeWidth: 1,
      ...(cell.isMissing ? { dash: '2 3' } : { fill }),
    },
    texts: [
      markText(
        text,
        box.width / 2,
        box.height / 2,
        BASE_FONT_SIZE,
        `middle ${textStyle.font} ${color}`,
      ),
    ],
  });
}

function createCheck(item: KitItem, isMatch: boolean, cell: Area, isHarmless = false): Mark {
  const { x, y } = getCenter(cell);
  const r = CHECK_RADIUS;
  const tone = isMatch ? 'ok' : isHarmless ? 'muted' : 'fail';
  return createKitMark('tag', item, tone, area(x - r, y - r, 2 * r, 2 * r), {
    body: { radius: r, fill: 'tone' },
    parts: createIcon(isMatch ? 'check' : 'cross', { x: r, y: r }, r / 2, 'on-solid'),
  });
}

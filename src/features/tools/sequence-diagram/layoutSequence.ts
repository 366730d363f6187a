/** Lays out a sequence diagram: lifelines with their arrows, and the YAML difference of each write. */

import type { Lang } from '../../../i18n/text';
import { formatTime } from '../../../viz/axis';
import { area } from '../../../viz/geometry';
import { createStageMark } from '../../../viz/kit/component';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { createMessageMark, measureMessage } from '../../../viz/kit/message';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import { type Mark, type MarkPart, markText } from '../../../viz/marks';
import { measureText, truncateEnd, wrapText } from '../../../viz/text';
import { followTexts } from './followTexts';
import { LIFELINES, type LifelineId, type SequenceArrow, type SequenceRow } from './sequenceRows';

export interface SequenceOptions {
  readonly width: number;
  readonly lang: Lang;
}

export interface SequenceLayout {
  readonly header: { readonly width: number; readonly height: number; readonly marks: Mark[] };
  readonly width: number;
  readonly height: number;
  /** The marks of each row. The first is its frame. */
  readonly rows: readonly (readonly Mark[])[];
}

const FONT_SIZE = 12;
const SENTENCE_SIZE = 14;
const SENTENCE_LINE = 20;
const ARROW_LINE = 26;
const DIFF_LINE = 16;
const PADDING = 8;
const HEADER_HEIGHT = 32;
const TIME_WIDTH = 80;
const MAX_DIFF_LINES = 12;

function getColumns(width: number) {
  const left = TIME_WIDTH + PADDING;
  const right = width - Math.min(480, 0.34 * width);
  const step = (right - left) / LIFELINES.length;
  const diffX = right + PADDING;
  const getX = (id: LifelineId) =>
    left + step * (LIFELINES.findIndex((line) => line.id === id) + 0.5);
  return { left, right, step, diffX, diffWidth: width - diffX - PADDING, getX };
}

type Columns = ReturnType<typeof getColumns>;

export function layoutSequence(
  rows: readonly SequenceRow[],
  options: SequenceOptions,
): SequenceLayout {
  const { width, lang } = options;
  const columns = getColumns(width);
  const { step, getX } = columns;
  const header = LIFELINES.map(({ id, name, shortName, tone }) => {
    const fitting = [name, id].find((text) => measureText(text, FONT_SIZE, 'strong') + 10 <= step);
    const stage = { id, name: fitting ?? shortName, tone, state: 'active' } as const;
    return createStageMark(stage, area(getX(id) - step / 2 + 2, 2, step - 4, HEADER_HEIGHT - 6));
  });
  const label = { id: 'diff', text: followTexts[lang].diff, style: 'strong quiet' };
  header.push(createLabelMark(label, { x: columns.diffX + PADDING, y: HEADER_HEIGHT / 2 - 1 }));
  let height = 2;
  const marks = rows.map((row) => {
    const rowMarks = layoutRow(row, height, columns, options);
    height += rowMarks[0]?.height ?? 0;
    return rowMarks;
  });
  return {
    header: { width, height: HEADER_HEIGHT, marks: header },
    width,
    height: height + 2,
    rows: marks,
  };
}

function layoutRow(
  row: SequenceRow,
  top: number,
  columns: Columns,
  options: SequenceOptions,
): Mark[] {
  const { left, right, getX } = columns;
  const time = formatTime(row.at);
  const textX = left + PADDING;
  const textWidth = right - textX - PADDING;
  const lines = wrapText(row.sentence, SENTENCE_SIZE, textWidth).map((line) =>
    truncateEnd(line, SENTENCE_SIZE, textWidth),
  );
  const arrowsTop = PADDING + lines.length * SENTENCE_LINE + 2;
  const arrowsBottom = arrowsTop + row.arrows.length * ARROW_LINE;
  const diff = layoutDiff(row, top + PADDING, columns, options);
  const height = Math.max(arrowsBottom, diff === null ? 0 : diff.y + diff.height - top) + PADDING;

  // The lifelines pause for the sentence, so that no line crosses a word.
  const lifelines = LIFELINES.map(({ id, tone }): MarkPart => {
    const isActor = id === row.lifeline;
    const path = `M${getX(id) - 1} ${arrowsTop}V${height}`;
    return isActor
      ? { path, tone, stroke: 'tone', strokeWidth: 3 }
      : { path, stroke: 'edge', strokeWidth: 1, dash: '2 3' };
  });
  const getLineY = (i: number) => PADDING + (i + 0.5) * SENTENCE_LINE;
  const frame = createKitMark(
    'row',
    { id: row.key },
    'muted',
    area(1, top, options.width - 2, height),
    {
      body: { radius: 4 },
      parts: [
        ...(row.arrows.length > 0 ? lifelines : []),
        { path: `M0 ${height}H${options.width - 2}`, stroke: 'rule', strokeWidth: 1 },
      ],
      texts: [
        markText(time, TIME_WIDTH, getLineY(0), FONT_SIZE, 'mono quiet right'),
        ...lines.map((line, i) => markText(line, textX, getLineY(i), SENTENCE_SIZE)),
      ],
    },
  );
  const arrows = row.arrows.flatMap((arrow, i) =>
    layoutArrow(arrow, `${row.key} ${i}`, top + arrowsTop + (i + 0.5) * ARROW_LINE, columns),
  );
  return [frame, ...arrows, ...(diff === null ? [] : [diff])];
}

/** The message is on its arrow, or in a tag beside it if the arrow is too short. */
function layoutArrow(
  arrow: SequenceArrow,
  id: string,
  y: number,
  { getX, right }: Columns,
): Mark[] {
  const [from, to] = [getX(arrow.from), getX(arrow.to)];
  const isWatch = arrow.kind === 'watch';
  const tone = LIFELINES.find((line) => line.id === arrow.from)?.tone ?? 'ink';
  const line = createArrowMark({
    id,
    route: [from, to].map((x) => ({ x, y })),
    tone,
    isDashed: isWatch,
  });
  // Without its name, a watch event still says what happened to which kind.
  const texts = [arrow.text, ...(isWatch ? [arrow.text.split(' ').slice(0, 2).join(' ')] : [])];
  const kind = isWatch ? 'watch' : arrow.kind === 'write' ? 'response' : 'request';
  const message = texts
    .map((text) => ({ id: `${id} message`, text, kind, tone }) as const)
    .find((item) => measureMessage(item).width <= Math.abs(to - from) - 32);
  const direction = { x: Math.sign(to - from), y: 0 };
  if (message) return [line, createMessageMark(message, { x: (from + to) / 2, y, direction })];
  const x = Math.max(from, to) + 6;
  const text =
    texts.find((item) => measureTag({ id, text: item }).width <= right - x) ?? texts.at(-1) ?? '';
  return [
    line,
    createTagMark({ id: `${id} tag`, text, tone }, { x, y: y - 10 }, FONT_SIZE, right - x),
  ];
}

function layoutDiff(
  row: SequenceRow,
  y: number,
  { diffX, diffWidth }: Columns,
  { lang }: SequenceOptions,
): Mark | null {
  if (row.diff.length === 0 && !row.isRemoval) return null;
  const texts = followTexts[lang];
  const isWhole = row.diff.length <= MAX_DIFF_LINES;
  // A new object's spec says more than its metadata.
  const start = Math.max(0, row.diff.indexOf('+ spec:'));
  const shown = isWhole ? row.diff : row.diff.slice(start, start + MAX_DIFF_LINES - 1);
  const maxWidth = diffWidth - 2 * PADDING;
  const lines = shown.map((line) => ({
    text: truncateEnd(line, FONT_SIZE, maxWidth, 'mono'),
    style: line.startsWith('+') ? 'mono tone' : 'mono quiet',
  }));
  if (!isWhole)
    lines.push({ text: texts.moreLines(row.diff.length - shown.length), style: 'quiet' });
  if (row.isRemoval) lines.push({ text: texts.keyRemoved, style: 'quiet' });
  const bounds = area(diffX, y, diffWidth, lines.length * DIFF_LINE + PADDING);
  return createKitMark('diff', { id: `${row.key} diff` }, 'etcd', bounds, {
    body: { radius: 4, fill: 'card', stroke: 'rule', strokeWidth: 1 },
    texts: lines.map(({ text, style }, i) =>
      markText(text, PADDING, PADDING / 2 + (i + 0.5) * DIFF_LINE, FONT_SIZE, style),
    ),
  });
}

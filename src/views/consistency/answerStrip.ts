/** The answers that one client got over the run: a cell for each stretch of time. */

import { groups } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { LaneWitnesses } from '../../sim/consistency/laneView';
import { type Area, area, areasOverlap } from '../../viz/geometry';
import { createBoxMark } from '../../viz/kit/box';
import { createLabelMark } from '../../viz/kit/label';
import { createLinkMark } from '../../viz/kit/link';
import type { Mark, Tone } from '../../viz/marks';
import type { Row } from './storesLayout';

const CELL_STYLES = {
  answered: { variant: 'tinted', tone: 'w0', icon: 'check' },
  rejected: { variant: 'solid', tone: 'fail', icon: 'slash' },
  noAnswer: { variant: 'solid', tone: 'fail', icon: 'cross' },
  stale: { variant: 'solid', tone: 'stale', icon: 'warning' },
} as const;

/** The cells fill the height of `bounds`, and their labels take one line below it. */
export function layoutAnswers(
  { lane, fontSize: rowFontSize, texts: { answers }, figureTexts }: Row,
  { readers, cells, changes, from, to }: LaneWitnesses,
  bounds: Area,
): Mark[] {
  const fontSize = rowFontSize < 18 ? Math.max(12, rowFontSize - 1) : rowFontSize;
  const name = answers.title(readers[0]?.node ?? '');
  const { y, height } = bounds;
  const createText = (key: string, text: string, x: number, style: string, tone: Tone = 'ink') =>
    createLabelMark(
      { id: `${lane.id} ${key}`, text, style, tone },
      { x, y: y + height + fontSize },
      fontSize,
    );
  const heading = bounds.width > 44 * fontSize ? name : (readers[0]?.node ?? '');
  const title = createText('answers', heading, bounds.x, 'strong quiet');
  const [left, right] = [bounds.x + title.width + fontSize, bounds.x + bounds.width];
  const toX = scaleLinear([from, to], [left, right]);
  const getTime = scaleLinear([0, cells.length], [from, to]);
  const pitch = (right - left) / cells.length;
  const formatTime = (micros: number) => `${Math.round(micros / 1e4) / 100}\u00a0s`;

  // A run is a series of equal results, whatever idle time lies between them.
  const filled = cells.flatMap((cell, i) => (cell ? { ...cell, i } : []));
  const runs = groups(filled, ({ result }, n) =>
    filled.findLastIndex((cell, k) => k < n && cell.result !== result),
  );
  const boxes = cells.map((cell, i): Mark => {
    const id = `${lane.id} cell ${i}`;
    const box = area(left + i * pitch, y, 0.87 * pitch, height);
    const mark = createBoxMark(
      { id, variant: 'plain', ...(cell && CELL_STYLES[cell.result]) },
      box,
      Math.min(fontSize, 1.1 * pitch),
    );
    const body = { radius: 2, fill: mark.body?.fill ?? 'card' };
    if (cell === null) return { ...mark, body };
    const label = `${name}, ${formatTime(getTime(i))}: ${answers[cell.result]}`;
    // The keyboard visits only the cells at which the result changes.
    const isPointerOnly = !runs.some(([, [first]]) => first?.i === i);
    return {
      ...mark,
      className: `${mark.className} answer-cell`,
      body,
      target: { entity: `event/${cell.event}`, label, isPointerOnly },
    };
  });
  const lines = changes.map(({ at }, i) => {
    const route = [y - fontSize / 2, y + height + 1.5 * fontSize].map((end) => ({
      x: toX(at) - 0.065 * pitch,
      y: end,
    }));
    return createLinkMark({ id: `${lane.id} change ${i}`, route });
  });
  const labels: Mark[] = [];
  for (const label of [
    ...runs.flatMap(([key, [first, ...rest]]) => {
      if (first === undefined) return [];
      const x = left + (pitch * (first.i + (rest.at(-1) ?? first).i + 1)) / 2;
      return createText(
        `run ${key}`,
        answers[first.result],
        x,
        'middle strong tone',
        CELL_STYLES[first.result].tone,
      );
    }),
    ...changes.flatMap(({ at, isPartition }, i) =>
      [`: ${isPartition ? figureTexts.partition : answers.healed}`, ''].map((word) =>
        createText(`time ${i}`, formatTime(at) + word, toX(at) + 6, 'quiet'),
      ),
    ),
    createText('from', formatTime(from), left, 'quiet'),
    createText('to', formatTime(to), right, 'right quiet'),
  ]) {
    const padded = { ...label, x: label.x - 4, width: label.width + 8 };
    const isInside = label.x >= bounds.x && label.x + label.width <= right + 1;
    if (isInside && ![...labels, ...lines].some((other) => areasOverlap(other, padded)))
      labels.push(label);
  }
  return [{ ...title, y: y + (height - title.height) / 2 }, ...boxes, ...lines, ...labels];
}

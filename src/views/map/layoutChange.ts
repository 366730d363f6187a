/** The lines that a blamed action has changed, as a sheet on the map. */

import type { Change } from '../../explain/why/types';
import type { Size } from '../../scenario/panel';
import { type Area, area, areasOverlap, getCenter } from '../../viz/geometry';
import { createKitMark } from '../../viz/kit/kitMark';
import { STEP_RADIUS } from '../../viz/kit/step';
import { type Mark, type MarkPart, markText } from '../../viz/marks';
import { measureText, truncateEnd, truncateText } from '../../viz/text';

const BOX = { width: 250, padding: 10, titleHeight: 30, rowHeight: 21 };
/** A sheet would rather be this much further away than cover one more text. */
const COVERED_TEXT_COST = 120;

/** Of `spec.containers[web].image: nginx`, the sheet has room for the last field and its value. */
const PARENT_FIELDS = /^(?:\w+(?:\[[^\]]*\])?\.)+(?=\w+: )/;

interface ChangeRow {
  readonly sign: '' | '−' | '+';
  readonly text: string;
}

/** The changed lines, as a sheet that covers nothing of the chain. Null if there is no room. */
export function layoutChange(
  change: Change,
  index: number,
  near: Area | undefined,
  marks: readonly Mark[],
  taken: readonly Mark[],
  size: Size,
): Mark | null {
  const all = listChangeRows(change);
  if (all.length === 0) return null;
  const bounds = findSheetArea(Math.min(all.length, 4), near, marks, taken, size);
  if (bounds === undefined) return null;
  const { padding, rowHeight } = BOX;
  const titleHeight = Math.min(
    BOX.titleHeight + 4,
    bounds.height - Math.min(all.length, 2) * rowHeight,
  );
  const count = Math.floor((bounds.height - titleHeight) / rowHeight);
  const signed = all.filter(({ sign }) => sign !== '');
  // Of a long change, the end of what was removed is beside the start of what was added.
  const firstAdded = signed.findIndex(({ sign }) => sign === '+');
  const start = Math.max(0, Math.min(firstAdded - (count >> 1), signed.length - count));
  const rows = all.length <= count ? all : signed.slice(start, start + count);
  const width = bounds.width - 2 * padding;
  const getY = (row: number) => titleHeight + (row + 0.5) * rowHeight - 3;
  const name = change.place.startsWith('/') ? change.place.replace(/.*\//, '') : change.place;
  const title = truncateText(name, 12, width - 2 * STEP_RADIUS, 'mono');
  return createKitMark('box', { id: `change ${index}` }, 'fail', bounds, {
    body: { radius: 4, fill: 'card', stroke: 'tone', strokeWidth: 2.6 },
    parts: rows.flatMap(({ sign }, row): MarkPart[] => {
      const path = `M5 ${getY(row) - 10}h${bounds.width - 10}v20H5z`;
      return sign === '+' ? [{ path, fill: 'wash' }] : [];
    }),
    texts: [
      markText(title, padding, titleHeight / 2, 12, 'mono strong'),
      ...rows.map((row, i) => {
        const style = row.sign === '+' ? 'mono strong tone' : 'mono quiet';
        return markText(fitRow(row, signed, width), padding, getY(i), 12, style);
      }),
    ],
  });
}

/** A flag whose value has changed is named once, above its two values. */
function listChangeRows(change: Change): ChangeRow[] {
  const tidy = (lines: readonly string[]) =>
    lines.map((line) => line.trim().replace(/^- /, '').replace(PARENT_FIELDS, ''));
  const [removed, added] = [tidy(change.removed), tidy(change.added)];
  const key = /^[^=:]+(=|: )/.exec(removed[0] ?? '')?.[0] ?? '';
  const isOneValue = removed.length === 1 && added.length === 1 && added[0]?.startsWith(key);
  const shared = isOneValue ? key : '';
  return [
    ...(shared === '' ? [] : [{ sign: '', text: shared } as const]),
    ...removed.map((line) => ({ sign: '−', text: line.slice(shared.length) }) as const),
    ...added.map((line) => ({ sign: '+', text: line.slice(shared.length) }) as const),
  ];
}

/** A line that is too long loses its start, as far as that is the same before and after. */
function fitRow({ sign, text }: ChangeRow, signed: readonly ChangeRow[], width: number): string {
  if (sign === '') return truncateText(text, 12, width, 'mono');
  const fitting = Math.floor(width / measureText('0', 12, 'mono')) - 2;
  const other = signed.find((row) => row.sign !== sign)?.text ?? '';
  const difference = text.split('').findIndex((char, i) => char !== other[i]);
  const same = difference < 0 ? text.length : difference;
  const skipped = Math.min(text.length - fitting + 1, same - 4);
  const shown = text.length > fitting && skipped > 0 ? `…${text.slice(skipped)}` : text;
  return truncateEnd(`${sign} ${shown}`, 12, width, 'mono');
}

/** The place of a card that is not on the chain, or else the nearest free spot. */
function findSheetArea(
  rowCount: number,
  near: Area | undefined,
  marks: readonly Mark[],
  taken: readonly Mark[],
  size: Size,
): Area | undefined {
  const target = getCenter(near ?? area(0, 0, size.width, size.height));
  const getDistance = (box: Area) =>
    Math.hypot(getCenter(box).x - target.x, getCenter(box).y - target.y);
  const texts = marks.flatMap(({ x, y, texts = [] }) =>
    texts.map(({ text, size: fontSize, className, ...at }) => {
      const length = measureText(text, fontSize, className);
      const shift = className.includes('right')
        ? length
        : className.includes('middle')
          ? length / 2
          : 0;
      return area(x + at.x - shift, y + at.y - fontSize / 2, length, fontSize);
    }),
  );
  const getSpotCost = (box: Area) =>
    getDistance(box) + COVERED_TEXT_COST * texts.filter((text) => areasOverlap(box, text)).length;
  const findFree = (boxes: readonly Area[], getCost = getDistance) =>
    boxes
      .filter((box) => !taken.some((mark) => areasOverlap(box, mark)))
      .map((box) => ({ box, cost: getCost(box) }))
      .sort((a, b) => a.cost - b.cost)[0]?.box;
  const cards = marks.filter(
    ({ key, height }) => /^card (?!apiserver)/.test(key) && height >= 20 + 2 * BOX.rowHeight,
  );
  const width = Math.min(BOX.width, size.width - 4);
  const height = BOX.titleHeight + 4 + rowCount * BOX.rowHeight + 2;
  const steps = Array.from({ length: 13 }, (_, i) => i / 12);
  const spots = steps.flatMap((x) =>
    steps.map((y) =>
      area(2 + x * (size.width - width - 4), 12 + y * (size.height - height - 14), width, height),
    ),
  );
  // Most clusters have no cloud-controller-manager, or do not miss it.
  const cloud = cards.filter(({ key }) => key === 'card cloud-controller-manager');
  return findFree(cloud) ?? findFree(cards) ?? findFree(spots, getSpotCost);
}

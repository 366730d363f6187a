/** A stored object: a sheet with a folded corner. The sheet is the record in etcd, not the thing. */

import { type Area, area } from '../geometry';
import { type Mark, type MarkPart, markText, type Tone } from '../marks';
import { measureText, truncateEnd, truncateText } from '../text';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from './kitMark';
import { buildRect, pathData } from './paths';

export interface StoredObjectItem extends KitItem {
  readonly kind: string;
  readonly name: string;
  /** The YAML lines that matter. Those that do not fit are left out. */
  readonly lines?: readonly string[];
  /** `missing`: the place of an object that does not exist. */
  readonly state?: 'stored' | 'missing' | 'failed';
  /** Colors the outline, to draw attention. */
  readonly tone?: Tone;
}

export function measureStoredObjectHeight(lineCount: number, fontSize = BASE_FONT_SIZE): number {
  return ((lineCount === 0 ? 44 : 50 + 16 * lineCount) * fontSize) / BASE_FONT_SIZE;
}

export function createStoredObjectMark(
  object: StoredObjectItem,
  bounds: Area,
  fontSize = BASE_FONT_SIZE,
): Mark {
  const { lines = [] } = object;
  const { width, height } = bounds;
  const unit = fontSize / BASE_FONT_SIZE;
  const [fold, left] = [11 * unit, 9 * unit];
  const textWidth = width - 2 * left;
  return createKitMark('object', object, object.tone ?? 'muted', bounds, {
    parts: createSheetParts(object, bounds, fold, unit),
    texts: [
      markText(
        truncateEnd(object.kind, fontSize, textWidth - fold / 2),
        left,
        13 * unit,
        fontSize,
        'quiet',
      ),
      markText(
        truncateText(object.name, 13 * unit, textWidth, 'strong'),
        left,
        30 * unit,
        13 * unit,
        'strong',
      ),
      ...lines
        .filter((_, i) => measureStoredObjectHeight(i + 1, fontSize) <= height + 1)
        .map((line, i) =>
          markText(
            truncateEnd(line, fontSize, textWidth, 'mono'),
            left,
            (50 + 16 * i) * unit,
            fontSize,
            'mono quiet',
          ),
        ),
    ],
  });
}

interface StoredKeyItem extends KitItem, Pick<StoredObjectItem, 'name' | 'tone'> {
  /** A word or two of the object. */
  readonly value: string;
}

/** The same sheet in one line, as a key and its value. */
export function createStoredKeyMark(item: StoredKeyItem, bounds: Area): Mark {
  const [left, right, y] = [KEY_INSET.left, bounds.width - KEY_INSET.right, bounds.height / 2];
  const value = fitKeyValue(item.value, bounds.width);
  const space = measureStoredKeySpace(item.value, bounds.width);
  return createKitMark('object', item, item.tone ?? 'muted', bounds, {
    parts: createSheetParts(item, bounds, 7, 1),
    texts: [
      markText(
        truncateText(item.name, BASE_FONT_SIZE, space, 'mono'),
        left,
        y,
        BASE_FONT_SIZE,
        'mono',
      ),
      markText(value, right, y, BASE_FONT_SIZE, 'strong right'),
    ].filter(({ text }) => text !== ''),
  });
}

const KEY_INSET = { left: 7, right: 10, gap: 4 };

function fitKeyValue(value: string, width: number): string {
  return truncateEnd(value, BASE_FONT_SIZE, width / 2.6, 'strong');
}

/** The width that a stored key of this `width` has for its name. */
export function measureStoredKeySpace(value: string, width: number): number {
  const { left, right, gap } = KEY_INSET;
  return (
    width - left - right - gap - measureText(fitKeyValue(value, width), BASE_FONT_SIZE, 'strong')
  );
}

export interface SheetItem extends KitItem {
  /** The first is its name. */
  readonly lines: readonly string[];
  /** Other than `muted`, it colors the outline and the later lines. */
  readonly tone: Tone;
  /** The lines begin at the left, instead of being centered. */
  readonly isAligned?: boolean;
  /** A band along the lower edge, in the color of the pods that the object owns. */
  readonly podTone?: Tone | undefined;
}

/** The same sheet with a few plain lines. */
export function createSheetMark(item: SheetItem, bounds: Area): Mark {
  const { tone, isAligned } = item;
  const lines = item.lines.filter((line) => line !== '');
  const texts = lines.map((line, i) => {
    const style = `${i === 0 ? 'strong' : tone === 'muted' ? 'quiet' : 'tone'} ${isAligned ? '' : 'middle'}`;
    const text = truncateEnd(line, BASE_FONT_SIZE, bounds.width - (isAligned ? 10 : 2), style);
    const y = bounds.height / 2 + (i - (lines.length - 1) / 2) * 15;
    return markText(text, isAligned ? 7 : bounds.width / 2, y, BASE_FONT_SIZE, style);
  });
  const parts = createSheetParts(tone === 'muted' ? {} : { tone }, bounds, 7, 1);
  if (item.podTone) {
    const path = buildRect(area(1, bounds.height - 5, bounds.width - 2, 4));
    parts.push({ path, fill: 'tint', tone: item.podTone });
  }
  return createKitMark('object', item, tone, bounds, { parts, texts });
}

function createSheetParts(
  { tone, state }: Pick<StoredObjectItem, 'tone' | 'state'>,
  { width, height }: Area,
  fold: number,
  unit: number,
): MarkPart[] {
  const outline = {
    stroke: state === 'failed' ? 'fail' : 'tone',
    strokeWidth: (tone !== undefined || state === 'failed' ? 1.8 : 1.1) * unit,
    ...(state === 'missing' && { dash: '4 3' }),
  } as const;
  return [
    {
      ...outline,
      path: pathData`M0 0H${width - fold}l${fold} ${fold}V${height}H0z`,
      ...(state !== 'missing' && { fill: 'card' }),
    },
    { ...outline, path: pathData`M${width - fold} 0v${fold}h${fold}` },
  ];
}

/** A plain box: a span of time, a row of a list, or the place of something that is missing. */

import type { Area } from '../geometry';
import { type Mark, markText, type Tone } from '../marks';
import { measureText, truncateText } from '../text';
import { createIcon, type IconName } from './icons';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from './kitMark';

export interface BoxItem extends KitItem {
  /** `empty` is a dotted outline around nothing. */
  readonly variant: 'solid' | 'tinted' | 'plain' | 'empty';
  readonly tone?: Tone;
  /** Centered, unless there are `details`. */
  readonly text?: string;
  /** At the right end. The first that fits is shown. */
  readonly details?: readonly string[];
  readonly icon?: IconName;
  readonly isCode?: boolean;
  /** For the place of a pod. */
  readonly isRound?: boolean;
}

const FILLS = { solid: 'tone', tinted: 'tint', plain: 'card' } as const;

export function createBoxMark(box: BoxItem, bounds: Area, fontSize = BASE_FONT_SIZE): Mark {
  const { variant, tone = 'muted', icon, details } = box;
  const { width, height } = bounds;
  const unit = fontSize / BASE_FONT_SIZE;
  const [padding, y] = [6 * unit, height / 2];
  const left = padding + (icon ? 15 * unit : 0);
  const color = getTextColor(box);
  const font = box.isCode ? 'mono' : '';
  const style = getBoxTextStyle(box);
  const space = width - left - padding;
  const text = space < fontSize ? '' : truncateText(box.text ?? '', fontSize, space, font);
  const rest = space - (text === '' ? 0 : measureText(text, fontSize, font) + padding);
  const detail = details?.find((item) => measureText(item, fontSize) <= rest) ?? '';
  const iconX = text === '' && details === undefined ? width / 2 : 11 * unit;
  const texts = [
    details
      ? markText(text, left, y, fontSize, style)
      : markText(text, left + space / 2, y, fontSize, `middle ${style}`),
    markText(detail, width - padding, y, fontSize, `right ${color || 'quiet'}`),
  ].filter((item) => item.text !== '');
  return createKitMark('box', box, tone, bounds, {
    body: {
      radius: box.isRound ? height / 2 : Math.min(3 * unit, width / 4),
      stroke: 'tone',
      strokeWidth: 1.1 * unit,
      ...(variant === 'empty' ? { dash: '2 3' } : { fill: FILLS[variant] }),
    },
    parts:
      icon && width >= 9 * unit
        ? createIcon(icon, { x: iconX, y }, 4.5 * unit, variant === 'solid' ? 'on-solid' : 'tone')
        : [],
    ...(texts.length > 0 && { texts }),
  });
}

export function getBoxTextStyle(box: BoxItem): string {
  const color = getTextColor(box) || (box.variant === 'empty' ? 'quiet' : '');
  return `${box.isCode ? 'mono' : ''} ${color}`;
}

function getTextColor({ variant, tone }: BoxItem): string {
  return variant === 'solid' ? 'inverse' : tone === 'fail' ? 'no' : '';
}

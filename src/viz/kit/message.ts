/** A message: a tag in its sender's color that points where it is going. */

import { area, type RoutePosition } from '../geometry';
import { type Mark, markText, type Tone } from '../marks';
import { measureText } from '../text';
import { createIcon } from './icons';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from './kitMark';
import { pathData } from './paths';

export interface MessageItem extends KitItem {
  /** Empty for a routine message, which is only a small pointer. */
  readonly text: string;
  /** A request is solid and a response outlined. A watch event has an eye, a rejection a cross. */
  readonly kind: 'request' | 'response' | 'watch' | 'rejected';
  readonly tone: Tone;
  /** Moves an upward or downward point away from the middle. */
  readonly tipOffset?: number;
}

/** The size without the point. */
export function measureMessage(
  { text, kind }: MessageItem,
  fontSize = BASE_FONT_SIZE,
): { width: number; height: number } {
  const unit = fontSize / BASE_FONT_SIZE;
  if (text === '') return { width: 8 * unit, height: 8 * unit };
  const iconSpace = kind === 'watch' || kind === 'rejected' ? 18 : 0;
  return {
    width: measureText(text, fontSize, 'strong') + (20 + iconSpace) * unit,
    height: 22 * unit,
  };
}

/** Centers the message on a position from `getRoutePosition`. Its text always stays upright. */
export function createMessageMark(
  message: MessageItem,
  { x, y, direction }: RoutePosition,
  fontSize = BASE_FONT_SIZE,
): Mark {
  const { text, kind } = message;
  const unit = fontSize / BASE_FONT_SIZE;
  const { width, height } = measureMessage(message, fontSize);
  const tip = 0.4 * height;
  const base = Math.min(tip, width / 2);
  const tipX = width / 2 + (message.tipOffset ?? 0);
  const path =
    Math.abs(direction.x) >= Math.abs(direction.y)
      ? direction.x > 0
        ? pathData`M0 0H${width}l${tip} ${height / 2}L${width} ${height}H0z`
        : pathData`M0 0H${width}V${height}H0l${-tip} ${-height / 2}z`
      : direction.y > 0
        ? pathData`M0 0H${width}V${height}H${tipX + base}l${-base} ${tip}l${-base} ${-tip}H0z`
        : pathData`M0 0H${tipX - base}l${base} ${-tip}l${base} ${tip}H${width}V${height}H0z`;
  const icon =
    text === ''
      ? undefined
      : ({ watch: 'eye', rejected: 'cross' } as const)[kind as 'watch' | 'rejected'];
  const tone = kind === 'rejected' ? 'fail' : message.tone;
  const style = `strong middle ${kind === 'request' ? 'inverse' : 'tone'}`;
  return createKitMark(
    'message',
    message,
    tone,
    area(x - width / 2, y - height / 2, width, height),
    {
      parts: [
        {
          path,
          fill: kind === 'request' ? 'tone' : kind === 'watch' ? 'wash' : 'card',
          stroke: 'tone',
          strokeWidth: (kind === 'rejected' ? 2 : 1.3) * unit,
        },
        ...(icon ? createIcon(icon, { x: 14 * unit, y: height / 2 }, 5 * unit) : []),
      ],
      texts:
        text === ''
          ? []
          : [markText(text, width / 2 + (icon ? 9 * unit : 0), height / 2, fontSize, style)],
    },
  );
}

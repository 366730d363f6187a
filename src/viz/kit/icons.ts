/** The small symbols that show state, so that color never shows it alone. */

import type { Point } from '../geometry';
import type { MarkPart, Paint } from '../marks';
import { buildCircle, pathData } from './paths';

export type IconName =
  | 'dashedRing'
  | 'ring'
  | 'quarter'
  | 'half'
  | 'dot'
  | 'warning'
  | 'slash'
  | 'check'
  | 'cross'
  | 'pause'
  | 'stripes'
  | 'eye'
  | 'loop'
  | 'reverse'
  | 'scissors'
  | 'power'
  | 'plus'
  | 'minus'
  | 'plug'
  | 'clock'
  | 'send'
  | 'ask'
  | 'down'
  | 'shield'
  | 'expand';

/** `r` is half of the icon's width. */
export function createIcon(
  name: IconName,
  at: Point,
  r: number,
  paint: Paint = 'tone',
): MarkPart[] {
  const { x, y } = at;
  const strokeWidth = Math.max(1, Math.round(r * 2.6) / 10);
  const outline = (path: string): MarkPart => ({ path, stroke: paint, strokeWidth });
  const solid = (path: string): MarkPart => ({ path, fill: paint });
  const inner = r - strokeWidth / 2;
  const ring = () => outline(buildCircle(at, inner));
  const s = 0.7 * r;
  switch (name) {
    case 'dashedRing':
      return [{ ...ring(), dash: pathData`${0.58 * inner} ${0.467 * inner}` }];
    case 'ring':
      return [ring()];
    case 'quarter':
      return [ring(), solid(pathData`M${x} ${y}v${-r}a${r} ${r} 0 0 1 ${r} ${r}z`)];
    case 'half':
      return [ring(), solid(pathData`M${x} ${y - r}a${r} ${r} 0 0 0 0 ${2 * r}z`)];
    case 'dot':
      return [solid(buildCircle(at, r))];
    case 'warning':
      return [
        solid(pathData`M${x} ${y - r}l${1.1 * r} ${1.9 * r}h${-2.2 * r}z`),
        {
          path: pathData`M${x} ${y - 0.35 * r}v${0.6 * r}m0 ${0.18 * r}v${0.24 * r}`,
          stroke: 'card',
          strokeWidth: r / 4,
        },
      ];
    case 'slash':
      return [ring(), outline(pathData`M${x - r} ${y + r}L${x + r} ${y - r}`)];
    case 'check':
      return [outline(pathData`M${x - 0.9 * r} ${y}l${0.6 * r} ${s}l${1.2 * r} ${-2 * s}`)];
    case 'cross':
      return [
        outline(pathData`M${x - s} ${y - s}l${2 * s} ${2 * s}m0 ${-2 * s}l${-2 * s} ${2 * s}`),
      ];
    case 'pause':
      return [outline(pathData`M${x - r / 2} ${y - r}v${2 * r}m${r} 0v${-2 * r}`)];
    case 'stripes':
      return [
        outline(pathData`M${x - r} ${y - r}h${2 * r}v${2 * r}h${-2 * r}z`),
        outline(
          pathData`M${x - r} ${y + r / 3}l${(4 * r) / 3} ${(-4 * r) / 3}M${x - r / 3} ${y + r}l${(4 * r) / 3} ${(-4 * r) / 3}`,
        ),
      ];
    case 'eye':
      return [
        outline(
          pathData`M${x - 1.3 * r} ${y}q${1.3 * r} ${-1.6 * r} ${2.6 * r} 0q${-1.3 * r} ${1.6 * r} ${-2.6 * r} 0z`,
        ),
        solid(buildCircle(at, 0.38 * r)),
      ];
    case 'scissors':
      return [-s, s].map((dy) =>
        outline(
          buildCircle({ x: x - r, y: y + dy }, 0.45 * r) +
            pathData`M${x - 0.6 * r} ${y + 0.7 * dy}L${x + 1.3 * r} ${y - 1.2 * dy}`,
        ),
      );
    case 'power':
      return [
        outline(
          pathData`M${x} ${y - 1.1 * r}v${1.1 * r}M${x + 0.6 * r} ${y - s}a${0.95 * r} ${0.95 * r} 0 1 1 ${-1.2 * r} 0`,
        ),
      ];
    case 'plus':
      return [outline(pathData`M${x - r} ${y}h${2 * r}M${x} ${y - r}v${2 * r}`)];
    case 'minus':
      return [outline(pathData`M${x - r} ${y}h${2 * r}`)];
    case 'plug':
      return [
        solid(
          pathData`M${x + 0.4 * r} ${y - 0.8 * r}h${-0.3 * r}a${0.8 * r} ${0.8 * r} 0 0 0 0 ${1.6 * r}h${0.3 * r}z`,
        ),
        outline(
          pathData`M${x - 1.3 * r} ${y}h${r}M${x} ${y - 0.4 * r}h${1.15 * r}M${x} ${y + 0.4 * r}h${1.15 * r}`,
        ),
      ];
    case 'loop':
      return [
        outline(
          pathData`M${x + r} ${y + 0.1 * r}A${r} ${r} 0 1 1 ${x + 0.85 * r} ${y - r / 2}m0 ${-0.65 * r}v${0.65 * r}h${-0.65 * r}`,
        ),
      ];
    case 'reverse':
      return [
        outline(
          pathData`M${x - r} ${y + 0.1 * r}A${r} ${r} 0 1 0 ${x - 0.85 * r} ${y - r / 2}m0 ${-0.65 * r}v${0.65 * r}h${0.65 * r}`,
        ),
      ];
    case 'clock':
      return [
        outline(buildCircle(at, 1.1 * r)),
        outline(pathData`M${x} ${y - s}V${y}l${0.5 * r} ${0.35 * r}`),
      ];
    case 'send':
      return [
        solid(pathData`M${x + 1.2 * r} ${y}L${x - 0.9 * r} ${y - r}l${r / 2} ${r}l${-r / 2} ${r}z`),
      ];
    case 'ask':
      return [
        outline(
          pathData`M${x - 0.55 * r} ${y - 0.45 * r}a${0.55 * r} ${0.55 * r} 0 1 1 ${0.8 * r} ${r / 2}Q${x} ${y + 0.15 * r} ${x} ${y + r / 2}`,
        ),
        solid(buildCircle({ x, y: y + 0.95 * r }, 0.18 * r)),
      ];
    case 'down':
      return [outline(pathData`M${x} ${y - r}V${y + r}m${-s} ${-s}l${s} ${s}l${s} ${-s}`)];
    case 'shield':
      return [
        solid(
          pathData`M${x} ${y - 1.1 * r}l${r} ${0.4 * r}q0 ${1.4 * r} ${-r} ${1.9 * r}q${-r} ${-r / 2} ${-r} ${-1.9 * r}z`,
        ),
      ];
    case 'expand':
      return [
        outline(
          pathData`M${x + 0.2 * r} ${y - r}H${x + r}V${y - 0.2 * r}M${x + r} ${y - r}l${-s} ${s}M${x - 0.2 * r} ${y + r}H${x - r}V${y + 0.2 * r}M${x - r} ${y + r}l${s} ${-s}`,
        ),
      ];
  }
}

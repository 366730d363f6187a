/**
 * A lesson's ring in a narrow picture, which has no room for captions. A member's role or term is
 * in its cylinder, and its entries are above or below it.
 */

import { type Area, area } from '../../../viz/geometry';
import { getMinLabelSize } from '../../../viz/labelSize';
import { centerArea, getRingPosition } from '../../hosts/ringGeometry';
import {
  countEntryRows,
  type PlacedMember,
  type RingContext,
  type RingGeometry,
  type RingRequest,
  ROW_PITCH,
} from './ringContext';

/** The height of the terminal above the ring in a membership lesson, in font sizes. */
const OPERATOR_HEIGHT = 6.4;

export function measureCompactRing(input: RingRequest): RingGeometry {
  const { bounds, count, everShows } = input;
  const shortSide =
    Math.min(bounds.width, bounds.height) / getFontsPerSide(count, everShows('empty'));
  const fontSize = Math.round(
    Math.max(
      getMinLabelSize(bounds, input.isProjector ? 'projector' : 'study'),
      Math.min(20, shortSide),
    ),
  );
  const size = Math.min(4.6 * fontSize, Math.max(3.8 * fontSize, 4.2 * shortSide));
  const reach = (everShows('timers') ? 0.8 : 0.56) * size;
  const stackHeight = countEntryRows(everShows, input.maxKeys) * ROW_PITCH * fontSize;

  const unitRing = Array.from({ length: count }, (_, i) =>
    getRingPosition({ x: 0, y: 0 }, { x: 1, y: 1 }, i, count),
  );
  const maxX = Math.max(0.5, ...unitRing.map(({ x }) => x));
  const maxY = Math.max(0, ...unitRing.map(({ y }) => y));
  const margin =
    Math.max(reach + stackHeight, everShows('voters') ? 0.8 * size : 0) + 0.03 * bounds.height;
  const top = bounds.y + margin + (everShows('voters') ? OPERATOR_HEIGHT * fontSize : 0);
  const height = Math.max(size, bounds.y + bounds.height - margin - top);
  const radiusY = count === 1 ? 0 : height / (1 + maxY);
  const sideMargin = Math.max(0.85 * size, everShows('entries') ? 3.6 * fontSize : 0);
  // In a low picture, two rows of entries must pass beside the member below them.
  const minRadiusX = (everShows('empty') ? 4.4 : 2.4) * size;
  const radiusX = Math.min(
    (bounds.width / 2 - sideMargin) / maxX,
    Math.max(1.5 * radiusY, minRadiusX),
  );
  const center = { x: bounds.x + bounds.width / 2, y: top + (count === 1 ? height / 2 : radiusY) };
  const slots = unitRing.map(({ x, y }) => ({
    x: center.x + x * radiusX,
    y: center.y + y * radiusY,
  }));
  return { fontSize, size, center, slots, reach, stackHeight, hasCaptions: false };
}

/** The more a ring holds, the smaller its text is relative to its shorter side. */
function getFontsPerSide(count: number, hasTwoEntries: boolean): number {
  if (hasTwoEntries && count > 3) return 30;
  return count > 5 ? 28 : 26;
}

/** The first member has its entries above it, clear of its links. The others have them below. */
export function hasStackAbove({ members }: RingContext, member: PlacedMember): boolean {
  return member === members[0];
}

/** The space that a member's cylinder and its entries may take in any step. */
export function getReservedAreas(context: RingContext, member: PlacedMember): Area[] {
  const { reach, stackHeight, fontSize, bounds, everShows } = context;
  const isAbove = hasStackAbove(context, member);
  const hasLongKeys = isAbove && everShows('copies') && everShows('values');
  const width = hasLongKeys ? bounds.width : 7 * fontSize;
  const y = isAbove ? member.y - reach - stackHeight : member.y + reach;
  const stack = stackHeight === 0 ? [] : [area(member.x - width / 2, y, width, stackHeight)];
  return [centerArea(member, 2 * reach), ...stack];
}

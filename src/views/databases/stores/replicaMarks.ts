/**
 * The shapes of a replicated store, for every picture of one: a replica with its value, the plate
 * behind a group of replicas, a wire and a partition.
 */

import { type Area, area, type Point } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark, type LabelItem } from '../../../viz/kit/label';
import { createLinkMark, type LinkItem } from '../../../viz/kit/link';
import { createMemberMark, type MemberItem } from '../../../viz/kit/member';
import type { Mark, Tone } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { getWireRoute, type StoreGeometry } from './storeGeometry';

/** What the shapes need to know of their store's picture. */
interface ReplicaScale {
  readonly geometry: StoreGeometry<Point>;
  readonly fontSize: number;
}

const WIRE = { maxFontSize: 16, idleOpacity: 0.6 };
/** A caption may be this many times as wide as its node's slot. */
const CAPTION_OVERHANG = 1.1;
const BEHIND_STYLE = { style: 'middle strong tone', tone: 'stale', icon: 'warning' } as const;

// These lengths are multiples of the font size.
export const BEHIND_ICON_SPACE = 2;
const PLATE = { radius: 0.6, headingX: 0.7, headingY: 1.1 };
const CAPTION = { firstOffset: 0.8, lineHeight: 1.35 };

export function createPlate(
  item: { readonly id: string; readonly tone: Tone; readonly fill: 'wash' | 'card' },
  { x, y, width, height }: Area,
  fontSize: number,
): Mark {
  const body = { radius: PLATE.radius * fontSize, fill: item.fill };
  return createKitMark('frame', { id: item.id }, item.tone, area(x, y, width, height), { body });
}

export function createPlateHeading(item: LabelItem, plate: Area, fontSize: number): Mark {
  const at = { x: plate.x + PLATE.headingX * fontSize, y: plate.y + PLATE.headingY * fontSize };
  return createLabelMark(item, at, fontSize, plate.width - PLATE.headingX * fontSize);
}

/** A wire that is `unused` is faded. */
export function createWire(
  item: Omit<LinkItem, 'route'>,
  [a, b]: readonly [Point, Point],
  { geometry, fontSize }: ReplicaScale,
): Mark {
  const link = { ...item, route: getWireRoute(a, b, geometry) };
  return {
    ...createLinkMark(link, Math.min(WIRE.maxFontSize, fontSize)),
    opacity: item.state === 'unused' ? WIRE.idleOpacity : 1,
  };
}

export function createCutLine(id: string, line: Area, isHealed = false): Mark {
  return createKitMark('link', { id }, isHealed ? 'muted' : 'fail', line, {
    parts: [{ path: `M0 0V${line.height}`, stroke: 'tone', strokeWidth: 3, dash: '6 5' }],
  });
}

export function createReplica(
  member: MemberItem,
  { x, y }: Point,
  { geometry: { r }, fontSize }: ReplicaScale,
): Mark {
  const bounds = area(x - r, y - r, 2 * r, 2 * r);
  return { ...createMemberMark({ badge: 'low', ...member }, bounds, fontSize), state: member.role };
}

/** Names the key too, if the replica's slot has room for it with `gap` to spare. */
export function formatValue(key: string, value: string, scale: ReplicaScale, gap = 0): string {
  const full = `${key}=${value}`;
  const width = measureText(full, scale.fontSize, 'strong') + gap;
  return width < scale.geometry.slotWidth ? full : value;
}

/** The look of a replica's value. One that `isBehind` lacks the last acknowledged write. */
export function getValueStyle(isBehind: boolean): Pick<LabelItem, 'style' | 'tone' | 'icon'> {
  return isBehind ? BEHIND_STYLE : { style: 'middle strong' };
}

/** Stacks captions below a replica. */
export function layoutCaptions(
  captions: readonly LabelItem[],
  { x, y }: Point,
  { geometry, fontSize }: ReplicaScale,
): Mark[] {
  return captions.map((caption, line) => {
    const distance = geometry.r + (CAPTION.firstOffset + CAPTION.lineHeight * line) * fontSize;
    return createLabelMark(
      caption,
      { x, y: y + distance },
      fontSize,
      CAPTION_OVERHANG * geometry.slotWidth + ('icon' in caption ? 1.5 * fontSize : 0),
    );
  });
}

/** The layer `zones`: a shaded area around the members of each availability zone, and its name. */

import { greatest, groups } from 'd3-array';
import { type Area, getCenter } from '../../../viz/geometry';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { placeLabel, type Side } from '../../../viz/placeLabel';
import { centerArea, getDistance } from '../../hosts/ringGeometry';
import { withoutOutsiders } from '../raftWorld';
import { createRegionMark, getRegionRadius } from './links';
import type { PlacedMember, RingContext, RingInput } from './ringContext';

const IMPLIED_LAYERS = ['copies', 'leader', 'values', 'clients'];
const SIDES: readonly Side[] = ['above', 'below', 'left', 'right'];

/**
 * `zones` brings the layers for the members' values and the client. The quorum would give away the
 * result of an outage, so it appears only once a member is down.
 */
export function addZoneLayers(input: RingInput): RingInput {
  if (!input.show.has('zones')) return input;
  const world = withoutOutsiders(input.world);
  const hasOutage = world.members.some(({ status }) => status !== 'running');
  const show = new Set([...input.show, ...IMPLIED_LAYERS, ...(hasOutage ? ['majority'] : [])]);
  return { ...input, world, show };
}

/** A member's zone is the first letter of its name. */
function listZones({ members }: RingContext): [zone: string, members: PlacedMember[]][] {
  return groups(members, ({ name }) => name.charAt(0));
}

function isDown(members: readonly PlacedMember[]): boolean {
  return members.every(({ status }) => status === 'stopped');
}

export function layoutZoneAreas(context: RingContext): Mark[] {
  return listZones(context).map(([zone, members]) => {
    const tone = isDown(members) ? 'fail' : 'ink';
    const region = createRegionMark(
      { id: `zone/${zone}` },
      members,
      getRegionRadius(context),
      tone,
    );
    // Only the fill is kept, because an outline would look like one more wire.
    return { ...region, parts: region.parts?.slice(1) ?? [] };
  });
}

/** Each name takes the free place beside one of its members that is farthest from the other zones. */
export function layoutZoneNames(context: RingContext, obstacles: readonly Area[]): Mark[] {
  const { texts, fontSize, bounds } = context;
  const names: Mark[] = [];
  for (const [zone, members] of listZones(context)) {
    const tag = {
      id: `zone/${zone} name`,
      text: (isDown(members) ? texts.figure.zoneDown : texts.figure.zone)(zone),
      label: texts.figure.zoneMembers(zone, members.length),
      tone: isDown(members) ? 'fail' : 'ink',
    } as const;
    const size = measureTag(tag, fontSize);
    const places = members.flatMap((member) => {
      const anchor = centerArea(member, 2 * getRegionRadius(context));
      return SIDES.flatMap((side) => {
        const request = { ...size, anchor, sides: [side], gap: 1 };
        return placeLabel(request, [...obstacles, ...names], bounds) ?? [];
      });
    });
    const strangers = context.members.filter((member) => !members.includes(member));
    const getClearance = (place: Area) =>
      Math.min(bounds.width, ...strangers.map((other) => getDistance(other, getCenter(place))));
    const place = greatest(places, getClearance);
    if (place) names.push(createTagMark(tag, place, fontSize));
  }
  return names;
}

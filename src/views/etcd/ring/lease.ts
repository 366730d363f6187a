/** The center of the ring in lessons about the store: a lease that counts down, or etcd's name. */

import { type Area, areasOverlap } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { buildCircle } from '../../../viz/kit/paths';
import { type Mark, markText } from '../../../viz/marks';
import { buildArcPath } from '../../../viz/svg';
import { centerArea, getDistance, getPointBetween } from '../../hosts/ringGeometry';
import type { RingContext } from './ringContext';

/** Draws the first lease, or an empty dial once it has ended, with an arrow to each of its keys. */
export function layoutLease(context: RingContext, obstacles: readonly Area[]): Mark[] {
  const { leases, members, center, now, texts, fontSize, size, show } = context;
  if (!show.has('leases') || leases === undefined)
    return show.has('copies') && !show.has('zones') && members.length === 3
      ? [layoutName(context, obstacles)]
      : [];
  // A stopped member still has a lease that the others have revoked.
  const [lease] = members.flatMap(({ name, status }) =>
    status === 'stopped' ? [] : (leases.byMember[name] ?? []),
  );
  if (lease === undefined && !leases.hasEnded) return [];
  const [expiry] = lease?.expiries ?? [];
  const ttlMicros = (lease?.ttl ?? 0) * 1e6;
  const remainingMicros = expiry === undefined ? ttlMicros : Math.max(0, expiry.endsAt - now);
  const seconds = `${Math.ceil(remainingMicros / 1e5) / 10} s`;
  const radius = 2.5 * fontSize;
  const middle = { x: radius, y: radius };
  const elapsedDegrees = 360 * Math.max(0, 1 - remainingMicros / Math.max(1, ttlMicros));
  const arrows = members
    .filter(({ name }) =>
      leases.byMember[name]?.some(({ id, keys }) => id === lease?.id && keys.length > 0),
    )
    .map((member) => {
      const end = getPointBetween(member, center, (0.7 * size) / getDistance(member, center));
      return createArrowMark(
        { id: `lease ${member.name}`, route: [center, end], tone: 'etcd', isDashed: true },
        fontSize,
      );
    });
  // A click selects the member that tracks the expiry.
  const item = {
    id: 'lease',
    entity: `etcd/${expiry?.member ?? members[0]?.name}`,
    label: `${texts.figure.lease}, ${seconds}`,
  };
  const dial = createKitMark('dial', item, 'etcd', centerArea(center, 2 * radius), {
    parts: [
      { path: buildCircle(middle, radius), fill: 'card', stroke: 'edge', strokeWidth: 1 },
      {
        path: buildArcPath(middle, radius, elapsedDegrees),
        stroke: 'tone',
        strokeWidth: fontSize / 3,
      },
    ],
    texts: [
      markText(texts.figure.lease, radius, radius - 0.7 * fontSize, fontSize, 'middle quiet'),
      markText(seconds, radius, radius + 0.7 * fontSize, 1.2 * fontSize, 'middle strong'),
    ],
  });
  return [...arrows, dial];
}

/** If a client's link crosses the center, the name goes below the lowest link of the ring. */
function layoutName({ members, center, fontSize }: RingContext, obstacles: readonly Area[]): Mark {
  const title = { id: 'etcd', text: 'etcd', style: 'middle strong tone', tone: 'etcd' } as const;
  const centered = createLabelMark(title, center, 1.5 * fontSize);
  if (!obstacles.some((other) => areasOverlap(other, centered))) return centered;
  return { ...centered, y: Math.max(...members.map(({ y }) => y)) + 0.3 * fontSize };
}

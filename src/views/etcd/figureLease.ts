/**
 * The ring for lessons about leases: a dial in the center counts down, and each member's copy of
 * the leased key is linked to it.
 */

import type { LeasesView } from '../../sim/etcd/storeViews';
import { buildArcPath, type Layer, setAttrs, setTexts } from '../../viz/svg';
import type { CopiesMarks } from './copiesLayout';
import { getEdgePoint } from './figureFlights';
import { PHONE_MAX_WIDTH } from './figureGeometry';
import { getValueWidth } from './figureValues';
import type { RaftTexts } from './raftTexts';
import type { Point } from './ringGeometry';

export interface LeaseMarks extends CopiesMarks {
  readonly lease?: LeaseMark;
}

interface LeaseMark extends Point {
  /** Entity ID of the member that tracks the lease's expiry. */
  readonly id: string;
  readonly r: number;
  /** Remaining fraction of the TTL, from 0 to 1. */
  readonly remainingFraction: number;
  readonly name: string;
  readonly remainingText: string;
  readonly keyLines: string;
}

/**
 * Adds the first lease, or an empty dial for one that has ended, and crosses out the clients that
 * have quit.
 */
export function withLease(
  ring: CopiesMarks,
  { byMember, hasEnded, quitClients }: LeasesView,
  { now, texts, isLarge }: { now: number; texts: RaftTexts; isLarge: boolean },
): LeaseMarks {
  const [firstLease] = Object.values(byMember).flat();
  const mean = (axis: 'x' | 'y') =>
    ring.members.reduce((sum, member) => sum + member[axis], 0) / ring.members.length;
  const isNarrow = ring.width < PHONE_MAX_WIDTH;
  const dial = { x: mean('x'), y: mean('y') + (isNarrow ? 16 : 0), r: isNarrow ? 29 : 48 };
  const members = ring.members.map((member) => {
    const [key] = byMember[member.name]?.find(({ id }) => id === firstLease?.id)?.keys ?? [];
    const y = member.y + (member.y < dial.y ? 1 : -1) * (member.r + (isNarrow ? 16 : 20));
    const measureValue = (text: string) => ({ text, width: getValueWidth(text, isLarge) });
    return {
      ...member,
      values:
        key === undefined ? [] : [{ x: member.x, y, ...measureValue(key), uncommitted: false }],
    };
  });
  const boxes = ring.lessonMarks.clientBoxes.map((box) => ({
    ...box,
    isDead: quitClients.includes(box.id),
  }));
  const marks = {
    ...ring,
    members,
    lessonMarks: { ...ring.lessonMarks, clientBoxes: boxes, counts: [] },
  };
  if (firstLease === undefined && !hasEnded) return marks;
  const [expiry] = firstLease?.expiries ?? [];
  const ttlMicros = (firstLease?.ttl ?? 0) * 1e6;
  const remainingMicros = expiry === undefined ? ttlMicros : Math.max(0, expiry.endsAt - now);
  const lineSegments = members
    .flatMap(({ values }) => values)
    .map((key) => ({ from: getEdgePoint(dial, key), key }))
    .map(({ from, key }) => `M${from.x} ${from.y}L${key.x} ${key.y}`);
  return {
    ...marks,
    lease: {
      ...dial,
      id: `etcd/${expiry?.member ?? members[0]?.name}`,
      remainingFraction: Math.min(1, remainingMicros / Math.max(1, ttlMicros)),
      name: texts.figure.lease,
      remainingText: `${Math.ceil(remainingMicros / 1e6)} s`,
      keyLines: lineSegments.join(''),
    },
  };
}

export function drawLease(root: Layer, lease: LeaseMark | undefined): void {
  const group = root
    .selectAll<SVGGElement, LeaseMark>('g')
    .data(lease === undefined ? [] : [lease])
    .join((enter) => {
      const item = enter.append('g').attr('class', 'lease').attr('role', 'button');
      item.attr('tabindex', -1).append('path').attr('class', 'key-links');
      item.append('circle');
      item.append('path').attr('class', 'left');
      item.append('text').attr('class', 'word');
      item.append('text').attr('class', 'seconds');
      return item;
    })
    .call(setAttrs, {
      'data-entity': ({ id }) => id,
      'aria-label': ({ name, remainingText }) => `${name}, ${remainingText}`,
    });
  const x = (mark: LeaseMark) => mark.x;
  group.select('.key-links').call(setAttrs, { d: ({ keyLines }) => keyLines });
  group.select('circle').call(setAttrs, { cx: x, cy: ({ y }) => y, r: ({ r }) => r });
  group.select('.left').call(setAttrs, {
    d: (item) => buildArcPath(item, item.r, 360 * (1 - item.remainingFraction)),
  });
  group
    .select('.word')
    .call(setAttrs, { x, y: ({ y }) => y - 6 })
    .call(setTexts, ({ name }) => name);
  group
    .select('.seconds')
    .call(setAttrs, { x, y: ({ y }) => y + 15 })
    .call(setTexts, ({ remainingText }) => remainingText);
}

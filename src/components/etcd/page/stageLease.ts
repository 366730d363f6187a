import { arcPath, attrs, type Layer, say } from '../../../ui/svg';
import type { LeasesView } from '../browse';
import type { CopiesMarks } from './copies';
import type { RaftTexts } from './raftTexts';
import type { Point } from './ringGeometry';
import { edgeOf } from './stageFlights';
import { PHONE } from './stageLayout';
import { valueWidth } from './stageValues';

/** The ring where it is about a lease: it runs down in the middle, and each member's copy of its key hangs on it. */

export interface LeaseMarks extends CopiesMarks {
  readonly lease?: LeaseMark;
}

interface LeaseMark extends Point {
  /** Whoever counts its time, as an entity. */
  readonly id: string;
  readonly r: number;
  /** Of the whole time, 0 to 1. */
  readonly share: number;
  readonly name: string;
  readonly left: string;
  readonly threads: string;
}

/** The first lease that there is, or the empty dial of one that has ended; whoever has quit is crossed out. */
export function withLease(
  ring: CopiesMarks,
  { held, hasEnded, quit }: LeasesView,
  { now, texts, isLarge }: { now: number; texts: RaftTexts; isLarge: boolean },
): LeaseMarks {
  const [first] = Object.values(held).flat();
  const mean = (of: 'x' | 'y') =>
    ring.members.reduce((sum, one) => sum + one[of], 0) / ring.members.length;
  const isNarrow = ring.width < PHONE;
  const dial = { x: mean('x'), y: mean('y') + (isNarrow ? 16 : 0), r: isNarrow ? 29 : 48 };
  const members = ring.members.map((member) => {
    const [key] = held[member.name]?.find(({ id }) => id === first?.id)?.keys ?? [];
    const y = member.y + (member.y < dial.y ? 1 : -1) * (member.r + (isNarrow ? 16 : 20));
    const value = (text: string) => ({ text, width: valueWidth(text, isLarge) });
    return {
      ...member,
      values: key === undefined ? [] : [{ x: member.x, y, ...value(key), uncommitted: false }],
    };
  });
  const boxes = ring.stage.boxes.map((box) => ({ ...box, isDead: quit.includes(box.id) }));
  const marks = { ...ring, members, stage: { ...ring.stage, boxes, counts: [] } };
  if (first === undefined && !hasEnded) return marks;
  const [count] = first?.counts ?? [];
  const whole = (first?.ttl ?? 0) * 1e6;
  const left = count === undefined ? whole : Math.max(0, count.endsAt - now);
  const threads = members
    .flatMap(({ values }) => values)
    .map((key) => ({ from: edgeOf(dial, key), key }))
    .map(({ from, key }) => `M${from.x} ${from.y}L${key.x} ${key.y}`);
  return {
    ...marks,
    lease: {
      ...dial,
      id: `etcd/${count?.member ?? members[0]?.name}`,
      share: Math.min(1, left / Math.max(1, whole)),
      name: texts.stage.lease,
      left: `${Math.ceil(left / 1e6)} s`,
      threads: threads.join(''),
    },
  };
}

export function drawLease(root: Layer, lease: LeaseMark | undefined): void {
  const group = root
    .selectAll<SVGGElement, LeaseMark>('g')
    .data(lease === undefined ? [] : [lease])
    .join((enter) => {
      const one = enter.append('g').attr('class', 'lease').attr('role', 'button');
      one.attr('tabindex', -1).append('path').attr('class', 'threads');
      one.append('circle');
      one.append('path').attr('class', 'left');
      one.append('text').attr('class', 'word');
      one.append('text').attr('class', 'seconds');
      return one;
    })
    .call(attrs, {
      'data-entity': ({ id }) => id,
      'aria-label': ({ name, left }) => `${name}, ${left}`,
    });
  const x = (mark: LeaseMark) => mark.x;
  group.select('.threads').call(attrs, { d: ({ threads }) => threads });
  group.select('circle').call(attrs, { cx: x, cy: ({ y }) => y, r: ({ r }) => r });
  group.select('.left').call(attrs, { d: (one) => arcPath(one, one.r, 360 * (1 - one.share)) });
  group
    .select('.word')
    .call(attrs, { x, y: ({ y }) => y - 6 })
    .call(say, ({ name }) => name);
  group
    .select('.seconds')
    .call(attrs, { x, y: ({ y }) => y + 15 })
    .call(say, ({ left }) => left);
}

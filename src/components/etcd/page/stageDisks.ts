import { printDuration } from '../../../ui/narration';
import { attrs, type Layer, say } from '../../../ui/svg';
import type { MemberView } from '../types';
import { type Point, round } from './ringGeometry';

/** A member's disk, under it; the point is the middle of its lid. It fills while a slow write is under way. */
export interface DiskMark extends Point {
  readonly id: string;
  readonly label: string;
  /** It grows with its member. */
  readonly scale: number;
  /** The newest write that it has. */
  readonly holds: string;
  /** Nothing is on it, not even whose it is. */
  readonly isEmpty: boolean;
  /** How long a write takes, if the disk is slow. */
  readonly takes: string;
  /** How far the write under way has come; null = the disk rests. */
  readonly share: number | null;
}

export function diskOf(
  { id, name, log, durable, syncingUntil, slowDisk, isEmpty }: MemberView,
  { x, y, r }: Point & { readonly r: number },
  now: number,
  word: string,
): DiskMark {
  // What etcd writes of its own, such as that a member has started, is no key with a value.
  const holds =
    log.findLast(({ label, index }) => label.includes('=') && index <= durable)?.label ?? '';
  const takes = slowDisk === null ? '' : printDuration(slowDisk);
  const left = (syncingUntil ?? now) - now;
  return {
    id,
    x,
    y: y + 1.8 * r,
    scale: round(r / 26),
    label: [name, word, holds, takes].join(' '),
    holds,
    isEmpty,
    takes,
    share: left > 0 && slowDisk ? Math.max(0, 1 - left / slowDisk) : null,
  };
}

const HEIGHT = 26;

/** A drum as high as that, from the bottom of the disk. */
function drum(height: number): string {
  return `M-22 ${HEIGHT}a22 5 0 0 0 44 0v${-height}a22 5 0 0 1 -44 0Z`;
}

export function drawDisks(root: Layer, disks: readonly DiskMark[]): void {
  const groups = root
    .selectAll<SVGGElement, DiskMark>('g')
    .data(disks, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1).attr('role', 'button');
      group
        .append('path')
        .attr('class', 'drum')
        .attr('d', `${drum(HEIGHT)}M-22 0a22 5 0 0 0 44 0a22 5 0 0 0 -44 0`);
      group.append('path').attr('class', 'level');
      group.append('text').attr('class', 'holds').attr('y', 22);
      group.append('text').attr('class', 'word').attr('y', 48);
      return group;
    })
    .call(attrs, {
      class: ({ share, isEmpty }) =>
        share !== null ? 'disk busy' : isEmpty ? 'disk empty' : 'disk',
      'data-entity': ({ id }) => id,
      'aria-label': ({ label }) => label,
      transform: ({ x, y, scale }) => `translate(${x} ${y}) scale(${scale})`,
    });
  groups.select('.level').call(attrs, { d: ({ share }) => drum(round((share ?? 0) * HEIGHT)) });
  groups.select('.holds').call(say, ({ holds }) => holds);
  groups.select('.word').call(say, ({ takes }) => takes);
}

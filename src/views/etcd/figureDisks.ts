/** Lays out and draws the members' disks in a lesson's ring figure. */

import { formatFactDuration } from '../../player/narration';
import type { MemberView } from '../../sim/etcd/viewTypes';
import { type Layer, setAttrs, setTexts } from '../../viz/svg';
import { type Point, roundToTenth } from './ringGeometry';

/** A disk below its member, positioned by the center of its top. It fills during a slow write. */
export interface DiskMark extends Point {
  readonly id: string;
  readonly label: string;
  /** Scales with the member's radius. */
  readonly scale: number;
  /** The latest write on the disk. */
  readonly latestWrite: string;
  /** True if the disk has no data, not even a member identity. */
  readonly isEmpty: boolean;
  /** Duration of a write, if the disk is slow. */
  readonly latencyText: string;
  /** Progress of the current write; null if the disk is idle. */
  readonly progress: number | null;
}

export function layoutDisk(
  { id, name, log, durable, syncingUntil, slowDisk, isEmpty }: MemberView,
  { x, y, r }: Point & { readonly r: number },
  now: number,
  diskLabel: string,
): DiskMark {
  // Skips etcd's own entries, such as a member's publish, which are not key-value writes.
  const latestWrite =
    log.findLast(({ label, index }) => label.includes('=') && index <= durable)?.label ?? '';
  const latencyText = slowDisk === null ? '' : formatFactDuration(slowDisk);
  const remaining = (syncingUntil ?? now) - now;
  return {
    id,
    x,
    y: y + 1.8 * r,
    scale: roundToTenth(r / 26),
    label: [name, diskLabel, latestWrite, latencyText].join(' '),
    latestWrite,
    isEmpty,
    latencyText,
    progress: remaining > 0 && slowDisk ? Math.max(0, 1 - remaining / slowDisk) : null,
  };
}

const DISK_HEIGHT = 26;

/** Returns a cylinder of this height, measured from the bottom of the disk. */
function getCylinderPath(height: number): string {
  return `M-22 ${DISK_HEIGHT}a22 5 0 0 0 44 0v${-height}a22 5 0 0 1 -44 0Z`;
}

export function drawDisks(root: Layer, disks: readonly DiskMark[]): void {
  const groups = root
    .selectAll<SVGGElement, DiskMark>('g')
    .data(disks, ({ id }) => id)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1).attr('role', 'button');
      group
        .append('path')
        .attr('class', 'disk-body')
        .attr('d', `${getCylinderPath(DISK_HEIGHT)}M-22 0a22 5 0 0 0 44 0a22 5 0 0 0 -44 0`);
      group.append('path').attr('class', 'level');
      group.append('text').attr('class', 'disk-content').attr('y', 22);
      group.append('text').attr('class', 'word').attr('y', 48);
      return group;
    })
    .call(setAttrs, {
      class: ({ progress, isEmpty }) =>
        progress !== null ? 'disk busy' : isEmpty ? 'disk empty' : 'disk',
      'data-entity': ({ id }) => id,
      'aria-label': ({ label }) => label,
      transform: ({ x, y, scale }) => `translate(${x} ${y}) scale(${scale})`,
    });
  groups.select('.level').call(setAttrs, {
    d: ({ progress }) => getCylinderPath(roundToTenth((progress ?? 0) * DISK_HEIGHT)),
  });
  groups.select('.disk-content').call(setTexts, ({ latestWrite }) => latestWrite);
  groups.select('.word').call(setTexts, ({ latencyText }) => latencyText);
}

/**
 * Which hosts a stroke separates, the actions for that, and the preview.
 *
 * A line across a link separates the hosts on its two sides, and a loop those inside it. Hosts that
 * are not drawn stay with the larger side. Side A is the side with the first member, so dragging,
 * taps and keys produce the same `partition` action. A one-way partition is one `cut` action per
 * link, all at the same moment.
 */

import { pairs, sum } from 'd3-array';
import type { Action } from '../../actions/registry';
import { area, type Point } from '../../viz/geometry';
import { createKitMark } from '../../viz/kit/kitMark';
import { buildPolyline } from '../../viz/kit/paths';
import { createTagMark } from '../../viz/kit/tag';
import type { Mark } from '../../viz/marks';
import { findSegmentCrossing, getDistance } from './ringGeometry';

interface PlacedMember extends Point {
  readonly name: string;
}

export interface HostLayout {
  readonly marks: readonly Mark[];
  /** The hosts in the cluster's order, once for each store. `id` is the key of a host's mark. */
  readonly rows: readonly (readonly (PlacedMember & { readonly id: string })[])[];
  /** The radius of a host. */
  readonly r: number;
  /** Each pair of hosts has its own straight wire, which a short stroke can cut alone. */
  readonly hasSeparateWires?: boolean;
}

/** A stroke that is this many times longer than the distance between its ends is a lasso. */
const LASSO_DETOUR = 1.8;

/** The hosts inside a lasso, or to the right of a line that crosses a link. */
export function getSeparatedHosts(
  stroke: readonly Point[],
  rows: readonly (readonly PlacedMember[])[],
): string[] {
  const [from, to] = [stroke[0], stroke.at(-1)];
  if (from === undefined || to === undefined) return [];
  if (sum(pairs(stroke, getDistance)) > LASSO_DETOUR * getDistance(from, to))
    return [...new Set(findMembersInsideCurve(rows.flat(), stroke))];
  const crossed = rows.find((row) =>
    row.some((a) => row.some((b) => findSegmentCrossing(a, b, from, to) !== null)),
  );
  return findMembersRightOfLine(crossed ?? [], from, to);
}

/** The action for a stroke that crosses exactly one of several wires; otherwise null. */
export function findSingleWireCut(
  stroke: readonly Point[],
  { rows, hasSeparateWires }: HostLayout,
): Action | null {
  const hosts = rows.flat();
  if (!hasSeparateWires || hosts.length < 3 || stroke.length < 2) return null;
  const segments = pairs(stroke);
  const [cut = null, another] = hosts.flatMap((a, i) =>
    hosts
      .slice(i + 1)
      .filter((b) => segments.some((segment) => findSegmentCrossing(a, b, ...segment) !== null))
      .map((b): Action => ({ do: 'cut', from: a.name, to: b.name, oneWay: false })),
  );
  return another ? null : cut;
}

/** Returns the members to the right of a directed line. */
export function findMembersRightOfLine(
  members: readonly PlacedMember[],
  from: Point,
  to: Point,
): string[] {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  return members
    .filter(({ x, y }) => dx * (y - from.y) - dy * (x - from.x) > 0)
    .map(({ name }) => name);
}

/** Members inside a closed curve (even-odd rule). */
export function findMembersInsideCurve(
  members: readonly PlacedMember[],
  curve: readonly Point[],
): string[] {
  return members
    .filter(({ x, y }) => {
      let isInside = false;
      curve.forEach((a, i) => {
        const b = curve[(i + curve.length - 1) % curve.length] ?? a;
        const crosses = a.y > y !== b.y > y;
        if (crosses && x < ((b.x - a.x) * (y - a.y)) / (b.y - a.y) + a.x) isInside = !isInside;
      });
      return isInside;
    })
    .map(({ name }) => name);
}

/**
 * Splits the members into two groups; null if one would be empty. The first member's group comes
 * first, so that a line drawn in either direction gives the same action.
 */
export function splitIntoGroups(
  members: readonly string[],
  separated: readonly string[],
): readonly [readonly string[], readonly string[]] | null {
  const inside = members.filter((name) => separated.includes(name));
  const outside = members.filter((name) => !separated.includes(name));
  if (inside.length === 0 || outside.length === 0) return null;
  return inside[0] === members[0] ? [inside, outside] : [outside, inside];
}

export function splitSides(sides: readonly (readonly string[])[], separated: readonly string[]) {
  return sides.flatMap((side) => splitIntoGroups(side, separated) ?? [side]);
}

/**
 * Returns the actions for a partition, the same for every tool; null if it separates no members. In
 * a one-way cut, the group's messages do not reach the others, but it still receives theirs.
 */
export function createCutActions(
  members: readonly string[],
  separated: readonly string[],
  isOneWay: boolean,
  keptSides: readonly (readonly string[])[] = [],
): readonly Action[] | null {
  const groups = splitIntoGroups(members, separated);
  if (groups === null) return null;
  const finer = splitSides(keptSides, separated);
  if (!isOneWay) return [{ do: 'partition', groups: finer.length > 0 ? finer : groups }];
  const [senders, others] = separated.includes(groups[0][0] ?? '')
    ? groups
    : [groups[1], groups[0]];
  return senders.flatMap((from) =>
    others.map((to): Action => ({ do: 'cut', from, to, oneWay: true })),
  );
}

/** The stroke, and at each host the letter of the side that it would be on. */
export function layoutDraft(
  { rows, r }: HostLayout,
  groups: readonly (readonly string[])[] | null,
  stroke: readonly Point[],
): Mark[] {
  const letters = (groups ? rows.flat() : []).map(({ id, name, x, y }): Mark => {
    const letter = 'ABCDEFGHI'.charAt(groups?.findIndex((names) => names.includes(name)) ?? 0);
    const tag = {
      id: `${id} draft`,
      text: letter,
      tone: letter === 'A' ? 'ink' : 'fail',
      isSolid: true,
    } as const;
    return { ...createTagMark(tag, { x: x - r - 6, y: y - r - 4 }, 14), data: { letter } };
  });
  if (stroke.length === 0) return letters;
  const parts = [
    { path: buildPolyline(stroke), stroke: 'tone', strokeWidth: 3, dash: '8 6' } as const,
  ];
  return [...letters, createKitMark('link', { id: 'stroke' }, 'fail', area(0, 0, 0, 0), { parts })];
}

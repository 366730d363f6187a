/** Layout of the ring figure's majority counts, votes and rule labels. */

import type { ElectionView } from '../../sim/etcd/viewTypes';
import type { RingFigureInput, RingGeometry } from './figureGeometry';
import type { RaftTexts } from './raftTexts';
import { countActiveVoters, type RaftWorld } from './raftWorld';
import { getRingPosition, type Point } from './ringGeometry';

export interface CountMark extends Point {
  readonly id: string;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly text: string;
  readonly tone: 'strong' | 'plain';
}
/** One slot per vote. A filled slot shows the voter's name. */
export interface VotesMark extends Point {
  /** Half the width of a vote. */
  readonly slotHalfWidth: number;
  readonly title: string;
  readonly slots: readonly {
    readonly x: number;
    readonly state: 'taken' | 'next' | 'free';
    readonly name: string;
  }[];
  /**
   * Marker after the deciding vote. Null until the election is won, since it would give away the
   * answer, unless rival candidates are shown.
   */
  readonly quorumMarker: { readonly x: number; readonly text: string } | null;
}

export function layoutMajorityCounts(
  world: RaftWorld,
  circles: readonly (Point & { readonly id: string; readonly r: number })[],
  { center, isNarrow }: RingGeometry,
  texts: RaftTexts,
): CountMark[] {
  const voterCount = world.members.filter(({ membership }) => membership === 'voter').length;
  const sides = world.network?.sides ?? [];
  if (sides.length < 2) {
    const needed = Math.floor(voterCount / 2) + 1;
    const at = { x: center.x, anchor: 'middle' } as const;
    return [
      {
        id: 'needed',
        ...at,
        y: center.y,
        text: texts.figure.countInWords(needed, voterCount),
        tone: 'strong',
      },
      { id: 'majority', ...at, y: center.y + 26, text: texts.figure.majority, tone: 'plain' },
    ];
  }
  return sides.map(({ letter, members }): CountMark => {
    const sideCircles = circles.filter(({ id }) => members.includes(id.slice(5)));
    const text = texts.figure.countInWords(countActiveVoters(world.members, members), voterCount);
    const lowest = Math.max(...sideCircles.map(({ y }) => y));
    const base = sideCircles.filter(({ y }) => y > lowest - 4);
    const r = sideCircles[0]?.r ?? 0;
    // The count goes below a side that is at the bottom, otherwise to its right.
    if (lowest > center.y)
      return {
        id: letter,
        // On a phone a client may be to the right of it.
        x: isNarrow
          ? Math.min(...base.map(({ x }) => x)) - r
          : base.reduce((sum, { x }) => sum + x, 0) / base.length,
        y: lowest + r + 30,
        anchor: isNarrow ? 'start' : 'middle',
        text,
        tone: 'plain',
      };
    const outer = sideCircles.reduce((rightmost, circle) =>
      circle.x > rightmost.x ? circle : rightmost,
    );
    return {
      id: letter,
      x: outer.x + r + (isNarrow ? 0 : 16),
      y: outer.y + (isNarrow ? r + 14 : 7),
      anchor: 'start',
      text,
      tone: 'plain',
    };
  });
}

/**
 * Places the votes right of the ring, or below it if there is no space, high enough for the answer
 * options to fit beneath. Rival candidates share one line.
 */
export function layoutVotes(
  election: ElectionView | null,
  { center, radius, r, isNarrow }: RingGeometry,
  { bounds, texts, world, show }: RingFigureInput,
): VotesMark[] {
  if (election === null) return [];
  const { voterCount, needed } = election;
  const hasRivals = show.has('rivals');
  const rows = election.candidates.slice(hasRivals ? -2 : -1);
  const half = isNarrow ? 14 : hasRivals ? 18 : 20;
  const step = (isNarrow ? 44 : 56) - (hasRivals ? 8 : 0);
  const rowSpacing = (voterCount + 1) * step;
  const right = Math.max(
    ...world.members.map(
      (_member, i) => getRingPosition(center, { x: radius, y: radius }, i, voterCount).x,
    ),
  );
  const totalWidth = (rows.length - 1) * rowSpacing + (voterCount - 1) * step;
  const left = isNarrow ? center.x - totalWidth / 2 : right + r + 44 + half;
  const y = isNarrow
    ? center.y + radius + r + (world.members.length % 2 === 0 ? 48 : 32)
    : Math.min(center.y - radius * 0.31, bounds.y + bounds.height - 384);
  return rows.map(({ name, votes, isWon }, row) => {
    const x = left + row * rowSpacing;
    const member = world.members.find((candidate) => candidate.name === name);
    const roleLabel = texts.role[member?.role === 'leader' ? 'leader' : 'candidate'];
    const isOver = isWon || (hasRivals && member?.role !== 'candidate');
    return {
      x,
      y,
      slotHalfWidth: half,
      title:
        hasRivals && (isNarrow || member?.role === 'follower') ? name : `${name}, ${roleLabel}`,
      slots: Array.from({ length: voterCount }, (_slot, i) => ({
        x: x + i * step,
        state: i < votes.length ? 'taken' : i === votes.length && !isOver ? 'next' : 'free',
        name: votes[i] ?? '',
      })),
      quorumMarker:
        isWon || hasRivals
          ? { x: x + (needed - 0.5) * step, text: texts.figure.quorumReached }
          : null,
    };
  });
}

/**
 * Shows the current state of the rules that the lesson switches, in a corner free of members and
 * clients.
 */
export function layoutRuleLabels(
  { world, show, bounds, texts }: RingFigureInput,
  { isNarrow, center, radius }: RingGeometry,
): CountMark[] {
  // With disks, the first member's client takes the upper corner. The lower corner is narrow, so
  // the text uses two lines.
  const isLow = show.has('disks');
  const top = isLow ? center.y + radius / 2 + 20 : bounds.y + (isNarrow ? 22 : 30);
  return (['preVote', 'ownTermCommit', 'persistBeforeAnswer'] as const)
    .filter((rule) => show.has(rule))
    .flatMap((rule) => {
      const text = texts.figure.rule(rule, world.invariantStatus?.rules[rule] === true);
      const lines = isLow ? text.replace(' ', '\n').split('\n') : [text];
      return lines.map((line, i) => ({ id: i === 0 ? rule : `${rule} ${i}`, text: line }));
    })
    .map((line, i) => ({
      ...line,
      x: bounds.x + bounds.width,
      y: top + 26 * i,
      anchor: 'end',
      tone: 'strong',
    }));
}

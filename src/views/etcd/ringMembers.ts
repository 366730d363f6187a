/** Lays out one member of the Raft ring with its timers, labels, ballots and latest entries. */

import type { LogCell, MemberAppearance, MemberView } from '../../sim/etcd/viewTypes';
import { buildArcPath } from '../../viz/svg';
import { getMemberAppearance } from './memberDescription';
import type { RaftTexts } from './raftTexts';
import { formatWholeMillis } from './raftWorld';
import {
  getPointAtAngle,
  MEMBER_RADIUS,
  type Point,
  QUORUM_ARC_OFFSET,
  roundToTenth,
  TIMER_ARC_OFFSET,
} from './ringGeometry';

/** A positioned member of the ring, with its appearance and text labels. */
export interface MemberMark extends Point {
  readonly id: string;
  readonly name: string;
  /** Radius. */
  readonly r: number;
  readonly term: string;
  readonly appearance: MemberAppearance;
  readonly electionTimerArc: string;
  readonly timeoutTick: {
    readonly x1: number;
    readonly y1: number;
    readonly x2: number;
    readonly y2: number;
  } | null;
  readonly quorumCheckArc: string;
  readonly ballots: readonly {
    readonly id: string;
    readonly x: number;
    readonly y: number;
    readonly granted: boolean;
    readonly title: string;
  }[];
  readonly cells: readonly {
    readonly id: string;
    readonly x: number;
    readonly y: number;
    readonly text: string;
    readonly isOddTerm: boolean;
    readonly uncommitted: boolean;
  }[];
  /** The values that the member holds, shown in lesson figures. */
  readonly values: readonly ValueMark[];
  readonly labels: readonly {
    readonly x: number;
    readonly y: number;
    readonly anchor: 'start' | 'middle' | 'end';
    readonly text: string;
    readonly tone: 'strong' | 'plain' | 'wait';
  }[];
  readonly label: string;
  readonly selected: boolean;
  /** True if the member differs in the branch being compared. */
  readonly differs: boolean;
}

/** A value such as `x=1`, centered on its position. */
export interface ValueMark extends Point {
  readonly text: string;
  readonly width: number;
  readonly uncommitted: boolean;
  /** True if the write was acknowledged but another entry was committed at its index. */
  readonly isLost?: boolean;
}

const CELL_WIDTH = 24;
/** Average character width of the drawing's text. */
const CHAR_WIDTH = 6.4;

export function layoutMember(
  member: MemberView,
  at: Point,
  center: Point,
  now: number,
  { selected, differs }: Pick<MemberMark, 'selected' | 'differs'>,
  texts: RaftTexts,
  width: number,
): MemberMark {
  const appearance = getMemberAppearance(member);
  const hasLabels =
    appearance === 'leader' ||
    appearance === 'candidate' ||
    appearance === 'precandidate' ||
    appearance === 'stopped' ||
    appearance === 'paused';
  const lines = getStatusLines(member, appearance, now, texts);
  const maxLabelWidth = Math.max(
    3 * CELL_WIDTH,
    ...lines.map(({ text }) => text.length * CHAR_WIDTH),
  );
  // Ballots are drawn below a candidate.
  const below = appearance === 'candidate' || appearance === 'precandidate' ? 16 : 0;
  const placement = placeLabels(at, center, lines.length, { width, longest: maxLabelWidth, below });
  return {
    ...layoutMemberBody(member, at, MEMBER_RADIUS),
    term: `T${member.term}`,
    ...layoutElectionTimer(member, at, now, MEMBER_RADIUS),
    quorumCheckArc: getQuorumCheckArc(member, at, now),
    values: [],
    ballots: layoutBallots(member, at),
    cells: layoutRecentEntries(
      member,
      hasLabels
        ? placement.cells
        : { x: at.x - (3 * CELL_WIDTH) / 2, y: at.y + MEMBER_RADIUS + TIMER_ARC_OFFSET + 6 },
    ),
    labels: lines.map((line, i) => ({
      ...line,
      ...placement.labelPosition,
      y: placement.labelPosition.y + i * 17,
    })),
    label: `${texts.memberName(
      member.name,
      getAppearanceLabel(appearance, texts),
      member.term,
      member.last,
      member.commit,
    )}${differs ? `, ${texts.differs}` : ''}`,
    selected,
    differs,
  };
}

/**
 * Places a member's labels on the side away from the center, with its latest entries below them. If
 * there is no space at the side, they go above or below the member.
 */
function placeLabels(
  at: Point,
  center: Point,
  lines: number,
  bounds: { readonly width: number; readonly longest: number; readonly below: number },
) {
  const isRight = at.x >= center.x - 1;
  const end = at.x + (isRight ? 1 : -1) * (MEMBER_RADIUS + QUORUM_ARC_OFFSET + 10 + bounds.longest);
  if (end < 0 || end > bounds.width) {
    const half = bounds.longest / 2 + 4;
    const x = Math.min(Math.max(at.x, half), bounds.width - half);
    const above = at.y - MEMBER_RADIUS - QUORUM_ARC_OFFSET - 8 - (lines - 1) * 17;
    // An upper member has its neighbor below it, and a lower member above it.
    if (at.y < center.y && above > 12)
      return {
        labelPosition: { x, y: above, anchor: 'middle' as const },
        cells: {
          x: at.x - (3 * CELL_WIDTH) / 2,
          y: at.y + MEMBER_RADIUS + TIMER_ARC_OFFSET + 6 + bounds.below,
        },
      };
    const y = at.y + MEMBER_RADIUS + QUORUM_ARC_OFFSET + 14 + bounds.below;
    return {
      labelPosition: { x, y, anchor: 'middle' as const },
      cells: { x: at.x - (3 * CELL_WIDTH) / 2, y: y + lines * 17 - 12 },
    };
  }
  const x = at.x + (isRight ? 1 : -1) * (MEMBER_RADIUS + QUORUM_ARC_OFFSET + 10);
  const y = at.y - (lines === 1 ? 8 : 16);
  return {
    labelPosition: { x, y, anchor: isRight ? ('start' as const) : ('end' as const) },
    cells: { x: isRight ? x : x - 3 * CELL_WIDTH, y: y + lines * 17 - 4 },
  };
}

/** Whether a small mark at this point would overlap one of the labels. */
export function overlapsLabels(at: Point, labels: MemberMark['labels']): boolean {
  return labels.some(({ x, y, text, anchor }) => {
    const half = (text.length * CHAR_WIDTH) / 2;
    const middle = x + (anchor === 'start' ? half : anchor === 'end' ? -half : 0);
    return Math.abs(at.x - middle) < half + 8 && Math.abs(at.y - (y - 4)) < 14;
  });
}

/** Moves entries that overlap a neighbor's labels to below their own member and its ballots. */
export function moveCellsOffLabels(
  member: MemberMark,
  _i: number,
  members: readonly MemberMark[],
): MemberMark {
  const labels = members.flatMap((other) => (other === member ? [] : other.labels));
  if (!member.cells.some(({ x, y }) => overlapsLabels({ x: x + CELL_WIDTH / 2, y: y + 9 }, labels)))
    return member;
  const y = member.y + MEMBER_RADIUS + TIMER_ARC_OFFSET + (member.ballots.length > 0 ? 22 : 6);
  return {
    ...member,
    cells: member.cells.map((cell, i) => ({ ...cell, x: member.x + (i - 1.5) * CELL_WIDTH, y })),
  };
}

export function getAppearanceLabel(appearance: MemberAppearance, texts: RaftTexts): string {
  if (appearance === 'stopped' || appearance === 'paused') return texts.status[appearance];
  return appearance === 'learner' ? texts.learner : texts.role[appearance];
}

function getStatusLines(
  member: MemberView,
  appearance: MemberAppearance,
  now: number,
  texts: RaftTexts,
): { readonly text: string; readonly tone: 'strong' | 'plain' | 'wait' }[] {
  const slowDiskLine =
    member.slowDisk === null
      ? null
      : ({ text: texts.slowDisk(formatWholeMillis(member.slowDisk)), tone: 'wait' } as const);
  if (appearance === 'leader') {
    const { quorumCheck, leaderSince } = member;
    const failing =
      quorumCheck !== null && !quorumCheck.passing && quorumCheck.dueAt - now < 950_000;
    return [
      { text: texts.leaderOf(member.term), tone: 'strong' },
      failing
        ? { text: texts.quorumCheck(formatWholeMillis(quorumCheck.dueAt - now)), tone: 'wait' }
        : (slowDiskLine ?? {
            text: texts.leadsFor(formatWholeMillis(now - (leaderSince ?? now))),
            tone: 'plain',
          }),
    ];
  }
  if (appearance === 'follower' || appearance === 'learner')
    return slowDiskLine === null ? [] : [slowDiskLine];
  if (appearance === 'stopped' && member.membership === 'none')
    return [{ text: texts.status.outside, tone: 'strong' }];
  if (appearance === 'stopped' && member.exit !== '')
    return [{ text: texts.status.exited, tone: 'strong' }];
  const label =
    appearance === 'candidate' || appearance === 'precandidate'
      ? `${texts.role[appearance]}, T${appearance === 'candidate' ? member.term : member.term + 1}`
      : getAppearanceLabel(appearance, texts);
  return [{ text: label, tone: 'strong' }];
}

/** Returns the fields that every drawing of a member has. */
export function layoutMemberBody(member: MemberView, at: Point, r: number) {
  return {
    id: member.id,
    name: member.name,
    appearance: getMemberAppearance(member),
    x: at.x,
    y: at.y,
    r,
  };
}

/**
 * A full circle is the maximum timeout. The arc is the remaining time, and the tick marks the
 * randomized timeout.
 */
export function layoutElectionTimer(
  member: MemberView,
  at: Point,
  now: number,
  r: number,
): Pick<MemberMark, 'electionTimerArc' | 'timeoutTick'> {
  const { timer } = member;
  if (timer === null) return { electionTimerArc: '', timeoutTick: null };
  const toDegrees = (micros: number) =>
    Math.max(0, Math.min(1, micros / (timer.timeoutMax * 1.05))) * 360;
  const end = toDegrees(timer.timeout);
  const a = getPointAtAngle(at, r + TIMER_ARC_OFFSET - 5, end);
  const b = getPointAtAngle(at, r + TIMER_ARC_OFFSET + 5, end);
  return {
    electionTimerArc: buildArcPath(
      at,
      r + TIMER_ARC_OFFSET,
      Math.min(toDegrees(now - timer.startedAt), end),
      end,
    ),
    timeoutTick: {
      x1: roundToTenth(a.x),
      y1: roundToTenth(a.y),
      x2: roundToTenth(b.x),
      y2: roundToTenth(b.y),
    },
  };
}

/** Returns the arc of the time left until a quorum check that would fail. */
function getQuorumCheckArc(member: MemberView, at: Point, now: number): string {
  const check = member.quorumCheck;
  if (check === null || check.passing || member.status !== 'running') return '';
  const remainingFraction = (check.dueAt - now) / Math.max(1, check.dueAt - check.startedAt);
  return remainingFraction >= 0.95
    ? ''
    : buildArcPath(at, MEMBER_RADIUS + QUORUM_ARC_OFFSET, 0, Math.max(0, remainingFraction) * 360);
}

function layoutBallots(member: MemberView, at: Point): MemberMark['ballots'] {
  if (member.role !== 'candidate' && member.role !== 'precandidate') return [];
  return member.ballots.map(({ from, granted, because }, i) => {
    const position = getPointAtAngle(
      at,
      MEMBER_RADIUS + QUORUM_ARC_OFFSET + 6,
      180 + (i - (member.ballots.length - 1) / 2) * 26,
    );
    return {
      id: from,
      x: position.x,
      y: position.y,
      granted,
      title: `${from} ${granted ? '✓' : '✕'} ${because}`.trim(),
    };
  });
}

function layoutRecentEntries(member: MemberView, from: Point): MemberMark['cells'] {
  return member.log.slice(-3).map((cell: LogCell, i) => ({
    // Keyed by position rather than index, so that a growing log changes only text and color, not
    // the shapes.
    id: String(i),
    x: from.x + i * CELL_WIDTH,
    y: from.y,
    text: String(cell.term),
    isOddTerm: cell.term % 2 === 1,
    uncommitted: cell.index > member.commit,
  }));
}

/** The caption of a member: its role and term, the end of its log, and what it is doing. */

import { sum } from 'd3-array';
import { capitalize } from '../../../i18n/capitalize';
import type { MemberAppearance, MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import { memoizeByValue } from '../../../viz/equality';
import { type Area, area } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createLogEntryMark } from '../../../viz/kit/member';
import { assignLayer, type Mark, type Tone } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { getAppearanceLabel, getMemberAppearance } from '../memberDescription';
import { findStepDown, formatWholeMillis, getShownName } from '../raftWorld';
import { getShownAppearance, showsTerm } from './members';
import { isSparse, type RingContext } from './ringContext';
import { findShownReplication, isNamedEntry, listShownEntries } from './routineEntries';

/** In font sizes. */
export const CAPTION_LINE_HEIGHT = 1.55;
const MAX_ENTRIES = 4;
const ENTRY_GAP = 3;

export interface CaptionArea extends Area {
  /** The share of a line's spare width that is to its left. */
  readonly alignment: number;
  /** It is above its member, so spare lines stay at the top. */
  readonly isAbove?: boolean;
}

interface Activity {
  readonly text: string;
  /** True of a healthy cluster in which nothing happens. */
  readonly isSteady?: boolean;
  /** Absent for a quiet text. */
  readonly tone?: 'etcd' | 'fail' | 'ink';
}

/** What the first line of a caption says. */
interface RoleFacts extends Pick<MemberView, 'id' | 'name' | 'status' | 'term'> {
  readonly appearance: MemberAppearance;
  readonly hidesTerm?: boolean;
  /** These replace the role's usual name and color. */
  readonly title?: string | undefined;
  readonly tone?: Tone | undefined;
}

/** All that a caption says, which stays the same for many frames. */
interface CaptionFacts extends RoleFacts, Pick<MemberView, 'commit'> {
  readonly activity: Activity | null;
  readonly hasLogLine: boolean;
  readonly logEnd: MemberView['log'];
}

type CaptionStyle = Pick<RingContext, 'fontSize' | 'texts'>;

/** Fills `box` with as many of the three lines as it has space for. */
export function layoutCaption(context: RingContext, member: MemberView, box: CaptionArea): Mark[] {
  const { fontSize, texts, isPlain, show } = context;
  if (!show.has('details')) return layoutLessonCaption(context, member, box);
  const { id, name, status, term, commit } = member;
  const activity = describeActivity(context, member);
  const logEnd = listShownEntries(context, member).slice(-MAX_ENTRIES);
  const facts: CaptionFacts = {
    id,
    name,
    status,
    term,
    commit,
    appearance: getMemberAppearance(member),
    activity: isPlain && activity.isSteady ? null : activity,
    logEnd,
    hasLogLine: logEnd.length > 0 || !isSparse(context),
  };
  return layoutLines(facts, box, { fontSize, texts });
}

/** A lesson names only what it has introduced. One about copies has no followers yet. */
function layoutLessonCaption(
  { fontSize, texts, show }: RingContext,
  member: MemberView,
  box: CaptionArea,
): Mark[] {
  const { id, name, status, term } = member;
  const isLearner = show.has('voters') && member.membership === 'learner' && status === 'running';
  const appearance = isLearner ? 'learner' : getShownAppearance(member, show);
  if (appearance === 'follower' && (show.has('copies') || member.membership === 'none')) return [];
  const facts = { id, name, status, term, appearance, hidesTerm: !showsTerm(member, show) };
  return layoutRoleCaption(facts, box, { fontSize, texts });
}

/** A caption of one line: the role and the term. */
export function layoutRoleCaption(role: RoleFacts, box: CaptionArea, style: CaptionStyle): Mark[] {
  const facts = { ...role, commit: 0, activity: null, logEnd: [], hasLogLine: false };
  return layoutLines(facts, box, style);
}

const layoutLines = memoizeByValue(
  (facts: CaptionFacts, box: CaptionArea, style: CaptionStyle): Mark[] => {
    const pitch = CAPTION_LINE_HEIGHT * style.fontSize;
    const logLines = facts.hasLogLine ? [layoutLogEnd] : [];
    const lines = [layoutRole, ...logLines, layoutActivity].slice(
      0,
      Math.round(box.height / pitch),
    );
    const used = lines.filter(
      (layoutLine) =>
        !box.isAbove || layoutLine(style, facts, 0, box.width).some(({ width }) => width > 0),
    );
    const top = box.y + (box.isAbove ? box.height - used.length * pitch : 0);
    return used.flatMap((layoutLine, i) => {
      const marks = layoutLine(style, facts, top + (i + 0.5) * pitch, box.width);
      const width = Math.max(0, ...marks.map((mark) => mark.x + mark.width));
      const left = box.x + box.alignment * (box.width - width);
      return assignLayer('members', marks).map((mark) => ({ ...mark, x: left + mark.x }));
    });
  },
);

function layoutRole(
  { fontSize, texts }: CaptionStyle,
  member: CaptionFacts,
  y: number,
  width: number,
): Mark[] {
  const { appearance, title, tone } = member;
  const name =
    appearance === 'stopped' ? texts.off : capitalize(getAppearanceLabel(appearance, texts));
  const role = createLabelMark(
    {
      id: `${member.id} role`,
      text: title ?? name,
      style: appearance === 'follower' && tone === undefined ? 'strong' : 'strong tone',
      tone: tone ?? (member.status === 'running' || appearance === 'learner' ? 'etcd' : 'fail'),
    },
    { x: 0, y },
    fontSize,
    width,
  );
  const x = role.width + 0.45 * fontSize;
  const text = texts.figure.term(member.term);
  if (member.hidesTerm || x + measureText(text, fontSize) > width) return [role];
  return [
    role,
    createLabelMark({ id: `${member.id} term`, text, style: 'quiet' }, { x, y }, fontSize),
  ];
}

function layoutLogEnd(
  { fontSize, texts }: CaptionStyle,
  { id, name, logEnd, commit, status }: CaptionFacts,
  y: number,
  width: number,
): Mark[] {
  const cells = logEnd.map((cell) => {
    const text = isNamedEntry(cell) ? cell.label : String(cell.index);
    return { ...cell, text, width: measureText(text, fontSize, 'mono') + 0.8 * fontSize };
  });
  if (cells.length === 0) return [];
  const title = createLabelMark(
    { id: `${id} log`, text: texts.log, style: 'quiet' },
    { x: 0, y },
    fontSize,
  );
  const indent = title.width + 0.35 * fontSize;
  const measureFirst = (count: number) =>
    indent + sum(cells.slice(0, count), (cell) => cell.width + ENTRY_GAP);
  while (cells.length > 1 && measureFirst(cells.length) > width) cells.shift();
  const height = 1.4 * fontSize;
  const entries = cells.map((cell, i) => {
    const { index, term, label, text } = cell;
    const state = index <= commit ? 'committed' : 'uncommitted';
    const entry = {
      id: `${id}/${index}`,
      text,
      label: `${texts.entry(name, index, term, index <= commit)}${label && `, ${label}`}`,
      state: status === 'stopped' ? 'inactive' : state,
    } as const;
    return createLogEntryMark(
      entry,
      area(measureFirst(i), y - height / 2, cell.width, height),
      fontSize,
    );
  });
  return [title, ...entries];
}

function layoutActivity(
  { fontSize }: CaptionStyle,
  member: CaptionFacts,
  y: number,
  width: number,
): Mark[] {
  if (member.activity === null) return [];
  const { text, tone } = member.activity;
  const fitsBold = measureText(text, fontSize, 'strong') <= width;
  const emphasis = fitsBold ? 'strong tone' : 'tone';
  const item = {
    id: `${member.id} activity`,
    text,
    style: tone ? emphasis : 'quiet',
    tone: tone ?? 'etcd',
  };
  return [createLabelMark(item, { x: 0, y }, fontSize, width)];
}

function describeActivity(context: RingContext, member: MemberView): Activity {
  const { world, texts, remarks } = context;
  const { name, role } = member;
  if (member.obstacle) return { text: texts.status[member.obstacle], tone: 'fail' };
  if (member.membership === 'none') return { text: texts.status.outside };
  if (member.exit !== '') return { text: texts.status.exited };
  if (member.status !== 'running') {
    const isMissed = member.status === 'stopped' && world.members.some(({ lead }) => lead === name);
    return { text: isMissed ? texts.activity.wasLeader : '', tone: 'fail' };
  }
  const remark = remarks?.[name];
  if (remark) return { text: texts.remarks[remark], tone: 'fail' };
  if (role === 'candidate' || role === 'precandidate') {
    // It has voted for itself, though that ballot appears only once it is on disk.
    const votes = 1 + member.ballots.filter(({ from, granted }) => granted && from !== name).length;
    const text = texts.activity.votes(votes, world.quorum.needed);
    return { text, tone: world.quorum.reach[name]?.isMajority ? 'etcd' : 'fail' };
  }
  if (member.slowDisk !== null) return { text: texts.slowDisk(formatWholeMillis(member.slowDisk)) };
  const replication = findShownReplication(context);
  if (!isSparse(context) && replication?.reached.includes(name))
    return replication.confirmed.includes(name)
      ? { text: texts.activity.confirmed(replication.index), tone: 'etcd' }
      : { text: texts.activity.unconfirmed(replication.index) };
  return role === 'leader' ? describeLeader(context, member) : describeFollower(context, member);
}

function describeLeader(context: RingContext, member: MemberView): Activity {
  const { world, now } = context;
  const { activity } = context.texts;
  const pending = listShownEntries(context, member).findLast(({ index }) => index > member.commit);
  if (pending && !world.quorum.reach[member.name]?.isMajority) {
    const entry = isNamedEntry(pending) ? pending.label : `${pending.index}`;
    return { text: activity.cannotCommit(entry), tone: 'fail' };
  }
  const stepDownAt = findStepDown(world, member);
  if (stepDownAt === null) return { text: activity.committed(member.commit), isSteady: true };
  return { text: activity.stepsDown(formatSeconds(stepDownAt - now)), tone: 'fail' };
}

function describeFollower(
  { world, texts: { activity }, now }: RingContext,
  { name, lead, vote, timer }: MemberView,
): Activity {
  if (lead === null)
    return {
      text:
        vote === null || vote === name
          ? activity.noLeader
          : activity.voted(getShownName(world, vote)),
    };
  const leader = world.members.find((member) => member.name === lead);
  const leaderName = getShownName(world, lead);
  const isHeard =
    leader?.status === 'running' &&
    leader.role === 'leader' &&
    !world.network?.cuts.some(({ from, to }) => from === lead && to === name);
  if (isHeard && world.quorum.reach[lead]?.isMajority)
    return { text: activity.follows(leaderName), isSteady: true };
  if (isHeard) return { text: activity.stillFollows(leaderName) };
  if (timer === null) return { text: activity.waitsFor(leaderName) };
  return { text: activity.timesOut(formatSeconds(timer.dueAt - now)), tone: 'ink' };
}

function formatSeconds(micros: number): string {
  return (Math.max(0, micros) / 1e6).toFixed(1);
}

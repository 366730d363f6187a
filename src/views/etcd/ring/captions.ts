/** A member's caption on the stage: its role and term, the end of its log, and what it is doing. */

import type { MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import { memoizeByValue } from '../../../viz/equality';
import { createLabelMark } from '../../../viz/kit/label';
import { assignLayer, type Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { getMemberAppearance } from '../memberDescription';
import type { RaftTexts } from '../raftTexts';
import { findStepDown, formatWholeMillis, getShownName } from '../raftWorld';
import {
  type CaptionArea,
  type CaptionStyle,
  type Cell,
  layoutLogEnd,
  layoutRole,
  type RoleFacts,
  stackLines,
} from './captionLines';
import { isSparse, type RingContext } from './ringContext';
import { findShownReplication, isNamedEntry, listShownEntries } from './routineEntries';

const MAX_ENTRIES = 4;

interface Activity {
  readonly text: string;
  /** True of a healthy cluster in which nothing happens. */
  readonly isSteady?: boolean;
  /** Absent for a quiet text. */
  readonly tone?: 'etcd' | 'fail' | 'ink';
}

/** All that a caption says, which stays the same for many frames. */
interface CaptionFacts extends RoleFacts, Pick<MemberView, 'name' | 'commit'> {
  readonly activity: Activity | null;
  readonly hasLogLine: boolean;
  readonly logEnd: MemberView['log'];
}

/** Fills `box` with as many of the three lines as it has space for. */
export function layoutCaption(context: RingContext, member: MemberView, box: CaptionArea): Mark[] {
  const { fontSize, texts, isPlain } = context;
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
  return layoutLines(facts, box, { fontSize, texts, width: box.width });
}

const layoutLines = memoizeByValue(
  (facts: CaptionFacts, box: CaptionArea, style: CaptionStyle): Mark[] => {
    const lines = [
      layoutRole(facts, style),
      ...(facts.hasLogLine ? [layoutLogEnd(facts.id, listCells(facts, style.texts), style)] : []),
      layoutActivity(facts, style),
    ];
    return assignLayer('members', stackLines(lines, box, style.fontSize));
  },
);

function listCells({ id, name, logEnd, commit, status }: CaptionFacts, texts: RaftTexts): Cell[] {
  return logEnd.map((cell) => {
    const { index, term, label } = cell;
    const state = index <= commit ? 'committed' : 'uncommitted';
    return {
      id: `${id}/${index}`,
      text: isNamedEntry(cell) ? label : String(index),
      label: `${texts.entry(name, index, term, index <= commit)}${label && `, ${label}`}`,
      state: status === 'stopped' ? 'inactive' : state,
    };
  });
}

function layoutActivity(member: CaptionFacts, { fontSize, width }: CaptionStyle): Mark[] {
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
  return [createLabelMark(item, { x: 0, y: 0 }, fontSize, width)];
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

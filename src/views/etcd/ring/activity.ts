/** What a member of the live ring is doing, in a few words. */

import type { MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import { findStepDown, formatWholeMillis, getShownName } from '../raftWorld';
import type { Activity } from './captionLines';
import { isSparse, type RingContext } from './ringContext';
import { findShownReplication, isNamedEntry, listShownEntries } from './routineEntries';

interface MemberActivity extends Activity {
  /** True of a healthy cluster in which nothing happens. */
  readonly isSteady?: boolean;
}

export function describeActivity(context: RingContext, member: MemberView): MemberActivity {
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

function describeLeader(context: RingContext, member: MemberView): MemberActivity {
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
): MemberActivity {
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

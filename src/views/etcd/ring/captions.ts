/** The stage's caption of a member: its role and term, the end of its log, and what it is doing. */

import { capitalize } from '../../../i18n/capitalize';
import { getQuorumSize } from '../../../sim/etcd/raft/commit';
import type { MemberView } from '../../../sim/etcd/viewTypes';
import { type Area, area } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createLogEntryMark, measureLogEntry } from '../../../viz/kit/member';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { getAppearanceLabel, getMemberAppearance } from '../memberDescription';
import {
  countActiveVoters,
  findPartitionSide,
  findReplication,
  formatWholeMillis,
} from '../raftWorld';
import { findFailingCheck } from './members';
import type { RingContext } from './ringContext';

/** In font sizes. */
export const CAPTION_LINE_HEIGHT = 1.75;

/** Fills `box` with as many of the three lines as it has space for. */
export function layoutCaption(context: RingContext, member: MemberView, box: Area): Mark[] {
  const { fontSize, texts } = context;
  const { id, name, commit } = member;
  const pitch = CAPTION_LINE_HEIGHT * fontSize;
  const appearance = getMemberAppearance(member);
  const word = getAppearanceLabel(appearance, texts);
  const isActing = appearance === 'leader' || appearance.endsWith('candidate');
  const role = createLabelMark(
    {
      id: `${id} role`,
      text: capitalize(word),
      style: isActing ? 'strong tone' : 'strong',
      tone: 'etcd',
    },
    { x: box.x, y: box.y + pitch / 2 },
    fontSize > 12 ? 1.1 * fontSize : fontSize,
    box.width,
  );
  const termX = role.width + 0.45 * fontSize;
  const term = [texts.figure.term(member.term), `T${member.term}`].find(
    (text) => termX + measureText(text, fontSize) <= box.width,
  );
  const createText = (key: string, text: string, x: number, line: number) =>
    createLabelMark(
      {
        id: `${id} ${key}`,
        text,
        style: text.startsWith('✓') ? 'strong tone' : 'quiet',
        tone: 'etcd',
      },
      { x: box.x + x, y: box.y + (line + 0.5) * pitch },
      fontSize,
      box.width - x,
    );
  const cell = measureLogEntry(String(member.last), fontSize);
  const count = Math.max(1, Math.min(3, Math.floor(box.width / (cell.width + 2))));
  const width = Math.max(cell.width, Math.min(3.1 * fontSize, box.width / count - 2));
  const entries = member.log.slice(-count).map(({ index, term, label }, i) => {
    const state = index <= commit ? 'committed' : 'uncommitted';
    const entry = {
      id: `${id}/${index}`,
      text: String(index),
      label: `${texts.entry(name, index, term, index <= commit)}${label && `, ${label}`}`,
      state: member.status === 'stopped' ? 'inactive' : state,
    } as const;
    return createLogEntryMark(
      entry,
      area(box.x + i * (width + 2), box.y + pitch, width, cell.height),
      fontSize,
    );
  });
  const lines = [
    [role, createText('term', term ?? '', termX, 0)],
    entries,
    [createText('activity', describeActivity(context, member), 0, 2)],
  ];
  return lines.slice(0, Math.round(box.height / pitch)).flat();
}

function describeActivity({ world, texts, now }: RingContext, member: MemberView): string {
  const { activity } = texts;
  const { role, lead, vote } = member;
  if (member.membership === 'none') return texts.status.outside;
  if (member.status !== 'running') return member.exit === '' ? '' : texts.status.exited;
  const needed = getQuorumSize(
    world.members.filter(({ membership }) => membership === 'voter').length,
  );
  if (role === 'candidate' || role === 'precandidate')
    return activity.votes(member.ballots.filter(({ granted }) => granted).length, needed);
  if (member.slowDisk !== null) return texts.slowDisk(formatWholeMillis(member.slowDisk));
  const replication = findReplication(world);
  if (replication?.reached.includes(member.name))
    return activity[replication.confirmed.includes(member.name) ? 'confirmed' : 'unconfirmed'](
      replication.index,
    );
  const peers =
    findPartitionSide(world, member.name)?.members ?? world.members.map(({ name }) => name);
  const hasQuorum = countActiveVoters(world.members, peers) >= needed;
  if (role === 'leader') {
    const pending = member.log.findLast(({ index }) => index > member.commit);
    if (pending && !hasQuorum)
      return activity.cannotCommit(
        /^.{1,5}$/.test(pending.label) ? pending.label : `${pending.index}`,
      );
    const check = findFailingCheck(member, now);
    if (check !== null && !hasQuorum)
      return activity.stepsDown(((check.dueAt - now) / 1e6).toFixed(1));
    return activity.committed(member.commit);
  }
  if (lead === null)
    return vote === null || vote === member.name ? activity.noLeader : activity.voted(vote);
  const isLeaderUp = world.members.some(
    ({ name, status }) => name === lead && status === 'running',
  );
  if (!isLeaderUp || !peers.includes(lead)) return activity.waitsFor(lead);
  return hasQuorum ? activity.follows(lead) : activity.stillFollows(lead);
}

/**
 * Draws the levels in which the student plays an etcd member: the members as cylinders, their data,
 * and the clients. `stage` has the positions (raftStage.ts), and `scene` the state (raftScene.ts).
 */

import { capitalize } from '../../../i18n/capitalize';
import type { PictureRequest } from '../../../scenario/levels/roles/member';
import { area, getRoutePosition } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createMemberMark, measureLogEntry } from '../../../viz/kit/member';
import { createMessageMark } from '../../../viz/kit/message';
import type { Mark, Tone } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { layoutStoreUsers } from '../storeUsers';
import { createEntryCell, layoutLogs } from './raftLogs';
import { findLastWrite, isHarmed, type SceneMember } from './raftScene';
import type { RaftStage } from './raftStage';
import { layoutWireMessages, layoutWires } from './raftWires';

const GAP = 6;
/** Half the width of the group of person icons. */
const USERS_HALF_WIDTH = 34;
const RESULT_TONES: Record<PictureRequest['result'], Tone> = {
  ok: 'ok',
  waiting: 'muted',
  unanswered: 'fail',
  lost: 'fail',
  stale: 'fail',
};

export function layoutRaftStage(stage: RaftStage, isStudents: boolean): Mark[] {
  const { scene, shownData } = stage;
  const fixedMarks = [
    ...scene.members.flatMap((member) => [
      createCylinder(stage, member),
      ...(member.name === scene.you
        ? layoutOwnCaption(stage, member, isStudents)
        : layoutPeerCaption(stage, member)),
    ]),
    ...layoutTally(stage),
    ...layoutUsers(stage),
    ...(shownData === 'logs' ? layoutLogs(stage) : []),
  ];
  return [...layoutWires(stage), ...fixedMarks, ...layoutWireMessages(stage, fixedMarks)];
}

function createCylinder(stage: RaftStage, { name, role, term }: SceneMember): Mark {
  const { scene, texts, size, fontSize } = stage;
  const { x, y } = stage.getPlace(name);
  const look =
    role === 'unknown'
      ? ({ role: 'follower', tone: 'muted', note: '?', label: texts.peerLabel(name) } as const)
      : ({
          role,
          tone: scene.rivals.includes(name) ? 'fail' : 'etcd',
          note: role === 'down' ? '' : texts.term(term),
          label: texts.memberLabel(name, texts.roles[role], term),
        } as const);
  return createMemberMark(
    { id: `member/${name}`, name, badge: role === 'down' ? 'low' : 'none', ...look },
    area(x - size / 2, y - size / 2, size, size),
    fontSize,
  );
}

/** The cell with a member's latest write, not yet placed. */
function createValueCell(stage: RaftStage, member: SceneMember): Mark | null {
  if (stage.shownData !== 'values') return null;
  const { scene, fontSize } = stage;
  const entry = findLastWrite(member.log);
  if (entry === undefined && scene.isVeiled) return null;
  const text = entry?.write ?? stage.texts.empty;
  const cell = { id: `value/${member.name}`, member, entry, text };
  return createEntryCell(stage, cell, measureLogEntry(text, fontSize), fontSize);
}

function layoutOwnCaption(stage: RaftStage, member: SceneMember, isStudents: boolean): Mark[] {
  const { texts, own, size, fontSize } = stage;
  const text = `${isStudents ? texts.you : 'etcd'}: ${texts.roles[member.role]}`;
  const caption = createLabelMark(
    { id: 'you', label: texts.youLabel, text, style: 'middle strong' },
    { x: own.x, y: own.y + size / 2 + fontSize },
    fontSize,
  );
  const cell = createValueCell(stage, member);
  if (cell === null) return [caption];
  return [caption, { ...cell, x: own.x - size / 2 - GAP - cell.width, y: own.y - cell.height / 2 }];
}

/** One line above a peer: its role if that stands out, and its latest write. */
function layoutPeerCaption(stage: RaftStage, member: SceneMember): Mark[] {
  const { scene, texts, size, fontSize } = stage;
  const { name, role } = member;
  const cell = createValueCell(stage, member);
  const isNamed = role === 'leader' || (cell === null && (role === 'candidate' || role === 'down'));
  const text = isNamed ? capitalize(texts.roles[role]) : '';
  const textWidth = measureText(text, fontSize, 'strong') + (isNamed && cell ? GAP : 0);
  const place = stage.getPlace(name);
  const x = place.x - (textWidth + (cell?.width ?? 0)) / 2;
  const y = place.y - size / 2 - 1.1 * fontSize;
  const tone = scene.rivals.includes(name) || role === 'down' ? 'fail' : 'etcd';
  const item = { id: `role/${name}`, text, style: 'strong tone', tone } as const;
  // The background keeps a wire from striking out the role.
  const label: Mark = { ...createLabelMark(item, { x, y }, fontSize), body: { fill: 'panel' } };
  return [
    ...(isNamed ? [label] : []),
    ...(cell ? [{ ...cell, x: x + textWidth, y: y - cell.height / 2 }] : []),
  ];
}

/** While the leader waits for its followers, a clock replaces the button for the student's move. */
export function layoutWaiting({ scene, texts, top, fontSize }: RaftStage): Mark[] {
  if (!scene.isVeiled || !scene.round || scene.requests.at(-1)?.result !== 'waiting') return [];
  const item = { id: 'waiting', text: texts.results.waiting, style: 'middle quiet' };
  return [createLabelMark({ ...item, icon: 'clock' }, top, fontSize)];
}

/** How many members have stored the write, or have confirmed the leader. */
function layoutTally({ scene, texts, own, size, fontSize }: RaftStage): Mark[] {
  const { round, members } = scene;
  if (round === null) return [];
  const text = texts.tally[round.kind](round.acks.length, members.length);
  const item = { id: 'tally', label: texts.tallyLabel, text, style: 'right strong tone' };
  const at = { x: own.x - size, y: own.y + size / 2 + fontSize };
  return [createLabelMark({ ...item, tone: 'etcd' }, at, fontSize)];
}

/** Draws the users with the first lost write or stale read, or else with their latest request. */
function layoutUsers(stage: RaftStage): Mark[] {
  const { scene, texts, own, users, size, fontSize } = stage;
  const request = scene.requests.find(isHarmed) ?? scene.requests.at(-1);
  const route = [users.x - USERS_HALF_WIDTH, own.x + size / 2].map((x) => ({ x, y: own.y }));
  const state = request?.member === scene.you ? 'healthy' : 'unused';
  const label = request ? texts.sentTo(request.command, request.member) : texts.usersLabel;
  // A read that no majority has confirmed is rightly left unanswered.
  const hasMajority = 2 * (scene.round?.acks.length ?? 0) > scene.members.length;
  const isWithheld = request?.op === 'get' && request.result === 'unanswered' && !hasMajority;
  const tone = isWithheld ? 'muted' : RESULT_TONES[request?.result ?? 'waiting'];
  const lines = request ? [`${texts.users}:`, texts.results[request.result]] : [texts.users];
  const marks = [
    createLinkMark({ id: 'link/users', route, state }),
    ...layoutStoreUsers({ id: 'users', label, lines, tone, count: 3 }, users, fontSize),
  ];
  if (request === undefined) return marks;

  const { op, command, pair, result, member } = request;
  const above = { x: users.x, y: users.y - 2.5 * fontSize };
  if (result === 'waiting' || result === 'unanswered') {
    const kind = result === 'waiting' ? 'request' : 'rejected';
    const question = createMessageMark(
      { id: `request/${command}`, label, text: op === 'put' ? pair : command, kind, tone: 'ink' },
      member === scene.you && result === 'waiting'
        ? getRoutePosition(route, 0.45)
        : { ...above, direction: { x: -1, y: 0 } },
      fontSize,
    );
    return [...marks, { ...question, origin: users }];
  }
  const text = op === 'put' ? `${pair} OK` : pair;
  const answer = createMessageMark(
    { id: `result/${command}`, label, text, kind: 'response', tone },
    { ...above, direction: { x: 0, y: 1 } },
    fontSize,
  );
  return [...marks, { ...answer, origin: stage.getPlace(member) }];
}

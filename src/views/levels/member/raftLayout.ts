/**
 * Draws the levels in which the student plays an etcd member, with the parts of etcd's ring. `stage`
 * has the positions (raftStage.ts), and `scene` what may be shown (raftScene.ts).
 */

import { area, getCenter } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { measureLogEntry } from '../../../viz/kit/member';
import type { Mark } from '../../../viz/marks';
import { CAPTION_LINE_HEIGHT, type CaptionArea, layoutRoleCaption } from '../../etcd/ring/captions';
import { createTerminal } from '../../etcd/ring/clients';
import { placeEntryRows } from '../../etcd/ring/entries';
import { createDial, createRingMember } from '../../etcd/ring/members';
import { createEntryCell, describeSceneMember, layoutLogs } from './raftLogs';
import { findLastWrite, isHarmed } from './raftScene';
import type { RaftStage, StagedMember } from './raftStage';
import { layoutWireMessages, layoutWires } from './raftWires';

export const CLIENTS_KEY = 'clients';
const GAP = 6;

export function layoutRaftStage(stage: RaftStage, isStudents: boolean): Mark[] {
  const { scene, shownData, members, getPlace } = stage;
  const terminal = createClients(stage);
  const fixedMarks = [
    ...members.flatMap((member) => layoutMember(stage, member, isStudents)),
    terminal,
    ...(shownData === 'logs' ? layoutLogs(stage) : []),
  ];
  const clientLink = createLinkMark({
    id: `link/${CLIENTS_KEY}`,
    route: [getCenter(terminal), getPlace(scene.you)],
    state: findShownRequest(stage)?.member === scene.you ? 'healthy' : 'unused',
  });
  return [
    ...layoutWires(stage),
    clientLink,
    ...fixedMarks,
    ...layoutWireMessages(stage, fixedMarks),
  ];
}

function layoutMember(stage: RaftStage, member: StagedMember, isStudents: boolean): Mark[] {
  const { scene, texts, ringTexts, fontSize, hasCaptions } = stage;
  const { name, role, term } = member;
  const isOwn = name === scene.you;
  const item = { id: `member/${name}`, name, ...describeSceneMember(stage, member) };
  const note = role === 'unknown' ? '?' : role === 'down' ? '' : ringTexts.figure.term(term);
  const dial = hasCaptions ? createDial(stage, isOwn) : [];
  const cylinder = createRingMember(stage, { ...item, note }, member, dial);
  const box = isOwn ? placeOwnCaption(stage, member) : member.caption;
  const ownTitle = `${isStudents ? texts.you : 'etcd'}: ${texts.roles[role]}`;
  const facts = {
    ...{ id: `role/${name}`, name, term, appearance: item.appearance, tone: item.tone },
    status: role === 'down' ? 'stopped' : 'running',
    title: isOwn ? ownTitle : role === 'unknown' ? texts.roles.unknown : undefined,
    hidesTerm: !hasCaptions || role === 'unknown' || role === 'down',
  } as const;
  const caption = box ? layoutRoleCaption(facts, box, { fontSize, texts: ringTexts }) : [];
  const value = layoutValue(stage, member);
  const tally = isOwn && box ? layoutTally(stage, box, hasCaptions ? value[0] : undefined) : [];
  return [cylinder, ...caption, ...value, ...tally];
}

/** The played member has a caption even in a narrow ring, and it may reach the ring's edge. */
function placeOwnCaption({ bounds, size, fontSize }: RaftStage, own: StagedMember): CaptionArea {
  const height = CAPTION_LINE_HEIGHT * fontSize;
  const { x, y } = own.caption ?? { x: own.x + size / 2 + 2 * GAP, y: own.y - size / 2 };
  return { ...area(x, y, bounds.width - x, height), alignment: 0 };
}

/** The member's latest write. */
function layoutValue(stage: RaftStage, member: StagedMember): Mark[] {
  const { scene, shownData, texts, fontSize } = stage;
  const entry = findLastWrite(member.log);
  if (shownData !== 'values' || (entry === undefined && scene.isVeiled)) return [];
  const text = entry?.write ?? texts.empty;
  const { width, height } = measureLogEntry(text, fontSize);
  const { getLeft, getY } = placeEntryRows(
    stage,
    member,
    member.caption,
    member.name === scene.you,
  );
  const cell = { id: `value/${member.name}`, member, entry, text };
  return [createEntryCell(stage, cell, area(getLeft(width), getY(0), width, height), fontSize)];
}

/** How many members have stored the write, or have confirmed the leader. */
function layoutTally(stage: RaftStage, caption: CaptionArea, value: Mark | undefined): Mark[] {
  const { scene, texts, fontSize } = stage;
  if (scene.round === null) return [];
  const text = texts.tally[scene.round.kind](scene.round.acks.length, scene.members.length);
  const item = { id: 'tally', label: texts.tallyLabel, text, style: 'strong tone' };
  const at = value
    ? { x: value.x + value.width + GAP, y: getCenter(value).y }
    : { x: caption.x, y: caption.y + 1.5 * caption.height };
  return [createLabelMark({ ...item, tone: 'etcd' }, at, fontSize)];
}

/** The first lost write or stale read, or else the latest request. */
function findShownRequest({ scene: { requests } }: RaftStage) {
  return requests.find(isHarmed) ?? requests.at(-1);
}

/** The clients' terminal is red after a result that they cannot accept. */
function createClients(stage: RaftStage): Mark {
  const { scene, texts, fontSize } = stage;
  const request = findShownRequest(stage);
  const item = { id: CLIENTS_KEY, name: texts.clients, label: texts.clientsLabel };
  const corner = { x: 0, y: 2 };
  if (request === undefined) return createTerminal(item, corner, fontSize);
  const { op, command, pair, result, member } = request;
  // A read that no majority has confirmed is rightly left unanswered.
  const hasMajority = 2 * (scene.round?.acks.length ?? 0) > scene.members.length;
  const hasFailed = isHarmed(request) || (result === 'unanswered' && (op === 'put' || hasMajority));
  const output = [command, texts.results[result](op === 'put' ? 'OK' : pair)];
  const label = texts.sentTo(command, member);
  const tone = hasFailed ? 'fail' : 'ink';
  return createTerminal({ ...item, label, output, tone }, corner, fontSize);
}

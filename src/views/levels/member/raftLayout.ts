/**
 * Draws the levels in which the student plays an etcd member, with the parts of etcd's ring. `stage`
 * has the positions (raftStage.ts), and `scene` what may be shown (raftScene.ts).
 */

import { getCenter } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import type { Mark } from '../../../viz/marks';
import {
  CAPTION_LINE_HEIGHT,
  type CaptionArea,
  type CaptionStyle,
  layoutLogEnd,
  layoutRole,
  stackLines,
} from '../../etcd/ring/captionLines';
import { createTerminal } from '../../etcd/ring/clients';
import { createDial, createRingMember } from '../../etcd/ring/members';
import { describeEntry, describeSceneMember, layoutLogs } from './raftLogs';
import { findLastWrite, isHarmed } from './raftScene';
import type { RaftStage, StagedMember } from './raftStage';
import { layoutWireMessages, layoutWires } from './raftWires';

export const CLIENTS_KEY = 'clients';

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
  const { scene, texts, ringTexts, fontSize } = stage;
  const { name, role, term } = member;
  const isOwn = name === scene.you;
  const item = { id: `member/${name}`, name, ...describeSceneMember(stage, member) };
  const cylinder = createRingMember(stage, item, member, createDial(stage, isOwn));
  const box = isOwn ? widenOwnCaption(stage, member.caption) : member.caption;
  const ownTitle = `${isStudents ? texts.you : 'etcd'}: ${texts.roles[role]}`;
  const facts = {
    ...{ id: `role/${name}`, term, appearance: item.appearance, tone: item.tone },
    status: role === 'down' ? 'stopped' : 'running',
    title: isOwn ? ownTitle : role === 'unknown' ? texts.roles.unknown : undefined,
    hidesTerm: role === 'unknown' || role === 'down',
  } as const;
  const style = { fontSize, texts: ringTexts, width: box.width };
  const lines = [
    layoutRole(facts, style),
    layoutLastWrite(stage, member, style),
    isOwn ? layoutTally(stage) : [],
  ].filter((line) => line.length > 0);
  return [cylinder, ...stackLines(lines, box, fontSize)];
}

/** The played member's caption may reach the ring's edge, and has a line more for the tally. */
function widenOwnCaption({ bounds, fontSize, reach }: RaftStage, box: CaptionArea): CaptionArea {
  // A level has no handles on its members that the caption would have to clear.
  const x = bounds.width / 2 + reach + fontSize / 2;
  return {
    ...box,
    x,
    width: bounds.width - x,
    height: box.height + CAPTION_LINE_HEIGHT * fontSize,
  };
}

function layoutLastWrite(stage: RaftStage, member: StagedMember, style: CaptionStyle): Mark[] {
  const { scene, shownData, texts } = stage;
  const entry = findLastWrite(member.log);
  if (shownData !== 'values' || (entry === undefined && scene.isVeiled)) return [];
  const text = entry?.write ?? texts.empty;
  const cell = describeEntry(stage, { id: `value/${member.name}`, member, entry, text });
  return layoutLogEnd(member.name, [cell], style);
}

/** How many members have stored the write, or have confirmed the leader. */
function layoutTally({ scene, texts, fontSize }: RaftStage): Mark[] {
  if (scene.round === null) return [];
  const text = texts.tally[scene.round.kind](scene.round.acks.length, scene.members.length);
  const item = { id: 'tally', label: texts.tallyLabel, text, style: 'strong tone' };
  return [createLabelMark({ ...item, tone: 'etcd' }, { x: 0, y: 0 }, fontSize)];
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

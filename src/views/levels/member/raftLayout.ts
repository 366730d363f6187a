/**
 * Draws the levels in which the student plays an etcd member, with the parts of etcd's ring. `stage`
 * has the positions (raftStage.ts), and `scene` what may be shown (raftScene.ts).
 */

import { getCenter } from '../../../viz/geometry';
import { createLinkMark } from '../../../viz/kit/link';
import type { Mark } from '../../../viz/marks';
import {
  type Activity,
  CAPTION_LINE_HEIGHT,
  type Caption,
  type CaptionArea,
  coverWires,
  layoutCaption,
} from '../../etcd/ring/captionLines';
import { createTerminal, sampleLine } from '../../etcd/ring/clients';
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
    ...layoutWires(stage, fixedMarks),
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
  const write = stage.shownData === 'values' ? findLastWrite(member.log) : undefined;
  const caption: Caption = {
    id: `role/${name}`,
    role: {
      appearance: item.appearance,
      tone: item.tone,
      title: isOwn ? ownTitle : role === 'unknown' ? texts.roles.unknown : undefined,
      term: role === 'unknown' || role === 'down' ? null : term,
    },
    log: write ? [{ ...describeEntry(stage, member, write), id: `value/${name}` }] : [],
    activity: describeActivity(stage, member),
  };
  const wires = stage.members.flatMap((other) => sampleLine(member, other));
  const words = layoutCaption(caption, box, { fontSize, texts: ringTexts });
  return [cylinder, ...coverWires(words, wires)];
}

/** The played member's caption may reach the ring's edge, and has a line more for the tally. */
function widenOwnCaption({ bounds, fontSize, reach }: RaftStage, box: CaptionArea): CaptionArea {
  // A level has no handles on its members that the caption would have to clear.
  const x = bounds.width / 2 + reach + fontSize / 2;
  return {
    ...box,
    x,
    y: Math.max(0, box.y - fontSize / 2),
    width: bounds.width - x,
    height: box.height + CAPTION_LINE_HEIGHT * fontSize,
  };
}

/** The played leader counts the members that have stored its write, or have confirmed it. */
function describeActivity(
  { scene, shownData, texts }: RaftStage,
  { name, log }: StagedMember,
): Activity | null {
  const { round, you, members, isVeiled } = scene;
  if (name === you && round !== null) {
    const text = texts.tally[round.kind](round.acks.length, members.length);
    return { text, label: texts.tallyLabel, tone: 'etcd' };
  }
  const lacksWrite = shownData === 'values' && !isVeiled && findLastWrite(log) === undefined;
  return lacksWrite ? { text: texts.empty, label: texts.emptyLabel(name) } : null;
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

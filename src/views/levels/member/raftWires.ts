/**
 * Draws the network links (wires) and the latest Raft message on each, in the levels in which the
 * student plays an etcd member (`scene.you`).
 */

import type { PictureMessage } from '../../../scenario/levels/roles/memberMessages';
import { areasOverlap, getRoutePosition } from '../../../viz/geometry';
import { createLinkMark } from '../../../viz/kit/link';
import { createMessageMark, type MessageItem } from '../../../viz/kit/message';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { layoutBorders } from '../../etcd/ring/partition';
import type { RaftScene } from './raftScene';
import type { RaftStage } from './raftStage';

/** Places on a wire of the played member, as fractions of the way to the peer. */
const WIRE = { lostMessage: 0.24, message: 0.56, cut: 0.62 };
const MESSAGE_KINDS: Record<PictureMessage['kind'], MessageItem['kind']> = {
  requestVote: 'request',
  leads: 'request',
  handOver: 'request',
  append: 'request',
  ask: 'request',
  reject: 'rejected',
  grant: 'response',
  stored: 'response',
  confirm: 'response',
};

function isCut({ cuts }: RaftScene, a: string, b: string): boolean {
  return a !== b && cuts.some((ends) => ends.includes(a) && ends.includes(b));
}

/** Among many peers, a cut wire is left out, so that the sides of a partition stand apart. */
export function layoutWires(stage: RaftStage): Mark[] {
  const { scene, texts, getPlace } = stage;
  const { you, isVeiled, round } = scene;
  const members = scene.members.toSorted((a, b) => Number(b.name === you) - Number(a.name === you));
  const partition = layoutPartition(
    stage,
    members.map(({ name }) => name),
  );
  const wires = members.flatMap((a, i) =>
    members.slice(i + 1).flatMap((b): Mark | [] => {
      const isOwn = a.name === you;
      const isBroken = isCut(scene, a.name, b.name);
      const isUnused = a.role === 'down' || b.role === 'down';
      if (!isOwn && (isVeiled || (members.length > 3 && (isBroken || isUnused)))) return [];
      const link = { id: `link/${a.name}/${b.name}`, route: [getPlace(a.name), getPlace(b.name)] };
      if (isBroken) {
        const label = texts.cutLabel(a.name, b.name);
        if (partition.length > 0) return createLinkMark({ ...link, label });
        return createLinkMark({ ...link, state: 'cut', label, cutAt: isOwn ? WIRE.cut : 0.5 });
      }
      if (isUnused) return createLinkMark({ ...link, state: 'unused' });
      const hasAcked = isOwn && round?.acks.includes(b.name);
      return createLinkMark({ ...link, tone: hasAcked ? 'etcd' : undefined });
    }),
  );
  return [...wires, ...partition];
}

/** Draws a partition as one red line, if a single line can cross exactly the cut links. */
function layoutPartition({ scene, fontSize, getPlace }: RaftStage, names: string[]): Mark[] {
  const areApart = (a: string, b: string) =>
    isCut(scene, scene.you, a) !== isCut(scene, scene.you, b);
  if (names.some((a) => names.some((b) => isCut(scene, a, b) !== areApart(a, b)))) return [];
  const [first, second, third] = names.flatMap((name, i) => {
    const neighbor = names.at(i - 1) ?? name;
    const wire = [getPlace(name), getPlace(neighbor)];
    return areApart(name, neighbor) ? getRoutePosition(wire, 0.5) : [];
  });
  if (!first || !second || third) return [];
  return layoutBorders([[first, first, second, second]], '', fontSize).slice(0, 1);
}

/** Draws the latest message on each link, without its text if that would cover another shape. */
export function layoutWireMessages(stage: RaftStage, obstacles: readonly Mark[]): Mark[] {
  const { you, round, requests, messages, members } = stage.scene;
  const acks = (round?.acks ?? [])
    .filter((name) => name !== you)
    .map((from): PictureMessage => {
      return { from, to: you, kind: round?.kind === 'read' ? 'confirm' : 'stored', term: 0 };
    });
  const hasGivenUp = round !== null && requests.at(-1)?.result === 'unanswered';
  const isDown = members.some(({ name, role }) => name === you && role === 'down');
  const current = messages.filter(({ from, kind }) => {
    if (from !== you) return true;
    return !hasGivenUp && !isDown && (kind !== 'ask' || round !== null);
  });
  const byWire = new Map(
    [...current, ...acks].map((message) => [[message.from, message.to].sort().join(), message]),
  );
  const marks = hasGivenUp ? layoutNoResponseTags(stage) : [];
  for (const wire of [...byWire.keys()].sort()) {
    const mark = listMessageCandidates(stage, byWire.get(wire) as PictureMessage).find(
      (look) => ![...obstacles, ...marks].some((other) => areasOverlap(other, look)),
    );
    if (mark) marks.push(mark);
  }
  return marks;
}

/** The ways to draw a message, the best first. */
function listMessageCandidates(stage: RaftStage, message: PictureMessage): Mark[] {
  const { scene, texts, fontSize, getPlace } = stage;
  const { from, to, kind } = message;
  const words = kind === 'append' ? (message.write ?? '') : texts.messages[kind];
  const isLost = MESSAGE_KINDS[kind] === 'request' && from === scene.you && isCut(scene, from, to);
  const outward = isLost ? WIRE.lostMessage : WIRE.message;
  const fraction = to === scene.you ? 1 - outward : outward;
  const item = {
    id: toMessageKey(message),
    label: texts.messageLabel(from, to, words),
    kind: MESSAGE_KINDS[kind],
    tone: kind === 'grant' && scene.rivals.includes(to) ? 'fail' : 'etcd',
  } as const;
  const origin = getPlace(from);
  return (isLost ? [''] : [words, '']).flatMap((text) =>
    [fraction, 0.5].map((share) => {
      const place = getRoutePosition([origin, getPlace(to)], share);
      return { ...createMessageMark({ ...item, text }, place, fontSize), origin };
    }),
  );
}

export function toMessageKey({ from, to, kind, term }: PictureMessage): string {
  return `message/${from}/${to}/${kind}/${term}`;
}

/** Marks each peer that never responded, unless a cut wire already says why. */
function layoutNoResponseTags({ scene, texts, own, fontSize, getPlace }: RaftStage): Mark[] {
  return scene.members
    .filter(({ name }) => !scene.round?.acks.includes(name) && !isCut(scene, scene.you, name))
    .map(({ name }) => {
      const tag = { id: `silence/${name}`, label: texts.silenceLabel(name), text: texts.silence };
      const { width, height } = measureTag(tag, fontSize);
      const { x, y } = getRoutePosition([own, getPlace(name)], WIRE.message);
      const at = { x: x - width / 2, y: y - height / 2 };
      return createTagMark({ ...tag, tone: 'fail' }, at, fontSize);
    });
}

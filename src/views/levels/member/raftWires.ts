/**
 * Draws the network links (wires) and the latest Raft message on each, in the levels in which the
 * student plays an etcd member (`scene.you`).
 */

import type { PictureMessage } from '../../../scenario/levels/roles/memberMessages';
import { createMessageMark, type MessageItem } from '../../../viz/kit/message';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import type { Connectivity } from '../../etcd/raftWorld';
import { createFreeSpace, type FreeSpace } from '../../etcd/ring/freeSpace';
import { layoutLinks } from '../../etcd/ring/links';
import { createDroppedMark, listRestingPlaces } from '../../etcd/ring/messages';
import { findBorders, layoutBorders } from '../../etcd/ring/partition';
import { centerArea } from '../../hosts/ringGeometry';
import type { RaftScene } from './raftScene';
import type { RaftStage } from './raftStage';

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

/** A veiled scene has only the wires of the played member. */
export function layoutWires(
  { scene, ringTexts, members, bounds, fontSize }: RaftStage,
  words: readonly Mark[],
): Mark[] {
  const network = toConnectivity(scene);
  const hosts = members.map(({ name, role, x, y }) => {
    return { name, x, y, status: role === 'down' ? 'stopped' : 'running' } as const;
  });
  const [own, ...peers] = hosts;
  const groups = scene.isVeiled && own ? peers.map((peer) => [own, peer]) : [hosts];
  const getLabel = scene.isVeiled ? undefined : ringTexts.link;
  return [
    ...groups.flatMap((group) => layoutLinks(group, network, fontSize, getLabel)),
    ...layoutBorders(findBorders(hosts, network, bounds), '', fontSize, words).slice(0, 1),
  ];
}

/** The cuts are a partition if they are exactly those between the played member's side and the rest. */
function toConnectivity(scene: RaftScene): Connectivity {
  const names = scene.members.map(({ name }) => name);
  const isAway = (name: string) => isCut(scene, scene.you, name);
  const isPartition = names.every((a) =>
    names.every((b) => isCut(scene, a, b) === (isAway(a) !== isAway(b))),
  );
  const sides = [names.filter((name) => !isAway(name)), names.filter(isAway)].map((members, i) => {
    return { letter: i === 0 ? 'A' : 'B', members, majority: 2 * members.length > names.length };
  });
  return {
    sides: isPartition ? sides : [],
    cuts: scene.cuts.flatMap(([a, b]) => [
      { from: a, to: b },
      { from: b, to: a },
    ]),
  };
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
  const space = createFreeSpace(stage.bounds, [...obstacles]);
  const tags = hasGivenUp ? layoutNoResponseTags(stage, space) : [];
  const marks = [...byWire.keys()]
    .sort()
    .flatMap((wire) =>
      space.placeFirst(listMessageCandidates(stage, byWire.get(wire) as PictureMessage)),
    );
  return [...tags, ...marks];
}

/** The ways to draw a message, the best first. */
function listMessageCandidates(stage: RaftStage, message: PictureMessage): Mark[] {
  const { scene, texts, fontSize, getPlace } = stage;
  const { from, to, kind } = message;
  const wordings = listWordings(stage, message);
  const item = {
    id: toMessageKey(message),
    label: texts.messageLabel(from, to, wordings[0] ?? ''),
    kind: MESSAGE_KINDS[kind],
    tone: kind === 'grant' && scene.rivals.includes(to) ? 'fail' : 'etcd',
  } as const;
  const origin = getPlace(from);
  const places = listRestingPlaces([origin, getPlace(to)], fontSize);
  const isLost = MESSAGE_KINDS[kind] === 'request' && from === scene.you && isCut(scene, from, to);
  const marks = isLost
    ? places.map((place) => createDroppedMark(item, place, fontSize))
    : [...wordings, ''].flatMap((text) =>
        places.map((place) => createMessageMark({ ...item, text }, place, fontSize)),
      );
  return marks.map((mark) => ({ ...mark, origin }));
}

/** A message has the same words as in the opened etcd. */
function listWordings(
  { texts, ringTexts }: RaftStage,
  { kind, write = '' }: PictureMessage,
): string[] {
  const { vote, yes, no, leads, store, stored } = ringTexts.messages;
  if (kind === 'append') return [store(write), write];
  return [{ ...texts.messages, requestVote: vote, grant: yes, reject: no, leads, stored }[kind]];
}

export function toMessageKey({ from, to, kind, term }: PictureMessage): string {
  return `message/${from}/${to}/${kind}/${term}`;
}

/** Marks each peer that never responded, unless a cut wire already says why. */
function layoutNoResponseTags(stage: RaftStage, space: FreeSpace): Mark[] {
  const { scene, texts, fontSize, getPlace } = stage;
  const tags: Mark[] = [];
  for (const { name } of scene.members) {
    if (scene.round?.acks.includes(name) || isCut(scene, scene.you, name)) continue;
    const tag = { id: `silence/${name}`, label: texts.silenceLabel(name), text: texts.silence };
    const { width, height } = measureTag(tag, fontSize);
    const candidates = listRestingPlaces([getPlace(scene.you), getPlace(name)], fontSize).map(
      (at) => createTagMark({ ...tag, tone: 'fail' }, centerArea(at, width, height), fontSize),
    );
    const [free] = space.placeFirst(candidates);
    tags.push(free ?? (candidates[0] as Mark));
  }
  return tags;
}

/**
 * Writes the sentence for each animation frame of the levels in which the student plays an etcd
 * member. It compares the frame with the previous frame, and reports a new role, leader or request
 * result. With `isVeiled`, it uses only what the student's member can know.
 */

import type { MemberBoard, RaftPicture } from '../../../scenario/levels/roles/member';
import type { MemberReason } from '../../../sim/control-plane/etcd/raft/takenOver';
import type { FilmContext } from '../roleView';
import { type MemberLevelTexts, memberLevelTexts } from './memberTexts';
import {
  chooseShownData,
  findLastWrite,
  type RaftScene,
  type SceneMember,
  veilPicture,
} from './raftScene';

export function describeRaftPicture(
  picture: RaftPicture,
  {
    lang,
    scenario,
    previous,
    isVeiled = false,
  }: FilmContext<MemberBoard, MemberReason, RaftPicture>,
): string {
  const texts = memberLevelTexts[lang];
  const harm = isVeiled ? '' : describeHarm(picture, texts);
  if (harm !== '') return harm;
  const toScene = (shown: RaftPicture) => (isVeiled ? veilPicture(shown) : { ...shown, isVeiled });
  const now = toScene(picture);
  if (previous === undefined) {
    const leader = findLeader(now);
    return leader ? texts.leads(leader.name, leader.term) : texts.noLeader;
  }
  const before = toScene(previous);
  return (
    describeOwnRole(before, now, texts) ||
    describeLeader(before, now, texts, chooseShownData(scenario) !== 'none') ||
    describeRequest(before, now, texts)
  );
}

/** The worst safety violation: two leaders, a lost write or a stale read, in that order. */
function describeHarm(picture: RaftPicture, texts: MemberLevelTexts): string {
  const { members, requests, rivals, newest } = picture;
  const [first, second] = members.filter(({ name }) => rivals.includes(name));
  if (first && second) return texts.bothLead(first.name, second.name, first.term);
  const lost = requests.find(({ result }) => result === 'lost');
  if (lost) return texts.writeLost(lost.pair, newest);
  const staleIndex = requests.findIndex(({ result }) => result === 'stale');
  if (staleIndex < 0) return '';
  const written = requests.slice(0, staleIndex).findLast(({ op }) => op === 'put');
  return texts.readStale(requests[staleIndex]?.pair ?? '', written?.pair ?? '');
}

function findOwn({ members, you }: RaftScene): SceneMember | undefined {
  return members.find(({ name }) => name === you);
}

function findLeader({ members }: RaftScene): SceneMember | undefined {
  return members.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term)[0];
}

function describeOwnRole(before: RaftScene, now: RaftScene, texts: MemberLevelTexts): string {
  const [was, own] = [findOwn(before), findOwn(now)];
  if (own === undefined || was?.role === own.role) return '';
  if (own.role === 'down') return texts.powerCut;
  if (was?.role === 'down') return texts.restarted;
  if (own.role === 'leader') return texts.elected(own.term);
  if (own.role === 'follower') {
    // If a RequestVote made the leader step down, the student already saw that when voting.
    const wasAsked = now.messages.some(({ kind, to }) => kind === 'requestVote' && to === now.you);
    return was?.role === 'leader' && !wasAsked ? texts.deposed(own.term) : '';
  }
  const handOver = now.messages.find(({ kind }) => kind === 'handOver');
  return handOver ? texts.handedOver(handOver.from) : texts.campaigns;
}

/** A new leader, or what the played member learns from that leader about the latest write. */
function describeLeader(
  before: RaftScene,
  now: RaftScene,
  texts: MemberLevelTexts,
  showsWrites: boolean,
): string {
  const [former, leader] = [findLeader(before), findLeader(now)];
  if (leader === undefined || leader.name === now.you) return '';
  const isNew = leader.term > (former?.term ?? 0);
  const entry = findLastWrite(leader.log);
  const request = now.requests.at(-1);
  if (showsWrites && entry !== undefined && (isNew || former?.log.length === 0)) {
    const wasConfirmed = request?.op === 'put' && request.result === 'ok';
    if (wasConfirmed && request.pair === entry.write && entry.term < leader.term)
      return texts.survived(entry.write, leader.name);
    if (request?.op === 'get' && entry.term === leader.term)
      return texts.missed(entry.write, leader.name);
  }
  return isNew ? texts.leads(leader.name, leader.term) : '';
}

function describeRequest(before: RaftScene, now: RaftScene, texts: MemberLevelTexts): string {
  const request = now.requests.findLast(({ result }, i) => result !== before.requests[i]?.result);
  if (request === undefined) return '';
  const { op, pair, result } = request;
  if (result === 'ok') return texts.succeeded[op](pair);
  if (result === 'waiting') return findOwn(now)?.role === 'leader' ? texts.arrives[op] : '';
  if (now.round === null) return texts.failed[op];
  return `${now.round.acks.length > 1 ? texts.nobodyElse : texts.nobody} ${texts.failed[op]}`;
}

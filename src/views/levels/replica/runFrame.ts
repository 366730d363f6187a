/** Draws one read in one run of a replica's level: the peers, the student's replica and the users. */

import type { PicturePeer } from '../../../scenario/levels/roles/replica';
import { area, type Point } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createLogEntryMark, createMemberMark, measureLogEntry } from '../../../viz/kit/member';
import { createMessageMark } from '../../../viz/kit/message';
import type { Mark } from '../../../viz/marks';
import { createCutLine } from '../../databases/stores/storeNetwork';
import { layoutStoreUsers } from '../storeUsers';
import { layoutOcean, layoutStopwatch, layoutWrite } from './oceanRace';
import { layoutReadSet, layoutWriteSet } from './quorumSets';
import { layoutPeerMessages } from './replicaMessages';
import { getResultTone, getShownResult, type RunStage, STORE_TONE } from './runStage';

const PADDING = 8;
const COPY_GAP = 4;
/** The end of a transition, when a traveling message has landed. */
const ON_ARRIVAL = [0.9, 1] as const;
/** Where a partition crosses the wire from the peers. */
const CUT_SHARE = 0.2;
const CUT_GAP = 16;

export function layoutRun(stage: RunStage, title: string, player: string): Mark[] {
  const { run, texts, bounds, own, size, fontSize, hasOcean } = stage;
  const ownValue = run.write?.progress === 1 ? run.write.value : run.own.value;
  const ownCopy = {
    ...createCopy(stage, run.own.name, ownValue),
    ...(ownValue !== run.own.value && { timeSpan: ON_ARRIVAL }),
  };
  return [
    createKitMark('frame', { id: `${run.lane}/frame` }, 'muted', bounds, {
      body: { radius: PADDING, fill: 'card', stroke: 'rule', strokeWidth: 1 },
    }),
    ...(hasOcean ? [...layoutOcean(stage), ...layoutStopwatch(stage)] : []),
    createLabelMark(
      { id: `${run.lane}/title`, text: title, style: 'strong' },
      { x: bounds.x + PADDING, y: bounds.y + fontSize },
      fontSize,
      bounds.width - 2 * PADDING,
    ),
    ...(stage.isCounting ? layoutReadSet(stage) : []),
    ...layoutWires(stage),
    ...(stage.isCounting ? layoutWriteSet(stage) : []),
    ...run.peers.flatMap((peer) => layoutPeer(stage, peer)),
    createMemberMark(
      {
        id: `${run.lane}/node/${run.own.name}`,
        label: texts.youLabel,
        name: run.own.name,
        role: 'follower',
        tone: STORE_TONE,
      },
      centerSquare(own, size),
      fontSize,
    ),
    createLabelMark(
      { id: `${run.lane}/you`, text: player, style: 'middle strong' },
      { x: own.x, y: own.y - size / 2 - 0.8 * fontSize },
      fontSize,
    ),
    { ...ownCopy, x: own.x - ownCopy.width / 2, y: own.y + size / 2 + COPY_GAP },
    ...layoutUsers(stage),
    ...layoutPeerMessages(stage),
    ...(hasOcean ? layoutWrite(stage) : []),
  ];
}

function centerSquare({ x, y }: Point, size: number) {
  return area(x - size / 2, y - size / 2, size, size);
}

function layoutWires(stage: RunStage): Mark[] {
  const { run, texts, own, users, junction, awaited, isCut, isVeiled } = stage;
  const branches = run.peers.map(({ name, state, roundTripMillis }) => {
    const place = stage.getPlace(name);
    return createLinkMark({
      id: `${run.lane}/link/${name}`,
      label: texts.roundTrip(name, roundTripMillis),
      route: [place, { x: stage.bendX, y: place.y }, junction],
      state: state === 'cut' && !isCut && !isVeiled ? 'cut' : 'healthy',
      tone: state === 'counted' || awaited.includes(name) ? STORE_TONE : undefined,
    });
  });
  const cutX = junction.x + CUT_SHARE * (own.x - junction.x);
  const cut = area(cutX, own.y - 0.9 * stage.size, 0, 1.9 * stage.size);
  const cutGap = Math.min(CUT_GAP, (cutX - junction.x) / 2);
  const farEnd = createLinkMark({
    id: `${run.lane}/link/far`,
    route: [junction, { x: cutX - cutGap, y: own.y }],
  });
  const hasCounted = run.peers.some(({ state }) => state === 'counted');
  return [
    ...branches,
    createLinkMark({
      id: `${run.lane}/link/trunk`,
      route: [isCut ? { x: cutX + cutGap, y: own.y } : junction, own],
      tone: hasCounted ? STORE_TONE : undefined,
      ...(isCut && { label: texts.cutLabel }),
    }),
    ...(isCut ? [farEnd, createCutLine(`${run.lane}/partition`, cut)] : []),
    createLinkMark({
      id: `${run.lane}/link/users`,
      route: [own, { x: users.x - (stage.isWide ? 36 : 14), y: users.y }],
    }),
  ];
}

/** A replica's copy, not yet placed. A null value is hidden from the student. */
function createCopy(stage: RunStage, name: string, value: string | null): Mark {
  const { run, read, texts, fontSize, isVeiled, isWide } = stage;
  const id = `${run.lane}/copy/${name}`;
  if (value === null) {
    const hidden = { id, label: texts.unknownCopy(name), text: '?', state: 'inactive' } as const;
    return createLogEntryMark(hidden, measureLogEntry('?', fontSize), fontSize);
  }
  const pair = `${read.key}=${value}`;
  const text = isWide ? pair : value;
  const isJudged = !isVeiled || getShownResult(stage) === 'fresh';
  const isStale = isJudged && value !== run.latest;
  const label = isJudged ? texts.copyLabel(name, pair, !isStale) : `${name}: ${pair}`;
  const item = { id, label, text, state: 'committed', tone: isStale ? 'stale' : 'etcd' } as const;
  return createLogEntryMark(item, measureLogEntry(text, fontSize), fontSize);
}

function layoutPeer(stage: RunStage, { name, value, state }: PicturePeer): Mark[] {
  const { run, texts, peerSize, fontSize } = stage;
  const place = stage.getPlace(name);
  const isHidden = stage.isVeiled && state !== 'counted';
  const isPicked = stage.awaited.includes(name);
  const isLeftOut = stage.isCounting ? !isPicked && state !== 'counted' : isHidden;
  const copy = createCopy(stage, name, isHidden ? null : value);
  return [
    createMemberMark(
      {
        id: `${run.lane}/node/${name}`,
        label: isHidden ? texts.unknownCopy(name) : texts.peerLabels[state](name),
        name,
        role: state === 'down' && !isHidden ? 'down' : 'follower',
        tone: isLeftOut ? 'muted' : STORE_TONE,
      },
      centerSquare(place, peerSize),
      fontSize,
    ),
    { ...copy, x: place.x - peerSize / 2 - COPY_GAP - copy.width, y: place.y - copy.height / 2 },
  ];
}

/** The users say what they need until they have a result. Above them is their question or answer. */
function layoutUsers(stage: RunStage): Mark[] {
  const { run, read, texts, own, users, bounds, fontSize, isWide } = stage;
  const result = getShownResult(stage);
  const tone = getResultTone(read, result);
  // With a time limit, the student has to work out which value the users can get.
  const need =
    read.limitMillis !== null
      ? texts.patience(read.limitMillis)
      : [isWide ? texts.usersNeed : texts.userNeeds, texts.needs[read.need]];
  const lines = result === 'waiting' ? need : [texts.users, texts.results[result]];
  const label = texts.usersLabel(read.key);
  const people = layoutStoreUsers(
    { id: `${run.lane}/users`, label, lines, tone, count: isWide ? 3 : 1 },
    users,
    fontSize,
  );
  const isAnswered = result !== 'waiting' && result !== 'unanswered';
  const value = run.result === 'waiting' ? run.own.value : run.value;
  const look = isAnswered
    ? ({ text: `${read.key}=${value}`, kind: 'response', tone } as const)
    : ({ text: `${read.key}?`, kind: 'request', tone } as const);
  const message = createMessageMark(
    { id: `${run.lane}/${look.kind}/${read.key}`, label, ...look },
    { x: users.x, y: users.y - 2.7 * fontSize, direction: { x: 0, y: 1 } },
    fontSize,
  );
  const x = Math.min(message.x, bounds.x + bounds.width - message.width - COPY_GAP);
  return [...people, { ...message, x, origin: isAnswered ? own : users }];
}

/** Draws one read in one run of a replica's level: the peers, the student's replica and the users. */

import { pairs } from 'd3-array';
import type { PicturePeer } from '../../../scenario/levels/roles/replica';
import { area, type Point } from '../../../viz/geometry';
import type { LabelItem } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createMessageMark } from '../../../viz/kit/message';
import type { Mark } from '../../../viz/marks';
import {
  BEHIND_ICON_SPACE,
  createCutLine,
  createPlate,
  createPlateHeading,
  createReplica,
  createWire,
  formatValue,
  getValueStyle,
  layoutCaptions,
} from '../../databases/stores/replicaMarks';
import { layoutStoreUsers } from '../storeUsers';
import { createDistance, layoutStopwatch, layoutWrite } from './oceanRace';
import { layoutReadSet, layoutWriteSet } from './quorumSets';
import { layoutPeerMessages } from './replicaMessages';
import { getResultTone, getShownResult, type RunStage, STORE_TONE } from './runStage';

const PADDING = 4;
/** The end of a transition, when a traveling message has landed. */
const ON_ARRIVAL = [0.9, 1] as const;

export function layoutRun(stage: RunStage, title: string, player: string): Mark[] {
  const { run, bounds, geometry, fontSize, hasOcean, isCounting } = stage;
  return [
    ...geometry.plates.map((plate, i) =>
      createPlate(
        { id: `${run.lane}/plate/${i}`, tone: STORE_TONE, fill: 'card' },
        plate,
        fontSize,
      ),
    ),
    createPlateHeading({ id: `${run.lane}/title`, text: title, style: 'strong' }, bounds, fontSize),
    ...(isCounting ? layoutReadSet(stage) : []),
    ...layoutWires(stage),
    ...(isCounting ? layoutWriteSet(stage) : []),
    ...run.peers.flatMap((peer) => layoutPeer(stage, peer)),
    ...layoutOwnReplica(stage, player),
    ...layoutUsers(stage),
    ...layoutPeerMessages(stage),
    ...(hasOcean ? [createDistance(stage), ...layoutStopwatch(stage), ...layoutWrite(stage)] : []),
  ];
}

/** Draws the wires of the student's replica, and those between neighboring peers. */
function layoutWires(stage: RunStage): Mark[] {
  const { run, texts, own, geometry, bounds, awaited, isCut, isVeiled } = stage;
  const ownWires = run.peers.toReversed().map(({ name, state, roundTripMillis }) => {
    const stateInUse = state === 'cut' && !isVeiled ? 'cut' : 'healthy';
    const wire = {
      id: `${run.lane}/link/${name}`,
      label: isCut ? texts.cutLabel : texts.roundTrip(name, roundTripMillis),
      state: isCut ? 'unused' : stateInUse,
      tone: state === 'counted' || awaited.includes(name) ? STORE_TONE : undefined,
    } as const;
    return createWire(wire, [stage.getPlace(name), own], stage);
  });
  const peerWires = pairs(geometry.nodes.slice(0, -1)).map(([a, b]) =>
    createWire({ id: `${run.lane}/link/${a.name}-${b.name}` }, [a, b], stage),
  );
  // A partition's line begins under the title.
  const top = bounds.y + 2 * stage.fontSize;
  const bottom = bounds.y + (geometry.plates[0]?.height ?? 0);
  const cuts = geometry.gaps.map((x) =>
    createCutLine(`${run.lane}/partition`, area(x, top, 0, bottom - top)),
  );
  return [
    ...peerWires,
    ...ownWires,
    ...(isCut ? cuts : []),
    createLinkMark({ id: `${run.lane}/link/users`, route: getUsersRoute(stage) }),
  ];
}

/** The wire to users under the row passes beside the replica's captions. */
function getUsersRoute({ own, users, geometry, bounds, isWide, hasUsersBelow }: RunStage): Point[] {
  const start = { x: own.x + geometry.r, y: own.y };
  if (!hasUsersBelow) return [start, { x: users.x - (isWide ? 36 : 14), y: own.y }];
  const x = bounds.x + bounds.width - 2 * PADDING;
  return [start, { x, y: own.y }, { x, y: users.y }, { x: users.x + 14, y: users.y }];
}

/** A replica's value. Null is hidden from the student. */
function describeValue(stage: RunStage, name: string, value: string | null): LabelItem {
  const { run, read, texts, isVeiled, fontSize } = stage;
  const id = `${run.lane}/copy/${name}`;
  if (value === null)
    return { id, label: texts.unknownCopy(name), text: '?', style: 'middle quiet' };
  const pair = `${read.key}=${value}`;
  const isJudged = !isVeiled || getShownResult(stage) === 'fresh';
  const isStale = isJudged && value !== run.latest;
  const label = isJudged ? texts.copyLabel(name, pair, !isStale) : `${name}: ${pair}`;
  const text = formatValue(read.key, value, stage, BEHIND_ICON_SPACE * fontSize);
  return { id, label, text, ...getValueStyle(isStale) };
}

/** The value has a body, because the student can drag it to the users. */
function layoutOwnReplica(stage: RunStage, player: string): Mark[] {
  const { run, texts, own } = stage;
  const { name } = own;
  const value = run.write?.progress === 1 ? run.write.value : run.own.value;
  const item = { id: `${run.lane}/node/${name}`, label: texts.youLabel, name };
  const you = {
    id: `${run.lane}/you`,
    text: player,
    style: 'middle strong tone',
    tone: STORE_TONE,
  } as const;
  const captions = layoutCaptions([describeValue(stage, name, value), you], own, stage);
  return [
    createReplica({ ...item, role: 'follower', tone: STORE_TONE }, own, stage),
    ...captions.map((mark): Mark => {
      if (mark.key === you.id) return { ...mark, y: mark.y + PADDING };
      const body = { radius: 3, fill: 'card' } as const;
      return { ...mark, body, ...(value !== run.own.value && { timeSpan: ON_ARRIVAL }) };
    }),
  ];
}

function layoutPeer(stage: RunStage, { name, value, state }: PicturePeer): Mark[] {
  const { run, texts } = stage;
  const place = stage.getPlace(name);
  const isHidden = stage.isVeiled && state !== 'counted';
  const isPicked = stage.awaited.includes(name);
  const isLeftOut = stage.isCounting ? !isPicked && state !== 'counted' : isHidden;
  const replica = {
    id: `${run.lane}/node/${name}`,
    label: isHidden ? texts.unknownCopy(name) : texts.peerLabels[state](name),
    name,
    role: state === 'down' && !isHidden ? 'down' : 'follower',
    tone: isLeftOut ? 'muted' : STORE_TONE,
  } as const;
  return [
    createReplica(replica, place, stage),
    ...layoutCaptions([describeValue(stage, name, isHidden ? null : value)], place, stage),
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
  const x = Math.min(message.x, bounds.x + bounds.width - message.width - PADDING);
  return [...people, { ...message, x, origin: isAnswered ? own : users }];
}

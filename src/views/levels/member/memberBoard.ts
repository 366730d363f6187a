/**
 * Lays out what a student who plays an etcd member sees at a decision: the cluster as that member
 * knows it, and a button (handle) for each possible move.
 */

import type { MemberBoard, RaftPicture } from '../../../scenario/levels/roles/member';
import type { Turn } from '../../../sim/base/kernel/types';
import type {
  MemberReason,
  PendingQuorum,
  PendingVote,
} from '../../../sim/control-plane/etcd/raft/takenOver';
import { type Area, area, getCenter, insetArea, type Point } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createMessageMark, measureMessage } from '../../../viz/kit/message';
import type { Mark } from '../../../viz/marks';
import { createFreeSpace } from '../../etcd/ring/freeSpace';
import { centerArea } from '../../hosts/ringGeometry';
import { asMoveTarget, createMoveHandle, type MoveItem } from '../moveHandles';
import type { Board, BoardInput } from '../roleView';
import { CLIENTS_KEY, layoutRaftStage } from './raftLayout';
import { chooseShownData, toBoardScene } from './raftScene';
import { createRaftStage, type RaftStage } from './raftStage';
import { toMessageKey } from './raftWires';

/** The distance from the edge of a shape to the center of the handle beside it. */
const HANDLE_GAP = 27;
const BALLOT_GAP = 10;
const CLEARANCE = 4;
const OUTLINE_GAP = 2;
/** From the center of the handle for waiting to the end of its two lines. */
const WAIT_HANDLE_HEIGHT = 56;

type Side = 'left' | 'right';

export function layoutMemberBoard(
  input: BoardInput<MemberBoard, MemberReason, RaftPicture>,
): Board {
  const { turn, picture, chosen, scenario } = input;
  const member = turn.known;
  const scene = toBoardScene(picture, member, chosen);
  const stage = createRaftStage(scene, chooseShownData(scenario, member), input);
  const marks = layoutRaftStage(stage, true);
  if (chosen === 'wait') return { marks: [...marks, ...layoutWaiting(stage, marks)] };
  if (chosen !== null) return { marks };
  return member.pending.kind === 'vote'
    ? addVoteMoves(stage, marks, turn, member.pending)
    : addLeaderMoves(stage, marks, turn, member.pending);
}

/** Adds a ballot, a "grant" handle at the candidate, and a "reject" handle at its request. */
function addVoteMoves(
  stage: RaftStage,
  marks: readonly Mark[],
  turn: Turn,
  { candidate, term }: PendingVote,
): Board {
  const { scene, texts, reach, fontSize, getPlace } = stage;
  const [own, candidatePlace] = [getPlace(scene.you), getPlace(candidate)];
  const requestKey = toMessageKey({ from: candidate, to: scene.you, kind: 'requestVote', term });
  const candidateArea = centerArea(candidatePlace, 2 * reach);
  const request = marks.find(({ key }) => key === requestKey) ?? candidateArea;
  // The ballot has the key of the message that it becomes, and so travels to the candidate.
  const item = {
    id: toMessageKey({ from: scene.you, to: candidate, kind: 'grant', term }),
    label: texts.ballotLabel,
    text: texts.ballot,
    kind: 'response',
    tone: 'etcd',
  } as const;
  const { width, height } = measureMessage(item, fontSize);
  const distance = reach + BALLOT_GAP + width / 2;
  const ballots = [
    { x: own.x + distance, y: own.y + height },
    { x: own.x - distance, y: own.y },
  ].map((at) => createMessageMark(item, { ...at, direction: { x: 0, y: 1 } }, fontSize));
  const ballot = chooseFree(stage, ballots, marks);
  const [inward, outward]: [Side, Side] =
    candidatePlace.x < own.x ? ['right', 'left'] : ['left', 'right'];
  const grantItem = { option: 'grant', icon: 'check', text: texts.grant } as const;
  const grant = chooseFree(
    stage,
    listHandlesBeside(turn, grantItem, candidateArea, [inward, outward]),
    [...marks, ballot],
  );
  const rejectItem = { option: 'reject', icon: 'cross', text: texts.reject } as const;
  const reject = chooseFree(
    stage,
    listHandlesBeside(turn, rejectItem, request, [outward, inward]),
    [...marks, ballot, grant],
  );
  return {
    draggedKey: ballot.key,
    marks: [
      ...marks.map((mark) =>
        mark.key === `member/${candidate}` ? asMoveTarget(mark, 'grant') : mark,
      ),
      ...[candidate, scene.you].flatMap((name) => outlineLastEntry(marks, name)),
      ballot,
      grant,
      reject,
    ],
  };
}

/** The ways to put a move's handle beside `anchor`, with its text farther out or below it. */
function listHandlesBeside(
  turn: Turn,
  item: MoveItem,
  anchor: Area,
  sides: readonly Side[],
): Mark[] {
  return sides.flatMap((side) => {
    const x = side === 'left' ? anchor.x - HANDLE_GAP : anchor.x + anchor.width + HANDLE_GAP;
    const center = { x, y: getCenter(anchor).y };
    return [side, 'below' as const].map((textSide) =>
      createMoveHandle(turn, { ...item, side: textSide }, center),
    );
  });
}

/** The first candidate that is inside the ring's area and covers no words, or else the first. */
function chooseFree(
  { bounds }: RaftStage,
  candidates: readonly Mark[],
  marks: readonly Mark[],
): Mark {
  const worded = marks
    .filter(({ texts }) => texts?.length)
    .map((mark) => insetArea(mark, -CLEARANCE, 0));
  return candidates.find(createFreeSpace(bounds, worded).isFree) ?? (candidates[0] as Mark);
}

/** A vote depends on the last entries alone. A level that draws no logs gets no outline. */
function outlineLastEntry(marks: readonly Mark[], member: string): Mark | [] {
  const entry = marks.findLast(({ key }) => key.startsWith(`entry/${member}/`));
  if (entry === undefined) return [];
  const bounds = area(
    entry.x - OUTLINE_GAP,
    entry.y - OUTLINE_GAP,
    entry.width + 2 * OUTLINE_GAP,
    entry.height + 2 * OUTLINE_GAP,
  );
  return createKitMark('box', { id: `last/${member}` }, 'ink', bounds, {
    body: { radius: 5, stroke: 'tone', strokeWidth: 2 },
  });
}

/** Adds a leader's two handles: commit the write (or answer the read), and wait for followers. */
function addLeaderMoves(
  stage: RaftStage,
  marks: readonly Mark[],
  turn: Turn,
  { kind, acks }: PendingQuorum,
): Board {
  const { scene, texts, reach, getPlace } = stage;
  const option = kind === 'commit' ? 'commit' : 'answer';
  const icon = kind === 'commit' ? 'check' : 'send';
  const item = { option, icon, text: texts.handles[option] } as const;
  const own = getPlace(scene.you);
  const clients = marks.find(({ key }) => key === CLIENTS_KEY) ?? area(0, 0, 0, 0);
  // The answer's handle is on its way to the clients, or else under their terminal.
  const answers = [
    {
      at: { x: (clients.x + clients.width + own.x - reach) / 2, y: own.y - HANDLE_GAP / 2 },
      side: 'below',
    } as const,
    {
      at: { x: HANDLE_GAP, y: clients.y + clients.height + HANDLE_GAP - 8 },
      side: 'right',
    } as const,
  ].map(({ at, side }) => createMoveHandle(turn, { ...item, side }, at));
  const hasAskedFollowers = kind === 'commit' || acks.length > 1;
  const waitItem = hasAskedFollowers
    ? ({ option: 'wait', icon: 'clock', text: texts.handles.wait } as const)
    : ({ option: 'wait', icon: 'ask', text: texts.handles.ask } as const);
  const waits = listWaitingPlaces(stage).map((at) => createMoveHandle(turn, waitItem, at));
  return {
    draggedKey: `value/${scene.you}`,
    marks: [
      ...marks.map((mark) => {
        if (mark.key === CLIENTS_KEY) return asMoveTarget(mark, option);
        const isFollower = mark.key.startsWith('member/') && mark.key !== `member/${scene.you}`;
        return isFollower ? asMoveTarget(mark, 'wait') : mark;
      }),
      chooseFree(stage, answers, marks),
      chooseFree(stage, waits, marks),
    ],
  };
}

/** Among the followers, or in a corner if one of them is at the bottom of the ring. */
function listWaitingPlaces({ center, bounds }: RaftStage): Point[] {
  const y = bounds.height - WAIT_HANDLE_HEIGHT;
  return [center.x, WAIT_HANDLE_HEIGHT].map((x) => ({ x, y }));
}

/** While the leader waits for its followers, a clock replaces the button for the student's move. */
export function layoutWaiting(stage: RaftStage, marks: readonly Mark[]): Mark[] {
  const { scene, texts, fontSize } = stage;
  if (!scene.isVeiled || !scene.round || scene.requests.at(-1)?.result !== 'waiting') return [];
  const item = {
    id: 'waiting',
    text: texts.waiting,
    style: 'middle quiet',
    icon: 'clock',
  } as const;
  const clocks = listWaitingPlaces(stage).map((at) => createLabelMark(item, at, fontSize));
  return [chooseFree(stage, clocks, marks)];
}

/** The board of an etcd member's level: what the member knows, with a handle for each move. */

import type { MemberBoard, RaftPicture } from '../../../scenario/levels/roles/member';
import type { MemberReason, PendingQuorum, PendingVote } from '../../../sim/etcd/raft/takenOver';
import type { Turn } from '../../../sim/kernel/types';
import { area, getCenter } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createMessageMark, measureMessage } from '../../../viz/kit/message';
import type { Mark } from '../../../viz/marks';
import { asMoveTarget, createMoveHandle } from '../moveHandles';
import type { Board, BoardInput } from '../roleView';
import { layoutRaftStage, layoutWaiting } from './raftLayout';
import { chooseShownData, toBoardScene } from './raftScene';
import { createRaftStage, type RaftStage } from './raftStage';
import { toMessageKey } from './raftWires';

/** From the edge of a thing to the center of its handle. */
const HANDLE_GAP = 27;
const BALLOT_GAP = 10;
const RING_GAP = 2;

export function layoutMemberBoard(
  input: BoardInput<MemberBoard, MemberReason, RaftPicture>,
): Board {
  const { turn, picture, chosen, scenario } = input;
  const { known } = turn;
  const scene = toBoardScene(picture, known, chosen);
  const stage = createRaftStage(scene, chooseShownData(scenario, known), input);
  const marks = layoutRaftStage(stage, true);
  if (chosen === 'wait') return { marks: [...marks, ...layoutWaiting(stage)] };
  if (chosen !== null) return { marks };
  return known.pending.kind === 'vote'
    ? addVoteMoves(stage, marks, turn, known.pending)
    : addLeaderMoves(stage, marks, turn, known.pending);
}

/** The vote is given at the candidate, and refused at its request. */
function addVoteMoves(
  { scene, texts, own, size, fontSize, getPlace }: RaftStage,
  marks: readonly Mark[],
  turn: Turn,
  { candidate, term }: PendingVote,
): Board {
  const place = getPlace(candidate);
  const inward = place.x < own.x ? 1 : -1;
  const requestKey = toMessageKey({ from: candidate, to: scene.you, kind: 'requestVote', term });
  const request = marks.find(({ key }) => key === requestKey) ?? area(own.x, own.y - size, 0, 0);
  const requestCenter = getCenter(request);
  // The ballot has the key of the message that it becomes, and so travels to the candidate.
  const ballot = {
    id: toMessageKey({ from: scene.you, to: candidate, kind: 'grant', term }),
    label: texts.ballotLabel,
    text: texts.ballot,
    kind: 'response',
    tone: 'etcd',
  } as const;
  const ballotX = own.x - (size + measureMessage(ballot, fontSize).width) / 2 - BALLOT_GAP;
  return {
    draggedKey: ballot.id,
    marks: [
      ...marks.map((mark) =>
        mark.key === `member/${candidate}` ? asMoveTarget(mark, 'grant') : mark,
      ),
      ...[candidate, scene.you].flatMap((name) => ringLastEntry(marks, name)),
      createMessageMark(ballot, { x: ballotX, y: own.y, direction: { x: 0, y: -1 } }, fontSize),
      createMoveHandle(
        turn,
        { option: 'grant', icon: 'check', text: texts.grant, side: inward > 0 ? 'right' : 'left' },
        { x: place.x + inward * (size / 2 + HANDLE_GAP), y: place.y },
      ),
      createMoveHandle(
        turn,
        { option: 'reject', icon: 'cross', text: texts.reject },
        { x: requestCenter.x - inward * (request.width / 2 + HANDLE_GAP), y: requestCenter.y },
      ),
    ],
  };
}

/** A vote depends on the last entries alone. A level that draws no logs gets no ring. */
function ringLastEntry(marks: readonly Mark[], member: string): Mark | [] {
  const entry = marks.findLast(({ key }) => key.startsWith(`entry/${member}/`));
  if (entry === undefined) return [];
  const bounds = area(
    entry.x - RING_GAP,
    entry.y - RING_GAP,
    entry.width + 2 * RING_GAP,
    entry.height + 2 * RING_GAP,
  );
  return createKitMark('box', { id: `last/${member}` }, 'ink', bounds, {
    body: { radius: 5, stroke: 'tone', strokeWidth: 2 },
  });
}

/** The leader commits or hands out its own entry, or else turns to its followers. */
function addLeaderMoves(
  { scene, texts, own, top, size }: RaftStage,
  marks: readonly Mark[],
  turn: Turn,
  { kind, acks }: PendingQuorum,
): Board {
  const option = kind === 'commit' ? 'commit' : 'answer';
  const draggedKey = `value/${scene.you}`;
  const entryX = marks.find(({ key }) => key === draggedKey)?.x ?? own.x - size / 2;
  const icon = kind === 'commit' ? 'check' : 'send';
  const hasAsked = kind === 'commit' || acks.length > 1;
  const waiting = hasAsked
    ? ({ icon: 'clock', text: texts.handles.wait } as const)
    : ({ icon: 'ask', text: texts.handles.ask } as const);
  return {
    draggedKey,
    marks: [
      ...marks.map((mark) => {
        if (mark.key.startsWith('users')) return asMoveTarget(mark, option);
        const isFollower = mark.key.startsWith('member/') && mark.key !== `member/${scene.you}`;
        return isFollower ? asMoveTarget(mark, 'wait') : mark;
      }),
      createMoveHandle(
        turn,
        { option, icon, text: texts.handles[option], side: 'left' },
        { x: entryX - HANDLE_GAP, y: own.y },
      ),
      createMoveHandle(turn, { option: 'wait', ...waiting }, top),
    ],
  };
}

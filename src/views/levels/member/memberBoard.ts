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

/** The distance from the edge of a shape to the center of the handle beside it. */
const HANDLE_GAP = 27;
const BALLOT_GAP = 10;
const OUTLINE_GAP = 2;

export function layoutMemberBoard(
  input: BoardInput<MemberBoard, MemberReason, RaftPicture>,
): Board {
  const { turn, picture, chosen, scenario } = input;
  const member = turn.known;
  const scene = toBoardScene(picture, member, chosen);
  const stage = createRaftStage(scene, chooseShownData(scenario, member), input);
  const marks = layoutRaftStage(stage, true);
  if (chosen === 'wait') return { marks: [...marks, ...layoutWaiting(stage)] };
  if (chosen !== null) return { marks };
  return member.pending.kind === 'vote'
    ? addVoteMoves(stage, marks, turn, member.pending)
    : addLeaderMoves(stage, marks, turn, member.pending);
}

/** Adds a ballot, a "grant" handle at the candidate, and a "reject" handle at its request. */
function addVoteMoves(
  { scene, texts, own: studentPlace, size, fontSize, getPlace }: RaftStage,
  marks: readonly Mark[],
  turn: Turn,
  { candidate, term }: PendingVote,
): Board {
  const candidatePlace = getPlace(candidate);
  const towardStudent = candidatePlace.x < studentPlace.x ? 1 : -1;
  const requestKey = toMessageKey({ from: candidate, to: scene.you, kind: 'requestVote', term });
  const request =
    marks.find(({ key }) => key === requestKey) ??
    area(studentPlace.x, studentPlace.y - size, 0, 0);
  const requestCenter = getCenter(request);
  // The ballot has the key of the message that it becomes, and so travels to the candidate.
  const ballot = {
    id: toMessageKey({ from: scene.you, to: candidate, kind: 'grant', term }),
    label: texts.ballotLabel,
    text: texts.ballot,
    kind: 'response',
    tone: 'etcd',
  } as const;
  const ballotX = studentPlace.x - (size + measureMessage(ballot, fontSize).width) / 2 - BALLOT_GAP;
  return {
    draggedKey: ballot.id,
    marks: [
      ...marks.map((mark) =>
        mark.key === `member/${candidate}` ? asMoveTarget(mark, 'grant') : mark,
      ),
      ...[candidate, scene.you].flatMap((name) => outlineLastEntry(marks, name)),
      createMessageMark(
        ballot,
        { x: ballotX, y: studentPlace.y, direction: { x: 0, y: -1 } },
        fontSize,
      ),
      createMoveHandle(
        turn,
        {
          option: 'grant',
          icon: 'check',
          text: texts.grant,
          side: towardStudent > 0 ? 'right' : 'left',
        },
        { x: candidatePlace.x + towardStudent * (size / 2 + HANDLE_GAP), y: candidatePlace.y },
      ),
      createMoveHandle(
        turn,
        { option: 'reject', icon: 'cross', text: texts.reject },
        {
          x: requestCenter.x - towardStudent * (request.width / 2 + HANDLE_GAP),
          y: requestCenter.y,
        },
      ),
    ],
  };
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
  { scene, texts, own: studentPlace, top, size }: RaftStage,
  marks: readonly Mark[],
  turn: Turn,
  { kind, acks }: PendingQuorum,
): Board {
  const option = kind === 'commit' ? 'commit' : 'answer';
  const draggedKey = `value/${scene.you}`;
  const entryX = marks.find(({ key }) => key === draggedKey)?.x ?? studentPlace.x - size / 2;
  const icon = kind === 'commit' ? 'check' : 'send';
  const hasAskedFollowers = kind === 'commit' || acks.length > 1;
  const waitHandle = hasAskedFollowers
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
        { x: entryX - HANDLE_GAP, y: studentPlace.y },
      ),
      createMoveHandle(turn, { option: 'wait', ...waitHandle }, top),
    ],
  };
}

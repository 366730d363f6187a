/**
 * Lays out a replica's level: a row for each simulated run, above the results of the reads so far.
 * A level may have two runs that the replica cannot tell apart, and a move then goes to both.
 */

import type { PictureRead, ReplicaPicture } from '../../../scenario/levels/roles/replica';
import type { Turn } from '../../../sim/base/kernel/types';
import {
  countResponses,
  type ReplicaKnowledge,
  type ReplicaReason,
} from '../../../sim/databases/protocols/leaderless/takenOver';
import { getColumn, getRow } from '../../../viz/arrange';
import { area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import type { Mark } from '../../../viz/marks';
import { asMoveTarget, createMoveHandle, createPickHandle } from '../moveHandles';
import type { Board, BoardInput, LevelCanvas, PictureInput, RoleContext } from '../roleView';
import { getReplicaArea } from './quorumSets';
import { replicaLevelTexts } from './replicaTexts';
import { layoutRun } from './runFrame';
import { createRunStage, getResultTone, getShownResult, type RunStage } from './runStage';

const GAP = 5;
const RESULTS = { height: 22, count: 4, narrowFontSize: 12, wideFontSize: 13 };
/** From the center of the student's replica to that of a handle beside it. */
const HANDLE_REACH = { wide: 78, narrow: 45 };
const PICK_DROP = 22;
const RESULT_ICONS = {
  answered: 'check',
  fresh: 'check',
  stale: 'warning',
  late: 'clock',
  unanswered: 'slash',
} as const;

interface Context extends RoleContext {
  readonly canvas: LevelCanvas;
  readonly isStudents?: boolean;
  readonly isVeiled?: boolean;
}

/** Returns the reads for which the replica has already decided how many responses to wait for. */
export function listDecided({ reads }: ReplicaPicture): PictureRead[] {
  return reads.filter(({ required }) => required !== null);
}

/** Two runs are the two things that may have happened, so they have nothing to hide. */
export function isReadVeiled({ runs }: PictureRead, isVeiled = false): boolean {
  return isVeiled && runs.length === 1;
}

export function layoutReplicaPicture(
  input: PictureInput<ReplicaKnowledge, ReplicaReason, ReplicaPicture>,
): Mark[] {
  const { picture } = input;
  const decided = listDecided(picture);
  const isCutOff = ({ runs }: PictureRead) =>
    runs.some(({ peers }) => peers.every(({ state }) => state === 'cut'));
  const cutOff = input.purpose === 'rule' ? decided.findLast(isCutOff) : undefined;
  const read = cutOff ?? decided.at(-1) ?? picture.reads[0];
  return read ? layoutScene(input, picture, createStages(input, read, read.required ?? 1)) : [];
}

export function layoutReplicaBoard(
  input: BoardInput<ReplicaKnowledge, ReplicaReason, ReplicaPicture>,
): Board {
  const { turn, picture, chosen, picks = [] } = input;
  const { name, key, peers } = turn.known;
  const read = picture.reads.findLast((other) => other.key === key);
  if (read === undefined) return { marks: [] };
  const required =
    chosen === null ? null : countResponses(chosen, turn.reason.required, peers.length + 1);
  // A pick is a number of copies, because a read that waits for a peer also hears all nearer ones.
  const count = required ?? Math.max(1, ...picks.map(Number));
  const context = { ...input, isVeiled: true };
  const stages = createStages(context, { ...read, required }, count);
  const marks = layoutScene(context, picture, stages);
  if (chosen !== null) return { marks };
  if (turn.kind === 'count')
    return { marks: [...marks, ...stages.slice(0, 1).flatMap((it) => layoutPicks(it, turn))] };
  const targets = marks.map((mark) => {
    if (mark.target?.entity.endsWith('/users')) return asMoveTarget(mark, 'answer');
    const isPeer = peers.some((peer) => mark.key.endsWith(`/node/${peer.name}`));
    return isPeer ? asMoveTarget(mark, 'wait') : mark;
  });
  return {
    marks: [...targets, ...stages.flatMap((stage) => layoutAnswerMoves(stage, turn))],
    draggedKey: `${read.runs[0]?.lane}/copy/${name}`,
  };
}

function createStages(context: Context, read: PictureRead, count: number): RunStage[] {
  const { canvas, scenario, lang } = context;
  const rows = area(0, 0, canvas.width, canvas.height - RESULTS.height - GAP);
  const isCounting = scenario.lab?.takeover?.kinds.includes('count') ?? false;
  const hasRegions = (scenario.cluster.lab?.regions.length ?? 0) > 1;
  return read.runs.map((run, i) => {
    const peers = run.peers.toSorted((a, b) => a.roundTripMillis - b.roundTripMillis);
    return createRunStage({
      read,
      isCounting,
      run: { ...run, peers },
      texts: replicaLevelTexts[lang],
      bounds: getRow(rows, i, read.runs.length, GAP),
      isWide: !canvas.isNarrow,
      isVeiled: isReadVeiled(read, context.isVeiled),
      hasOcean: hasRegions && !isCounting && read.runs.length === 1,
      awaited: isCounting ? peers.slice(0, count - 1).map(({ name }) => name) : [],
    });
  });
}

function layoutScene(context: Context, picture: ReplicaPicture, stages: RunStage[]): Mark[] {
  const player = context.isStudents === false ? '' : replicaLevelTexts[context.lang].you;
  return [
    ...stages.flatMap((stage) => layoutRun(stage, getTitle(context, stage), player)),
    ...layoutResults(context, listDecided(picture).slice(-RESULTS.count)),
  ];
}

function getTitle({ scenario, lang }: Context, stage: RunStage): string {
  const { run, read, texts, awaited } = stage;
  if (read.runs.length > 1)
    return scenario.cluster.lab?.lanes.find(({ name }) => name === run.lane)?.title[lang] ?? '';
  if (stage.isCounting && read.written !== null)
    return texts.quorums(run.peers.length + 1, read.written, awaited.length + 1);
  return stage.hasOcean ? texts.farSite : '';
}

function getHandleReach({ isWide }: RunStage): number {
  return isWide ? HANDLE_REACH.wide : HANDLE_REACH.narrow;
}

/** Each handle sits on the wire that its message takes. */
function layoutAnswerMoves(stage: RunStage, turn: Turn): Mark[] {
  const { run, texts, own } = stage;
  const reach = getHandleReach(stage);
  return [
    createMoveHandle(
      turn,
      { id: `${run.lane}/answer`, option: 'answer', icon: 'send', text: texts.handles.answer },
      { x: own.x + reach, y: own.y },
    ),
    createMoveHandle(
      turn,
      { id: `${run.lane}/wait`, option: 'wait', icon: 'ask', text: texts.handles.ask },
      { x: own.x - reach, y: own.y },
    ),
  ];
}

/** The farthest picked peer can be dropped again, and every peer beyond it can be picked. */
function layoutPicks(stage: RunStage, turn: Turn): Mark[] {
  const { run, texts, own, awaited } = stage;
  const count = awaited.length + 1;
  const picks = run.peers.flatMap(({ name }, i): Mark | [] => {
    const copies = i + 2;
    if (copies < count || !turn.options.includes(String(copies))) return [];
    const isPicked = copies === count;
    const { y, height } = getReplicaArea(stage, name);
    const item = { pick: String(copies), label: texts.pickLabel(name), text: '', isPicked };
    const center = { x: stage.getPlace(name).x, y: y + height + PICK_DROP };
    return createPickHandle({ ...item, icon: isPicked ? 'check' : 'plus' }, center);
  });
  const read = createMoveHandle(
    turn,
    { id: 'read', option: String(count), icon: 'send', text: texts.handles.read(count) },
    stage.hasUsersBelow
      ? { x: stage.users.x - 2 * HANDLE_REACH.wide, y: stage.users.y }
      : { x: own.x + getHandleReach(stage), y: own.y },
  );
  return [...picks, read];
}

/** A box for each read, with its worst result in any run. */
function layoutResults({ lang, canvas, isVeiled }: Context, reads: PictureRead[]): Mark[] {
  const row = area(0, canvas.height - RESULTS.height, canvas.width, RESULTS.height);
  return reads.flatMap((read, i): Mark | [] => {
    const results = read.runs.map((run) =>
      getShownResult({ run, read, isVeiled: isReadVeiled(read, isVeiled) }),
    );
    const result = results.find((other) => other !== 'fresh') ?? 'fresh';
    if (result === 'waiting') return [];
    const label = `${read.key}: ${replicaLevelTexts[lang].results[result]}`;
    const item = { id: `result/${i}`, label, text: canvas.isNarrow ? read.key : label };
    return createBoxMark(
      { ...item, variant: 'tinted', tone: getResultTone(read, result), icon: RESULT_ICONS[result] },
      getColumn(row, i, RESULTS.count, GAP),
      canvas.isNarrow ? RESULTS.narrowFontSize : RESULTS.wideFontSize,
    );
  });
}

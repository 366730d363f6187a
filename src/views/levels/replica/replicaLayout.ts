/**
 * Lays out the levels (games) in which the student plays a replica in a leaderless store. The board
 * is shown during a decision, and the picture shows the outcome afterwards. Both have a frame for
 * each simulated run, above a table of the reads so far. A level may simulate two runs that the
 * replica cannot tell apart. The student's decision (a move) then applies to both runs, and can
 * have a different outcome in each.
 */

import type { PictureRead, ReplicaPicture } from '../../../scenario/levels/roles/replica';
import type {
  ReplicaKnowledge,
  ReplicaReason,
} from '../../../sim/consistency/protocols/leaderless/takenOver';
import { stripBackticks } from '../../../store/diagnosis';
import { type Area, area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createNoteMark } from '../../../viz/kit/note';
import { createStepMark } from '../../../viz/kit/step';
import { createTagMark } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import type { Board, BoardInput, LevelCanvas, PictureInput, RoleContext } from '../roleView';
import { layoutYouCard, YOU_CARD_HEADER } from '../youCard';
import { replicaLevelTexts } from './replicaTexts';
import { layoutRun } from './runFrame';

const GAP = 8;
const PADDING = 14;
/** The width reserved for the numbered disc at the first move that differs from Cassandra's. */
const DISC_SPACE = 24;
const PICTURE_ROWS = 4;
const BOARD_ROWS = { narrow: 2, wide: 3 };

const RESULT_LOOKS = {
  waiting: { variant: 'empty', tone: 'muted', icon: 'dashedRing' },
  fresh: { variant: 'tinted', tone: 'etcd', icon: 'check' },
  stale: { variant: 'tinted', tone: 'stale', icon: 'warning' },
  late: { variant: 'tinted', tone: 'fail', icon: 'cross' },
  unanswered: { variant: 'tinted', tone: 'fail', icon: 'cross' },
} as const;
const CARD_HEIGHT = { narrow: 88, wide: 78 };
const COMMAND_FONT_SIZE = { narrow: 12, wide: 15 };
/** The sentence beside the client's command, which states the client's requirement for the read. */
const NOTE = { gap: 10, bottomMargin: 4, narrowFontSize: 12, wideFontSize: 14 };
const CAPTION = { height: 20, rise: 2, narrowFontSize: 11, wideFontSize: 13 };
const ROW = { narrowHeight: 24, wideHeight: 28, gap: 3, narrowFontSize: 11, wideFontSize: 14 };
/** The width of a result cell, as a fraction of the table's width. */
const RESULT_SHARE = { twoRuns: 0.29, oneRun: 0.5 };
const DISC_FONT_SIZE = 10;
/** Half the height of a tag at the base font size. */
const TAG_HALF_HEIGHT = 10;

type Context = RoleContext & { readonly canvas: LevelCanvas; readonly isStudents?: boolean };

/** Returns the reads for which the replica has already decided how many responses to wait for. */
export function listDecided({ reads }: ReplicaPicture): PictureRead[] {
  return reads.filter(({ required }) => required !== null);
}

export function layoutReplicaBoard(
  input: BoardInput<ReplicaKnowledge, ReplicaReason, ReplicaPicture>,
): Board {
  const { turn, picture, canvas, lang, scenario } = input;
  const { width, height, isNarrow } = canvas;
  const { name, key, peers } = turn.known;
  const texts = replicaLevelTexts[lang];
  const read = picture.reads.findLast((other) => other.key === key);
  const hasTwoRuns = (read?.runs.length ?? 0) > 1;

  const card = area(0, 0, width, isNarrow ? CARD_HEIGHT.narrow : CARD_HEIGHT.wide);
  const fontSize = isNarrow ? COMMAND_FONT_SIZE.narrow : COMMAND_FONT_SIZE.wide;
  const middle = (YOU_CARD_HEADER + card.height) / 2;
  const command = createTagMark(
    { id: 'command', text: `get ${key}`, isCode: true, isSolid: true },
    { x: PADDING, y: middle - (fontSize * TAG_HALF_HEIGHT) / BASE_FONT_SIZE },
    fontSize,
  );
  // The client's requirement is the text of the level's goal whose ID equals the key being read.
  const goal = scenario.lab?.goals.find(({ id }) => id === key)?.text[lang] ?? '';
  const clientNeed = read?.written ? texts.lastWrite(read.written, peers.length + 1) : goal;
  const noteX = command.x + command.width + NOTE.gap;
  const note = createNoteMark(
    { id: 'need', paragraphs: [[stripBackticks(clientNeed), 'strong']] },
    area(noteX, 0, width - noteX - GAP, card.height - YOU_CARD_HEADER - NOTE.bottomMargin),
    isNarrow ? NOTE.narrowFontSize : NOTE.wideFontSize,
  );

  // Show only the latest reads. Space for all `rowCount` rows is always reserved, so that the
  // frames above the table do not change size between moves.
  const rowCount = isNarrow ? BOARD_ROWS.narrow : BOARD_ROWS.wide;
  const rows = listDecided(picture).slice(-rowCount);
  const tableTop = height - rowCount * getRowHeight(canvas);
  const captionHeight = hasTwoRuns ? CAPTION.height : 0;
  const top = card.height + GAP;
  const frames = area(0, top, width, tableTop - top - captionHeight - GAP / 2);
  const caption = createLabelMark(
    { id: 'one-move', text: texts.oneMove, style: 'middle' },
    { x: width / 2, y: tableTop - captionHeight / 2 - CAPTION.rise },
    isNarrow ? CAPTION.narrowFontSize : CAPTION.wideFontSize,
    width,
  );
  return {
    marks: [
      ...layoutYouCard({ title: texts.you(name), label: texts.youLabel, tone: 'etcd', lang }, card),
      command,
      { ...note, y: middle - note.height / 2 },
      ...(read ? layoutRuns(input, read, frames, hasTwoRuns ? 'undecided' : 'hidden') : []),
      ...(hasTwoRuns ? [caption] : []),
      ...layoutTable(input, rows, tableTop, null),
    ],
  };
}

export function layoutReplicaPicture(
  input: PictureInput<ReplicaKnowledge, ReplicaReason, ReplicaPicture>,
): Mark[] {
  const { picture, canvas, differingMove } = input;
  const decided = listDecided(picture);
  const rows = decided.slice(-PICTURE_ROWS);
  const tableTop = canvas.height - PICTURE_ROWS * getRowHeight(canvas);
  // When the student's run is compared with Cassandra's, both pictures show the first read that the
  // two decided differently. Otherwise, show the latest decided read.
  const differingRead = differingMove === null ? undefined : decided[differingMove];
  const read = differingRead ?? decided.at(-1) ?? picture.reads[0];
  const frames = area(0, 0, canvas.width, tableTop - GAP);
  const marked = differingRead
    ? { read: differingRead, number: decided.indexOf(differingRead) + 1 }
    : null;
  return [
    ...(read ? layoutRuns(input, read, frames, 'decided') : []),
    ...layoutTable(input, rows, tableTop, marked),
  ];
}

function getRowHeight({ isNarrow }: LevelCanvas): number {
  return isNarrow ? ROW.narrowHeight : ROW.wideHeight;
}

function layoutRuns(
  { lang, scenario, canvas, isStudents = true }: Context,
  read: PictureRead,
  bounds: Area,
  view: 'hidden' | 'undecided' | 'decided',
): Mark[] {
  const texts = replicaLevelTexts[lang];
  // `written` is W, the number of replicas that acknowledged the last write. `required` is R, the
  // number of responses that the read waits for.
  const { runs, key, required, written } = read;
  const pitch = (bounds.width + GAP) / runs.length;
  return runs.flatMap((run, i) => {
    const lane = scenario.cluster.lab?.lanes.find(({ name }) => name === run.lane);
    const quorums = written && required ? `: W = ${written}, R = ${required}` : '';
    const singleRunTitle = view === 'hidden' ? texts.hidden : `get ${key}${quorums}`;
    const title = runs.length > 1 ? (lane?.title[lang] ?? '') : singleRunTitle;
    const frame = { ...bounds, x: bounds.x + i * pitch, width: pitch - GAP };
    return layoutRun(
      { run, read, title, texts, view, isNarrow: canvas.isNarrow, isStudents },
      frame,
    );
  });
}

/**
 * Draws a table row for each read, with the move and its result. With two runs, the move is in the
 * middle, and each result is below its run's frame. The `marked` read gets a numbered disc.
 */
function layoutTable(
  { lang, canvas }: Context,
  reads: readonly PictureRead[],
  top: number,
  marked: { readonly read: PictureRead; readonly number: number } | null,
): Mark[] {
  const texts = replicaLevelTexts[lang];
  const { width, isNarrow } = canvas;
  const rowHeight = getRowHeight(canvas);
  const fontSize = isNarrow ? ROW.narrowFontSize : ROW.wideFontSize;
  return reads.flatMap((read, row) => {
    const { key, required, written, runs } = read;
    const y = top + row * rowHeight;
    const middle = y + (rowHeight - ROW.gap) / 2;
    const hasTwoRuns = runs.length > 1;
    const cellWidth = (hasTwoRuns ? RESULT_SHARE.twoRuns : RESULT_SHARE.oneRun) * width;
    const cells = runs.map(({ lane, result, millis }, i) => {
      const text = texts.results[result](millis);
      const x = hasTwoRuns ? (i * (width - cellWidth)) / (runs.length - 1) : width - cellWidth;
      return createBoxMark(
        { id: `result/${row}/${lane}`, label: `${key}: ${text}`, text, ...RESULT_LOOKS[result] },
        area(x, y, cellWidth, rowHeight - ROW.gap),
        fontSize,
      );
    });
    const isMarked = marked?.read === read;
    const choice = required === 1 ? texts.ownCopy : texts.waited;
    const move = written === null ? choice : `W = ${written}, R = ${required}`;
    const style = `${hasTwoRuns ? 'middle' : 'right'} ${isMarked ? 'strong' : ''}`;
    const centeredX = (width + (isMarked ? DISC_SPACE : 0)) / 2;
    const x = hasTwoRuns ? centeredX : width - cellWidth - GAP;
    const name = { id: `move/${row}`, text: `${key}: ${move}`, style };
    const label = createLabelMark(name, { x, y: middle }, fontSize);
    if (!isMarked) return [label, ...cells];
    const disc = { id: 'differs', label: texts.differsHere, number: marked.number };
    const at = { x: label.x - DISC_SPACE / 2, y: middle };
    return [
      label,
      ...cells,
      createStepMark({ ...disc, tone: 'etcd', state: 'done' }, at, DISC_FONT_SIZE),
    ];
  });
}

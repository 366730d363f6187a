/**
 * Lays out the board of the etcd member levels. A level is a game in which the student makes a
 * component's decisions, and its board is the drawing shown during a decision. This board shows the
 * other members at the top, and below them two cards: the member's own Raft state, and the pending
 * request. `known` is the member's state, and `known.pending` is that request: a vote, a commit or
 * a read.
 */

import type { MemberBoard, RaftPicture } from '../../../scenario/levels/roles/member';
import type { MemberReason, PendingQuorum, PendingVote } from '../../../sim/etcd/raft/takenOver';
import { type Area, area, type Point } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createComponentMark, createFrameMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { createLogEntryMark, createMemberMark } from '../../../viz/kit/member';
import { createMessageMark } from '../../../viz/kit/message';
import { createTagMark } from '../../../viz/kit/tag';
import { type Mark, markText } from '../../../viz/marks';
import type { Board, BoardInput } from '../roleView';
import { layoutYouCard, YOU_CARD_HEADER } from '../youCard';
import { type MemberLevelTexts, memberLevelTexts } from './memberTexts';

const GAP = 12;
const PADDING = 14;
/** The number of log entries that a card shows. Each entry is drawn as one cell. */
const MAX_CELLS = 7;
const CELL_GAP = 3;
const WIDE_CARD_HEIGHT = 196;
const WIDE_ARROW_GAP = 32;
/** On a narrow canvas the cards are stacked, and each takes this fraction of the canvas height. */
const NARROW_CARD_SHARE = 0.345;
/**
 * The minimum height for a card's roomy layout. A shorter card uses the compact layout, which joins
 * its two lines of text into one and omits the caption above the log.
 */
const MIN_ROOMY_HEIGHT = 150;
const NARROW_GAP = { betweenCards: 6, aboveCards: 10 };
/** The gap between two texts on the same line. */
const INLINE_GAP = 10;

// Below, `roomy` values apply to a card or frame that is at least `MIN_ROOMY_HEIGHT` tall, and
// `compact` values to a shorter one. A "drop" is an offset downward, and a "rise" an offset upward.
/** The row of cells. `compactReserved` is the height of everything else in a compact card. */
const CELL_ROW = { maxHeight: 44, compactReserved: 78, captionRise: 14, compactTallyDrop: 9 };
const SPACE_BELOW_CELLS = { roomy: 26, compact: 19 };
/** The vertical positions of a log entry's texts, as fractions of the entry's height. */
const ENTRY_TEXT_Y = { termAlone: 0.5, termAboveWrite: 0.32, write: 0.74 };
/** The distance from the bottom of a log entry to its index, which is written below it. */
const INDEX_DROP = 10;
const FONT_SIZE = { note: 12, detail: 13, ack: 14, term: 15, write: 11, index: 11 };
const HEADLINE_Y = { roomy: 22, compact: 14 };
const HEADLINE_FONT_SIZE = { roomy: 18, compact: 14 };
const SENTENCE = { drop: 25, roomyFontSize: 14, compactFontSize: 12 };
const COMMAND_Y = { roomy: 14, compact: 4 };
const COMMAND_FONT_SIZE = { roomy: 16, compact: 12 };
const PEER = { maxSize: 64, messageDrop: 28, noteY: 16 };
const PEER_FONT_SIZE = { roomy: 15, compact: 13 };
/**
 * The other members (peers) are centered between `top` and the frame's bottom margin. `reserved` is
 * the sum of `top` and that margin.
 */
const ROOMY_PEERS = { top: 36, reserved: 100 };
const COMPACT_PEERS = { top: 30, reserved: 36, minSpare: 40 };
/**
 * To keep the peers' arrows apart, each successive arrow ends `endStep` further right on the
 * request's card, and bends `bendStep` higher.
 */
const ARROW = { firstEndX: 30, endStep: 14, bendY: 5, bendStep: 4, startGap: 2, scaleFontSize: 16 };

interface BoardContext {
  readonly known: MemberBoard;
  readonly texts: MemberLevelTexts;
  /** The first log index that is drawn. Both logs start there, so that their cells line up. */
  readonly firstIndex: number;
}

interface Card {
  readonly bounds: Area;
  /** Whether the card is at least `MIN_ROOMY_HEIGHT` tall. */
  readonly isRoomy: boolean;
  /** The area of the row at the bottom of the card, which holds log entries or acknowledgments. */
  readonly cells: Area;
}

export function layoutMemberBoard(
  input: BoardInput<MemberBoard, MemberReason, RaftPicture>,
): Board {
  const { known } = input.turn;
  const { pending, log } = known;
  const { width, height, isNarrow } = input.canvas;
  const texts = memberLevelTexts[input.lang];
  const lastIndex = Math.max(
    log.at(-1)?.index ?? 0,
    pending.kind === 'vote' ? pending.lastIndex : 0,
  );
  const context = { known, texts, firstIndex: Math.max(1, lastIndex - MAX_CELLS + 1) };

  const cardHeight = isNarrow ? Math.floor(NARROW_CARD_SHARE * height) : WIDE_CARD_HEIGHT;
  const cardWidth = isNarrow ? width : (width - GAP) / 2;
  const top = height - cardHeight;
  const ownCard = toCard(area(0, top, cardWidth, cardHeight));
  const requestCard = toCard(
    area(
      width - cardWidth,
      isNarrow ? top - cardHeight - NARROW_GAP.betweenCards : top,
      cardWidth,
      cardHeight,
    ),
  );
  const othersFrame = area(
    0,
    0,
    width,
    requestCard.bounds.y - (isNarrow ? NARROW_GAP.aboveCards : WIDE_ARROW_GAP),
  );
  const you = {
    title: texts.you(known.id, texts.roles[getShownRole(known)]),
    label: texts.youLabel,
  };
  return {
    marks: [
      ...layoutOthers(context, othersFrame, requestCard.bounds),
      ...layoutYouCard({ ...you, tone: 'etcd', lang: input.lang }, ownCard.bounds),
      ...layoutOwnState(context, ownCard),
      ...(pending.kind === 'vote'
        ? layoutVoteRequest(context, pending, requestCard)
        : layoutClientRequest(context, pending, requestCard)),
    ],
  };
}

function getShownRole({ role }: MemberBoard): 'leader' | 'follower' | 'candidate' {
  return role === 'precandidate' ? 'candidate' : role;
}

function toCard(bounds: Area): Card {
  const isRoomy = bounds.height >= MIN_ROOMY_HEIGHT;
  const height = isRoomy
    ? CELL_ROW.maxHeight
    : Math.min(CELL_ROW.maxHeight, bounds.height - CELL_ROW.compactReserved);
  const y =
    bounds.y +
    bounds.height -
    height -
    (isRoomy ? SPACE_BELOW_CELLS.roomy : SPACE_BELOW_CELLS.compact);
  const cells = area(bounds.x + PADDING, y, bounds.width - 2 * PADDING, height);
  return { bounds, isRoomy, cells };
}

/**
 * Draws the other members. An arrow leads to the request's `card` from the candidate of a vote, or
 * from each member that has acknowledged a commit or a read.
 */
function layoutOthers({ known, texts }: BoardContext, frame: Area, card: Area): Mark[] {
  const { pending } = known;
  const peers = known.voters.filter((name) => name !== known.id);
  const senders = pending.kind === 'vote' ? [pending.candidate] : pending.acks;
  const isRoomy = frame.height >= MIN_ROOMY_HEIGHT;
  // A roomy frame also draws each message, below its sender.
  const size = Math.min(
    PEER.maxSize,
    frame.height - (isRoomy ? ROOMY_PEERS.reserved : COMPACT_PEERS.minSpare),
  );
  const y = isRoomy
    ? ROOMY_PEERS.top + (frame.height - ROOMY_PEERS.reserved - size) / 2
    : COMPACT_PEERS.top + (frame.height - COMPACT_PEERS.reserved - size) / 2;
  const text = pending.kind === 'vote' ? 'RequestVote' : texts.ack[pending.kind];
  const marks = peers.flatMap((name, i) => {
    const x = (frame.width * (i + 0.5)) / peers.length;
    const hasSent = senders.includes(name);
    const member = createMemberMark(
      {
        id: `peer/${name}`,
        label: texts.peerLabel(name),
        name,
        role: hasSent && pending.kind === 'vote' ? 'candidate' : 'follower',
        tone: hasSent ? 'etcd' : 'muted',
        note: isRoomy && !hasSent ? '?' : '',
      },
      area(x - size / 2, y, size, size),
      isRoomy ? PEER_FONT_SIZE.roomy : PEER_FONT_SIZE.compact,
    );
    if (!hasSent) return [member];
    // The arrow of a peer to the left of the request's card bends right, in the gap above the
    // cards.
    const endX = Math.max(x, card.x + ARROW.firstEndX + ARROW.endStep * i);
    const bendY = frame.height + ARROW.bendY + ARROW.bendStep * (peers.length / 2 - i);
    const bend: Point[] =
      endX === x
        ? []
        : [
            { x, y: bendY },
            { x: endX, y: bendY },
          ];
    const route = [{ x, y: y + size + ARROW.startGap }, ...bend, { x: endX, y: card.y - 1 }];
    const arrow = createArrowMark(
      { id: `arrow/${name}`, route, tone: 'etcd', cornerRadius: 6 },
      ARROW.scaleFontSize,
    );
    if (!isRoomy) return [arrow, member];
    const kind = pending.kind === 'vote' ? 'request' : 'response';
    const place = { x, y: y + size + PEER.messageDrop, direction: { x: 0, y: 1 } };
    const message = createMessageMark({ id: `sent/${name}`, text, kind, tone: 'etcd' }, place);
    return [arrow, member, message];
  });
  const note = { id: 'hidden', text: texts.hidden, style: 'quiet' };
  return [
    createFrameMark({ id: 'others', title: '', kind: 'group' }, frame),
    createLabelMark(note, { x: PADDING, y: PEER.noteY }, FONT_SIZE.note, frame.width - 2 * PADDING),
    ...marks,
  ];
}

function layoutOwnState(context: BoardContext, card: Card): Mark[] {
  const { known, texts, firstIndex } = context;
  const { vote, role, log, commit } = known;
  const voted = vote === null ? texts.notVoted : texts.voted(vote);
  const entries = log
    .filter(({ index }) => index >= firstIndex)
    .flatMap(({ index, term, write }) => {
      const isCommitted = index <= commit;
      const label = `${texts.entryLabel(index, term, isCommitted)} ${write}`.trim();
      const cell = { id: `own/${index}`, index, label, write, text: `T${term}` };
      const isCompared = known.pending.kind === 'vote' && index === log.at(-1)?.index;
      return layoutCell(context, card, { ...cell, isCommitted, isCompared });
    });
  return [
    ...layoutLines(
      'own',
      card,
      texts.term(known.term),
      role === 'leader' ? texts.wasElected : voted,
    ),
    ...layoutCaption('own', card, texts.yourLog),
    ...entries,
  ];
}

function layoutVoteRequest(context: BoardContext, pending: PendingVote, card: Card): Mark[] {
  const { texts, firstIndex } = context;
  const { candidate, term, lastIndex, lastTerm } = pending;
  const lastEntryText = texts.lastEntry(lastIndex, lastTerm);
  const entries = Array.from({ length: lastIndex - firstIndex + 1 }, (_, i) => {
    const index = firstIndex + i;
    const isCompared = index === lastIndex;
    // The request describes only the candidate's last entry.
    const text = isCompared ? `T${lastTerm}` : '?';
    const label = isCompared ? lastEntryText : texts.unknownEntry(index);
    const cell = { id: `theirs/${index}`, index, label, text, write: '' };
    return layoutCell(context, card, { ...cell, isCompared, isCommitted: null });
  });
  const item = { id: 'request', label: texts.requestLabel, name: texts.requestFrom(candidate) };
  return [
    createComponentMark({ ...item, tone: 'etcd' }, card.bounds),
    ...layoutLines('theirs', card, texts.term(term), lastEntryText),
    ...layoutCaption('theirs', card, texts.theirLog),
    ...entries.flat(),
  ];
}

/**
 * Draws the client's command, and a box for each member. A member's box is filled once that member
 * has acknowledged the commit or read.
 */
function layoutClientRequest(
  { known, texts }: BoardContext,
  { kind, index, acks }: PendingQuorum,
  card: Card,
): Mark[] {
  const { voters, command, pair } = known;
  const { bounds, cells, isRoomy } = card;
  const tag = createTagMark(
    { id: 'command', text: command, isCode: true, isSolid: true },
    { x: cells.x, y: bounds.y + YOU_CARD_HEADER + (isRoomy ? COMMAND_Y.roomy : COMMAND_Y.compact) },
    isRoomy ? COMMAND_FONT_SIZE.roomy : COMMAND_FONT_SIZE.compact,
  );
  const detail = {
    id: 'detail',
    text: kind === 'read' ? texts.youHold(pair) : texts.entryIndex(index),
  };
  const tally = texts.acks[kind](acks.length, voters.length);
  const tallyY = isRoomy
    ? cells.y - CELL_ROW.captionRise
    : cells.y + cells.height + CELL_ROW.compactTallyDrop;
  const pitch = (cells.width + CELL_GAP) / voters.length;
  // Members that have acknowledged come first, so that the row fills like a progress bar.
  const acked = voters.filter((name) => acks.includes(name));
  const silent = voters.filter((name) => !acks.includes(name));
  const boxes = [...acked, ...silent].map((name, i) => {
    const hasAcked = acks.includes(name);
    return createBoxMark(
      {
        id: `ack/${name}`,
        label: hasAcked ? texts.hasAcked(name) : texts.hasNotAcked(name),
        text: name === known.id ? texts.youShort : name,
        ...(hasAcked ? { variant: 'solid', tone: 'etcd' } : { variant: 'empty' }),
      },
      area(cells.x + i * pitch, cells.y, pitch - CELL_GAP, cells.height),
      FONT_SIZE.ack,
    );
  });
  const item = { id: 'request', label: texts.clientWaitsLabel, name: texts.clientWaits };
  return [
    createComponentMark({ ...item, tone: 'ink' }, bounds),
    tag,
    createLabelMark(
      detail,
      { x: tag.x + tag.width + INLINE_GAP, y: tag.y + tag.height / 2 },
      FONT_SIZE.detail,
    ),
    createLabelMark({ id: 'tally', text: tally, style: 'strong' }, { x: cells.x, y: tallyY }),
    ...boxes,
  ];
}

/** Draws a card's headline, with `sentence` below it (roomy card) or beside it (compact card). */
function layoutLines(id: string, card: Card, headline: string, sentence: string): Mark[] {
  const { bounds, cells, isRoomy } = card;
  const y = bounds.y + YOU_CARD_HEADER + (isRoomy ? HEADLINE_Y.roomy : HEADLINE_Y.compact);
  const first = createLabelMark(
    { id: `${id}/headline`, text: headline, style: 'strong' },
    { x: cells.x, y },
    isRoomy ? HEADLINE_FONT_SIZE.roomy : HEADLINE_FONT_SIZE.compact,
  );
  const at = isRoomy
    ? { x: cells.x, y: y + SENTENCE.drop }
    : { x: first.x + first.width + INLINE_GAP, y };
  const availableWidth = cells.x + cells.width - at.x;
  const second = { id: `${id}/sentence`, text: sentence };
  return [
    first,
    createLabelMark(
      second,
      at,
      isRoomy ? SENTENCE.roomyFontSize : SENTENCE.compactFontSize,
      availableWidth,
    ),
  ];
}

function layoutCaption(id: string, { cells, isRoomy }: Card, text: string): Mark[] {
  const at = { x: cells.x, y: cells.y - CELL_ROW.captionRise };
  return isRoomy ? [createLabelMark({ id: `${id}/caption`, text, style: 'quiet' }, at)] : [];
}

interface Cell {
  readonly id: string;
  readonly index: number;
  readonly label: string;
  readonly text: string;
  readonly write: string;
  /** Whether the entry is committed. Null in the candidate's log, where that is unknown. */
  readonly isCommitted: boolean | null;
  /** True for the last entry of each log during a vote, because Raft compares those two entries. */
  readonly isCompared: boolean;
}

function getCellState({ isCompared, isCommitted }: Cell) {
  if (isCompared || isCommitted) return 'committed';
  return isCommitted === null ? 'inactive' : 'uncommitted';
}

/** Draws one log entry, with its index below it. An entry with `isCompared` gets a solid fill. */
function layoutCell({ firstIndex }: BoardContext, { cells }: Card, cell: Cell): Mark[] {
  const { id, index, label, text, write, isCommitted, isCompared } = cell;
  const pitch = (cells.width + CELL_GAP) / MAX_CELLS;
  const { y, height } = cells;
  const bounds = area(cells.x + (index - firstIndex) * pitch, y, pitch - CELL_GAP, height);
  const entry = createLogEntryMark({ id, label, text: '', state: getCellState(cell) }, bounds);
  const plainColor = isCommitted === null ? 'quiet' : '';
  const color = isCompared ? 'inverse' : plainColor;
  const x = bounds.width / 2;
  const texts = [
    markText(
      text,
      x,
      (write === '' ? ENTRY_TEXT_Y.termAlone : ENTRY_TEXT_Y.termAboveWrite) * height,
      FONT_SIZE.term,
      `strong middle ${color}`,
    ),
    ...(write === ''
      ? []
      : [markText(write, x, ENTRY_TEXT_Y.write * height, FONT_SIZE.write, `mono middle ${color}`)]),
  ];
  const number = { id: `${id}/index`, text: String(index), style: 'middle quiet' };
  return [
    { ...entry, texts, ...(isCompared && { body: { ...entry.body, fill: 'tone' } }) },
    createLabelMark(number, { x: bounds.x + x, y: y + height + INDEX_DROP }, FONT_SIZE.index),
  ];
}

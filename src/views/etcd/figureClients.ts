/** Lays out the clients of a lesson's ring figure. */

import { formatFactDuration } from '../../player/narration';
import type { ClientView } from '../../sim/client/types';
import type { RaftTexts } from './raftTexts';
import { type CutLine, getSignedDistance, type Point } from './ringGeometry';

/** A client in a lesson figure: a box with its name, and its latest response. */
export interface ClientBoxMark extends Point {
  readonly id: string;
  readonly name: string;
  readonly width: number;
  readonly height: number;
  /** Entity ID of the member that the client talks to. */
  readonly member: string;
  /** Text lines: the exact response, its meaning, and the time it took. */
  readonly textLines: readonly TextLine[];
  readonly outcome: ClientView['operations'][number]['outcome'];
  /** True if the client's process has ended. */
  readonly isDead?: boolean;
}
interface TextLine extends Point {
  readonly text: string;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly tone: 'typed' | 'received' | 'meaning' | 'waited' | 'lost';
}

interface Circle extends Point {
  readonly id: string;
  readonly r: number;
}

/** What is already placed when a client box is positioned. */
export interface ClientLayoutContext {
  readonly members: readonly Circle[];
  readonly counts: readonly Omit<TextLine, 'tone'>[];
  readonly partitionLine: CutLine | null;
  readonly bounds: Point & { readonly width: number; readonly height: number };
  readonly isNarrow: boolean;
  readonly isLarge: boolean;
  /** True if there is space for only one line per client. */
  readonly isCrowded: boolean;
  /** True if two clients talk to one member, so their links need more distance to separate. */
  readonly sharesMember: boolean;
  /** ID of the entity that a lesson question is attached to. */
  readonly questionAnchor: string;
  readonly texts: RaftTexts;
  /**
   * In membership lessons, the operator is placed level with this circle and its commands are
   * written out.
   */
  readonly operatorAnchor?: Point & { readonly r: number };
}

/** Average character widths of names at 20 px; `MONO_CHAR_WIDTH` is for monospace at 14 px. */
const NAME_CHAR_WIDTH = { latin: 10.6, korean: 18 };
const MONO_CHAR_WIDTH = 8.45;
/** Scale of small text on a projector. */
export const LARGE_TEXT_SCALE = 20 / 14;

/**
 * Extra height of a box that contains its response. Between two boxes, it would be unclear whose it
 * is.
 */
const INLINE_RESPONSE_HEIGHT = 14;

/** Returns the width of a client's name in pixels. */
export function estimateNameWidth(name: string): number {
  return [...name].reduce(
    (sum, char) => sum + (char > '\u1100' ? NAME_CHAR_WIDTH.korean : NAME_CHAR_WIDTH.latin),
    0,
  );
}

/**
 * Places the clients that have sent a request, in the order of their first request, so that later
 * ones avoid earlier ones.
 */
export function layoutClientBoxes(
  clients: readonly ClientView[],
  now: number,
  context: ClientLayoutContext,
): ClientBoxMark[] {
  const activeClients = clients
    .filter(({ operations }) => operations.length > 0)
    .sort((a, b) => (a.operations[0]?.sentAt ?? 0) - (b.operations[0]?.sentAt ?? 0));
  const boxes: ClientBoxMark[] = [];
  for (const client of activeClients) {
    const newest = client.operations.at(-1);
    const target = context.members.find(({ id }) => id === `etcd/${newest?.member}`);
    if (newest === undefined || target === undefined) continue;
    const size = {
      width: Math.max(context.isNarrow ? 96 : 112, estimateNameWidth(client.name) + 32),
      height:
        (context.isNarrow ? 40 : context.bounds.height < 600 ? 48 : 56) +
        (context.isCrowded ? INLINE_RESPONSE_HEIGHT : 0),
    };
    // A client keeps its position when it switches to another member.
    const firstTarget = context.members.find(
      ({ id }) => id === `etcd/${client.operations[0]?.member}`,
    );
    const { operatorAnchor, bounds } = context;
    const isOperator = operatorAnchor !== undefined && boxes.length === 0;
    const position = isOperator
      ? {
          x: Math.min(
            operatorAnchor.x + 9 * operatorAnchor.r,
            bounds.x + bounds.width - size.width / 2,
          ),
          y: operatorAnchor.y,
        }
      : findBoxPosition(size, firstTarget ?? target, boxes, context);
    boxes.push({
      id: client.id,
      name: client.name,
      ...size,
      ...position,
      member: target.id,
      outcome: newest.outcome,
      // On a phone, a question about the client's response shows its marker in place of the text.
      textLines: isOperator
        ? layoutCommandLines(newest, { ...size, ...position }, context)
        : context.isNarrow && context.questionAnchor === client.id && newest.outcome === 'waiting'
          ? []
          : layoutResponseLines(newest, now, { ...size, ...position }, target, context),
    });
  }
  return boxes;
}

type Box = Pick<ClientBoxMark, 'x' | 'y' | 'width' | 'height'>;

/**
 * Below this height the ring is so small that a partition line passes close to the lower members.
 */
export const SHORT_FIGURE_HEIGHT = 500;

/** Distance between the candidate positions. */
const SEARCH_GRID_STEP = 8;

/**
 * Finds a position next to the ring: level with the client's member if nothing is in between, and
 * on its side of any partition.
 */
function findBoxPosition(
  size: { readonly width: number; readonly height: number },
  target: Circle,
  placedBoxes: readonly Box[],
  context: ClientLayoutContext,
): Point {
  const { members, bounds, isNarrow } = context;
  // A client of a lower member goes next to the lower members, where a partition leaves space, and
  // stays there after it heals.
  const middle = members.reduce((sum, { y }) => sum + y, 0) / members.length;
  const isLow = target.y > middle + target.r;
  const level = isLow ? members.filter(({ y }) => y > middle + target.r) : members;
  const right = Math.max(...level.map(({ x, r }) => x + r));
  const maxX = bounds.x + bounds.width - size.width / 2;
  const nearGap = bounds.height < SHORT_FIGURE_HEIGHT ? 16 : 48;
  const gap = isNarrow ? (isLow ? -target.r : 20) : isLow && !context.sharesMember ? nearGap : 98;
  const preferred = { x: Math.min(right + gap + size.width / 2, maxX), y: target.y };
  let best = {
    ...preferred,
    cost: getPlacementCost({ ...preferred, ...size }, preferred, target, placedBoxes, context),
  };
  if (best.cost === 0) return preferred;
  const top = bounds.y + size.height / 2 + 8;
  const bottom = bounds.y + bounds.height - size.height / 2 - 4;
  for (let x = preferred.x; x >= bounds.x + size.width / 2; x -= SEARCH_GRID_STEP)
    for (let y = top; y <= bottom; y += SEARCH_GRID_STEP) {
      const cost = getPlacementCost({ x, y, ...size }, preferred, target, placedBoxes, context);
      if (cost < best.cost) best = { x, y, cost };
    }
  return { x: best.x, y: best.y };
}

/**
 * Returns the distance from the preferred position, plus large penalties for misleading placements.
 */
function getPlacementCost(
  box: Box,
  preferred: Point,
  target: Circle,
  placedBoxes: readonly Box[],
  { members, partitionLine, isNarrow, isCrowded }: ClientLayoutContext,
): number {
  // Prefers the same column to the same row, and fills it downward.
  let cost =
    Math.abs(box.y - preferred.y) * (box.y < preferred.y ? 2 : 1) +
    Math.abs(box.x - preferred.x) * 3;
  const minVerticalGap = (isNarrow ? 28 : 76) - (isCrowded ? INLINE_RESPONSE_HEIGHT : 0);
  for (const other of placedBoxes)
    if (
      Math.abs(box.x - other.x) < (box.width + other.width) / 2 + 8 &&
      Math.abs(box.y - other.y) < (box.height + other.height) / 2 + minVerticalGap
    )
      cost += 10_000;
  const middle = {
    x: members.reduce((sum, { x }) => sum + x, 0) / members.length,
    y: members.reduce((sum, { y }) => sum + y, 0) / members.length,
  };
  const radius = Math.hypot(target.x - middle.x, target.y - middle.y);
  if (getDistanceToBox(middle, box) < radius) cost += 4_000;
  for (const other of members) {
    if (getDistanceToBox(other, box) < other.r + 8) cost += 10_000;
    if (other.id === target.id) continue;
    const clearance = getDistanceToSegment(other, box, target) - other.r;
    cost += clearance < 3 ? 2_000 : Math.max(0, 10 - clearance) * 4;
  }
  // Messages need some distance to travel.
  if (getDistanceToBox(target, box) - target.r < (isNarrow ? 16 : 60)) cost += 3_000;
  if (partitionLine !== null) {
    const side = Math.sign(getSignedDistance(partitionLine, target));
    const corners = [-1, 1].flatMap((h) =>
      [-1, 1].map((v) => ({ x: box.x + (h * box.width) / 2, y: box.y + (v * box.height) / 2 })),
    );
    if (corners.some((corner) => getSignedDistance(partitionLine, corner) * side < 16))
      cost += 5_000;
    // The largest penalty: the client would appear to talk across the partition.
    if (getSignedDistance(partitionLine, box) * side < 0) cost += 20_000;
  }
  return cost;
}

function getDistanceToBox({ x, y }: Point, box: Box): number {
  return Math.hypot(
    Math.max(0, Math.abs(x - box.x) - box.width / 2),
    Math.max(0, Math.abs(y - box.y) - box.height / 2),
  );
}

function getDistanceToSegment(point: Point, from: Point, to: Point): number {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const share = ((point.x - from.x) * dx + (point.y - from.y) * dy) / (dx * dx + dy * dy || 1);
  const t = Math.min(1, Math.max(0, share));
  return Math.hypot(from.x + dx * t - point.x, from.y + dy * t - point.y);
}

/**
 * Places the response above the box and the elapsed time below it. On a phone with no space below,
 * both go to the right.
 */
function layoutResponseLines(
  { label, outcome, text, sentAt, answeredAt }: ClientView['operations'][number],
  now: number,
  box: Box,
  target: Point,
  context: ClientLayoutContext,
): TextLine[] {
  const { texts, bounds, isNarrow, isCrowded, isLarge } = context;
  const [top, bottom] = [box.y - box.height / 2, box.y + box.height / 2];
  const isLow = bottom + 28 > bounds.y + bounds.height;
  const elapsedText = formatFactDuration(roundToMillis((answeredAt ?? now) - sentAt));
  const elapsedLine: LineContent = {
    text: outcome === 'waiting' ? elapsedText : texts.figure.after(elapsedText),
    tone: 'waited',
  };
  // A value that was read is shown as `key=value`, like the members' values.
  const key =
    outcome === 'ok' && /^[^\s=]+$/.test(text) ? /^get (\S+)$/.exec(label)?.[1] : undefined;
  const responseLines =
    outcome === 'waiting'
      ? []
      : toResponseLines(key === undefined ? text : `${key}=${text}`, texts);
  // An error's meaning is shorter than its exact text.
  const [firstLine = elapsedLine, meaning] = responseLines;
  const brief = meaning === undefined ? firstLine : { ...meaning, text: texts.figure.timedOut };
  if (isCrowded) {
    const fits = estimateMonoWidth(brief.text) * (isLarge ? LARGE_TEXT_SCALE : 1) < box.width;
    return [{ ...brief, x: box.x, y: bottom + (fits ? -10 : isLarge ? 22 : 13), anchor: 'middle' }];
  }
  if (isLow && isNarrow) {
    const x = box.x + box.width / 2 + 6;
    const lines = [...responseLines, elapsedLine];
    return lines.map((line, i) => ({
      ...line,
      x,
      y: box.y + 5 + (i - (lines.length - 1) / 2) * 18,
      anchor: 'start',
    }));
  }
  const lines = isLarge ? responseLines.flatMap(wrapLargeLine) : responseLines;
  const elapsedBelow = { ...elapsedLine, x: box.x, y: bottom + 24, anchor: 'middle' as const };
  // The link to a member below would cross the elapsed time.
  const isCrossed =
    target.y > elapsedBelow.y &&
    (Math.abs(target.x - box.x) * (bottom + 12 - box.y)) / (target.y - box.y) <
      (estimateMonoWidth(elapsedLine.text) * (isLarge ? LARGE_TEXT_SCALE : 1)) / 2;
  // Low in the figure the partition line is right above the box, so large text leaves space only
  // for the response.
  const isAbove = isLow ? !(isLarge && lines.length > 0) : isCrossed;
  const above = isAbove ? [...lines, elapsedLine] : lines;
  const stackLines = (stackedLines: readonly LineContent[]) =>
    stackedLines.map((line, i) => ({
      ...line,
      ...alignWithinBounds(
        box,
        estimateMonoWidth(line.text) * (isLarge ? LARGE_TEXT_SCALE : 1),
        bounds,
        isNarrow,
      ),
      y: top - 12 - (stackedLines.length - 1 - i) * (isLarge ? 22 : 20),
    }));
  // Uses a shorter text rather than overlap a member or the figure's top edge.
  const shorter =
    meaning === undefined ? [] : [above.filter(({ tone }) => tone === 'received'), [brief]];
  const alternatives = [above, ...shorter].map(stackLines);
  return [
    ...(alternatives.find(
      (alternative) => !alternative.some((line) => overlapsOtherMarks(line, context)),
    ) ??
      alternatives.at(-1) ??
      []),
    ...(isLow || isCrossed ? [] : [elapsedBelow]),
  ];
}

/** Places the command above the box, followed by the error or "ok", as in a terminal. */
function layoutCommandLines(
  { label, outcome, text }: ClientView['operations'][number],
  box: Box,
  { texts, isLarge, operatorAnchor }: ClientLayoutContext,
): TextLine[] {
  // A long error must clear the member and the outline around it.
  const above = Math.max(box.height / 2 + (isLarge ? 38 : 24), 1.45 * (operatorAnchor?.r ?? 0) + 8);
  const answer = outcome === 'waiting' ? '' : outcome === 'ok' ? texts.figure.ok : `✕ ${text}`;
  const answerLines = answer.match(/\S.{0,39}(?= |$)|\S+/g) ?? [''];
  return [label, ...answerLines].map((line, i) => ({
    text: line,
    tone: i === 0 ? 'typed' : 'received',
    x: box.x + box.width / 2,
    y: box.y - above - (answerLines.length - i) * (isLarge ? 24 : 18),
    anchor: 'end',
  }));
}

function overlapsOtherMarks(
  line: TextLine,
  { members, counts, isLarge }: ClientLayoutContext,
): boolean {
  const toBounds = (
    { x, y, anchor }: Omit<TextLine, 'tone'>,
    width: number,
    height: number,
  ): Box => ({
    x: x + { start: 0.5, middle: 0, end: -0.5 }[anchor] * width,
    y: y - 6,
    width,
    height,
  });
  // Text other than the exact response is set in a narrower font.
  const scale = (isLarge ? LARGE_TEXT_SCALE : 1) * (line.tone === 'received' ? 1 : 0.85);
  const lineBounds = toBounds(line, estimateMonoWidth(line.text) * scale, isLarge ? 20 : 14);
  return (
    line.y < lineBounds.height ||
    members.some((other) => getDistanceToBox(other, lineBounds) < other.r) ||
    counts.some(
      (other) =>
        getDistanceToBox(
          lineBounds,
          toBounds(other, estimateNameWidth(other.text) + lineBounds.width, 20 + lineBounds.height),
        ) === 0,
    )
  );
}

/** A counter with finer digits could not be read. */
function roundToMillis(micros: number): number {
  return Math.max(0, Math.round(micros / 1_000) * 1_000);
}

type LineContent = Pick<TextLine, 'text' | 'tone'>;

/** Returns the exact response and, for some errors, what it means. */
function toResponseLines(text: string, texts: RaftTexts): LineContent[] {
  const shownText = text === '' || text === 'OK' ? texts.figure.ok : text;
  const meaning = texts.figure.explainError(shownText);
  return [
    { text: shownText, tone: 'received' },
    ...(meaning === null ? [] : [{ text: meaning, tone: 'meaning' as const }]),
  ];
}

/**
 * In large text a long line would reach the members, so it breaks after its colon, or else at the
 * last space that fits.
 */
function wrapLargeLine(line: LineContent): LineContent[] {
  const lines = line.text.match(/^[^:]{1,16}:|\S.{0,16}(?= |$)|\S+/g) ?? [];
  return lines.map((text) => ({ ...line, text }));
}

/** Returns the width of small text in pixels. Korean characters are wider. */
export function estimateMonoWidth(text: string): number {
  return [...text].reduce((sum, char) => sum + (char > '\u1100' ? 12.9 : MONO_CHAR_WIDTH), 0);
}

/**
 * Centers a line on its box, unless it would extend past the figure's area into the answer options
 * and closing text.
 */
function alignWithinBounds(
  box: Box,
  width: number,
  bounds: ClientLayoutContext['bounds'],
  isNarrow: boolean,
): Pick<TextLine, 'x' | 'anchor'> {
  const right = bounds.x + bounds.width;
  return width > box.width && box.x + width / 2 > right
    ? // On a phone the adjacent member needs all the space that is left.
      { x: isNarrow ? right : box.x + box.width / 2, anchor: 'end' }
    : { x: box.x, anchor: 'middle' };
}

import { printDuration } from '../../../ui/narration';
import type { ClientView } from '../../client/types';
import type { RaftTexts } from './raftTexts';
import { type CutLine, distance, type Point } from './ringGeometry';

/** A client of a lesson: a box with its name, and what it has heard. */
export interface BoxMark extends Point {
  readonly id: string;
  readonly name: string;
  readonly width: number;
  readonly height: number;
  /** Whom it talks to, as an entity. */
  readonly member: string;
  /** What it has heard, verbatim, what that means, and after how long. */
  readonly words: readonly Line[];
  readonly outcome: ClientView['operations'][number]['outcome'];
  /** Its process has ended. */
  readonly isDead?: boolean;
}
interface Line extends Point {
  readonly text: string;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly tone: 'typed' | 'heard' | 'meaning' | 'waited' | 'lost';
}

interface Circle extends Point {
  readonly id: string;
  readonly r: number;
}

/** What stands where when a client looks for its place. */
export interface Surroundings {
  readonly members: readonly Circle[];
  readonly counts: readonly Omit<Line, 'tone'>[];
  readonly line: CutLine | null;
  readonly room: Point & { readonly width: number; readonly height: number };
  readonly isNarrow: boolean;
  readonly isLarge: boolean;
  /** There is no room for more than a line at each client. */
  readonly isCrowded: boolean;
  /** Two talk to one member: their lines need a long way to part. */
  readonly isPair: boolean;
  /** What a question hangs on. */
  readonly asked: string;
  readonly texts: RaftTexts;
  /** Where members come and go, an operator stands level with this one, and its commands are written out. */
  readonly beside?: Point & { readonly r: number };
}

/** Mean widths of letters at 20 and at 14 px, the latter as machines write. Korean ones are wider. */
const LETTER = { latin: 10.6, korean: 18 };
const MONO = 8.45;
/** So much larger are small letters on a projector. */
export const LARGE = 20 / 14;

/** So much higher is a box with its answer in it: between two boxes it could be that of either. */
const ANSWER = 14;

/** Of a client's name, in pixels. */
export function nameWidth(name: string): number {
  return [...name].reduce(
    (sum, letter) => sum + (letter > '\u1100' ? LETTER.korean : LETTER.latin),
    0,
  );
}

/** Those who have asked something, in the order in which they did: who comes later finds another place. */
export function layoutBoxes(
  clients: readonly ClientView[],
  now: number,
  around: Surroundings,
): BoxMark[] {
  const asking = clients
    .filter(({ operations }) => operations.length > 0)
    .sort((a, b) => (a.operations[0]?.sentAt ?? 0) - (b.operations[0]?.sentAt ?? 0));
  const boxes: BoxMark[] = [];
  for (const client of asking) {
    const newest = client.operations.at(-1);
    const target = around.members.find(({ id }) => id === `etcd/${newest?.member}`);
    if (newest === undefined || target === undefined) continue;
    const size = {
      width: Math.max(around.isNarrow ? 96 : 112, nameWidth(client.name) + 32),
      height:
        (around.isNarrow ? 40 : around.room.height < 600 ? 48 : 56) +
        (around.isCrowded ? ANSWER : 0),
    };
    // It keeps its place when it turns to another member.
    const first = around.members.find(({ id }) => id === `etcd/${client.operations[0]?.member}`);
    const { beside, room } = around;
    const isOperator = beside !== undefined && boxes.length === 0;
    const place = isOperator
      ? { x: Math.min(beside.x + 9 * beside.r, room.x + room.width - size.width / 2), y: beside.y }
      : placeFor(size, first ?? target, boxes, around);
    boxes.push({
      id: client.id,
      name: client.name,
      ...size,
      ...place,
      member: target.id,
      outcome: newest.outcome,
      // Where a phone asks what it will hear, a mark stands in place of its words.
      words: isOperator
        ? commandOf(newest, { ...size, ...place }, around)
        : around.isNarrow && around.asked === client.id && newest.outcome === 'waiting'
          ? []
          : wordsOf(newest, now, { ...size, ...place }, target, around),
    });
  }
  return boxes;
}

type Box = Pick<BoxMark, 'x' | 'y' | 'width' | 'height'>;

/** A lower room has a ring so small that a cut passes close by the lower members. */
export const LOW = 500;

/** So far apart are the places that are tried. */
const GRID = 8;

/** Beside the ring, level with its member where nothing stands between them, and on its side of a cut. */
function placeFor(
  size: { readonly width: number; readonly height: number },
  target: Circle,
  taken: readonly Box[],
  around: Surroundings,
): Point {
  const { members, room, isNarrow } = around;
  // Who talks to the lower members stands beside these, where a cut leaves room, and stays there when it heals.
  const middle = members.reduce((sum, { y }) => sum + y, 0) / members.length;
  const isLow = target.y > middle + target.r;
  const level = isLow ? members.filter(({ y }) => y > middle + target.r) : members;
  const right = Math.max(...level.map(({ x, r }) => x + r));
  const wide = room.x + room.width - size.width / 2;
  const close = room.height < LOW ? 16 : 48;
  const gap = isNarrow ? (isLow ? -target.r : 20) : isLow && !around.isPair ? close : 98;
  const wanted = { x: Math.min(right + gap + size.width / 2, wide), y: target.y };
  let best = { ...wanted, cost: costOf({ ...wanted, ...size }, wanted, target, taken, around) };
  if (best.cost === 0) return wanted;
  const top = room.y + size.height / 2 + 8;
  const bottom = room.y + room.height - size.height / 2 - 4;
  for (let x = wanted.x; x >= room.x + size.width / 2; x -= GRID)
    for (let y = top; y <= bottom; y += GRID) {
      const cost = costOf({ x, y, ...size }, wanted, target, taken, around);
      if (cost < best.cost) best = { x, y, cost };
    }
  return { x: best.x, y: best.y };
}

/** How far it is from where one looks for it; much more for what would be misread. */
function costOf(
  box: Box,
  wanted: Point,
  target: Circle,
  taken: readonly Box[],
  { members, line, isNarrow, isCrowded }: Surroundings,
): number {
  // A column is kept before a row, and filled downwards.
  let cost =
    Math.abs(box.y - wanted.y) * (box.y < wanted.y ? 2 : 1) + Math.abs(box.x - wanted.x) * 3;
  const between = (isNarrow ? 28 : 76) - (isCrowded ? ANSWER : 0);
  for (const other of taken)
    if (
      Math.abs(box.x - other.x) < (box.width + other.width) / 2 + 8 &&
      Math.abs(box.y - other.y) < (box.height + other.height) / 2 + between
    )
      cost += 10_000;
  const middle = {
    x: members.reduce((sum, { x }) => sum + x, 0) / members.length,
    y: members.reduce((sum, { y }) => sum + y, 0) / members.length,
  };
  const radius = Math.hypot(target.x - middle.x, target.y - middle.y);
  if (toBox(middle, box) < radius) cost += 4_000;
  for (const one of members) {
    if (toBox(one, box) < one.r + 8) cost += 10_000;
    if (one.id === target.id) continue;
    const clear = toLine(one, box, target) - one.r;
    cost += clear < 3 ? 2_000 : Math.max(0, 10 - clear) * 4;
  }
  // A message has a way to go.
  if (toBox(target, box) - target.r < (isNarrow ? 16 : 60)) cost += 3_000;
  if (line !== null) {
    const side = Math.sign(distance(line, target));
    const corners = [-1, 1].flatMap((h) =>
      [-1, 1].map((v) => ({ x: box.x + (h * box.width) / 2, y: box.y + (v * box.height) / 2 })),
    );
    if (corners.some((corner) => distance(line, corner) * side < 16)) cost += 5_000;
    // Worse than any crowding: it would talk across the cut.
    if (distance(line, box) * side < 0) cost += 20_000;
  }
  return cost;
}

function toBox({ x, y }: Point, box: Box): number {
  return Math.hypot(
    Math.max(0, Math.abs(x - box.x) - box.width / 2),
    Math.max(0, Math.abs(y - box.y) - box.height / 2),
  );
}

/** From a point to the line between two others. */
function toLine(point: Point, from: Point, to: Point): number {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const share = ((point.x - from.x) * dx + (point.y - from.y) * dy) / (dx * dx + dy * dy || 1);
  const t = Math.min(1, Math.max(0, share));
  return Math.hypot(from.x + dx * t - point.x, from.y + dy * t - point.y);
}

/** Above it what it has heard, below it for how long it waits; all to its right where a phone has no more room below. */
function wordsOf(
  { label, outcome, text, sentAt, answeredAt }: ClientView['operations'][number],
  now: number,
  box: Box,
  target: Point,
  around: Surroundings,
): Line[] {
  const { texts, room, isNarrow, isCrowded, isLarge } = around;
  const [top, bottom] = [box.y - box.height / 2, box.y + box.height / 2];
  const isLow = bottom + 28 > room.y + room.height;
  const since = printDuration(roundedTo((answeredAt ?? now) - sentAt));
  const waited: Said = {
    text: outcome === 'waiting' ? since : texts.stage.after(since),
    tone: 'waited',
  };
  // A value that was read is written as members hold it.
  const key =
    outcome === 'ok' && /^[^\s=]+$/.test(text) ? /^get (\S+)$/.exec(label)?.[1] : undefined;
  const heard =
    outcome === 'waiting' ? [] : heardBy(key === undefined ? text : `${key}=${text}`, texts);
  // What an error means is shorter than its text.
  const [said = waited, meaning] = heard;
  const brief = meaning === undefined ? said : { ...meaning, text: texts.stage.silence };
  if (isCrowded) {
    const fits = widthOf(brief.text) * (isLarge ? LARGE : 1) < box.width;
    return [{ ...brief, x: box.x, y: bottom + (fits ? -10 : isLarge ? 22 : 13), anchor: 'middle' }];
  }
  if (isLow && isNarrow) {
    const x = box.x + box.width / 2 + 6;
    const lines = [...heard, waited];
    return lines.map((line, i) => ({
      ...line,
      x,
      y: box.y + 5 + (i - (lines.length - 1) / 2) * 18,
      anchor: 'start',
    }));
  }
  const lines = isLarge ? heard.flatMap(broken) : heard;
  const under = { ...waited, x: box.x, y: bottom + 24, anchor: 'middle' as const };
  // Its line to a member below would strike the time out.
  const isCrossed =
    target.y > under.y &&
    (Math.abs(target.x - box.x) * (bottom + 12 - box.y)) / (target.y - box.y) <
      (widthOf(waited.text) * (isLarge ? LARGE : 1)) / 2;
  // Low on the stage there is the cut right above it: large letters leave room for the answer only.
  const isAbove = isLow ? !(isLarge && lines.length > 0) : isCrossed;
  const above = isAbove ? [...lines, waited] : lines;
  const stack = (all: readonly Said[]) =>
    all.map((line, i) => ({
      ...line,
      ...inside(box, widthOf(line.text) * (isLarge ? LARGE : 1), room, isNarrow),
      y: top - 12 - (all.length - 1 - i) * (isLarge ? 22 : 20),
    }));
  // It says less rather than write over somebody, or over the stage's upper edge.
  const shorter =
    meaning === undefined ? [] : [above.filter(({ tone }) => tone === 'heard'), [brief]];
  const ways = [above, ...shorter].map(stack);
  return [
    ...(ways.find((way) => !way.some((line) => covers(line, around))) ?? ways.at(-1) ?? []),
    ...(isLow || isCrossed ? [] : [under]),
  ];
}

/** Above it, as on a terminal: the command, and under that the error or "ok". */
function commandOf(
  { label, outcome, text }: ClientView['operations'][number],
  box: Box,
  { texts, isLarge, beside }: Surroundings,
): Line[] {
  // A long error reaches over the member, and the line around it.
  const above = Math.max(box.height / 2 + (isLarge ? 38 : 24), 1.45 * (beside?.r ?? 0) + 8);
  const answer = outcome === 'waiting' ? '' : outcome === 'ok' ? texts.stage.ok : `✕ ${text}`;
  const heard = answer.match(/\S.{0,39}(?= |$)|\S+/g) ?? [''];
  return [label, ...heard].map((line, i) => ({
    text: line,
    tone: i === 0 ? 'typed' : 'heard',
    x: box.x + box.width / 2,
    y: box.y - above - (heard.length - i) * (isLarge ? 24 : 18),
    anchor: 'end',
  }));
}

function covers(line: Line, { members, counts, isLarge }: Surroundings): boolean {
  const boxOf = ({ x, y, anchor }: Omit<Line, 'tone'>, width: number, height: number): Box => ({
    x: x + { start: 0.5, middle: 0, end: -0.5 }[anchor] * width,
    y: y - 6,
    width,
    height,
  });
  // What is not verbatim is set in narrower letters.
  const scale = (isLarge ? LARGE : 1) * (line.tone === 'heard' ? 1 : 0.85);
  const own = boxOf(line, widthOf(line.text) * scale, isLarge ? 20 : 14);
  return (
    line.y < own.height ||
    members.some((one) => toBox(one, own) < one.r) ||
    counts.some(
      (one) => toBox(own, boxOf(one, nameWidth(one.text) + own.width, 20 + own.height)) === 0,
    )
  );
}

/** Whole milliseconds: a counter that shows more of them cannot be read. */
function roundedTo(micros: number): number {
  return Math.max(0, Math.round(micros / 1_000) * 1_000);
}

type Said = Pick<Line, 'text' | 'tone'>;

/** Verbatim, and what an error's text means. */
function heardBy(text: string, texts: RaftTexts): Said[] {
  const said = text === '' || text === 'OK' ? texts.stage.ok : text;
  const meaning = texts.stage.means(said);
  return [
    { text: said, tone: 'heard' },
    ...(meaning === null ? [] : [{ text: meaning, tone: 'meaning' as const }]),
  ];
}

/** In large letters a long line would reach the members: it breaks behind its colon, else at the last space that fits. */
function broken(said: Said): Said[] {
  const lines = said.text.match(/^[^:]{1,16}:|\S.{0,16}(?= |$)|\S+/g) ?? [];
  return lines.map((text) => ({ ...said, text }));
}

/** Of small letters, in pixels; Korean ones are wider. */
export function widthOf(text: string): number {
  return [...text].reduce((sum, letter) => sum + (letter > '\u1100' ? 12.9 : MONO), 0);
}

/** Centred, but for what would reach out of the room, where options and the end's words stand. */
function inside(
  box: Box,
  width: number,
  room: Surroundings['room'],
  isNarrow: boolean,
): Pick<Line, 'x' | 'anchor'> {
  const right = room.x + room.width;
  return width > box.width && box.x + width / 2 > right
    ? // On a phone the member beside it needs all that can be had.
      { x: isNarrow ? right : box.x + box.width / 2, anchor: 'end' }
    : { x: box.x, anchor: 'middle' };
}

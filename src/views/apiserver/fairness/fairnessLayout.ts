/**
 * Draws API Priority and Fairness. Each priority level has a row with its name, its users' queues
 * and its seats (its share of the server's concurrency). Below are the CPU, watch cache and etcd.
 */

import { sumBy } from '../../../sim/base/kernel/lists';
import type {
  FairnessView,
  FlowView,
  LevelView,
} from '../../../sim/cluster/inspection/apiserver/fairnessView';
import { type Area, area, clamp } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { buildRect } from '../../../viz/kit/paths';
import { createQueueMark } from '../../../viz/kit/queue';
import { createTagMark } from '../../../viz/kit/tag';
import { assignLayer, type Mark, type MarkPart, type Tone } from '../../../viz/marks';
import { type FairnessTexts, fairnessTexts, MAIN_LEVELS } from './fairnessTexts';

interface Canvas {
  readonly width: number;
  readonly height: number;
  readonly isNarrow: boolean;
  readonly lang: 'en' | 'ko';
}

interface Row {
  readonly level: LevelView;
  readonly server: string;
  readonly texts: FairnessTexts;
  readonly name: Area;
  readonly queues: Area;
  readonly seats: Area;
  readonly limit: Area;
}

/** Default levels that are left out, to keep the picture readable. */
const MINOR_LEVELS = ['catch-all', 'system', 'workload-high'];
const MAX_CUSTOM_LEVELS = 1;
const MAX_QUEUES = 2;
const HEADER_HEIGHT = 18;
const GAP = 12;
const QUEUE_HEIGHT = 18;
const BOX_HEIGHT = 24;
/** A level with more own seats than `minSeats` gets a row that is `factor` times as tall. */
const TALL_ROW = { minSeats: 150, factor: 2.1 };
/** Bounds for the distance between seats (the pitch), and the fraction of it that a seat fills. */
const SEAT = { minPitch: 2, maxPitch: 10, fill: 0.78 };
/** The width reserved for a queue's text, and (below) the width of one waiting request. */
const QUEUE_TEXT_WIDTH = 88;
const QUEUE_KEY_WIDTH = 12.5;
const SERVICE_ACCOUNT_TONES = ['w0', 'w1', 'w2', 'w3', 'w4', 'w5'] as const;
/** The CPU is drawn as full once its usage reaches this fraction of its limit. */
const FULL_CPU_SHARE = 0.95;
const NAME_WIDTH = { narrow: 104, wide: 150 };
const LIMIT_WIDTH = { narrow: 30, wide: 80 };
/** A row has room for this many times its own seats, so that borrowing rarely resizes them. */
const BORROWING_ROOM = 1.75;
const QUEUE_COLUMN = { narrowWidth: 104, wideShare: 0.25 };
/** The vertical centers of texts, from the top of the header or of their cell. */
const TEXT_Y = { header: 8, level: 6, members: 20, unlimited: 8 };
/** Above and below the content of a row. */
const ROW_PADDING = 3;
const RULE_THICKNESS = 0.6;
const QUEUE_GAP = 2;
const SEAT_PITCH_STEP = 0.25;
/**
 * Offsets of the tag that counts rejected requests. The tag is below the level's name, or left of
 * the queue if the row is too short.
 */
const REJECTED_TAG = { belowNameY: 30, besideY: 11, besideWidth: 84 };
const FOOTER = { topGap: 10, lineGap: 4, columnGap: 6 };
/** The CPU's share of the footer's width, and the watch cache's share of the rest. */
const FOOTER_SHARES = { cpu: 0.3, cache: 0.68 };

function chooseLevels({ levels }: FairnessView): LevelView[] {
  const main = MAIN_LEVELS.flatMap((name) => levels.filter((level) => level.name === name));
  const custom = levels.filter(({ name }) => ![...MAIN_LEVELS, ...MINOR_LEVELS].includes(name));
  // With Priority and Fairness disabled, a server has no default levels and only two others, so
  // both are shown.
  return main.length === 0 ? custom : [...main, ...custom.slice(0, MAX_CUSTOM_LEVELS)];
}

function getRelativeHeight({ nominalSeats }: LevelView): number {
  return nominalSeats > TALL_ROW.minSeats ? TALL_ROW.factor : 1;
}

export function layoutFairness(view: FairnessView, canvas: Canvas): Mark[] {
  const { width, height, isNarrow, lang } = canvas;
  const texts = fairnessTexts[lang];
  const levels = chooseLevels(view);
  const nameWidth = isNarrow ? NAME_WIDTH.narrow : NAME_WIDTH.wide;
  const queueWidth = isNarrow ? QUEUE_COLUMN.narrowWidth : QUEUE_COLUMN.wideShare * width;
  const gap = isNarrow ? GAP / 2 : GAP;
  const seatsX = nameWidth + queueWidth + 2 * gap;
  const limitWidth = isNarrow ? LIMIT_WIDTH.narrow : LIMIT_WIDTH.wide;
  const footerLines = isNarrow ? 2 : 1;
  const footerHeight = footerLines * (BOX_HEIGHT + FOOTER.lineGap) - FOOTER.lineGap + FOOTER.topGap;
  const rowsHeight = height - HEADER_HEIGHT - footerHeight - FOOTER.lineGap;
  const usualRowHeight = rowsHeight / sumBy(levels, getRelativeHeight);
  let y = HEADER_HEIGHT;
  const rows = levels.map((level): Row => {
    const top = y;
    const rowHeight = usualRowHeight * getRelativeHeight(level);
    y += rowHeight;
    const toCell = (x: number, cellWidth: number) =>
      area(x, top + ROW_PADDING, cellWidth, rowHeight - 2 * ROW_PADDING);
    return {
      level,
      server: view.id,
      texts,
      name: toCell(0, nameWidth),
      queues: toCell(nameWidth + gap, queueWidth),
      limit: toCell(seatsX, limitWidth),
      seats: toCell(seatsX + limitWidth, width - seatsX - limitWidth),
    };
  });
  // One size for all seats, so that the levels can be compared.
  const pitch = Math.min(SEAT.maxPitch, ...rows.map(fitSeatPitch));
  const header = (id: string, text: string, x: number) =>
    createLabelMark({ id, text, style: 'quiet' }, { x, y: TEXT_Y.header }, BASE_FONT_SIZE);
  return [
    ...assignLayer('levels', [
      header('level', texts.level, 0),
      header('seats', texts.seats, seatsX),
      ...rows.flatMap((row) => [
        ...layoutName(row),
        ...layoutLimit(row, canvas),
        layoutSeats(row, pitch),
      ]),
    ]),
    ...assignLayer('queues', [
      header('queues', texts.queues, nameWidth + gap),
      ...rows.flatMap(layoutQueues),
    ]),
    ...layoutFooter(view, canvas, y + FOOTER.topGap),
  ];
}

/** The largest pitch at which all seats of a level fit into its row. */
function fitSeatPitch({ level, seats: { width, height } }: Row): number {
  let pitch = SEAT.maxPitch;
  const getCapacity = () => Math.floor(width / pitch) * Math.floor(height / pitch);
  const needed = Math.max(level.seats ?? 0, BORROWING_ROOM * level.nominalSeats);
  while (pitch > SEAT.minPitch && getCapacity() < needed) pitch -= SEAT_PITCH_STEP;
  return pitch;
}

function layoutName({ level, server, texts, name, seats }: Row): Mark[] {
  const label = texts.describeLevel(level.name, level.seats === null ? null : level.nominalSeats);
  const title = { id: `level/${level.name}`, entity: server, text: level.name, label };
  const members = { id: `members/${level.name}`, text: texts.members[level.name] ?? '' };
  const rule = area(0, name.y - ROW_PADDING, seats.x + seats.width, RULE_THICKNESS);
  return [
    createKitMark('box', { id: `rule/${level.name}` }, 'muted', rule, { body: { fill: 'rule' } }),
    createLabelMark(
      { ...title, style: 'strong' },
      { x: 0, y: name.y + TEXT_Y.level },
      BASE_FONT_SIZE,
      name.width,
    ),
    createLabelMark(
      { ...members, style: 'quiet' },
      { x: 0, y: name.y + TEXT_Y.members },
      BASE_FONT_SIZE,
      name.width,
    ),
  ];
}

/** The level's current limit and, if there is room, how many seats it has borrowed or lent. */
function layoutLimit({ level, server, texts, limit }: Row, { isNarrow }: Canvas): Mark[] {
  const { name, seats, nominalSeats } = level;
  if (seats === null) return [];
  const about = { entity: server, label: texts.describeLimit(seats, nominalSeats) };
  const count = createLabelMark(
    { ...about, id: `limit/${name}`, text: String(seats), style: 'strong' },
    { x: limit.x, y: limit.y + TEXT_Y.level },
    BASE_FONT_SIZE,
    limit.width,
  );
  const borrowed = seats - nominalSeats;
  if (isNarrow || borrowed === 0) return [count];
  const text = borrowed > 0 ? texts.borrowed(borrowed) : texts.lent(-borrowed);
  const loan = createLabelMark(
    { id: `loan/${name}`, text, style: 'quiet' },
    { x: limit.x, y: limit.y + TEXT_Y.members },
    BASE_FONT_SIZE,
    limit.width,
  );
  return [count, loan];
}

/** Returns the last part of a user name: `agent` for `system:serviceaccount:default:agent`. */
const getShortUser = (user: string) => user.slice(user.lastIndexOf(':') + 1);

/** Returns a user's color. A ServiceAccount's is hashed from its name, so all rows agree. */
function getUserTone({ user }: FlowView): Tone {
  if (user.startsWith('system:node:')) return 'kubelet';
  if (!user.startsWith('system:serviceaccount:')) return 'ink';
  const nameHash = sumBy([...getShortUser(user)], (char) => char.charCodeAt(0));
  return SERVICE_ACCOUNT_TONES[nameHash % SERVICE_ACCOUNT_TONES.length] ?? 'w0';
}

/**
 * A grid of seats. Each user's seats are filled in that user's color, and free ones are outlines.
 */
function layoutSeats({ level, server, texts, limit, seats: bounds }: Row, pitch: number): Mark {
  const { name, seats, flows } = level;
  const id = `seats/${name}`;
  if (seats === null) {
    const item = { id, text: texts.unlimited, style: 'quiet' };
    return createLabelMark(
      item,
      { x: limit.x, y: bounds.y + TEXT_Y.unlimited },
      BASE_FONT_SIZE,
      limit.width + bounds.width,
    );
  }
  const columns = Math.floor(bounds.width / pitch);
  const drawnCount = Math.min(seats, columns * Math.floor(bounds.height / pitch));
  const buildSeats = (from: number, to: number) =>
    Array.from({ length: Math.max(0, Math.min(to, drawnCount) - from) }, (_, i) => {
      const [column, line] = [(from + i) % columns, Math.floor((from + i) / columns)];
      return buildRect(area(column * pitch, line * pitch, SEAT.fill * pitch, SEAT.fill * pitch));
    }).join('');
  let takenCount = 0;
  const takenParts = flows.map((flow): MarkPart => {
    takenCount += flow.seats;
    return {
      path: buildSeats(takenCount - flow.seats, takenCount),
      fill: 'tone',
      tone: getUserTone(flow),
    };
  });
  const freePart: MarkPart = {
    path: buildSeats(takenCount, seats),
    stroke: 'edge',
    strokeWidth: 0.6,
  };
  const item = { id, entity: server, label: texts.describeSeats(takenCount, seats) };
  const parts = [freePart, ...takenParts].filter(({ path }) => path !== '');
  return createKitMark('box', item, 'muted', bounds, { body: {}, parts });
}

/** A queue for each user who waits, and the count of rejected requests. */
function layoutQueues({ level, server, texts, queues: bounds }: Row): Mark[] {
  const { name, seats, flows, hasQueues, rejected } = level;
  // A level without a limit neither queues nor rejects.
  if (seats === null) return [];
  const pitch = QUEUE_HEIGHT + QUEUE_GAP;
  const lines = Math.max(1, Math.floor((bounds.height + ROW_PADDING) / pitch));
  const waiting = flows.filter((flow) => flow.waiting > 0).slice(0, Math.min(lines, MAX_QUEUES));
  // If no request is waiting, a single empty queue is drawn, represented by null.
  const queuedFlows = waiting.length > 0 ? waiting : [null];
  const queues = queuedFlows.flatMap((flow, i) => {
    const queueArea = area(bounds.x, bounds.y + i * pitch, bounds.width, QUEUE_HEIGHT);
    const user = getShortUser(flow?.user ?? '');
    const id = `queue/${name}/${i}`;
    if (!hasQueues)
      return createBoxMark(
        { id, variant: 'empty', text: texts.noQueue },
        queueArea,
        BASE_FONT_SIZE,
      );
    const label = texts.describeQueue(user, flow?.waiting ?? 0);
    const item = { id, entity: server, label, tone: flow ? getUserTone(flow) : 'muted' } as const;
    if (flow === null) return createQueueMark(item, queueArea, BASE_FONT_SIZE);
    const text = texts.waiting(user, flow.waiting);
    const fittingKeys = Math.floor((bounds.width - QUEUE_TEXT_WIDTH) / QUEUE_KEY_WIDTH);
    const keyCount = clamp(flow.waiting, 1, fittingKeys);
    return createQueueMark({ ...item, name: text, keyCount }, queueArea, BASE_FONT_SIZE);
  });
  if (rejected === 0) return queues;
  const tag = {
    id: `rejected/${name}`,
    entity: server,
    text: texts.rejected(rejected),
    label: texts.describeRejected(rejected),
    tone: 'fail',
    isSolid: true,
  } as const;
  const hasRoomUnderName = lines > 1;
  const tagMark = hasRoomUnderName
    ? createTagMark(tag, { x: 0, y: bounds.y + REJECTED_TAG.belowNameY }, BASE_FONT_SIZE)
    : createTagMark(
        tag,
        { x: bounds.x - REJECTED_TAG.besideWidth, y: bounds.y + REJECTED_TAG.besideY },
        BASE_FONT_SIZE,
      );
  return [...queues, tagMark];
}

/**
 * Draws boxes for the resources that all levels share: the CPU, the watch cache and etcd. A busy
 * resource's box is filled.
 */
function layoutFooter(view: FairnessView, canvas: Canvas, y: number): Mark[] {
  const { id: entity, cpu, lists, watches } = view;
  const { width, isNarrow, lang } = canvas;
  const texts = fairnessTexts[lang];
  const cpuArea = area(0, y, isNarrow ? width : FOOTER_SHARES.cpu * width, BOX_HEIGHT);
  const [left, top] = isNarrow
    ? [0, y + BOX_HEIGHT + FOOTER.lineGap]
    : [cpuArea.width + FOOTER.columnGap, y];
  const cacheArea = area(left, top, FOOTER_SHARES.cache * (width - left), BOX_HEIGHT);
  const etcdX = left + cacheArea.width + FOOTER.columnGap;
  const createBox = (id: string, text: string, details: string[], tone: Tone, isBusy: boolean) => {
    const label = `${text}: ${details[0]}`;
    return { id, entity, text, details, tone, label, variant: isBusy ? 'solid' : 'plain' } as const;
  };
  const isCpuFull = cpu.used > 0 && cpu.used >= FULL_CPU_SHARE * cpu.limit;
  const cacheDetails = [
    `${texts.lists(lists.cache)}, ${texts.watches(watches)}`,
    texts.lists(lists.cache),
  ];
  return [
    ...assignLayer('cpu', [
      createBoxMark(
        createBox('cpu', 'CPU', texts.cpu(cpu.used, cpu.limit), 'apiserver', isCpuFull),
        cpuArea,
      ),
    ]),
    ...assignLayer('cache', [
      createBoxMark(
        createBox('cache', texts.cache, cacheDetails, 'apiserver', lists.cache > 0),
        cacheArea,
      ),
      createBoxMark(
        createBox('etcd', 'etcd', [texts.lists(lists.etcd)], 'etcd', lists.etcd > 0),
        area(etcdX, top, width - etcdX, BOX_HEIGHT),
      ),
    ]),
  ];
}

/** Layout of the revision axis and its watch lanes. */

import type { EtcdView, StoreView, WatchView, WriteView } from '../../sim/etcd/storeViews';
import { getMultiples, getRoundStep } from '../../viz/axis';
import type { StoreTexts } from './storeTexts';

/**
 * Half the width of the slider's thumb, so that the axis spans the positions of the thumb's center.
 */
export const AXIS_PADDING = 9;
/**
 * Vertical positions in reference pixels, from the top: range labels, slider, marks, numbers, then
 * the watch lanes.
 */
export const SLIDER_Y = 28;
const MARKS_Y = 50;
const NUMBERS_Y = 70;
const LANES_TOP = 80;
/** Writes closer together than this are drawn as strokes instead of marks. */
const MIN_MARK_SPACING = 8;
const MIN_NUMBER_SPACING = 30;

interface AxisInput {
  readonly view: Pick<EtcdView, 'newest' | 'revision' | 'writes' | 'watches' | 'member'>;
  readonly store: Pick<StoreView, 'revision' | 'compacted' | 'revisionsBehind'>;
  readonly width: number;
  readonly selection: string | null;
  readonly texts: StoreTexts;
}

export interface WriteMark {
  /** `revision/8`. */
  readonly id: string;
  readonly x: number;
  readonly y: number;
  readonly kind: 'put' | 'delete';
  readonly isShown: boolean;
  readonly label: string;
  /** The written value, if a lesson figure has space for it; otherwise a symbol is drawn. */
  readonly valueLabel?: ValuePlate;
}

/** A value label positioned on the axis. */
export interface ValuePlate {
  readonly x: number;
  readonly text: string;
  readonly width: number;
  readonly height: number;
}

/** A labeled range of revisions that cannot be read. */
interface UnreadableRange {
  readonly x: number;
  readonly width: number;
  readonly textX: number;
  readonly anchor: 'start' | 'end';
  readonly label: string;
}

/** Positions of writes that are too dense for marks. The slider can still reach each one. */
interface WriteStrokes {
  readonly y: number;
  readonly puts: readonly number[];
  readonly deletes: readonly number[];
}

export interface AxisMarks {
  readonly width: number;
  readonly height: number;
  /** The vertical band that unreadable ranges cover; the full height if absent. */
  readonly rangeBand?: { readonly y: number; readonly height: number };
  readonly compactedRange: UnreadableRange | null;
  readonly futureRange: UnreadableRange | null;
  readonly numbers: readonly { readonly x: number; readonly y: number; readonly text: string }[];
  /** Empty if the writes are too dense for marks and `strokes` is used instead. */
  readonly writes: readonly WriteMark[];
  readonly strokes: WriteStrokes | null;
  /** Position of the shown revision; null if none is highlighted. */
  readonly shownX: number | null;
  readonly lanes: readonly WatchLaneMark[];
}

/** Maps a revision between 1 and the newest to its x position. */
export function getRevisionX(revision: number, newest: number, width: number): number {
  const share = newest <= 1 ? 0 : (revision - 1) / (newest - 1);
  return AXIS_PADDING + Math.min(1, Math.max(0, share)) * (width - 2 * AXIS_PADDING);
}

/** Lays out the revision axis under the slider, and the watch lanes along it. */
export function layoutRevisionAxis({ view, store, width, selection, texts }: AxisInput): AxisMarks {
  const { newest, revision, writes, watches, member } = view;
  const x = (at: number) => getRevisionX(at, newest, width);
  const step = (width - 2 * AXIS_PADDING) / Math.max(1, newest - 1);
  const isDense = step < MIN_MARK_SPACING;
  const lanes = layoutLanes({
    watches,
    x,
    width,
    top: LANES_TOP,
    newest: store.revision,
    selection,
    texts,
  });
  return {
    width,
    height: lanes.at(-1)?.bottom ?? LANES_TOP,
    compactedRange: layoutCompactedRange(store.compacted, x, width, texts),
    futureRange:
      store.revisionsBehind === 0 ? null : layoutFutureRange(store, member, x, width, texts),
    numbers: getNumberedRevisions(newest, step).map((at) => ({
      x: x(at),
      y: NUMBERS_Y,
      text: String(at),
    })),
    writes: isDense ? [] : writes.map((write) => layoutWriteMark(write, revision, x, texts)),
    strokes: isDense ? layoutWriteStrokes(writes, x) : null,
    shownX: x(revision),
    lanes,
  };
}

type Scale = (revision: number) => number;

/** A range narrower than this has its label next to it instead of inside. */
const RANGE_LABEL_WIDTH = 150;

function layoutCompactedRange(
  compacted: number,
  x: Scale,
  width: number,
  texts: StoreTexts,
): UnreadableRange | null {
  if (compacted === 0) return null;
  const end = x(compacted);
  const fits = end > RANGE_LABEL_WIDTH;
  return {
    x: 0,
    width: end,
    textX: fits ? 4 : Math.min(end + 6, width - 4),
    anchor: 'start',
    label: texts.compacted(String(compacted)),
  };
}

function layoutFutureRange(
  { revision, revisionsBehind }: AxisInput['store'],
  member: string,
  x: Scale,
  width: number,
  texts: StoreTexts,
): UnreadableRange {
  const start = x(revision);
  return {
    x: start,
    width: width - start,
    textX: width - 4,
    anchor: 'end',
    label: texts.notYetApplied(member, revisionsBehind),
  };
}

/**
 * Returns the revisions that get a number: all, or round ones if space is short. Revision 1 always
 * does.
 */
function getNumberedRevisions(newest: number, step: number): readonly number[] {
  const stride = Math.max(1, getRoundStep(MIN_NUMBER_SPACING / step));
  return [1, ...getMultiples(stride, 2, newest)];
}

export function layoutWriteMark(
  { revision, puts, deletes }: WriteView,
  shownRevision: number,
  x: Scale,
  texts: StoreTexts,
): WriteMark {
  return {
    id: `revision/${revision}`,
    x: x(revision),
    y: MARKS_Y,
    kind: puts.length > 0 ? 'put' : 'delete',
    isShown: revision === shownRevision,
    label: texts.writes(String(revision), describeWrite({ puts, deletes }, texts)),
  };
}

function layoutWriteStrokes(writes: readonly WriteView[], x: Scale): WriteStrokes {
  const toPositions = (subset: readonly WriteView[]) => subset.map(({ revision }) => x(revision));
  return {
    y: MARKS_Y,
    puts: toPositions(writes.filter(({ puts }) => puts.length > 0)),
    deletes: toPositions(writes.filter(({ puts }) => puts.length === 0)),
  };
}

const MAX_NAMED_KEYS = 3;

/** Formats a write as `put /a, /b; delete /c`, naming the first few keys. */
export function describeWrite(
  { puts, deletes }: Pick<WriteView, 'puts' | 'deletes'>,
  texts: StoreTexts,
): string {
  const describeKeys = (verb: string, keys: readonly string[]) =>
    keys.length === 0
      ? []
      : [
          `${verb} ${keys.slice(0, MAX_NAMED_KEYS).join(', ')}${keys.length > MAX_NAMED_KEYS ? ' …' : ''}`,
        ];
  return [...describeKeys(texts.put, puts), ...describeKeys(texts.delete, deletes)].join('; ');
}

/** Describes a watch's progress in a few words. */
export function describeWatchProgress(watch: WatchView, texts: StoreTexts): string {
  if (watch.state === 'canceled') return texts.canceled;
  if (watch.delivered > 0) return texts.delivered(String(watch.delivered));
  return watch.state === 'opening' ? texts.opening : texts.nothingDelivered;
}

/** A lane has a line of text, the bar below it, and any error below that. In reference pixels. */
const LANE_TEXT_Y = 16;
const LANE_BAR_Y = 26;
const LANE_HEIGHT = 36;
const ERROR_LINE_HEIGHT = 15;
/**
 * Approximate character width of the monospace font, and the width reserved on the right for the
 * progress text.
 */
const CHAR_WIDTH = 7.2;
const PROGRESS_WIDTH = 140;

export interface WatchLaneMark {
  /** `watch/client/c2#1`. */
  readonly id: string;
  readonly top: number;
  readonly bottom: number;
  readonly textY: number;
  readonly y: number;
  readonly title: string;
  readonly command: string;
  readonly commandX: number;
  readonly progress: string;
  readonly width: number;
  /**
   * The range of delivered revisions, and the range up to which the member has reported no further
   * changes.
   */
  readonly bar: { readonly x1: number; readonly x2: number } | null;
  readonly reportedBar: { readonly x1: number; readonly x2: number } | null;
  readonly start: number | null;
  readonly dots: readonly number[];
  /** The received values, if a lesson figure has space for them; otherwise dots are drawn. */
  readonly valueLabels?: readonly ValuePlate[];
  readonly cancelX: number | null;
  /** The error text, wrapped into lines. */
  readonly error: readonly string[];
  readonly errorX: number;
  readonly errorY: number;
  readonly lineHeight: number;
  readonly isOpen: boolean;
  readonly selected: boolean;
  readonly label: string;
}

interface LanesInput {
  readonly watches: readonly WatchView[];
  readonly x: (revision: number) => number;
  readonly width: number;
  readonly top: number;
  /** Latest revision of the store that is shown. */
  readonly newest: number;
  readonly selection: string | null;
  readonly texts: StoreTexts;
}

/** Stacks one lane per watch. */
function layoutLanes(input: LanesInput): readonly WatchLaneMark[] {
  let { top } = input;
  return input.watches.map((watch) => {
    const lane = layoutLane(watch, top, input);
    top = lane.bottom;
    return lane;
  });
}

function layoutLane(watch: WatchView, top: number, input: LanesInput): WatchLaneMark {
  const { x, width, newest, selection, texts } = input;
  const {
    client,
    member,
    startRevision,
    delivered,
    receivedRevisions,
    reportedRevision,
    error,
    state,
  } = watch;
  const title = `${client.slice('client/'.length)} → ${member}`;
  const commandX = title.length * 7 + 12;
  const progress = describeWatchProgress(watch, texts);
  // A start revision that does not exist yet is clamped to the edge.
  const start =
    startRevision === null
      ? null
      : x(Math.min(startRevision, Math.max(newest, reportedRevision) + 1));
  const end = delivered > 0 ? x(delivered) : null;
  const reportedX = state === 'open' && reportedRevision > 0 ? x(reportedRevision) : null;
  const cross = state === 'canceled' ? start : null;
  const afterCrossX = (cross ?? 0) + 10;
  const errorX = afterCrossX + error.length * CHAR_WIDTH > width ? 0 : afterCrossX;
  const lines = wrapWords(error, Math.floor((width - errorX) / CHAR_WIDTH));
  return {
    id: `watch/${watch.id}`,
    top,
    bottom: top + LANE_HEIGHT + (lines.length === 0 ? 0 : lines.length * ERROR_LINE_HEIGHT + 4),
    textY: top + LANE_TEXT_Y,
    y: top + LANE_BAR_Y,
    title,
    command: truncateText(
      watch.command,
      Math.floor((width - commandX - PROGRESS_WIDTH) / CHAR_WIDTH),
    ),
    commandX,
    progress,
    width,
    bar: start === null || end === null ? null : { x1: Math.min(start, end), x2: end },
    reportedBar:
      reportedX === null || start === null
        ? null
        : { x1: Math.min(start, reportedX), x2: reportedX },
    start,
    dots: receivedRevisions.map(x),
    cancelX: cross,
    error: lines,
    errorX,
    errorY: top + LANE_HEIGHT + ERROR_LINE_HEIGHT - 2,
    lineHeight: ERROR_LINE_HEIGHT,
    isOpen: state === 'open' && watch.isServed,
    selected:
      selection === watch.client || (watch.event !== null && selection === `event/${watch.event}`),
    label: [
      texts.watch(client.slice('client/'.length), watch.command, member),
      startRevision === null ? texts.fromNow : texts.from(String(startRevision)),
      progress,
      error,
    ]
      .filter((part) => part !== '')
      .join(', '),
  };
}

function truncateText(text: string, maxChars: number): string {
  const limit = Math.max(6, maxChars);
  return text.length <= limit ? text : `${text.slice(0, limit - 1)}…`;
}

/** Wraps text between words into lines of at most `maxChars`. A longer word gets its own line. */
export function wrapWords(text: string, maxChars: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ').filter((token) => token !== '')) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + word.length <= maxChars)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

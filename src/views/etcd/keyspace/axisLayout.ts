/** The store panel's revision axis, with one lane for each watch. */

import { scaleLinear } from 'd3-scale';
import type {
  EtcdView,
  StoreView,
  WatchView,
  WriteView,
} from '../../../sim/cluster/inspection/etcd/storeViews';
import { getMultiples, getRoundStep } from '../../../viz/axis';
import { type Area, area } from '../../../viz/geometry';
import { createAxisMark } from '../../../viz/kit/axis';
import { createIcon } from '../../../viz/kit/icons';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLogEntryMark } from '../../../viz/kit/member';
import { buildHatch, buildRect, pathData } from '../../../viz/kit/paths';
import { type Mark, type MarkPart, markText } from '../../../viz/marks';
import { measureText, truncateEnd, wrapText } from '../../../viz/text';
import { centerArea } from '../../hosts/ringGeometry';
import type { StoreTexts } from './storeTexts';

/** Half the width of the slider's thumb, so that the axis spans the positions of its center. */
export const AXIS_PADDING = 9;
const FONT_SIZE = 12;
/** From the top: range labels, the slider, writes, the axis, then the lanes. */
const SLIDER_Y = 28;
const WRITES_Y = 48;
const AXIS_Y = 57;
const LANES_TOP = 82;
const LANE_HEIGHT = 36;
const ERROR_LINE_HEIGHT = 15;
/** Writes closer together than this are strokes in one mark. The slider still reaches each one. */
const MIN_WRITE_SPACING = 8;
const MIN_NUMBER_SPACING = 30;

interface AxisInput {
  readonly view: Pick<EtcdView, 'newest' | 'revision' | 'writes' | 'watches' | 'member'>;
  readonly store: Pick<StoreView, 'revision' | 'compacted' | 'revisionsBehind'>;
  readonly width: number;
  readonly selection: string | null;
  readonly texts: StoreTexts;
}

type Scale = (revision: number) => number;

export function createRevisionScale(newest: number, width: number): Scale {
  const right = newest <= 1 ? AXIS_PADDING : width - AXIS_PADDING;
  return scaleLinear([1, Math.max(2, newest)], [AXIS_PADDING, right]).clamp(true);
}

export function layoutRevisionAxis(input: AxisInput): {
  width: number;
  height: number;
  marks: Mark[];
} {
  const { view, store, width, texts } = input;
  const x = createRevisionScale(view.newest, width);
  const spacing = (width - 2 * AXIS_PADDING) / Math.max(1, view.newest - 1);
  let height = LANES_TOP;
  const lanes = view.watches.map((watch) => {
    const lane = layoutLane(watch, height, x, input);
    height += lane.height;
    return lane;
  });
  const ranges: Mark[] = [];
  if (store.compacted > 0) {
    const text = texts.compacted(String(store.compacted));
    const bounds = area(0, 0, x(store.compacted), LANES_TOP);
    const textX = bounds.width > measureText(text, FONT_SIZE) + 8 ? 4 : bounds.width + 6;
    ranges.push({
      ...createCompactedMark(bounds),
      texts: [markText(text, textX, 9, FONT_SIZE, 'quiet')],
    });
  }
  if (store.revisionsBehind > 0) {
    const bounds = area(x(store.revision), 0, width - x(store.revision), LANES_TOP);
    const text = texts.notYetApplied(view.member, store.revisionsBehind);
    ranges.push(
      createKitMark('range', { id: 'not applied' }, 'muted', bounds, {
        body: { radius: 2, stroke: 'edge', dash: '4 3' },
        texts: [markText(text, bounds.width - 4, 9, FONT_SIZE, 'right strong')],
      }),
    );
  }
  const stride = Math.max(1, getRoundStep(MIN_NUMBER_SPACING / spacing));
  const ticks = [1, ...getMultiples(stride, 2, view.newest)].map((at) => ({
    at,
    text: String(at),
  }));
  const shown = pathData`M0 ${SLIDER_Y}V${AXIS_Y}M0 ${LANES_TOP - 4}V${height}`;
  const marks = [
    ...ranges,
    createKitMark('link', { id: 'shown' }, 'ink', area(x(view.revision), 0, 0, height), {
      parts: [{ path: shown, stroke: 'edge', strokeWidth: 1 }],
    }),
    createAxisMark({ id: 'axis', ticks, scale: x }, { x: 0, y: AXIS_Y, width }, FONT_SIZE),
    ...lanes,
    ...(spacing < MIN_WRITE_SPACING
      ? [layoutStrokes(view.writes, x)]
      : view.writes.map((write) => layoutWrite(write, x, Math.min(12, spacing - 2), input))),
  ];
  return { width, height, marks };
}

/** Hatches the revisions that compaction has removed. */
export function createCompactedMark(bounds: Area): Mark {
  return createKitMark('range', { id: 'compacted' }, 'muted', bounds, {
    body: { radius: 2, fill: 'panel' },
    parts: [
      { path: buildHatch(bounds.width, bounds.height, 0, 7), stroke: 'rule', strokeWidth: 1 },
    ],
  });
}

export function getWriteItem(write: WriteView, texts: StoreTexts) {
  const label = texts.writes(String(write.revision), describeWrite(write, texts));
  return { id: `revision/${write.revision}`, label, state: 'committed' } as const;
}

/** A put is an entry, and a deletion an entry with a cross. */
function layoutWrite(write: WriteView, x: Scale, size: number, { view, texts }: AxisInput): Mark {
  const isPut = write.puts.length > 0;
  const item = { ...getWriteItem(write, texts), text: '', tone: isPut ? 'etcd' : 'fail' } as const;
  const mark = createLogEntryMark(item, centerArea({ x: x(write.revision), y: WRITES_Y }, size));
  return {
    ...mark,
    className: `${mark.className}${write.revision === view.revision ? ' lit' : ''}`,
    parts: isPut ? [] : createIcon('cross', { x: size / 2, y: size / 2 }, size / 3),
  };
}

function layoutStrokes(writes: readonly WriteView[], x: Scale): Mark {
  const parts = (['tone', 'fail'] as const).map((stroke) => ({
    stroke,
    strokeWidth: 1.2,
    path: writes
      .filter(({ puts }) => puts.length > 0 === (stroke === 'tone'))
      .map(({ revision }) => pathData`M${x(revision)} -4v8`)
      .join(''),
  }));
  return createKitMark('entry', { id: 'strokes' }, 'etcd', area(0, WRITES_Y, 0, 0), { parts });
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

/** A line of text, the revisions that the client has received, and any error that ended the watch. */
function layoutLane(watch: WatchView, top: number, x: Scale, input: AxisInput): Mark {
  const { width, store, selection, texts } = input;
  const { member, startRevision, delivered, reportedRevision, error, state } = watch;
  const client = watch.client.slice('client/'.length);
  const y = 26;
  const parts: MarkPart[] = [{ path: pathData`M0 0H${width}`, stroke: 'rule', strokeWidth: 1 }];
  if (startRevision !== null) {
    // A start revision that does not exist yet is clamped to the edge.
    const start = x(Math.min(startRevision, Math.max(store.revision, reportedRevision) + 1));
    const getBar = (revision: number) =>
      pathData`M${Math.min(start, x(revision))} ${y}H${x(revision)}`;
    if (state === 'open' && reportedRevision > 0)
      parts.push({ path: getBar(reportedRevision), stroke: 'edge', strokeWidth: 1.5, dash: '2 3' });
    if (delivered > 0)
      parts.push({
        path: getBar(delivered),
        stroke: state === 'open' && watch.isServed ? 'tone' : 'edge',
        strokeWidth: 2.5,
      });
    if (state === 'canceled') parts.push(...createIcon('cross', { x: start, y }, 7, 'fail'));
    else parts.push({ path: pathData`M${start} ${y - 5}v10`, stroke: 'edge', strokeWidth: 1.5 });
  }
  const received = watch.receivedRevisions.map((revision) =>
    buildRect(centerArea({ x: x(revision), y }, 6)),
  );
  parts.push({ path: received.join(''), fill: 'tone' });

  const title = `${client} → ${member}`;
  const progress = describeWatchProgress(watch, texts);
  const commandX = 1.15 * measureText(title, FONT_SIZE, 'strong') + 10;
  const commandWidth = width - commandX - measureText(progress, FONT_SIZE, 'strong') - 30;
  const errorLines = error === '' ? [] : wrapText(error, FONT_SIZE, width - 8, 'mono');
  const since = startRevision === null ? texts.fromNow : texts.from(String(startRevision));
  const label = [texts.watch(client, watch.command, member), since, progress, error]
    .filter(Boolean)
    .join(', ');
  const bounds = area(0, top, width, LANE_HEIGHT + errorLines.length * ERROR_LINE_HEIGHT);
  const mark = createKitMark('lane', { id: `watch/${watch.id}`, label }, 'etcd', bounds, {
    parts,
    texts: [
      markText(title, 4, 12, FONT_SIZE, 'strong'),
      markText(
        truncateEnd(watch.command, FONT_SIZE, commandWidth, 'mono'),
        commandX,
        12,
        FONT_SIZE,
        'mono quiet',
      ),
      markText(
        progress,
        width - 2 * AXIS_PADDING,
        12,
        FONT_SIZE,
        state === 'canceled' ? 'right strong no' : 'right quiet',
      ),
      ...errorLines.map((line, i) =>
        markText(line, 4, LANE_HEIGHT + 5 + i * ERROR_LINE_HEIGHT, FONT_SIZE, 'mono no'),
      ),
    ],
  });
  const isSelected =
    selection === watch.client || (watch.event !== null && selection === `event/${watch.event}`);
  return {
    ...mark,
    className: `${mark.className}${isSelected ? ' lit' : ''}`,
    data: { watch: state },
  };
}

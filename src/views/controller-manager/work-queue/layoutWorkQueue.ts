/**
 * Lays out the diagram of a controller's loop: the API server at the top, and below it a card for
 * each part of the loop (reflector, FIFO, cache, event handler, work queue and worker).
 *
 * A controller's informers are drawn as one, without those that a reconcile starts.
 */

import { pairs } from 'd3-array';
import { shortenPodNames } from '../../../explain/podNames';
import { type LoopPart, loopTexts } from '../../../explain/reconcile/loopTexts';
import type { Size } from '../../../scenario/format/size';
import { addTexts, connectAreas, getColumn, getRow } from '../../../viz/arrange';
import { MIN_WIDE_INSIDE } from '../../../viz/fluidCanvas';
import { type Area, area, clamp } from '../../../viz/geometry';
import { createComponentMark } from '../../../viz/kit/component';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { createTagMark } from '../../../viz/kit/tag';
import { type Mark, markText } from '../../../viz/marks';
import { groupCalls } from '../../charts/buildPathChart';
import { pathTexts } from '../../charts/pathTexts';
import { layoutBackoff } from './layoutBackoff';
import { layoutChanges, listMergedChanges, mergeIntoKey } from './layoutMerge';
import { workersTexts } from './workersTexts';
import {
  formatInput,
  layoutContents,
  layoutObjects,
  type WorkQueueContext,
} from './workQueueContents';

interface WorkQueueInput extends Size, Omit<WorkQueueContext, 'texts' | 'podNames'> {
  /** The parts of the loop to highlight. By default, the busy parts are highlighted. */
  readonly highlighted?: ReadonlySet<string> | undefined;
  /** Whether a click on the worker's card (Reconcile) opens the controller's statechart. */
  readonly canOpen?: boolean;
}

/** The parts of the loop, in the order in which a change to an object passes through them. */
const PARTS: readonly LoopPart[] = ['reflector', 'fifo', 'cache', 'handler', 'queue', 'worker'];
const SIMPLE_PARTS = PARTS.slice(PARTS.indexOf('cache'));
const SIMPLE_GAP = { row: 18, narrow: 10, wide: 56 };
/** A part's card shows its subtitle only if it is at least this tall. */
const MIN_FULL_HEIGHT = 86;
const TONE = 'controller-manager';

/** The grid cell of each part. Consecutive `PARTS` are placed so that the loop forms a ring. */
const CELLS = {
  wide: {
    reflector: { column: 0, row: 0 },
    fifo: { column: 0, row: 1 },
    cache: { column: 1, row: 0 },
    handler: { column: 1, row: 1 },
    queue: { column: 2, row: 1 },
    worker: { column: 2, row: 0 },
  },
  narrow: {
    reflector: { column: 0, row: 0 },
    fifo: { column: 0, row: 1 },
    cache: { column: 0, row: 2 },
    handler: { column: 1, row: 2 },
    queue: { column: 1, row: 1 },
    worker: { column: 1, row: 0 },
  },
} as const;

/**
 * The columns of the wide layout. The percentages are of the grid's width without its gaps, and
 * `gapsBefore` is the sum of the gaps to the left of the column, in pixels.
 */
const WIDE_COLUMNS = [
  { startPercent: 0, widthPercent: 28, gapsBefore: 0 },
  { startPercent: 28, widthPercent: 39, gapsBefore: 20 },
  { startPercent: 67, widthPercent: 33, gapsBefore: 66 },
] as const;
const WIDE_GAPS_WIDTH = 66;
/** The height of the diagram at which the gaps have the base sizes that are given below. */
const USUAL_HEIGHT = 330;
const INFORMER_TITLE_HEIGHT = 17;
const CONTROLLER_TITLE_HEIGHT = 20;
/**
 * The gaps grow with the diagram's height, by a factor called `stretch`. It is 0 at `USUAL_HEIGHT`
 * and 1 at `USUAL_HEIGHT + range`, and is clamped to `min` and `max`. In the constants below,
 * `growth` is the number of pixels that is added at a stretch of 1.
 */
const STRETCH = { range: 100, min: -0.2, max: 1 };
const SERVER = { height: 55, growth: 20, noteX: 116, headerHeight: 30 };
/** The gap between the API server and the controller, for the watch and request arrows. */
const TRAFFIC_GAP = { narrow: 24, wide: 32, growth: 22 };
const ROW_GAP = { narrow: 6, wide: 16, growth: 12 };
const NARROW_GRID = { columns: 2, rows: 3, columnGap: 12 };
const WIDE_ROW_COUNT = 2;
const FRAME_MARGIN = { narrow: 3, wide: 7 };
const PADDING = 8;
const FONT_SIZE = 12;
/** The controller's name is at the bottom left of its frame, and "Informer" at the top right. */
const CONTROLLER_TITLE = { left: 10, bottom: 11, fontSize: 13 };
const INFORMER_TITLE_Y = 9;
const PART = { header: 30, headerWithSubtitle: 44, sidePaddings: 11 };
/** The distance of the watch arrow from the left edge, and of the request arrow from the right. */
const ARROW_INSET = { narrow: 16, wide: 44 };
/**
 * The tag that shows an undelivered watch event. `margins` is subtracted from the distance between
 * the two arrows, and the tag may take half of what remains.
 */
const EVENT_TAG = { left: 6, halfHeight: 10, margins: 20 };
const REQUEST_MARGINS = 22;
/** The room for a lesson's power button in the API server's header. */
const BUTTON_WIDTH = 32;
/**
 * Places the label of the worker's cache read: `x` to the left of the worker, `y` above the arrow.
 */
const READS_LABEL_OFFSET = { x: 6, y: 11 };

export function layoutWorkQueue(input: WorkQueueInput): Mark[] {
  const { view, lang, width, only } = input;
  const texts = loopTexts[lang];
  const pods = [...view.stored.objects, ...view.cached.objects].filter(({ pod }) => pod);
  const ctx = {
    ...input,
    texts,
    podNames: shortenPodNames([...new Set(pods.map(({ name }) => name))]),
  };
  const areas = only ? getSimpleAreas(input, only) : getAreas(input);
  const shown = only ? SIMPLE_PARTS.filter((part) => part === 'worker' || only.has(part)) : PARTS;
  const { server, frame, informer, parts } = areas;
  const { isRunning, chart } = view.path;
  const hasLadder = input.topic === 'backoff';
  const label = texts.watches(view.resources.join(', '));
  const serverMark = createComponentMark(
    {
      id: 'server',
      name: 'kube-apiserver',
      label: texts.server,
      tone: 'apiserver',
      state: view.isServed ? 'running' : 'down',
      isCompact: true,
      iconInset: hasLadder ? BUTTON_WIDTH : 0,
    },
    server,
  );
  const serverNote = {
    id: '',
    text: view.isServed ? texts.truth : texts.serverDown,
    style: 'quiet',
  };
  const title = isRunning || !view.obstacle ? chart : texts.obstacles[view.obstacle.cause];
  const arrows = pairs(shown)
    .filter(([from, to]) => from !== 'cache' || to !== 'worker')
    // The lines of merged changes replace this arrow.
    .filter(([from]) => from !== 'handler' || ctx.hidesKeys || listMergedChanges(ctx).length === 0)
    .map(([from, to]) => connectAreas(parts[from], parts[to]));
  return [
    addTexts(
      serverMark,
      createLabelMark(serverNote, { x: SERVER.noteX, y: SERVER.headerHeight / 2 }),
    ),
    ...layoutObjects(
      'stored',
      area(PADDING, SERVER.headerHeight, width - 2 * PADDING, server.height - SERVER.headerHeight),
      ctx,
    ),
    createKitMark(
      'frame',
      { id: 'controller', label: `${title}. ${label}` },
      isRunning ? TONE : 'fail',
      frame,
      {
        body: {
          radius: 8,
          fill: 'card',
          stroke: 'tone',
          strokeWidth: 1.3,
          ...(!isRunning && { dash: '5 4' }),
        },
        texts: [
          markText(
            title,
            CONTROLLER_TITLE.left,
            frame.height - CONTROLLER_TITLE.bottom,
            CONTROLLER_TITLE.fontSize,
            'strong tone',
          ),
        ],
      },
    ),
    ...(only
      ? []
      : [
          createKitMark('frame', { id: 'informer', label }, 'muted', informer, {
            body: { radius: 8, fill: 'panel' },
            texts: [
              markText(
                texts.informer,
                informer.width - PADDING,
                INFORMER_TITLE_Y,
                FONT_SIZE,
                'right strong quiet',
              ),
            ],
          }),
        ]),
    ...mergeIntoKey(
      shown.flatMap((part) => layoutPart(part, parts[part], ctx)),
      parts.queue,
    ),
    // The ladder takes the place of the cache and the handler.
    ...(hasLadder
      ? layoutBackoff(
          { ...parts.cache, height: parts.handler.y + parts.handler.height - parts.cache.y },
          ctx,
        )
      : []),
    ...arrows,
    ...layoutTraffic(ctx, areas),
  ];
}

/**
 * Computes the bounds of the API server, the frames and each part. The wide layout has three
 * columns. In the narrow layout, the loop runs down the left column and up the right column.
 */
function getAreas({ width, height }: Size) {
  const isNarrow = width < MIN_WIDE_INSIDE;
  const stretch = clamp((height - USUAL_HEIGHT) / STRETCH.range, STRETCH.min, STRETCH.max);
  const server = area(0, 0, width, SERVER.height + SERVER.growth * Math.max(0, stretch));
  const top =
    server.height +
    (isNarrow ? TRAFFIC_GAP.narrow : TRAFFIC_GAP.wide) +
    TRAFFIC_GAP.growth * stretch;
  const frame = area(0, top, width, height - top);
  const margin = isNarrow ? FRAME_MARGIN.narrow : FRAME_MARGIN.wide;
  const grid = area(
    2 * margin,
    top + margin + INFORMER_TITLE_HEIGHT,
    width - 4 * margin,
    frame.height - 2 * margin - INFORMER_TITLE_HEIGHT - CONTROLLER_TITLE_HEIGHT,
  );
  const getNarrowCell = (part: LoopPart): Area => {
    const { column, row } = CELLS.narrow[part];
    return getRow(
      getColumn(grid, column, NARROW_GRID.columns, NARROW_GRID.columnGap),
      row,
      NARROW_GRID.rows,
      ROW_GAP.narrow + ROW_GAP.growth * stretch,
    );
  };
  const getWideCell = (part: LoopPart): Area => {
    const { column, row } = CELLS.wide[part];
    const { startPercent, widthPercent, gapsBefore } = WIDE_COLUMNS[column];
    const percent = (grid.width - WIDE_GAPS_WIDTH) / 100;
    const x = grid.x + (startPercent * percent + gapsBefore);
    return getRow(
      { ...grid, x, width: widthPercent * percent },
      row,
      WIDE_ROW_COUNT,
      ROW_GAP.wide + ROW_GAP.growth * stretch,
    );
  };
  const getCell = isNarrow ? getNarrowCell : getWideCell;
  const cells = PARTS.map((part) => [part, getCell(part)]);
  const parts = Object.fromEntries(cells) as Record<LoopPart, Area>;
  // The informer's frame spans from the first column to the cache's column.
  const informer = area(
    margin,
    top + margin,
    parts.cache.x + parts.cache.width,
    grid.height + margin + INFORMER_TITLE_HEIGHT,
  );
  return { isNarrow, server, frame, informer, parts };
}

/** The cache and the worker are above the queue. A part keeps its place when another is added. */
function getSimpleAreas(
  size: WorkQueueInput,
  only: ReadonlySet<string>,
): ReturnType<typeof getAreas> {
  const areas = getAreas(size);
  const { frame, isNarrow } = areas;
  const margin = isNarrow ? FRAME_MARGIN.narrow + 2 : 2 * PADDING;
  const height = frame.height - 2 * PADDING - CONTROLLER_TITLE_HEIGHT;
  const grid = area(margin, frame.y + PADDING, frame.width - 2 * margin, height);
  const [top, bottom] = [getRow(grid, 0, 2, SIMPLE_GAP.row), getRow(grid, 1, 2, SIMPLE_GAP.row)];
  const getHalf = (row: Area, index: number) =>
    getColumn(row, index, 2, SIMPLE_GAP[isNarrow ? 'narrow' : 'wide']);
  const parts = {
    ...areas.parts,
    cache: getHalf(top, 0),
    worker: getHalf(top, 1),
    handler: getHalf(bottom, 0),
    queue: only.has('handler') || size.topic ? getHalf(bottom, 1) : bottom,
  };
  return { ...areas, parts };
}

function layoutPart(part: LoopPart, bounds: Area, ctx: WorkQueueInput & WorkQueueContext): Mark[] {
  const { view, texts, highlighted, canOpen = false } = ctx;
  const [partName, subtitle, label] = texts.parts[part];
  const name = ctx.topic && part === 'worker' ? workersTexts[ctx.lang].workerCard : partName;
  const { isRunning } = view.path;
  const hasWork: Partial<Record<LoopPart, boolean>> = {
    reflector: view.reflector.state !== 'watching',
    queue:
      !ctx.hidesKeys && view.queue.some(({ dueAt, waits }) => dueAt === null || waits.length > 0),
    worker: view.working.length > 0,
  };
  const isCramped = ctx.only !== undefined && ctx.width < MIN_WIDE_INSIDE;
  const isMerging = listMergedChanges(ctx).length > 0 && (part === 'handler' || part === 'queue');
  const hasSubtitle = bounds.height >= MIN_FULL_HEIGHT && !isCramped && !isMerging;
  const headerHeight = hasSubtitle ? PART.headerWithSubtitle : PART.header;
  const card = createComponentMark(
    {
      id: part,
      name: part === 'cache' && view.behind > 0 ? `${name}: ${texts.behind(view.behind)}` : name,
      label,
      tone: TONE,
      state: isRunning ? 'running' : 'absent',
      isCompact: true,
      isActive: isRunning && (highlighted?.has(part) ?? hasWork[part] ?? false),
      canOpen: canOpen && part === 'worker',
      // The queue's subtitle would answer the question about its keys.
      ...(hasSubtitle && { subtitle: part === 'queue' && ctx.hidesKeys ? '' : subtitle }),
    },
    bounds,
  );
  const inside = area(
    bounds.x + PADDING,
    bounds.y + headerHeight,
    bounds.width - PART.sidePaddings,
    bounds.height - headerHeight,
  );
  if (isRunning && isMerging && part === 'handler') return [card, ...layoutChanges(inside, ctx)];
  return isRunning ? [card, ...layoutContents(part, inside, ctx)] : [card];
}

/**
 * Draws the labeled arrows for the watch (down from the API server), the controller's requests (up
 * to the API server) and, in the wide layout, the worker's read of the cache.
 */
function layoutTraffic(
  ctx: WorkQueueContext,
  { server, frame, parts, isNarrow }: ReturnType<typeof getAreas>,
): Mark[] {
  const { view, texts, lang } = ctx;
  const { isRunning, pass } = view.path;
  if (!isRunning) return [];
  const [, , watchExplanation] = texts.parts.reflector;
  const [, , cacheExplanation] = texts.parts.cache;
  const y = (server.height + frame.y) / 2;
  const [left, right] = isNarrow
    ? [ARROW_INSET.narrow, frame.width - ARROW_INSET.narrow]
    : [ARROW_INSET.wide, frame.width - ARROW_INSET.wide];
  const getRoute = (x: number) => [server.height, parts.worker.y].map((end) => ({ x, y: end }));
  const isWatching = view.reflector.state === 'watching' && view.obstacle?.cause !== 'partitioned';
  const maxWidth = (right - left - EVENT_TAG.margins) / 2;
  const watch = view.undelivered
    ? createTagMark(
        {
          id: 'undelivered',
          text: formatInput(view.undelivered, ctx),
          label: texts.undelivered,
          tone: 'apiserver',
          isSolid: true,
        },
        { x: left + EVENT_TAG.left, y: y - EVENT_TAG.halfHeight },
        FONT_SIZE,
        maxWidth,
      )
    : createLabelMark(
        { id: 'watch', text: texts.watch, label: watchExplanation, style: 'quiet' },
        { x: left + PADDING, y },
      );
  const calls = groupCalls(pass?.visits.flatMap((visit) => visit.calls) ?? [], pathTexts[lang]);
  // Only one API call fits. Show the call that made the reconcile fail, or else the first call.
  const call = calls.find(({ isFailed }) => isFailed && pass?.error) ?? calls[0];
  const isCalling = pass?.status === 'waiting';
  const summary = (isNarrow ? call?.shortText : call?.text) ?? texts.noCalls;
  const successStyle = isCalling ? 'strong tone' : 'quiet';
  const request = createLabelMark(
    {
      id: 'calls',
      text: isCalling || pass === null ? summary : texts.last(summary),
      label: [texts.calls, ...calls.map(({ label }) => label)].join(' '),
      style: `right ${call?.isFailed ? 'no' : successStyle}`,
      tone: TONE,
    },
    { x: right - PADDING, y },
    FONT_SIZE,
    right - left - REQUEST_MARGINS - (ctx.topic === 'backoff' ? 0 : watch.width),
  );
  const cacheArrow = connectAreas(parts.worker, parts.cache, { isDashed: true });
  const cacheArrowLabel = {
    id: 'reads',
    text: texts.reads,
    label: cacheExplanation,
    style: 'right quiet',
  };
  const up = createArrowMark({
    id: 'up',
    route: getRoute(right).reverse(),
    ...(isCalling ? { tone: TONE, weight: 'strong' } : { isDashed: true }),
  });
  if (ctx.topic === 'backoff') return [up, request];
  if (ctx.only?.has('cache') === false) {
    const route = getRoute(parts.worker.x + left);
    return [createArrowMark({ id: 'down', route, tone: 'apiserver', weight: 'strong' }), up];
  }
  return [
    createArrowMark({
      id: 'down',
      route: getRoute(left),
      ...(isWatching ? { tone: 'apiserver', weight: 'strong' } : { isDashed: true }),
    }),
    up,
    watch,
    request,
    ...(isNarrow
      ? []
      : [
          cacheArrow,
          createLabelMark(cacheArrowLabel, {
            x: parts.worker.x - READS_LABEL_OFFSET.x,
            y: cacheArrow.y - READS_LABEL_OFFSET.y,
          }),
        ]),
  ];
}

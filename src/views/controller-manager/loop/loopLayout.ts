/**
 * A controller's picture: the API server above, and below it the informer, work queue and worker.
 */

import { pairs } from 'd3-array';
import { shortenPodNames } from '../../../explain/podNames';
import { type LoopPart, loopTexts } from '../../../explain/reconcile/loopTexts';
import type { Size } from '../../../scenario/panel';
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
import { formatInput, type LoopContext, layoutContents, layoutObjects } from './loopContents';

interface LoopLayoutInput extends Size, Omit<LoopContext, 'texts' | 'podNames'> {
  /** The parts to highlight. By default, those that hold work. */
  readonly highlighted?: ReadonlySet<string> | undefined;
  /** A click on Reconcile opens the statechart. */
  readonly canOpen?: boolean;
}

/** In the order in which a change passes through them. */
const PARTS: readonly LoopPart[] = ['reflector', 'fifo', 'cache', 'handler', 'queue', 'worker'];
/** A part that is lower than this has no space for its subtitle. */
const MIN_FULL_HEIGHT = 86;
const TONE = 'controller-manager';

/** Each part's cell, so that the loop is a ring of neighbors. */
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

/** Each wide column's start and width in percent, and the gaps before it in pixels. */
const WIDE_COLUMNS = [
  { startPercent: 0, widthPercent: 28, gapsBefore: 0 },
  { startPercent: 28, widthPercent: 39, gapsBefore: 20 },
  { startPercent: 67, widthPercent: 33, gapsBefore: 66 },
] as const;
const WIDE_GAPS_WIDTH = 66;
/** At this height the gaps have their usual size. */
const USUAL_HEIGHT = 330;
const INFORMER_TITLE_HEIGHT = 17;
const CONTROLLER_TITLE_HEIGHT = 20;
/**
 * The gaps grow by a `stretch`: 0 at `USUAL_HEIGHT`, and 1 at `range` pixels more. Each `growth`
 * below is what a stretch of 1 adds.
 */
const STRETCH = { range: 100, min: -0.2, max: 1 };
const SERVER = { height: 55, growth: 20, noteX: 116, headerHeight: 30 };
/** Between the API server and the controller, where the watch and the requests run. */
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
/** From each side of the picture to the arrow of the watch or of the requests. */
const ARROW_INSET = { narrow: 16, wide: 44 };
/**
 * The tag of an event that has not arrived. `margins` is the width between the arrows it leaves.
 */
const EVENT_TAG = { left: 6, halfHeight: 10, margins: 20 };
const REQUEST_MARGINS = 22;
/** From the worker's left edge, and from its arrow to the cache. */
const READS_LABEL_OFFSET = { x: 6, y: 11 };

export function layoutLoop(input: LoopLayoutInput): Mark[] {
  const { view, lang, width } = input;
  const texts = loopTexts[lang];
  const pods = [...view.stored.objects, ...view.cached.objects].filter(({ pod }) => pod);
  const ctx = {
    ...input,
    texts,
    podNames: shortenPodNames([...new Set(pods.map(({ name }) => name))]),
  };
  const areas = getAreas(input);
  const { server, frame, informer, parts } = areas;
  const { isRunning, chart } = view.path;
  const label = texts.watches(view.resources.join(', '));
  const serverMark = createComponentMark(
    {
      id: 'server',
      name: 'kube-apiserver',
      label: texts.server,
      tone: 'apiserver',
      state: view.isServed ? 'running' : 'down',
      isCompact: true,
    },
    server,
  );
  const serverNote = {
    id: '',
    text: view.isServed ? texts.truth : texts.serverDown,
    style: 'quiet',
  };
  const title = isRunning || !view.obstacle ? chart : texts.obstacles[view.obstacle.cause];
  const arrows = pairs(PARTS).map(([from, to]) => connectAreas(parts[from], parts[to]));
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
    ...PARTS.flatMap((part) => layoutPart(part, parts[part], ctx)),
    ...arrows,
    ...layoutTraffic(ctx, areas),
  ];
}

/** The wide loop has three columns. The narrow one goes down on the left and up on the right. */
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
  // The informer's frame holds the columns up to that of the cache.
  const informer = area(
    margin,
    top + margin,
    parts.cache.x + parts.cache.width,
    grid.height + margin + INFORMER_TITLE_HEIGHT,
  );
  return { isNarrow, server, frame, informer, parts };
}

function layoutPart(part: LoopPart, bounds: Area, ctx: LoopLayoutInput & LoopContext): Mark[] {
  const { view, texts, highlighted, canOpen = false } = ctx;
  const [name, subtitle, label] = texts.parts[part];
  const { isRunning } = view.path;
  const hasWork: Partial<Record<LoopPart, boolean>> = {
    reflector: view.reflector.state !== 'watching',
    queue:
      !ctx.hidesKeys && view.queue.some(({ dueAt, waits }) => dueAt === null || waits.length > 0),
    worker: view.working.length > 0,
  };
  const hasSubtitle = bounds.height >= MIN_FULL_HEIGHT;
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
      ...(hasSubtitle && { subtitle }),
    },
    bounds,
  );
  const inside = area(
    bounds.x + PADDING,
    bounds.y + headerHeight,
    bounds.width - PART.sidePaddings,
    bounds.height - headerHeight,
  );
  return isRunning ? [card, ...layoutContents(part, inside, ctx)] : [card];
}

/** The watch on its way down, the requests on their way up, and the worker's read of the cache. */
function layoutTraffic(
  ctx: LoopContext,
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
  // There is room for one call: the one that failed the reconcile, or else the first.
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
    right - left - REQUEST_MARGINS - watch.width,
  );
  const cacheArrow = connectAreas(parts.worker, parts.cache, { isDashed: true });
  const cacheArrowLabel = {
    id: 'reads',
    text: texts.reads,
    label: cacheExplanation,
    style: 'right quiet',
  };
  return [
    createArrowMark({
      id: 'down',
      route: getRoute(left),
      ...(isWatching ? { tone: 'apiserver', weight: 'strong' } : { isDashed: true }),
    }),
    createArrowMark({
      id: 'up',
      route: getRoute(right).reverse(),
      ...(isCalling ? { tone: TONE, weight: 'strong' } : { isDashed: true }),
    }),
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

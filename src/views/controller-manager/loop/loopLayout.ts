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
    addTexts(serverMark, createLabelMark(serverNote, { x: 116, y: 15 })),
    ...layoutObjects('stored', area(8, 30, width - 16, server.height - 30), ctx),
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
        texts: [markText(title, 10, frame.height - 11, 13, 'strong tone')],
      },
    ),
    createKitMark('frame', { id: 'informer', label }, 'muted', informer, {
      body: { radius: 8, fill: 'panel' },
      texts: [markText(texts.informer, informer.width - 8, 9, 12, 'right strong quiet')],
    }),
    ...PARTS.flatMap((part) => layoutPart(part, parts[part], ctx)),
    ...arrows,
    ...layoutTraffic(ctx, areas),
  ];
}

/** The wide loop has three columns. The narrow one goes down on the left and up on the right. */
function getAreas({ width, height }: Size) {
  const isNarrow = width < MIN_WIDE_INSIDE;
  // The gaps grow with the height. 0 is their usual size, and 1 their largest.
  const stretch = clamp((height - USUAL_HEIGHT) / 100, -0.2, 1);
  const server = area(0, 0, width, 55 + 20 * Math.max(0, stretch));
  const top = server.height + (isNarrow ? 24 : 32) + 22 * stretch;
  const frame = area(0, top, width, height - top);
  const margin = isNarrow ? 3 : 7;
  const grid = area(
    2 * margin,
    top + margin + INFORMER_TITLE_HEIGHT,
    width - 4 * margin,
    frame.height - 2 * margin - INFORMER_TITLE_HEIGHT - CONTROLLER_TITLE_HEIGHT,
  );
  const getNarrowCell = (part: LoopPart): Area => {
    const { column, row } = CELLS.narrow[part];
    return getRow(getColumn(grid, column, 2, 12), row, 3, 6 + 12 * stretch);
  };
  const getWideCell = (part: LoopPart): Area => {
    const { column, row } = CELLS.wide[part];
    const { startPercent, widthPercent, gapsBefore } = WIDE_COLUMNS[column];
    const percent = (grid.width - WIDE_GAPS_WIDTH) / 100;
    const x = grid.x + (startPercent * percent + gapsBefore);
    return getRow({ ...grid, x, width: widthPercent * percent }, row, 2, 16 + 12 * stretch);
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
  const headerHeight = hasSubtitle ? 44 : 30;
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
    bounds.x + 8,
    bounds.y + headerHeight,
    bounds.width - 11,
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
  const [left, right] = isNarrow ? [16, frame.width - 16] : [44, frame.width - 44];
  const getRoute = (x: number) => [server.height, parts.worker.y].map((end) => ({ x, y: end }));
  const isWatching = view.reflector.state === 'watching' && view.obstacle?.cause !== 'partitioned';
  const maxWidth = (right - left - 20) / 2;
  const watch = view.undelivered
    ? createTagMark(
        {
          id: 'undelivered',
          text: formatInput(view.undelivered, ctx),
          label: texts.undelivered,
          tone: 'apiserver',
          isSolid: true,
        },
        { x: left + 6, y: y - 10 },
        12,
        maxWidth,
      )
    : createLabelMark(
        { id: 'watch', text: texts.watch, label: watchExplanation, style: 'quiet' },
        { x: left + 8, y },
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
    { x: right - 8, y },
    12,
    right - left - 22 - watch.width,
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
          createLabelMark(cacheArrowLabel, { x: parts.worker.x - 6, y: cacheArrow.y - 11 }),
        ]),
  ];
}

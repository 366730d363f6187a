/** The picture of a controller: what is stored above, what it believes below, and one loop. */

import { shortenPodNames } from '../../../explain/podNames';
import { type LoopPart, loopTexts } from '../../../explain/reconcile/loopTexts';
import type { Size } from '../../../scenario/panel';
import { addTexts, connectAreas, getColumn, getRow } from '../../../viz/arrange';
import { MIN_WIDE_INSIDE } from '../../../viz/fluidCanvas';
import { type Area, area } from '../../../viz/geometry';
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

const PARTS: readonly LoopPart[] = ['reflector', 'fifo', 'cache', 'handler', 'queue', 'worker'];
/** A lower part has no space for its subtitle. */
const MIN_FULL_HEIGHT = 86;
const tone = 'controller-manager';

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
  const truth = { id: '', text: view.isServed ? texts.truth : texts.serverDown, style: 'quiet' };
  const title = isRunning || !view.obstacle ? chart : texts.obstacles[view.obstacle.cause];
  const arrows = PARTS.slice(1).map((part, i) =>
    connectAreas(parts[PARTS[i] ?? part], parts[part]),
  );
  return [
    addTexts(serverMark, createLabelMark(truth, { x: 116, y: 15 })),
    ...layoutObjects('stored', area(8, 30, width - 16, server.height - 30), ctx),
    createKitMark(
      'frame',
      { id: 'controller', label: `${title}. ${label}` },
      isRunning ? tone : 'fail',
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
  const spare = Math.max(-0.2, Math.min(1, (height - 330) / 100));
  const server = area(0, 0, width, 55 + 20 * Math.max(0, spare));
  const top = server.height + (isNarrow ? 24 : 32) + 22 * spare;
  const frame = area(0, top, width, height - top);
  const margin = isNarrow ? 3 : 7;
  const grid = area(
    2 * margin,
    top + margin + 17,
    width - 4 * margin,
    frame.height - 2 * margin - 37,
  );
  const getCell = (i: number): Area => {
    if (isNarrow)
      return getRow(getColumn(grid, i < 3 ? 0 : 1, 2, 12), i < 3 ? i : 5 - i, 3, 6 + 12 * spare);
    const unit = (grid.width - 20 - 46) / 100;
    const [x, share] = i < 2 ? [0, 28] : i < 4 ? [28 * unit + 20, 39] : [67 * unit + 66, 33];
    return getRow(
      { ...grid, x: grid.x + x, width: share * unit },
      i < 4 ? i % 2 : 5 - i,
      2,
      16 + 12 * spare,
    );
  };
  const parts = Object.fromEntries(PARTS.map((part, i) => [part, getCell(i)])) as Record<
    LoopPart,
    Area
  >;
  const informer = area(
    margin,
    top + margin,
    parts.cache.x + parts.cache.width,
    grid.height + margin + 17,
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
  const header = bounds.height < MIN_FULL_HEIGHT ? 30 : 44;
  const card = createComponentMark(
    {
      id: part,
      name: part === 'cache' && view.behind > 0 ? `${name}: ${texts.behind(view.behind)}` : name,
      label,
      tone,
      state: isRunning ? 'running' : 'absent',
      isCompact: true,
      isActive: isRunning && (highlighted?.has(part) ?? hasWork[part] ?? false),
      canOpen: canOpen && part === 'worker',
      ...(header > 30 && { subtitle }),
    },
    bounds,
  );
  const inside = area(bounds.x + 8, bounds.y + header, bounds.width - 11, bounds.height - header);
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
        { id: 'watch', text: texts.watch, label: texts.parts.reflector[2], style: 'quiet' },
        { x: left + 8, y },
      );
  const calls = groupCalls(pass?.visits.flatMap((visit) => visit.calls) ?? [], pathTexts[lang]);
  const call = calls.find(({ isFailed }) => isFailed && pass?.error) ?? calls[0];
  const isCalling = pass?.status === 'waiting';
  const summary = (isNarrow ? call?.shortText : call?.text) ?? texts.noCalls;
  const request = createLabelMark(
    {
      id: 'calls',
      text: isCalling || pass === null ? summary : texts.last(summary),
      label: [texts.calls, ...calls.map(({ label }) => label)].join(' '),
      style: `right ${call?.isFailed ? 'no' : isCalling ? 'strong tone' : 'quiet'}`,
      tone,
    },
    { x: right - 8, y },
    12,
    right - left - 22 - watch.width,
  );
  const reads = connectAreas(parts.worker, parts.cache, { isDashed: true });
  const readsLabel = {
    id: 'reads',
    text: texts.reads,
    label: texts.parts.cache[2],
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
      ...(isCalling ? { tone, weight: 'strong' } : { isDashed: true }),
    }),
    watch,
    request,
    ...(isNarrow
      ? []
      : [reads, createLabelMark(readsLabel, { x: parts.worker.x - 6, y: reads.y - 11 })]),
  ];
}

/** What each part of a controller's loop holds: objects, keys and a few words. */

import { formatPodName, type PodName } from '../../../explain/podNames';
import { getGuardLabel } from '../../../explain/reconcile/describeReconcile';
import type { LoopPart, LoopTexts } from '../../../explain/reconcile/loopTexts';
import type { Lang } from '../../../i18n/text';
import { formatFactDuration } from '../../../player/narration';
import type { LoopInput, LoopView } from '../../../sim/controller-manager/view-models/loopView';
import type { Area } from '../../../viz/geometry';
import { describePods } from '../../../viz/kit/describePods';
import { createLabelMark } from '../../../viz/kit/label';
import { createPodMark } from '../../../viz/kit/pod';
import { createTagMark, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';

export interface LoopContext {
  readonly view: LoopView;
  readonly now: number;
  readonly lang: Lang;
  readonly texts: LoopTexts;
  readonly podNames: ReadonlyMap<string, PodName>;
  /** A lesson asks what the work queue holds. */
  readonly hidesKeys?: boolean;
}

const ORIGIN = { x: 0, y: 0 };
const [ROW_HEIGHT, GAP, COUNT_WIDTH] = [21, 5, 34];

/** Each part has two rows. */
export function layoutContents(part: LoopPart, bounds: Area, ctx: LoopContext): Mark[] {
  if (part === 'cache') return layoutObjects('cached', bounds, ctx);
  const label = ctx.texts.parts[part][2];
  return describePart(part, ctx).flatMap((row, i, { length }) => {
    const words = row.filter((item) => typeof item === 'string' && item !== '');
    const textWidth = measureText(words.join(''), 12) + words.length * GAP + 1;
    const marks = row.filter(Boolean).map((item, j) => {
      const own = { id: `${part} ${i} ${j}`, entity: part, label };
      return typeof item === 'string'
        ? createLabelMark(
            { ...own, text: item, style: i + j > 0 ? 'quiet' : '' },
            ORIGIN,
            12,
            bounds.width,
          )
        : createTagMark({ ...own, ...item }, ORIGIN, 12, bounds.width - textWidth);
    });
    const pitch = Math.min(ROW_HEIGHT, bounds.height / 2);
    const y = bounds.y + bounds.height / 2 + (i - length / 2) * pitch;
    return flowMarks(marks, { ...bounds, y, height: pitch });
  });
}

function describePart(part: Exclude<LoopPart, 'cache'>, ctx: LoopContext): (string | TagItem)[][] {
  const { view, texts, now } = ctx;
  const { path, queue, working, inputs, counts, reflector } = view;
  const formatKey = (key: string) => (key === '*' ? texts.periodic : key.replace(/^default\//, ''));
  const toKey = (key: string, id: string): TagItem => ({
    id: `key ${key} ${id}`,
    text: formatKey(key),
    tone: 'controller-manager',
    isSolid: true,
  });
  switch (part) {
    case 'reflector':
      return [
        [texts.reflector[reflector.state]],
        [reflector.version > 0 ? texts.seenUpTo(reflector.version) : ''],
      ];
    case 'fifo':
      return [[view.fifo], [texts.noWait]];
    case 'handler': {
      const input = inputs.at(-1);
      if (input === undefined) return [[texts.idle]];
      if (!queue.some(({ key, dueAt }) => key === path.key && dueAt === null))
        return [[texts.last(formatInput(input, ctx))]];
      return [
        [inputs.length > 1 ? texts.changes(inputs.length) : formatInput(input, ctx)],
        [ctx.hidesKeys ? '' : texts.adds(path.key)],
      ];
    }
    case 'queue': {
      const [first] = queue;
      if (ctx.hidesKeys || first === undefined) return [[ctx.hidesKeys ? '?' : texts.empty]];
      const rest = view.queueSize > 1 ? `+${view.queueSize - 1}` : '';
      if (first.dueAt === null) return [[toKey(first.key, 'queued'), rest]];
      const shown = first.waits.some((wait) => wait > 1e5) ? first.waits.slice(-1) : first.waits;
      const waits = shown.map((wait) => formatFactDuration(wait)).join(' → ');
      const key: TagItem = {
        ...toKey(first.key, 'queued'),
        ...(waits ? { tone: 'fail' } : { isSolid: false }),
      };
      return [
        [key, texts.dueIn(formatFactDuration(Math.max(0, first.dueAt - now))), rest],
        [shown.length === 1 ? texts.backoff(waits) : waits || texts.planned],
      ];
    }
    case 'worker': {
      const [key] = working;
      if (key !== undefined)
        return [
          [toKey(key, 'taken'), texts.busy(working.length, view.workers)],
          [counts ? texts.counts(counts.desired, counts.cached) : ''],
        ];
      const decision = path.pass?.visits
        .flatMap(({ guards }) => guards)
        .find(({ answer }) => answer);
      const result = path.pass?.error
        ? texts.failed
        : decision && getGuardLabel(path.shape?.id ?? '', decision.guard, ctx.lang);
      return result ? [[texts.idle], [texts.last(result)]] : [[texts.idle]];
    }
  }
}

export function formatInput({ type, name }: LoopInput, { texts, podNames }: LoopContext): string {
  if (type === 'resync') return texts.resync;
  return type === 'list'
    ? texts.listed(name)
    : `${type} ${podNames.has(name) ? formatPodName(name, podNames) : name}`;
}

/** Pods lose their names before any object is left out. */
export function layoutObjects(
  side: 'stored' | 'cached',
  bounds: Area,
  { view, texts }: LoopContext,
): Mark[] {
  const { objects, count } = view[side];
  const pods = describePods(objects.flatMap(({ pod }) => pod ?? []));
  const createMarks = (isSmall: boolean) =>
    objects.map(({ id, kind, name, version, replicas, isStale }) => {
      const item = { id: `${side}-${id}`, label: `${kind} ${name}, resourceVersion ${version}.` };
      const pod = pods.get(id);
      if (pod)
        return createPodMark(
          { ...pod, ...item },
          ORIGIN,
          isSmall ? { size: 'cell', width: 12 } : { size: 'small' },
        );
      const width = bounds.width - (isSmall ? COUNT_WIDTH : 0);
      const short = replicas === null ? name : `${name}: ${texts.desired(replicas)}`;
      const text = measureText(`${kind} ${short}`, 12) + 14 < width ? `${kind} ${short}` : short;
      return createTagMark(
        { ...item, text, tone: isStale && side === 'cached' ? 'stale' : 'ink' },
        ORIGIN,
        12,
        width,
      );
    });
  for (const isSmall of [false, true]) {
    const marks = flowMarks(createMarks(isSmall), bounds);
    if (marks.length === count && count > 0) return marks;
  }
  const marks = createMarks(true);
  for (; ; marks.pop()) {
    const text = count === 0 ? texts.empty : `+${count - marks.length}`;
    const rest = createLabelMark({ id: `${side}-rest`, text, label: text, style: 'quiet' }, ORIGIN);
    const placed = flowMarks([...marks, rest], bounds);
    if (placed.length >= marks.length + 1 || marks.length === 0) return placed;
  }
}

/** Places marks from left to right, in rows around the middle of `bounds`, as far as they fit. */
function flowMarks(marks: readonly Mark[], bounds: Area): Mark[] {
  const maxRows = Math.max(1, Math.floor(bounds.height / ROW_HEIGHT));
  let [x, row] = [0, 0];
  const placed = marks.flatMap((mark) => {
    if (x > 0 && x + mark.width > bounds.width) [x, row] = [0, row + 1];
    const left = bounds.x + x;
    x += mark.width + GAP;
    return row < maxRows ? { ...mark, x: left, y: (row + 0.5) * ROW_HEIGHT - mark.height / 2 } : [];
  });
  const top = bounds.y + (bounds.height - Math.min(row + 1, maxRows) * ROW_HEIGHT) / 2;
  return placed.map((mark) => ({ ...mark, y: top + mark.y }));
}

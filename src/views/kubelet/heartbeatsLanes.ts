/** The bars of the heartbeats figure, and the rows of pods and their replacements. */

import type {
  HeartbeatsView,
  NodeStrip,
  PodStrip,
  StateInterval,
} from '../../sim/cluster/inspection/controller-manager/heartbeatsView';
import type { Area } from '../../viz/geometry';
import { getWorkloadTone, type PodName } from '../../viz/kit/describePods';
import { createLabelMark } from '../../viz/kit/label';
import {
  createSpanMark,
  LATE_SPAN,
  placeSpan,
  type SpanItem,
  type TimeScale,
} from '../../viz/kit/lanes';
import { createArrowMark } from '../../viz/kit/link';
import { createPodMark, measurePod, type PodItem, type PodState } from '../../viz/kit/pod';
import { createTagMark, measureTag } from '../../viz/kit/tag';
import type { Mark, Tone } from '../../viz/marks';
import { measureText } from '../../viz/text';
import type { HeartbeatsTexts } from './heartbeatsTexts';

export interface StripContext {
  readonly view: HeartbeatsView;
  readonly show: ReadonlySet<string>;
  readonly labels: HeartbeatsTexts;
  /** Current time in seconds of the run. Later data in the view is not drawn. */
  readonly now: number;
  readonly width: number;
  readonly scale: TimeScale;
  readonly podNames: ReadonlyMap<string, PodName>;
}

export interface StripRow {
  readonly layer: string;
  /** If absent, the row shares the remaining height with the others. */
  readonly height?: number;
  /**
   * The node that the row belongs to. A replacement pod's row is drawn after its predecessor's, but
   * is positioned last under its own node.
   */
  readonly node?: string;
  readonly isReplacement?: boolean;
  readonly draw: (lane: Area) => Mark[];
}

/** The `timeSpan` of a shrinking bar, which switches to its shorter label before new marks appear. */
const HALFWAY_SPAN = [0.5, 1] as const;

interface BarStyle extends Pick<SpanItem, 'variant' | 'isCode'> {
  readonly tone: Tone;
  readonly label: string;
  /** Variants of the bar's text, longest first. */
  readonly names: readonly string[];
}

function findFitting(texts: readonly string[], width: number, style = ''): string {
  return texts.find((text) => measureText(text, 12, style) <= width) ?? '';
}

/** Lays out the elapsed part of an interval. A wait fills an outline that shows its full length. */
export function layoutInterval(
  { now, view, width, scale }: StripContext,
  lane: Area,
  owner: string,
  { state, from, to, allowed }: StateInterval,
  { names, ...style }: BarStyle,
): Mark[] {
  const due = from + (allowed ?? Infinity);
  const [end, isOpen] = [Math.min(now, to ?? now, due), (to ?? Infinity) > now];
  // An interval shorter than a second only reflects the order of two writes.
  if (from > now || end < view.since || (to ?? Infinity) - from < 1) return [];
  const id = `${owner} ${state} ${from}`;
  const at = placeSpan(scale, lane, from, end, 2);
  const dueWidth = allowed !== undefined && isOpen ? scale.toX(due) - at.x : 0;
  const font = style.isCode ? 'mono' : '';
  const bar = createSpanMark({ ...style, id, wordings: at.width > dueWidth / 2 ? names : [] }, at);
  const marks: Mark[] = [{ ...bar, timeSpan: isOpen ? LATE_SPAN : HALFWAY_SPAN }];
  if (dueWidth > 0)
    marks.unshift(
      createSpanMark({ ...style, id: `${id} due`, variant: 'plain' }, { ...at, width: dueWidth }),
    );
  if (bar.texts?.length || !isOpen) return marks;
  // The bar is too short for its text and nothing follows it yet, so the text goes after it.
  const x = at.x + at.width + 6;
  const after = findFitting(names, (dueWidth > 0 ? at.x + dueWidth : width) - x, font);
  const item = { id: `${id} name`, label: style.label, text: after, style: font };
  return [...marks, createLabelMark(item, { x, y: lane.y + lane.height / 2 })];
}

/**
 * The two waits have the color of the controller manager, which counts them. The grace period is
 * solid and the toleration tinted, as in the layer `outages`.
 */
export function getBarStyle(
  { labels, view, now }: StripContext,
  { state, from, to, allowed = 0 }: (NodeStrip | PodStrip)['intervals'][number],
  podTone: Tone = 'muted',
): BarStyle {
  if (state !== 'grace' && state !== 'toleration') {
    const [label = '', ...names] = labels.states[state];
    if (state === 'Unknown' || state === 'False')
      return { label, names, variant: 'tinted', tone: 'fail' };
    const variant = state === 'ready' ? 'tinted' : state === 'ghost' ? 'empty' : 'plain';
    return { label, names, variant, tone: podTone };
  }
  const time = labels.seconds(allowed);
  const [name, hint] = labels[state](time);
  const periodNote =
    state === 'grace' && view.period > 0 ? labels.monitorPeriod(labels.seconds(view.period)) : '';
  const waited = to !== null && to <= now ? Math.round(to - from) : allowed;
  const names =
    waited <= allowed - 1
      ? [labels.interruptedWait(waited, time), labels.seconds(waited)]
      : [name, time, `${allowed}`];
  const variant = state === 'grace' ? 'solid' : 'tinted';
  return { names, label: hint + periodNote, variant, tone: 'controller-manager' };
}

export function getPodName({ key }: PodStrip): string {
  return key.replace(/.*\//, '');
}

function getCurrentState({ intervals }: PodStrip, now: number): PodState {
  const current = intervals.findLast(({ from }) => from <= now);
  if (current?.state === 'ghost' || (current?.to ?? Infinity) <= now) return 'terminating';
  return current?.state === 'ready' ? 'ready' : 'notReady';
}

/** Names the controller that deleted a pod, under the moment at which its toleration expired. */
function buildEvictorRows({ labels, show, now, scale }: StripContext, pod: PodStrip): StripRow[] {
  const expired = pod.intervals.find(
    ({ from, to, allowed = Infinity }) => to !== null && to - from >= allowed - 1,
  );
  const evictedAt = expired?.to ?? null;
  if (evictedAt === null || !show.has('evictor')) return [];
  const [text, label] = labels.evictor;
  const tag = { id: `${pod.uid} evictor`, text, label, tone: 'controller-manager' } as const;
  function draw({ y }: Area): Mark[] {
    if (evictedAt === null || evictedAt > now) return [];
    const x = scale.toX(evictedAt);
    const route = [y + 8, y - 2].map((routeY) => ({ x, y: routeY }));
    const left = Math.max(0, x + 12 - measureTag(tag).width);
    return [
      createArrowMark({ id: `${tag.id} arrow`, route, tone: tag.tone }),
      createTagMark(tag, { x: left, y: y + 8 }),
    ];
  }
  return [{ layer: 'evictor', height: 32, draw }];
}

/** Says that a pod is a replacement, if its own node's rows already list it. */
function layoutReplacementLabel(ctx: StripContext, lane: Area, pod: PodStrip): Mark[] {
  const { replacement } =
    ctx.view.zones
      .flatMap(({ nodes }) => nodes.flatMap(({ pods }) => pods))
      .find((it) => it.replacement?.uid === pod.uid) ?? {};
  const createdAt = pod.intervals[0]?.from ?? Infinity;
  if (!replacement || createdAt > ctx.now) return [];
  const [words, label] = ctx.labels.replacement(replacement.node);
  const [x, style] = [ctx.scale.toX(createdAt) - 6, 'right strong'];
  const text = findFitting([words], x - lane.x, style);
  const item = { id: `${pod.uid} words`, text, label, style };
  return text ? [createLabelMark(item, { x, y: lane.y + lane.height / 2 })] : [];
}

/**
 * While a lesson asks about a StatefulSet's replacement, the pods of a node that has come back give
 * up their rows.
 */
export function listShownPods({ show, now }: StripContext, node: NodeStrip): NodeStrip['pods'] {
  const isAsking = show.has('heirs') && show.has('stateful') && !show.has('namesakes');
  const intervals = show.has('grace') ? node.intervals : [];
  const hasProblem = intervals.some(({ from, to }) => from <= now && (to ?? Infinity) > now);
  return isAsking && intervals.length > 0 && !hasProblem ? [] : node.pods;
}

export function buildPodRows(
  ctx: StripContext,
  { replacement, ...pod }: NodeStrip['pods'][number],
  isSilent: boolean,
): StripRow[] {
  const { labels, show, now, scale } = ctx;
  const isStateful = pod.owner === 'StatefulSet';
  function layoutPodLifetime(lane: Area, id: string, strip: PodStrip, hint: string): Mark[] {
    const name = getPodName(strip);
    const { workload = name, suffix = '' } = ctx.podNames.get(name) ?? {};
    const item: PodItem = {
      id,
      // A replacement with the same name has taken over the entity ID.
      entity: strip === pod && replacement?.key === pod.key ? id : `pod/${strip.key}`,
      label: `${name}: ${hint}`,
      workload,
      suffix,
      tone: getWorkloadTone(workload),
      state: getCurrentState(strip, now),
    };
    const y = lane.y + lane.height / 2;
    const indent = scale.left < 96 ? 3 : 10;
    const width = Math.min(measurePod(item).width, scale.left - indent - 4);
    const marks = [
      createPodMark(item, { x: indent, y: y - 12 }, { width }),
      ...strip.intervals.flatMap(({ allowed, ...interval }) => {
        const isHidden = allowed !== undefined && !show.has('toleration');
        const shown = isHidden
          ? { ...interval, state: 'unready' as const }
          : { ...interval, ...(allowed !== undefined && { allowed }) };
        const style = getBarStyle(ctx, shown, item.tone);
        const isStale = strip === pod && isSilent && shown.state === 'ready';
        const names = isStale ? [labels.countsAsReady, ...style.names] : style.names;
        return layoutInterval(ctx, lane, id, shown, { ...style, names });
      }),
    ];
    const end = strip.intervals.at(-1)?.to ?? Infinity;
    if (end > now) return marks;
    const [text, label] = strip.runs ? labels.stillRunning : labels.ended;
    const [x, style] = [scale.toX(end) + 6, strip.runs ? 'strong no' : 'quiet'];
    const shown = findFitting([text], ctx.width - x, style);
    return [...marks, createLabelMark({ id: `${id} end`, text: shown, label, style }, { x, y })];
  }
  const podRow: StripRow = {
    layer: isStateful ? 'stateful' : 'pods',
    draw: (lane) => [
      ...layoutReplacementLabel(ctx, lane, pod),
      ...layoutPodLifetime(lane, pod.uid, pod, labels.pod(pod.owner)),
    ],
  };
  const terminating = pod.intervals.find(({ state }) => state === 'ghost');
  if (replacement === null && terminating === undefined) return [podRow];
  // A phone has no room to name the evictor under a StatefulSet's pod as well.
  const namesEvictor = show.has(podRow.layer) && !(isStateful && show.has('pods'));
  const ownRows = [podRow, ...(namesEvictor ? buildEvictorRows(ctx, pod) : [])];
  const createdAt = replacement?.intervals[0]?.from ?? Infinity;
  const isHiddenForQuestion = isStateful && !show.has('namesakes');
  const isCreated = !isHiddenForQuestion && replacement !== null && createdAt <= now;
  // A replacement is listed under its own node. Its row is reserved there, unless it has to explain
  // why it is waiting.
  const targetNode =
    isCreated || !isStateful
      ? ctx.view.zones.flatMap(({ nodes }) => nodes).find(({ name }) => name === replacement?.node)
      : undefined;
  const podsThere = targetNode ? listShownPods(ctx, targetNode) : [];
  if (podsThere.some(({ uid }) => uid === replacement?.uid)) return ownRows;
  function layoutReplacement(lane: Area): Mark[] {
    if (targetNode && !isCreated) return [];
    const key = `heir ${pod.uid}`;
    const missingLabel =
      isStateful && terminating && (terminating.to ?? Infinity) > now
        ? labels.nameTaken
        : labels.noReplacement;
    const [text, explanation] = isHiddenForQuestion
      ? labels.replacementQuestion(getPodName(pod))
      : isCreated && replacement
        ? labels.replacement(replacement.node)
        : missingLabel;
    const x = scale.toX(Math.min(createdAt, now)) - 6;
    const style = `right strong ${isCreated || isHiddenForQuestion ? '' : 'no'}`;
    const space = x - (isCreated ? lane.x : 0);
    const shown = findFitting([text, replacement?.node ?? '✕'], space, style);
    return [
      createLabelMark(
        { id: `${key} words`, text: shown, label: explanation, style },
        { x, y: lane.y + lane.height / 2 },
      ),
      ...(isCreated && replacement ? layoutPodLifetime(lane, key, replacement, explanation) : []),
    ];
  }
  const layer = isStateful ? 'stateful' : 'heirs';
  return [
    ...ownRows,
    {
      layer,
      draw: layoutReplacement,
      ...(targetNode && { node: targetNode.name, isReplacement: true }),
    },
  ];
}

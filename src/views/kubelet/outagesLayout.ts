/**
 * Lays out the lesson figure of node outages (the heartbeats figure's layer `outages`). Each node
 * has a row: the node with its pods, and on a time axis two strips (lanes), one for its heartbeats
 * and one for the grace period and toleration.
 */

import type { HeartbeatsView } from '../../sim/cluster/inspection/controller-manager/heartbeatsView';
import { getColumn, getRow } from '../../viz/arrange';
import { getFluidSize } from '../../viz/fluidCanvas';
import { type Area, area, getCenter } from '../../viz/geometry';
import { layoutControlRow, measureControlRow } from '../../viz/kit/controlRow';
import { getWorkloadTone, shortenPodNames } from '../../viz/kit/describePods';
import { createLabelMark } from '../../viz/kit/label';
import {
  createMomentLine,
  createPointsMark,
  createSpanMark,
  createTimeAxis,
  createTimeScale,
  placeSpan,
  type SpanItem,
  TIME_UNITS,
  type TimeScale,
} from '../../viz/kit/lanes';
import { createNodeMark } from '../../viz/kit/node';
import { createPodMark } from '../../viz/kit/pod';
import type { Mark } from '../../viz/marks';
import type { SheetInput } from '../../viz/SheetFigure';
import { splitStack } from '../../viz/stack';
import { texts } from './heartbeatsTexts';
import { listNodeHistories, type NodeHistory, type Span } from './outages';
import { outagesTexts } from './outagesTexts';

const AXIS_HEIGHT = 22;
/** The length of the time axis, as a multiple of the latest deadline. */
const AXIS_LENGTH_FACTOR = 1.25;
const MAX_NODES = 3;
const MAX_PODS = 3;
const VERDICT_STYLES = {
  open: { style: 'strong' },
  met: { icon: 'check', tone: 'ok', style: 'strong' },
  missed: { icon: 'cross', tone: 'fail', style: 'strong no' },
} as const;

interface Context extends SheetInput {
  readonly node: NodeHistory;
  readonly labels: (typeof outagesTexts)['en'];
  readonly scale: TimeScale;
}

export function layoutOutages(input: SheetInput, view: HeartbeatsView): Mark[] {
  const nodes = listNodeHistories(view, input.instant).slice(0, MAX_NODES);
  const { width, height } = getFluidSize(input);
  const { controls = [], isNarrow } = input;
  const labels = outagesTexts[input.lang];
  const left = isNarrow ? 74 : 182;
  const end = AXIS_LENGTH_FACTOR * Math.max(1, ...nodes.map((node) => getDeadline(node) ?? 0));
  const scale = createTimeScale({ from: 0, to: end, second: 1 }, left, width - 2);
  const [body, axis, footer] = splitStack(
    area(0, 0, width, height),
    [{}, AXIS_HEIGHT, measureControlRow(controls).height],
    { gap: 2 },
  );
  return [
    ...nodes.flatMap((node, i) => {
      const ctx = { ...input, node, labels, scale };
      const row = getRow(body, i, nodes.length, isNarrow ? 3 : 6);
      return [...layoutNode(ctx, { ...row, width: left - 7 }), ...layoutHistory(ctx, row)];
    }),
    createTimeAxis(
      { id: 'axis', label: labels.axis, units: TIME_UNITS[input.lang] },
      scale,
      axis.y,
    ),
    ...layoutControlRow(controls, placeSpan(scale, footer, 0, end), [
      area(0, 0, 0, 0),
      area(width, 0, 0, 0),
    ]),
  ];
}

/** The time before which the pod must be replaced, or until which it must stay. */
function getDeadline({ replaceWithin, offFor }: NodeHistory): number | null {
  return replaceWithin ?? (offFor > 0 && offFor < Infinity ? offFor : null);
}

function layoutNode({ node, labels, isNarrow, lang }: Context, bounds: Area): Mark[] {
  const { name, isNotReady } = node;
  const label = isNotReady ? labels.notReadyHint : texts[lang].node;
  const top = bounds.y + (isNarrow ? 25 : bounds.height / 2 + 1);
  const inside = area(6, top, bounds.width - 12, 54);
  const status = { id: `${name} status`, text: isNotReady ? 'NotReady' : 'Ready', label };
  const corner = { x: bounds.width - 8, y: bounds.y + 16 };
  return [
    createNodeMark({ id: name, name, label, isNotReady }, bounds),
    ...(isNarrow ? [] : [createLabelMark({ ...status, style: 'right' }, corner)]),
    ...node.pods.slice(0, MAX_PODS).map(({ name: id, state }, i) => {
      const { workload = id } = shortenPodNames([id]).get(id) ?? {};
      const place = isNarrow ? getRow(inside, i, MAX_PODS, 0) : getColumn(inside, i, MAX_PODS, 3);
      const tone = getWorkloadTone(workload);
      return createPodMark(
        { id, label: `${id}: ${labels.podHint}`, state, suffix: '', workload, tone },
        place,
        { size: 'small', width: place.width },
      );
    }),
  ];
}

function layoutHistory(ctx: Context, row: Area): Mark[] {
  const { node, scale, isNarrow } = ctx;
  const height = Math.min(66, row.height);
  const [title, beats, waits] = splitStack(
    { ...row, y: getCenter(row).y - height / 2, height },
    [18, 16, {}],
    { gap: 2 },
  );
  const hasGoals = !ctx.show.has('standalone');
  const [verdict, text] = hasGoals
    ? describeVerdict(ctx)
    : (['open', describePodOutcome(ctx)] as const);
  const label = node.offFor === 0 ? ctx.labels.healthyHint : ctx.labels.podHint;
  const limit = hasGoals ? node.replaceWithin : null;
  const x = scale.toX(limit ?? 0);
  const extent = [beats.y - 2, waits.y + waits.height + 3] as const;
  const caption = { id: `${node.name} limit name`, text: ctx.labels.limit, label, style: 'middle' };
  return [
    createLabelMark(
      { id: `${node.name} verdict`, text, label, ...VERDICT_STYLES[verdict] },
      { x: scale.left, y: getCenter(title).y },
      isNarrow ? 12 : 14,
    ),
    ...layoutHeartbeats(ctx, beats),
    ...layoutFalseAlarms(ctx, waits),
    ...(node.offFor > 0 ? layoutWaits(ctx, waits) : []),
    ...(node.offFor > 0 && hasGoals ? layoutResult(ctx, waits) : []),
    ...(limit === null
      ? []
      : [createMomentLine({ id: `${node.name} limit`, tone: 'ink' }, scale, limit, extent)]),
    ...(limit === null || isNarrow ? [] : [createLabelMark(caption, { x, y: getCenter(title).y })]),
  ];
}

/** Says what has become of the node's pod, without judging it. */
function describePodOutcome(ctx: Context): string {
  const { offFor, replaceWithin, replacedAt, evictedAt } = ctx.node;
  if (offFor === 0) return describeVerdict(ctx)[1];
  if (replaceWithin !== null && replacedAt !== null)
    return ctx.labels.replacedAt(Math.round(replacedAt));
  if (evictedAt !== null) return ctx.labels.evictedAt(Math.round(evictedAt));
  return ctx.labels.notEvicted;
}

function describeVerdict({ node, labels }: Context): [keyof typeof VERDICT_STYLES, string] {
  const { offFor, timedPod, replaceWithin, replacedAt, evictedAt, now } = node;
  if (offFor === 0)
    return node.falseAlarms.length > 0
      ? ['missed', labels.wronglyNotReady(node.grace?.allowed ?? 0)]
      : ['open', labels.healthy];
  if (replaceWithin !== null) {
    const isLate = (replacedAt ?? now) > replaceWithin;
    if (replacedAt !== null)
      return [isLate ? 'missed' : 'met', labels.replaced(Math.round(replacedAt), replaceWithin)];
    const workload = shortenPodNames([timedPod]).get(timedPod)?.workload ?? timedPod;
    return isLate
      ? ['missed', labels.notReplaced(replaceWithin)]
      : ['open', labels.mustReplace(workload, replaceWithin)];
  }
  if (evictedAt !== null) return ['missed', labels.evictedEarly(Math.round(evictedAt))];
  const isSafe = now > offFor && (node.isEvictionCanceled || now > (node.toleration?.to ?? 0));
  if (!isSafe) return ['open', labels.mustStay];
  // The toleration runs until the node controller's next check.
  const delay = Math.round((node.toleration?.to ?? 0) - offFor);
  const isNoticedLate = delay > 0 && !node.isEvictionCanceled && node.falseAlarms.length === 0;
  return ['met', isNoticedLate ? labels.stayedButNoticedLate(delay) : labels.stayed];
}

/** Draws nothing for an empty span. */
function layoutBar(item: SpanItem, span: Area, ...wordings: string[]): Mark[] {
  return span.width > 0 ? [createSpanMark({ ...item, wordings }, span)] : [];
}

function layoutHeartbeats({ node, labels, scale }: Context, lane: Area): Mark[] {
  const { name, offFor, beats, now } = node;
  return [
    createPointsMark(
      { id: `${name} beats`, tone: 'kubelet', times: beats, until: now },
      scale,
      lane,
    ),
    ...layoutBar(
      { id: `${name} off`, variant: 'tinted', label: labels.outageHint },
      placeSpan(scale, lane, 0, offFor),
      offFor === Infinity ? labels.dies : labels.reboots(offFor),
    ),
  ];
}

/** Draws in red the periods in which a running node was marked NotReady. */
function layoutFalseAlarms({ node, labels, scale }: Context, lane: Area): Mark[] {
  const { name, offFor, now, falseAlarms } = node;
  if (offFor > 0 && falseAlarms.length === 0) return [];
  return [
    ...layoutBar(
      { id: `${name} on`, variant: 'plain', tone: 'kubelet', label: labels.healthyHint },
      placeSpan(scale, lane, offFor, now),
      falseAlarms.length === 0 ? 'Ready' : '',
    ),
    ...falseAlarms.flatMap(({ from, to }, i) =>
      layoutBar(
        { id: `${name} alarm ${i}`, variant: 'solid', tone: 'fail' },
        placeSpan(scale, lane, from, to),
      ),
    ),
  ];
}

function layoutWaits({ node, labels, scale, lang, show }: Context, lane: Area): Mark[] {
  const { name, grace, now } = node;
  const replaceWithin = show.has('standalone') ? null : node.replaceWithin;
  const layoutWait = (kind: 'grace' | 'toleration', wait: Span | null) => {
    if (wait === null) return [];
    const time = texts[lang].seconds(wait.allowed);
    const waited = Math.round(wait.to - wait.from);
    const isInterrupted = wait.to < now && kind === 'toleration' && waited < wait.allowed;
    const durationText = isInterrupted ? texts[lang].interruptedWait(waited, time) : time;
    const item: SpanItem = {
      id: `${name} ${kind}`,
      label: texts[lang][kind](time)[1],
      variant: kind === 'grace' ? 'solid' : 'tinted',
      tone: 'controller-manager',
    };
    const span = placeSpan(scale, lane, wait.from, Math.min(wait.to, replaceWithin ?? Infinity));
    const wordings = [`${labels[kind]} ${durationText}`, durationText];
    if (!isInterrupted)
      return layoutBar(item, span, ...wordings, texts[lang].seconds(waited), `${waited}`);
    const bars = layoutBar(item, span, ...wordings);
    if (bars[0]?.texts?.length) return bars;
    // The time waited alone would read as the setting, so the whole text goes after the bar.
    const after = { x: span.x + span.width + 6, y: getCenter(span).y };
    return [
      ...bars,
      createLabelMark(
        { id: `${item.id} time`, label: item.label ?? '', text: durationText },
        after,
      ),
    ];
  };
  const afterGrace = node.isEvictionCanceled
    ? layoutBar(
        {
          id: `${name} called off`,
          variant: 'empty',
          tone: 'fail',
          label: labels.evictionCanceledHint,
        },
        placeSpan(scale, lane, grace?.to ?? 0, Math.min(now, getDeadline(node) ?? now)),
        ...labels.evictionCanceled,
      )
    : layoutWait('toleration', node.toleration);
  return [...layoutWait('grace', grace), ...afterGrace];
}

/** Draws a red bar for the time by which the pod was evicted too early, or replaced too late. */
function layoutResult({ node, labels, scale }: Context, lane: Area): Mark[] {
  const { name, replaceWithin, replacedAt, evictedAt, offFor, now } = node;
  const label = labels.podHint;
  const miss = { id: `${name} miss`, variant: 'solid', tone: 'fail', label } as const;
  return replaceWithin === null
    ? layoutBar(
        miss,
        placeSpan(scale, lane, evictedAt ?? now, Math.min(now, offFor)),
        labels.tooEarly,
      )
    : layoutBar(miss, placeSpan(scale, lane, replaceWithin, replacedAt ?? now), labels.late);
}

/**
 * Lays out the heartbeats figure as rows on one linear time axis, so a wait six times as long is
 * six times as wide.
 *
 * A pod's "replacement" is its owner's next pod. Kubernetes has no such link.
 */

import type {
  HeartbeatsView,
  NodeStrip,
  ZoneStrip,
} from '../../sim/cluster/inspection/controller-manager/heartbeatsView';
import { type Area, area } from '../../viz/geometry';
import { shortenPodNames } from '../../viz/kit/describePods';
import { BASE_FONT_SIZE } from '../../viz/kit/kitMark';
import { createLabelMark } from '../../viz/kit/label';
import {
  createLaneLabel,
  createPointsMark,
  createTimeAxis,
  createTimeScale,
  DURATION_HEIGHT,
  LATE_SPAN,
  layoutDuration,
  TIME_AXIS_HEIGHT,
} from '../../viz/kit/lanes';
import { createNodeMark } from '../../viz/kit/node';
import { createNoteMark } from '../../viz/kit/note';
import { assignLayer, type Mark } from '../../viz/marks';
import { getTimeAxis } from './heartbeatsAxis';
import {
  buildPodRows,
  getBarStyle,
  getPodName,
  layoutInterval,
  listShownPods,
  type StripContext,
  type StripRow,
} from './heartbeatsLanes';
import type { HeartbeatsTexts } from './heartbeatsTexts';

/** In the kit's own units. */
interface StripCanvas {
  readonly width: number;
  readonly height: number;
  /** If true, the drawing grows taller rather than making its rows too low. */
  readonly canScroll: boolean;
}

const AXIS_HEIGHT = TIME_AXIS_HEIGHT * BASE_FONT_SIZE;

export function layoutHeartbeats(
  view: HeartbeatsView,
  at: number,
  show: ReadonlySet<string>,
  labels: HeartbeatsTexts,
  { width, height, canScroll }: StripCanvas,
) {
  const { since, zones } = view;
  const now = at / 1e6;
  const nodes = zones.flatMap((zone) => zone.nodes);
  const pods = nodes.flatMap((node) => node.pods);
  const { span, left } = getTimeAxis(view, now, show, width);
  const scale = createTimeScale({ from: since, to: since + span, second: 1 }, left, width - 1);
  const podNames = shortenPodNames(
    pods.flatMap((pod) => [pod, pod.replacement ?? pod].map(getPodName)),
  );
  const ctx = { view, show, labels, now, width, scale, podNames };
  const rows = buildRows(ctx).filter(({ layer }) => show.has(layer));
  const freeHeight = rows.reduce((rest, row) => rest - (row.height ?? 0), height - AXIS_HEIGHT - 1);
  const evenPitch = freeHeight / (rows.filter((row) => !row.height).length || 1);
  const pitch = Math.max(canScroll ? 28 : 0, Math.min(canScroll ? 40 : 72, evenPitch));
  const laneHeight = Math.min(30, Math.max(Math.min(24, pitch), pitch - 4));
  const orderedRows = rows.filter(({ isReplacement }) => !isReplacement);
  for (const row of rows.filter(({ isReplacement }) => isReplacement))
    orderedRows.splice(orderedRows.findLastIndex(({ node }) => node === row.node) + 1, 0, row);
  const getYBelow = (above: readonly StripRow[]) =>
    above.reduce((y, row) => y + (row.height ?? pitch), AXIS_HEIGHT);
  const marks = rows.flatMap((row) => {
    const y = getYBelow(orderedRows.slice(0, orderedRows.indexOf(row)));
    const lane = row.height
      ? area(0, y, width, row.height)
      : area(left, y + (pitch - laneHeight) / 2, width - left, laneHeight);
    return assignLayer(row.layer, row.draw(lane));
  });
  const axis = [
    createTimeAxis({ id: 'axis', label: labels.axis, units: labels.timeUnits }, scale, 1),
    createLabelMark(
      {
        id: 'watcher',
        entity: `controllers/${view.manager}`,
        label: labels.controllerHint,
        text: labels.controller,
        style: 'tone',
        tone: 'controller-manager',
      },
      { x: 0, y: 14 },
      12,
      left - 2,
    ),
  ].slice(0, nodes.length === 0 ? 0 : left < 96 ? 1 : 2);
  return {
    width,
    height: getYBelow(rows),
    marks: [...axis, ...marks].map((mark): Mark => ({ timeSpan: LATE_SPAN, ...mark })),
  };
}

function buildRows(ctx: StripContext): StripRow[] {
  const { view, labels } = ctx;
  if (view.zones.length === 0) return [createRemarkRow(ctx, 'beats', 'empty', ...labels.empty)];
  const [disabledController] = view.disabled;
  const outage =
    view.manager === ''
      ? labels.noManager
      : disabledController && labels.switchedOff(disabledController);
  const timedNode = view.zones
    .flatMap(({ nodes }) => nodes)
    .find((node) => node.silentSince !== null);
  return [
    ...(outage
      ? [createRemarkRow(ctx, 'zones', 'outage', outage, labels.timersRestart, 'strong no')]
      : []),
    ...view.zones.flatMap((zone) => [
      ...buildZoneRows(ctx, zone),
      ...zone.nodes.flatMap((node) =>
        buildNodeRows(ctx, node, node === timedNode).map((row) => ({ node: node.name, ...row })),
      ),
    ]),
    ...(view.hidden[0] > 0
      ? [createRemarkRow(ctx, 'beats', 'more', ...labels.moreNodes(...view.hidden))]
      : []),
  ];
}

/** Creates a row of text across the strip, wrapped to as many lines as needed. */
function createRemarkRow(
  { width }: StripContext,
  layer: string,
  id: string,
  text: string,
  label: string,
  style = 'quiet',
): StripRow {
  const note = createNoteMark(
    { id, label, paragraphs: [[text, style]] },
    area(0, 0, width, Infinity),
  );
  return { layer, height: note.height + 6, draw: ({ y }) => [{ ...note, y: y + 3 }] };
}

function buildZoneRows(
  ctx: StripContext,
  { name, state, rate, ready, size, hold }: ZoneStrip,
): StripRow[] {
  const { labels } = ctx;
  const rateText = labels.evictionRate(rate);
  const facts = [
    name ? labels.zone(name) : labels.noZone,
    labels.readyCount(ready, size),
    ...(state ? [state, rateText] : []),
  ];
  return [
    createRemarkRow(ctx, 'zones', `zone/${name}`, facts.join(' · '), labels.zoneRule),
    ...(hold
      ? [createRemarkRow(ctx, 'zones', `hold ${name}`, ...labels.evictionLimits[hold], 'strong')]
      : []),
  ];
}

function buildNodeRows(ctx: StripContext, node: NodeStrip, isTimed: boolean): StripRow[] {
  const { labels, show, now, scale } = ctx;
  const { name } = node;
  const id = `node/${name}`;
  const intervals = show.has('grace') ? node.intervals : [];
  const state = intervals.find(({ from, to }) => from <= now && (to ?? Infinity) > now)?.state;
  function drawNodeLane(lane: Area): Mark[] {
    const { y, height } = lane;
    const item = {
      id,
      name,
      label: `${name}: ${labels.node}`,
      isNotReady: state !== undefined && state !== 'grace',
    };
    const title = createNodeMark(item, area(1, y, scale.left - 8, height));
    const beats = {
      id: `${id} beats`,
      label: labels.heartbeatsHint,
      tone: 'kubelet',
      times: node.beats.filter((time) => time <= now),
      until: now,
    } as const;
    return [
      { ...title, texts: (title.texts ?? []).map((text) => ({ ...text, y: height / 2 })) },
      createPointsMark(beats, scale, lane),
      ...intervals.flatMap((interval) =>
        layoutInterval(ctx, lane, id, interval, getBarStyle(ctx, interval)),
      ),
    ];
  }
  const drawTaintLane = (lane: Area) => [
    createLaneLabel(
      { id: `taints ${id}`, text: 'taint', label: labels.taint, icon: 'stripes' },
      scale,
      lane,
    ),
    ...node.taints.flatMap((interval) => {
      const taints = interval.state
        .replaceAll(/node\.(cloudprovider\.)?kubernetes\.io\//g, '')
        .split(' ');
      const [first = ''] = taints;
      return layoutInterval(ctx, lane, id, interval, {
        names: [...(show.has('zones') ? [taints.join(', ')] : []), first, first.replace(/.*:/, '')],
        label: `${interval.state.replaceAll(' ', ', ')}. ${labels.taint}`,
        variant: 'solid',
        tone: 'ink',
        isCode: true,
      });
    }),
  ];
  return [
    ...(isTimed ? [createStopwatchRow(ctx, node)] : []),
    { layer: 'beats', draw: drawNodeLane },
    ...(node.taints.length > 0 ? [{ layer: 'taints', draw: drawTaintLane }] : []),
    ...listShownPods(ctx, node).flatMap((pod) => buildPodRows(ctx, pod, node.silentSince !== null)),
    ...(node.morePods > 0
      ? [createRemarkRow(ctx, 'pods', `more ${id}`, ...labels.morePods(node.morePods))]
      : []),
  ];
}

/** Measures the time from a node's last heartbeat until now, or until the first replacement pod. */
function createStopwatchRow({ labels, show, now, scale }: StripContext, node: NodeStrip): StripRow {
  const from = node.silentSince ?? now;
  const replacementTimes = (show.has('heirs') ? node.pods : []).flatMap(
    ({ replacement }) => replacement?.intervals[0]?.from ?? [],
  );
  const to = Math.min(now, ...replacementTimes.filter((time) => time > from));
  const text = (to < now ? labels.replacedAfter : labels.silentFor)(
    labels.time(Math.floor(to - from)),
  );
  const item = { id: 'clock', text, label: labels.silenceTimerHint(node.name) };
  return {
    layer: 'clock',
    height: DURATION_HEIGHT * BASE_FONT_SIZE,
    draw: ({ y }) => (to < from ? [] : layoutDuration(item, scale, [from, to], y)),
  };
}

/** The arrangement of an experiment with several schedulers: a pod waits at the one that it names. */

import type { FigureControl } from '../../../hooks/viewProps';
import type { PlacementNode } from '../../../sim/cluster/inspection/scheduler/placementView';
import { type Area, getCenter } from '../../../viz/geometry';
import { createControl, measureControl } from '../../../viz/kit/control';
import { getWorkloadTone } from '../../../viz/kit/describePods';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createTagMark, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { measureTracks, splitRow, splitStack } from '../../../viz/stack';
import { getPodSpace } from '../node-columns/layoutNodeColumns';
import { createPodBlockMark } from '../node-columns/podBlock';
import { describeChoice } from './choiceReason';
import { addFreeCpu } from './freeCpu';
import { createHatchMark } from './limitGauge';
import { raisePods } from './placementBins';
import { compareByArrival, isUnscheduled, type PlacementContext } from './placementContext';
import { describeNode, getShortName } from './placementItems';
import { layoutNodes, toBlock } from './placementNodes';
import {
  createQueueFrame,
  getSchedulerName,
  layoutBindings,
  readStrategies,
} from './placementSchedulerQueues';
import { topologyTexts } from './topologyTexts';

const GAP = 8;
/** A scheduler's box: a margin, its name, its strategy, and three pods. */
const QUEUE_ROWS = [1, 14, 14, 20, 20, 20, 2] as const;
const ROW_GAP = 3;
const ARROW_HEIGHT = 26;
const SHORTAGE = { inset: 4, y: 32 };

export function layoutSchedulerChoice(ctx: PlacementContext, space: Area): Mark[] {
  const { controls = [] } = ctx;
  const cardWidth = Math.max(0, ...controls.map((item) => measureControl(item).width + 2 * GAP));
  const [main, side] = splitRow(space, [{}, cardWidth], { gap: GAP });
  const [band, arrows, field] = splitStack(main, [
    measureTracks(QUEUE_ROWS, ROW_GAP),
    ARROW_HEIGHT,
    {},
  ]);
  const waiting = ctx.pods.filter(isUnscheduled);
  const names = [
    ...new Set([...[...readStrategies(ctx).keys()].sort(), ...waiting.map(getSchedulerName)]),
  ];
  const boxes = splitRow(
    band,
    names.map(() => ({})),
    { gap: GAP },
  );
  const queues = names.flatMap((name, i) => layoutScheduler(ctx, name, boxes[i] ?? band));
  const { marks, domains, cpuHeight } = layoutNodes(ctx, field, 0, { verdictHeight: 0 });
  const cards = splitStack(
    side,
    controls.map(() => ({ max: band.height })),
    { gap: GAP },
  );
  const shortages = ctx.nodes.flatMap((node) =>
    layoutShortage(ctx, node, marks.find(({ key }) => key === node.id) ?? field, cpuHeight),
  );
  return raisePods([
    ...controls.flatMap((control, i) => layoutControlCard(control, cards[i] ?? side)),
    ...queues,
    ...domains.flatMap((domain) => layoutBindings(ctx, queues, domain, arrows)),
    ...addFreeCpu(ctx, [...marks, ...shortages]),
  ]);
}

function layoutScheduler(ctx: PlacementContext, name: string, box: Area): Mark[] {
  const { labels } = ctx;
  const strategy = readStrategies(ctx).get(name);
  const [, inside] = splitRow(box, [GAP, {}, GAP]);
  const [, title, subtitle, first, second, third] = splitStack(inside, QUEUE_ROWS, {
    gap: ROW_GAP,
  });
  const turns = ctx.pods.filter(({ isNew }) => isNew).sort(compareByArrival);
  const pods = turns.filter((item) => getSchedulerName(item) === name);
  const write = (part: string, text: string, style: string, row: Area) =>
    createLabelMark(
      { id: `${part}-${name}`, text, style, tone: 'scheduler' },
      { x: row.x, y: getCenter(row).y },
      BASE_FONT_SIZE,
      row.width,
    );
  return [
    { ...createQueueFrame(ctx, name, strategy !== undefined, box), layer: 'schedulers' },
    write('name', name, 'strong tone', title),
    write('strategy', strategy ? labels.strategies[strategy] : labels.noScheduler, '', subtitle),
    ...(pods.length === 0 ? [write('idle', topologyTexts[ctx.lang].idle, 'quiet', second)] : []),
    ...[first, second, third].flatMap((slot, i) => {
      const item = pods[i];
      if (item === undefined) return [];
      const shortName = `${turns.indexOf(item) + 1}. ${getShortName(ctx, item)}`;
      if (isUnscheduled(item))
        return createPodBlockMark({ ...toBlock(ctx, item), shortName }, slot);
      const { text, label } = describeChoice(ctx, item);
      return createLabelMark(
        {
          id: `choice-${item.pod.metadata.name}`,
          layer: 'waiting',
          text: `${shortName} → ${text}`,
          label,
          style: 'strong',
        },
        { x: slot.x, y: getCenter(slot).y },
        BASE_FONT_SIZE,
        slot.width + GAP / 2,
      );
    }),
  ];
}

/** The card has the look of the scheduler or the pod that its control changes. */
function layoutControlCard(control: FigureControl, box: Area): Mark[] {
  const path = control.on?.split('/') ?? [];
  const isOnPod = path[0] === 'pod';
  const tone = isOnPod ? getWorkloadTone(path.at(-1) ?? '') : 'scheduler';
  const at = { x: box.x + GAP, y: box.y + (box.height - measureControl(control).height) / 2 };
  return [
    createKitMark('box', { id: `card-${control.name}` }, tone, box, {
      body: { radius: 8, fill: 'wash', stroke: 'tone', ...(isOnPod && { dash: '4 3' }) },
    }),
    ...createControl(control, at, box.width - 2 * GAP),
  ];
}

/** Says, in a node's free CPUs, that they are too few for the pod that found no node. */
function layoutShortage(
  ctx: PlacementContext,
  node: PlacementNode,
  bin: Area,
  cpuHeight: number,
): Mark[] {
  const stuck = ctx.pods.find((item) => isUnscheduled(item) && item.review?.node === '');
  const free = (node.allocatable.cpu ?? 0) - (node.requested.cpu ?? 0);
  const needed = stuck?.requests.cpu ?? 0;
  if (stuck === undefined || free <= 0 || needed <= free) return [];
  const tag: TagItem = {
    id: `verdict-${node.name}`,
    layer: 'verdicts',
    text: topologyTexts[ctx.lang].lacksCpu(stuck.pod.metadata.name, needed / 1_000),
    label: describeNode(
      ctx,
      node,
      stuck.review?.nodes.find(({ name }) => name === node.name),
    ),
    tone: 'fail',
    isSolid: true,
  };
  const at = { x: bin.x + SHORTAGE.inset, y: bin.y + SHORTAGE.y };
  const space = getPodSpace({ taints: [], milliCpu: node.allocatable.cpu ?? 0 }, bin, cpuHeight);
  const gap = createHatchMark(node.name, 'fail', { ...space, height: (cpuHeight * free) / 1_000 });
  return [
    { ...gap, layer: 'verdicts' },
    createTagMark(tag, at, BASE_FONT_SIZE, bin.width - 2 * SHORTAGE.inset),
  ];
}

/**
 * The layer `capacity`: the first node's CPU, memory and disk as three bins. The requests of the
 * last pod that was sent drop into them once the scheduler has compared them.
 */

import { sumBy } from '../../../sim/base/kernel/lists';
import type { PlacementNode } from '../../../sim/cluster/inspection/scheduler/placementView';
import { MILLI_CPU_PER_CPU } from '../../../sim/kube/api/quantity';
import { getColumn } from '../../../viz/arrange';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { type BoxItem, createBoxMark } from '../../../viz/kit/box';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark, type LabelItem } from '../../../viz/kit/label';
import { createNodeMark } from '../../../viz/kit/node';
import { createPodMark } from '../../../viz/kit/pod';
import { createTagMark } from '../../../viz/kit/tag';
import { assignLayer, type Mark } from '../../../viz/marks';
import { placeRow, splitRow, splitStack } from '../../../viz/stack';
import { COLUMN_INSET, MIN_BLOCK_HEIGHT } from '../node-columns/layoutNodeColumns';
import { createHatchMark } from './limitGauge';
import { listNodePods, type PlacementContext } from './placementContext';
import { layoutControlRow, measureControlRow } from './placementControls';
import { buildNodeItem, buildPodItem, getShortName } from './placementItems';
import { formatAmount, resourceTexts } from './resourceTexts';
import { findSubmittedPod, type SubmittedPod, sumResource } from './submittedPod';

const RESOURCES = ['cpu', 'memory', 'ephemeral-storage'] as const;
type Resource = (typeof RESOURCES)[number];

const GAP = 6;
const MAX_WIDTH = 680;
const MAX_BIN_WIDTH = 150;
const HEIGHTS = { waiting: 24, header: 32, name: 22, verdict: 24 };
/** A resource counts as wasted if a larger share of it is left over. */
const MAX_SPARE_SHARE = 0.25;

export function layoutCapacity(ctx: PlacementContext, space: Area): Mark[] {
  const { nodes, controls = [], lang } = ctx;
  const [node] = nodes;
  const pod = findSubmittedPod(ctx);
  if (node === undefined || pod === undefined) return [];
  const texts = resourceTexts[lang];
  const [main] = splitRow(space, [{ max: MAX_WIDTH }], { justify: 'center' });
  const [waiting, box, controlRow] = splitStack(
    main,
    [HEIGHTS.waiting, {}, measureControlRow(controls).height],
    { gap: GAP },
  );
  const [header, body] = splitStack(splitRow(box, [GAP, {}, GAP])[1], [HEIGHTS.header, {}, 2]);
  const columns = RESOURCES.map((_, i) => getColumn(body, i, RESOURCES.length, GAP));
  const { kubelet, ...item } = buildNodeItem(ctx, node);
  const isBound = pod.stored?.pod.spec.nodeName === node.name;
  const requests = RESOURCES.map((resource) => {
    const amount = formatAmount(resource, sumResource(pod.containers, 'requests', resource));
    return `${texts.resources[resource]} ${amount}`;
  });
  const isPending = pod.stored?.review?.node === '';
  const note: LabelItem = isPending
    ? { id: 'pending', text: 'Pending', style: 'strong no' }
    : { id: 'requests', text: texts.requests(requests.join(', ')) };
  const capsule = createPodMark(pod.item, waiting);
  return assignLayer('capacity', [
    createNodeMark(item, box),
    ...RESOURCES.flatMap((resource, i) => layoutBin(ctx, node, pod, resource, columns[i] ?? body)),
    ...(isBound
      ? placeRow(header, [capsule], { justify: 'center' })
      : placeRow(waiting, [capsule, createLabelMark(note, waiting)], {
          gap: GAP,
          justify: 'center',
        })),
    ...layoutControlRow(controls, controlRow, columns),
  ]);
}

function layoutBin(
  ctx: PlacementContext,
  node: PlacementNode,
  pod: SubmittedPod,
  resource: Resource,
  column: Area,
): Mark[] {
  const texts = resourceTexts[ctx.lang];
  const format = (amount: number): string => formatAmount(resource, amount);
  const size = node.allocatable[resource] ?? 0;
  const shares = [
    ...listNodePods(ctx, node)
      .filter((item) => item !== pod.stored)
      .map((item) => ({
        item: buildPodItem(ctx, item),
        name: getShortName(ctx, item),
        amount: item.requests[resource] ?? 0,
      })),
    { item: pod.item, name: pod.name, amount: sumResource(pod.containers, 'requests', resource) },
  ];
  const sumFirst = (count: number): number => sumBy(shares.slice(0, count), ({ amount }) => amount);
  const total = sumFirst(shares.length);
  const [room, nameRow, verdictRow] = splitStack(column, [{}, HEIGHTS.name, HEIGHTS.verdict]);
  const [lane] = splitRow(room, [{ max: MAX_BIN_WIDTH }], { justify: 'center' });
  const unit = lane.height / Math.max(1, size, getFullScale(resource, total));
  const slice = (below: number, amount: number, inset = COLUMN_INSET): Area => {
    const y = lane.y + lane.height - (below + amount) * unit;
    return area(lane.x + inset, y, lane.width - 2 * inset, amount * unit);
  };
  const isCompared = Boolean(pod.stored?.review);
  const name = `${texts.resources[resource]} ${format(size)}`;
  const blocks = (isCompared ? shares : shares.slice(0, -1)).map(({ item, name, amount }, i) => {
    const box = slice(sumFirst(i), amount);
    const block: BoxItem = {
      id: `${resource} ${item.id}`,
      entity: item.entity ?? item.id,
      label: `${name}: ${resource}, ${texts.request(format(amount))}`,
      variant: 'tinted',
      tone: item.tone,
      ...(box.height >= MIN_BLOCK_HEIGHT && { text: name, details: [format(amount)] }),
    };
    return createBoxMark(block, box);
  });
  const label = texts.comparison(resource, format(total), format(size));
  const verdict = { id: `verdict-${resource}`, label, ...judge(ctx, resource, total, size) };
  const difference = slice(Math.min(size, total), Math.abs(size - total));
  return [
    createKitMark('box', { id: `bin-${resource}` }, 'kubelet', slice(0, size, 0), {
      body: { radius: 0, fill: 'panel', stroke: 'tone', strokeWidth: 1.6 },
    }),
    ...blocks,
    createKitMark(
      'label',
      { id: `lid-${resource}` },
      'kubelet',
      { ...slice(size, 0, 0), height: 2.5 },
      {
        body: { radius: 0, fill: 'tone' },
      },
    ),
    createLabelMark(
      { id: `size-${resource}`, text: name, style: 'middle strong' },
      getCenter(nameRow),
    ),
    ...(isCompared
      ? [
          ...(verdict.isSolid ? [createHatchMark(resource, verdict.tone, difference)] : []),
          ...placeRow(verdictRow, [createTagMark(verdict, column, BASE_FONT_SIZE, column.width)], {
            justify: 'center',
          }),
        ]
      : []),
  ];
}

/** A power of two with room to spare. It ignores the node, so that a larger node looks larger. */
function getFullScale(resource: Resource, total: number): number {
  const unit = resource === 'cpu' ? MILLI_CPU_PER_CPU : 1;
  return unit * 2 ** Math.ceil(Math.log2((1.5 * total) / unit));
}

function judge({ lang }: PlacementContext, resource: Resource, total: number, size: number) {
  const { short, spare, wasted } = resourceTexts[lang];
  const amount = formatAmount(resource, Math.abs(size - total));
  if (total > size)
    return { text: short(amount), icon: 'cross', tone: 'fail', isSolid: true } as const;
  return size - total > MAX_SPARE_SHARE * size
    ? ({ text: wasted(amount), icon: 'warning', tone: 'stale', isSolid: true } as const)
    : ({ text: spare(amount), icon: 'check', tone: 'ok', isSolid: false } as const);
}

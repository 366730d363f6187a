/** The layer `terms`: what a node scored for each new pod, as a stacked bar over its sum. */

import { sumBy } from '../../../sim/base/kernel/lists';
import type {
  PlacementNode,
  PlacementPod,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import type { PluginScore } from '../../../sim/control-plane/scheduler/types';
import type { Area } from '../../../viz/geometry';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark, type LabelItem } from '../../../viz/kit/label';
import type { Mark, Tone } from '../../../viz/marks';
import { placeRow, splitRow, splitStack } from '../../../viz/stack';
import type { PlacementContext } from './placementContext';
import { buildPodItem, getShortName } from './placementItems';
import { describeScore, findScore, MAX_NODE_SCORE, SCORE_LAYERS } from './placementScores';
import { formatAmount, resourceTexts } from './resourceTexts';

/** The bar between the pod's name and total, the terms, and a gap. */
const ROWS = [19, 18, 6] as const;
const POD_HEIGHT = sumBy(ROWS, (height) => height);
const WIDTHS = { name: 42, total: 46 };
const MAX_PODS = 2;
/** Bars keep their scale from try to try, unless a total is higher. */
const MIN_FULL_SCALE = 2.5 * MAX_NODE_SCORE;
const TONES: Readonly<Record<(typeof SCORE_LAYERS)[number], Tone>> = {
  room: 'scheduler',
  image: 'ink',
};

export function measureScoreBars(ctx: PlacementContext): number {
  return listScoredPods(ctx).length * POD_HEIGHT;
}

export function layoutScoreBars(ctx: PlacementContext, node: PlacementNode, box: Area): Mark[] {
  const pods = listScoredPods(ctx);
  const totals = pods.flatMap((pod) => ctx.nodes.map((other) => sumPoints(pod, other)));
  const full = Math.max(MIN_FULL_SCALE, ...totals);
  return pods.flatMap((pod, i) =>
    layoutSum(ctx, node, pod, full, { ...box, y: box.y + i * POD_HEIGHT }),
  );
}

/** By name, so that a pod keeps its row when it is placed. */
function listScoredPods({ pods }: PlacementContext): PlacementPod[] {
  return pods
    .filter(({ isNew }) => isNew)
    .sort((a, b) => (a.id < b.id ? -1 : 1))
    .slice(0, MAX_PODS);
}

const getPoints = (entry: PluginScore | undefined): number =>
  entry ? entry.score * entry.weight : 0;

function sumPoints(pod: PlacementPod, node: PlacementNode): number {
  return sumBy(SCORE_LAYERS, (layer) => getPoints(findScore(pod, node, layer)));
}

function layoutSum(
  ctx: PlacementContext,
  node: PlacementNode,
  pod: PlacementPod,
  full: number,
  box: Area,
): Mark[] {
  const [row, caption] = splitStack(box, ROWS);
  const [nameBox, track, totalBox] = splitRow(row, [WIDTHS.name, {}, WIDTHS.total]);
  const id = `${pod.pod.metadata.name}-${node.name}`;
  const terms = SCORE_LAYERS.map((layer) => ({ layer, entry: findScore(pod, node, layer) }));
  const segments = splitRow(
    track,
    terms.map(({ entry }) => (track.width * getPoints(entry)) / full),
  );
  const { tone } = buildPodItem(ctx, pod);
  const name = { id: `scored-${id}`, text: getShortName(ctx, pod), tone, style: 'strong tone' };
  const total: LabelItem = {
    id: `total-${id}`,
    text: terms.some(({ entry }) => entry) ? String(sumPoints(pod, node)) : '?',
    label: ctx.labels.sumHint,
    style: 'quiet',
    ...(pod.review?.node === node.name && { icon: 'check', tone: 'scheduler', style: 'strong' }),
  };
  const words = terms.flatMap(({ layer, entry }, i) => {
    if (entry === undefined)
      return layer === 'image' ? layoutImageSize(ctx, node, pod, caption) : [];
    const factor = entry.weight === 1 ? '' : `×${entry.weight}`;
    const text = `${i > 0 ? '+ ' : ''}${resourceTexts[ctx.lang].terms[layer]} ${entry.score}${factor}`;
    const item = { id: `points-${layer}-${id}`, text, label: describeScore(ctx, layer, entry) };
    return createLabelMark({ ...item, tone: TONES[layer], style: 'tone' }, caption);
  });
  const hasRoom = sumBy(words, ({ width }) => width) <= caption.width;
  return [
    ...placeRow(nameBox, [createLabelMark(name, nameBox, BASE_FONT_SIZE, nameBox.width)]),
    createKitMark('label', { id: `track-${id}` }, 'muted', track, {
      body: { radius: 0, fill: 'card', stroke: 'rule', strokeWidth: 1 },
    }),
    ...terms.map(({ layer }, i) =>
      createKitMark('label', { id: `bar-${layer}-${id}` }, TONES[layer], segments[i] ?? track, {
        body: { radius: 0, fill: 'tone' },
      }),
    ),
    ...placeRow(totalBox, [createLabelMark(total, totalBox)], { justify: 'center' }),
    ...(hasRoom ? placeRow(caption, words, { gap: 3, justify: 'center' }) : []),
  ];
}

/** What the image's score will follow from. */
function layoutImageSize(
  { labels }: PlacementContext,
  node: PlacementNode,
  { id, pod }: PlacementPod,
  at: Area,
): Mark[] {
  const name = pod.spec.containers[0]?.image ?? '';
  const image = node.node.status.images?.find(({ names }) => names.includes(name));
  if (image === undefined) return [];
  const text = `${labels.imageTag}: ${formatAmount('memory', image.sizeBytes)}`;
  const label = `${node.name}: ${labels.hasImage(name)}`;
  return [createLabelMark({ id: `image-${node.name}-${id}`, text, label }, at)];
}

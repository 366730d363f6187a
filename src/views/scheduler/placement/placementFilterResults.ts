/** The line from a new pod to each node, with the node's filter result or its scores. */

import { describeRefusal, shortenLabelKey } from '../../../explain/refusalTexts';
import type { NumbersTableBuilder } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import { withoutCordonTaint } from '../../../sim/scheduler/distinctRefusals';
import type { PlacementNode } from '../../../sim/scheduler/placementView';
import type { NodeReview, PluginRefusal } from '../../../sim/scheduler/types';
import { type Area, area, type Point } from '../../../viz/geometry';
import { createIcon } from '../../../viz/kit/icons';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { buildRect, pathData } from '../../../viz/kit/paths';
import { type Mark, type MarkPart, markText, type Tone } from '../../../viz/marks';
import { truncateEnd } from '../../../viz/text';
import { summarizeRefusal } from '../summarizeRefusal';
import { findFilterResult, getPlacementSubjects, type PlacementContext } from './placementContext';
import { describeNode, layoutNote } from './placementItems';
import { formatCpu, texts } from './placementTexts';

export interface NodeBox extends Area {
  readonly node: PlacementNode;
}

/** The layers that show a plugin's scores. */
const SCORE_PLUGINS = { room: 'NodeResourcesFit', image: 'ImageLocality' } as const;
const SCORE_LAYERS = ['room', 'image'] as const;
/** framework.MaxNodeScore. */
export const MAX_NODE_SCORE = 100;
const BADGE_RADIUS = 8;
const SCORE_ROW_HEIGHT = 26;

/** One node's rejection is routine and gray. It is a failure only if no node accepts the pod. */
export function describeFilterResult(ctx: PlacementContext, filterResult: NodeReview) {
  const { labels, show, review, lang } = ctx;
  const refusal = review?.refused ?? filterResult.refusals[0];
  if (refusal !== undefined) {
    const tone: Tone = review?.node === '' ? 'fail' : 'muted';
    const detail = describeDetail(refusal, lang);
    return { icon: 'cross', tone, title: summarizeRefusal(refusal, lang), detail } as const;
  }
  const total = show.has('totals') ? filterResult.score?.total : undefined;
  const isTolerated = ctx.nodes
    .find(({ name }) => name === filterResult.name)
    ?.node.spec.taints?.some(({ effect }) => effect !== 'PreferNoSchedule');
  const title =
    total === undefined
      ? labels[isTolerated ? 'tolerated' : 'fits']
      : labels.score(total, review?.node === filterResult.name);
  return { icon: 'check', tone: 'scheduler', title, detail: '' } as const;
}

/** Shorter than elsewhere, because the pod's requirements are shown beside it. */
function describeDetail(refusal: PluginRefusal, lang: Lang): string {
  const labels = texts[lang];
  const [v = {}] = refusal.operands;
  if (refusal.plugin === 'NodeUnschedulable') return '';
  if (v.taint !== undefined) return shortenLabelKey(String(v.taint)).replace(/[=:].*/, '');
  if (v.resource === 'cpu')
    return labels.free(formatCpu(Math.max(0, Number(v.allocatable) - Number(v.used))));
  if (refusal.plugin === 'NodeAffinity' && v.operator === 'In')
    return labels.lacks(`${shortenLabelKey(String(v.key))}: ${v.values}`);
  if (v.pod !== undefined && String(v.domain).startsWith('kubernetes.io/hostname'))
    return labels.runs(String(v.pod).replace(/.*\/|(-\w{7,10})?-\w{5}$/g, ''));
  return describeRefusal(refusal, lang);
}

/** Nodes are filtered in parallel, so revealing their results from the top is as true as any order. */
export function getRevealSpan(index: number, count: number): readonly [number, number] {
  return [(index + 0.25) / count, (index + 1) / count];
}

/** Lines leave `from` to the right, or downward on a narrow canvas, and are level from `left` on. */
export function layoutFilterResults(
  ctx: PlacementContext,
  boxes: readonly NodeBox[],
  from: Point,
  left: number,
): Mark[] {
  const { review, show, labels } = ctx;
  const isContest = show.has('rope');
  return boxes.flatMap((box, i) => {
    const { node } = box;
    const filterResult = findFilterResult(ctx, node);
    if (filterResult === undefined && !isContest && !(show.has('asked') && review !== null))
      return [];
    const result = filterResult && describeFilterResult(ctx, filterResult);
    const layer = filterResult ? 'verdicts' : isContest ? 'rope' : 'asked';
    const isWinner =
      review?.node === node.name && (show.has('sums') || (result && show.has('totals')));
    const tone = result?.tone ?? (isWinner ? 'scheduler' : 'muted');
    const isLow = box.height < 40;
    const y = box.y + box.height / 2 + (isContest ? SCORE_ROW_HEIGHT / 2 : isLow ? 6 : 0);
    const end = { x: box.x - BADGE_RADIUS - 4, y };
    const width = end.x - BADGE_RADIUS - 2 - left;
    // A line that changes its course fades, because a path cannot follow a transition.
    const id = `${layer} ${node.id} ${result?.title} ${tone} ${from.y} ${end.x} ${y}`;
    const item = {
      layer,
      tone,
      entity: `verdict-${node.name}`,
      label: result ? describeNode(ctx, node, filterResult) : labels.asking(node.name),
    };
    const icon = result?.icon ?? (isContest ? 'check' : undefined);
    const parts = createLineParts(ctx, { x: from.x - left, y: from.y - y }, end.x - left, icon);
    const line = createKitMark('link', { id, layer }, tone, area(left, y, end.x - left, 0), {
      parts: parts.map((part, j) => (j === 0 && isWinner ? { ...part, strokeWidth: 2.4 } : part)),
      texts: icon ? [] : [markText('?', end.x - left, 0, 12, 'middle strong quiet')],
    });
    const marks = [line];
    if (result !== undefined) {
      const style = tone === 'muted' ? 'strong quiet' : 'strong tone';
      const title = createLabelMark(
        { ...item, id: `${id} title`, text: result.title, style },
        { x: left, y: y - 10 },
        12,
        width + 8,
      );
      const detail = { ...item, id: `${id} detail`, text: result.detail, style: 'quiet' };
      const at = isLow ? { x: left + title.width + 8, y: y - 10 } : { x: left, y: y + 10 };
      const detailMark = createLabelMark(detail, at);
      marks.push(title);
      if (result.detail !== '' && at.x + detailMark.width <= left + width) marks.push(detailMark);
    }
    const timeSpan = getRevealSpan(i, boxes.length);
    return [
      ...marks.map((mark) => ({ ...mark, timeSpan })),
      ...(isContest ? layoutScores(ctx, node, area(left, y, width - 4, 0)) : []),
    ];
  });
}

/** The origin is where the line becomes level. It ends in a badge at `length`. */
function createLineParts(
  { isNarrow }: PlacementContext,
  { x, y }: Point,
  length: number,
  icon: 'check' | 'cross' | undefined,
): MarkPart[] {
  const center = { x: length, y: 0 };
  const curve = isNarrow
    ? pathData`M${x} ${y}V${x}Q${x} 0 0 0`
    : pathData`M${x} ${y}C${x / 2} ${y} ${x / 2} 0 0 0`;
  return [
    { path: curve + pathData`H${length - BADGE_RADIUS}`, stroke: 'tone', strokeWidth: 1.3 },
    ...createIcon(icon ? 'dot' : 'ring', center, BADGE_RADIUS),
    ...(icon ? createIcon(icon, center, 4.6, 'on-solid') : []),
  ];
}

function findScore({ review }: PlacementContext, node: PlacementNode, layer: 'room' | 'image') {
  return review?.nodes
    .find(({ name }) => name === node.name)
    ?.score?.plugins.find(({ plugin }) => plugin === SCORE_PLUGINS[layer]);
}

export function sumShownScores(ctx: PlacementContext, node: PlacementNode): number {
  return SCORE_LAYERS.filter((layer) => ctx.show.has(layer))
    .flatMap((layer) => findScore(ctx, node, layer) ?? [])
    .reduce((sum, { score, weight }) => sum + score * weight, 0);
}

/** Each plugin's score is above the node's line, and their sum is below it. */
function layoutScores(ctx: PlacementContext, node: PlacementNode, { x, y, width }: Area): Mark[] {
  const { show, labels, review } = ctx;
  if (!review?.nodes.some(({ name, score }) => name === node.name && score !== null)) return [];
  // Weights apply only once the sums are shown, so that the learner can predict the result.
  const sums = show.has('sums') ? ctx.nodes.map((other) => sumShownScores(ctx, other)) : [];
  const unit = width / Math.max(MAX_NODE_SCORE, ...sums);
  const isWinner = show.has('sums') && review.node === node.name;
  const createRow = (layer: string, top: number, name: string, value: number, label: string) => {
    const style = layer === 'sums' ? `strong ${isWinner ? 'tone' : ''}` : '';
    const item = {
      id: `${layer} ${node.id}`,
      entity: `points-${layer}-${node.name}`,
      layer,
      label,
    };
    return createKitMark('label', item, 'scheduler', area(x, top, width, 22), {
      parts: [
        { path: buildRect(area(0, 16, width, 5)), fill: 'wash' },
        { path: buildRect(area(0, 16, value * unit, 5)), fill: isWinner ? 'tone' : 'edge' },
      ],
      texts: [
        markText(truncateEnd(name, 12, width - 26, style), 0, 7, 12, style),
        markText(String(value), width, 7, 12, `right strong ${style}`),
      ],
    });
  };
  const isTie = review.tied.length > 1 && review.tied.includes(node.name);
  return [
    ...SCORE_LAYERS.map((layer, i) => {
      const { score = 0, weight = 1 } = findScore(ctx, node, layer) ?? {};
      return createRow(
        layer,
        y - (SCORE_LAYERS.length - i) * SCORE_ROW_HEIGHT - 2,
        labels.scoreNames[layer] + (show.has('weights') && weight !== 1 ? ` ×${weight}` : ''),
        score * (show.has('sums') ? weight : 1),
        `${SCORE_PLUGINS[layer]}: ${labels.scoreHints[layer]} ${labels.weightHint(weight)}`,
      );
    }),
    createRow(
      'sums',
      y + 6,
      labels[isTie ? 'tie' : 'sum'],
      sumShownScores(ctx, node),
      labels.sumHint,
    ),
  ];
}

/** A node's result inside its box, for arrangements without space for lines. */
export function layoutFilterResultInside(
  ctx: PlacementContext,
  node: PlacementNode,
  at: Area,
): Mark[] {
  const filterResult = findFilterResult(ctx, node);
  if (filterResult === undefined)
    return ctx.review === null
      ? []
      : [layoutNote({ id: `asked ${node.id}`, layer: 'asked', lines: [['?']] }, at, 12)];
  const { icon, tone, title } = describeFilterResult(ctx, filterResult);
  const item = { id: `${node.id} ${title}`, layer: 'verdicts', tone };
  const lines = [[title, tone === 'muted' ? 'quiet' : 'tone']] as const;
  const text = layoutNote({ ...item, lines }, { x: at.x + 15, y: at.y }, at.width - 13);
  return [
    createLabelMark({ ...item, id: `${item.id} icon`, text: '', icon }, { x: at.x, y: at.y + 8 }),
    ...(text.height <= at.height + 8 ? [text] : []),
  ];
}

export const buildPlacementTable: NumbersTableBuilder = ({ instant, show, lang }) => {
  const labels = texts[lang];
  const { nodes, review } = getPlacementSubjects(instant);
  const scores = (review?.nodes ?? [])
    .flatMap(({ score }) => score ?? [])
    .sort((a, b) => (a.node < b.node ? -1 : 1));
  if (scores[0] !== undefined && (show.has('totals') || show.has('sums')))
    return {
      caption: labels.scoresCaption,
      columns: [labels.plugin, ...scores.map(({ node }) => node)],
      rows: [
        ...scores[0].plugins.map(({ plugin, weight }, i) => [
          // Zero-width spaces let a phone wrap the name.
          `${plugin.replaceAll(/\B(?=[A-Z])/g, '\u200b')} × ${weight}`,
          ...scores.map(({ plugins }) => String((plugins[i]?.score ?? 0) * weight)),
        ]),
        [labels.sum, ...scores.map(({ total }) => String(total))],
      ],
    };
  const verdicts = show.has('verdicts') ? review?.nodes : undefined;
  return {
    caption: labels.cpuCaption,
    columns: [labels.node, ...labels.cpus, ...(verdicts ? [labels.verdicts] : [])],
    rows: nodes.map(({ name, allocatable, requested }) => {
      const filterResult = verdicts?.find((item) => item.name === name);
      const results = withoutCordonTaint(filterResult?.refusals ?? []).map((refusal) =>
        summarizeRefusal(refusal, lang),
      );
      const cpu = [requested, allocatable].map((item) => String((item.cpu ?? 0) / 1_000));
      return [name, ...cpu, ...(filterResult ? [results.join(', ') || labels.fits] : [])];
    }),
  };
};

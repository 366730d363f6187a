/** Each node's filter result or its scores. */

import { describeRefusal, shortenLabelKey } from '../../../explain/refusalTexts';
import type { NumbersTableBuilder } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import { withoutCordonTaint } from '../../../sim/cluster/inspection/scheduler/distinctRefusals';
import type { PlacementNode } from '../../../sim/cluster/inspection/scheduler/placementView';
import type { NodeReview, PluginRefusal } from '../../../sim/control-plane/scheduler/types';
import { addTexts } from '../../../viz/arrange';
import type { Area } from '../../../viz/geometry';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createNoteMark } from '../../../viz/kit/note';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark, Tone } from '../../../viz/marks';
import { summarizeRefusal } from '../summarizeRefusal';
import {
  findFilterResult,
  getPlacementSubjects,
  hasUsage,
  type PlacementContext,
} from './placementContext';
import { describeNode, layoutNote } from './placementItems';
import { layoutScores } from './placementScores';
import { formatCpu, texts } from './placementTexts';

/** A narrower verdict is only a check or a cross. */
const MIN_WIDTH_FOR_WORDS = 70;

/** One node's rejection is routine and gray. It is a failure only if no node accepts the pod. */
export function describeFilterResult(ctx: PlacementContext, filterResult: NodeReview) {
  const { labels, show, review, lang } = ctx;
  const refusal = review?.refused ?? filterResult.refusals[0];
  if (refusal !== undefined) {
    const tone: Tone = review?.node === '' ? 'fail' : 'muted';
    const { count, least } = refusal.operands[0] ?? {};
    if (ctx.spread && refusal.plugin === 'PodTopologySpread' && typeof count === 'number')
      return { icon: 'cross', tone, title: labels.skew(count, Number(least)), detail: '' } as const;
    if (show.has('plain')) {
      const title = labels.plainRefusals[refusal.plugin] ?? describeDetail(refusal, lang);
      return { icon: 'cross', tone, title, detail: '' } as const;
    }
    // The gauge has the amounts, once the lesson reveals them.
    const detail = hasUsage(ctx) ? '' : describeDetail(refusal, lang);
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

/** Stands in `box`, above the node: its scores, or its result as a tag with the detail below. */
export function layoutVerdict(
  ctx: PlacementContext,
  node: PlacementNode,
  box: Area,
  name: string,
): Mark[] {
  const { show, review, labels } = ctx;
  const filterResult = findFilterResult(ctx, node);
  const id = `verdict-${name}`;
  const centerTag = (tag: TagItem): Mark => {
    const mark = createTagMark(tag, box, BASE_FONT_SIZE, box.width);
    return { ...mark, x: box.x + (box.width - mark.width) / 2 };
  };
  if (show.has('rope')) return layoutScores(ctx, node, box);
  if (filterResult === undefined)
    return review === null
      ? []
      : [centerTag({ id, layer: 'asked', text: '?', label: labels.asking(node.name) })];
  const { icon, title, detail } = describeFilterResult(ctx, filterResult);
  const tag: TagItem = {
    id: `${id} ${title}`,
    entity: id,
    layer: 'verdicts',
    text: title,
    label: describeNode(ctx, node, filterResult),
    isSolid: true,
    tone: icon === 'cross' ? 'fail' : isChosen(ctx, node) ? 'scheduler' : 'muted',
  };
  if (box.width < MIN_WIDTH_FOR_WORDS) return [centerTag({ ...tag, icon, text: '' })];
  const wrapped = measureTag(tag).width > box.width + 0.5 ? createWrappedTag(tag, box) : undefined;
  // A second line takes the detail's place. A click still gives the detail.
  if (wrapped?.texts?.[1]) return [wrapped];
  const hasIcon = measureTag({ ...tag, icon }).width <= box.width;
  const note = { id: `${id} ${detail}`, layer: 'verdicts', text: detail, style: 'middle quiet' };
  const below = { x: box.x + box.width / 2, y: box.y + 29 };
  return [
    wrapped ?? centerTag(hasIcon ? { ...tag, icon } : tag),
    ...(detail === '' ? [] : [createLabelMark(note, below, BASE_FONT_SIZE, box.width)]),
  ];
}

/** A result that is wider than its node gives up its margins, and then takes a second line. */
function createWrappedTag(tag: TagItem, box: Area): Mark {
  const paragraphs = [[tag.text, 'middle inverse strong']] as const;
  const inside = { x: box.x + 2, y: box.y + 2, width: box.width - 4, height: 32 };
  const words = createNoteMark({ id: tag.id, paragraphs }, inside);
  const shape = createTagMark({ ...tag, text: '' }, box);
  return addTexts({ ...shape, width: box.width, height: words.height + 4 }, words);
}

/** Whether the step shows that the node gets the pod. */
export function isChosen(
  { review, show, subject }: PlacementContext,
  { name }: PlacementNode,
): boolean {
  const isDecided = show.has('sums') || show.has('totals') || subject?.pod.spec.nodeName === name;
  return review?.node === name && isDecided;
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
  const { nodes, review } = getPlacementSubjects(instant, show);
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

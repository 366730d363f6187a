/** The layer `terms`: below each node, its scores for a pod as a stacked bar, or why it has none. */

import { sumBy } from '../../../sim/base/kernel/lists';
import type {
  PlacementNode,
  PlacementPod,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import type { NodeReview } from '../../../sim/control-plane/scheduler/types';
import { getRequiredTerms } from '../../../sim/kube/api/helpers/nodeAffinity';
import type { Area } from '../../../viz/geometry';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark, type LabelItem } from '../../../viz/kit/label';
import { assignLayer, type Mark, type Tone } from '../../../viz/marks';
import { measureTracks, placeRow, splitRow, splitStack } from '../../../viz/stack';
import { isUnscheduled, type PlacementContext } from './placementContext';
import { describeNode, getPodMarkKey, getShortName } from './placementItems';
import { describeScore, MAX_NODE_SCORE } from './placementScores';
import {
  findScoredPod,
  getTargetNode,
  listLackingValues,
  listScoreTerms,
  missesTarget,
  type ScoreTerm,
  sumPoints,
} from './scoreTerms';
import { scoreTexts } from './scoreTexts';

const HEIGHTS = { title: 18, line: 17, bar: 8 };
/** Bars keep their scale from try to try, unless a total is higher. */
const MIN_FULL_SCALE = 2.5 * MAX_NODE_SCORE;
const WORD_GAP = 3;
const TONES: Readonly<Record<ScoreTerm['kind'], Tone>> = {
  room: 'scheduler',
  image: 'ink',
  affinity: 'ink',
  spread: 'ink',
  other: 'muted',
};

interface Column {
  readonly node: PlacementNode;
  readonly box: Area;
}

/** One node in one decision. */
interface Cell {
  readonly id: string;
  readonly item: PlacementPod;
  readonly node: PlacementNode;
  readonly result: NodeReview;
  readonly terms: readonly ScoreTerm[];
}

/** The title, the bar, the sum, and the share of CPU. */
function listRowHeights({ show }: PlacementContext) {
  const { title, line, bar } = HEIGHTS;
  return [title, bar, line, show.has('room') ? line : 0] as const;
}

export function measureScoreBars(ctx: PlacementContext): number {
  return findScoredPod(ctx) ? sumBy(listRowHeights(ctx), (height) => height) : 0;
}

/** With a spread constraint, only a surplus pod has bars. */
function isMisplaced({ spread }: PlacementContext, item: PlacementPod): boolean {
  return !isUnscheduled(item) && (spread !== undefined || missesTarget(item));
}

/** Outlines in red the pod whose loss the bars explain. */
export function markMisplacedPod(ctx: PlacementContext, marks: readonly Mark[]): readonly Mark[] {
  const item = findScoredPod(ctx);
  if (item === undefined || !isMisplaced(ctx, item)) return marks;
  return marks.map(
    (mark): Mark =>
      mark.key === getPodMarkKey(ctx, item) && mark.body
        ? { ...mark, body: { ...mark.body, stroke: 'fail', strokeWidth: 3 } }
        : mark,
  );
}

export function layoutScoreBars(
  ctx: PlacementContext,
  columns: readonly Column[],
  band: Area,
): Mark[] {
  const item = findScoredPod(ctx);
  if (item === undefined) return [];
  const [title, bar, sum, share] = splitStack(band, listRowHeights(ctx));
  const results = item.review?.nodes ?? [];
  const totals = results.map((result) =>
    sumBy(listScoreTerms(result, results), (term) => getBarPoints(item, term)),
  );
  const full = Math.max(MIN_FULL_SCALE, ...totals);
  const cells = columns.flatMap(({ node, box: { x, width } }) => {
    const id = `${item.pod.metadata.name}-${node.name}`;
    const track = createKitMark(
      'label',
      { id: `track-${id}` },
      'muted',
      { ...bar, x, width },
      {
        body: { radius: 0, fill: 'card', stroke: 'rule', strokeWidth: 1 },
      },
    );
    const result = results.find(({ name }) => name === node.name);
    if (result === undefined) return [track];
    const cell = { id, item, node, result, terms: listScoreTerms(result, results) };
    const forms = result.score ? describeSum(ctx, cell) : [[describeUnscored(ctx, cell)]];
    return [
      track,
      ...layoutBar(cell, full, { ...bar, x, width }),
      ...layoutWords(forms, { ...sum, x, width }),
      ...layoutWords([describeShare(ctx, cell)], { ...share, x, width }),
    ];
  });
  return assignLayer('terms', [...layoutWords(describeTitle(ctx, item), title), ...cells]);
}

/** Draws the first form that fits, or else the last. */
function layoutWords(forms: readonly (readonly LabelItem[])[], box: Area): Mark[] {
  const lines = forms.map((words) =>
    words.map((word) => createLabelMark(word, box, BASE_FONT_SIZE, box.width)),
  );
  const fits = (line: readonly Mark[]) =>
    measureTracks(
      line.map(({ width }) => width),
      WORD_GAP,
    ) <= box.width;
  return placeRow(box, lines.find(fits) ?? lines.at(-1) ?? [], { gap: WORD_GAP });
}

/** Until the pod is bound, the bar is unweighted, so that the learner can predict the winner. */
function getBarPoints(item: PlacementPod, { score, weight }: ScoreTerm): number {
  return isUnscheduled(item) ? score : score * weight;
}

function layoutBar({ id, item, terms }: Cell, full: number, track: Area): Mark[] {
  const segments = splitRow(
    track,
    terms.map((term) => (track.width * getBarPoints(item, term)) / full),
  );
  return terms.map(({ kind }, i) =>
    createKitMark('label', { id: `bar-${kind}-${id}` }, TONES[kind], segments[i] ?? track, {
      body: { radius: 0, fill: 'tone' },
    }),
  );
}

function describeTitle(ctx: PlacementContext, item: PlacementPod): LabelItem[][] {
  const texts = scoreTexts[ctx.lang];
  const { review, pod } = item;
  const scored = review?.nodes.find(({ score }) => score);
  const text = ctx.spread
    ? texts.surplus(pod.spec.nodeName ?? '')
    : texts[review && !scored ? 'filtered' : 'title'](getShortName(ctx, item));
  const title = { id: `scored-${pod.metadata.name}`, text, style: 'quiet' };
  const legend = (review && scored ? listScoreTerms(scored, review.nodes) : []).map((term, i) =>
    describeTerm(ctx, term, i, pod.metadata.name, texts.terms[term.kind]),
  );
  return [[title, ...legend], [title]];
}

function describeTerm(
  ctx: PlacementContext,
  term: ScoreTerm,
  index: number,
  id: string,
  text: string,
): LabelItem {
  const { kind, weight } = term;
  const label =
    kind === 'room' || kind === 'image'
      ? describeScore(ctx, kind, term)
      : `${scoreTexts[ctx.lang].hints[kind]} ${kind === 'other' ? '' : ctx.labels.weightHint(weight)}`;
  const look = { tone: TONES[kind], style: 'tone' };
  return { id: `points-${kind}-${id}`, text: index > 0 ? `+ ${text}` : text, label, ...look };
}

/** From the longest form to the shortest. */
function describeSum(ctx: PlacementContext, cell: Cell): LabelItem[][] {
  const { id, item, terms } = cell;
  const words = terms.map((term, i) => {
    const { score, weight } = term;
    const text = ctx.show.has('weights') && weight > 1 ? `${score}×${weight}` : `${score * weight}`;
    return describeTerm(ctx, term, i, id, text);
  });
  const points = isUnscheduled(item) ? '?' : String(sumPoints(terms));
  const describeTotal = (text: string) =>
    describeResult(ctx, cell, text, scoreTexts[ctx.lang].totalHint);
  const total = describeTotal(`= ${points}`);
  const halfMatch = describeHalfMatch(ctx, cell);
  const alone = [describeTotal(points)];
  if (terms.length === 1 && !ctx.show.has('weights')) return [isUnscheduled(item) ? words : alone];
  if (halfMatch === undefined) return [[...words, total], alone];
  return [[...words, halfMatch, total], [...words, halfMatch], [...words, total], alone];
}

/** Says why a node that matches part of a preferred term earned nothing. */
function describeHalfMatch(
  { lang }: PlacementContext,
  { id, item: { pod }, result, terms }: Cell,
): LabelItem | undefined {
  const last = terms.at(-1);
  if (last?.kind !== 'affinity' || last.score > 0) return undefined;
  const preferred =
    pod.spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution;
  const lacking = (preferred ?? []).flatMap(({ preference }) => {
    const values = listLackingValues([preference], result);
    return values.length < (preference.matchExpressions?.length ?? 0) ? values : [];
  });
  if (lacking.length === 0) return undefined;
  const { without, hints } = scoreTexts[lang];
  return { id: `half-${id}`, text: without(lacking.join(', ')), label: hints.affinity };
}

function describeUnscored(ctx: PlacementContext, cell: Cell): LabelItem {
  const { item, node, result } = cell;
  const texts = scoreTexts[ctx.lang];
  const toResult = (text: string) =>
    describeResult(ctx, cell, text, describeNode(ctx, node, result));
  const plugin = result.refusals[0]?.plugin;
  if (plugin === undefined)
    return toResult(item.review?.node === node.name ? texts.onlyChoice : '–');
  if (plugin === 'NodeResourcesFit') return toResult(texts.full);
  const required = getRequiredTerms(item.pod.spec.affinity?.nodeAffinity) ?? [];
  const lacking = plugin === 'NodeAffinity' ? listLackingValues(required, result) : [];
  return toResult(lacking.length > 0 ? texts.lacks(lacking.join(', ')) : texts.refused);
}

/** The winner is bold. A wrong winner is red, and so is a target that was ruled out. */
function describeResult(
  ctx: PlacementContext,
  { id, item, result }: Cell,
  text: string,
  label: string,
): LabelItem {
  const target = getTargetNode(item);
  const plain = { id: `total-${id}`, text, label, style: 'quiet' };
  const fault = { ...plain, tone: 'fail', style: 'strong tone' } as const;
  if (item.pod.spec.nodeName !== result.name)
    return target === result.name && result.refusals.length > 0 ? fault : plain;
  if (!isMisplaced(ctx, item)) return { ...plain, tone: 'ok', style: 'strong tone' };
  return target ? { ...fault, label: `${label} ${scoreTexts[ctx.lang].missed(target)}` } : fault;
}

function describeShare(ctx: PlacementContext, { id, item, terms }: Cell): LabelItem[] {
  const term = terms.find(({ kind }) => kind === 'room');
  const { strategy, requested, allocatable, score } =
    term?.operands?.find(({ resource }) => resource === 'cpu') ?? {};
  if (!ctx.show.has('room') || term === undefined || isUnscheduled(item)) return [];
  if (strategy !== 'LeastAllocated' && strategy !== 'MostAllocated') return [];
  const isPacking = strategy === 'MostAllocated';
  const size = Number(allocatable);
  const taken = Math.min(size, Number(requested));
  const part = isPacking ? taken : size - taken;
  const share = scoreTexts[ctx.lang].share(part / 1_000, size / 1_000, isPacking);
  return [describeTerm(ctx, term, 0, `share-${id}`, `${share} = ${score}%`)];
}

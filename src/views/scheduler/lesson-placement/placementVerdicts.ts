/** Chooses the verdicts that the lessons' scheduling figure shows above its nodes or zones. */

import { groups } from 'd3-array';
import { toVerdict } from '../../../sim/cluster/inspection/scheduler/nodeVerdict';
import type {
  PlacementNode,
  PlacementPod,
} from '../../../sim/cluster/inspection/scheduler/placementView';
import type { NodeReview, PluginRefusal } from '../../../sim/control-plane/scheduler/types';
import { keepHighest } from '../../../viz/omissions';
import {
  describeVerdict,
  type ShownAttempt,
  VERDICT_PITCH,
  type Verdict,
} from '../node-columns/verdictTag';
import { verdictTexts } from '../node-columns/verdictTexts';
import {
  comparesWorkloads,
  focusOnPod,
  getVerdictLayer,
  isDecided,
  isUnscheduled,
  type PlacementContext,
} from './placementContext';
import { buildPodItem, describeNode } from './placementItems';
import { getDomainName } from './placementNodes';

const MAX_ROWS = 3;

export function measureVerdicts(ctx: PlacementContext): number {
  return VERDICT_PITCH * Math.max(1, listWorkloads(ctx).length);
}

/** The layer `asked` has only the arrows, so that the verdicts can be predicted. */
export function readAttempt(ctx: PlacementContext, hasQueue: boolean): ShownAttempt | undefined {
  const layer = getVerdictLayer(ctx.show);
  if (layer === undefined) return undefined;
  const workloads = listWorkloads(ctx);
  const nodes = groups(ctx.nodes, (node) => getDomainName(ctx, node)).flatMap(([, members]) =>
    findBestNode(ctx, members),
  );
  const rows =
    workloads.length > 1
      ? workloads.map(([name, pods]) =>
          nodes.flatMap((node) => readVerdict(focusOnWorkload(ctx, pods, node), node, name)),
        )
      : [nodes.flatMap((node) => readVerdict(ctx, node))];
  return {
    id: workloads.length > 1 ? '' : (ctx.subject?.id ?? ''),
    rows: layer === 'asked' ? [] : rows,
    hasArrows: hasQueue && ctx.subject !== null && workloads.length <= 1,
  };
}

/** The workloads that have a row of verdicts each. Without any, the one row is about `subject`. */
function listWorkloads(ctx: PlacementContext): [name: string, pods: PlacementPod[]][] {
  if (!comparesWorkloads(ctx.show)) return [];
  return groups(ctx.podGroups.flat(), (item) => buildPodItem(ctx, item).workload).slice(-MAX_ROWS);
}

function findResult({ review }: PlacementContext, node: PlacementNode): NodeReview | undefined {
  return review?.nodes.find(({ name }) => name === node.name);
}

function isChosen(ctx: PlacementContext, { name }: PlacementNode): boolean {
  return ctx.review?.node === name && isDecided(ctx);
}

/** A zone is feasible if one of its nodes is. */
function findBestNode(ctx: PlacementContext, nodes: readonly PlacementNode[]): PlacementNode[] {
  const rank = (node: PlacementNode) =>
    isChosen(ctx, node) ? 1 : -(findResult(ctx, node)?.refusals.length ?? Infinity);
  return keepHighest(nodes, 1, rank);
}

/** A node answers for a workload's Pending pod, or else for the pod that it got. */
function focusOnWorkload(
  ctx: PlacementContext,
  pods: readonly PlacementPod[],
  { name }: PlacementNode,
): PlacementContext {
  const pod =
    pods.find((item) => isUnscheduled(item) && item.review?.node === '') ??
    pods.find((item) => item.pod.spec.nodeName === name) ??
    pods.findLast(({ review }) => review !== null) ??
    pods[0];
  return focusOnPod(ctx, pod);
}

/** `workload` is named in the verdict, if there are several. */
function readVerdict(ctx: PlacementContext, node: PlacementNode, workload = ''): Verdict | [] {
  const { review, lang } = ctx;
  const result = findResult(ctx, node);
  if (review === null || result === undefined) return [];
  const refusals = review.refused ? [review.refused] : result.refusals;
  const verdict = toVerdict({ ...result, refusals }, review.requests);
  const { refusal } = verdict;
  return {
    domain: getDomainName(ctx, node),
    workload,
    label: describeNode(ctx, node, result),
    wordings: [
      ...(refusal ? describeInLessonTerms(ctx, refusal) : []),
      ...describeVerdict(verdict, isDecided(ctx), lang),
    ],
    outcome: refusal ? 'refused' : isChosen(ctx, node) ? 'chosen' : 'feasible',
  };
}

/** A lesson on skew works it out, and one on usage hides the amounts until it shows the pods. */
function describeInLessonTerms(
  { spread, show, labels, lang }: PlacementContext,
  { plugin, operands }: PluginRefusal,
): string[] {
  const { count, least } = operands[0] ?? {};
  if (spread && plugin === 'PodTopologySpread' && typeof count === 'number')
    return labels.skew(count, Number(least));
  const hidesAmounts = show.has('use') && !show.has('pods');
  return hidesAmounts && plugin === 'NodeResourcesFit' ? [verdictTexts[lang].causes.cpu] : [];
}

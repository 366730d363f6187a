/**
 * In the lessons' scheduling figure (the layer `taintMatch`): compares a pod's toleration with a
 * node's taint by key, value and effect.
 */

import { greatest } from 'd3-array';
import { shortenLabelKey } from '../../../explain/refusalTexts';
import type { PlacementNode } from '../../../sim/cluster/inspection/scheduler/placementView';
import { podToleratesTaint, toleratesTaint } from '../../../sim/kube/api/helpers/taints';
import type { Pod, Taint, Toleration } from '../../../sim/kube/api/types';
import type { Area } from '../../../viz/geometry';
import type { Mark } from '../../../viz/marks';
import { getPodSpace } from '../node-columns/layoutNodeColumns';
import { comparisonTexts } from './comparisonTexts';
import { type Cell, type Field, layoutFieldMatch, measureFieldMatch } from './fieldMatch';
import { listNodePods, type PlacementContext } from './placementContext';
import { buildPodItem, getPodMarkKey, isSpared } from './placementItems';

/** A node that cannot keep this much for its name has no table. */
const MIN_NAME_HEIGHT = 36;
const FIELDS = ['key', 'value', 'effect'] as const;
type FieldName = (typeof FIELDS)[number];

/** The height to keep free in a node. */
export function measureTaintMatch(ctx: PlacementContext, { node }: PlacementNode): number {
  return ctx.show.has('taintMatch') && node.spec.taints?.length ? measureFieldMatch(ctx) : 0;
}

/** Each table stands on its node's CPUs. */
export function layoutTaintMatches(
  ctx: PlacementContext,
  { marks, cpuHeight }: { readonly marks: readonly Mark[]; readonly cpuHeight: number },
): Mark[] {
  return ctx.nodes.flatMap((node) => {
    const bin = marks.find(({ key }) => key === node.id);
    const height = measureTaintMatch(ctx, node);
    if (bin === undefined || height === 0 || bin.height < height + MIN_NAME_HEIGHT) return [];
    const taints = (node.node.spec.taints ?? []).map(({ key }) => key);
    const space = getPodSpace({ taints, milliCpu: node.allocatable.cpu ?? 0 }, bin, cpuHeight);
    return layoutTaintMatch(ctx, node, { ...space, y: space.y - height, height });
  });
}

/** If the node has several taints, shows the one that most restricts the pod. */
function layoutTaintMatch(ctx: PlacementContext, { name, node }: PlacementNode, box: Area): Mark[] {
  const { subject: podToPlace, review: schedulingResult, labels } = ctx;
  const texts = comparisonTexts[ctx.lang];
  const taint = greatest(node.spec.taints ?? [], (item: Taint) => {
    if (podToPlace && podToleratesTaint(podToPlace.pod, item)) return 0;
    return item.effect === 'PreferNoSchedule' ? 1 : 2;
  });
  if (taint === undefined) return [];
  const toleration = podToPlace ? findClosestToleration(podToPlace.pod, taint) : undefined;
  const missing: Cell = { text: texts.none, shortText: '–', isMissing: true };
  const describeWanted = (field: FieldName): Cell => {
    if (toleration === undefined) return missing;
    const { operator = 'Equal', [field]: text } = toleration;
    if (field === 'value' && operator !== 'Exists')
      return text ? { text: operator === 'Equal' ? text : `${operator} ${text}` } : missing;
    return text
      ? { text: shortenLabelKey(text) }
      : { text: texts.anyField[field], shortText: texts.any };
  };
  const fields = FIELDS.map((field): Field => {
    const text = taint[field];
    const effect = field === 'effect' ? ` ${taint.effect}: ${labels.effects[taint.effect]}` : '';
    return {
      ...(podToPlace && { wanted: describeWanted(field) }),
      actual: text ? { text: shortenLabelKey(text) } : missing,
      isMatch: toleration !== undefined && matchesField(toleration, taint, field),
      label: texts.taintFields[field] + effect,
    };
  });
  const { workload = '', tone = 'muted' } = podToPlace ? buildPodItem(ctx, podToPlace) : {};
  const title = texts[toleration ? 'toleration' : 'noToleration'](workload);
  const seconds = toleration?.tolerationSeconds;
  const captions = {
    pod: seconds === undefined ? title : texts.timed(title, seconds),
    node: texts.taint,
    both: texts.tolerationAndTaint(workload),
  };
  const isSolid = taint.effect !== 'PreferNoSchedule';
  // The scheduler chose this node despite the taint, and the pod may stay.
  const isHarmless = schedulingResult?.node === name && taint.effect !== 'NoExecute';
  return layoutFieldMatch(
    ctx,
    { id: `taint-${name}`, captions, tone, isSolid, isHarmless, fields },
    box,
  );
}

/** In an experiment, the pods that a taint has failed to remove get a red outline. */
export function outlineUnevictedPods(
  ctx: PlacementContext,
  marks: readonly Mark[],
): readonly Mark[] {
  // Only an experiment, in which the student changes the settings, has the layer `controls`.
  const isExperiment = ctx.show.has('controls') && !ctx.show.has('standalone');
  const hasSchedulingResult = ctx.review !== null;
  if (!ctx.show.has('taintMatch') || !isExperiment || !hasSchedulingResult) return marks;
  const keys = ctx.nodes
    .flatMap((node) =>
      listNodePods(ctx, node).filter((item) => isSpared(item, node.node.spec.taints ?? [])),
    )
    .map((item) => getPodMarkKey(ctx, item));
  return marks.map(
    (mark): Mark =>
      keys.includes(mark.key)
        ? { ...mark, body: { ...mark.body, stroke: 'fail', strokeWidth: 3 } }
        : mark,
  );
}

/**
 * Tests one field alone, by calling the scheduler's `toleratesTaint` with the other fields made to
 * match.
 */
function matchesField(toleration: Toleration, taint: Taint, field: FieldName): boolean {
  const { key = '', effect = taint.effect } = toleration;
  const singleField: Readonly<Record<FieldName, Toleration>> = {
    key: { key, operator: 'Exists' },
    value: { ...toleration, key: taint.key, effect: taint.effect },
    effect: { effect, operator: 'Exists' },
  };
  return toleratesTaint(singleField[field], taint);
}

/**
 * Finds the toleration that matches the most fields of the taint. The default `node.kubernetes.io/`
 * tolerations count only for a taint with their key.
 */
function findClosestToleration({ spec }: Pod, taint: Taint): Toleration | undefined {
  const candidates = (spec.tolerations ?? []).filter(
    ({ key = '' }) => key === taint.key || !key.startsWith('node.kubernetes.io/'),
  );
  return greatest(
    candidates,
    (item: Toleration) => FIELDS.filter((field) => matchesField(item, taint, field)).length,
  );
}

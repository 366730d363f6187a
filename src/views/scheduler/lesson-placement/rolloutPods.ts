/** The layer `rollout`: tells old pods from new ones, and counts those that serve. */

import type { PlacementPod } from '../../../sim/cluster/inspection/scheduler/placementView';
import type { Area } from '../../../viz/geometry';
import { getStoredPodState } from '../../../viz/kit/describePods';
import { createTagMark, type TagItem } from '../../../viz/kit/tag';
import type { Mark, Tone } from '../../../viz/marks';
import { placeRow } from '../../../viz/stack';
import { getVersionTone } from '../../map/versionTone';
import { listNodePods, type PlacementContext } from './placementContext';
import { topologyTexts } from './topologyTexts';

export const READY_COUNT_HEIGHT = 26;

export function describeVersion(
  { show, lang, podNames }: PlacementContext,
  { pod: { metadata }, isNew }: PlacementPod,
): { shortName: string; tone: Tone } | undefined {
  if (!show.has('rollout')) return undefined;
  const workload = podNames.get(metadata.name)?.workload ?? metadata.name;
  return {
    shortName: topologyTexts[lang].versions[isNew ? 'new' : 'old'](workload),
    tone: getVersionTone(workload, isNew ? 1 : 0),
  };
}

/** A pod keeps the anti-affinity that it was created with. */
export function describeStrength({ lang }: PlacementContext, { pod }: PlacementPod): string {
  const rule = pod.spec.affinity?.podAntiAffinity;
  const { required, preferred } = topologyTexts[lang].strengths;
  if (rule?.requiredDuringSchedulingIgnoredDuringExecution?.length) return required;
  return rule?.preferredDuringSchedulingIgnoredDuringExecution?.length ? preferred : '';
}

/** Says why a node has ended up empty. */
export function layoutLateNodes(
  ctx: PlacementContext,
  { marks }: { readonly marks: readonly Mark[] },
): Mark[] {
  const { review } = ctx;
  if (!review?.node) return [];
  const { openedLate: text, openedLateHint: label } = topologyTexts[ctx.lang];
  return ctx.nodes.flatMap((node) => {
    const bin = marks.find(({ key }) => key === node.id);
    const reason = review.nodes.find(({ name }) => name === node.name)?.refusals[0]?.reasons[0];
    // With a required rule, the next new pod will take the node.
    const wasGuarded = reason?.includes('existing pods anti-affinity');
    if (!bin || !wasGuarded || listNodePods(ctx, node).length > 0) return [];
    const tag = createTagMark({ id: `late-${node.name}`, tone: 'muted', text, label }, bin);
    return placeRow(bin, [tag], { justify: 'center' });
  });
}

export function layoutReadyCount({ pods, lang }: PlacementContext, row: Area): Mark[] {
  const texts = topologyTexts[lang];
  const { length } = pods.filter(({ pod }) => getStoredPodState(pod) === 'ready');
  const tag: TagItem = {
    id: 'ready-count',
    layer: 'rollout',
    label: texts.servingHint,
    ...(length === 0
      ? { text: texts.outage, tone: 'fail', isSolid: true }
      : { text: texts.serving(length), tone: 'ok' }),
  };
  return placeRow(row, [createTagMark(tag, row)], { justify: 'center' });
}

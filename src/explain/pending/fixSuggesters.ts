/**
 * For each filter, suggests the smallest change that addresses one of its rejections. The filter is
 * run again afterward to verify it.
 */

import { isSameJson } from '../../sim/base/kernel/json';
import type { ByPlugin } from '../../sim/control-plane/scheduler/plugins';
import { getObjectKey } from '../../sim/kube/api/api';
import { selectorMatches } from '../../sim/kube/api/labelSelectors';
import { hasChange } from '../../sim/kube/api/release';
import type { Pod, PodAffinityTerm } from '../../sim/kube/api/types';
import { shortenLabelKey } from '../refusalTexts';
import {
  getPlacedPods,
  suggestDroppingVolume,
  suggestFreeingPort,
  suggestFreeingResources,
  suggestMovingClaimHolder,
  suggestMovingPods,
} from './capacityFixes';
import { createEdit, type FieldEdit } from './edits';
import { recognizeReason } from './failedMessage';
import {
  suggestLooserAffinity,
  suggestNodeLabel,
  suggestRespelling,
  suggestToleration,
  suggestUncordon,
} from './nodeSelectionFixes';
import {
  createFix,
  PREFERRED_AFFINITY,
  REQUIRED_AFFINITY,
  type RefusalContext,
  type SuggestedFix,
} from './suggestedFix';

/**
 * A suggester returns null if no change to the pod or cluster helps, because the scheduler's
 * configuration rejects the node.
 */
export const FIX_SUGGESTERS: ByPlugin<
  'filter',
  ((ctx: RefusalContext) => SuggestedFix | null) | null
> = {
  NodeUnschedulable: suggestUncordon,
  TaintToleration: suggestToleration,
  NodeAffinity: (ctx) =>
    suggestRespelling(ctx) ??
    (ctx.prefersLabel ? suggestNodeLabel(ctx) : null) ??
    suggestLooserAffinity(ctx),
  NodePorts: suggestFreeingPort,
  NodeResourcesFit: suggestFreeingResources,
  VolumeRestrictions: (ctx) =>
    suggestMovingPods(ctx) ?? suggestMovingClaimHolder(ctx) ?? suggestDroppingVolume(ctx),
  NodeVolumeLimits: (ctx) => suggestMovingPods(ctx) ?? suggestDroppingVolume(ctx),
  VolumeBinding: suggestDroppingVolume,
  VolumeZone: suggestDroppingVolume,
  PodTopologySpread: suggestLooserSpread,
  InterPodAffinity: suggestSofterPodAffinity,
  // These never reject an unscheduled pod.
  NodeName: null,
  DynamicResources: null,
  NodeDeclaredFeatures: null,
};

function suggestLooserSpread({
  pod,
  node,
  refusal,
  release,
  recheck,
}: RefusalContext): SuggestedFix | null {
  const { missing, domain, count, least, maxSkew } = refusal.operands[0] ?? {};
  const constraints = pod.spec.topologySpreadConstraints ?? [];
  const constraint = constraints.find(
    (candidate) =>
      candidate.whenUnsatisfiable === 'DoNotSchedule' &&
      (missing === undefined
        ? candidate.maxSkew === maxSkew && node.metadata.labels?.[candidate.topologyKey] === domain
        : candidate.topologyKey === missing),
  );
  if (constraint === undefined) return null;
  const path = ['spec', 'topologySpreadConstraints', constraints.indexOf(constraint)];
  const setField = (field: string, to?: unknown) => [createEdit(pod, [...path, field], to)];
  const key = shortenLabelKey(constraint.topologyKey);
  if (missing !== undefined) {
    // A topology key may appear only once per whenUnsatisfiable value.
    const hasSameKey = constraints.some(
      (candidate) => candidate !== constraint && candidate.topologyKey === constraint.topologyKey,
    );
    return createFix(
      'anyway',
      { key },
      hasSameKey ? [createEdit(pod, path)] : setField('whenUnsatisfiable', 'ScheduleAnyway'),
    );
  }
  // These fixes keep the spread as even as intended. The policies are enabled by default since
  // 1.26.
  const policies = hasChange(release, 'spreadInclusionPolicies')
    ? ['nodeTaintsPolicy', 'nodeAffinityPolicy']
    : [];
  const gentleFixes = [
    ...policies.map((policy) =>
      createFix('honor', { policy }, setField(policy, 'Honor'), { amount: 0 }),
    ),
    createFix('minDomains', { key }, setField('minDomains')),
  ];
  const skew = Number(count) - Number(least);
  return (
    gentleFixes.find(({ edits }) => recheck(edits)?.operands[0]?.domain !== domain) ??
    createFix('skew', { key, skew }, setField('maxSkew', skew))
  );
}

type PodAffinityKind = 'podAffinity' | 'podAntiAffinity';

function getRequiredTerms({ spec }: Pod, rules: PodAffinityKind): readonly PodAffinityTerm[] {
  return spec.affinity?.[rules]?.[REQUIRED_AFFINITY] ?? [];
}

/** Turns a required term into a preferred one. Returns no edits if the pod has no such term. */
function buildSofteningEdits(pod: Pod, rules: PodAffinityKind, term: PodAffinityTerm): FieldEdit[] {
  const index = getRequiredTerms(pod, rules).findIndex((item) => isSameJson(item, term));
  if (index < 0) return [];
  const path = ['spec', 'affinity', rules];
  const end = pod.spec.affinity?.[rules]?.[PREFERRED_AFFINITY]?.length ?? 0;
  return [
    createEdit(pod, [...path, REQUIRED_AFFINITY, index]),
    createEdit(pod, [...path, PREFERRED_AFFINITY, end], { weight: 100, podAffinityTerm: term }),
  ];
}

function suggestSofterPodAffinity({
  pod,
  snapshot,
  refusal,
  recheck,
  memoize,
}: RefusalContext): SuggestedFix | null {
  const { missing, domain, pod: name } = refusal.operands[0] ?? {};
  const [topologyKey = ''] = String(missing ?? domain).split('=');
  const key = shortenLabelKey(topologyKey);
  const { id } = recognizeReason(refusal.reasons.join());
  const getTermsForKey = (owner: Pod, rules: PodAffinityKind) =>
    getRequiredTerms(owner, rules).filter((item) => item.topologyKey === topologyKey);
  if (id === 'seeks') {
    const fixes = [
      ...getTermsForKey(pod, 'podAffinity'),
      ...getRequiredTerms(pod, 'podAffinity'),
    ].map((term) =>
      createFix(
        'near',
        { key: shortenLabelKey(term.topologyKey) },
        buildSofteningEdits(pod, 'podAffinity', term),
      ),
    );
    return (
      fixes.find(({ edits }) => !isSameJson(recheck(edits)?.reasons, refusal.reasons)) ??
      fixes[0] ??
      null
    );
  }
  // Anti-affinity is symmetric, so running replicas with the same rule would still repel the pod.
  const softenAntiAffinity = (holder: Pod, term: PodAffinityTerm) =>
    memoize(JSON.stringify([holder === pod, holder.metadata.namespace, term]), () => {
      const others = getPlacedPods(snapshot)
        .filter(
          (item) =>
            item.metadata.namespace === holder.metadata.namespace &&
            selectorMatches(term.labelSelector, pod.metadata.labels),
        )
        .map((item) => ({
          otherPod: item,
          edits: buildSofteningEdits(item, 'podAntiAffinity', term),
        }))
        .filter(({ edits }) => edits.length > 0);
      const edits = others.flatMap((other) => other.edits);
      if (holder !== pod)
        return createFix(
          'theirs',
          { pod: getObjectKey(others[0]?.otherPod ?? holder), others: others.length },
          edits,
          { of: 'cluster', amount: 2 },
        );
      const getTemplateHash = (item: Pod) => item.metadata.labels?.['pod-template-hash'];
      const older = others.filter(
        ({ otherPod }) =>
          getTemplateHash(pod) && getTemplateHash(otherPod) !== getTemplateHash(pod),
      ).length;
      return createFix('apart', { key, others: others.length, older }, [
        ...buildSofteningEdits(pod, 'podAntiAffinity', term),
        ...edits,
      ]);
    });
  const fixes: SuggestedFix[] = [];
  // The filter names the other pod without its namespace.
  for (const { pods } of snapshot.nodes.values())
    for (const other of pods) {
      if (other.metadata.name !== name) continue;
      const [holder, target] = id === 'shuns' ? [pod, other] : [other, pod];
      for (const term of getTermsForKey(holder, 'podAntiAffinity'))
        if (selectorMatches(term.labelSelector, target.metadata.labels))
          fixes.push(softenAntiAffinity(holder, term));
    }
  return fixes.find(({ edits }) => !isSameJson(recheck(edits), refusal)) ?? fixes[0] ?? null;
}

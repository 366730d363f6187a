/** Suggests fixes for a node that rejects a pod because of a cordon, a taint or its labels. */

import { findClosestMatch } from '../../sim/base/text/suggest';
import { UNSCHEDULABLE_TAINT } from '../../sim/control-plane/scheduler/plugins/nodeUnschedulable';
import { findUntoleratedTaint } from '../../sim/control-plane/scheduler/plugins/taintToleration';
import type { NodeInfo, Snapshot } from '../../sim/control-plane/scheduler/types';
import { getPodRequests } from '../../sim/kube/api/helpers/podRequests';
import { isRequirementMet } from '../../sim/kube/api/labelSelectors';
import type { Node, Pod, Requirement, Taint } from '../../sim/kube/api/types';
import { shortenLabelKey } from '../refusalTexts';
import { createEdit, type FieldEdit, type FieldPath, formatKubectlCommand } from './edits';
import { recognizeReason } from './failedMessage';
import {
  createFix,
  REQUIRED_AFFINITY,
  type RefusalContext,
  type SuggestedFix,
} from './suggestedFix';

function buildTaintRemovals(node: Node, key: string): FieldEdit[] {
  return (node.spec.taints ?? [])
    .flatMap((taint, i) => (taint.key === key ? createEdit(node, ['spec', 'taints', i]) : []))
    .reverse();
}

export function suggestUncordon({ node }: RefusalContext): SuggestedFix {
  const edits = [
    createEdit(node, ['spec', 'unschedulable']),
    ...buildTaintRemovals(node, UNSCHEDULABLE_TAINT.key),
  ];
  return createFix('uncordon', {}, edits, {
    commands: [formatKubectlCommand('uncordon', node.metadata.name)],
  });
}

export function classifyTaint({ key }: Taint) {
  return recognizeReason(`node(s) had untolerated taint {${key}: }`);
}

const SPECIAL_HARDWARE_PATTERN = /gpu|\btpu|nvidia|neuron|gaudi|fpga|accelerator/i;

/**
 * Whether the node is in the control plane, is being removed, or has special hardware that the pod
 * does not request.
 */
export function isNodeReservedForOthers(
  pod: Pod,
  taint: Taint,
  { allocatable }: NodeInfo,
): boolean {
  const { id } = classifyTaint(taint);
  if (id !== 'taint') return id === 'controlPlane' || id === 'leaving';
  const hasSpecialResource = (amounts: NodeInfo['allocatable']) =>
    Object.entries(amounts).some(
      ([name, amount]) => amount > 0 && (name === taint.key || SPECIAL_HARDWARE_PATTERN.test(name)),
    );
  if (
    !hasSpecialResource(allocatable) &&
    !SPECIAL_HARDWARE_PATTERN.test(`${taint.key}=${taint.value}`)
  )
    return false;
  const selectorsText = JSON.stringify([pod.spec.nodeSelector, pod.spec.affinity?.nodeAffinity]);
  return (
    !hasSpecialResource(getPodRequests(pod).requests) &&
    !SPECIAL_HARDWARE_PATTERN.test(selectorsText)
  );
}

export function suggestToleration({ pod, node, nodeInfo }: RefusalContext): SuggestedFix | null {
  const taint = findUntoleratedTaint(pod, node);
  if (taint === undefined) return null;
  const { key, value = '', effect } = taint;
  const { id } = classifyTaint(taint);
  // A pod that tolerates a dead node would be placed there and never run.
  if (id === 'unwell')
    return createFix('recover', { taint: shortenLabelKey(key) }, buildTaintRemovals(node, key), {
      commands: [formatKubectlCommand('describe', 'node', node.metadata.name)],
      amount: 2,
    });
  const toleration = value === '' ? { key, operator: 'Exists', effect } : { key, value, effect };
  const edit = createEdit(
    pod,
    ['spec', 'tolerations', pod.spec.tolerations?.length ?? 0],
    toleration,
  );
  const taintLabel = shortenLabelKey(value === '' ? key : `${key}=${value}`);
  return createFix('tolerate', { taint: taintLabel }, [edit], {
    isLastResort: id !== 'taint' || isNodeReservedForOthers(pod, taint, nodeInfo),
    amount: id === 'taint' ? 1 : 2,
  });
}

/** These labels describe what and where a host is. Overwriting them changes neither. */
const FACTUAL_LABEL_PATTERN =
  /^(metadata\.name$|((beta|node|topology|failure-domain\.beta)\.)?kubernetes\.io\/)/;

/** An image is built for one platform. */
const PLATFORM_LABEL_PATTERN = /^(beta\.)?kubernetes\.io\/(os|arch)$/;

/** Returns the labels that the pod requires and no node has, each with the values that exist. */
export function findAbsentLabels({ spec }: Pod, snapshot: Snapshot) {
  const terms = spec.affinity?.nodeAffinity?.[REQUIRED_AFFINITY]?.nodeSelectorTerms ?? [];
  const term = ['spec', 'affinity', 'nodeAffinity', REQUIRED_AFFINITY, 'nodeSelectorTerms', 0];
  const requirements: { key: string; values: readonly string[]; path: FieldPath }[] = [
    ...Object.entries(spec.nodeSelector ?? {}).map(([key, value]) => ({
      key,
      values: [value],
      path: ['spec', 'nodeSelector', key],
    })),
    // With alternative terms, no single one is required.
    ...((terms.length === 1 && terms[0]?.matchExpressions) || []).flatMap(
      ({ key, operator, values = [] }, i) =>
        operator === 'In'
          ? { key, values, path: [...term, 'matchExpressions', i, 'values', 0] }
          : [],
    ),
  ];
  return requirements.flatMap((requirement) => {
    const { key, values } = requirement;
    const existingValues = getLabelValues(snapshot, key);
    if (values.some((labelValue) => existingValues.includes(labelValue))) return [];
    const isPlatform = PLATFORM_LABEL_PATTERN.test(key);
    const isNear = (labelValue: string) => findClosestMatch(values[0] ?? '', [labelValue]) !== null;
    const first = isPlatform ? undefined : existingValues.find(isNear);
    // If several values are similar, as zones and hosts are, one of a series is missing, which is
    // not a typo.
    return {
      ...requirement,
      existingValues,
      isPlatform,
      near: first === existingValues.findLast(isNear) ? first : undefined,
    };
  });
}

const labelValuesCache = new WeakMap<Snapshot, Map<string, string[]>>();

function getLabelValues(snapshot: Snapshot, key: string): readonly string[] {
  const cache = labelValuesCache.get(snapshot) ?? new Map<string, string[]>();
  const values =
    cache.get(key) ??
    [
      ...new Set(
        [...snapshot.nodes.values()].flatMap(({ node }) => node?.metadata.labels?.[key] ?? []),
      ),
    ].sort();
  labelValuesCache.set(snapshot, cache.set(key, values));
  return values;
}

export function suggestRespelling({ pod, node, snapshot }: RefusalContext): SuggestedFix | null {
  for (const { key, near, path } of findAbsentLabels(pod, snapshot))
    if (near !== undefined && near === node.metadata.labels?.[key])
      return createFix(
        'respell',
        { label: shortenLabelKey(`${key}=${near}`) },
        [createEdit(pod, path, near)],
        {
          amount: 0,
        },
      );
  return null;
}

export function suggestNodeLabel({
  pod,
  node,
  snapshot,
  refusal,
}: RefusalContext): SuggestedFix | null {
  const { key, operator, values, has } = refusal.operands[0] ?? {};
  if (
    typeof key !== 'string' ||
    FACTUAL_LABEL_PATTERN.test(key) ||
    (operator !== 'In' && operator !== 'Exists')
  )
    return null;
  // Do not copy a typo onto a node.
  if (findAbsentLabels(pod, snapshot).some((absent) => absent.key === key && absent.near))
    return null;
  const [value = ''] = String(values).split(',');
  const args = [`${key}=${value}`, ...(has === undefined ? [] : ['--overwrite'])];
  const edit = createEdit(node, ['metadata', 'labels', key], value);
  return createFix('label', { label: `${key}=${value}` }, [edit], {
    commands: [formatKubectlCommand('label', 'node', node.metadata.name, ...args)],
  });
}

export function suggestLooserAffinity(ctx: RefusalContext): SuggestedFix | null {
  const { pod, node, refusal } = ctx;
  if (recognizeReason(refusal.reasons.join()).id === 'enforced') return suggestNodeLabel(ctx);
  const { name, labels = {} } = node.metadata;
  const loosen = (type: SuggestedFix['type'], key: string, label: string, edit: FieldEdit) =>
    createFix(
      type,
      { label, ...(PLATFORM_LABEL_PATTERN.test(key) && { platform: labels[key] ?? '?' }) },
      [edit],
      {
        isLastResort: key === 'metadata.name' || PLATFORM_LABEL_PATTERN.test(key),
      },
    );
  for (const [key, value] of Object.entries(pod.spec.nodeSelector ?? {}))
    if (labels[key] !== value)
      return loosen(
        'unselect',
        key,
        shortenLabelKey(`${key}=${value}`),
        createEdit(pod, ['spec', 'nodeSelector', key]),
      );
  const required = ['spec', 'affinity', 'nodeAffinity', REQUIRED_AFFINITY];
  const terms = pod.spec.affinity?.nodeAffinity?.[REQUIRED_AFFINITY]?.nodeSelectorTerms ?? [];
  const unmet = terms.map((term, t) => {
    const requirements = (['matchExpressions', 'matchFields'] as const).flatMap((list) =>
      (term[list] ?? []).map((rule, i) => ({
        rule,
        has: list === 'matchExpressions' ? labels[rule.key] : name,
        path: [...required, 'nodeSelectorTerms', t, list, i],
      })),
    );
    return requirements
      .filter(({ rule, has }) => !isRequirementMet(rule, has))
      .map((requirement) => ({ ...requirement, isAlone: requirements.length === 1 }));
  });
  const first = unmet.filter((term) => term.length > 0).sort((a, b) => a.length - b.length)[0]?.[0];
  if (first === undefined)
    return createFix('unselect', { label: 'nodeAffinity' }, [createEdit(pod, required)]);
  const { rule, has, path, isAlone } = first;
  if (rule.operator === 'In' && has !== undefined && rule.key !== 'metadata.name') {
    const edit = createEdit(pod, [...path, 'values', rule.values?.length ?? 0], has);
    return loosen('accept', rule.key, shortenLabelKey(`${rule.key}=${has}`), edit);
  }
  // An empty term matches no node, and a term that matches every node makes its alternatives
  // pointless.
  return loosen(
    'unselect',
    rule.key,
    formatRequirement(rule),
    createEdit(pod, isAlone ? required : path),
  );
}

export function formatRequirement({ key, operator, values = [] }: Requirement): string {
  return `${shortenLabelKey(key)} ${operator} ${values.join(', ')}`.trim();
}

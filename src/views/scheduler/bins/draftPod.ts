/**
 * The pod that the user configures in BinsPicture.tsx, and the action that applies its manifest.
 */

import type { UserAction } from '../../../scenario/types';
import type { AnyAction } from '../../../sim/cluster/dispatch';

export const DRAFT_APP = 'shop';
/** The taint and label that the buttons below a node toggle, and that the pod's rules refer to. */
export const SAMPLE_TAINT = 'repair:NoSchedule';
export const SAMPLE_LABEL = 'disk=ssd';

/** The rules, by the field of a pod's spec that each sets. */
export const POD_RULES = [
  'nodeSelector',
  'nodeAffinity',
  'podAntiAffinity',
  'tolerations',
  'priorityClassName',
] as const;
export type PodRule = (typeof POD_RULES)[number];

export interface DraftPod {
  readonly name: string;
  readonly cpus: number;
  readonly rules: readonly PodRule[];
}

const PRIORITY_CLASS = {
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name: `${DRAFT_APP}-high` },
  value: 1_000,
};
const NODE_AFFINITY = {
  preferredDuringSchedulingIgnoredDuringExecution: [
    {
      weight: 100,
      preference: { matchExpressions: [{ key: 'disk', operator: 'In', values: ['ssd'] }] },
    },
  ],
};
/** `kubectl run` labels its pods with `run`. A Service for `app: shop` does not select them. */
const LABELS = { run: DRAFT_APP };
const POD_ANTI_AFFINITY = {
  requiredDuringSchedulingIgnoredDuringExecution: [
    { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: LABELS } },
  ],
};
/** Without an effect, it tolerates NoExecute too. */
const TOLERATION = { key: 'repair', operator: 'Exists' };

export function createAddAction({ name, cpus, rules }: DraftPod): AnyAction {
  const hasPriority = rules.includes('priorityClassName');
  const affinity = {
    ...(rules.includes('nodeAffinity') && { nodeAffinity: NODE_AFFINITY }),
    ...(rules.includes('podAntiAffinity') && { podAntiAffinity: POD_ANTI_AFFINITY }),
  };
  const resources = { requests: { cpu: String(cpus) } };
  const spec = {
    containers: [{ name: DRAFT_APP, image: 'nginx', ...(cpus > 0 && { resources }) }],
    ...(rules.includes('nodeSelector') && { nodeSelector: { disk: 'ssd' } }),
    ...(Object.keys(affinity).length > 0 && { affinity }),
    ...(rules.includes('tolerations') && { tolerations: [TOLERATION] }),
    ...(hasPriority && { priorityClassName: PRIORITY_CLASS.metadata.name }),
  };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: LABELS }, spec };
  return { do: 'apply', objects: hasPriority ? [PRIORITY_CLASS, pod] : [pod] };
}

/**
 * Returns the first free name `shop-N`. Checks `actions` too, as a new pod may not be stored yet.
 */
export function getNextPodName(
  podNames: readonly string[],
  actions: readonly UserAction[],
): string {
  const applied = actions.flatMap(({ action }) => (action.do === 'apply' ? action.objects : []));
  const taken = new Set([...podNames, ...applied.map(({ metadata }) => Object(metadata).name)]);
  let number = 1;
  while (taken.has(`${DRAFT_APP}-${number}`)) number += 1;
  return `${DRAFT_APP}-${number}`;
}

/** The slider's values. The last is more than the largest node has, so it fits nowhere. */
export function listCpuChoices(maxNodeCpus: number): number[] {
  const step = Math.max(1, Math.floor(maxNodeCpus / 4));
  const multiples = Array.from({ length: Math.floor(maxNodeCpus / step) + 2 }, (_, i) => i * step);
  return [...new Set([0, 1, 2, ...multiples])];
}

/** What a pod requires of a node. */

import { formatResourceAmount, refusalTexts, shortenLabelKey } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import { toRequirements } from '../../../sim/kube/labelSelectors';
import type {
  NodeSelectorTerm,
  Pod,
  PodAffinity,
  PodAffinityTerm,
  Requirement,
} from '../../../sim/kube/types';
import { getPodRequests } from '../../../sim/scheduler/framework/podRequests';
import type { ByPlugin } from '../../../sim/scheduler/plugins';
import { boardTexts } from '../board/boardTexts';

/** Returns each requirement as a short text, mapped to the plugin that checks it. */
export function listPodRequirements(pod: Pod, lang: Lang): ReadonlyMap<string, string> {
  const labels = boardTexts[lang];
  const { spec } = pod;
  const { nodeAffinity, podAffinity, podAntiAffinity } = spec.affinity ?? {};
  const formatNodeTerm = ({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm) =>
    formatRequirements([...matchExpressions, ...matchFields]);
  const formatPodRules = (rules: PodAffinity | undefined, format: typeof labels.podAffinity) => {
    const formatTerm = ({ labelSelector = {}, topologyKey }: PodAffinityTerm) =>
      format(
        formatRequirements(toRequirements(labelSelector)) || '*',
        shortenLabelKey(topologyKey),
      );
    return [
      ...(rules?.requiredDuringSchedulingIgnoredDuringExecution ?? []).map(formatTerm),
      ...(rules?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) =>
        labels.prefers(formatTerm(podAffinityTerm)),
      ),
    ];
  };
  const byPlugin: ByPlugin<'filter' | 'postFilter', readonly string[]> = {
    NodeResourcesFit: Object.entries(getPodRequests(pod).requests).map(
      ([resource, amount]) => `${resource}: ${formatResourceAmount(resource, amount)}`,
    ),
    NodeAffinity: [
      formatRequirements(toRequirements({ matchLabels: spec.nodeSelector ?? {} })),
      (nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [])
        .map(formatNodeTerm)
        .join(refusalTexts[lang].or),
      ...(nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
        ({ preference }) => labels.prefers(formatNodeTerm(preference)),
      ),
    ],
    TaintToleration: (spec.tolerations ?? [])
      // Admission adds these two tolerations to every pod.
      .filter(
        ({ key = '', effect }) =>
          effect !== 'NoExecute' || !/^node\.kubernetes\.io\/(not-ready|unreachable)$/.test(key),
      )
      .map(({ key, value }) =>
        labels.tolerates(shortenLabelKey(key || '*') + (value ? `=${value}` : '')),
      ),
    NodePorts: spec.containers.flatMap(({ ports = [] }) =>
      ports.map(({ hostPort }) => (hostPort ? `hostPort ${hostPort}` : '')),
    ),
    VolumeBinding: (spec.volumes ?? []).map(({ persistentVolumeClaim: claim }) =>
      claim instanceof Object && 'claimName' in claim ? `pvc ${claim.claimName}` : '',
    ),
    PodTopologySpread: (spec.topologySpreadConstraints ?? []).map((constraint) => {
      const text = labels.spread(shortenLabelKey(constraint.topologyKey), constraint.maxSkew);
      return constraint.whenUnsatisfiable === 'DoNotSchedule' ? text : labels.prefers(text);
    }),
    InterPodAffinity: [
      ...formatPodRules(podAffinity, labels.podAffinity),
      ...formatPodRules(podAntiAffinity, labels.podAntiAffinity),
    ],
    DefaultPreemption: [spec.priority ? labels.priority(spec.priority) : ''],
  };
  return new Map(
    Object.entries(byPlugin).flatMap(([plugin, texts]) =>
      texts.filter((text) => text !== '').map((text) => [text, plugin] as const),
    ),
  );
}

const OPERATOR_SYMBOLS: Readonly<Record<string, string>> = {
  In: ': ',
  NotIn: ' != ',
  Gt: ' > ',
  Lt: ' < ',
};

function formatRequirements(requirements: readonly Requirement[]): string {
  const formatRequirement = ({ key, operator, values = [] }: Requirement) =>
    `${operator === 'DoesNotExist' ? '!' : ''}${shortenLabelKey(key)}${OPERATOR_SYMBOLS[operator] ?? ''}${values.join('|')}`;
  return requirements.map(formatRequirement).join(', ');
}

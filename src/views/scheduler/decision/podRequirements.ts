/** What a pod requires of a node. */

import { formatResourceAmount, refusalTexts, shortenLabelKey } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import type { ByPlugin } from '../../../sim/control-plane/scheduler/plugins';
import { getPodRequests } from '../../../sim/kube/api/helpers/podRequests';
import { toRequirements } from '../../../sim/kube/api/labelSelectors';
import type {
  NodeSelectorTerm,
  Pod,
  PodAffinity,
  PodAffinityTerm,
  Requirement,
} from '../../../sim/kube/api/types';
import type { Paragraph } from '../../../viz/kit/note';
import { boardTexts } from '../board/boardTexts';
import { decisionTexts } from './decisionTexts';

/** Returns each requirement as a short text, mapped to the plugin that checks it. */
export function listPodRequirements(pod: Pod, lang: Lang): ReadonlyMap<string, string> {
  const labels = boardTexts[lang];
  const { spec } = pod;
  const listLines = (subject: 'node' | 'pod') =>
    listRules(pod, lang)
      .filter(({ title }) => title.startsWith(subject))
      .flatMap(({ lines, phase }) =>
        lines.map(([text]) => (phase === 'score' ? labels.prefers(text) : text)),
      );
  const byPlugin: ByPlugin<'filter' | 'postFilter', readonly string[]> = {
    NodeResourcesFit: Object.entries(getPodRequests(pod).requests).map(
      ([resource, amount]) => `${resource}: ${formatResourceAmount(resource, amount)}`,
    ),
    NodeAffinity: listLines('node'),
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
    InterPodAffinity: listLines('pod'),
    DefaultPreemption: [spec.priority ? labels.priority(spec.priority) : ''],
  };
  return new Map(
    Object.entries(byPlugin).flatMap(([plugin, texts]) =>
      texts.filter((text) => text !== '').map((text) => [text, plugin] as const),
    ),
  );
}

export interface Rule {
  readonly title: string;
  readonly lines: readonly Paragraph[];
  readonly phase: 'filter' | 'score';
}

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';

/** The pod's selector and affinities, by field. */
export function listRules({ spec }: Pod, lang: Lang): Rule[] {
  const labels = decisionTexts[lang];
  const formatNodeTerm = ({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm) =>
    formatRequirements([...matchExpressions, ...matchFields]);
  const { nodeAffinity, podAffinity, podAntiAffinity } = spec.affinity ?? {};
  const listPodRules = (name: string, format: typeof labels.near, rules?: PodAffinity) => {
    const formatTerm = ({ labelSelector, topologyKey }: PodAffinityTerm): Paragraph => [
      format(
        formatRequirements(toRequirements(labelSelector ?? {})).replace(/^app: /, '') || '*',
        shortenLabelKey(topologyKey).replace(/^hostname$/, ''),
      ),
    ];
    return createRulePair(
      name,
      rules?.[REQUIRED]?.map(formatTerm),
      rules?.[PREFERRED]?.map(({ podAffinityTerm }) => formatTerm(podAffinityTerm)),
    );
  };
  const selector = Object.entries(spec.nodeSelector ?? {}).map(
    ([key, value]): Paragraph => [`${shortenLabelKey(key)}: ${value}`, 'mono'],
  );
  const terms = nodeAffinity?.[REQUIRED]?.nodeSelectorTerms;
  const rules: Rule[] = [
    { title: 'nodeSelector', lines: selector, phase: 'filter' },
    ...createRulePair(
      'nodeAffinity',
      terms && [[terms.map(formatNodeTerm).join(refusalTexts[lang].or), 'mono']],
      nodeAffinity?.[PREFERRED]?.map(({ preference }) => [formatNodeTerm(preference), 'mono']),
    ),
    ...listPodRules('podAffinity', labels.near, podAffinity),
    ...listPodRules('podAntiAffinity', labels.apart, podAntiAffinity),
  ];
  return rules.filter(({ lines }) => lines.length > 0);
}

function createRulePair(name: string, required: Paragraph[] = [], preferred: Paragraph[] = []) {
  return [
    { title: `${name}, required`, lines: required, phase: 'filter' },
    { title: `${name}, preferred`, lines: preferred, phase: 'score' },
  ] as const;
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

/** Puts a pod's node selector and affinities into words. */

import { refusalTexts, shortenLabelKey } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import { toRequirements } from '../../../sim/kube/api/labelSelectors';
import type {
  NodeSelectorTerm,
  Pod,
  PodAffinity,
  PodAffinityTerm,
  Requirement,
} from '../../../sim/kube/api/types';
import type { Paragraph } from '../../../viz/kit/note';
import { topologyTexts } from './topologyTexts';

export interface Rule {
  readonly title: string;
  readonly lines: readonly Paragraph[];
  readonly phase: 'filter' | 'score';
}

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';

/** The pod's selector and affinities, by field. */
export function listRules({ spec }: Pod, lang: Lang): Rule[] {
  const labels = topologyTexts[lang];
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

/** What a new pod asks of a node, as text beside the pod. */

import { formatResourceAmount, shortenLabelKey } from '../../../explain/refusalTexts';
import type { NodeSelectorTerm, PodAffinity, PodAffinityTerm } from '../../../sim/kube/types';
import type { PlacementPod } from '../../../sim/scheduler/placementView';
import type { Point } from '../../../viz/geometry';
import type { Paragraph } from '../../../viz/kit/note';
import type { Mark } from '../../../viz/marks';
import type { PlacementContext } from './placementContext';
import { layoutNote } from './placementItems';
import { formatCpu } from './placementTexts';

interface Rule {
  readonly title: string;
  readonly lines: readonly Paragraph[];
  readonly phase: 'filter' | 'score';
}

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';

/** The `needs` layer has one list of all that is required, and `rules` has each rule by its kind. */
export function layoutRules(
  ctx: PlacementContext,
  item: PlacementPod,
  at: Point,
  width: number,
  heading = '',
): Mark[] {
  const { show, labels, isNarrow } = ctx;
  const layer = show.has('needs') ? 'needs' : 'rules';
  const rules = layer === 'needs' ? [listNeeds(ctx, item)] : listRules(ctx, item);
  if (!show.has(layer) || rules.length === 0) return [];
  const name = ctx.podNames.get(item.pod.metadata.name)?.workload;
  const join = ({ lines }: Rule) => lines.map(([text]) => text).join(', ');
  const label = rules.map((rule) => `${rule.title}: ${join(rule)}. ${labels.does[rule.phase]}`);
  const lines = rules.flatMap((rule): Paragraph[] =>
    isNarrow && layer === 'needs'
      ? [[`${rule.title}: ${join(rule)}`]]
      : [[rule.title, 'quiet'], ...rule.lines],
  );
  lines.unshift([heading, 'strong']);
  const id = `${name}: ${label.join(' ')}`;
  return [layoutNote({ id, label: id, entity: `needs-${name}`, layer, lines }, at, width)];
}

function listNeeds(ctx: PlacementContext, item: PlacementPod): Rule {
  const { cpu, memory } = item.requests;
  const lines: Paragraph[] = [];
  if (cpu) lines.push([formatCpu(cpu)]);
  if (memory) lines.push([ctx.labels.memory(formatResourceAmount('memory', memory))]);
  for (const rule of listRules(ctx, item)) if (rule.phase === 'filter') lines.push(...rule.lines);
  return { title: ctx.labels.needs, lines, phase: 'filter' };
}

function listRules({ labels }: PlacementContext, { pod: { spec } }: PlacementPod): Rule[] {
  const { nodeAffinity, podAffinity, podAntiAffinity } = spec.affinity ?? {};
  const listPodRules = (name: string, format: typeof labels.near, rules?: PodAffinity) => {
    const formatTerm = ({ labelSelector, topologyKey }: PodAffinityTerm): Paragraph => [
      format(
        Object.values(labelSelector?.matchLabels ?? {}).join(', '),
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
      terms && [[terms.map(formatNodeTerm).join(' | '), 'mono']],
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

function formatNodeTerm({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm): string {
  return [...matchExpressions, ...matchFields]
    .map(({ key, operator, values = [] }) =>
      `${shortenLabelKey(key)}${operator === 'In' ? ':' : ` ${operator}`} ${values.join('|')}`.trim(),
    )
    .join(', ');
}

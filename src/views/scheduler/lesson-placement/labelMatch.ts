/** A pod's nodeSelector or node affinity against a node's labels, with a box for each term. */

import { shortenLabelKey } from '../../../explain/refusalTexts';
import type { PlacementNode } from '../../../sim/cluster/inspection/scheduler/placementView';
import { getRequiredTerms } from '../../../sim/kube/api/helpers/nodeAffinity';
import { isRequirementMet, toRequirements } from '../../../sim/kube/api/labelSelectors';
import type { NodeSelectorTerm, Pod, Requirement } from '../../../sim/kube/api/types';
import type { Area } from '../../../viz/geometry';
import type { Mark } from '../../../viz/marks';
import { type ComparisonTexts, comparisonTexts } from './comparisonTexts';
import { type Cell, type Field, layoutFieldMatch } from './fieldMatch';
import type { PlacementContext } from './placementContext';
import { buildPodItem } from './placementItems';

export function layoutLabelMatch(
  ctx: PlacementContext,
  { name, node }: PlacementNode,
  box: Area,
): Mark[] {
  const { subject } = ctx;
  const texts = comparisonTexts[ctx.lang];
  const { labels = {} } = node.metadata;
  const values = new Map([...Object.entries(labels), ['metadata.name', name]]);
  const { strength, terms } = readRule(subject?.pod);
  const describeActual = (key: string): Cell => {
    const value = values.get(key);
    if (value === undefined) return { text: texts.none, isMissing: true };
    return { text: `${shortenLabelKey(key)}: ${value}`, shortText: value };
  };
  const compare = (requirement: Requirement): Field => {
    const { key, operator, values: listed } = requirement;
    const rule = `${key} ${operator}${listed ? ` [${listed.join(', ')}]` : ''}`;
    return {
      wanted: describeRequirement(requirement, texts),
      actual: describeActual(key),
      isMatch: isRequirementMet(requirement, values.get(key)),
      label: `${texts.labelField(rule, name, values.get(key))} ${texts.termHints[strength]}`,
    };
  };
  // Standard labels are left out, as in a node's tags.
  const unasked = Object.keys(labels)
    .filter((key) => shortenLabelKey(key) === key && !terms.flat().some((item) => item.key === key))
    .map(describeActual)
    .map(
      (actual): Field => ({ actual, isMatch: false, label: `${actual.text}: ${ctx.labels.label}` }),
    );
  const { workload = '', tone = 'muted' } = subject ? buildPodItem(ctx, subject) : {};
  const match = {
    id: `label-${name}`,
    captions: { pod: texts[strength](workload), node: texts.nodeLabels },
    tone,
    terms: [...terms.map((term) => term.map(compare)), unasked],
    // The weights of preferred terms add up.
    joiner: strength === 'requires' ? texts.or : '+',
  };
  return layoutFieldMatch(ctx, match, box);
}

/** What the pod requires, or else what it prefers. A nodeSelector is part of every required term. */
function readRule(pod: Pod | undefined) {
  const { nodeSelector = {}, affinity } = pod?.spec ?? {};
  const flatten = ({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm) => [
    ...matchExpressions,
    ...matchFields,
  ];
  const selector = toRequirements({ matchLabels: nodeSelector });
  const required = (getRequiredTerms(affinity?.nodeAffinity) ?? [{}]).map((term) => [
    ...selector,
    ...flatten(term),
  ]);
  if (required.flat().length > 0) return { strength: 'requires', terms: required } as const;
  const preferred = affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  return {
    strength: 'prefers',
    terms: preferred.map(({ preference }) => flatten(preference)),
  } as const;
}

function describeRequirement(
  { key, operator, values = [] }: Requirement,
  texts: ComparisonTexts,
): Cell {
  const prefixes = {
    In: '',
    NotIn: '≠',
    Gt: '>',
    Lt: '<',
    Exists: texts.any,
    DoesNotExist: texts.none,
  };
  const shortText = prefixes[operator] + values.join('|');
  return { text: `${shortenLabelKey(key)}: ${shortText}`, shortText };
}

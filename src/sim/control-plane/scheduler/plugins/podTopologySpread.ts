/** The PodTopologySpread plugin. */

import * as v from 'valibot';
import { matchesRequiredNodeAffinity } from '../../../kube/api/helpers/nodeAffinity';
import {
  matchesRequirements,
  resolveMatchLabelKeys,
  toRequirements,
} from '../../../kube/api/labelSelectors';
import type {
  LabelSelector,
  Labels,
  Node,
  Pod,
  Requirement,
  Service,
  TopologySpreadConstraint,
} from '../../../kube/api/types';
import { HOSTNAME_LABEL } from '../../../kube/api/wellKnownNames';
import { integer } from '../../../kube/config/valueSchemas';
import {
  getScoreExtent,
  MAX_NODE_SCORE,
  type PluginFactory,
  type Scorer,
  unresolvable,
  unschedulable,
} from '../framework/framework';
import {
  addToTally,
  getLabelColumn,
  getNodeAggregate,
  getNodeLabel,
  type Tally,
} from '../framework/nodeCache';
import { memoizeByNode } from '../framework/nodeMemo';
import { createArgsSchema, isDistinct, nonEmptyName } from '../framework/pluginArgs';
import { FILTER_POINTS, type PluginDefinition, SCORE_POINTS } from '../framework/pluginDefinition';
import type { ClusterEvent, NodeInfo, Refusal, Snapshot } from '../types';
import { findUntoleratedTaint } from './taintToleration';

interface PodTopologySpreadArgs {
  /** With `List`, pods without their own constraints get `defaultConstraints`. */
  readonly defaultingType?: 'System' | 'List';
  readonly defaultConstraints?: readonly TopologySpreadConstraint[];
}

const SYSTEM_DEFAULTS: readonly TopologySpreadConstraint[] = [
  { topologyKey: HOSTNAME_LABEL, whenUnsatisfiable: 'ScheduleAnyway', maxSkew: 3 },
  { topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'ScheduleAnyway', maxSkew: 5 },
];
const CONSTRAINTS_NOT_MATCHED = "node(s) didn't match pod topology spread constraints";

/**
 * Spreads matching pods across domains, which are sets of nodes with the same label value
 * (plugins/podtopologyspread).
 */
export const podTopologySpread: PluginFactory<PodTopologySpreadArgs> = (
  _release,
  { defaultingType = 'System', defaultConstraints = [] } = {},
) => {
  const defaults = defaultingType === 'System' ? SYSTEM_DEFAULTS : defaultConstraints;
  const getConstraints = (
    pod: Pod,
    snapshot: Snapshot,
    action: Constraint['whenUnsatisfiable'],
  ) => {
    const hasAction = (constraint: TopologySpreadConstraint) =>
      constraint.whenUnsatisfiable === action;
    const podConstraints = getPodConstraints(pod);
    if (podConstraints.length > 0) return podConstraints.filter(hasAction);
    const selector = defaults.some(hasAction) ? getDefaultSelector(pod, snapshot) : [];
    return selector.length === 0
      ? []
      : defaults.filter(hasAction).map((constraint) => withSelector(constraint, selector));
  };
  return {
    name: 'PodTopologySpread',
    eventsToRegister: [
      {
        resource: 'AssignedPod',
        actions: ['Add', 'UpdatePodLabel', 'Delete'],
        hint: isSchedulableAfterPodChange,
      },
      { resource: 'TargetPod', actions: ['UpdatePodLabel', 'UpdatePodToleration'] },
      {
        resource: 'Node',
        actions: ['Add', 'Delete', 'UpdateNodeLabel', 'UpdateNodeTaint'],
        hint: isSchedulableAfterNodeChange,
      },
    ],
    getSpreadConstraints: (pod, snapshot) =>
      (['DoNotSchedule', 'ScheduleAnyway'] as const).flatMap((action) => {
        const constraints = getConstraints(pod, snapshot, action);
        const isDefault = getPodConstraints(pod).length === 0;
        const requiredConstraints = isDefault && defaultingType === 'System' ? [] : constraints;
        return constraints.map((constraint) => ({
          ...constraint,
          isHard: action === 'DoNotSchedule',
          isDefault,
          countsItself: constraintMatchesPod(constraint, pod, pod),
          countOnNode: (node: NodeInfo) =>
            hasTopologyKeys(node, requiredConstraints) && isIncluded(pod, node, constraint)
              ? countMatchingPods(node, pod, constraint)
              : null,
        }));
      }),
    preFilter: (pod, snapshot) => {
      const constraints = getConstraints(pod, snapshot, 'DoNotSchedule');
      return constraints.length === 0
        ? 'skip'
        : { filter: createFilter(pod, constraints, snapshot) };
    },
    preScore: (pod, _feasible, snapshot, indexes) => {
      const constraints = getConstraints(pod, snapshot, 'ScheduleAnyway');
      if (constraints.length === 0) return 'skip';
      // The system defaults also apply in clusters without zone labels.
      const isLenient = defaultingType === 'System' && getPodConstraints(pod).length === 0;
      return createScorer(pod, constraints, indexes, {
        snapshot,
        requiredConstraints: isLenient ? [] : constraints,
      });
    },
  };
};

interface Constraint extends TopologySpreadConstraint {
  /** Null if the constraint has no selector, in which case it matches no pod. */
  readonly selector: readonly Requirement[] | null;
}

/** In Node 20, spreading the constraint would give each result a hidden class of its own. */
function withSelector(
  constraint: TopologySpreadConstraint,
  selector: Constraint['selector'],
): Constraint {
  return Object.assign({ selector }, constraint);
}

function getPodConstraints({ metadata, spec }: Pod): readonly Constraint[] {
  return (spec.topologySpreadConstraints ?? []).map((constraint) => {
    const { labelSelector } = resolveMatchLabelKeys(constraint, metadata.labels);
    return withSelector(
      constraint,
      labelSelector === undefined ? null : toRequirements(labelSelector),
    );
  });
}

/**
 * Combines the selectors of the pod's Services and its controller (plugins/helper/spread.go,
 * DefaultSelector).
 */
function getDefaultSelector({ metadata }: Pod, { objects }: Snapshot): readonly Requirement[] {
  const { namespace, labels, ownerReferences = [] } = metadata;
  // This cache holds only Services.
  const services = [...objects.services.values()] as Service[];
  const serviceSelectors = services
    .filter((service) => service.metadata.namespace === namespace)
    .map(({ spec }) => toRequirements({ matchLabels: spec.selector ?? {} }))
    .filter((selector) => matchesRequirements(selector, labels));
  const { kind, name } = ownerReferences.find((item) => item.controller === true) ?? {};
  const owner = [objects.replicasets, objects.statefulsets, objects.replicationcontrollers]
    .map((cache) => cache.get(`${namespace}/${name}`))
    .find((item) => item?.kind === kind);
  // A ReplicationController's selector is a plain label map.
  const { selector = {} } =
    (owner as { spec?: { selector?: LabelSelector & Labels } } | undefined)?.spec ?? {};
  const ownerSelector = toRequirements(
    kind === 'ReplicationController' ? { matchLabels: selector } : selector,
  );
  return [...serviceSelectors.flat(), ...ownerSelector];
}

function hasTopologyKeys(
  node: Pick<NodeInfo, 'node'>,
  constraints: readonly Constraint[],
): boolean {
  return constraints.every(({ topologyKey }) => getNodeLabel(node, topologyKey) !== undefined);
}

/**
 * By default a node counts even if its taints keep the pod away, which makes it a domain that stays
 * empty.
 */
function isIncluded(pod: Pod, { node }: NodeInfo, constraint: Constraint): boolean {
  const { nodeAffinityPolicy = 'Honor', nodeTaintsPolicy = 'Ignore' } = constraint;
  if (node === null || (nodeAffinityPolicy === 'Honor' && !matchesRequiredNodeAffinity(pod, node)))
    return false;
  return nodeTaintsPolicy === 'Ignore' || findUntoleratedTaint(pod, node) === undefined;
}

function constraintMatchesPod({ selector }: Constraint, pod: Pod, { metadata }: Pod): boolean {
  return (
    selector !== null &&
    metadata.namespace === pod.metadata.namespace &&
    matchesRequirements(selector, metadata.labels)
  );
}

/**
 * Terminating pods do not count, and an empty selector counts none (common.go,
 * countPodsMatchSelector).
 */
function countMatchingPods({ pods }: NodeInfo, pod: Pod, constraint: Constraint): number {
  if (constraint.selector?.length === 0) return 0;
  let count = 0;
  for (const other of pods)
    if (
      other.metadata.deletionTimestamp === undefined &&
      constraintMatchesPod(constraint, pod, other)
    )
      count += 1;
  return count;
}

interface CountScope {
  readonly snapshot: Snapshot;
  /** Only nodes that have the topology keys of all these constraints are counted. */
  readonly requiredConstraints: readonly Constraint[];
}

function getCountsByDomain(
  pod: Pod,
  constraint: Constraint,
  { snapshot, requiredConstraints }: CountScope,
): () => Tally {
  const { nodeSelector, affinity, tolerations } = pod.spec;
  const nodeRequirements = [
    pod.metadata.namespace,
    nodeSelector,
    affinity?.nodeAffinity,
    tolerations,
  ];
  return getNodeAggregate<Tally>(snapshot, {
    key: JSON.stringify([
      'spread',
      constraint,
      requiredConstraints.map((item) => item.topologyKey),
      nodeRequirements,
    ]),
    empty: () => new Map(),
    count: (counts, node, sign) => {
      if (!hasTopologyKeys(node, requiredConstraints) || !isIncluded(pod, node, constraint)) return;
      addToTally(
        counts,
        getNodeLabel(node, constraint.topologyKey) ?? '',
        countMatchingPods(node, pod, constraint),
        sign,
      );
    },
  });
}

function createNodeCounter(pod: Pod, constraint: Constraint, snapshot: Snapshot) {
  const signature = JSON.stringify(['spread', constraint.selector, pod.metadata.namespace]);
  return memoizeByNode(snapshot, signature, (node) => countMatchingPods(node, pod, constraint));
}

/**
 * Only the node being filtered can differ from the snapshot, so tracking the two emptiest domains
 * is enough.
 */
function findEmptiestDomain(counts: Tally) {
  let emptiest = { domain: '', count: Number.POSITIVE_INFINITY, next: Number.POSITIVE_INFINITY };
  counts.forEach(({ sum }, domain) => {
    if (sum < emptiest.count) emptiest = { domain, count: sum, next: emptiest.count };
    else if (sum < emptiest.next) emptiest.next = sum;
  });
  return emptiest;
}

function createFilter(pod: Pod, constraints: readonly Constraint[], snapshot: Snapshot) {
  const checks = constraints.map((constraint) =>
    createSkewCheck(pod, constraint, { snapshot, requiredConstraints: constraints }),
  );
  return (node: NodeInfo, index?: number): Refusal | null => {
    for (const check of checks) {
      const refusal = check(node, index);
      if (refusal !== null) return refusal;
    }
    return null;
  };
}

function createSkewCheck(pod: Pod, constraint: Constraint, scope: CountScope) {
  const { snapshot, requiredConstraints } = scope;
  const { topologyKey, maxSkew, minDomains = 1 } = constraint;
  const counts = getCountsByDomain(pod, constraint, scope);
  const selfMatch = Number(constraintMatchesPod(constraint, pod, pod));
  const domains = getLabelColumn(snapshot, topologyKey);
  const emptiest = findEmptiestDomain(counts());
  /** `delta` is the number of matching pods that the node has beyond those in the snapshot. */
  const checkDomain = (domain: string | undefined, delta: number): Refusal | null => {
    if (domain === undefined)
      return unresolvable(`${CONSTRAINTS_NOT_MATCHED} (missing required label)`, {
        missing: topologyKey,
      });
    const domainCount = (counts().get(domain)?.sum ?? 0) + delta;
    const minElsewhere = emptiest.domain === domain ? emptiest.next : emptiest.count;
    const minCount = counts().size < minDomains ? 0 : Math.min(domainCount, minElsewhere);
    const count = domainCount + selfMatch;
    return count - minCount > maxSkew
      ? unschedulable(CONSTRAINTS_NOT_MATCHED, { domain, count, least: minCount, maxSkew })
      : null;
  };
  // In the real search, all nodes of a domain get the same answer.
  const answers = new Map<string | undefined, Refusal | null>();
  return (node: NodeInfo, index?: number): Refusal | null => {
    if (index !== undefined) {
      const domain = domains[index];
      let answer = answers.get(domain);
      if (answer === undefined) {
        answer = checkDomain(domain, 0);
        answers.set(domain, answer);
      }
      return answer;
    }
    const before = snapshot.nodes.get(node.name) ?? node;
    const differs =
      before !== node &&
      hasTopologyKeys(node, requiredConstraints) &&
      isIncluded(pod, node, constraint);
    const delta = differs
      ? countMatchingPods(node, pod, constraint) - countMatchingPods(before, pod, constraint)
      : 0;
    return checkDomain(getNodeLabel(node, topologyKey), delta);
  };
}

/**
 * Fewer matching pods in a node's domains score better. A label with more values has more weight
 * (scoring.go).
 */
function createScorer(
  pod: Pod,
  constraints: readonly Constraint[],
  feasible: readonly number[],
  scope: CountScope,
): Scorer {
  const { snapshot, requiredConstraints } = scope;
  const required = requiredConstraints.map((item) => getLabelColumn(snapshot, item.topologyKey));
  const isEligible = (index: number) =>
    required.length === 0 || required.every((labels) => labels[index] !== undefined);
  const scored = feasible.filter(isEligible);
  const parts = constraints.map((constraint) => {
    const { topologyKey, maxSkew } = constraint;
    const labels = getLabelColumn(snapshot, topologyKey);
    const isPerNode = topologyKey === HOSTNAME_LABEL;
    const counts = isPerNode ? null : getCountsByDomain(pod, constraint, scope);
    const countInDomain =
      counts === null
        ? createNodeCounter(pod, constraint, snapshot)
        : (index: number) => counts().get(labels[index] ?? '')?.sum ?? 0;
    const domains = isPerNode ? scored.length : new Set(scored.map((i) => labels[i] ?? '')).size;
    // JavaScript engines may differ in a logarithm's last bit, which the rounding below removes.
    const weight = Math.log(domains + 2);
    return { topologyKey, maxSkew, labels, countInDomain, domains, weight };
  });
  const isScored = feasible.map(isEligible);
  return {
    score: (_pod, _node, _snapshot, index) => {
      if (!isEligible(index)) return 0;
      let sum = 0;
      for (const { labels, countInDomain, weight, maxSkew } of parts)
        if (labels[index] !== undefined) sum += countInDomain(index) * weight + (maxSkew - 1);
      return Math.round(sum);
    },
    operands: (_pod, _node, index) =>
      parts.flatMap(({ topologyKey, maxSkew, labels, countInDomain, domains }) => {
        const domain = labels[index];
        return domain === undefined || !isEligible(index)
          ? []
          : [{ topologyKey, domain, count: countInDomain(index), domains, maxSkew }];
      }),
    normalize: (scores) => {
      const valid = scores.filter((_, i) => isScored[i]);
      const { min, max } = getScoreExtent(valid);
      return scores.map((score, i) => {
        if (!isScored[i]) return 0;
        return max === 0
          ? MAX_NODE_SCORE
          : Math.trunc((MAX_NODE_SCORE * (max + min - score)) / max);
      });
    },
  };
}

function getHardConstraints(pod: Pod): readonly Constraint[] {
  return getPodConstraints(pod).filter(
    (constraint) => constraint.whenUnsatisfiable === 'DoNotSchedule',
  );
}

function isSchedulableAfterPodChange(pod: Pod, { before, after }: ClusterEvent): boolean {
  const constraints = getHardConstraints(pod);
  // The pod was then rejected by a profile's default constraints, whose selector is not known here.
  if (constraints.length === 0) return true;
  const isMatched = (constraint: Constraint, other: unknown) =>
    other !== null && constraintMatchesPod(constraint, pod, other as Pod);
  return constraints.some(
    (constraint) => isMatched(constraint, before) !== isMatched(constraint, after),
  );
}

function isSchedulableAfterNodeChange(pod: Pod, { action, before, after }: ClusterEvent): boolean {
  const constraints = getHardConstraints(pod);
  // Node events carry nodes.
  const [oldNode, newNode] = [{ node: before as Node | null }, { node: after as Node | null }];
  if (action !== 'UpdateNodeLabel' || constraints.length === 0)
    return hasTopologyKeys(oldNode, constraints) || hasTopologyKeys(newNode, constraints);
  return constraints.some(
    ({ topologyKey: key }) => getNodeLabel(oldNode, key) !== getNodeLabel(newNode, key),
  );
}

const policy = v.optional(v.picklist(['Honor', 'Ignore']));
/** Default constraints have no selector, because it is deduced for each pod. */
const constraints = v.pipe(
  v.array(
    v.strictObject({
      maxSkew: integer(1, 2 ** 31 - 1),
      topologyKey: nonEmptyName,
      whenUnsatisfiable: v.picklist(['DoNotSchedule', 'ScheduleAnyway']),
      minDomains: v.optional(integer(1, 2 ** 31 - 1)),
      nodeAffinityPolicy: policy,
      nodeTaintsPolicy: policy,
    }),
  ),
  v.check(
    (items) => isDistinct(items.map((item) => `${item.topologyKey} ${item.whenUnsatisfiable}`)),
    'write each pair of topologyKey and whenUnsatisfiable once',
  ),
);

export const podTopologySpreadDefinition = {
  name: 'PodTopologySpread',
  isDefault: true,
  weight: 2,
  points: [...FILTER_POINTS, ...SCORE_POINTS],
  create: podTopologySpread,
  args: v.pipe(
    createArgsSchema('PodTopologySpread', {
      defaultingType: v.optional(v.picklist(['System', 'List'])),
      defaultConstraints: v.optional(constraints),
    }),
    v.check(
      ({ args }) => args.defaultingType === 'List' || (args.defaultConstraints ?? []).length === 0,
      'set defaultingType: List when you use defaultConstraints',
    ),
  ),
} as const satisfies PluginDefinition;

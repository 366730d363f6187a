/** The InterPodAffinity plugin. */

import * as v from 'valibot';
import { SortedMap } from '../../../base/kernel/sortedMap';
import { selectorMatches } from '../../../kube/api/labelSelectors';
import type { Node, Pod, PodAffinityTerm } from '../../../kube/api/types';
import {
  getScoreExtent,
  MAX_NODE_SCORE,
  type PluginFactory,
  unresolvable,
  unschedulable,
} from '../framework/framework';
import {
  addToTally,
  getNodeAggregate,
  getNodeLabel,
  hasPodAffinity,
  type Tally,
} from '../framework/nodeCache';
import { createArgsSchema, percentage } from '../framework/pluginArgs';
import { FILTER_POINTS, type PluginDefinition, SCORE_POINTS } from '../framework/pluginDefinition';
import type { ClusterEvent, NodeInfo, Refusal, Snapshot } from '../types';

interface InterPodAffinityArgs {
  /** Score weight of an existing pod's required affinity for the incoming pod. */
  readonly hardPodAffinityWeight?: number;
  readonly ignorePreferredTermsOfExistingPods?: boolean;
}

/** Places pods in or away from the topology domains of other pods (plugins/interpodaffinity). */
export const interPodAffinity: PluginFactory<InterPodAffinityArgs> = (
  _release,
  { hardPodAffinityWeight = 1, ignorePreferredTermsOfExistingPods = false } = {},
) => ({
  name: 'InterPodAffinity',
  eventsToRegister: [
    {
      resource: 'AssignedPod',
      actions: ['Add', 'UpdatePodLabel', 'Delete'],
      hint: isSchedulableAfterPodChange,
    },
    { resource: 'TargetPod', actions: ['UpdatePodLabel'] },
    { resource: 'Node', actions: ['Add', 'UpdateNodeLabel'], hint: isSchedulableAfterNodeChange },
  ],
  preFilter: (pod, snapshot) => {
    const hasTerms =
      getRequiredAffinityTerms(pod).length + getRequiredAntiAffinityTerms(pod).length > 0;
    if (!hasTerms && snapshot.withAffinity.size === 0) return 'skip';
    const count = createMatchCounter(pod, snapshot);
    const allCounts = getNodeAggregate(snapshot, {
      key: getAggregateKey(pod, 'company'),
      empty: createEmptyMatches,
      count,
    });
    if (!hasTerms && allCounts().shunning.size === 0) return 'skip';
    const matchesOwnAffinity = matchesAllAffinityTerms(pod, pod, snapshot);
    return {
      filter: (node, index) => {
        // For a hypothetical node, its own pods are counted again.
        const isKnown = index !== undefined || snapshot.nodes.get(node.name) === node;
        const nodeCounts = isKnown ? allCounts() : createEmptyMatches();
        if (!isKnown) count(nodeCounts, node, 1);
        return checkAffinity(pod, { node, allCounts: allCounts(), nodeCounts, matchesOwnAffinity });
      },
    };
  },
  preScore: (pod, _feasible, snapshot) => {
    const ownPreferred = getWeightedTerms(pod);
    const ignoresExisting = ignorePreferredTermsOfExistingPods || snapshot.withAffinity.size === 0;
    if (ownPreferred.length === 0 && ignoresExisting) return 'skip';
    const getMatchingTerms = (other: Pod) => {
      const required = hardPodAffinityWeight === 0 ? [] : getRequiredAffinityTerms(other);
      const otherTerms = [
        ...getWeightedTerms(other),
        ...required.map((term) => ({ term, weight: hardPodAffinityWeight })),
      ];
      return [
        ...ownPreferred.filter(({ term }) => termMatchesPod(term, { owner: pod, other }, snapshot)),
        ...otherTerms.filter(({ term }) =>
          termMatchesPod(term, { owner: other, other: pod }, snapshot),
        ),
      ];
    };
    const sums = getNodeAggregate<Tally>(snapshot, {
      key: getAggregateKey(pod, `liking ${hardPodAffinityWeight}`),
      empty: () => new Map(),
      count: (allCounts, node, sign) => {
        const others = ownPreferred.length > 0 ? node.pods : node.pods.filter(hasPodAffinity);
        for (const { term, weight } of others.flatMap(getMatchingTerms)) {
          const domain = getTermDomain(node, term);
          if (domain !== null) addToTally(allCounts, domain, weight, sign);
        }
      },
    });
    if (sums().size === 0) return 'skip';
    const getDomainWeight = (domain: string) => sums().get(domain)?.sum ?? 0;
    return {
      score: (_pod, node) =>
        getNodeDomains(node).reduce((sum, domain) => sum + getDomainWeight(domain), 0),
      operands: (_pod, node) =>
        getNodeDomains(node)
          .filter((domain) => sums().has(domain))
          .map((domain) => ({ domain, weight: getDomainWeight(domain) })),
      normalize: (scores: readonly number[]) => {
        const { min, max } = getScoreExtent(scores);
        const range = max - min;
        return scores.map((score) =>
          range === 0 ? 0 : Math.trunc(MAX_NODE_SCORE * ((score - min) / range)),
        );
      },
    };
  },
});

function getRequiredAffinityTerms({ spec }: Pod): readonly PodAffinityTerm[] {
  return spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
}

function getRequiredAntiAffinityTerms({ spec }: Pod): readonly PodAffinityTerm[] {
  return spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
}

/** Preferred anti-affinity terms get a negative weight. */
function getWeightedTerms({ spec: { affinity } }: Pod) {
  return [affinity?.podAffinity, affinity?.podAntiAffinity].flatMap((rules, i) =>
    (rules?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map((preference) => ({
      term: preference.podAffinityTerm,
      weight: i === 0 ? preference.weight : -preference.weight,
    })),
  );
}

/**
 * Whether one pod's term matches another pod. Without a snapshot, a namespace selector is assumed
 * to match.
 */
function termMatchesPod(
  { labelSelector, namespaces = [], namespaceSelector }: PodAffinityTerm,
  { owner, other }: { readonly owner: Pod; readonly other: Pod },
  snapshot?: Snapshot,
): boolean {
  const { namespace = '', labels } = other.metadata;
  if (!selectorMatches(labelSelector, labels)) return false;
  if (namespaces.includes(namespace)) return true;
  if (namespaceSelector === undefined)
    return namespaces.length === 0 && namespace === owner.metadata.namespace;
  return (
    snapshot === undefined ||
    selectorMatches(namespaceSelector, snapshot.objects.namespaces.get(namespace)?.metadata.labels)
  );
}

/** A single pod must match all required affinity terms. */
function matchesAllAffinityTerms(owner: Pod, other: Pod, snapshot?: Snapshot): boolean {
  const terms = getRequiredAffinityTerms(owner);
  return (
    terms.length > 0 && terms.every((term) => termMatchesPod(term, { owner, other }, snapshot))
  );
}

function getMatchingAntiAffinityTerms(
  owner: Pod,
  other: Pod,
  snapshot?: Snapshot,
): readonly PodAffinityTerm[] {
  return getRequiredAntiAffinityTerms(owner).filter((term) =>
    termMatchesPod(term, { owner, other }, snapshot),
  );
}

/**
 * Returns a domain such as `topology.kubernetes.io/zone=a`, or null if the node lacks the label.
 */
function getTermDomain(
  node: Pick<NodeInfo, 'node'>,
  { topologyKey }: PodAffinityTerm,
): string | null {
  const value = getNodeLabel(node, topologyKey);
  return value === undefined ? null : `${topologyKey}=${value}`;
}

/** Without this cache, anti-affinity on 5,000 nodes takes 1.7 times as long. */
const domainCache = new WeakMap<Node, readonly string[]>();

function getNodeDomains({ node }: NodeInfo): readonly string[] {
  if (node === null) return [];
  let nodeDomains = domainCache.get(node);
  if (nodeDomains === undefined) {
    nodeDomains = Object.entries(node.metadata.labels ?? {}).map(
      ([key, value]) => `${key}=${value}`,
    );
    domainCache.set(node, nodeDomains);
  }
  return nodeDomains;
}

/** Replicas share a key, and so share their counts. */
function getAggregateKey(
  { metadata: { namespace, labels }, spec: { affinity } }: Pod,
  purpose: string,
): string {
  return JSON.stringify([
    purpose,
    namespace,
    labels,
    affinity?.podAffinity,
    affinity?.podAntiAffinity,
  ]);
}

/**
 * Pods that match the incoming pod's affinity (`sought`) or anti-affinity (`shunned`), and pods
 * whose anti-affinity matches it (`shunning`). Holds the first such pod's name by domain and node.
 */
type AffinityMatches = Readonly<
  Record<'sought' | 'shunned' | 'shunning', Map<string, SortedMap<string>>>
>;

function createEmptyMatches(): AffinityMatches {
  return { sought: new Map(), shunned: new Map(), shunning: new Map() };
}

function createMatchCounter(pod: Pod, snapshot: Snapshot) {
  return (matches: AffinityMatches, node: NodeInfo, sign: 1 | -1) => {
    const count = (
      role: keyof AffinityMatches,
      terms: readonly PodAffinityTerm[],
      { metadata }: Pod,
    ) => {
      for (const term of terms) {
        const domain = getTermDomain(node, term);
        if (domain === null) continue;
        const before = matches[role].get(domain) ?? SortedMap.of<string>();
        const podsByNode =
          sign === 1
            ? before.with(node.name, before.get(node.name) ?? metadata.name)
            : before.without(node.name);
        if (podsByNode.size === 0) matches[role].delete(domain);
        else matches[role].set(domain, podsByNode);
      }
    };
    for (const other of hasPodAffinity(pod) ? node.pods : node.pods.filter(hasPodAffinity)) {
      if (matchesAllAffinityTerms(pod, other, snapshot))
        count('sought', getRequiredAffinityTerms(pod), other);
      count('shunned', getMatchingAntiAffinityTerms(pod, other, snapshot), other);
      count('shunning', getMatchingAntiAffinityTerms(other, pod, snapshot), other);
    }
  };
}

/** `nodeCounts` covers the node being filtered, and `allCounts` the other nodes. */
interface FilterState {
  readonly node: NodeInfo;
  readonly allCounts: AffinityMatches;
  readonly nodeCounts: AffinityMatches;
  readonly matchesOwnAffinity: boolean;
}

function findMatchingPod(
  { node, allCounts, nodeCounts }: FilterState,
  role: keyof AffinityMatches,
  domain: string,
): string | undefined {
  const podOnNode = nodeCounts[role].get(domain)?.get(node.name);
  if (podOnNode !== undefined) return podOnNode;
  for (const [name, other] of allCounts[role].get(domain) ?? [])
    if (name !== node.name) return other;
  return undefined;
}

/** Of pods with affinity for each other, one must be allowed to be first. */
function isFirstOfGroup(state: FilterState): boolean {
  if (!state.matchesOwnAffinity || state.nodeCounts.sought.size > 0) return false;
  for (const domain of state.allCounts.sought.keys())
    if (findMatchingPod(state, 'sought', domain) !== undefined) return false;
  return true;
}

function checkAffinity(pod: Pod, state: FilterState): Refusal | null {
  const { node } = state;
  for (const term of getRequiredAffinityTerms(pod)) {
    const domain = getTermDomain(node, term);
    if (
      domain !== null &&
      (findMatchingPod(state, 'sought', domain) !== undefined || isFirstOfGroup(state))
    )
      continue;
    const evidence = domain === null ? { missing: term.topologyKey } : { domain };
    return unresolvable("node(s) didn't match pod affinity rules", evidence);
  }
  for (const [role, reason] of ANTI_AFFINITY_REASONS)
    for (const domain of getNodeDomains(node)) {
      const other = findMatchingPod(state, role, domain);
      if (other !== undefined) return unschedulable(reason, { domain, pod: other });
    }
  return null;
}

const ANTI_AFFINITY_REASONS = [
  ['shunned', "node(s) didn't match pod anti-affinity rules"],
  ['shunning', "node(s) didn't satisfy existing pods anti-affinity rules"],
] as const;

function isSchedulableAfterPodChange(pod: Pod, event: ClusterEvent): boolean {
  // Pod events carry pods.
  const [before, after] = [event.before as Pod | null, event.after as Pod | null];
  const attracts = (other: Pod | null) => other !== null && matchesAllAffinityTerms(pod, other);
  const repels = (other: Pod | null) =>
    other !== null &&
    getMatchingAntiAffinityTerms(pod, other).length +
      getMatchingAntiAffinityTerms(other, pod).length >
      0;
  return (attracts(after) && !attracts(before)) || (repels(before) && !repels(after));
}

function isSchedulableAfterNodeChange(pod: Pod, { before, after }: ClusterEvent): boolean {
  // Node events carry nodes.
  const [oldNode, newNode] = [{ node: before as Node | null }, { node: after as Node | null }];
  return (
    before === null ||
    [...getRequiredAffinityTerms(pod), ...getRequiredAntiAffinityTerms(pod)].some(
      (term) => getTermDomain(oldNode, term) !== getTermDomain(newNode, term),
    )
  );
}

export const interPodAffinityDefinition = {
  name: 'InterPodAffinity',
  isDefault: true,
  weight: 2,
  points: [...FILTER_POINTS, ...SCORE_POINTS],
  create: interPodAffinity,
  args: createArgsSchema('InterPodAffinity', {
    hardPodAffinityWeight: v.optional(percentage),
    ignorePreferredTermsOfExistingPods: v.optional(v.boolean()),
  }),
} as const satisfies PluginDefinition;

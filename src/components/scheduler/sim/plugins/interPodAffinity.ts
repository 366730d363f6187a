import * as v from 'valibot';
import { SortedMap } from '../../../../kernel/sortedMap';
import { selects } from '../../../../kube/labelSelectors';
import type { Node, Pod, PodAffinityTerm } from '../../../../kube/types';
import type { ClusterEvent, NodeInfo, Refusal, Snapshot } from '../../types';
import { BEST, extentOf, type PluginFactory, unresolvable, unschedulable } from '../framework';
import { aggregated, labelOf, mindsOthers, type Tally, tally } from '../nodeCache';
import { argsFor, percentage } from '../pluginArgs';
import { FILTERS, type PluginDefinition, SCORES } from '../pluginDefinition';

interface InterPodAffinityArgs {
  /** What it is worth that a running pod requires the newcomer's company. */
  readonly hardPodAffinityWeight?: number;
  readonly ignorePreferredTermsOfExistingPods?: boolean;
}

/** Pods that seek or shun the domains of other pods (plugins/interpodaffinity). */
export const interPodAffinity: PluginFactory<InterPodAffinityArgs> = (
  _release,
  { hardPodAffinityWeight = 1, ignorePreferredTermsOfExistingPods = false } = {},
) => ({
  name: 'InterPodAffinity',
  wokenBy: [
    { resource: 'AssignedPod', actions: ['Add', 'UpdatePodLabel', 'Delete'], hint: changesCompany },
    { resource: 'TargetPod', actions: ['UpdatePodLabel'] },
    { resource: 'Node', actions: ['Add', 'UpdateNodeLabel'], hint: changesDomains },
  ],
  preFilter: (pod, snapshot) => {
    const hasTerms = sought(pod).length + shunned(pod).length > 0;
    if (!hasTerms && snapshot.withAffinity.size === 0) return 'skip';
    const count = counterOf(pod, snapshot);
    const all = aggregated(snapshot, { key: keyFor(pod, 'company'), empty: noCompany, count });
    if (!hasTerms && all().shunning.size === 0) return 'skip';
    const isOwnCompany = seeks(pod, pod, snapshot);
    return {
      filter: (node, place) => {
        // The node may be asked as it would be; then its own pods are looked at anew.
        const isKnown = place !== undefined || snapshot.nodes.get(node.name) === node;
        const here = isKnown ? all() : noCompany();
        if (!isKnown) count(here, node, 1);
        return refusalOf(pod, { node, all: all(), here, isOwnCompany });
      },
    };
  },
  preScore: (pod, _feasible, snapshot) => {
    const own = preferred(pod);
    const isAlone = ignorePreferredTermsOfExistingPods || snapshot.withAffinity.size === 0;
    if (own.length === 0 && isAlone) return 'skip';
    const metWith = (other: Pod) => {
      const required = hardPodAffinityWeight === 0 ? [] : sought(other);
      const theirs = [
        ...preferred(other),
        ...required.map((term) => ({ term, weight: hardPodAffinityWeight })),
      ];
      return [
        ...own.filter(({ term }) => names(term, { of: pod, other }, snapshot)),
        ...theirs.filter(({ term }) => names(term, { of: other, other: pod }, snapshot)),
      ];
    };
    const sums = aggregated<Tally>(snapshot, {
      key: keyFor(pod, `liking ${hardPodAffinityWeight}`),
      empty: () => new Map(),
      count: (all, node, sign) => {
        const others = own.length > 0 ? node.pods : node.pods.filter(mindsOthers);
        for (const { term, weight } of others.flatMap(metWith)) {
          const domain = domainOf(node, term);
          if (domain !== null) tally(all, domain, weight, sign);
        }
      },
    });
    if (sums().size === 0) return 'skip';
    const weightOf = (domain: string) => sums().get(domain)?.sum ?? 0;
    return {
      score: (_pod, node) => domainsOf(node).reduce((sum, one) => sum + weightOf(one), 0),
      operands: (_pod, node) =>
        domainsOf(node)
          .filter((domain) => sums().has(domain))
          .map((domain) => ({ domain, weight: weightOf(domain) })),
      normalize: (scores: readonly number[]) => {
        const { least, most } = extentOf(scores);
        const range = most - least;
        return scores.map((score) =>
          range === 0 ? 0 : Math.trunc(BEST * ((score - least) / range)),
        );
      },
    };
  },
});

function sought({ spec }: Pod): readonly PodAffinityTerm[] {
  return spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
}

function shunned({ spec }: Pod): readonly PodAffinityTerm[] {
  return spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
}

/** What it would rather shun weighs less than nothing. */
function preferred({ spec: { affinity } }: Pod) {
  return [affinity?.podAffinity, affinity?.podAntiAffinity].flatMap((rules, i) =>
    (rules?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map((one) => ({
      term: one.podAffinityTerm,
      weight: i === 0 ? one.weight : -one.weight,
    })),
  );
}

/** Whether a term of one pod means another. Without a snapshot each namespace may be one that it selects. */
function names(
  { labelSelector, namespaces = [], namespaceSelector }: PodAffinityTerm,
  { of, other }: { readonly of: Pod; readonly other: Pod },
  snapshot?: Snapshot,
): boolean {
  const { namespace = '', labels } = other.metadata;
  if (!selects(labelSelector, labels)) return false;
  if (namespaces.includes(namespace)) return true;
  if (namespaceSelector === undefined)
    return namespaces.length === 0 && namespace === of.metadata.namespace;
  return (
    snapshot === undefined ||
    selects(namespaceSelector, snapshot.objects.namespaces.get(namespace)?.metadata.labels)
  );
}

/** One and the same pod has to meet all that is sought. */
function seeks(of: Pod, other: Pod, snapshot?: Snapshot): boolean {
  const terms = sought(of);
  return terms.length > 0 && terms.every((term) => names(term, { of, other }, snapshot));
}

function termsAgainst(of: Pod, other: Pod, snapshot?: Snapshot): readonly PodAffinityTerm[] {
  return shunned(of).filter((term) => names(term, { of, other }, snapshot));
}

/** `topology.kubernetes.io/zone=a`; null = the node has no such label. */
function domainOf(node: Pick<NodeInfo, 'node'>, { topologyKey }: PodAffinityTerm): string | null {
  const value = labelOf(node, topologyKey);
  return value === undefined ? null : `${topologyKey}=${value}`;
}

const domains = new WeakMap<Node, readonly string[]>();

function domainsOf({ node }: NodeInfo): readonly string[] {
  if (node === null) return [];
  let found = domains.get(node);
  if (found === undefined) {
    found = Object.entries(node.metadata.labels ?? {}).map(([key, value]) => `${key}=${value}`);
    domains.set(node, found);
  }
  return found;
}

/** Replicas have the same company. */
function keyFor(
  { metadata: { namespace, labels }, spec: { affinity } }: Pod,
  what: string,
): string {
  return JSON.stringify([
    what,
    namespace,
    labels,
    affinity?.podAffinity,
    affinity?.podAntiAffinity,
  ]);
}

/** Pods that the newcomer seeks, that it shuns, and that shun it: by domain and node, the name of the first. */
type Company = Readonly<Record<'sought' | 'shunned' | 'shunning', Map<string, SortedMap<string>>>>;

function noCompany(): Company {
  return { sought: new Map(), shunned: new Map(), shunning: new Map() };
}

function counterOf(pod: Pod, snapshot: Snapshot) {
  return (company: Company, node: NodeInfo, sign: 1 | -1) => {
    const count = (role: keyof Company, terms: readonly PodAffinityTerm[], { metadata }: Pod) => {
      for (const term of terms) {
        const domain = domainOf(node, term);
        if (domain === null) continue;
        const before = company[role].get(domain) ?? SortedMap.of<string>();
        const there =
          sign === 1
            ? before.with(node.name, before.get(node.name) ?? metadata.name)
            : before.without(node.name);
        if (there.size === 0) company[role].delete(domain);
        else company[role].set(domain, there);
      }
    };
    for (const other of mindsOthers(pod) ? node.pods : node.pods.filter(mindsOthers)) {
      if (seeks(pod, other, snapshot)) count('sought', sought(pod), other);
      count('shunned', termsAgainst(pod, other, snapshot), other);
      count('shunning', termsAgainst(other, pod, snapshot), other);
    }
  };
}

/** `here` speaks for the node that is asked, `all` for the others. */
interface Around {
  readonly node: NodeInfo;
  readonly all: Company;
  readonly here: Company;
  readonly isOwnCompany: boolean;
}

function podIn(
  { node, all, here }: Around,
  role: keyof Company,
  domain: string,
): string | undefined {
  const own = here[role].get(domain)?.get(node.name);
  if (own !== undefined) return own;
  for (const [name, other] of all[role].get(domain) ?? []) if (name !== node.name) return other;
  return undefined;
}

/** Of pods that seek each other, one has to be the first. */
function isFirst(around: Around): boolean {
  if (!around.isOwnCompany || around.here.sought.size > 0) return false;
  for (const domain of around.all.sought.keys())
    if (podIn(around, 'sought', domain) !== undefined) return false;
  return true;
}

function refusalOf(pod: Pod, around: Around): Refusal | null {
  const { node } = around;
  for (const term of sought(pod)) {
    const domain = domainOf(node, term);
    if (domain !== null && (podIn(around, 'sought', domain) !== undefined || isFirst(around)))
      continue;
    const evidence = domain === null ? { missing: term.topologyKey } : { domain };
    return unresolvable("node(s) didn't match pod affinity rules", evidence);
  }
  for (const [role, reason] of APART)
    for (const domain of domainsOf(node)) {
      const other = podIn(around, role, domain);
      if (other !== undefined) return unschedulable(reason, { domain, pod: other });
    }
  return null;
}

const APART = [
  ['shunned', "node(s) didn't match pod anti-affinity rules"],
  ['shunning', "node(s) didn't satisfy existing pods anti-affinity rules"],
] as const;

function changesCompany(pod: Pod, event: ClusterEvent): boolean {
  // An event of pods carries pods.
  const [before, after] = [event.before as Pod | null, event.after as Pod | null];
  const draws = (other: Pod | null) => other !== null && seeks(pod, other);
  const repels = (other: Pod | null) =>
    other !== null && termsAgainst(pod, other).length + termsAgainst(other, pod).length > 0;
  return (draws(after) && !draws(before)) || (repels(before) && !repels(after));
}

function changesDomains(pod: Pod, { before, after }: ClusterEvent): boolean {
  // An event of nodes carries nodes.
  const [then, now] = [{ node: before as Node | null }, { node: after as Node | null }];
  return (
    before === null ||
    [...sought(pod), ...shunned(pod)].some((term) => domainOf(then, term) !== domainOf(now, term))
  );
}

export const interPodAffinityDefinition = {
  name: 'InterPodAffinity',
  isDefault: true,
  weight: 2,
  points: [...FILTERS, ...SCORES],
  create: interPodAffinity,
  args: argsFor('InterPodAffinity', {
    hardPodAffinityWeight: v.optional(percentage),
    ignorePreferredTermsOfExistingPods: v.optional(v.boolean()),
  }),
} as const satisfies PluginDefinition;

import * as v from 'valibot';
import { matches, requirementsOf, withLabelKeys } from '../../../../kube/labelSelectors';
import type {
  LabelSelector,
  Labels,
  Node,
  Pod,
  Requirement,
  Service,
  TopologySpreadConstraint,
} from '../../../../kube/types';
import { integer } from '../../../values';
import type { ClusterEvent, NodeInfo, Refusal, Snapshot } from '../../types';
import {
  BEST,
  extentOf,
  type PluginFactory,
  type Scorer,
  unresolvable,
  unschedulable,
} from '../framework';
import { aggregated, labelOf, labelsOf, type Tally, tally } from '../nodeCache';
import { argsFor, isDistinct, word } from '../pluginArgs';
import { FILTERS, type PluginDefinition, SCORES } from '../pluginDefinition';
import { isWanted } from './nodeAffinity';
import { untolerated } from './taintToleration';

interface PodTopologySpreadArgs {
  /** `List`: pods without constraints of their own get `defaultConstraints`. */
  readonly defaultingType?: 'System' | 'List';
  readonly defaultConstraints?: readonly TopologySpreadConstraint[];
}

const HOSTNAME = 'kubernetes.io/hostname';
const SYSTEM_DEFAULTS: readonly TopologySpreadConstraint[] = [
  { topologyKey: HOSTNAME, whenUnsatisfiable: 'ScheduleAnyway', maxSkew: 3 },
  { topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'ScheduleAnyway', maxSkew: 5 },
];
const UNMATCHED = "node(s) didn't match pod topology spread constraints";

/** Spreads pods of one kind over domains: nodes that have the same value of a label (plugins/podtopologyspread). */
export const podTopologySpread: PluginFactory<PodTopologySpreadArgs> = (
  _release,
  { defaultingType = 'System', defaultConstraints = [] } = {},
) => {
  const defaults = defaultingType === 'System' ? SYSTEM_DEFAULTS : defaultConstraints;
  const constraintsOf = (pod: Pod, snapshot: Snapshot, action: Constraint['whenUnsatisfiable']) => {
    const isMeant = (one: TopologySpreadConstraint) => one.whenUnsatisfiable === action;
    const own = ownConstraints(pod);
    if (own.length > 0) return own.filter(isMeant);
    const selector = defaults.some(isMeant) ? siblingsOf(pod, snapshot) : [];
    return selector.length === 0
      ? []
      : defaults.filter(isMeant).map((one) => ({ ...one, selector }));
  };
  return {
    name: 'PodTopologySpread',
    wokenBy: [
      { resource: 'AssignedPod', actions: ['Add', 'UpdatePodLabel', 'Delete'], hint: changesCount },
      { resource: 'TargetPod', actions: ['UpdatePodLabel', 'UpdatePodToleration'] },
      {
        resource: 'Node',
        actions: ['Add', 'Delete', 'UpdateNodeLabel', 'UpdateNodeTaint'],
        hint: changesDomains,
      },
    ],
    spreads: (pod, snapshot) =>
      (['DoNotSchedule', 'ScheduleAnyway'] as const).flatMap((action) => {
        const constraints = constraintsOf(pod, snapshot, action);
        const isDefault = ownConstraints(pod).length === 0;
        const needed = isDefault && defaultingType === 'System' ? [] : constraints;
        return constraints.map((one) => ({
          ...one,
          isHard: action === 'DoNotSchedule',
          isDefault,
          countsItself: chooses(one, pod, pod),
          countOn: (node: NodeInfo) =>
            hasKeys(node, needed) && isIncluded(pod, node, one) ? countOn(node, pod, one) : null,
        }));
      }),
    preFilter: (pod, snapshot) => {
      const constraints = constraintsOf(pod, snapshot, 'DoNotSchedule');
      return constraints.length === 0 ? 'skip' : { filter: filterOf(pod, constraints, snapshot) };
    },
    preScore: (pod, feasible, snapshot) => {
      const constraints = constraintsOf(pod, snapshot, 'ScheduleAnyway');
      if (constraints.length === 0) return 'skip';
      // The system's own wishes hold in clusters without zones, too.
      const isLenient = defaultingType === 'System' && ownConstraints(pod).length === 0;
      return scorerOf(pod, constraints, feasible, {
        snapshot,
        needed: isLenient ? [] : constraints,
      });
    },
  };
};

interface Constraint extends TopologySpreadConstraint {
  /** null = it has none, and chooses no pod. */
  readonly selector: readonly Requirement[] | null;
}

function ownConstraints({ metadata, spec }: Pod): readonly Constraint[] {
  return (spec.topologySpreadConstraints ?? []).map((one) => {
    const { labelSelector } = withLabelKeys(one, metadata.labels);
    return { ...one, selector: labelSelector === undefined ? null : requirementsOf(labelSelector) };
  });
}

/** What its Services and its controller choose together (plugins/helper/spread.go, DefaultSelector). */
function siblingsOf({ metadata }: Pod, { objects }: Snapshot): readonly Requirement[] {
  const { namespace, labels, ownerReferences = [] } = metadata;
  // Each cache holds the kind of its name.
  const services = [...objects.services.values()] as Service[];
  const ofServices = services
    .filter((service) => service.metadata.namespace === namespace)
    .map(({ spec }) => requirementsOf({ matchLabels: spec.selector ?? {} }))
    .filter((selector) => matches(selector, labels));
  const { kind, name } = ownerReferences.find((one) => one.controller === true) ?? {};
  const owner = [objects.replicasets, objects.statefulsets, objects.replicationcontrollers]
    .map((cache) => cache.get(`${namespace}/${name}`))
    .find((one) => one?.kind === kind);
  // That of a ReplicationController is plain labels.
  const { selector = {} } =
    (owner as { spec?: { selector?: LabelSelector & Labels } } | undefined)?.spec ?? {};
  const own = requirementsOf(
    kind === 'ReplicationController' ? { matchLabels: selector } : selector,
  );
  return [...ofServices.flat(), ...own];
}

function hasKeys(node: Pick<NodeInfo, 'node'>, constraints: readonly Constraint[]): boolean {
  return constraints.every(({ topologyKey }) => labelOf(node, topologyKey) !== undefined);
}

/** By default a node counts although its taints keep the pod away: it is a domain that stays empty. */
function isIncluded(pod: Pod, { node }: NodeInfo, constraint: Constraint): boolean {
  const { nodeAffinityPolicy = 'Honor', nodeTaintsPolicy = 'Ignore' } = constraint;
  if (node === null || (nodeAffinityPolicy === 'Honor' && !isWanted(pod, node))) return false;
  return nodeTaintsPolicy === 'Ignore' || untolerated(pod, node) === undefined;
}

function chooses({ selector }: Constraint, pod: Pod, { metadata }: Pod): boolean {
  return (
    selector !== null &&
    metadata.namespace === pod.metadata.namespace &&
    matches(selector, metadata.labels)
  );
}

/** Pods that end do not count, and an empty selector counts none (common.go, countPodsMatchSelector). */
function countOn({ pods }: NodeInfo, pod: Pod, constraint: Constraint): number {
  if (constraint.selector?.length === 0) return 0;
  let count = 0;
  for (const other of pods)
    if (other.metadata.deletionTimestamp === undefined && chooses(constraint, pod, other))
      count += 1;
  return count;
}

interface Counted {
  readonly snapshot: Snapshot;
  /** Only nodes that have the keys of all these take part. */
  readonly needed: readonly Constraint[];
}

function countsByDomain(
  pod: Pod,
  constraint: Constraint,
  { snapshot, needed }: Counted,
): () => Tally {
  const { nodeSelector, affinity, tolerations } = pod.spec;
  const wishes = [pod.metadata.namespace, nodeSelector, affinity?.nodeAffinity, tolerations];
  return aggregated<Tally>(snapshot, {
    key: JSON.stringify(['spread', constraint, needed.map((one) => one.topologyKey), wishes]),
    empty: () => new Map(),
    count: (counts, node, sign) => {
      if (!hasKeys(node, needed) || !isIncluded(pod, node, constraint)) return;
      tally(
        counts,
        labelOf(node, constraint.topologyKey) ?? '',
        countOn(node, pod, constraint),
        sign,
      );
    },
  });
}

/** Only the node that is asked may differ from the snapshot, so the count of the next emptiest domain is enough. */
function emptiestIn(counts: Tally) {
  let emptiest = { domain: '', count: Number.POSITIVE_INFINITY, next: Number.POSITIVE_INFINITY };
  counts.forEach(({ sum }, domain) => {
    if (sum < emptiest.count) emptiest = { domain, count: sum, next: emptiest.count };
    else if (sum < emptiest.next) emptiest.next = sum;
  });
  return emptiest;
}

function filterOf(pod: Pod, constraints: readonly Constraint[], snapshot: Snapshot) {
  const takesPart = (node: NodeInfo) => hasKeys(node, constraints);
  const counted = constraints.map((constraint) => {
    const counts = countsByDomain(pod, constraint, { snapshot, needed: constraints });
    const self = Number(chooses(constraint, pod, pod));
    const domains = labelsOf(snapshot, constraint.topologyKey);
    return { constraint, counts, domains, emptiest: emptiestIn(counts()), self };
  });
  return (node: NodeInfo, place?: number): Refusal | null => {
    const known = place === undefined ? (snapshot.nodes.get(node.name) ?? node) : node;
    for (const { constraint, counts, domains, emptiest, self } of counted) {
      const { topologyKey, maxSkew, minDomains = 1 } = constraint;
      const domain = place === undefined ? labelOf(node, topologyKey) : domains[place];
      if (domain === undefined)
        return unresolvable(`${UNMATCHED} (missing required label)`, { missing: topologyKey });
      const differs = known !== node && takesPart(node) && isIncluded(pod, node, constraint);
      const more = differs ? countOn(node, pod, constraint) - countOn(known, pod, constraint) : 0;
      const here = (counts().get(domain)?.sum ?? 0) + more;
      const elsewhere = emptiest.domain === domain ? emptiest.next : emptiest.count;
      const least = counts().size < minDomains ? 0 : Math.min(here, elsewhere);
      const count = here + self;
      if (count - least > maxSkew)
        return unschedulable(UNMATCHED, { domain, count, least, maxSkew });
    }
    return null;
  };
}

/** The fewer siblings in a node's domains, the better; a label with many values weighs more (scoring.go). */
function scorerOf(
  pod: Pod,
  constraints: readonly Constraint[],
  feasible: readonly NodeInfo[],
  counted: Counted,
): Scorer {
  const takesPart = (node: NodeInfo) => hasKeys(node, counted.needed);
  const scored = feasible.filter(takesPart);
  const parts = constraints.map((constraint) => {
    const { topologyKey, maxSkew } = constraint;
    const counts = topologyKey === HOSTNAME ? null : countsByDomain(pod, constraint, counted);
    const domains =
      counts === null
        ? scored.length
        : new Set(scored.map((node) => labelOf(node, topologyKey) ?? '')).size;
    // Engines may differ in a logarithm's last bit, which the rounding below takes away.
    const weight = Math.log(domains + 2);
    const countIn = (node: NodeInfo, domain: string) =>
      counts === null ? countOn(node, pod, constraint) : (counts().get(domain)?.sum ?? 0);
    return {
      score: (node: NodeInfo) => {
        const domain = labelOf(node, topologyKey);
        return domain === undefined ? 0 : countIn(node, domain) * weight + (maxSkew - 1);
      },
      operands: (node: NodeInfo) => {
        const domain = labelOf(node, topologyKey);
        return domain === undefined
          ? []
          : [{ topologyKey, domain, count: countIn(node, domain), domains, maxSkew }];
      },
    };
  });
  const isScored = feasible.map(takesPart);
  return {
    score: (_pod, node) =>
      takesPart(node) ? Math.round(parts.reduce((sum, part) => sum + part.score(node), 0)) : 0,
    operands: (_pod, node) => (takesPart(node) ? parts.flatMap((part) => part.operands(node)) : []),
    normalize: (scores) => {
      const valid = scores.filter((_, i) => isScored[i]);
      const { least, most } = extentOf(valid);
      return scores.map((score, i) => {
        if (!isScored[i]) return 0;
        return most === 0 ? BEST : Math.trunc((BEST * (most + least - score)) / most);
      });
    },
  };
}

function hardConstraints(pod: Pod): readonly Constraint[] {
  return ownConstraints(pod).filter((one) => one.whenUnsatisfiable === 'DoNotSchedule');
}

function changesCount(pod: Pod, { before, after }: ClusterEvent): boolean {
  const constraints = hardConstraints(pod);
  // Then a profile's defaults have refused it, whose selector is not known here.
  if (constraints.length === 0) return true;
  const isChosen = (one: Constraint, other: unknown) =>
    other !== null && chooses(one, pod, other as Pod);
  return constraints.some((one) => isChosen(one, before) !== isChosen(one, after));
}

function changesDomains(pod: Pod, { action, before, after }: ClusterEvent): boolean {
  const constraints = hardConstraints(pod);
  // An event of nodes carries nodes.
  const [then, now] = [{ node: before as Node | null }, { node: after as Node | null }];
  if (action !== 'UpdateNodeLabel' || constraints.length === 0)
    return hasKeys(then, constraints) || hasKeys(now, constraints);
  return constraints.some(({ topologyKey: key }) => labelOf(then, key) !== labelOf(now, key));
}

const policy = v.optional(v.picklist(['Honor', 'Ignore']));
/** Without a selector: that is deduced for each pod. */
const constraints = v.pipe(
  v.array(
    v.strictObject({
      maxSkew: integer(1, 2 ** 31 - 1),
      topologyKey: word,
      whenUnsatisfiable: v.picklist(['DoNotSchedule', 'ScheduleAnyway']),
      minDomains: v.optional(integer(1, 2 ** 31 - 1)),
      nodeAffinityPolicy: policy,
      nodeTaintsPolicy: policy,
    }),
  ),
  v.check(
    (all) => isDistinct(all.map((one) => `${one.topologyKey} ${one.whenUnsatisfiable}`)),
    'write each pair of topologyKey and whenUnsatisfiable once',
  ),
);

export const podTopologySpreadDefinition = {
  name: 'PodTopologySpread',
  isDefault: true,
  weight: 2,
  points: [...FILTERS, ...SCORES],
  create: podTopologySpread,
  args: v.pipe(
    argsFor('PodTopologySpread', {
      defaultingType: v.optional(v.picklist(['System', 'List'])),
      defaultConstraints: v.optional(constraints),
    }),
    v.check(
      ({ args }) => args.defaultingType === 'List' || (args.defaultConstraints ?? []).length === 0,
      'write defaultingType: List beside defaultConstraints',
    ),
  ),
} as const satisfies PluginDefinition;

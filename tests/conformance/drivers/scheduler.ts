import {
  feasibleNodesToFind,
  filterFor,
  findFeasibleNodes,
  gateOf,
  runPostFilter,
  scoreNodes,
} from '../../../src/components/scheduler/sim/algorithm';
import { textOf } from '../../../src/components/scheduler/sim/fitError';
import type { PluginFactory } from '../../../src/components/scheduler/sim/framework';
import {
  NO_NODES,
  placePod,
  putNode,
  snapshotOf,
} from '../../../src/components/scheduler/sim/nodeCache';
import { REGISTRY } from '../../../src/components/scheduler/sim/plugins';
import {
  defaultPreemption,
  findCandidates,
  leastHarmful,
  whyNotEligible,
} from '../../../src/components/scheduler/sim/plugins/defaultPreemption';
import { type Enabled, profileOf } from '../../../src/components/scheduler/sim/profile';
import type {
  Attempt,
  Candidate,
  NodeInfo,
  NodeRefusal,
  Snapshot,
} from '../../../src/components/scheduler/types';
import { SortedMap } from '../../../src/kernel/sortedMap';
import { keyOf } from '../../../src/kube/api';
import type { Release } from '../../../src/kube/release';
import type { KubeObject, LabelSelector, Node, Pod } from '../../../src/kube/types';
import { differ } from './differ';
import type { CaseFailure, Driver } from './types';

/** The release whose wording the vectors have. */
const RELEASE: Release = {
  minor: 34,
  patch: 1,
  featureGates: { DynamicResourceAllocation: false },
};

type Status = { readonly code: string; readonly reasons: readonly string[] } | null;

interface Case {
  readonly kind?: 'filter' | 'score' | 'preEnqueue' | 'preemption' | 'eligibility' | 'cycle';
  readonly plugin: string;
  readonly args?: unknown;
  readonly nodes?: readonly Node[];
  readonly pods?: readonly Pod[];
  readonly pod: Pod;
  readonly namespaces?: readonly KubeObject[];
  readonly defaultSelector?: LabelSelector;
  readonly infeasibleNodes?: readonly string[];
  readonly filters?: readonly string[];
  readonly pdbs?: readonly KubeObject[];
  readonly nodeStatuses?: Readonly<Record<string, NodeRefusal['code']>>;
  readonly nominatedNodeStatus?: NodeRefusal['code'];
  readonly recorded?: { readonly by: string };
  readonly percentageOfNodesToScore?: number;
  readonly expect: Readonly<Record<string, unknown>>;
}

/** Each vector is one call of the scheduler's own rules. */
export const schedulerDriver: Driver = Object.assign(
  (testCase: Record<string, unknown>): CaseFailure | null => {
    // The files follow the README's format.
    const given = withOwner(testCase as unknown as Case);
    switch (given.kind) {
      case 'filter':
        return differ('filter', given.expect.filter, filtered(given));
      case 'score':
        return differ('scores', given.expect, scored(given));
      case 'preEnqueue': {
        const gate = gateOf(profileOf(RELEASE), given.pod);
        return differ('preEnqueue', given.expect.preEnqueue, statusOf(gate));
      }
      case 'preemption':
        return preempted(given);
      case 'eligibility':
        return eligible(given);
      case 'cycle':
        return cycled(given);
      default: {
        const { nodes, percentageOfNodesToScore, expect } = testCase;
        const found = feasibleNodesToFind(Number(nodes), Number(percentageOfNodesToScore));
        return differ('nodes to find', expect, found);
      }
    }
  },
  { lacks: (testCase: Record<string, unknown>) => lackOf(testCase as unknown as Case) },
);

const factories = new Map(
  REGISTRY.flatMap(({ name, create }) =>
    create ? [[name, create as PluginFactory] as const] : [],
  ),
);

/** Plugins that do not exist yet and would have something to say; none of the others changes what these decide. */
function lackOf({ kind, plugin, filters = [] }: Case): string {
  if (kind === undefined || kind === 'cycle') return '';
  const missing = [plugin, ...filters].find((name) => !factories.has(name));
  return missing ?? '';
}

const OWNER = {
  apiVersion: 'apps/v1',
  kind: 'ReplicaSet',
  name: 'owner',
  uid: '',
  controller: true,
};

/** A default selector is that of the pod's ReplicaSet. */
function withOwner(given: Case): Case {
  const { pod, defaultSelector } = given;
  if (defaultSelector === undefined) return given;
  return { ...given, pod: { ...pod, metadata: { ...pod.metadata, ownerReferences: [OWNER] } } };
}

function cacheOf(objects: readonly KubeObject[]) {
  return {
    objects: objects.reduce((all, one) => all.with(keyOf(one), one), SortedMap.of<KubeObject>()),
  };
}

function snapshotIn({
  nodes = [],
  pods = [],
  namespaces = [],
  pdbs = [],
  pod,
  defaultSelector,
}: Case): Snapshot {
  const owner = {
    ...OWNER,
    metadata: { ...pod.metadata, name: OWNER.name },
    spec: { selector: defaultSelector },
  };
  const informers = {
    namespaces: cacheOf(namespaces),
    replicasets: cacheOf([owner]),
    poddisruptionbudgets: cacheOf(pdbs),
  };
  const running = pods.filter(
    ({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed',
  );
  const cache = running.reduce(
    (all, pod) => placePod(all, pod, pod.spec.nodeName ?? ''),
    nodes.reduce(putNode, NO_NODES),
  );
  // Nodes stand in the order of the vector, whatever their zones.
  return {
    ...snapshotOf(cache, 0, [], informers),
    order: nodes.map(({ metadata }) => metadata.name),
  };
}

/** The plugin alone. */
function aloneIn({ plugin, args }: Case): readonly [Enabled] {
  const create = factories.get(plugin) as PluginFactory<unknown>; // others are skipped
  return [{ plugin: create(RELEASE, args), weight: 1 }];
}

function statusOf(refusal: Pick<NodeRefusal, 'code' | 'reasons'> | null): Status {
  return refusal === null ? null : { code: refusal.code, reasons: refusal.reasons };
}

function filtered(given: Case): Readonly<Record<string, Status>> {
  const { pod } = given;
  const snapshot = snapshotIn(given);
  const { order, nodes } = snapshot;
  const { refused } = findFeasibleNodes(aloneIn(given), pod, snapshot);
  const filter = filterFor(aloneIn(given), pod, snapshot);
  const verdict = (name: string) => refused ?? filter(nodes.get(name) as NodeInfo); // listed
  return Object.fromEntries(order.map((name) => [name, statusOf(verdict(name))] as const));
}

/** Why a node is out, be it that nobody needed to ask it. */
function refusalOf(
  found: Pick<Attempt, 'refused' | 'refusals' | 'narrowedBy' | 'feasible'>,
  node: string,
): Omit<NodeRefusal, 'node' | 'operands'> | null {
  if (found.feasible.includes(node)) return null;
  const [plugin = ''] = found.narrowedBy;
  const reasons = [`node(s) didn't satisfy plugin(s) [${plugin}]`];
  return (
    found.refused ??
    found.refusals.find((one) => one.node === node) ?? {
      plugin,
      code: 'UnschedulableAndUnresolvable',
      reasons,
    }
  );
}

function scored(given: Case): object {
  const snapshot = snapshotIn(given);
  const feasible = snapshot.order.filter((node) => !given.infeasibleNodes?.includes(node));
  const { scores } = scoreNodes(
    aloneIn(given),
    given.pod,
    { feasible },
    { snapshot, isWatched: true },
  );
  if (scores.every(({ plugins }) => plugins.length === 0)) return { skip: true };
  return { scores: Object.fromEntries(scores.map(({ node, total }) => [node, total])) };
}

function failureIn(given: Case) {
  const { pod, filters = [], nodeStatuses = {} } = given;
  const snapshot = snapshotIn(given);
  const profile = profileOf(RELEASE).filter(({ plugin }) => filters.includes(plugin.name));
  const refusals = snapshot.order.map((node) => ({
    node,
    plugin: '',
    code: nodeStatuses[node] ?? ('Unschedulable' as const),
    reasons: [],
    operands: [],
  }));
  return {
    pod,
    snapshot,
    refusals,
    isBeforeFilter: false,
    filter: filterFor(profile, pod, snapshot),
  };
}

function differInCandidates(expected: unknown, candidates: readonly Candidate[] = []) {
  const sorted = (all: readonly { node: string; victims: readonly string[] }[]) =>
    all
      .map((one) => ({ ...one, victims: one.victims.toSorted() }))
      .sort((a, b) => (a.node < b.node ? -1 : 1));
  const found = candidates.map(({ node, victims, violations }) => ({
    node,
    victims: victims.map(({ metadata }) => metadata.name),
    numPDBViolations: violations,
  }));
  return differ('candidates', sorted(expected as never), sorted(found));
}

function preempted(given: Case): CaseFailure | null {
  const failure = failureIn(given);
  const { candidates } = findCandidates(failure, given.args as never);
  const best = leastHarmful(candidates);
  const { expect } = given;
  if (expect.candidates !== undefined) {
    const failed = differInCandidates(expect.candidates, candidates);
    if (failed !== null) return failed;
  }
  if (
    expect.bestNodeAnyOf !== undefined &&
    !(expect.bestNodeAnyOf as string[]).includes(best?.node ?? '')
  )
    return { message: 'best node', expected: expect.bestNodeAnyOf, actual: best?.node };
  if (expect.message !== undefined) {
    const said = defaultPreemption(RELEASE, given.args as never).postFilter?.(failure);
    const failed = differ(
      'message',
      expect.message,
      said && 'reason' in said && textOf(said.reason),
    );
    if (failed !== null) return failed;
  }
  if (expect.nominatedNode !== undefined)
    return differ('nominated node', expect.nominatedNode, best?.node ?? null);
  return null;
}

function eligible(given: Case): CaseFailure | null {
  const { nominatedNodeStatus: code, pod, expect } = given;
  const node = pod.status?.nominatedNodeName ?? '';
  const refusals =
    code === undefined ? [] : [{ node, plugin: '', code, reasons: [], operands: [] }];
  const cache = (given.pods ?? []).reduce(
    (all, one) => placePod(all, one, one.spec.nodeName ?? ''),
    NO_NODES,
  );
  const failure = { ...failureIn(given), snapshot: snapshotOf(cache, 0), refusals };
  return differ('eligible', expect.eligible, whyNotEligible(failure) === null);
}

/** A whole cycle of the default profile. What an older release has recorded counts where it says something. */
function cycled(given: Case): CaseFailure | null {
  const { pod, expect, recorded } = given;
  const profile = profileOf(RELEASE);
  const snapshot = snapshotIn(given);
  const found = findFeasibleNodes(profile, pod, snapshot);
  const isFound = found.feasible.length > 0;
  const several = found.feasible.length > 1 ? found.feasible : [];
  const { scores, tied } = scoreNodes(
    profile,
    pod,
    { feasible: several },
    { snapshot, isWatched: true },
  );
  const { wording, preemption } = isFound
    ? { wording: undefined, preemption: null }
    : runPostFilter(profile, pod, snapshot, found);
  const perPlugin: Record<string, Record<string, number>> = {};
  for (const { node, plugins } of scores)
    for (const { plugin, score } of plugins)
      perPlugin[plugin] = { ...perPlugin[plugin], [node]: score };
  const actual: Readonly<Record<string, unknown>> = {
    filter: Object.fromEntries(
      snapshot.order.map((node) => {
        const refusal = refusalOf(found, node);
        return [node, refusal === null ? null : { plugin: refusal.plugin, ...statusOf(refusal) }];
      }),
    ),
    feasible: snapshot.order.filter((node) => found.feasible.includes(node)),
    message: wording && textOf(wording),
    pluginScores: perPlugin,
    totals: Object.fromEntries(scores.map(({ node, total }) => [node, total])),
    selectedAnyOf: scores.length > 0 ? inOrder(tied) : found.feasible,
  };
  function inOrder(names: readonly string[]): readonly string[] {
    return snapshot.order.filter((node) => names.includes(node));
  }
  const isOlder = recorded?.by.includes('1.20') ?? false;
  for (const [field, expected] of Object.entries(expect)) {
    if (field === 'preemption') {
      const { nominatedAnyOf, candidates } = expected as {
        nominatedAnyOf: string[];
        candidates: unknown;
      };
      const failed = differInCandidates(candidates, preemption?.candidates);
      if (failed !== null) return failed;
      if (!nominatedAnyOf.includes(preemption?.node ?? ''))
        return { message: field, expected: nominatedAnyOf, actual: preemption?.node };
      continue;
    }
    const own = actual[field];
    const isPartial = isOlder && (field === 'filter' || field === 'pluginScores');
    const failed = differ(
      field,
      expected,
      isPartial ? listedIn(expected as object, own as object) : own,
    );
    if (failed !== null) return failed;
  }
  return null;
}

function listedIn(expected: object, own: object): object {
  return Object.fromEntries(Object.entries(own).filter(([key]) => key in expected));
}

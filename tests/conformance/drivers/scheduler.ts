/** Conformance driver for the scheduler's plugins, preemption and scheduling cycle. */

import { OrderedMap } from '../../../src/sim/base/kernel/orderedMap';
import { SortedMap } from '../../../src/sim/base/kernel/sortedMap';
import {
  createNodeFilter,
  findFeasibleNodes,
  numFeasibleNodesToFind,
  runPostFilter,
  runPreEnqueuePlugins,
  scoreNodes,
} from '../../../src/sim/control-plane/scheduler/framework/algorithm';
import { joinMessageParts } from '../../../src/sim/control-plane/scheduler/framework/fitError';
import type { PluginFactory } from '../../../src/sim/control-plane/scheduler/framework/framework';
import {
  createSnapshot,
  EMPTY_NODE_CACHE,
  placePod,
  putNode,
} from '../../../src/sim/control-plane/scheduler/framework/nodeCache';
import {
  buildProfile,
  type EnabledPlugin,
} from '../../../src/sim/control-plane/scheduler/framework/profile';
import { PLUGINS } from '../../../src/sim/control-plane/scheduler/plugins';
import {
  defaultPreemption,
  findCandidates,
  getIneligibilityReason,
  pickOneNodeForPreemption,
} from '../../../src/sim/control-plane/scheduler/plugins/defaultPreemption';
import type {
  NodeInfo,
  NodeRefusal,
  PreemptionCandidate,
  SchedulingAttempt,
  Snapshot,
} from '../../../src/sim/control-plane/scheduler/types';
import { getObjectKey } from '../../../src/sim/kube/api/api';
import type { Release } from '../../../src/sim/kube/api/release';
import type { KubeObject, LabelSelector, Node, Pod } from '../../../src/sim/kube/api/types';
import { compareLoosely } from './compare';
import type { CaseFailure, Driver } from './types';

/** The Kubernetes release whose messages the vectors contain. */
const RELEASE: Release = {
  minor: 34,
  patch: 1,
  featureGates: { DynamicResourceAllocation: false },
};

type Status = { readonly code: string; readonly reasons: readonly string[] } | null;

interface SchedulerCase {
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

/** Runs each vector as one direct call into the scheduler's algorithm. */
export const schedulerDriver: Driver = Object.assign(
  (testCase: Record<string, unknown>): CaseFailure | null => {
    // The files follow the README's format.
    const vector = withOwner(testCase as unknown as SchedulerCase);
    switch (vector.kind) {
      case 'filter':
        return compareLoosely('filter', vector.expect.filter, runFilterCase(vector));
      case 'score':
        return compareLoosely('scores', { skip: false, ...vector.expect }, runScoreCase(vector));
      case 'preEnqueue': {
        const gate = runPreEnqueuePlugins(buildProfile(RELEASE), vector.pod);
        return compareLoosely('preEnqueue', vector.expect.preEnqueue, toStatus(gate));
      }
      case 'preemption':
        return checkPreemptionCase(vector);
      case 'eligibility':
        return checkEligibilityCase(vector);
      case 'cycle':
        return checkCycleCase(vector);
      default: {
        const { nodes, percentageOfNodesToScore, expect } = testCase;
        const found = numFeasibleNodesToFind(Number(nodes), Number(percentageOfNodesToScore));
        return compareLoosely('nodes to find', expect, found);
      }
    }
  },
  {
    lacks: (testCase: Record<string, unknown>) =>
      findMissingPlugin(testCase as unknown as SchedulerCase),
  },
);

const factories = new Map(
  PLUGINS.flatMap(({ name, create }) => (create ? [[name, create as PluginFactory] as const] : [])),
);

/**
 * Returns the first plugin that the case names and that is not implemented, or ''. Other plugins do
 * not affect the result.
 */
function findMissingPlugin({ kind, plugin, filters = [] }: SchedulerCase): string {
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

/** Gives the pod a ReplicaSet owner, which is where the scheduler gets a default selector from. */
function withOwner(vector: SchedulerCase): SchedulerCase {
  const { pod, defaultSelector } = vector;
  if (defaultSelector === undefined) return vector;
  return { ...vector, pod: { ...pod, metadata: { ...pod.metadata, ownerReferences: [OWNER] } } };
}

function createCache(objects: readonly KubeObject[]) {
  return {
    objects: objects.reduce(
      (all, item) => all.with(getObjectKey(item), item),
      SortedMap.of<KubeObject>(),
    ),
  };
}

function buildSnapshot({
  nodes = [],
  pods = [],
  namespaces = [],
  pdbs = [],
  pod,
  defaultSelector,
}: SchedulerCase): Snapshot {
  const owner = {
    ...OWNER,
    metadata: { ...pod.metadata, name: OWNER.name },
    spec: { selector: defaultSelector },
  };
  const informers = {
    namespaces: createCache(namespaces),
    replicasets: createCache([owner]),
    poddisruptionbudgets: createCache(pdbs),
  };
  // The scheduler's informer does not list pods that have ended.
  const running = pods.filter(
    ({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed',
  );
  const cache = running.reduce(
    (all, pod) => placePod(all, pod, pod.spec.nodeName ?? ''),
    nodes.reduce(putNode, EMPTY_NODE_CACHE),
  );
  // Keep the vector's node order, regardless of zones.
  return {
    ...createSnapshot(cache, 0, [], OrderedMap.of(Object.entries(informers))),
    order: nodes.map(({ metadata }) => metadata.name),
  };
}

/** Builds a profile with only the case's plugin. */
function createSinglePluginProfile({ plugin, args }: SchedulerCase): readonly [EnabledPlugin] {
  const create = factories.get(plugin) as PluginFactory<unknown>; // Cases for unknown plugins are skipped.
  return [{ plugin: create(RELEASE, args), weight: 1 }];
}

function toStatus(refusal: Pick<NodeRefusal, 'code' | 'reasons'> | null): Status {
  return refusal === null ? null : { code: refusal.code, reasons: refusal.reasons };
}

function runFilterCase(vector: SchedulerCase): Readonly<Record<string, Status>> {
  const { pod } = vector;
  const snapshot = buildSnapshot(vector);
  const { order, nodes } = snapshot;
  const { refused } = findFeasibleNodes(createSinglePluginProfile(vector), pod, snapshot);
  const filter = createNodeFilter(createSinglePluginProfile(vector), pod, snapshot);
  const verdict = (name: string) => refused ?? filter(nodes.get(name) as NodeInfo); // Every name in `order` is in `nodes`.
  return Object.fromEntries(order.map((name) => [name, toStatus(verdict(name))] as const));
}

/** Returns why a node is infeasible, even if PreFilter excluded it before any Filter ran. */
function findRefusal(
  found: Pick<SchedulingAttempt, 'refused' | 'refusals' | 'narrowedBy' | 'feasible'>,
  node: string,
): Omit<NodeRefusal, 'node' | 'operands'> | null {
  if (found.feasible.includes(node)) return null;
  const [plugin = ''] = found.narrowedBy;
  const reasons = [`node(s) didn't satisfy plugin(s) [${plugin}]`];
  return (
    found.refused ??
    found.refusals.find((item) => item.node === node) ?? {
      plugin,
      code: 'UnschedulableAndUnresolvable',
      reasons,
    }
  );
}

function runScoreCase(vector: SchedulerCase): object {
  const snapshot = buildSnapshot(vector);
  const feasible = snapshot.order.filter((node) => !vector.infeasibleNodes?.includes(node));
  const { scores, error } = scoreNodes(
    createSinglePluginProfile(vector),
    vector.pod,
    { feasible },
    { snapshot, isDetailed: true },
  );
  if (error !== undefined) return { error };
  if (scores.every(({ plugins }) => plugins.length === 0)) return { skip: true };
  return {
    skip: false,
    scores: Object.fromEntries(scores.map(({ node, total }) => [node, total])),
  };
}

function buildPostFilterInput(vector: SchedulerCase) {
  const { pod, filters = [], nodeStatuses = {} } = vector;
  const snapshot = buildSnapshot(vector);
  const profile = buildProfile(RELEASE).filter(({ plugin }) => filters.includes(plugin.name));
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
    filter: createNodeFilter(profile, pod, snapshot),
  };
}

function compareCandidates(expected: unknown, candidates: readonly PreemptionCandidate[] = []) {
  const sorted = (all: readonly { node: string; victims: readonly string[] }[]) =>
    all
      .map((item) => ({ ...item, victims: item.victims.toSorted() }))
      .sort((a, b) => (a.node < b.node ? -1 : 1));
  const found = candidates.map(({ node, victims, violations }) => ({
    node,
    victims: victims.map(({ metadata }) => metadata.name),
    numPDBViolations: violations,
  }));
  return compareLoosely('candidates', sorted(expected as never), sorted(found));
}

function checkPreemptionCase(vector: SchedulerCase): CaseFailure | null {
  const failure = buildPostFilterInput(vector);
  const { candidates } = findCandidates(failure, vector.args as never);
  const best = pickOneNodeForPreemption(candidates);
  const { expect } = vector;
  if (expect.candidates !== undefined) {
    const failed = compareCandidates(expect.candidates, candidates);
    if (failed !== null) return failed;
  }
  const bestNodes = expect.bestNodeAnyOf as string[] | undefined;
  // An empty list means that no node is chosen.
  if (bestNodes && !(best ? bestNodes.includes(best.node) : bestNodes.length === 0))
    return { message: 'best node', expected: expect.bestNodeAnyOf, actual: best?.node };
  if (expect.message !== undefined) {
    const result = defaultPreemption(RELEASE, vector.args as never).postFilter?.(failure);
    const failed = compareLoosely(
      'message',
      expect.message,
      result && 'reason' in result && joinMessageParts(result.reason),
    );
    if (failed !== null) return failed;
  }
  if (expect.nominatedNode !== undefined)
    return compareLoosely('nominated node', expect.nominatedNode || null, best?.node ?? null);
  return null;
}

function checkEligibilityCase(vector: SchedulerCase): CaseFailure | null {
  const { nominatedNodeStatus: code, pod, expect } = vector;
  const node = pod.status?.nominatedNodeName ?? '';
  const refusals =
    code === undefined ? [] : [{ node, plugin: '', code, reasons: [], operands: [] }];
  const cache = (vector.pods ?? []).reduce(
    (all, item) => placePod(all, item, item.spec.nodeName ?? ''),
    EMPTY_NODE_CACHE,
  );
  const failure = { ...buildPostFilterInput(vector), snapshot: createSnapshot(cache, 0), refusals };
  return compareLoosely('eligible', expect.eligible, getIneligibilityReason(failure) === null);
}

/**
 * Checks a whole cycle of the default profile. For a recording of an older release, only the
 * recorded keys are compared.
 */
function checkCycleCase(vector: SchedulerCase): CaseFailure | null {
  const { pod, expect, recorded } = vector;
  const profile = buildProfile(RELEASE);
  const snapshot = buildSnapshot(vector);
  const found = findFeasibleNodes(profile, pod, snapshot);
  const isFound = found.feasible.length > 0;
  const several = found.feasible.length > 1 ? found.feasible : [];
  const { scores, tied } = scoreNodes(
    profile,
    pod,
    { feasible: several },
    { snapshot, isDetailed: true },
  );
  const { messageParts, preemption } = isFound
    ? { messageParts: undefined, preemption: null }
    : runPostFilter(profile, pod, snapshot, found);
  const perPlugin: PluginScores = {};
  for (const { node, plugins } of scores)
    for (const { plugin, score } of plugins)
      perPlugin[plugin] = { ...perPlugin[plugin], [node]: score };
  const actual: Readonly<Record<string, unknown>> = {
    filter: Object.fromEntries(
      snapshot.order.map((node) => {
        const refusal = findRefusal(found, node);
        return [node, refusal === null ? null : { plugin: refusal.plugin, ...toStatus(refusal) }];
      }),
    ),
    feasible: snapshot.order.filter((node) => found.feasible.includes(node)),
    message: messageParts && joinMessageParts(messageParts),
    pluginScores: omitIdleAffinity(perPlugin),
    totals: Object.fromEntries(scores.map(({ node, total }) => [node, total])),
    selectedAnyOf: scores.length > 0 ? inOrder(tied) : found.feasible,
  };
  function inOrder(names: readonly string[]): readonly string[] {
    return snapshot.order.filter((node) => names.includes(node));
  }
  const isOlder = recorded !== undefined && !recorded.by.includes(`1.${RELEASE.minor}`);
  for (const [field, expected] of Object.entries(expect)) {
    if (field === 'preemption') {
      const { nominatedAnyOf, candidates } = expected as {
        nominatedAnyOf?: string[];
        candidates?: unknown;
      };
      const failed =
        candidates === undefined ? null : compareCandidates(candidates, preemption?.candidates);
      if (failed !== null) return failed;
      if (nominatedAnyOf?.includes(preemption?.node ?? '') === false)
        return { message: field, expected: nominatedAnyOf, actual: preemption?.node };
      continue;
    }
    const own = actual[field];
    const isPartial = isOlder && (field === 'filter' || field === 'pluginScores');
    const failed = compareLoosely(
      field,
      field === 'pluginScores' ? omitIdleAffinity(expected as PluginScores) : expected,
      isPartial ? pickExpectedKeys(expected as object, own as object) : own,
    );
    if (failed !== null) return failed;
  }
  return null;
}

type PluginScores = Record<string, Record<string, number>>;

/** The vectors leave InterPodAffinity out where it gives every node 0, as if it had skipped. */
function omitIdleAffinity(scores: PluginScores): PluginScores {
  const { InterPodAffinity: affinity = {}, ...others } = scores;
  return Object.values(affinity).every((score) => score === 0) ? others : scores;
}

function pickExpectedKeys(expected: object, own: object): object {
  return Object.fromEntries(Object.entries(own).filter(([key]) => key in expected));
}

/** Compares the pods of each workload, and the progress of each Job. */

import { groups } from 'd3-array';
import { SECOND } from '../../../sim/base/kernel/time';
import type { PodState, WorkloadState, WorkloadStates } from '../../facts/states/workloads';
import { describeObstacle } from '../../wording/describeCauses';
import { nameNodes } from '../../wording/nameNodes';
import type { Sentence } from '../../wording/sentences';
import { shorten } from '../shorten';
import { buildSentence } from '../texts';
import type { HighlightGroups } from '../types';
import type { Aspect, Aspects, Contrast, Description } from './aspect';
import { OBJECT_PICTURES } from './objects';

const POD_PICTURES = [
  ...['placement', 'bins', 'scheduler', 'attempts', 'zones', 'heartbeats'],
  ...['cluster', 'replicas', 'rollout', 'workload', 'owners', 'loops', 'objects', 'jobs'],
  ...['queue', 'reconcile', 'controllers', 'disks', 'charts', 'kubelet', 'namespace'],
];
const MAX_NAMED_NODES = 3;

function listPods(state: WorkloadState | null, ...phases: PodState['phase'][]): PodState[] {
  return state?.pods.filter(({ phase }) => phases.includes(phase)) ?? [];
}

/** Lists the pods that have not ended, and are not being deleted. */
function listLive(state: WorkloadState | null): PodState[] {
  return listPods(state, 'ready', 'unready', 'down');
}

function countReady(state: WorkloadState): number {
  return listPods(state, 'ready').length;
}

function listNodes(pods: readonly PodState[]): string[] {
  return pods.flatMap(({ node }) => node || []).sort();
}

function highlightPods(pods: readonly PodState[], { ownerIds }: WorkloadState): HighlightGroups {
  const [ids, nodes] = [pods.map(({ id }) => id), [...new Set(listNodes(pods))]];
  return [
    ids,
    ids.map((id) => `stored-${id}`),
    ownerIds,
    nodes.flatMap((name) => [`node/${name}`, `kubelet/${name}`]),
  ];
}

function describePods(
  key: 'noNodeTakes' | 'unscheduled' | 'podsNotReady' | 'failed' | 'completed' | 'terminating',
  pods: readonly PodState[],
  state: WorkloadState,
): Description {
  const [{ name, isSingle }, count] = [state, pods.length];
  const named = buildSentence(isSingle ? 'pod' : 'podsOf', { name, count });
  // "No node takes 3 pods" would sound like a limit for each node.
  const isCounted = key === 'noNodeTakes' && !isSingle;
  return {
    clause: buildSentence(isCounted ? 'fitNoNode' : key, { pods: named, count }),
    highlights: highlightPods(pods, state),
  };
}

/** Groups the pods by the kind of their fault. Those that wait for a node are one more group. */
function listProblems(state: WorkloadState | null): (readonly [string, PodState[]])[] {
  const pods = listPods(state, 'unready', 'failed').filter(({ fault, node }) => fault || !node);
  return groups(pods, ({ fault }) => fault?.kind ?? 'unscheduled').sort();
}

/** Returns the pods that have this kind of problem, or without a kind, the first. */
function findProblem(state: WorkloadState | null, kind?: string): PodState[] {
  return listProblems(state).find(([each]) => each === (kind ?? each))?.[1] ?? [];
}

function describeProblem(state: WorkloadState | null, kind?: string): Description | null {
  const pods = findProblem(state, kind);
  if (state === null || pods[0] === undefined) return null;
  const { fault, node, phase } = pods[0];
  if (fault?.kind === 'unschedulable') return describePods('noNodeTakes', pods, state);
  const key = phase === 'failed' ? 'failed' : node ? 'podsNotReady' : 'unscheduled';
  return { ...describePods(key, pods, state), cause: fault ? describeObstacle(fault) : undefined };
}

function describeReadiness(state: WorkloadState): Pick<Description, 'clause' | 'cause'> {
  const [{ name, isSingle }, count] = [state, countReady(state)];
  if (!isSingle)
    return { clause: buildSentence(count > 0 ? 'readyPods' : 'noReadyPods', { name, count }) };
  if (count > 0) return { clause: buildSentence('runsOn', { name, nodes: listNodes(state.pods) }) };
  const [node] = listNodes(listPods(state, 'down'));
  return {
    clause: describeShortage(state),
    cause: node ? describeObstacle({ kind: 'nodeLost', name: node, state: 'off' }) : undefined,
  };
}

function describeShortage({ name, isSingle }: WorkloadState): Sentence {
  return buildSentence(isSingle ? 'notReady' : 'lacksReadyPods', { name });
}

/** Describes a workload's general state, for a run in which there is nothing more specific to say. */
function describeWorkload(
  state: WorkloadState | null,
  { subject: { name, isSingle, ownerIds } }: Contrast<WorkloadState>,
): Description {
  if (state === null || state.pods.length === 0) {
    const clause = buildSentence(isSingle ? 'noSuchPod' : 'noPods', { name });
    return { clause, highlights: [ownerIds] };
  }
  const [live, ready, done] = [
    listLive(state),
    listPods(state, 'ready'),
    listPods(state, 'succeeded'),
  ];
  if (live.length === 0 && done.length > 0) return describePods('completed', done, state);
  if (live.length === 0)
    return describeProblem(state) ?? describePods('terminating', state.pods, state);
  const highlights = highlightPods(ready.length > 0 ? ready : live, state);
  return (isSingle && describeProblem(state)) || { ...describeReadiness(state), highlights };
}

const PODS = { kind: 'pods', pictures: POD_PICTURES, tolerance: 5 * SECOND } as const;

function countProblem(kind?: string): Pick<Aspect<WorkloadState>, 'getValue' | 'describe'> {
  return {
    getValue: (state) => String(findProblem(state, kind).length || ''),
    describe: (state, contrast) =>
      describeProblem(state, kind) ?? describeProblem(state) ?? describeWorkload(state, contrast),
  };
}

/** Each kind is compared by itself, because a problem does not end when another begins. */
const problem: Aspect<WorkloadState> = {
  ...PODS,
  importance: 82,
  transientImportance: 58,
  isCount: true,
  ...countProblem(),
  split(states) {
    const kinds = new Set(states.flatMap(listProblems).map(([kind]) => kind));
    return [...kinds].sort().map((kind) => ({ ...this, ...countProblem(kind) }));
  },
};

const readiness: Aspect<WorkloadState> = {
  ...PODS,
  importance: 78,
  transientImportance: 60,
  actions: ['delete'],
  doubledTolerance: SECOND,
  getValue: (state) => String(countReady(state) || ''),
  isFailure: (state) => countReady(state) < state.wanted,
  getLevel: countReady,
  describe(state, contrast) {
    if (state === null) return describeWorkload(state, contrast);
    const isOver = state.wanted === 0 && (state.isSingle || state.pods.length === 0);
    const unready = listPods(state, 'unready', 'down');
    const shown = unready.length > 0 ? unready : listExtraPods(state, contrast.other);
    return {
      ...(isOver ? describeWorkload(state, contrast) : describeReadiness(state)),
      highlights: highlightPods(shown, state),
    };
  },
  describeAnyFailure: describeShortage,
};

const hasNoReadyPod = (state: WorkloadState): boolean =>
  !state.isSingle && state.wanted > 0 && countReady(state) === 0;

/** However brief, an app without any ready pod matters more than the image that it gets. */
const downtime: Aspect<WorkloadState> = {
  ...PODS,
  importance: 77,
  transientImportance: 77,
  needsBoth: true,
  getValue: (state) => String(hasNoReadyPod(state)),
  isFailure: hasNoReadyPod,
  describe: readiness.describe,
};

/**
 * Returns the ready pods that have no counterpart on the same node in the other run. If there are
 * none, returns all live pods.
 */
function listExtraPods(state: WorkloadState, other: WorkloadState | null): readonly PodState[] {
  const inOtherRun = listPods(other, 'ready');
  const isShared = (pod: PodState): boolean => inOtherRun.some(({ id }) => id === pod.id);
  const extra = groups(listPods(state, 'ready'), ({ node }) => node).flatMap(([node, pods]) =>
    pods
      .sort((a, b) => Number(isShared(b)) - Number(isShared(a)))
      .slice(inOtherRun.filter((pod) => pod.node === node).length),
  );
  return extra.length > 0 ? extra : listLive(state);
}

function listImages(state: WorkloadState): string[] {
  return [...new Set(listPods(state, 'ready').flatMap(({ images }) => images))].sort();
}

const version: Aspect<WorkloadState> = {
  ...PODS,
  kind: 'version',
  importance: 76,
  transientImportance: 50,
  pictures: ['cluster', 'rollout', 'workload', 'replicas', 'owners', 'loops', 'objects'],
  needsBoth: true,
  getValue: (state) => listImages(state).join(),
  describe(_, { subject }) {
    const images = listImages(subject).map((image) => shorten(image.split('/').at(-1) ?? ''));
    return {
      clause: buildSentence('runsImages', { name: subject.name, images }),
      highlights: highlightPods(listPods(subject, 'ready'), subject),
    };
  },
};

function describePlacement(_: unknown, { subject, other }: Contrast<WorkloadState>): Description {
  const [{ name, ownerIds }, live] = [subject, listLive(subject)];
  const [nodes, inOtherRun] = [listNodes(live), listNodes(listLive(other))];
  const [used, otherUsed] = [[...new Set(nodes)], [...new Set(inOtherRun)]];
  const countOn = (node: string, among: readonly string[]): number =>
    among.filter((each) => each === node).length;
  const uneven = [...new Set([...used, ...otherUsed])]
    .sort()
    .filter((node) => countOn(node, nodes) !== countOn(node, inOtherRun));
  const isEmptyInOne = (node: string): boolean => !used.includes(node) || !otherUsed.includes(node);
  const node = uneven.find(isEmptyInOne) ?? uneven[0];
  const isListed =
    node === undefined ||
    (isEmptyInOne(node) && Math.max(used.length, otherUsed.length) < MAX_NAMED_NODES);
  if (isListed) {
    const key = countReady(subject) === nodes.length ? 'runsOn' : 'placedOn';
    const clause = buildSentence(key, { name, nodes: nameNodes(used) });
    return { clause, highlights: highlightPods(listExtraPods(subject, other), subject) };
  }
  const ids = live.filter((pod) => pod.node === node).map(({ id }) => id);
  const count = ids.length;
  return {
    clause: buildSentence(count > 0 ? 'podsOnNode' : 'noPodOnNode', { name, node, count }),
    highlights: [ids, [`node/${node}`], ownerIds],
  };
}

const placement: Aspect<WorkloadState> = {
  ...PODS,
  kind: 'placement',
  importance: 66,
  needsBoth: true,
  getValue: (state) => listNodes(listLive(state)).join(),
  describe: describePlacement,
};

/** Detects what other aspects miss: a pod that exists in only one run, and is never ready. */
const presence: Aspect<WorkloadState> = {
  ...PODS,
  importance: 56,
  getValue(state) {
    if (state.pods.length === 0) return '';
    return listLive(state).length > 0 ? 'live' : String(listPods(state, 'succeeded').length);
  },
  describe: describeWorkload,
};

function listRestarted({ pods }: WorkloadState, first: WorkloadState | null): PodState[] {
  return pods.filter(
    ({ uid, restarts }) => restarts > (first?.pods.find((pod) => pod.uid === uid)?.restarts ?? 0),
  );
}

const restarts: Aspect<WorkloadState> = {
  ...PODS,
  importance: 62,
  pictures: ['cluster', 'kubelet', 'replicas', 'charts', 'placement'],
  needsBoth: true,
  getValue: (state, first) => String(listRestarted(state, first).length > 0),
  describe(_, { subject, first }) {
    const pods = listRestarted(subject, first);
    return {
      clause: buildSentence(pods.length > 0 ? 'restarts' : 'noRestarts', { name: subject.name }),
      highlights: highlightPods(pods.length > 0 ? pods : listLive(subject), subject),
    };
  },
};

function lacksPods(state: WorkloadState): boolean {
  return listLive(state).length < state.wanted;
}

/** The controllers' speed shows only across all workloads. */
const creation: Aspect<WorkloadState> = {
  ...PODS,
  importance: 39,
  transientImportance: 39,
  pictures: ['queue', 'reconcile', 'controllers'],
  doubledTolerance: SECOND / 2,
  isMerged: true,
  getValue: (state) => (lacksPods(state) ? 'short' : ''),
  isFailure: lacksPods,
  describe: (state) => ({
    clause: buildSentence(state ? 'podsMissing' : 'noPodMissing'),
    highlights: [state?.ownerIds ?? [], ['queue']],
  }),
};

const replicaSets: Aspect<WorkloadState> = {
  ...PODS,
  kind: 'object',
  importance: 34,
  pictures: [...OBJECT_PICTURES, 'rollout', 'replicas', 'workload'],
  getValue: ({ replicaSetIds }) => String(replicaSetIds.length || ''),
  describe(state, { subject: { name }, other }) {
    const ids = state?.replicaSetIds ?? [];
    return {
      clause: buildSentence('replicaSets', { name, count: ids.length }),
      highlights: [ids.filter((id) => !other?.replicaSetIds.includes(id)), ids],
    };
  },
};

const JOB_KEYS = {
  running: 'jobRuns',
  idle: 'jobRuns',
  complete: 'jobCompletes',
  failed: 'jobFails',
} as const;

const job: Aspect<WorkloadStates['job']> = {
  ...PODS,
  importance: 84,
  transientImportance: 59,
  needsBoth: true,
  getValue: ({ progress }) => JOB_KEYS[progress],
  describe: (_, { subject: { name, id, progress } }) => ({
    clause: buildSentence(JOB_KEYS[progress], { name }),
    highlights: [[id]],
  }),
};

export const POD_ASPECTS: Aspects<keyof WorkloadStates> = {
  job: [job],
  // It is chosen only in place of several of its pods; see `rankDifferences`.
  statefulSet: [problem, readiness, version].map((it) => ({
    ...it,
    importance: 1,
    transientImportance: 1,
    pictures: [],
    actions: [],
  })),
  workload: [
    problem,
    readiness,
    downtime,
    version,
    placement,
    presence,
    restarts,
    creation,
    replicaSets,
  ],
};

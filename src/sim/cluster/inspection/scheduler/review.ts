import { OrderedMap } from '../../../base/kernel/orderedMap';
import { SortedMap } from '../../../base/kernel/sortedMap';
import {
  createNodeFilter,
  findFeasibleNodes,
  type Profile,
  runPostFilter,
  runPreEnqueuePlugins,
  runPreFilterPlugins,
  scoreNodes,
} from '../../../control-plane/scheduler/framework/algorithm';
import {
  buildNodeCache,
  createSnapshot,
  LISTER_RESOURCES,
} from '../../../control-plane/scheduler/framework/nodeCache';
import { getProfileForPod } from '../../../control-plane/scheduler/framework/profile';
import { getSchedulerName } from '../../../control-plane/scheduler/schedulerConfig';
import type {
  NodeInfo,
  NodeReview,
  SchedulerState,
  SchedulingReview,
  Snapshot,
} from '../../../control-plane/scheduler/types';
import { getObjectKey } from '../../../kube/api/api';
import { getPodRequests } from '../../../kube/api/helpers/podRequests';
import type { KubeObject, Node, Pod } from '../../../kube/api/types';
import { isUnusedOnSpare } from '../../../kube/config/topology';
import type { ClusterWorld, RunHistory } from '../../../kube/contract/contract';

/**
 * Repeats a search for display, using the scheduler's own functions. The scheduler stops at a
 * node's first rejection and once it has enough nodes; this runs every filter on every node. `node`
 * stays empty if the choice would be random.
 */
export function reviewScheduling(profile: Profile, pod: Pod, snapshot: Snapshot): SchedulingReview {
  const filtered = findFeasibleNodes(profile, pod, snapshot);
  const { feasible, refused: preFilterRefusal } = filtered;
  const { scores, tied, ...failure } =
    feasible.length > 1
      ? scoreNodes(profile, pod, filtered, { snapshot, isDetailed: true })
      : { scores: [], tied: feasible };
  const postFilter = feasible.length === 0 ? runPostFilter(profile, pod, snapshot, filtered) : null;
  const filters = profile
    .filter(({ plugin }) => plugin.preFilter !== undefined || plugin.filter !== undefined)
    .map((enabled) => {
      const preFilterResult = runPreFilterPlugins([enabled], pod, snapshot);
      const isSkipped = preFilterResult.filters.length === 0 && preFilterResult.refused === null;
      return {
        plugin: enabled.plugin.name,
        isSkipped,
        preFilterResult,
        runFilter: createNodeFilter([enabled], pod, snapshot),
      };
    });
  const evaluated = new Set([...feasible, ...filtered.refusals.map(({ node }) => node)]);
  const scoresByNode = new Map(scores.map((score) => [score.node, score]));
  const nodes = snapshot.order.map((name): NodeReview => {
    const info = snapshot.nodes.get(name) as NodeInfo; // the order contains only known nodes
    return {
      name,
      labels: info.node?.metadata.labels ?? {},
      allocatable: info.allocatable,
      requested: info.requested,
      wasAsked: evaluated.has(name),
      refusals: filters.flatMap(
        ({ preFilterResult, runFilter }) => preFilterResult.refused ?? runFilter(info) ?? [],
      ),
      score: scoresByNode.get(name) ?? null,
    };
  });
  return {
    pod,
    schedulerName: getSchedulerName(profile),
    requests: getPodRequests(pod).requests,
    gate: runPreEnqueuePlugins(profile, pod),
    refused: preFilterRefusal,
    narrowedBy: filtered.narrowedBy,
    filters: filters.map(({ plugin, isSkipped }) => ({ plugin, isSkipped })),
    nodes,
    ...failure,
    tied,
    node: tied.length === 1 ? (tied[0] ?? '') : '',
    preemption: postFilter?.preemption ?? null,
    messageParts: postFilter?.messageParts ?? [],
  };
}

/**
 * Builds the snapshot of a scheduler that has just listed these objects. Kinds that it does not
 * watch are ignored.
 */
export function buildSnapshotFromObjects(objects: readonly KubeObject[]): Snapshot {
  const listKind = <O extends KubeObject>(kind: string) =>
    objects.filter((object): object is O => object.kind === kind);
  const placed = [];
  const nominated = [];
  for (const pod of listKind<Pod>('Pod')) {
    const { phase, nominatedNodeName } = pod.status ?? {};
    if (phase === 'Succeeded' || phase === 'Failed') continue;
    if (pod.spec.nodeName) placed.push(pod);
    else if (nominatedNodeName) nominated.push({ pod, node: nominatedNodeName });
  }
  const informers = Object.entries(LISTER_RESOURCES).map(
    ([resource, { kind }]) =>
      [
        resource,
        { objects: SortedMap.of(listKind(kind).map((object) => [getObjectKey(object), object])) },
      ] as const,
  );
  const cache = buildNodeCache(listKind<Node>('Node'), placed);
  return createSnapshot(cache, 0, nominated, OrderedMap.of(informers));
}

export function getSchedulerStates({ entities }: ClusterWorld): SchedulerState[] {
  const states: SchedulerState[] = [];
  for (const [id, { state }] of entities)
    if (id.startsWith('scheduler/') && !isUnusedOnSpare(state))
      states.push(state as SchedulerState); // only schedulers have this ID prefix
  return states;
}

/** Returns the scheduler whose search ends in `event`, in its state just before that event. */
export function getSchedulerBeforeEvent(
  history: RunHistory,
  event: number,
): SchedulerState | undefined {
  const to = history.event(event)?.to;
  return getSchedulerStates(history.worldAt(event)).find(({ name }) => to === `scheduler/${name}`);
}

/** Reviews the search that ended in `event`, using the snapshot that it had. */
export function reviewAttemptAtEvent(history: RunHistory, event: number): SchedulingReview | null {
  const state = getSchedulerBeforeEvent(history, event);
  if (state?.cycle == null) return null;
  const { queued, snapshot } = state.cycle;
  const chosenNode = history.event(event)?.notes.find(({ reason }) => reason === 'scheduled')
    ?.data.node;
  return {
    ...reviewScheduling(getProfileForPod(state, queued.pod), queued.pod, snapshot),
    node: String(chosenNode ?? ''),
  };
}

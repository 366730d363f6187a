import { SortedMap } from '../../kernel/sortedMap';
import { keyOf } from '../../kube/api';
import type { KubeObject, Node, Pod } from '../../kube/types';
import type { ClusterWorld, Past } from '../contract';
import { schedulerNameOf } from './schedulerConfig';
import {
  filterFor,
  findFeasibleNodes,
  gateOf,
  type Profile,
  preFilter,
  runPostFilter,
  scoreNodes,
} from './sim/algorithm';
import { cacheOf, LISTED, snapshotOf } from './sim/nodeCache';
import { requestsOf } from './sim/podRequests';
import { profileFor } from './sim/profile';
import type { NodeInfo, NodeReview, Review, SchedulerState, Snapshot } from './types';

/**
 * A search, done again for somebody who watches: by the scheduler's own functions, and with what it has no time for.
 * It stops at a node's first refusal and when it has enough nodes; here every filter is asked about every node.
 * `node` stays empty where chance would decide.
 */
export function reviewOf(profile: Profile, pod: Pod, snapshot: Snapshot): Review {
  const found = findFeasibleNodes(profile, pod, snapshot);
  const { feasible, refused } = found;
  const { scores, tied, ...failure } =
    feasible.length > 1
      ? scoreNodes(profile, pod, found, { snapshot, isWatched: true })
      : { scores: [], tied: feasible };
  const given = feasible.length === 0 ? runPostFilter(profile, pod, snapshot, found) : null;
  const filters = profile
    .filter(({ plugin }) => plugin.preFilter !== undefined || plugin.filter !== undefined)
    .map((one) => {
      const before = preFilter([one], pod, snapshot);
      const isSkipped = before.asked.length === 0 && before.refused === null;
      return { plugin: one.plugin.name, isSkipped, before, ask: filterFor([one], pod, snapshot) };
    });
  const asked = new Set([...feasible, ...found.refusals.map(({ node }) => node)]);
  const scoreOf = new Map(scores.map((score) => [score.node, score]));
  const nodes = snapshot.order.map((name): NodeReview => {
    const info = snapshot.nodes.get(name) as NodeInfo; // the order names no others
    return {
      name,
      labels: info.node?.metadata.labels ?? {},
      allocatable: info.allocatable,
      requested: info.requested,
      wasAsked: asked.has(name),
      refusals: filters.flatMap(({ before, ask }) => before.refused ?? ask(info) ?? []),
      score: scoreOf.get(name) ?? null,
    };
  });
  return {
    pod,
    schedulerName: schedulerNameOf(profile),
    requests: requestsOf(pod).requests,
    gate: gateOf(profile, pod),
    refused,
    narrowedBy: found.narrowedBy,
    filters: filters.map(({ plugin, isSkipped }) => ({ plugin, isSkipped })),
    nodes,
    ...failure,
    tied,
    node: tied.length === 1 ? (tied[0] ?? '') : '',
    preemption: given?.preemption ?? null,
    wording: given?.wording ?? [],
  };
}

/** What a scheduler would know that has just listed these objects; kinds that it does not follow are passed over. */
export function snapshotFrom(objects: readonly KubeObject[]): Snapshot {
  const all = <O extends KubeObject>(kind: string) =>
    objects.filter((one): one is O => one.kind === kind);
  const placed = [];
  const nominated = [];
  for (const pod of all<Pod>('Pod')) {
    const { phase, nominatedNodeName } = pod.status ?? {};
    if (phase === 'Succeeded' || phase === 'Failed') continue;
    if (pod.spec.nodeName) placed.push(pod);
    else if (nominatedNodeName) nominated.push({ pod, node: nominatedNodeName });
  }
  const informers = Object.entries(LISTED).map(([resource, { kind }]) => [
    resource,
    { objects: SortedMap.of(all(kind).map((one) => [keyOf(one), one])) },
  ]);
  const cache = cacheOf(all<Node>('Node'), placed);
  return snapshotOf(cache, 0, nominated, Object.fromEntries(informers));
}

export function schedulersIn({ entities }: ClusterWorld): SchedulerState[] {
  const found: SchedulerState[] = [];
  for (const [id, { state }] of entities)
    if (id.startsWith('scheduler/')) found.push(state as SchedulerState); // only they are founded so
  return found;
}

/** The scheduler whose search ends in `event`, just before that. */
export function searcherAt(history: Past, event: number): SchedulerState | undefined {
  const to = history.event(event)?.to;
  return schedulersIn(history.worldAt(event)).find(({ name }) => to === `scheduler/${name}`);
}

/** The search that ended in `event`, on what it knew. */
export function reviewAt(history: Past, event: number): Review | null {
  const state = searcherAt(history, event);
  if (state?.cycle == null) return null;
  const { queued, snapshot } = state.cycle;
  const drawn = history.event(event)?.notes.find(({ reason }) => reason === 'scheduled')?.data.node;
  return {
    ...reviewOf(profileFor(state, queued.pod), queued.pod, snapshot),
    node: String(drawn ?? ''),
  };
}

/** Query handlers of the scheduling board. */

import type { Micros } from '../../../base/kernel/types';
import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import { ALL_EVENTS } from '../../../control-plane/scheduler/framework/framework';
import { getPodPriority } from '../../../control-plane/scheduler/framework/nodeCache';
import {
  buildProfile,
  getProfileForPod,
  isResponsibleForPod,
} from '../../../control-plane/scheduler/framework/profile';
import { getUnschedulableFlushTime } from '../../../control-plane/scheduler/framework/schedulingQueue';
import { loadCel } from '../../../control-plane/scheduler/plugins/expression';
import {
  getSchedulerName,
  getScoreExpression,
} from '../../../control-plane/scheduler/schedulerConfig';
import type {
  PluginRefusal,
  QueuedPod,
  SchedulerState,
} from '../../../control-plane/scheduler/types';
import { getObjectKey } from '../../../kube/api/api';
import { isReady } from '../../../kube/api/conditions';
import type { ResourceAmounts } from '../../../kube/api/helpers/podRequests';
import {
  addAmounts,
  getNodeAllocatable,
  getPodRequests,
} from '../../../kube/api/helpers/podRequests';
import { formatMicroTime } from '../../../kube/api/time';
import type { KubeEvent, KubeObject, Node, Pod } from '../../../kube/api/types';
import { ZONE_LABEL } from '../../../kube/api/wellKnownNames';
import { isLeading } from '../../../kube/client/leaderElection';
import type { ProfileConfig } from '../../../kube/config/schedulerSpec';
import type { QueryContext } from '../../../kube/contract/contract';
import { createRunIndex } from '../../../kube/contract/eventIndex';
import { listStoredObjects } from '../apiserver/objectViews';
import { buildMatrixView, type MatrixView } from './matrixView';
import { buildProfilesView, buildTopologyView, type SchedulingInput } from './nodeViews';
import {
  buildSnapshotFromObjects,
  getSchedulerBeforeEvent,
  getSchedulerStates,
  reviewAttemptAtEvent,
  reviewScheduling,
} from './review';

/** The board's overview of a run. Pods are identified by key, such as `default/web`. */
export interface SchedulingBoard {
  /** The requested pod if it exists, else one of the newest, a rejected one first, or null. */
  readonly pod: Pod | null;
  readonly hasScheduler: boolean;
  /** One of the pod's schedulers is running and leads. */
  readonly isSchedulerWorking: boolean;
  /** Oldest first. */
  readonly attempts: readonly AttemptRef[];
  /** Unscheduled pods first. */
  readonly choices: TruncatedList<{ readonly key: string; readonly node: string }>;
  readonly pods: number;
  readonly queues: readonly QueueView[];
  /** Pods that request a scheduler that does not exist. */
  readonly unowned: TruncatedList<{ readonly key: string; readonly schedulerName: string }>;
}
export interface TruncatedList<T> {
  readonly first: readonly T[];
  readonly count: number;
}
export interface AttemptRef {
  /** The event in which the search ended. */
  readonly event: number;
  readonly at: Micros;
}
export type QueueLane = 'inFlight' | 'active' | 'backoff' | 'unschedulable' | 'gated';
export interface QueueView {
  readonly scheduler: string;
  readonly isWorking: boolean;
  readonly lanes: Readonly<Record<QueueLane, TruncatedList<WaitingPod>>>;
}
export interface WaitingPod extends Pick<QueuedPod, 'attempts' | 'since'> {
  readonly key: string;
  readonly priority: number;
  /** Phase of the pod's scheduling or binding cycle, or '' while it is queued. */
  readonly phase: string;
  /** When a timer will move the pod on, or null for never. */
  readonly until: Micros | null;
  readonly gate: PluginRefusal | null;
  /** Events registered by the plugins that rejected the pod: actions by resource. */
  readonly eventsToRegister: Readonly<Record<string, readonly string[]>>;
}

export const MAX_POD_CHOICES = 50;
const MAX_PODS_PER_LANE = 6;

/** `search` filters the offered pod keys by substring. */
export function queryBoard(
  moment: QueryContext,
  query: { readonly pod: string; readonly search: string },
): SchedulingBoard {
  const { history, eventCount, world } = moment;
  const index = getAttemptIndex(history);
  const getAttempts = (pod: Pod) =>
    (index.get(getObjectKey(pod)) ?? []).filter(({ event }) => event < eventCount);
  const getLastAttemptEvent = (pod: Pod) => getAttempts(pod).at(-1)?.event ?? -1;
  const view = buildBoard(
    getStoredObjects(moment).filter(isPod),
    getSchedulerStates(world),
    getLastAttemptEvent,
    query,
  );
  const podAttempts = view.pod === null ? [] : getAttempts(view.pod);
  // An earlier pod may have had the same name.
  const first = podAttempts.findIndex((attempt) => {
    attempt.uid ??=
      getSchedulerBeforeEvent(history, attempt.event)?.cycle?.queued.pod.metadata.uid ?? '';
    return attempt.uid === view.pod?.metadata.uid;
  });
  return {
    ...view,
    attempts: first < 0 ? [] : podAttempts.slice(first).map(({ uid, ...attempt }) => attempt),
  };
}

const getAttemptIndex = createRunIndex(
  () => new Map<string, (AttemptRef & { uid?: string })[]>(),
  (index, { id, at, notes }) => {
    for (const { reason, data } of notes) {
      if (reason === 'scheduled' || reason === 'unschedulable')
        index.set(String(data.pod), [...(index.get(String(data.pod)) ?? []), { event: id, at }]);
    }
  },
);

/** `getLastAttemptEvent` returns the event of a pod's last attempt, or -1. */
export function buildBoard(
  pods: readonly Pod[],
  schedulers: readonly SchedulerState[],
  getLastAttemptEvent: (pod: Pod) => number,
  query: Parameters<typeof queryBoard>[1],
): Omit<SchedulingBoard, 'attempts'> {
  const entries = pods.map((pod) => ({
    pod,
    key: getObjectKey(pod),
    node: pod.spec.nodeName ?? '',
    last: getLastAttemptEvent(pod),
  }));
  const waiting = entries.filter(({ node }) => node === '');
  const sorted = [
    ...waiting,
    ...entries.filter(({ node }) => node !== '').sort((a, b) => b.last - a.last),
  ];
  // Static pods never reach a scheduler.
  const candidates = sorted.filter(({ node, last }) => node === '' || last >= 0);
  const times = new Set(candidates.map(({ pod }) => pod.metadata.creationTimestamp));
  const newestTime = [...times].sort().at(-1);
  const newest = candidates.filter(({ pod }) => pod.metadata.creationTimestamp === newestTime);
  const shown =
    entries.find(({ key }) => key === query.pod) ??
    newest.find(({ last }) => last >= 0) ??
    newest[0] ??
    sorted[0];
  const owners = schedulers.filter(
    (scheduler) => shown && isResponsibleForPod(scheduler, shown.pod),
  );
  const matching = sorted.filter(({ key }) => key.includes(query.search));
  const isOwned = (pod: Pod) => schedulers.some((scheduler) => isResponsibleForPod(scheduler, pod));
  const unowned = waiting.filter(({ pod }) => !isOwned(pod));
  return {
    pod: shown?.pod ?? null,
    hasScheduler: owners.length > 0,
    isSchedulerWorking: owners.some(isWorking),
    choices: truncateList(matching, MAX_POD_CHOICES, ({ key, node }) => ({ key, node })),
    pods: pods.length,
    queues: getActiveSchedulers(schedulers).map(buildQueueView),
    unowned: truncateList(unowned, MAX_PODS_PER_LANE, ({ key, pod }) => ({
      key,
      schedulerName: getSchedulerName(pod.spec),
    })),
  };
}

function truncateList<T, U>(
  items: readonly T[],
  max: number,
  toView: (item: T) => U,
): TruncatedList<U> {
  return { first: items.slice(0, max).map(toView), count: items.length };
}

function isWorking(state: SchedulerState): boolean {
  return state.status === 'running' && isLeading(state);
}

/** Returns all working schedulers, plus one replica of each group in which none is working. */
function getActiveSchedulers(schedulers: readonly SchedulerState[]): readonly SchedulerState[] {
  const getProfileNames = ({ configuration }: SchedulerState) =>
    configuration.profiles.map(getSchedulerName).join();
  return schedulers.filter((scheduler) => {
    const replicas = schedulers.filter(
      (other) => getProfileNames(other) === getProfileNames(scheduler),
    );
    return replicas.some(isWorking) ? isWorking(scheduler) : scheduler === replicas[0];
  });
}

function buildQueueView(state: SchedulerState): QueueView {
  const { queue, cycle, bindings } = state;
  const listSubQueue = (part: QueuedPod['subQueue']) =>
    [...queue.order[part].values()].flatMap((key) => queue.pods.get(key) ?? []);
  const phases = new Map(
    [...bindings.values()].map(({ queued, phase, node }) => [queued, `${phase} → ${node}`]),
  );
  if (cycle !== null) phases.set(cycle.queued, String(cycle.chart.value));
  const buildLane = (pods: readonly QueuedPod[], getUntil: (queued: QueuedPod) => Micros | null) =>
    truncateList(pods, MAX_PODS_PER_LANE, (queued) => ({
      key: getObjectKey(queued.pod),
      priority: getPodPriority(queued.pod),
      attempts: queued.attempts,
      since: queued.since,
      phase: phases.get(queued) ?? '',
      until: isWorking(state) ? getUntil(queued) : null,
      gate: queued.gate,
      eventsToRegister: getRequeueEvents(state, queued),
    }));
  const unschedulablePods = listSubQueue('unschedulablePods');
  return {
    scheduler: state.name,
    isWorking: isWorking(state),
    lanes: {
      inFlight: buildLane([...phases.keys()], () => null),
      active: buildLane(listSubQueue('activeQ'), () => null),
      backoff: buildLane(
        [...listSubQueue('backoffQ'), ...listSubQueue('errorBackoffQ')],
        (queued) => queued.backoffEnd,
      ),
      unschedulable: buildLane(
        unschedulablePods.filter(({ gate }) => gate === null),
        (queued) => getUnschedulableFlushTime(queued, state.schedulingSince ?? 0),
      ),
      gated: buildLane(
        unschedulablePods.filter(({ gate }) => gate !== null),
        () => null,
      ),
    },
  };
}

function getRequeueEvents(
  state: SchedulerState,
  { pod, gate, refusedBy }: QueuedPod,
): WaitingPod['eventsToRegister'] {
  const pluginNames = gate === null ? refusedBy : [gate.plugin];
  const actionsByResource: Record<string, readonly string[]> = {};
  for (const { plugin } of getProfileForPod(state, pod).filter((enabled) =>
    pluginNames.includes(enabled.plugin.name),
  ))
    for (const { resource, actions } of plugin.eventsToRegister ?? ALL_EVENTS)
      actionsByResource[resource] = [
        ...new Set([...(actionsByResource[resource] ?? []), ...actions]),
      ];
  return actionsByResource;
}

interface PodQuery {
  readonly pod: string;
  /** The event of an attempt. If absent, the currently stored objects are used. */
  readonly event?: number | undefined;
}

/** `before` is the attempt to compare with. */
export function queryMatrix(
  moment: QueryContext,
  query: PodQuery & { readonly before?: number | undefined },
): (MatrixView & Pick<PodQuery, 'event'>) | null {
  const { history } = moment;
  const review =
    query.event === undefined
      ? withSchedulingInput(moment, query, ({ scheduler, pod, snapshot }) =>
          reviewScheduling(getProfileForPod(scheduler, pod), pod, snapshot),
        )
      : reviewAttemptAtEvent(history, query.event);
  const before = query.before === undefined ? null : reviewAttemptAtEvent(history, query.before);
  return review && { ...buildMatrixView(review, before), event: query.event };
}

/** Repeats the search with a profile that no scheduler has yet. */
export async function queryTrialProfile(
  moment: QueryContext,
  query: PodQuery & { readonly profile: ProfileConfig },
) {
  const input = withSchedulingInput(moment, query, (schedulingInput) => schedulingInput);
  if (input === null) return null;
  if (getScoreExpression(query.profile) !== undefined) await loadCel();
  return buildMatrixView(
    reviewScheduling(
      buildProfile(input.scheduler.release, query.profile),
      input.pod,
      input.snapshot,
    ),
  );
}

export function queryTopology(
  moment: QueryContext,
  query: PodQuery & Parameters<typeof buildTopologyView>[1],
) {
  return withSchedulingInput(moment, query, (input) => buildTopologyView(input, query));
}

export function queryProfiles(
  moment: QueryContext,
  query: PodQuery & { readonly sides: readonly string[] },
) {
  const configured = getActiveSchedulers(getSchedulerStates(moment.world)).flatMap(
    (scheduler) => scheduler.configuration.profiles,
  );
  return withSchedulingInput(moment, query, (input) =>
    buildProfilesView(input, configured, query.sides),
  );
}

/** Returns all Events, pods and nodes as spreadsheet rows, with the inputs of a placement. */
export function querySheets(moment: QueryContext, _: object) {
  const objects = getStoredObjects(moment);
  const pods = objects.filter(isPod);
  const buildAmountColumns = <T>(label: string, getAmounts: (item: T) => ResourceAmounts) => ({
    [`cpu ${label} (cores)`]: (item: T) => (getAmounts(item).cpu ?? 0) / 1_000,
    [`memory ${label} (MiB)`]: (item: T) => (getAmounts(item).memory ?? 0) / 2 ** 20,
  });
  const formatLabels = (labels = {}) =>
    Object.entries(labels)
      .map((pair) => pair.join('='))
      .join(' ');
  const getPodsOnNode = ({ metadata }: Node) =>
    pods.filter(
      ({ spec, status }) =>
        spec.nodeName === metadata.name && !/^(Succeeded|Failed)$/.test(status.phase ?? ''),
    );
  const events = objects
    .filter((item): item is KubeEvent => item.kind === 'Event')
    // The store sorts them by name.
    .sort(
      (a, b) =>
        Number(formatFirstSeen(a) > formatFirstSeen(b)) -
        Number(formatFirstSeen(a) < formatFirstSeen(b)),
    );
  const nodes = objects.filter((item): item is Node => item.kind === 'Node');
  return {
    events: buildSheet(events, {
      time: formatFirstSeen,
      from: (event) => event.source.component ?? event.reportingComponent,
      object: ({ involvedObject: { kind, name } }) => `${kind?.toLowerCase()}/${name}`,
      type: (event) => event.type,
      reason: (event) => event.reason,
      count: (event) => event.series?.count ?? event.count ?? 1,
      message: (event) => event.message,
    }),
    pods: buildSheet(pods, {
      namespace: (pod) => pod.metadata.namespace,
      pod: (pod) => pod.metadata.name,
      node: (pod) => pod.spec.nodeName,
      phase: (pod) => pod.status.phase,
      ready: isReady,
      ...buildAmountColumns('requested', (pod: Pod) => getPodRequests(pod).requests),
      priority: getPodPriority,
      image: (pod) => pod.spec.containers[0]?.image,
      labels: (pod) => formatLabels(pod.metadata.labels),
    }),
    nodes: buildSheet(nodes, {
      node: (node) => node.metadata.name,
      zone: (node) => node.metadata.labels?.[ZONE_LABEL],
      ready: isReady,
      pods: (node) => getPodsOnNode(node).length,
      ...buildAmountColumns('requested', (node: Node) =>
        getPodsOnNode(node).reduce((sum, pod) => addAmounts(sum, getPodRequests(pod).requests), {}),
      ),
      ...buildAmountColumns('allocatable', getNodeAllocatable),
      taints: (node) =>
        node.spec.taints
          ?.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`)
          .join(' '),
      labels: (node) => formatLabels(node.metadata.labels),
    }),
  };
}

/** Returns a header row, even if there are no items, followed by one row per item. */
function buildSheet<T>(
  items: readonly T[],
  columns: Record<string, (item: T) => unknown>,
): string[][] {
  const row = (item: T) => Object.values(columns).map((cell) => String(cell(item) ?? ''));
  return [Object.keys(columns), ...items.map(row)];
}

/** Returns null if there is no such pod or no scheduler. */
function withSchedulingInput<T>(
  moment: QueryContext,
  { pod: key, event }: PodQuery,
  buildView: (input: SchedulingInput) => T,
): T | null {
  if (event !== undefined) {
    const scheduler = getSchedulerBeforeEvent(moment.history, event);
    if (scheduler?.cycle == null) return null;
    const { queued, snapshot } = scheduler.cycle;
    return buildView({ scheduler, pod: queued.pod, snapshot, currentNode: '' });
  }
  const objects = getStoredObjects(moment);
  const stored = objects.filter(isPod).find((item) => getObjectKey(item) === key);
  if (stored === undefined) return null;
  const schedulers = getActiveSchedulers(getSchedulerStates(moment.world));
  const scheduler = schedulers.find((item) => isResponsibleForPod(item, stored)) ?? schedulers[0];
  if (scheduler === undefined) return null;
  // A bound pod is removed from its node first, or it would compete with itself.
  const { nodeName: currentNode = '', ...spec } = stored.spec;
  const snapshot = buildSnapshotFromObjects(objects.filter((item) => item !== stored));
  return buildView({ scheduler, pod: { ...stored, spec }, snapshot, currentNode });
}

/**
 * Returns a time such as `2026-01-01 09:00:05.120`. Most Events have timestamps in whole seconds,
 * but nanoseconds in their names.
 */
function formatFirstSeen({ metadata, eventTime, firstTimestamp }: KubeEvent): string {
  const nanos = /\.([\da-f]{16})$/.exec(metadata.name)?.[1];
  const time =
    nanos === undefined
      ? (eventTime ?? firstTimestamp ?? '')
      : formatMicroTime(0, Number(BigInt(`0x${nanos}`) / 1_000n));
  return time.replace('T', ' ').replace('Z', '').slice(0, 23);
}

function getStoredObjects({ world }: QueryContext): readonly KubeObject[] {
  return listStoredObjects(getNewestStore(listMembers(world)));
}

function isPod(object: KubeObject): object is Pod {
  return object.kind === 'Pod';
}

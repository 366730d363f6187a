import { SECOND } from '../../../base/kernel/time';
import type { Note, SimEvent } from '../../../base/kernel/types';
import {
  countsForDisruption,
  getReadyCondition,
  getZoneKey,
  type NodeLifecycleMemory,
} from '../../../control-plane/controller-manager/controllers/nodeLifecycle/sync';
import {
  getNoExecuteTaints,
  getToleratedSeconds,
} from '../../../control-plane/controller-manager/controllers/taintEviction';
import {
  type ApiRequest,
  type ApiResponse,
  type ApiWatch,
  getObjectKey,
} from '../../../kube/api/api';
import { isReady } from '../../../kube/api/conditions';
import { isPodTerminal } from '../../../kube/api/pods';
import type { KubeList, KubeObject, Node, Pod } from '../../../kube/api/types';
import { isLeading } from '../../../kube/client/leaderElection';
import type { QueryContext } from '../../../kube/contract/contract';
import { listStates } from '../../../kube/contract/entities';
import { createRunIndex } from '../../../kube/contract/eventIndex';
import { getControllerRef } from '../../../kube/controller-runtime/caches';
import type { ControllersState } from '../../../kube/controller-runtime/types';
import { isRunning } from '../../../nodes/host/containerd';
import type { KubeletState } from '../../../nodes/host/kubeletTypes';

/**
 * View model of the heartbeats figure: nodes and their pods as the controller manager saw them,
 * which may differ from their real state. Times are seconds of the run.
 */
export interface HeartbeatsView {
  readonly kind: 'heartbeats';
  /** Start of the time axis. */
  readonly since: number;
  /** Name of the leading replica, or '' if there is none. */
  readonly manager: string;
  /** Which of the node lifecycle and taint eviction controllers the leader does not run. */
  readonly disabled: readonly string[];
  /** --node-monitor-period. */
  readonly period: number;
  readonly zones: readonly ZoneStrip[];
  /** Number of nodes not shown, and how many of those are not ready. */
  readonly hidden: readonly [number, number];
}

export interface ZoneStrip {
  readonly name: string;
  /** `ready` and `size` cover only the nodes that count for the zone's state. */
  readonly ready: number;
  readonly size: number;
  /** '' until a monitor pass has classified the zone. */
  readonly state: string;
  readonly rate: number;
  /** Why pods are not evicted at the normal rate. */
  readonly hold: '' | 'allDown' | 'small' | 'slow' | 'noRate' | 'turns';
  readonly nodes: readonly NodeStrip[];
}

export interface NodeStrip {
  readonly name: string;
  readonly beats: readonly number[];
  /** Time of the last heartbeat if the next one is overdue. */
  readonly silentSince: number | null;
  readonly intervals: readonly StateInterval<'grace' | 'Unknown' | 'False' | 'deleted'>[];
  /** Each interval's state is the node's taints in kubectl syntax, NoExecute first. */
  readonly taints: readonly StateInterval[];
  readonly pods: readonly (PodStrip & { readonly replacement: PodStrip | null })[];
  readonly morePods: number;
}

export interface PodStrip {
  readonly uid: string;
  readonly key: string;
  readonly node: string;
  /** Kind of the pod's controller, or '' if it has none. */
  readonly owner: string;
  readonly intervals: readonly StateInterval<PodState>[];
  /** Whether one of its containers is really running, regardless of what the API server reports. */
  readonly runs?: boolean;
}
type PodState = 'ready' | 'unready' | 'toleration' | 'forEver' | 'ghost';

export interface StateInterval<State extends string = string> {
  readonly state: State;
  readonly from: number;
  /** Null if the interval is still open. */
  readonly to: number | null;
  /** For a wait, its planned length in seconds. */
  readonly allowed?: number;
}

/** A kubelet renews its Lease every 10 s plus up to 4% jitter. */
const HEARTBEAT_OVERDUE_SECONDS = 12;
const HISTORY_SECONDS = 900;
const MAX_SHOWN = { nodes: 12, pods: 3, podsOfSelected: 30 };
const NODE_LIFECYCLE_CONTROLLER = 'node-lifecycle-controller';

/** The selected node is always shown with its pods, even if it is healthy. */
export function buildHeartbeatsView(moment: QueryContext, selectedNode = ''): HeartbeatsView {
  const { world, history, eventCount } = moment;
  const now = moment.at / SECOND;
  const log = getManagerEventLog(history);
  const leader = listStates<ControllersState>(world, 'controllers').find(
    (item) => item.status === 'running' && isLeading(item),
  );
  const ctx = { log, eventCount, now, leader, world };
  const summaries = [...log.nodes.values()].flatMap((record) => summarizeNode(ctx, record) ?? []);
  const rank = ({ name, node, firstProblemAt }: NodeSummary) =>
    name === selectedNode ? 0 : !isReady(node) ? 1 : firstProblemAt < Infinity ? 2 : 3;
  const ranked = summaries.toSorted((a, b) => rank(a) - rank(b) || compareByName(a, b));
  const [shown, rest] = [
    ranked.slice(0, MAX_SHOWN.nodes).sort(compareByName),
    ranked.slice(MAX_SHOWN.nodes),
  ];
  const earliest = Math.min(now - 45, ...shown.map(({ firstProblemAt }) => firstProblemAt - 15));
  const since = 60 * Math.floor(Math.max(0, now - HISTORY_SECONDS, earliest) / 60);
  const existingNodes = summaries.filter(({ isGone }) => !isGone).map(({ node }) => node);
  return {
    kind: 'heartbeats',
    since,
    manager: leader?.name ?? '',
    disabled: [NODE_LIFECYCLE_CONTROLLER, 'taint-eviction-controller'].filter(
      (item) => !leader?.controllers.get(item),
    ),
    period: (leader?.flags['node-monitor-period'] ?? 0) / SECOND,
    zones: [...new Set([...shown.map(({ node }) => node), ...existingNodes].map(getZoneKey))]
      .slice(0, MAX_SHOWN.nodes)
      .sort()
      .map((name) => ({
        ...buildZoneSummary(ctx, name, existingNodes),
        nodes: shown
          .filter(({ node }) => getZoneKey(node) === name)
          .map((item) => buildNodeStrip(ctx, item, since, item.name === selectedNode)),
      })),
    hidden: [rest.length, rest.filter(({ node }) => !isReady(node)).length],
  };
}

interface ViewContext {
  readonly world: QueryContext['world'];
  readonly log: ManagerEventLog;
  readonly eventCount: number;
  readonly now: number;
  readonly leader: ControllersState | undefined;
}

function getLifecycleMemory({ leader }: ViewContext) {
  return leader?.controllers.get(NODE_LIFECYCLE_CONTROLLER)?.memory as
    | NodeLifecycleMemory
    | undefined;
}

function compareByName({ name: a }: { name: string }, { name: b }: { name: string }): number {
  return a.length - b.length || (a < b ? -1 : 1);
}

function buildZoneSummary(
  ctx: ViewContext,
  name: string,
  nodes: readonly Node[],
): Omit<ZoneStrip, 'nodes'> {
  const { state = '', rate = 0 } = getLifecycleMemory(ctx)?.zones.get(name) ?? {};
  const zoneNodes = nodes.filter((node) => getZoneKey(node) === name && countsForDisruption(node));
  const hasUntaintedFailure = zoneNodes.some(
    (node) => !isReady(node) && getNoExecuteTaints(node).length === 0,
  );
  function getHoldReason(): ZoneStrip['hold'] {
    const flags = ctx.leader?.flags;
    if (state === '' || !hasUntaintedFailure || !flags) return '';
    if (state === 'FullDisruption' && rate < flags['node-eviction-rate']) return 'allDown';
    if (rate > 0) return state === 'PartialDisruption' ? 'slow' : 'turns';
    const isSmall = zoneNodes.length <= flags['large-cluster-size-threshold'];
    return state === 'PartialDisruption' && isSmall ? 'small' : 'noRate';
  }
  return {
    name,
    state,
    rate,
    hold: getHoldReason(),
    size: zoneNodes.length,
    ready: zoneNodes.filter(isReady).length,
  };
}

type NodeSummary = NonNullable<ReturnType<typeof summarizeNode>>;

/** Returns null if the node has not registered yet or was deleted long ago. */
function summarizeNode(ctx: ViewContext, record: NodeRecord) {
  const { eventCount, now, leader } = ctx;
  const versions = filterDelivered(eventCount, record.versions);
  const last = versions.at(-1);
  if (last === undefined || (last.isGone && last.at < now - HISTORY_SECONDS)) return null;
  const { object: node, isGone } = last;
  const { name } = node.metadata;
  const beat = record.heartbeats.findLast(({ id }) => id < eventCount)?.at ?? versions[0]?.at ?? 0;
  const silentSince = now > beat + HEARTBEAT_OVERDUE_SECONDS ? beat : null;
  const graces = filterDelivered(eventCount, record.gracePeriods).map(({ grace }) => grace);
  const [health, ready] = [
    getLifecycleMemory(ctx)?.health.get(name),
    getReadyCondition(node)?.status,
  ];
  if (leader && health && silentSince !== null && ready !== 'Unknown' && !isGone) {
    const allowed = leader.flags[`node-${ready ? 'monitor' : 'startup'}-grace-period`] / SECOND;
    const from = health.at / SECOND;
    if (graces.at(-1)?.from !== from) graces.push({ state: 'grace', from, to: null, allowed });
  }
  // Skip the initial period in which a new node is not ready and tainted, once it is over.
  const start = versions.findIndex(({ object }) => isReady(object) && formatTaints(object) === '');
  const sinceFirstReady = versions.slice(Math.max(0, start));
  const states = toIntervals(sinceFirstReady, ({ object, isGone }) => {
    const { status = 'True' } = getReadyCondition(object) ?? {};
    return isGone ? 'deleted' : status === 'True' ? '' : status;
  });
  const intervals = [...graces, ...states];
  const taints = toIntervals(sinceFirstReady, ({ object, isGone }) =>
    isGone ? '' : formatTaints(object),
  );
  const recent = [...intervals, ...taints].filter(({ to }) => (to ?? now) > now - HISTORY_SECONDS);
  const firstProblemAt = Math.min(silentSince ?? Infinity, ...recent.map(({ from }) => from));
  return { name, node, isGone, record, silentSince, intervals, taints, firstProblemAt };
}

function formatTaints(node: Node): string {
  const noScheduleTaints = (node.spec?.taints ?? []).filter(
    ({ key, effect }) => effect === 'NoSchedule' && /\/(unreachable|not-ready|shutdown)$/.test(key),
  );
  return [...getNoExecuteTaints(node), ...noScheduleTaints]
    .map((taint) => `${taint.key}:${taint.effect}`)
    .join(' ');
}

function buildNodeStrip(
  ctx: ViewContext,
  summary: NodeSummary,
  since: number,
  isSelected: boolean,
): NodeStrip {
  const { log, eventCount, now } = ctx;
  const { name, silentSince, firstProblemAt } = summary;
  const isInView = ({ to }: StateInterval) => (to ?? now) >= since;
  const from = isSelected ? since : Math.max(since, firstProblemAt);
  const pods = [...(log.podsByNode.get(name) ?? [])]
    .flatMap((record) => {
      const pod = buildPodStrip(eventCount, record, summary);
      if (pod?.node !== name || !pod.intervals.some(({ to }) => (to ?? now) >= from)) return [];
      return {
        ...pod,
        runs: isRunningOnHost(ctx, name, pod.uid),
        replacement: record.replacement ? buildPodStrip(eventCount, record.replacement) : null,
      };
    })
    .sort((a, b) => OWNERS_SORTED_LAST.indexOf(a.owner) - OWNERS_SORTED_LAST.indexOf(b.owner));
  const maxPods = isSelected ? MAX_SHOWN.podsOfSelected : MAX_SHOWN.pods;
  return {
    name,
    silentSince,
    beats: filterDelivered(eventCount, summary.record.heartbeats).flatMap(({ at }) =>
      at < since ? [] : at,
    ),
    intervals: summary.intervals.filter(isInView),
    taints: summary.taints.filter(isInView),
    pods: pods.slice(0, maxPods),
    morePods: Math.max(0, pods.length - maxPods),
  };
}

function isRunningOnHost({ world, now }: ViewContext, node: string, uid: string): boolean {
  const { machine } = (world.entities.get(`kubelet/${node}`)?.state ?? {}) as Partial<KubeletState>;
  const containers = machine?.offSince === null ? (machine.pods.get(uid)?.containers ?? []) : [];
  return containers.some((container) => isRunning(container, now * SECOND));
}

/** Pods of these owners are exceptions, so they are listed after the usual case. */
const OWNERS_SORTED_LAST = ['StatefulSet', 'DaemonSet', 'Node'];

function buildPodStrip(
  eventCount: number,
  record: PodRecord,
  nodeSummary?: NodeSummary,
): PodStrip | null {
  const versions = filterDelivered(eventCount, record.versions);
  const last = versions.at(-1);
  if (last === undefined) return null;
  const pod = last.object;
  const intervals = toIntervals<Pod, PodState>(versions, ({ object, isGone, allowedSeconds }) => {
    if (isGone || isPodTerminal(object)) return '';
    if (object.metadata.deletionTimestamp !== undefined) return 'ghost';
    return allowedSeconds !== undefined ? 'toleration' : isReady(object) ? 'ready' : 'unready';
  });
  const [lastInterval, taint] = [intervals.at(-1), nodeSummary?.taints.at(-1)];
  if (
    nodeSummary &&
    lastInterval?.to === null &&
    lastInterval.state.endsWith('ready') &&
    taint?.to === null
  )
    if (
      taint.state.includes('NoExecute') &&
      getToleratedSeconds(pod, nodeSummary.node) === Infinity
    ) {
      const from = Math.max(lastInterval.from, taint.from);
      intervals.splice(-1, 1, { ...lastInterval, to: from }, { state: 'forEver', from, to: null });
    }
  const owner = getControllerRef(pod)?.kind ?? '';
  return {
    uid: pod.metadata.uid,
    key: getObjectKey(pod),
    node: pod.spec.nodeName ?? '',
    owner,
    intervals,
  };
}

/** Versions whose state is '' produce no interval. */
function toIntervals<O, State extends string>(
  versions: readonly Version<O>[],
  getState: (version: Version<O>) => State | '',
): StateInterval<State>[] {
  const transitions = versions
    .map((version) => ({ ...version, state: getState(version) }))
    .filter(({ state }, i, all) => state !== all[i - 1]?.state);
  return transitions.flatMap(({ state, at, allowedSeconds }, i) =>
    state === ''
      ? []
      : {
          state,
          from: at,
          to: transitions[i + 1]?.at ?? null,
          ...(state === 'toleration' &&
            allowedSeconds !== undefined && { allowed: allowedSeconds }),
        },
  );
}

function filterDelivered<T extends EventTime>(eventCount: number, all: readonly T[]): T[] {
  return all.filter(({ id }) => id < eventCount);
}

/** An event's ID and its time in seconds. */
interface EventTime {
  readonly id: number;
  readonly at: number;
}
interface Version<O> extends EventTime {
  readonly object: O;
  readonly isGone: boolean;
  /** Toleration seconds of the pod's scheduled eviction. */
  readonly allowedSeconds?: number | undefined;
}
interface NodeRecord {
  readonly versions: Version<Node>[];
  readonly heartbeats: EventTime[];
  readonly gracePeriods: (EventTime & { readonly grace: StateInterval<'grace'> })[];
}
interface PodRecord {
  readonly versions: Version<Pod>[];
  replacement?: PodRecord;
}

/** Controllers keep no history, so this rebuilds it from the events delivered to them. */
class ManagerEventLog {
  readonly nodes = new Map<string, NodeRecord>();
  readonly podsByNode = new Map<string, Set<PodRecord>>();
  /** The newest pod for each key. */
  private readonly pods = new Map<string, PodRecord>();
  /** Pods that have no replacement yet, keyed by the owner that would create one. */
  private readonly unreplacedPods = new Map<string, PodRecord[]>();
  /** IDs of pending requests that list all pods or all nodes. */
  private readonly listRequests = new Set<string>();
  private readonly inactiveManagers = new Set<string>();
  private evictingManager = '';

  add({ id, at, kind, from, to, body, notes }: SimEvent): void {
    if (body.type === 'ApiRequest' && from.startsWith('controllers/')) {
      const request = body as ApiRequest;
      if (/^\/api\/v1\/(pods|nodes)(\?resourceVersion=\d+)?$/.test(request.path))
        this.listRequests.add(request.id);
    }
    if (kind === 'dropped' || !to.startsWith('controllers/')) return;
    const when = { id, at: at / SECOND };
    const endsProcess =
      ['STOP', 'FLAGS'].includes(body.type) || notes.some(({ reason }) => reason === 'exited');
    if (endsProcess || body.type === 'PAUSE') this.inactiveManagers.add(to);
    else if (notes.length > 0 || body.type === 'RESUME') this.inactiveManagers.delete(to);
    if (endsProcess && to === this.evictingManager) this.clearScheduledEvictions(when);
    if (body.type === 'ApiWatch')
      this.recordWatchEvents(when, body as ApiWatch, !this.inactiveManagers.has(to));
    if (body.type === 'ApiResponse' && this.listRequests.delete((body as ApiResponse).id))
      this.recordList(when, (body as ApiResponse).body as Partial<KubeList>);
    for (const note of notes) this.recordNote(when, to, note);
  }

  private recordWatchEvents(when: EventTime, { events }: ApiWatch, isListening: boolean): void {
    for (const { type, object } of events) {
      if (type === 'BOOKMARK' || type === 'ERROR') continue;
      if (isListening && type !== 'DELETED' && this.isHeartbeat(object))
        this.getNodeRecord(object.metadata.name).heartbeats.push(when);
      this.recordObject(when, object.kind, object, type === 'DELETED');
    }
  }

  private isHeartbeat(object: KubeObject): boolean {
    const { name, namespace } = object.metadata;
    if (object.kind !== 'Node') return object.kind === 'Lease' && namespace === 'kube-node-lease';
    const old = this.getNodeRecord(name).versions.at(-1)?.object ?? null;
    return (
      getReadyCondition(object as Node)?.lastHeartbeatTime !==
      getReadyCondition(old)?.lastHeartbeatTime
    );
  }

  /** Objects missing from a list were deleted while no watch was open. */
  private recordList(when: EventTime, { kind = '', items }: Partial<KubeList>): void {
    if (items === undefined) return;
    const itemKind = kind.replace('List', '');
    const uids = new Set(items.map(({ metadata }) => metadata.uid));
    for (const { versions } of (itemKind === 'Pod' ? this.pods : this.nodes).values()) {
      const last = versions.at(-1);
      if (last?.isGone === false && !uids.has(last.object.metadata.uid))
        this.recordObject(when, itemKind, last.object, true);
    }
    for (const object of items) this.recordObject(when, itemKind, object, false);
  }

  private recordObject(when: EventTime, kind: string, object: KubeObject, isGone: boolean): void {
    if (kind === 'Pod') this.recordPod({ ...when, object: object as Pod, isGone });
    if (kind === 'Node')
      this.getNodeRecord(getObjectKey(object)).versions.push({
        ...when,
        object: object as Node,
        isGone,
      });
  }

  /**
   * Kubernetes does not link a pod to its replacement, so the owner's next pod is assumed to be it.
   */
  private recordPod(version: Version<Pod>): void {
    const { object: pod } = version;
    const owner = getControllerRef(pod);
    const slotKey = `${owner?.uid} ${owner?.kind === 'StatefulSet' ? getObjectKey(pod) : ''}`;
    let record = this.pods.get(getObjectKey(pod));
    if (record === undefined || record.versions[0]?.object.metadata.uid !== pod.metadata.uid) {
      record = { versions: [] };
      this.pods.set(getObjectKey(pod), record);
      const predecessor = this.unreplacedPods.get(slotKey)?.pop();
      if (predecessor) predecessor.replacement = record;
    }
    const last = record.versions.at(-1);
    const isLeaving = (podVersion: Version<Pod>) =>
      podVersion.isGone ||
      !!podVersion.object.metadata.deletionTimestamp ||
      podVersion.object.status?.phase === 'Failed';
    if (owner && owner.kind !== 'DaemonSet' && isLeaving(version) && !(last && isLeaving(last)))
      getOrInsert(this.unreplacedPods, slotKey, []).push(record);
    record.versions.push({ ...version, allowedSeconds: last?.allowedSeconds });
    if (pod.spec.nodeName) getOrInsert(this.podsByNode, pod.spec.nodeName, new Set()).add(record);
  }

  private recordNote(when: EventTime, manager: string, { reason, data }: Note): void {
    const allowed = Number(data.seconds);
    if (reason === 'nodeSilent') {
      const from = Number(data.since) / SECOND;
      const { gracePeriods } = this.getNodeRecord(String(data.node));
      if (gracePeriods.at(-1)?.grace.from !== from)
        gracePeriods.push({
          ...when,
          grace: { state: 'grace', from, to: from + allowed, allowed },
        });
    }
    if (reason === 'evictionCancelled' || reason === 'evictionPlanned')
      this.setScheduledEviction(when, String(data.pod));
    if (reason !== 'evictionPlanned') return;
    this.evictingManager = manager;
    this.setScheduledEviction(when, String(data.pod), allowed);
  }

  /** Scheduled evictions are lost when their process ends. */
  private clearScheduledEvictions(when: EventTime): void {
    for (const key of this.pods.keys()) this.setScheduledEviction(when, key);
  }

  private setScheduledEviction(when: EventTime, key: string, allowed?: number): void {
    const versions = this.pods.get(key)?.versions ?? [];
    const last = versions.at(-1);
    if (last && last.allowedSeconds !== allowed)
      versions.push({ ...last, ...when, allowedSeconds: allowed });
  }

  private getNodeRecord(name: string): NodeRecord {
    return getOrInsert(this.nodes, name, { versions: [], heartbeats: [], gracePeriods: [] });
  }
}

function getOrInsert<V>(map: Map<string, V>, key: string, empty: NoInfer<V>): V {
  if (!map.has(key)) map.set(key, empty);
  return map.get(key) ?? empty;
}

const getManagerEventLog = createRunIndex(
  () => new ManagerEventLog(),
  (log, event) => log.add(event),
);

/** Builds the path of an object's latest reconcile, by rerunning the reconcile's last event. */

import type { EventId } from '../../../base/kernel/types';
import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import { isLeading } from '../../../kube/client/leaderElection';
import type { ClusterWorld, QueryContext, RunHistory } from '../../../kube/contract/contract';
import { listStates } from '../../../kube/contract/entities';
import { createRunIndex } from '../../../kube/contract/eventIndex';
import { type Controller, PERIODIC_KEY } from '../../../kube/controller-runtime/controller';
import type { ReconcileRecord } from '../../../kube/controller-runtime/reconcileRecord';
import type { ControllersState } from '../../../kube/controller-runtime/types';
import {
  type ChartPass,
  type ChartPathRequest,
  type ChartPathsView,
  type ChartPathView,
  listKeys,
  MAX_QUEUED_KEYS,
} from '../chartPathView';
import { RECONCILE_CHARTS } from '../reconcileCharts';
import { measureCacheLag } from './laneViews';
import { getReconcileRecords } from './reconcileRecords';

/** The processes of one entity kind, and the controllers that they can run. */
interface Manager {
  readonly kind: 'controllers' | 'cloud';
  readonly controllers: readonly Controller[];
}

/** The events in which reconciles ended, by controller and key. */
export const getEndIndex = createRunIndex(
  () => new Map<string, Map<string, EventId[]>>(),
  (index, { id, notes }) => {
    for (const { reason, data } of notes) {
      if (reason !== 'synced') continue;
      const [controller, key] = [String(data.controller), String(data.key)];
      const byKey = index.get(controller) ?? new Map<string, EventId[]>();
      const ends = byKey.get(key) ?? [];
      ends.push(id);
      index.set(controller, byKey.set(key, ends));
    }
  },
);

export function buildReconcilePath(
  moment: QueryContext,
  request: ChartPathRequest,
  manager: Manager,
): ChartPathView {
  const { history, eventCount } = moment;
  const index = getEndIndex(history);
  const leader = findLeader(moment.world, manager.kind);
  const listSeenKeys = (name: string) => [
    ...[...(index.get(name) ?? [])].flatMap(([key, [first = eventCount]]) =>
      first < eventCount ? key : [],
    ),
    ...(leader?.controllers.get(name)?.queue.processing ?? []),
  ];
  const charts = sortByMachine(manager.controllers.map(({ name }) => name)).filter(
    (name) =>
      name === request.chart ||
      leader === undefined ||
      leader.controllers.has(name) ||
      listSeenKeys(name).length > 0,
  );
  const chart = charts.includes(request.chart)
    ? request.chart
    : (charts.find((name) => listSeenKeys(name).some(isUserKey)) ?? charts[0] ?? '');
  const seen = listSeenKeys(chart);
  const key = (chart === request.chart && request.key) || (seen.find(isUserKey) ?? seen[0] ?? '');

  const ends = index.get(chart)?.get(key) ?? [];
  const endedCount = ends.findLastIndex((id) => id < eventCount) + 1;
  const current =
    leader && findCurrentRecord(moment, `${manager.kind}/${leader.name}`, leader, chart, key);
  const record = current ?? findRecord(history, ends[endedCount - 1], chart, key);
  const number = endedCount + (current === undefined ? 0 : 1);
  const reconcile = RECONCILE_CHARTS.find(({ id, controllers }) =>
    record === undefined ? controllers.includes(chart) : id === record.chartId,
  );
  const getEventCountAfter = (id: EventId | undefined) => (id === undefined ? null : id + 1);
  return {
    chart,
    charts,
    key,
    keys: listKeys(seen, key),
    shape: reconcile?.shape ?? null,
    ...describeInputs(
      moment,
      leader,
      manager.controllers.find(({ name }) => name === chart),
    ),
    pass: record === undefined ? null : toPass(record, number),
    previousEventCount: getEventCountAfter(ends[number - 2]),
    nextEventCount: getEventCountAfter(ends[endedCount]),
  };
}

/** The layers of the `reconcile` figure that choose a controller. */
export const FIGURE_CONTROLLERS = ['deployment', 'replicaset', 'statefulset', 'daemonset', 'job'];

export function buildReconcileFigure(moment: QueryContext, manager: Manager): ChartPathsView {
  const paths = FIGURE_CONTROLLERS.map((layer) => {
    const chart = `${layer}-controller`;
    const key = findLastKey(moment, chart);
    return [layer, buildReconcilePath(moment, { chart, key }, manager)] as const;
  });
  return { kind: 'chartPaths', paths: Object.fromEntries(paths) };
}

/** The user's key that a controller reconciled last, such as one of a rollout's ReplicaSets. */
export function findLastKey({ history, eventCount }: QueryContext, controller: string): string {
  const ends = [...(getEndIndex(history).get(controller) ?? [])]
    .map(([key, ids]) => ({ key, id: ids.findLast((id) => id < eventCount) ?? -1 }))
    .filter(({ key, id }) => id >= 0 && isUserKey(key));
  return ends.sort((a, b) => b.id - a.id)[0]?.key ?? '';
}

export function isUserKey(key: string): boolean {
  return key !== PERIODIC_KEY && !key.startsWith('kube-');
}

/** Controllers with a statechart come first, in the order of the statecharts. */
function sortByMachine(names: readonly string[]): string[] {
  const withMachine = RECONCILE_CHARTS.flatMap(({ controllers }) => controllers);
  return [...new Set([...withMachine.filter((name) => names.includes(name)), ...names])];
}

/** A paused process may still believe that it leads, so a running one comes first. */
export function findLeader(
  world: ClusterWorld,
  kind: Manager['kind'],
): ControllersState | undefined {
  const leaders = listStates<ControllersState>(world, kind).filter(
    (state) => state.status !== 'stopped' && isLeading(state),
  );
  return leaders.find(({ status }) => status === 'running') ?? leaders[0];
}

function describeInputs(
  { world }: QueryContext,
  leader: ControllersState | undefined,
  controller: Controller | undefined,
): Pick<ChartPathView, 'isRunning' | 'caches' | 'queues'> {
  const queue = controller && leader?.controllers.get(controller.name)?.queue;
  if (!leader || !controller || !queue) return { isRunning: false, caches: [], queues: [] };
  const store = getNewestStore(listMembers(world));
  const { eventHandlers, readOnlyCaches = [], privateInformers = {} } = controller;
  const names = [...Object.keys({ ...eventHandlers, ...privateInformers }), ...readOnlyCaches];
  const caches = names.flatMap((name) => {
    const informer = leader.connection.informers.get(name);
    if (informer === undefined) return [];
    const { behind } = measureCacheLag(store, name, informer);
    return { name: informer.resource, size: informer.objects.size, behind };
  });
  const summarize = (name: string, keys: readonly string[]) => ({
    name,
    keys: keys.slice(0, MAX_QUEUED_KEYS),
    size: keys.length,
  });
  const queues = [
    summarize('waiting', [...queue.waiting, ...queue.again]),
    summarize(
      'delayed',
      queue.delayed.map(({ key }) => key),
    ),
  ];
  return { isRunning: true, caches, queues };
}

/** Returns the record of a reconcile that is waiting for a response. */
function findCurrentRecord(
  { history, eventCount }: QueryContext,
  entity: string,
  { controllers }: ControllersState,
  controller: string,
  key: string,
): ReconcileRecord | undefined {
  const worker = controllers.get(controller)?.workers.find(({ syncing }) => syncing?.key === key);
  if (worker?.stage !== 'waiting' || worker.syncing === null) return undefined;
  const { recordedResponses, capturedInputs } = worker.syncing;
  const at = (recordedResponses.at(-1) ?? capturedInputs)?.at ?? 0;
  for (let id = eventCount - 1; id >= 0; id -= 1) {
    const event = history.event(id);
    if (event === undefined || event.at < at) break;
    const record =
      event.at === at && event.to === entity && findRecord(history, id, controller, key);
    if (record) return record;
  }
  return undefined;
}

function findRecord(
  history: RunHistory,
  event: EventId | undefined,
  controller: string,
  key: string,
): ReconcileRecord | undefined {
  if (event === undefined) return undefined;
  return getReconcileRecords(history, event).findLast(
    (record) => record.controller === controller && record.key === key,
  );
}

function toPass({ startedAt, visits, status, error }: ReconcileRecord, number: number): ChartPass {
  return { number, startedAt, visits, status, error };
}

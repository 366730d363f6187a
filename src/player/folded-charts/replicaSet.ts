/**
 * The ReplicaSet controller's simplified statechart, shown beside a diagram. The trace does not
 * record which states a reconcile visited, so its events are simulated again to find the
 * transitions taken (firings).
 */

import type { RunHistory } from '../../sim/cluster/contract';
import {
  replicaSetChart,
  replicaSetController,
} from '../../sim/controller-manager/controllers/replicaSet';
import type { SyncBody } from '../../sim/controller-manager/runtime/controller';
import type {
  ReconcileRecord,
  StateVisit,
} from '../../sim/controller-manager/runtime/reconcileRecord';
import { getReconcileRecords } from '../../sim/controller-manager/view-models/reconcileRecords';
import { createRunIndex } from '../../sim/inspection/eventIndex';
import { type Firing, type FiringReason, getEdgeId } from '../../sim/inspection/foldedChart';
import type { EventId, Micros, SimEvent } from '../../sim/kernel/types';
import type { ApiResponse, ApiWatch } from '../../sim/kube/api';
import { nextTask } from '../nextTask';
import { type FiringScope, type FoldedChart, foldChart, getFoldedState } from './foldChart';

const { definition } = replicaSetChart;
const { states, edges } = foldChart(definition, ['wait', 'compare', 'create', 'delete', 'status']);
const fold = (state: string): string => getFoldedState(definition, state);
/** An extra edge from the last state to the first, because every reconcile starts over. */
const RESTART = { source: fold('done'), target: fold(String(definition.config.initial)) };

/** How many events are rerun without letting other work run. */
const BATCH_SIZE = 16;

export const foldedChart: FoldedChart = {
  shape: { states, edges: [RESTART, ...edges] },
  getPath(scope) {
    for (const step of listSteps(scope).slice(-BATCH_SIZE).reverse()) {
      const record = findRecord(scope, step);
      if (record !== undefined) return listFirings(scope.history, record, step, -1);
    }
    return [];
  },
  async findLastFiring(scope, edgeId) {
    const steps = listSteps(scope);
    while (steps.length > 0) {
      // Within a batch the events are rerun forward, which needs only one rewind.
      const firings = steps.splice(-BATCH_SIZE).flatMap((step) => listNewFirings(scope, step));
      const firing = firings.findLast((candidate) => getEdgeId(candidate) === edgeId);
      if (firing !== undefined) return firing;
      await nextTask();
    }
    return undefined;
  },
};

/** An event that may have advanced a reconcile. */
interface Step {
  readonly id: EventId;
  readonly at: Micros;
  /** The number of the reconcile that it began. */
  readonly began: number | null;
}

const getSteps = createRunIndex(
  (): Step[] => [],
  (steps, event) => {
    const { id, at, to, body } = event;
    if (!to.startsWith('controllers/')) return;
    const sync = body.type === 'SYNC' ? (body as SyncBody) : null;
    if (sync?.controller === replicaSetController.name) steps.push({ id, at, began: sync.number });
    else if (mayResumeReconcile(event)) steps.push({ id, at, began: null });
  },
  (steps, eventCount) => steps.filter(({ id }) => id < eventCount),
);

function mayResumeReconcile({ body, notes }: SimEvent): boolean {
  if (notes.some(({ data }) => data.controller === replicaSetController.name)) return true;
  if (body.type !== 'ApiResponse') return false;
  const response = (body as ApiResponse).body as {
    readonly kind?: string;
    readonly details?: { readonly kind?: string };
  } | null;
  return response?.kind === 'Pod' || response?.details?.kind === 'pods';
}

function listSteps({ history, eventCount }: FiringScope): Step[] {
  const steps = getSteps(history).filter(({ id }) => id < eventCount);
  return steps.some(({ began }) => began !== null) ? steps : [];
}

function findRecord({ history, subject }: FiringScope, step: Step): ReconcileRecord | undefined {
  return getReconcileRecords(history, step.id).findLast(
    ({ controller, key }) => controller === replicaSetController.name && key === (subject ?? key),
  );
}

/**
 * Lists only the transitions taken in this event. The reconcile resumed in the last state that got
 * an API response, so earlier transitions belong to earlier events.
 */
function listNewFirings(scope: FiringScope, step: Step): Firing[] {
  const record = findRecord(scope, step);
  if (record === undefined) return [];
  const resumed = record.visits.findLastIndex(({ calls }) =>
    calls.some(({ code }) => code !== null),
  );
  return listFirings(scope.history, record, step, resumed);
}

/** Lists the firings from the visit at `firstVisit` on. With -1, the restart is the first. */
function listFirings(
  history: RunHistory,
  record: ReconcileRecord,
  { id, at }: Step,
  firstVisit: number,
): Firing[] {
  const common = { subject: record.key, eventCount: id + 1, at, values: [] };
  const firings: Firing[] = [];
  if (firstVisit < 0) firings.push({ ...common, ...RESTART, reason: findCause(history, record) });
  for (const [index, visit] of record.visits.entries()) {
    if (index < firstVisit) continue;
    const source = fold(visit.state);
    const next = record.visits[index + 1];
    if (next === undefined && record.status === 'failed')
      firings.push({ ...common, source, target: RESTART.source, reason: 'failed' });
    if (next !== undefined && fold(next.state) !== source)
      firings.push({ ...common, source, target: fold(next.state), ...explainVisit(visit) });
  }
  return firings;
}

function explainVisit({ state, guards, calls }: StateVisit): Pick<Firing, 'reason' | 'values'> {
  if (fold(state) === 'status') return { reason: 'reconciled', values: [] };
  const deciding = guards.at(-1);
  if (deciding === undefined) {
    const successes = calls.filter(({ code }) => code !== null && code >= 200 && code < 300);
    return { reason: 'written', values: [successes.length, calls.length].map(String) };
  }
  const { wanted, existing } = deciding.values;
  if (wanted !== undefined) return { reason: 'counted', values: [wanted, existing].map(String) };
  const reason = deciding.guard === 'awaitsExpectations' ? 'awaitsCache' : 'setDeleted';
  return { reason, values: [] };
}

/** Names the first change that put the reconcile's key into the queue. */
function findCause(history: RunHistory, { event, number }: ReconcileRecord): FiringReason {
  const start = getSteps(history).findLast(({ id, began }) => id <= event && began === number);
  const causes = start === undefined ? [] : (history.event(start.id)?.causes ?? []);
  for (const cause of causes) {
    const body = history.event(cause)?.body;
    const change = body?.type === 'ApiWatch' ? (body as ApiWatch).events[0] : undefined;
    if (change?.object.kind === 'ReplicaSet') return 'setChanged';
    if (change?.object.kind !== 'Pod') continue;
    if (change.type === 'DELETED' || change.object.metadata.deletionTimestamp !== undefined)
      return 'podDeleted';
    return change.type === 'ADDED' ? 'podAdded' : 'podChanged';
  }
  return 'keyQueued';
}

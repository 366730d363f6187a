/**
 * Formats the tables served at `/debug/api_priority_and_fairness/dump_…` (apiserver
 * pkg/util/flowcontrol/apf_controller_debug.go).
 *
 * Unlike the real one, `NextDispatchR` in `dump_queues` counts only requests that had to wait.
 */

import { compareStrings, sumBy } from '../../../base/kernel/lists';
import type { Micros } from '../../../base/kernel/types';
import { formatMicroTime } from '../../../kube/api/time';
import type { Series } from '../../../kube/component-base/metrics/series';
import { ESTIMATED_SERVICE_SECONDS } from '../fairness/fairQueuing';
import { getOccupancy } from '../fairness/occupancy';
import {
  countCopiesInQueue,
  dealHand,
  measureQueue,
  type QueueBacklog,
} from '../fairness/queueChoice';
import type { PriorityLevelState } from '../fairness/types';
import { countWaitingCopies } from '../load/seating';
import { isExecuting, isQueued, listDispatched } from '../metrics/serverReadings';
import type { ApiServerState, InFlightRequest, RequestInfo } from '../types';
import { getSeatedWeight, getSeats } from './counters';

type Row = readonly (string | number | boolean)[];

/** Returns the dump at `path`, or null if there is none or Priority and Fairness is off. */
export function formatFairnessDump(
  state: ApiServerState,
  { path, query }: RequestInfo,
): string | null {
  if (!state.options['enable-priority-and-fairness']) return null;
  const levels = state.fairness.levels.toSorted((a, b) => compareStrings(a.name, b.name));
  switch (path) {
    case '/debug/api_priority_and_fairness/dump_priority_levels':
      return formatTable(
        LEVEL_COLUMNS,
        levels.map((level) => describeLevel(state, level)),
      );
    case '/debug/api_priority_and_fairness/dump_queues':
      return formatTable(
        QUEUE_COLUMNS,
        levels.flatMap((level) => describeQueues(state, level)),
      );
    case '/debug/api_priority_and_fairness/dump_requests':
      return formatTable(
        query.includeRequestDetails ? `${REQUEST_COLUMNS} ${DETAIL_COLUMNS}` : REQUEST_COLUMNS,
        levels.flatMap((level) => describeRequests(state, level)),
      );
    default:
      return null;
  }
}

const LEVEL_COLUMNS = `PriorityLevelName ActiveQueues IsIdle IsQuiescing WaitingRequests
  ExecutingRequests DispatchedRequests RejectedRequests TimedoutRequests CancelledRequests`;
const QUEUE_COLUMNS = `PriorityLevelName Index PendingRequests ExecutingRequests SeatsInUse
  NextDispatchR InitialSeatsSum MaxSeatsSum TotalWorkSum`;
/** The typo in `FlowDistingsher` is copied from Kubernetes. */
const REQUEST_COLUMNS = `PriorityLevelName FlowSchemaName QueueIndex RequestIndexInQueue
  FlowDistingsher ArriveTime InitialSeats FinalSeats AdditionalLatency StartTime`;
const DETAIL_COLUMNS = 'UserName Verb APIPath Namespace Name APIVersion Resource SubResource';

function listRequests(
  { inFlight }: ApiServerState,
  { name }: PriorityLevelState,
): Record<'waiting' | 'executing', InFlightRequest[]> {
  const requests = inFlight.filter(({ flow }) => flow?.level === name);
  return { waiting: requests.filter(isQueued), executing: requests.filter(isExecuting) };
}

/**
 * Returns the index of the request's queue, or -1 if its priority level has no queues. On a real
 * server, even a request that gets a seat immediately passes through a queue, so such a request is
 * reported in the first queue of its shuffle-sharding hand.
 */
function getQueueIndex({ flow }: InFlightRequest, { queuing }: PriorityLevelState): number {
  if (flow === undefined || queuing === null) return -1;
  return flow.queue >= 0 ? flow.queue : (dealHand(flow, queuing)[0] ?? 0);
}

function describeLevel(state: ApiServerState, level: PriorityLevelState): Row {
  const { waiting, executing } = listRequests(state, level);
  const sumLevel = (series: readonly Series<number>[]) =>
    sumBy(series, ({ labels, value }) => (labels.priority_level === level.name ? value : 0));
  const rejected = state.counters.rejected;
  const activeQueueCount = listBacklogs(state, level).filter(({ length }) => length > 0).length;
  const isIdle = waiting.length + executing.length === 0;
  return [
    level.name,
    activeQueueCount,
    isIdle,
    false, // IsQuiescing: a deleted level vanishes at once.
    sumBy([...waiting, ...executing], countWaitingCopies),
    sumBy(executing, getSeatedWeight),
    sumLevel(listDispatched(state)),
    sumLevel(rejected),
    // TimedoutRequests stays 0: a request that has waited too long counts as canceled.
    0,
    sumLevel(rejected.filter(({ labels }) => labels.reason === 'time-out')),
  ];
}

const formatSeatSeconds = (value: number) => `${value.toFixed(8)}ss`;

/** Returns what waits in each of the level's queues. */
function listBacklogs({ inFlight }: ApiServerState, level: PriorityLevelState): QueueBacklog[] {
  const requests = inFlight.filter(({ flow }) => flow?.level === level.name);
  return Array.from({ length: level.queuing?.queues ?? 0 }, (_, index) =>
    measureQueue(requests, index),
  );
}

function describeQueues(state: ApiServerState, level: PriorityLevelState): Row[] {
  const { ledger } = getOccupancy(state.occupancyByLevel, level.name);
  const executing = listRequests(state, level).executing.map((request) => ({
    copies: getSeatedWeight(request),
    seatsPerCopy: getSeats(request),
    queues: request.flow?.ticket?.queues ?? [getQueueIndex(request, level)],
  }));
  return listBacklogs(state, level).map(({ index, length, seats }) => {
    const countCopies = ({ copies, queues }: (typeof executing)[number]) =>
      countCopiesInQueue(copies, queues, index);
    return [
      level.name,
      index,
      length,
      sumBy(executing, countCopies),
      sumBy(executing, (request) => countCopies(request) * request.seatsPerCopy),
      formatSeatSeconds(ledger?.accounts[index]?.nextDispatch ?? 0),
      seats, // InitialSeatsSum
      seats, // MaxSeatsSum
      formatSeatSeconds(seats * ESTIMATED_SERVICE_SECONDS),
    ];
  });
}

const ZERO_TIME = '0001-01-01T00:00:00Z';

function describeRequests(state: ApiServerState, level: PriorityLevelState): Row[] {
  const { waiting, executing } = listRequests(state, level);
  // Go's RFC3339Nano drops the zeros at the end.
  const formatTime = (at: Micros) => formatMicroTime(state.epoch, at).replace(/\.?0*Z$/, 'Z');
  // The flow distinguisher is printed only for a priority level with several queues.
  const hasFlows = (level.queuing?.queues ?? 0) > 1;
  return [...waiting, ...executing].map((inFlight) => {
    const { flow, since, dispatchedAt = since, user, info, request } = inFlight;
    const position = waiting.filter((other) => other.flow?.queue === flow?.queue).indexOf(inFlight);
    const { isResource, group, version } = info;
    return [
      level.name,
      flow?.schema ?? '',
      getQueueIndex(inFlight, level),
      position,
      hasFlows ? (flow?.distinguisher ?? '') : '',
      formatTime(since),
      getSeats(inFlight),
      // FinalSeats and AdditionalLatency are 0, because a simulated request releases all its seats
      // when it ends.
      0,
      '0s',
      isQueued(inFlight) ? ZERO_TIME : formatTime(dispatchedAt),
      user?.name ?? '',
      isResource ? info.verb : request.method.toLowerCase(),
      info.path,
      info.namespace,
      info.name,
      group === '' ? version : `${group}/${version}`,
      info.resource,
      info.subresource,
    ];
  });
}

const MIN_COLUMN_WIDTH = 8;

/** Aligns the columns like Go's tabwriter. Cells beyond the last of `columns` are dropped. */
function formatTable(columns: string, rows: readonly Row[]): string {
  const header = columns.split(/\s+/);
  const last = header.length - 1;
  const table = [header, ...rows].map((row) =>
    header.map((_, i) => (i < last ? `${row[i]}, ` : `${row[i]}`)),
  );
  const widths = header.map((_, i) =>
    table.reduce((width, row) => Math.max(width, row[i]?.length ?? 0), MIN_COLUMN_WIDTH),
  );
  const pad = (cell: string, i: number) => (i < last ? cell.padEnd(widths[i] ?? 0) : cell);
  return table.map((row) => `${row.map(pad).join('')}\n`).join('');
}

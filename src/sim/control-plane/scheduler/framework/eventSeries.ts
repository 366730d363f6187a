/**
 * Records the scheduler's Events about pods with client-go's newer recorder (tools/events). A
 * repeated Event about an unchanged pod becomes a series, whatever its text. The count is written
 * when the series starts and when it ends.
 */

import type { Body } from '../../../base/kernel/types';
import { buildApiPath } from '../../../kube/api/api';
import { setProcessTimer } from '../../../kube/api/processLifecycle';
import { formatMicroTime } from '../../../kube/api/time';
import type { KubeEvent, Pod } from '../../../kube/api/types';
import {
  type ApiResult,
  type RequestOptions,
  sendRequest,
  sendRequestAfter,
} from '../../../kube/client/apiClient';
import { toObjectReference } from '../../../kube/client/recorder';
import { getSchedulerName } from '../schedulerConfig';
import type { RecordedEventSeries } from '../types';
import { type SchedulerContext, updateSchedulerState } from './schedulerContext';

/** A series ends after this long without a repeat (finishTime). */
const SERIES_FINISH_MICROS = 360_000_000;
/** Requests to an unreachable server are retried (defaultSleepDuration, maxTriesPerEvent). */
const RETRY_DELAY_MICROS = 10_000_000;
const MAX_TRIES = 12;

const EVENTS = { apiVersion: 'v1', resource: 'events' };

interface EventRequestTag extends Body {
  readonly type: 'EVENT_TOLD';
  readonly ask: RequestOptions;
  readonly tries: number;
}

/** An Event's type, reason and action. */
type EventKind = readonly [type: KubeEvent['type'], reason: string, action: string];
export const SCHEDULED_EVENT: EventKind = ['Normal', 'Scheduled', 'Binding'];
export const FAILED_SCHEDULING_EVENT: EventKind = ['Warning', 'FailedScheduling', 'Scheduling'];
export const PREEMPTED_EVENT: EventKind = ['Normal', 'Preempted', 'Preempting'];

/** Longer messages are truncated (validation.NoteLengthLimit). */
const MAX_NOTE_CHARS = 1024;
const TRUNCATION_SUFFIX = ' ...';

export function recordPodEvent(
  ctx: SchedulerContext,
  pod: Pod,
  [type, reason, action]: EventKind,
  message: string,
  schedulerName = getSchedulerName(pod.spec),
): void {
  const { now, state } = ctx;
  const { recentEventSeries: seriesByKey, epoch } = state;
  const host = state.hosting?.hostname ?? state.name;
  const { name, namespace = 'default', uid, resourceVersion } = pod.metadata;
  const key = [type, action, reason, namespace, name, uid, resourceVersion].join('/');
  const before = seriesByKey.get(key);
  if (before !== undefined) {
    const repeated = { ...before, count: before.count + 1, at: now };
    updateSchedulerState(ctx, { recentEventSeries: seriesByKey.with(key, repeated) });
    if (repeated.count === 2) writeSeries(ctx, repeated);
    return;
  }
  // Events at the same instant differ in their last digits, as real nanoseconds would.
  const nanos = BigInt(epoch + now) * 1000n + BigInt(seriesByKey.size % 1000);
  const event: KubeEvent = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: `${name}.${nanos.toString(16)}`, namespace } as KubeEvent['metadata'], // the server adds the rest
    involvedObject: toObjectReference(pod),
    type,
    reason,
    action,
    message:
      message.length > MAX_NOTE_CHARS
        ? message.slice(0, MAX_NOTE_CHARS - TRUNCATION_SUFFIX.length) + TRUNCATION_SUFFIX
        : message,
    source: {},
    firstTimestamp: null,
    lastTimestamp: null,
    eventTime: formatMicroTime(epoch, now),
    reportingComponent: schedulerName,
    reportingInstance: `${schedulerName}-${host}`,
  };
  if (seriesByKey.size === 0)
    setProcessTimer(ctx, 'series', SERIES_FINISH_MICROS, { type: 'SERIES' });
  const first: RecordedEventSeries = { name: event.metadata.name, namespace, count: 1, at: now };
  updateSchedulerState(ctx, { recentEventSeries: seriesByKey.with(key, first) });
  sendEventRequest(ctx, { method: 'POST', path: buildApiPath(EVENTS, { namespace }), body: event });
}

/** Runs every six minutes while any Event is remembered (finishSeries). */
export function finishSeries(ctx: SchedulerContext): void {
  let { recentEventSeries: seriesByKey } = ctx.state;
  for (const [key, event] of seriesByKey) {
    if (event.at > ctx.now - SERIES_FINISH_MICROS) continue;
    if (event.count > 2) writeSeries(ctx, event);
    seriesByKey = seriesByKey.without(key);
  }
  updateSchedulerState(ctx, { recentEventSeries: seriesByKey });
  if (seriesByKey.size > 0)
    setProcessTimer(ctx, 'series', SERIES_FINISH_MICROS, { type: 'SERIES' });
}

function writeSeries(
  ctx: SchedulerContext,
  { name, namespace, count, at }: RecordedEventSeries,
): void {
  sendEventRequest(ctx, {
    method: 'PATCH',
    path: buildApiPath(EVENTS, { namespace, name }),
    headers: { 'content-type': 'application/strategic-merge-patch+json' },
    body: { series: { count, lastObservedTime: formatMicroTime(ctx.state.epoch, at) } },
  });
}

function sendEventRequest(ctx: SchedulerContext, request: RequestOptions): void {
  const what: EventRequestTag = { type: 'EVENT_TOLD', ask: request, tries: 1 };
  sendRequest(ctx, request, what);
}

/** Any response from a server is final. Returns whether the response belonged to this module. */
export function handleEventResponse(ctx: SchedulerContext, { what, code }: ApiResult): boolean {
  if (what.type !== 'EVENT_TOLD') return false;
  const { ask: request, tries } = what as EventRequestTag;
  if (code === 0 && tries < MAX_TRIES)
    sendRequestAfter(ctx, RETRY_DELAY_MICROS, request, {
      ...what,
      tries: tries + 1,
    } as EventRequestTag);
  return true;
}

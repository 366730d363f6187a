import { randomFraction } from '../../kernel/random';
import { SortedMap } from '../../kernel/sortedMap';
import type { Body, Micros } from '../../kernel/types';
import { defineUpdate } from '../../kernel/update';
import { buildApiPath } from '../api';
import { type StepContext, updateState } from '../processLifecycle';
import { formatTimestamp } from '../time';
import type { KubeEvent, KubeObject, ObjectReference } from '../types';
import {
  type ApiResult,
  type ConnectedState,
  type RequestOptions,
  sendRequest,
  sendRequestAfter,
} from './apiClient';
import { type BucketRate, reserveToken, type TokenBucket } from './workqueue';

/** Records Kubernetes Events about objects (client-go tools/record: event.go, events_cache.go). */
export interface EventRecorder {
  readonly source: EventSourceInfo;
  /** Events recorded before, by key. A repeat only increments the count. */
  readonly eventLog: SortedMap<EventLogEntry>;
  /** Messages of similar Events, by aggregation key. */
  readonly aggregateRecords: SortedMap<AggregateRecord>;
  /** The spam filter's token bucket for each object. */
  readonly spamFilterBuckets: SortedMap<TokenBucket>;
  /**
   * Pending writes. Each component writes its Events one at a time, and its first entry is in
   * flight.
   */
  readonly queue: readonly EventWrite[];
}
interface EventSourceInfo {
  readonly component: string;
  readonly host?: string;
}
interface EventLogEntry {
  readonly name: string;
  readonly count: number;
  readonly first: string;
}
interface AggregateRecord {
  readonly messages: readonly string[];
  readonly at: Micros;
}
interface EventWrite {
  readonly event: KubeEvent;
  readonly isNew: boolean;
  /** Number of failed attempts. */
  readonly tries: number;
}

export type RecordingState = ConnectedState & { readonly recorder: EventRecorder };

/**
 * Per source and object: a burst of 25, then one every 5 minutes (events_cache.go, defaultSpamBurst
 * and Qps).
 */
const SPAM_FILTER_RATE: BucketRate = { burst: 25, every: 300_000_000 };
/**
 * From the tenth distinct message on, each within 10 minutes of the last, similar Events are
 * combined (defaultAggregate…).
 */
const AGGREGATE_MAX_EVENTS = 10;
const AGGREGATE_INTERVAL_MICROS = 600_000_000;
const COMBINED_PREFIX = '(combined from similar events): ';
/**
 * The delay before retrying an unreachable server. The first retry uses a random fraction of it
 * (event.go, defaultSleepDuration).
 */
const RETRY_DELAY_MICROS = 10_000_000;
const MAX_ATTEMPTS = 12;

const EVENT_RESOURCE = { apiVersion: 'v1', resource: 'events' };

export function createRecorder(source: EventSourceInfo): EventRecorder {
  const empty = SortedMap.of<never>();
  return { source, eventLog: empty, aggregateRecords: empty, spamFilterBuckets: empty, queue: [] };
}

/**
 * Records an Event with a verbatim `message`. An ObjectReference may have a `fieldPath` such as
 * `spec.containers{app}`. `component` names the source if a process has several.
 */
export function recordEvent<S extends RecordingState>(
  ctx: StepContext<S>,
  subject: KubeObject | ObjectReference,
  type: KubeEvent['type'],
  reason: string,
  message: string,
  component = ctx.state.recorder.source.component,
): void {
  const involvedObject = toObjectReference(subject);
  const { recorder, epoch } = ctx.state;
  const { kind, namespace = 'default', name = '', uid, fieldPath = '' } = involvedObject;
  const spamKey = `${component}/${kind}/${namespace}/${name}/${uid}`;
  const aggregateKey = `${spamKey}/${type}/${reason}`;
  const aggregate = addToAggregate(recorder.aggregateRecords.get(aggregateKey), message, ctx.now);
  const isCombined = aggregate.messages.length >= AGGREGATE_MAX_EVENTS;
  const key = isCombined ? aggregateKey : `${aggregateKey}/${fieldPath}/${message}`;
  const before = recorder.eventLog.get(key);
  const now = formatTimestamp(epoch, ctx.now);
  const logEntry: EventLogEntry =
    before === undefined
      ? { name: generateEventName(ctx, name), count: 1, first: now }
      : { ...before, count: before.count + 1 };
  // An Event over the rate limit is counted but not written.
  const budget = recorder.spamFilterBuckets.get(spamKey) ?? 0;
  const [wait, nextBudget] = reserveToken(budget, SPAM_FILTER_RATE, ctx.now);
  updateRecorder(ctx, {
    eventLog: recorder.eventLog.with(key, logEntry),
    // Drop the oldest message, so that the next new one is the tenth again.
    aggregateRecords: recorder.aggregateRecords.with(
      aggregateKey,
      isCombined ? { ...aggregate, messages: aggregate.messages.slice(1) } : aggregate,
    ),
    spamFilterBuckets: recorder.spamFilterBuckets.with(spamKey, wait > 0 ? budget : nextBudget),
  });
  if (wait > 0) return;
  const { host = '' } = recorder.source;
  const event: KubeEvent = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: logEntry.name, namespace } as KubeEvent['metadata'], // the server adds the rest
    involvedObject,
    reason,
    message: isCombined ? COMBINED_PREFIX + message : message,
    source: host === '' ? { component } : { component, host },
    firstTimestamp: logEntry.first,
    lastTimestamp: now,
    count: logEntry.count,
    type,
    eventTime: null,
    reportingComponent: component,
    reportingInstance: host,
  };
  const eventWrite = { event, isNew: before === undefined, tries: 0 };
  const isFirst = getCurrentWrite(ctx, component) === undefined;
  updateRecorder(ctx, { queue: [...ctx.state.recorder.queue, eventWrite] });
  if (isFirst) sendWrite(ctx, eventWrite);
}

interface EventWritePurpose extends Body {
  readonly type: 'EVENT_WRITTEN';
  readonly component: string;
}

/** Handles the result of an Event write. Returns false if the result is for another request. */
export function handleRecorderResult<S extends RecordingState>(
  ctx: StepContext<S>,
  { what, code }: ApiResult,
): boolean {
  if (what.type !== 'EVENT_WRITTEN') return false;
  const { component } = what as EventWritePurpose;
  const current = getCurrentWrite(ctx, component);
  if (current === undefined) return true;
  const { event, isNew, tries } = current;
  // The Event expired on the server after its hour, so create it again.
  if (!isNew && code === 404) {
    retryWrite(ctx, current, { event, isNew: true, tries });
    return true;
  }
  // Retry only if there was no response. Any response from a server is final.
  if (code === 0 && tries + 1 < MAX_ATTEMPTS) {
    const jitter = randomFraction(ctx.state.seed, `${ctx.self}/events`, ctx.state.connection.sent);
    const after = tries === 0 ? Math.round(RETRY_DELAY_MICROS * jitter) : RETRY_DELAY_MICROS;
    retryWrite(ctx, current, { event, isNew, tries: tries + 1 }, after);
    return true;
  }
  updateRecorder(ctx, { queue: ctx.state.recorder.queue.filter((entry) => entry !== current) });
  const next = getCurrentWrite(ctx, component);
  if (next !== undefined) sendWrite(ctx, next);
  return true;
}

/** Returns the write that a component has in flight. */
function getCurrentWrite<S extends RecordingState>(
  { state }: StepContext<S>,
  component: string,
): EventWrite | undefined {
  return state.recorder.queue.find(({ event }) => event.source.component === component);
}

function retryWrite<S extends RecordingState>(
  ctx: StepContext<S>,
  before: EventWrite,
  eventWrite: EventWrite,
  after = 0,
): void {
  const { queue } = ctx.state.recorder;
  updateRecorder(ctx, { queue: queue.map((entry) => (entry === before ? eventWrite : entry)) });
  sendWrite(ctx, eventWrite, after);
}

function sendWrite<S extends RecordingState>(
  ctx: StepContext<S>,
  { event, isNew }: EventWrite,
  after = 0,
): void {
  const { component = '' } = event.source;
  const purpose: EventWritePurpose = { type: 'EVENT_WRITTEN', component };
  const { namespace, name } = event.metadata;
  const { count, lastTimestamp, message } = event;
  const request: RequestOptions = isNew
    ? { method: 'POST', path: buildApiPath(EVENT_RESOURCE, { namespace }), body: event }
    : {
        method: 'PATCH',
        path: buildApiPath(EVENT_RESOURCE, { namespace, name }),
        headers: { 'content-type': 'application/strategic-merge-patch+json' },
        body: { count, lastTimestamp, message },
      };
  if (after > 0) sendRequestAfter(ctx, after, request, purpose);
  else sendRequest(ctx, request, purpose);
}

/**
 * Returns a name such as `web-x.18b1f2a3c4d5e6f7`: the object's name and the time in nanoseconds,
 * in hexadecimal.
 */
function generateEventName<S extends RecordingState>(
  { state, now }: StepContext<S>,
  name: string,
): string {
  // Events of the same instant differ in their last digits, as real nanoseconds would.
  const nanos = BigInt(state.epoch + now) * 1000n + BigInt(state.recorder.eventLog.size % 1000);
  return `${name}.${nanos.toString(16)}`;
}

function addToAggregate(
  before: AggregateRecord | undefined,
  message: string,
  now: Micros,
): AggregateRecord {
  if (before === undefined || now - before.at > AGGREGATE_INTERVAL_MICROS)
    return { messages: [message], at: now };
  const { messages } = before;
  return { messages: messages.includes(message) ? messages : [...messages, message], at: now };
}

export function toObjectReference(subject: KubeObject | ObjectReference): ObjectReference {
  if (!('metadata' in subject)) return subject;
  const { apiVersion, kind, metadata } = subject;
  const { namespace, name, uid, resourceVersion } = metadata;
  return namespace === undefined
    ? { kind, name, uid, apiVersion, resourceVersion }
    : { kind, namespace, name, uid, apiVersion, resourceVersion };
}

const updateEventRecorder = defineUpdate<EventRecorder>((recorder) => ({
  source: recorder.source,
  eventLog: recorder.eventLog,
  aggregateRecords: recorder.aggregateRecords,
  spamFilterBuckets: recorder.spamFilterBuckets,
  queue: recorder.queue,
}));

function updateRecorder<S extends RecordingState>(
  ctx: StepContext<S>,
  change: Partial<EventRecorder>,
): void {
  updateState<RecordingState>(ctx, { recorder: updateEventRecorder(ctx.state.recorder, change) });
}

import { randomFraction } from '../../base/kernel/random';
import { SortedMap } from '../../base/kernel/sortedMap';
import type { Body, Micros } from '../../base/kernel/types';
import type { AllFields } from '../../base/kernel/update';
import { buildApiPath, type Credentials } from '../api/api';
import { type EventContext, updateState } from '../api/processLifecycle';
import { formatTimestamp } from '../api/time';
import type { KubeEvent, KubeObject, ObjectReference } from '../api/types';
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
  /** What has been recorded, by object and component. */
  readonly subjects: SortedMap<SubjectRecord>;
  /** Number of distinct Events so far. */
  readonly eventCount: number;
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
interface SubjectRecord {
  readonly spamFilterBucket: TokenBucket;
  /** One for each type and reason. */
  readonly aggregates: readonly AggregateRecord[];
}
/** An Event recorded before. A repeat only increments the count. */
interface EventLogEntry {
  readonly fieldPath: string;
  /** null = the Event that combines similar ones. */
  readonly message: string | null;
  readonly name: string;
  readonly count: number;
  readonly first: string;
}
interface AggregateRecord {
  readonly type: string;
  readonly reason: string;
  readonly log: readonly EventLogEntry[];
  /** The recent distinct messages. */
  readonly messages: readonly string[];
  readonly at: Micros;
}
interface EventWrite {
  readonly event: KubeEvent;
  readonly isNew: boolean;
  /** The default is the connection's. */
  readonly credentials?: Credentials;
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

const NEW_SUBJECT: SubjectRecord = { spamFilterBucket: 0, aggregates: [] };

const EVENT_RESOURCE = { apiVersion: 'v1', resource: 'events' };

export function createRecorder(source: EventSourceInfo): EventRecorder {
  return { source, subjects: SortedMap.of(), eventCount: 0, queue: [] };
}

/**
 * Records an Event with a verbatim `message`. An ObjectReference may have a `fieldPath` such as
 * `spec.containers{app}`. `component` names the source if a process has several.
 */
export function recordEvent<S extends RecordingState>(
  ctx: EventContext<S>,
  subject: KubeObject | ObjectReference,
  type: KubeEvent['type'],
  reason: string,
  message: string,
  component = ctx.state.recorder.source.component,
  credentials?: Credentials,
): void {
  const involvedObject = toObjectReference(subject);
  const { recorder, epoch } = ctx.state;
  const { kind, namespace = 'default', name = '', uid, fieldPath = '' } = involvedObject;
  // The UID comes first, so that keys differ early.
  const key = `${uid}/${component}/${kind}/${namespace}/${name}`;
  const { spamFilterBucket, aggregates } = recorder.subjects.get(key) ?? NEW_SUBJECT;
  const similar = aggregates.find((other) => other.reason === reason && other.type === type);
  const messages = addMessage(similar, message, ctx.now);
  const isCombined = messages.length >= AGGREGATE_MAX_EVENTS;
  const before = similar?.log.findLast((entry) =>
    isCombined
      ? entry.message === null
      : entry.message === message && entry.fieldPath === fieldPath,
  );
  const now = formatTimestamp(epoch, ctx.now);
  const logEntry: EventLogEntry = {
    fieldPath,
    message: isCombined ? null : message,
    name: before?.name ?? generateEventName(ctx, name),
    count: (before?.count ?? 0) + 1,
    first: before?.first ?? now,
  };
  const aggregate: AggregateRecord = {
    type,
    reason,
    log: replaceOrAppend(similar?.log ?? [], before, logEntry),
    // Drop the oldest message, so that the next new one is the tenth again.
    messages: isCombined ? messages.slice(1) : messages,
    at: ctx.now,
  };
  // An Event over the rate limit is counted but not written.
  const [wait, nextBucket] = reserveToken(spamFilterBucket, SPAM_FILTER_RATE, ctx.now);
  const draft = draftRecorder(ctx);
  if (before === undefined) draft.eventCount += 1;
  draft.subjects = recorder.subjects.with(key, {
    spamFilterBucket: wait > 0 ? spamFilterBucket : nextBucket,
    aggregates: replaceOrAppend(aggregates, similar, aggregate),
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
  const eventWrite = {
    event,
    isNew: before === undefined,
    tries: 0,
    ...(credentials && { credentials }),
  };
  const isFirst = getCurrentWrite(ctx, component) === undefined;
  draft.queue = [...draft.queue, eventWrite];
  if (isFirst) sendWrite(ctx, eventWrite);
}

interface EventWritePurpose extends Body {
  readonly type: 'EVENT_WRITTEN';
  readonly component: string;
}

/** Handles the result of an Event write. Returns false if the result is for another request. */
export function handleRecorderResult<S extends RecordingState>(
  ctx: EventContext<S>,
  { what, code }: ApiResult,
): boolean {
  if (what.type !== 'EVENT_WRITTEN') return false;
  const { component } = what as EventWritePurpose;
  const current = getCurrentWrite(ctx, component);
  if (current === undefined) return true;
  const { isNew, tries } = current;
  // The Event expired on the server after its hour, so create it again.
  if (!isNew && code === 404) {
    retryWrite(ctx, current, { ...current, isNew: true });
    return true;
  }
  // Retry only if there was no response. Any response from a server is final.
  if (code === 0 && tries + 1 < MAX_ATTEMPTS) {
    const jitter = randomFraction(ctx.state.seed, `${ctx.self}/events`, ctx.state.connection.sent);
    const after = tries === 0 ? Math.round(RETRY_DELAY_MICROS * jitter) : RETRY_DELAY_MICROS;
    retryWrite(ctx, current, { ...current, tries: tries + 1 }, after);
    return true;
  }
  draftRecorder(ctx).queue = ctx.state.recorder.queue.filter((entry) => entry !== current);
  const next = getCurrentWrite(ctx, component);
  if (next !== undefined) sendWrite(ctx, next);
  return true;
}

/** Returns the write that a component has in flight. */
function getCurrentWrite<S extends RecordingState>(
  { state }: EventContext<S>,
  component: string,
): EventWrite | undefined {
  return state.recorder.queue.find(({ event }) => event.source.component === component);
}

function retryWrite<S extends RecordingState>(
  ctx: EventContext<S>,
  before: EventWrite,
  eventWrite: EventWrite,
  after = 0,
): void {
  const { queue } = ctx.state.recorder;
  draftRecorder(ctx).queue = replaceOrAppend(queue, before, eventWrite);
  sendWrite(ctx, eventWrite, after);
}

function sendWrite<S extends RecordingState>(
  ctx: EventContext<S>,
  { event, isNew, credentials }: EventWrite,
  after = 0,
): void {
  const { component = '' } = event.source;
  const purpose: EventWritePurpose = { type: 'EVENT_WRITTEN', component };
  const { namespace, name } = event.metadata;
  const { count, lastTimestamp, message } = event;
  const write: RequestOptions = isNew
    ? { method: 'POST', path: buildApiPath(EVENT_RESOURCE, { namespace }), body: event }
    : {
        method: 'PATCH',
        path: buildApiPath(EVENT_RESOURCE, { namespace, name }),
        headers: { 'content-type': 'application/strategic-merge-patch+json' },
        body: { count, lastTimestamp, message },
      };
  const request = credentials ? { ...write, credentials } : write;
  if (after > 0) sendRequestAfter(ctx, after, request, purpose);
  else sendRequest(ctx, request, purpose);
}

/**
 * Returns a name such as `web-x.18b1f2a3c4d5e6f7`: the object's name and the time in nanoseconds,
 * in hexadecimal.
 */
function generateEventName<S extends RecordingState>(
  { state, now }: EventContext<S>,
  name: string,
): string {
  // Events of the same instant differ in their last digits, as real nanoseconds would.
  const nanos = BigInt(state.epoch + now) * 1000n + BigInt(state.recorder.eventCount % 1000);
  return `${name}.${nanos.toString(16)}`;
}

function addMessage(
  before: AggregateRecord | undefined,
  message: string,
  now: Micros,
): readonly string[] {
  if (before === undefined || now - before.at > AGGREGATE_INTERVAL_MICROS) return [message];
  const { messages } = before;
  return messages.includes(message) ? messages : [...messages, message];
}

function replaceOrAppend<T>(list: readonly T[], old: T | undefined, item: T): readonly T[] {
  return list.toSpliced(old === undefined ? list.length : list.indexOf(old), 1, item);
}

export function toObjectReference(subject: KubeObject | ObjectReference): ObjectReference {
  if (!('metadata' in subject)) return subject;
  const { apiVersion, kind, metadata } = subject;
  const { namespace, name, uid, resourceVersion } = metadata;
  return namespace === undefined
    ? { kind, name, uid, apiVersion, resourceVersion }
    : { kind, namespace, name, uid, apiVersion, resourceVersion };
}

function draftRecorder(ctx: EventContext<RecordingState>): AllFields<EventRecorder> {
  const { source, subjects, eventCount, queue } = ctx.state.recorder;
  const copy = { source, subjects, eventCount, queue };
  updateState(ctx, { recorder: copy });
  return copy;
}

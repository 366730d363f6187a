/** Informers: caches that list and watch the API server, as client-go's reflector does. */

import { randomFraction } from '../../base/kernel/random';
import { SortedMap } from '../../base/kernel/sortedMap';
import type { Body, Micros } from '../../base/kernel/types';
import type { AllFields, Draft } from '../../base/kernel/update';
import { type ApiWatch, buildApiPath, getObjectKey } from '../api/api';
import type { EventContext } from '../api/processLifecycle';
import { addNote, setProcessTimer } from '../api/processLifecycle';
import type { KubeList, KubeObject, Status } from '../api/types';
import {
  type ApiResult,
  type ConnectedState,
  cancelRequest,
  type DelayedRequestBody,
  draftConnection,
  type Informer,
  type InformerOptions,
  removePendingRequests,
  sendRequest,
  setConnection,
  settleRequests,
} from './apiClient';
import {
  classifyWatchFailure,
  getBackoff,
  isVersionUnavailable,
  isVeryShortWatch,
  type ReflectorEvent,
  reflectorChart,
  UNANSWERED_RETRY_MICROS,
  type WatchFailure,
} from './reflector';

/** A change that an informer reports for one object. */
export interface InformerChange<O extends KubeObject = KubeObject> {
  readonly informer: string;
  readonly type: 'added' | 'updated' | 'deleted';
  readonly object: O;
  /** The previously cached object; null = none. */
  readonly before: O | null;
}

/** The results of the process's own requests and the changes to its caches, in order. */
export interface ClientUpdates {
  readonly results: readonly ApiResult[];
  readonly changes: readonly InformerChange[];
}
const NO_UPDATES: ClientUpdates = { results: [], changes: [] };

function copyInformer(informer: Informer): AllFields<Informer> {
  return {
    apiVersion: informer.apiVersion,
    resource: informer.resource,
    namespace: informer.namespace,
    query: informer.query,
    credentials: informer.credentials,
    standsIn: informer.standsIn,
    chart: informer.chart,
    objects: informer.objects,
    version: informer.version,
    lastReceivedAt: informer.lastReceivedAt,
    hasSynced: informer.hasSynced,
    needsConsistentList: informer.needsConsistentList,
    failures: informer.failures,
    stream: informer.stream,
    watchedSince: informer.watchedSince,
    watchProgress: informer.watchProgress,
  };
}

/** Starts an informer, which lists immediately, or else watches from what it has `listed` already. */
export function startInformer<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  options: InformerOptions,
  listed?: ListedObjects,
): void {
  const initialChart = reflectorChart.start({});
  const informer: Informer = {
    ...options,
    chart: initialChart,
    objects: SortedMap.of(),
    version: '',
    lastReceivedAt: ctx.now,
    hasSynced: false,
    needsConsistentList: false,
    failures: 0,
    stream: '',
    watchedSince: ctx.now,
    watchProgress: 'requested',
  };
  setConnection(ctx, { informers: ctx.state.connection.informers.with(name, informer) });
  if (listed === undefined) startList(ctx, name);
  else onListed(ctx, name, listed);
}

export interface ListedObjects {
  readonly items: readonly KubeObject[];
  readonly version: string;
}

/** Stops an informer, canceling its requests and retries. */
export function stopInformer<S extends ConnectedState>(ctx: EventContext<S>, name: string): void {
  for (const { request, what } of ctx.state.connection.calls)
    if ((what as ListingPurpose).informer === name) cancelRequest(ctx, request.id);
  ctx.effects.push({ kind: 'cancel', key: `relist/${name}` });
  setConnection(ctx, { informers: ctx.state.connection.informers.without(name) });
}

/** True once all of the process's informers have listed. */
export function hasSynced({ connection }: ConnectedState): boolean {
  return connection.informers.values().every((informer) => informer.hasSynced);
}

/** Returns an informer's objects in key order. */
export function listCached<O extends KubeObject>(state: ConnectedState, name: string): O[] {
  // The caller names an informer of this kind.
  return [...(state.connection.informers.get(name)?.objects.values() ?? [])] as O[];
}

export function getCached<O extends KubeObject>(
  state: ConnectedState,
  name: string,
  key: string,
): O | null {
  return (state.connection.informers.get(name)?.objects.get(key) as O | undefined) ?? null;
}

/** Handles an event for the API client. Returns null if the event is not for the client. */
export function handleClientEvent<S extends ConnectedState>(
  ctx: EventContext<S>,
): ClientUpdates | null {
  const { body } = ctx.event;
  switch (body.type) {
    case 'ApiWatch':
      return { results: [], changes: onWatchEvents(ctx, body as ApiWatch) };
    case 'RELIST':
    case 'REWATCH': {
      const { informer } = body as RetryBody;
      transitionReflector(ctx, informer, 'RETRIED');
      if (body.type === 'RELIST') startList(ctx, informer);
      else startWatch(ctx, informer);
      return NO_UPDATES;
    }
    case 'API_CALL': {
      const { ask, what } = body as DelayedRequestBody;
      sendRequest(ctx, ask, what);
      return NO_UPDATES;
    }
    case 'ApiResponse':
    case 'ApiRefused':
    case 'ApiAccepted':
    case 'API_DIAL':
    case 'API_RETRY':
    case 'API_TIMEOUT':
    case 'UNREACHABLE': {
      const results: ApiResult[] = [];
      const changes: InformerChange[] = [];
      for (const result of settleRequests(ctx, body)) {
        if (result.what.type === 'LISTING') changes.push(...onListOrWatchResult(ctx, result));
        else results.push(result);
        if (result.error !== '') noteFailure(ctx, result);
      }
      return { results, changes };
    }
    default:
      return null;
  }
}

/** Requests whose failure leaves no other record. */
const LOGGED_PURPOSES = /^(LEASE_(FOUND|WRITTEN)|NODE_|STATUS_|EVENT_WRITTEN)/;

/** Only a process on a machine has a log for it. A missing or changed object is part of its work. */
function noteFailure<S extends ConnectedState>(
  ctx: EventContext<S>,
  { what, request, code, error }: ApiResult,
): void {
  const { hosting, os } = ctx.state;
  if ((hosting ?? os) && code !== 404 && code !== 409 && LOGGED_PURPOSES.test(what.type))
    addNote(ctx, 'requestFailed', { purpose: what.type, path: request.path, code, error });
}

interface RetryBody extends Body {
  readonly type: 'RELIST' | 'REWATCH';
  readonly informer: string;
}

/** Tags the list and watch requests of informers. */
interface ListingPurpose extends Body {
  readonly type: 'LISTING';
  readonly informer: string;
}
function createListingPurpose(informer: string): ListingPurpose {
  return { type: 'LISTING', informer };
}

/**
 * The first list accepts whatever the server's cache holds, and later ones nothing older than what
 * the informer has seen (reflector.go, relistResourceVersion).
 */
function startList<S extends ConnectedState>(ctx: EventContext<S>, name: string): void {
  const { version, needsConsistentList } = getInformer(ctx, name);
  const query = needsConsistentList ? '' : `resourceVersion=${version || 0}`;
  sendRequest(ctx, buildReadRequest(ctx, name, query), createListingPurpose(name));
}

function buildReadRequest<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  query: string,
) {
  const { credentials, standsIn } = getInformer(ctx, name);
  return {
    method: 'GET',
    path: buildInformerPath(ctx, name, query),
    ...(credentials && { credentials }),
    ...(standsIn && { standsIn }),
  } as const;
}

/**
 * client-go asks the server to end a watch after 5 to 10 minutes (reflector.go, minWatchTimeout).
 */
const MIN_WATCH_TIMEOUT_SECONDS = 300;

function startWatch<S extends ConnectedState>(ctx: EventContext<S>, name: string): void {
  const informer = getInformer(ctx, name);
  const jitter = Math.floor(MIN_WATCH_TIMEOUT_SECONDS * randomJitter(ctx, name));
  const query = `allowWatchBookmarks=true&resourceVersion=${informer.version}&timeoutSeconds=${MIN_WATCH_TIMEOUT_SECONDS + jitter}&watch=true`;
  const stream = sendRequest(ctx, buildReadRequest(ctx, name, query), createListingPurpose(name));
  setInformer(ctx, name, { stream, watchedSince: ctx.now, watchProgress: 'requested' });
}

function buildInformerPath<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  query: string,
): string {
  const informer = getInformer(ctx, name);
  const fullQuery = [informer.query, query].filter((part) => part !== '').join('&');
  return `${buildApiPath(informer, informer)}${fullQuery === '' ? '' : `?${fullQuery}`}`;
}

/**
 * Derived from the process, the informer and the request count, so it is deterministic but
 * different each time.
 */
function randomJitter<S extends ConnectedState>(
  { self, state }: EventContext<S>,
  name: string,
): number {
  return randomFraction(state.seed, `${self}/${name}`, state.connection.sent);
}

function onListOrWatchResult<S extends ConnectedState>(
  ctx: EventContext<S>,
  result: ApiResult,
): readonly InformerChange[] {
  const name = (result.what as ListingPurpose).informer;
  const informer = getInformer(ctx, name);
  const { error } = result;
  if (informer.chart.value === 'watching') {
    // The events of a watch that has started arrive separately.
    if (error === '') setInformer(ctx, name, { failures: 0, watchProgress: 'open' });
    else onWatchFailure(ctx, name, result);
    return [];
  }
  if (error === '') {
    const { items, metadata } = result.body as KubeList;
    return onListed(ctx, name, { items, version: metadata.resourceVersion });
  }
  if (isVersionUnavailable(result) && !informer.needsConsistentList) {
    setInformer(ctx, name, { needsConsistentList: true });
    startList(ctx, name);
  } else addNote(ctx, 'listFailed', { informer: name, error, after: backOff(ctx, name, 'FAILED') });
  return [];
}

function onListed<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  { items, version }: ListedObjects,
): readonly InformerChange[] {
  const objects = SortedMap.of(items.map((object) => [getObjectKey(object), object] as const));
  const changes = diffCaches(name, getInformer(ctx, name).objects, objects);
  setInformer(ctx, name, {
    objects,
    version,
    lastReceivedAt: ctx.now,
    hasSynced: true,
    needsConsistentList: false,
  });
  transitionReflector(ctx, name, 'LISTED');
  startWatch(ctx, name);
  return changes;
}

/** Returns the changes between the cache and a new list, including deletions that were missed. */
function diffCaches(
  informer: string,
  before: SortedMap<KubeObject>,
  after: SortedMap<KubeObject>,
): InformerChange[] {
  const changes: InformerChange[] = [];
  for (const [key, object] of after) {
    const old = before.get(key) ?? null;
    if (old === null) changes.push({ informer, type: 'added', object, before: null });
    else if (old.metadata.resourceVersion !== object.metadata.resourceVersion)
      changes.push({ informer, type: 'updated', object, before: old });
  }
  for (const [key, object] of before)
    if (!after.has(key)) changes.push({ informer, type: 'deleted', object, before: object });
  return changes;
}

function onWatchEvents<S extends ConnectedState>(
  ctx: EventContext<S>,
  { id, events, ends }: ApiWatch,
): readonly InformerChange[] {
  const name = ctx.state.connection.informers.findKey(({ stream }) => stream === id);
  if (name === undefined) {
    // The stream is not an informer's, but it has ended all the same.
    if (ends === true) removeWatchRequest(ctx, id);
    return [];
  }
  const informer = getInformer(ctx, name);
  const changes: InformerChange[] = [];
  let { objects, version } = informer;
  for (const event of events) {
    if (event.type === 'ERROR') {
      cancelRequest(ctx, id);
      setInformer(ctx, name, { objects, version });
      // For an ERROR, `object` is a Status. Every client must expect 410.
      const { code = 500, message = '' } = event.object as unknown as Status;
      onWatchFailure(ctx, name, { code, error: message });
      return changes;
    }
    const eventVersion = event.object.metadata.resourceVersion;
    // A duplicate, or older than the cache.
    if (version !== '' && Number(eventVersion) <= Number(version)) continue;
    version = eventVersion;
    if (event.type === 'BOOKMARK') continue;
    const { object } = event;
    const key = getObjectKey(object);
    const before = objects.get(key) ?? null;
    if (event.type !== 'DELETED') {
      objects = objects.with(key, object);
      changes.push({ informer: name, type: before === null ? 'added' : 'updated', object, before });
    } else if (before !== null) {
      objects = objects.without(key);
      changes.push({ informer: name, type: 'deleted', object, before });
    }
  }
  const draft = draftInformer(ctx, name);
  draft.objects = objects;
  draft.version = version;
  draft.lastReceivedAt = ctx.now;
  draft.failures = 0;
  if (events.length > 0) draft.watchProgress = 'delivering';
  if (ends === true) {
    removeWatchRequest(ctx, id);
    onWatchEnded(ctx, name);
  }
  return changes;
}

function removeWatchRequest<S extends ConnectedState>(ctx: EventContext<S>, id: string): void {
  removePendingRequests(
    ctx,
    ctx.state.connection.calls.filter(({ request }) => request.id === id),
  );
}

function onWatchEnded<S extends ConnectedState>(ctx: EventContext<S>, name: string): void {
  if (isVeryShortWatch(getInformer(ctx, name), ctx.now)) {
    noteWatchFailure(ctx, name, 'very short watch', backOff(ctx, name, 'FAILED'));
    return;
  }
  transitionReflector(ctx, name, 'ENDED');
  startWatch(ctx, name);
}

function onWatchFailure<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  failure: WatchFailure,
): void {
  const informer = getInformer(ctx, name);
  switch (classifyWatchFailure(informer, failure)) {
    case 'closed':
      onWatchEnded(ctx, name);
      return;
    case 'unanswered':
      scheduleRetry(ctx, name, 'REFUSED', UNANSWERED_RETRY_MICROS);
      noteWatchFailure(ctx, name, failure.error, UNANSWERED_RETRY_MICROS);
      return;
    case 'refused':
      noteWatchFailure(ctx, name, failure.error, backOff(ctx, name, 'REFUSED'));
      return;
    case 'expired':
      addNote(ctx, 'relist', { informer: name, version: informer.version });
      backOff(ctx, name, 'EXPIRED');
      return;
    case 'other':
      noteWatchFailure(ctx, name, failure.error, backOff(ctx, name, 'FAILED'));
  }
}

/** Call it once the retry is scheduled. */
function noteWatchFailure<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  error: string,
  after: Micros,
): void {
  const { chart, watchProgress } = getInformer(ctx, name);
  const resumes = chart.value === 'resuming';
  const wasOpen = watchProgress !== 'requested';
  addNote(ctx, 'watchFailed', { informer: name, error, after, resumes, wasOpen });
}

type RetryReason = 'EXPIRED' | 'FAILED' | 'REFUSED';

/** Schedules the next list or watch, and returns the delay. */
function backOff<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  reason: RetryReason,
): Micros {
  const backoff = getBackoff(getInformer(ctx, name).failures);
  const after = Math.round(backoff * (1 + randomJitter(ctx, name)));
  scheduleRetry(ctx, name, reason, after);
  return after;
}

function scheduleRetry<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  reason: RetryReason,
  after: Micros,
): void {
  setInformer(ctx, name, { failures: getInformer(ctx, name).failures + 1, stream: '' });
  transitionReflector(ctx, name, reason);
  const body: RetryBody = { type: reason === 'REFUSED' ? 'REWATCH' : 'RELIST', informer: name };
  // An informer has one timer, whichever request it repeats.
  setProcessTimer(ctx, `relist/${name}`, after, body);
}

function transitionReflector<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  type: ReflectorEvent['type'],
): void {
  const informer = getInformer(ctx, name);
  const next = reflectorChart.transition(informer.chart, { type });
  setInformer(ctx, name, { chart: next });
}

function getInformer<S extends ConnectedState>({ state }: EventContext<S>, name: string): Informer {
  const informer = state.connection.informers.get(name);
  if (informer === undefined) throw new Error(`${name} is followed`);
  return informer;
}

function setInformer<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  change: Partial<Informer>,
): void {
  Object.assign(draftInformer(ctx, name), change);
}

function draftInformer(ctx: EventContext<ConnectedState>, name: string): Draft<Informer> {
  const copy = copyInformer(getInformer(ctx, name)) as Informer; // undefined stands for absent
  const connection = draftConnection(ctx);
  connection.informers = connection.informers.with(name, copy);
  return copy;
}

/** Informers: caches that list and watch the API server, as client-go's reflector does. */

import { randomFraction } from '../../base/kernel/random';
import { SortedMap } from '../../base/kernel/sortedMap';
import { createChart, setup } from '../../base/kernel/statechart';
import type { Body } from '../../base/kernel/types';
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

/** A change that an informer reports for one object. */
export interface InformerChange<O extends KubeObject = KubeObject> {
  readonly informer: string;
  readonly type: 'added' | 'updated' | 'deleted';
  readonly object: O;
  /** The previously cached object; null = none. */
  readonly before: O | null;
}

type ReflectorEvent = { readonly type: 'LISTED' | 'EXPIRED' | 'ENDED' | 'FAILED' | 'RETRIED' };

/** The statechart of a reflector. */
export const reflectorChart = createChart<unknown, ReflectorEvent>(
  setup({ types: { context: {}, events: {} as ReflectorEvent } }).createMachine({
    id: 'reflector',
    context: {},
    initial: 'listing',
    states: {
      listing: { on: { LISTED: 'watching', FAILED: 'waiting' } },
      watching: {
        on: {
          // The version is too old, so everything is listed again after the usual backoff.
          EXPIRED: 'waiting',
          // The server closes each watch after a few minutes, and it resumes from the last version
          // seen.
          ENDED: { target: 'watching', reenter: true },
          FAILED: 'waiting',
        },
      },
      waiting: { on: { RETRIED: 'listing' } },
    },
  }),
);

/**
 * client-go's backoff between failed attempts: 0.8 s, doubling up to 30 s, with jitter of up to
 * 100% (tools/cache/reflector.go). There it starts over after two minutes without a failure, and
 * here as soon as a watch starts.
 */
const BACKOFF_MICROS = { initial: 800_000, max: 30_000_000 };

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
    failures: informer.failures,
    stream: informer.stream,
  };
}

/** Starts an informer, which lists immediately. */
export function startInformer<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  options: InformerOptions,
): void {
  const [initialChart] = reflectorChart.start({});
  const informer: Informer = {
    ...options,
    chart: initialChart,
    objects: SortedMap.of(),
    version: '',
    lastReceivedAt: ctx.now,
    hasSynced: false,
    failures: 0,
    stream: '',
  };
  setConnection(ctx, { informers: ctx.state.connection.informers.with(name, informer) });
  startList(ctx, name, ANY_VERSION_QUERY);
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
      relist(ctx, (body as RelistBody).informer);
      return NO_UPDATES;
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

interface RelistBody extends Body {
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

/** Accepts whatever the server's cache holds. */
const ANY_VERSION_QUERY = 'resourceVersion=0';
/** Requires the newest state. */
const CONSISTENT_READ_QUERY = '';

function startList<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  versionQuery: string,
): void {
  sendRequest(ctx, buildReadRequest(ctx, name, versionQuery), createListingPurpose(name));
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
  setInformer(ctx, name, { stream });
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
  const isWatching = informer.chart.value === 'watching';
  if (result.error !== '') {
    // The server no longer has that version, or does not have it yet (isExpiredError,
    // isTooLargeResourceVersionError).
    const isUnavailable =
      result.code === 410 || result.error.includes('Too large resource version');
    if (!isWatching && isUnavailable && result.request.path.includes('resourceVersion='))
      startList(ctx, name, CONSISTENT_READ_QUERY);
    else if (isWatching && result.code === 410) onWatchExpired(ctx, name);
    else onInformerFailure(ctx, name, result.error);
    return [];
  }
  if (isWatching) {
    // A watch has started, and its events arrive separately. A list alone does not end the backoff,
    // or a client that may list but not watch would list every second.
    if (informer.failures > 0) setInformer(ctx, name, { failures: 0 });
    return [];
  }
  const objectList = result.body as KubeList;
  const objects = SortedMap.of(
    objectList.items.map((object) => [getObjectKey(object), object] as const),
  );
  const changes = diffCaches(name, informer.objects, objects);
  setInformer(ctx, name, {
    objects,
    version: objectList.metadata.resourceVersion,
    lastReceivedAt: ctx.now,
    hasSynced: true,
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
      const status = event.object as unknown as Status;
      if (status.code === 410) onWatchExpired(ctx, name);
      else onInformerFailure(ctx, name, status.message ?? '');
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
  if (ends === true) {
    removeWatchRequest(ctx, id);
    transitionReflector(ctx, name, 'ENDED');
    startWatch(ctx, name);
  }
  return changes;
}

function removeWatchRequest<S extends ConnectedState>(ctx: EventContext<S>, id: string): void {
  removePendingRequests(
    ctx,
    ctx.state.connection.calls.filter(({ request }) => request.id === id),
  );
}

function onWatchExpired<S extends ConnectedState>(ctx: EventContext<S>, name: string): void {
  addNote(ctx, 'relist', { informer: name, version: getInformer(ctx, name).version });
  backOff(ctx, name, 'EXPIRED');
}

function onInformerFailure<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  error: string,
): void {
  addNote(ctx, 'listFailed', { informer: name, error, after: backOff(ctx, name, 'FAILED') });
}

/** Schedules the next list and returns the delay. */
function backOff<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  reason: 'EXPIRED' | 'FAILED',
): number {
  const informer = getInformer(ctx, name);
  setInformer(ctx, name, { failures: informer.failures + 1, stream: '' });
  transitionReflector(ctx, name, reason);
  const wait = Math.min(BACKOFF_MICROS.initial * 2 ** informer.failures, BACKOFF_MICROS.max);
  const after = Math.round(wait * (1 + randomJitter(ctx, name)));
  const body: RelistBody = { type: 'RELIST', informer: name };
  setProcessTimer(ctx, `relist/${name}`, after, body);
  return after;
}

function relist<S extends ConnectedState>(ctx: EventContext<S>, name: string): void {
  transitionReflector(ctx, name, 'RETRIED');
  // Never list a version older than one already seen (reflector.go, relistResourceVersion).
  const { version } = getInformer(ctx, name);
  startList(ctx, name, version === '' ? ANY_VERSION_QUERY : `resourceVersion=${version}`);
}

function transitionReflector<S extends ConnectedState>(
  ctx: EventContext<S>,
  name: string,
  type: ReflectorEvent['type'],
): void {
  const informer = getInformer(ctx, name);
  const [next] = reflectorChart.transition(informer.chart, { type });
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

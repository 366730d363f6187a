import { drawInteger } from '../../../kernel/draw';
import type { ApiResponse } from '../../../kube/api';
import { wake } from '../../../kube/daemon';
import { readSelector } from '../../../kube/labelSelectors';
import type { KubeList, KubeObject, Status } from '../../../kube/types';
import { plainRange, prefixInterval } from '../../etcd/mvcc/keys';
import type { RangeResponse } from '../../etcd/mvcc/types';
import { COMPACTED } from '../../etcd/sim/errors';
import type { Kind } from '../kinds/kind';
import type { InFlight, Reply, RequestInfo, Verdict, Watcher } from '../types';
import { record } from './audit';
import { askProgress, objectsUnder } from './cache';
import { anyKindOfKey } from './definitions';
import { askEtcd, decode, type ServerTurn } from './etcd';
import { setFlight } from './fairness';
import { fieldsOf, filterOf, neededBy, openWatcher, tellNeeded } from './fanout';
import { badRequest, expired, notFound, refusal, refuse, timeout, unknownError } from './status';
import { scaleOf } from './subresources';
import { formOf } from './table';

/** Gets, lists and watches: the newest by way of etcd, or whatever the cache holds for who is content with that. */

const WAITS: Verdict = { event: 'WAITS' };

export function read(turn: ServerTurn, flight: InFlight): Verdict {
  const { info } = flight;
  const kind = flight.kind as Kind; // routing has found it
  if (info.verb === 'get') return readOne(turn, flight, kind);
  const refused = optionError(kind, info);
  if (refused !== null) return refuse(refused);
  if (!turn.state.cache.isReady) return WAITS;
  return info.verb === 'watch' ? watch(turn, flight, kind) : list(turn, flight, kind);
}

export function registryKey(
  { prefix, isNamespaced }: Kind,
  namespace: string,
  name: string,
): string {
  return isNamespaced ? `${prefix}${namespace}/${name}` : `${prefix}${name}`;
}

function optionError(kind: Kind, { query }: RequestInfo): Status | null {
  const { resourceVersion = '', labelSelector = '', fieldSelector = '' } = query;
  const labels = readSelector(labelSelector);
  if (typeof labels === 'string') return badRequest(labels);
  const fields = readSelector(fieldSelector);
  if (typeof fields === 'string')
    return badRequest(`invalid selector: '${fieldSelector}'; can't understand '${fieldSelector}'`);
  const unknown = fields.find(({ key }) => !(key in fieldsOf(kind, EMPTY)));
  if (unknown !== undefined) return badRequest(fieldError(kind, unknown.key));
  if (query.continue !== undefined && resourceVersion !== '' && resourceVersion !== '0')
    return badRequest('specifying resource version is not allowed when using continue');
  return /^\d*$/.test(resourceVersion)
    ? null
    : badRequest(
        `invalid resource version: strconv.ParseUint: parsing "${resourceVersion}": invalid syntax`,
      );
}

/** Any object has the fields that its kind can be chosen by. */
const EMPTY = { metadata: { name: '' }, spec: {}, status: {} } as unknown as KubeObject;

/** Kinds with fields of their own say it shorter (pkg/apis/core/v1/conversion.go). */
function fieldError(kind: Kind, field: string): string {
  if (kind.type === 'Job') return `field label "${field}" not supported for Job`;
  return kind.custom || Object.keys(kind.fields(EMPTY)).length > 0
    ? `field label not supported: ${field}`
    : `"${field}" is not a known field selector: only "metadata.name", "metadata.namespace"`;
}

function readOne(turn: ServerTurn, flight: InFlight, kind: Kind): Verdict {
  const { namespace, name, query, subresource } = flight.info;
  const { cache } = turn.state;
  const { resourceVersion = '' } = query;
  const key = registryKey(kind, namespace, name);
  const isFromCache =
    resourceVersion !== '' && cache.isReady && cache.revision >= Number(resourceVersion);
  if (!isFromCache && !flight.isCurrent) {
    askEtcd(turn, plainRange({ key, end: '' }), 'object', flight.request.id);
    return WAITS;
  }
  const found = isFromCache ? (cache.objects.get(key) ?? null) : flight.existing;
  if (found === null) return refuse(notFound(kind, name));
  const body = subresource === 'scale' ? scaleOf(found, kind) : found;
  return { event: 'ANSWERED', reply: { code: 200, body } };
}

/** Without a version a list must be as new as etcd: the cache proves that it is (KEP 2340, since 1.31). */
function list(turn: ServerTurn, flight: InFlight, kind: Kind): Verdict {
  const { info, request } = flight;
  const { resourceVersion = '', resourceVersionMatch = '', limit = '0' } = info.query;
  const { cache } = turn.state;
  const asked = Number(resourceVersion);
  const isExact = resourceVersionMatch === 'Exact' || (Number(limit) > 0 && asked > 0);
  if (info.query.continue !== undefined || (isExact && resourceVersionMatch !== 'NotOlderThan'))
    return askPage(turn, flight, kind, asked);
  if (resourceVersion === '' && flight.revision === null) {
    const { key, end } = prefixInterval(kind.prefix);
    askEtcd(turn, { ...plainRange({ key, end }), countOnly: true }, 'revision', request.id);
    return WAITS;
  }
  const least = resourceVersion === '' ? (flight.revision ?? 0) : asked;
  if (cache.revision < least) return waitFor(turn, flight, least);
  const items = objectsUnder(turn, kind.prefix).filter(filterOf(kind, info));
  const body = listOf(kind, info, items, { revision: cache.revision, count: items.length });
  const needed = neededBy(request, cache.objects, (key) => anyKindOfKey(turn, key));
  return {
    event: 'ANSWERED',
    reply: { code: 200, body: needed.length > 0 ? { ...body, needed } : body },
  };
}

/** A reader waits so long for the cache, and asks how far it is each 100 ms (cacher/watch_cache.go, blockTimeout; progress.go). */
const PATIENCE = 3_000_000;
const PROGRESS = 100_000;

function waitFor(turn: ServerTurn, flight: InFlight, revision: number): Verdict {
  const { id } = flight.request;
  const late: LateBody = { type: 'TOO_LATE', id };
  // Whoever waits already is looked at again with every change.
  if (flight.revision !== revision || flight.tries === 0) {
    wake(turn, `late/${id}`, PATIENCE, late);
    wake(turn, 'progress', PROGRESS, { type: 'PROGRESS' });
    askProgress(turn);
  }
  return { event: 'WAITS', flight: { ...flight, revision, tries: 1 } };
}

/** A reader has waited long enough for the cache. */
export interface LateBody {
  readonly type: 'TOO_LATE';
  /** Of its request. */
  readonly id: string;
}

/** The cache is asked for again, as long as somebody waits for it. */
export function checkProgress(turn: ServerTurn): void {
  if (!turn.state.inFlight.some(isWaiting)) return;
  askProgress(turn);
  wake(turn, 'progress', PROGRESS, { type: 'PROGRESS' });
}

function isWaiting({ stage, revision, tries }: InFlight): boolean {
  return stage === 'reading' && revision !== null && tries > 0;
}

/** The cache has not come so far in time. Who wanted the newest gets it from etcd, others an error; null = it goes on. */
export function tooLate(turn: ServerTurn, flight: InFlight): Reply | null {
  if (!isWaiting(flight)) return null;
  const kind = flight.kind as Kind; // it reads
  const { resourceVersion = '' } = flight.info.query;
  if (resourceVersion === '') {
    askPage(turn, flight, kind, 0);
    return null;
  }
  const message = `Too large resource version: ${resourceVersion}, current: ${turn.state.cache.revision}`;
  const causes = [{ reason: 'ResourceVersionTooLarge', message: 'Too large resource version' }];
  return refusal(timeout(`Timeout: ${message}`, { causes, retryAfterSeconds: 1 }));
}

interface Page {
  /** Of how many objects these are the first; the others come with the next request. */
  readonly count: number;
  readonly revision: number;
}

function listOf(
  { apiVersion, kind, isNamespaced, custom }: Kind,
  { query }: RequestInfo,
  items: readonly KubeObject[],
  { count, revision }: Page,
): KubeList {
  const limit = Number(query.limit ?? 0);
  const isCut = limit > 0 && items.length > limit;
  const shown = isCut ? items.slice(0, limit) : items;
  const last = shown.at(-1);
  const selects = (query.labelSelector ?? '') !== '' || (query.fieldSelector ?? '') !== '';
  const next = isCut && last !== undefined;
  return {
    apiVersion,
    kind: custom?.listKind ?? `${kind}List`,
    metadata: {
      resourceVersion: String(revision),
      ...(next && { continue: tokenFor(revision, keyWithin(last, isNamespaced)) }),
      // With a selector nobody has counted them.
      ...(next && !selects && { remainingItemCount: count - limit }),
    },
    items: shown,
  };
}

function keyWithin({ metadata }: KubeObject, isNamespaced: boolean): string {
  return isNamespaced ? `${metadata.namespace}/${metadata.name}` : metadata.name;
}

/** Where a list goes on: behind a key, at the revision of its first page; -1 = at the newest (apiserver storage/continue.go). */
interface Token {
  readonly v: 'meta.k8s.io/v1';
  readonly rv: number;
  readonly start: string;
}

function tokenFor(rv: number, last: string): string {
  const token: Token = { v: 'meta.k8s.io/v1', rv, start: `${last}\0` };
  return btoa(JSON.stringify(token)).replace(/=+$/, '');
}

function readToken(text: string): Token | null {
  try {
    const token = JSON.parse(atob(text)) as Token;
    return token.v === 'meta.k8s.io/v1' && token.start !== undefined ? token : null;
  } catch {
    return null;
  }
}

/** Further pages are read from etcd, at the revision of the first; so is what shall be deleted together. */
export function askPage(turn: ServerTurn, flight: InFlight, kind: Kind, revision: number): Verdict {
  const { info, request } = flight;
  const given = info.query.continue;
  const token = given === undefined ? null : readToken(given);
  if (given !== undefined && token === null)
    return refuse(badRequest('invalid continue token: illegal base64 data at input byte 0'));
  const { key, end } = prefixInterval(
    `${kind.prefix}${info.namespace === '' ? '' : `${info.namespace}/`}`,
  );
  const rev = token === null ? revision : Math.max(0, token.rv);
  const start = token === null ? key : `${kind.prefix}${token.start}`;
  askEtcd(turn, { ...plainRange({ key: start, end }), rev }, 'page', request.id);
  return WAITS;
}

const TOO_OLD =
  'The provided continue parameter is too old to display a consistent list result. You can start a new list without the continue parameter, or use the continue token in this response to retrieve the remainder of the results. Continuing with the provided token results in an inconsistent list - objects that were created, modified, or deleted between the time the first chunk was returned and now may show up in the list.';

/** etcd has read a page, or has forgotten that revision. */
export function page(flight: InFlight, error: string, found: RangeResponse | undefined): Reply {
  const { info } = flight;
  const kind = flight.kind as Kind; // it reads
  const token = readToken(info.query.continue ?? '');
  if (found === undefined) {
    if (error !== COMPACTED.message) return refusal(unknownError(error));
    if (token === null)
      return refusal(expired('The resourceVersion for the provided list is too old.'));
    const next = tokenFor(-1, token.start.slice(0, -1));
    return refusal({ ...expired(TOO_OLD), metadata: { continue: next } });
  }
  const items = found.kvs.map(decode).filter(filterOf(kind, info));
  const asked = Number(info.query.resourceVersion ?? 0);
  const revision = token !== null && token.rv > 0 ? token.rv : asked > 0 ? asked : found.rev;
  return { code: 200, body: listOf(kind, info, items, { revision, count: found.count }) };
}

/** The stream's head goes out at once, before anything has changed: clients wait for it. */
function watch(turn: ServerTurn, flight: InFlight, kind: Kind): Verdict {
  const { request, info } = flight;
  const {
    resourceVersion = '',
    timeoutSeconds,
    allowWatchBookmarks,
    sendInitialEvents,
  } = info.query;
  const asked = Number(resourceVersion);
  const startsWhole = sendInitialEvents === 'true' || asked === 0;
  if (startsWhole && turn.state.cache.revision < asked) return waitFor(turn, flight, asked);
  const watcher: Watcher = {
    id: request.id,
    client: request.client,
    kind,
    info,
    from: startsWhole ? 0 : asked,
    ...(turn.state.options.audit !== null && { audited: flight }),
    ...(request.standsIn && { standsIn: request.standsIn }),
    wantsBookmarks: allowWatchBookmarks === 'true',
    form: formOf(request.headers?.accept),
  };
  const head: ApiResponse = {
    type: 'ApiResponse',
    id: request.id,
    code: 200,
    body: null,
    ...(flight.headers && { headers: flight.headers }),
  };
  record(turn, flight, 'ResponseStarted', { code: 200, body: '' });
  turn.effects.push({ kind: 'send', to: request.client, body: head });
  setFlight(turn, request, null);
  const seconds = Number(timeoutSeconds ?? 0);
  openWatcher(turn, watcher, seconds > 0 ? seconds * 1_000_000 : longWatch(turn));
  tellNeeded(turn, watcher, turn.state.cache.objects, (key) => anyKindOfKey(turn, key));
  return WAITS;
}

/** --min-request-timeout, or up to twice as long, so that not all come back at once (endpoints/handlers/get.go). */
const LEAST = 1_800_000_000;

function longWatch(turn: ServerTurn): number {
  const { seed, draws } = turn.state;
  turn.state = { ...turn.state, draws: draws + 1 };
  return drawInteger(seed, turn.self, draws, { min: LEAST, max: 2 * LEAST });
}

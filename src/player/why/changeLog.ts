/** Indexes what the user and the scenario have changed: objects, files, units and processes. */

import { findKindByEtcdKey } from '../../sim/apiserver/kinds';
import { parseRequestInfo } from '../../sim/apiserver/server/requestInfo';
import type { RequestBody } from '../../sim/etcd/types';
import { SECOND } from '../../sim/kernel/time';
import type { EventId, Micros, Note, SimEvent } from '../../sim/kernel/types';
import type { ApiRequest } from '../../sim/kube/api';
import type { KubeObject } from '../../sim/kube/types';
import { createSparseIndex } from '../sparseIndex';
import type { Scope } from './scope';

/** A write that kubectl or etcdctl has asked for. */
export interface UserWrite {
  readonly id: EventId;
  /** The event that delivered the request. */
  readonly request: EventId;
  /** The stored texts; null if the key did not exist. */
  readonly before: string | null;
  readonly after: string | null;
}

export interface NotedEvent extends Note {
  readonly id: EventId;
  readonly at: Micros;
}

interface ChangeLog {
  readonly writes: UserWrite[];
  readonly notes: NotedEvent[];
  /** Actions as their entities received them, and all changes of the network. */
  readonly deliveries: SimEvent[];
  /** What etcdctl has asked of a member. */
  readonly etcdRequests: SimEvent[];
}

interface OpenWrite {
  readonly request: SimEvent;
  readonly isOwnKey: (key: string) => boolean;
}

const LOGGED_NOTES =
  /^(filesChanged|unitChanged|powerChanged|processEnded|containerStopped|alarm|answer|ended|restored)$/;
/** The API server gives up on a request after a minute. */
const MAX_REQUEST_MICROS = 61 * SECOND;

const USER_CLIENT = /^(client|kubectl)\//;
/** Renewals and Events are most of a run's writes. */
const ROUTINE_KEY = /^\/registry\/(events|masterleases|leases\/kube-node-lease)\//;

function isLogged({ kind, from, to, notes }: SimEvent): boolean {
  if (kind === 'action' || USER_CLIENT.test(from) || USER_CLIENT.test(to)) return true;
  if (to === 'network' && kind !== 'timer') return true;
  return notes.some(({ reason, data }) =>
    reason === 'stored' ? !ROUTINE_KEY.test(String(data.key)) : LOGGED_NOTES.test(reason),
  );
}

const getIndex = createSparseIndex(
  isLogged,
  () => ({
    log: { writes: [], notes: [], deliveries: [], etcdRequests: [] } as ChangeLog,
    open: new Map<string, OpenWrite>(),
    values: new Map<string, string | null>(),
    revision: 0,
  }),
  (index, event) => {
    const { log, open, values } = index;
    const { id, at, kind, from, to, body, causes } = event;
    const request = (body as Partial<ApiRequest>).id ?? '';
    if ((kind === 'action' && to !== '' && causes.length > 0) || body.type === 'network')
      log.deliveries.push(event);
    else if (body.type === 'ApiRequest' && from.startsWith('kubectl/')) {
      if ((body as ApiRequest).method !== 'GET')
        open.set(request, { request: event, isOwnKey: matchApiRequest(body as ApiRequest) });
    } else if (body.type === 'Request' && /^(client|kubectl)\//.test(from)) {
      log.etcdRequests.push(event);
      open.set(request, { request: event, isOwnKey: matchEtcdRequest(body as RequestBody) });
    } else if (open.size > 0 && /^(ApiResponse|ApiRefused|Response)$/.test(body.type))
      open.delete(request);
    for (const note of event.notes) {
      const { reason, data } = note;
      if (reason === 'restored') index.revision = Number(data.revision);
      else if (reason !== 'stored') {
        if (LOGGED_NOTES.test(reason)) log.notes.push({ ...note, id, at });
      } else if (Number(data.revision) >= index.revision) {
        // Every member applies a write, and the first one counts.
        index.revision = Number(data.revision);
        const [key, after] = [String(data.key), data.type === 'PUT' ? String(data.value) : null];
        const before = values.get(key) ?? null;
        if (before === after) continue;
        values.set(key, after);
        if (open.size === 0) continue;
        for (const [openId, write] of open)
          if (at - write.request.at > MAX_REQUEST_MICROS) open.delete(openId);
        const writer = [...open.values()].findLast(({ isOwnKey }) => isOwnKey(key));
        if (writer) log.writes.push({ id, request: writer.request.id, before, after });
      }
    }
  },
);

function matchApiRequest(request: ApiRequest): OpenWrite['isOwnKey'] {
  const { resource, namespace, name: pathName } = parseRequestInfo(request);
  const { metadata }: Partial<KubeObject> = Object(request.body);
  const name = pathName || metadata?.name;
  return (key) =>
    (findKindByEtcdKey(key)?.resource ?? key.split('/')[3]) === resource &&
    (namespace === '' || `${key}/`.includes(`/${namespace}/`)) &&
    (name ? key.endsWith(`/${name}`) : key.includes(`/${metadata?.generateName ?? ''}`));
}

function matchEtcdRequest({ operation }: RequestBody): OpenWrite['isOwnKey'] {
  const request = operation.op === 'kv' ? operation.kv : operation;
  if (!/^(put|del)/.test(request.op) || !('key' in request)) return () => false;
  const isRange = 'end' in request && request.end !== '';
  return (key) => (isRange ? key.startsWith(request.key) : key === request.key);
}

/** Returns one list of the log, up to the scope's moment. */
export function readLog<List extends keyof ChangeLog>(
  { history, eventCount }: Scope,
  list: List,
): ChangeLog[List] {
  const entries: readonly { readonly id: EventId }[] = getIndex(history).log[list];
  return entries.filter(({ id }) => id < eventCount) as ChangeLog[List];
}

/** Indexes etcd's writes, and walks the recorded causes from one API request to the next. */

import { isJsonObject } from '../sim/base/kernel/json';
import { memoizeByIdentity } from '../sim/base/kernel/memoize';
import type { Micros, Note, SimEvent } from '../sim/base/kernel/types';
import type { ApiRequest, ApiResponse, ApiWatch } from '../sim/kube/api/api';
import { getEntityKind } from '../sim/kube/contract/entities';
import { createRunIndex } from '../sim/kube/contract/eventIndex';
import type { History } from './history';

/** One write to a pod or a workload. Its value stays in the event's note. */
export interface WorkloadWrite {
  /** For example `pod/default/web`. */
  readonly object: string;
  readonly event: number;
  readonly at: Micros;
  readonly revision: number;
  readonly change: 'created' | 'updated' | 'status' | 'removed';
  /** The object's previous write, unless this one creates it. */
  readonly previous: WorkloadWrite | undefined;
}

/** Where a revision was first applied, and the ID of the etcd request that made it. */
export interface StoredRevision {
  readonly event: number;
  readonly revision: number;
  request?: string;
}

interface WriteIndex {
  readonly revisions: Map<number, StoredRevision>;
  /** The writes to each key of etcd, oldest first. A restored backup makes revisions repeat. */
  readonly revisionsByKey: Map<string, StoredRevision[]>;
  /** The events that deliver requests to API servers and to etcd, by request ID. */
  readonly requests: Map<string, number>;
  /** The events that deliver the responses of API servers, by request ID. */
  readonly responses: Map<string, number>;
  readonly writes: Map<string, WorkloadWrite[]>;
  /** Objects by their owner, oldest first. */
  readonly dependents: Map<string, Set<string>>;
  /** Each workload's latest value without its status. */
  readonly specs: Map<string, string>;
  newestRevision: number;
}

const WORKLOAD_KEY =
  /^\/registry\/(pod|deployment|replicaset|statefulset|daemonset|job|cronjob|controller)s\/([^/]+)\/([^/]+)$/;
/** A periodic timer leads back to the start of the run, so a walk ends after this many events. */
const MAX_WALKED_EVENTS = 400;

export const getWriteIndex = createRunIndex(
  (): WriteIndex => ({
    revisions: new Map(),
    revisionsByKey: new Map(),
    requests: new Map(),
    responses: new Map(),
    writes: new Map(),
    dependents: new Map(),
    specs: new Map(),
    newestRevision: 0,
  }),
  (index, event) => {
    const { body, notes } = event;
    if (body.type === 'ApiRequest' || body.type === 'Request')
      index.requests.set((body as ApiRequest).id, event.id);
    else if (body.type === 'ApiResponse') index.responses.set((body as ApiResponse).id, event.id);
    notes.forEach(({ reason, data }, i) => {
      const revision = Number(data.revision);
      // Revisions start again from a backup's.
      if (reason === 'restored') index.newestRevision = revision;
      // Every member applies a write, and the first one counts.
      else if (reason === 'stored' && revision > index.newestRevision) {
        index.newestRevision = revision;
        const stored = { event: event.id, revision };
        index.revisions.set(revision, stored);
        const ofKey = index.revisionsByKey.get(String(data.key));
        if (ofKey === undefined) index.revisionsByKey.set(String(data.key), [stored]);
        else ofKey.push(stored);
        addWrite(index, event, data);
      } else if (reason === 'txn' && data.succeeded === true) {
        const [write, next] = [index.revisions.get(revision), notes[i + 1]];
        if (write && next?.reason === 'answered') write.request ??= String(next.data.request);
      }
    });
  },
);

function addWrite(index: WriteIndex, { id, at }: SimEvent, data: Note['data']): void {
  const [, resource, namespace, name] = WORKLOAD_KEY.exec(String(data.key)) ?? [];
  if (resource === undefined) return;
  // ReplicationControllers are stored under `/registry/controllers`.
  const object = `${resource.replace('controller', 'replicationcontroller')}/${namespace}/${name}`;
  const { owners, withoutStatus } = summarizeWrite(data);
  for (const { kind, name: ownerName } of owners) {
    const ownerId = `${kind}/${namespace}/${ownerName}`;
    index.dependents.set(ownerId, (index.dependents.get(ownerId) ?? new Set()).add(object));
  }
  let change: WorkloadWrite['change'] = data.version === 1 ? 'created' : 'updated';
  if (data.type !== 'PUT') change = 'removed';
  else if (withoutStatus !== null) {
    if (change === 'updated' && index.specs.get(object) === withoutStatus) change = 'status';
    index.specs.set(object, withoutStatus);
  }
  const writes = index.writes.get(object) ?? [];
  const previous = change === 'created' ? undefined : writes.at(-1);
  writes.push({ object, event: id, at, revision: Number(data.revision), change, previous });
  index.writes.set(object, writes);
}

interface WriteSummary {
  /** Kinds are in lowercase. */
  readonly owners: readonly { readonly kind: string; readonly name: string }[];
  /** The value without its status, as text; null for a pod. */
  readonly withoutStatus: string | null;
}

/** Every action starts a branch with an index of its own. Branches share the notes of their past. */
const summarizeWrite = memoizeByIdentity(({ key, value }: Note['data']): WriteSummary => {
  const [, resource] = WORKLOAD_KEY.exec(String(key)) ?? [];
  const { metadata, spec } = parseStoredValue(value);
  const {
    ownerReferences,
    managedFields: _,
    annotations = {},
    ...otherMetadata
  } = Object(metadata);
  const owners = (Array.isArray(ownerReferences) ? ownerReferences : []).map((owner) => ({
    kind: String(owner?.kind).toLowerCase(),
    name: String(owner?.name),
  }));
  if (resource === 'pod') return { owners, withoutStatus: null };
  // The Deployment controller writes this annotation together with the status.
  const ignored = resource === 'deployment' && { 'deployment.kubernetes.io/revision': undefined };
  const fields = [ownerReferences, otherMetadata, { ...annotations, ...ignored }, spec];
  return { owners, withoutStatus: JSON.stringify(fields) };
});

/** etcdctl can put anything under an object's key. */
export function parseStoredValue(value: unknown): Record<string, unknown> {
  try {
    const parsed: unknown = JSON.parse(String(value));
    if (isJsonObject(parsed)) return parsed;
  } catch {
    // Not JSON, so it is shown as text.
  }
  return { value };
}

/** Returns the event in which the API server received the request that made a revision. */
export function findApiRequest(history: History, revision: number): SimEvent | undefined {
  const { revisions, requests } = getWriteIndex(history);
  const start = history.event(requests.get(revisions.get(revision)?.request ?? '') ?? -1);
  if (start === undefined || getEntityKind(start.from) !== 'apiserver') return undefined;
  for (const event of walkCauses(history, start))
    if (event.body.type === 'ApiRequest') return event;
  return undefined;
}

/**
 * Yields an event and its causes, latest first. A response leads straight to its request, and a
 * watch event to the request that changed the object. That leaves out etcd's replication, in which
 * unrelated writes and elections depend on each other.
 */
export function* walkCauses(history: History, start: SimEvent): Generator<SimEvent> {
  const waiting = new Set([start.id]);
  for (let count = 0; waiting.size > 0 && count < MAX_WALKED_EVENTS; count += 1) {
    const id = Math.max(...waiting);
    waiting.delete(id);
    const event = history.event(id);
    if (event === undefined) continue;
    yield event;
    for (const cause of listDirectCauses(history, event))
      if (cause !== undefined && cause < id) waiting.add(cause);
  }
}

function listDirectCauses(history: History, event: SimEvent): readonly (number | undefined)[] {
  const { body, from } = event;
  if (body.type === 'ApiWatch')
    return (body as ApiWatch).events
      .filter(({ type }) => type !== 'BOOKMARK' && type !== 'ERROR')
      .map(({ object }) => findApiRequest(history, Number(object.metadata?.resourceVersion))?.id);
  const isFromEtcd = getEntityKind(from) === 'etcd' && getEntityKind(event.to) === 'apiserver';
  return body.type === 'ApiResponse' || isFromEtcd
    ? [getWriteIndex(history).requests.get((body as ApiRequest).id)]
    : event.causes;
}

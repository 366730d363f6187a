/**
 * Indexes the objects that a controller wanted to create and the API server rejected. Events are no
 * reliable record of that, because a recorder merges and drops repeated ones.
 */

import { parseRequestInfo } from '../../sim/apiserver/server/requestInfo';
import { createRunIndex } from '../../sim/inspection/eventIndex';
import { SECOND } from '../../sim/kernel/time';
import type { EventId, Micros, SimEvent } from '../../sim/kernel/types';
import type { ApiRequest } from '../../sim/kube/api';
import type { KubeObject } from '../../sim/kube/types';
import type { History } from '../history';

export interface RejectedCreation {
  /** The object that needs the new one: `replicasets/default/web-1`. */
  readonly owner: string;
  readonly entity: string;
  readonly controller: string;
  readonly message: string;
  /** The time of the first failure in the series, since which the backoff has grown. */
  readonly since: Micros;
}

/** What a reply has left: a rejection, or null once a later attempt has succeeded. */
interface Outcome {
  readonly event: EventId;
  readonly at: Micros;
  readonly rejection: RejectedCreation | null;
}

/** A reconcile that creates some pods and then fails within this time has failed again. */
const RECONCILE_MICROS = SECOND;

/** Returns the owner of the object that a controller's request creates. */
export function getCreationOwner({ from, body }: SimEvent): string | undefined {
  const request = body as ApiRequest;
  if (request.method !== 'POST' || !from.startsWith('controllers/')) return undefined;
  const { metadata }: Partial<KubeObject> = Object(request.body);
  const owner = metadata?.ownerReferences?.[0];
  if (owner === undefined) return undefined;
  // ReplicationControllers are stored under `/registry/controllers`.
  const resource = `${owner.kind.toLowerCase().replace(/^replication/, '')}s`;
  return `${resource}/${parseRequestInfo(request).namespace}/${owner.name}`;
}

const getIndex = createRunIndex(
  () => ({ open: new Map<string, SimEvent>(), outcomes: new Map<string, Outcome[]>() }),
  ({ open, outcomes }, event) => {
    if (event.body.type === 'ApiRequest' && getCreationOwner(event) !== undefined)
      open.set((event.body as ApiRequest).id, event);
    for (const { reason, data } of event.notes) {
      const request = reason === 'replied' ? open.get(String(data.request)) : undefined;
      if (request === undefined) continue;
      open.delete(String(data.request));
      const owner = getCreationOwner(request) ?? '';
      const earlier = outcomes.get(owner) ?? [];
      const last = earlier.at(-1);
      const code = Number(data.code);
      // The pods of one batch are sent together, so only a later request overcomes a rejection.
      if (code < 400 && last?.rejection && request.at > last.at)
        earlier.push({ event: event.id, at: event.at, rejection: null });
      // A conflict or a missing namespace is no obstacle that anyone could remove.
      if (code < 400 || code === 404 || code === 409) continue;
      const isSeries = last && (last.rejection || event.at - last.at < RECONCILE_MICROS);
      const previous = isSeries ? earlier.findLast(({ rejection }) => rejection) : undefined;
      const rejection = {
        owner,
        entity: request.from,
        controller: owner.replace(/s\/.*/, '-controller').replace(/^controller/, 'replication$&'),
        message: String(data.message),
        since: previous?.rejection?.since ?? event.at,
      };
      earlier.push({ event: event.id, at: event.at, rejection });
      outcomes.set(owner, earlier);
    }
  },
);

/** Returns the rejections before an event that no later attempt has overcome. */
export function listRejectedCreations(history: History, before: EventId): RejectedCreation[] {
  return [...getIndex(history).outcomes.values()].flatMap(
    (outcomes) => outcomes.findLast(({ event }) => event < before)?.rejection ?? [],
  );
}

/** The fields in which a workload counts its pods. */
interface ReplicaCounts {
  readonly spec?: { readonly replicas?: number };
  readonly status?: { readonly replicas?: number };
}

/** Whether the owner of a rejected object still needs it. */
export function needsMore(owner: KubeObject | null): owner is KubeObject {
  if (owner === null || owner.metadata.deletionTimestamp) return false;
  const { spec, status } = owner as ReplicaCounts;
  // A Deployment may need a new ReplicaSet however many pods it has.
  if (owner.kind === 'Deployment' || spec?.replicas === undefined) return true;
  return (status?.replicas ?? 0) < spec.replicas;
}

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
const FIRST_ERROR_CODE = 400;
const NOT_FOUND = 404;
const CONFLICT = 409;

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

/** `replicasets/default/web-1` is reconciled by `replicaset-controller`. */
function getControllerName(owner: string): string {
  const [resource = ''] = owner.split('/');
  const kind = resource === 'controllers' ? 'replicationcontroller' : resource.slice(0, -1);
  return `${kind}-controller`;
}

/** Returns what a reply adds to the earlier outcomes of an owner's creations, if anything. */
function readReply(
  earlier: readonly Outcome[],
  request: SimEvent,
  reply: SimEvent,
  { code, message }: { readonly code: number; readonly message: string },
): Outcome | undefined {
  const { id: event, at } = reply;
  const last = earlier.at(-1);
  if (code < FIRST_ERROR_CODE) {
    // The pods of one batch are sent together, so only a later request overcomes a rejection.
    const overcomesRejection = last?.rejection && request.at > last.at;
    return overcomesRejection ? { event, at, rejection: null } : undefined;
  }
  // A conflict or a missing namespace is no obstacle that anyone could remove.
  if (code === NOT_FOUND || code === CONFLICT) return undefined;
  const continuesSeries = last && (last.rejection || at - last.at < RECONCILE_MICROS);
  const previous = continuesSeries ? earlier.findLast(({ rejection }) => rejection) : undefined;
  const owner = getCreationOwner(request) ?? '';
  const since = previous?.rejection?.since ?? at;
  const controller = getControllerName(owner);
  return { event, at, rejection: { owner, entity: request.from, controller, message, since } };
}

/** `unanswered` has the creations by request ID, and `outcomes` their results by owner. */
const getIndex = createRunIndex(
  () => ({ unanswered: new Map<string, SimEvent>(), outcomes: new Map<string, Outcome[]>() }),
  ({ unanswered, outcomes }, event) => {
    if (event.body.type === 'ApiRequest' && getCreationOwner(event) !== undefined)
      unanswered.set((event.body as ApiRequest).id, event);
    for (const { reason, data } of event.notes) {
      const request = reason === 'replied' ? unanswered.get(String(data.request)) : undefined;
      if (request === undefined) continue;
      unanswered.delete(String(data.request));
      const owner = getCreationOwner(request) ?? '';
      const earlier = outcomes.get(owner) ?? [];
      const status = { code: Number(data.code), message: String(data.message) };
      const outcome = readReply(earlier, request, event, status);
      if (outcome === undefined) continue;
      earlier.push(outcome);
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

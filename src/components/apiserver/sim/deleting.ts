import type { ApiRequest } from '../../../kube/api';
import { pathOf } from '../../../kube/api';
import { sinceStart, timestamp } from '../../../kube/time';
import type {
  Condition,
  KubeList,
  KubeObject,
  Namespace,
  ObjectMeta,
  Pod,
  Status,
} from '../../../kube/types';
import { type Definition, definitionKind } from '../kinds/definitionKind';
import { type Kind, withField } from '../kinds/kind';
import { isEmptied } from '../kinds/namespaceKind';
import { SYSTEM_CLASSES } from '../kinds/priorityClassKind';
import type { InFlight, Reply, Verdict } from '../types';
import { decodeAs } from './decoding';
import { endingDefinition } from './definitions';
import type { ServerTurn } from './etcd';
import { conflict, forbidden } from './status';

/** How objects end: at once, after a grace period, or when the last finalizer has gone (registry/rest/delete.go, store.go). */

interface DeleteOptions {
  readonly dryRun?: readonly string[];
  readonly gracePeriodSeconds?: number;
  readonly propagationPolicy?: string;
  readonly orphanDependents?: boolean;
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string };
}

function optionsOf({ request, info }: InFlight): DeleteOptions {
  const { gracePeriodSeconds, propagationPolicy, orphanDependents } = info.query;
  if (info.subresource === 'eviction')
    return (request.body as { readonly deleteOptions?: DeleteOptions }).deleteOptions ?? {};
  return {
    ...(gracePeriodSeconds !== undefined && { gracePeriodSeconds: Number(gracePeriodSeconds) }),
    ...(propagationPolicy !== undefined && { propagationPolicy }),
    ...(orphanDependents !== undefined && {
      orphanDependents: !/^(0|false)$/i.test(orphanDependents),
    }),
    ...(decodeAs('DeleteOptions', request.body ?? {}).value as DeleteOptions | undefined),
  };
}

export function isDryRun(flight: InFlight): boolean {
  const { query, verb } = flight.info;
  return query.dryRun === 'All' || (verb === 'delete' && optionsOf(flight).dryRun?.[0] === 'All');
}

/** What becomes of an object that is deleted: it as it is marked, null = it goes, or why it may not. */
export function ending(
  turn: ServerTurn,
  flight: InFlight,
  kind: Kind,
  before: KubeObject,
): KubeObject | Status | null {
  const { name } = before.metadata;
  if (kind.type === 'PriorityClass' && SYSTEM_CLASSES.some((one) => one.name === name))
    return forbidden(kind, name, 'this is a system priority class and cannot be deleted');
  const options = optionsOf(flight);
  const refused = unmet(kind, before, options);
  if (refused !== null) return refused;
  if (kind === definitionKind && before.metadata.deletionTimestamp === undefined)
    return endingDefinition(turn, before as Definition);
  if (kind.type === 'Namespace') return endingNamespace(turn, before as Namespace);
  const finalizers = finalizersFor(kind, before.metadata.finalizers ?? [], options);
  const told = flight.info.subresource === 'eviction' ? evicted(turn, before as Pod) : before;
  const marked = kind.grace === null ? null : gracefully(turn, told, kind.grace, options);
  if (marked === before) return before;
  if (marked !== null) return withFinalizers(marked, finalizers);
  if (finalizers.length === 0) return null;
  return withFinalizers(markedNow(turn, before), finalizers);
}

/** Its pod says why it ends (core/pod/storage/eviction.go, addConditionAndDeletePod). */
function evicted({ state, now }: ServerTurn, pod: Pod): KubeObject {
  if (pod.metadata.deletionTimestamp !== undefined) return pod;
  const why: Condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'EvictionByEvictionAPI',
    message: 'Eviction API: evicting',
    lastTransitionTime: timestamp(state.epoch, now),
  };
  const others = (pod.status.conditions ?? []).filter(({ type }) => type !== why.type);
  return withField(pod, 'status', { ...pod.status, conditions: [...others, why] });
}

/** What the client has taken for granted. */
function unmet(kind: Kind, { metadata }: KubeObject, { preconditions = {} }: DeleteOptions) {
  const { uid, resourceVersion } = preconditions;
  const { name } = metadata;
  // Here the server names the kind, not the resource.
  if (uid !== undefined && uid !== metadata.uid) {
    const why = `the UID in the precondition (${uid}) does not match the UID in record (${metadata.uid}). The object might have been deleted and then recreated`;
    return conflict(kind, name, why, kind.kind);
  }
  if (resourceVersion !== undefined && resourceVersion !== metadata.resourceVersion) {
    const why = `the ResourceVersion in the precondition (${resourceVersion}) does not match the ResourceVersion in record (${metadata.resourceVersion}). The object might have been modified`;
    return conflict(kind, name, why, kind.kind);
  }
  return null;
}

/** It stays until a controller has emptied it (core/namespace/storage, Delete). */
function endingNamespace({ state, now }: ServerTurn, before: Namespace): KubeObject | null {
  if (before.metadata.deletionTimestamp !== undefined) return isEmptied(before) ? null : before;
  const metadata = { ...before.metadata, deletionTimestamp: timestamp(state.epoch, now) };
  return { ...before, metadata, status: { ...before.status, phase: 'Terminating' } } as Namespace;
}

const ORPHAN = 'orphan';
const FOREGROUND = 'foregroundDeletion';
/** Their API is older than the garbage collector, so their pods stay (DefaultGarbageCollectionPolicy). */
const ORPHANING = new Set(['Job', 'ReplicationController']);

/** Only Jobs say so, and before anything is looked up (batch/job/storage, deleteOptionWarnings). */
export function deletionWarning(flight: InFlight, { type }: Kind): string {
  if (type !== 'Job' || flight.request.method !== 'DELETE') return '';
  const { propagationPolicy, orphanDependents } = optionsOf(flight);
  return (propagationPolicy ?? orphanDependents) === undefined
    ? 'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning'
    : '';
}

/** Whether its dependants stay or go first is told to the garbage collector by finalizers (deletionFinalizersForGarbageCollection). */
function finalizersFor(
  { type }: Kind,
  before: readonly string[],
  { propagationPolicy, orphanDependents }: DeleteOptions,
): readonly string[] {
  // Nobody would take them off again (core/event/strategy.go, DefaultGarbageCollectionPolicy).
  if (type === 'Event') return before;
  const policy = propagationPolicy ?? (orphanDependents === true ? 'Orphan' : '');
  const wanted = policy === 'Orphan' ? ORPHAN : policy === 'Foreground' ? FOREGROUND : '';
  // Without a policy what stands there counts, or else the kind's own.
  const others = before.filter((one) => one !== ORPHAN && one !== FOREGROUND);
  if (policy === '' && orphanDependents === undefined)
    return ORPHANING.has(type) && others.length === before.length ? [...before, ORPHAN] : before;
  return wanted === '' ? others : [...others, wanted];
}

function withFinalizers(object: KubeObject, finalizers: readonly string[]): KubeObject {
  const { finalizers: before = [], ...metadata } = object.metadata;
  if (before.join() === finalizers.join()) return object;
  return { ...object, metadata: finalizers.length === 0 ? metadata : { ...metadata, finalizers } };
}

/** It gets time to end by itself; a second time it can only get less. null = its time is over. */
function gracefully(
  { state, now }: ServerTurn,
  before: KubeObject,
  grace: NonNullable<Kind['grace']>,
  { gracePeriodSeconds: asked }: DeleteOptions,
): KubeObject | null {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = before.metadata;
  const { epoch } = state;
  if (deletionTimestamp === undefined)
    return marked(before, grace(before, asked), (seconds) => now + seconds * SECOND, epoch);
  if (deletionGracePeriodSeconds === 0) return null;
  if (asked === undefined || asked >= deletionGracePeriodSeconds) return before;
  const since = sinceStart(epoch, deletionTimestamp) - deletionGracePeriodSeconds * SECOND;
  return marked(before, asked, (seconds) => since + seconds * SECOND, epoch);
}
const SECOND = 1_000_000;

function markedNow({ state, now }: ServerTurn, before: KubeObject): KubeObject {
  return before.metadata.deletionTimestamp === undefined
    ? marked(before, 0, () => now, state.epoch)
    : before;
}

function marked(
  before: KubeObject,
  seconds: number,
  end: (seconds: number) => number,
  epoch: number,
): KubeObject {
  const { generation, deletionTimestamp } = before.metadata;
  const isNew = generation !== undefined && deletionTimestamp === undefined;
  const metadata: ObjectMeta = {
    ...before.metadata,
    ...(isNew && { generation: generation + 1 }),
    deletionTimestamp: timestamp(epoch, end(seconds)),
    deletionGracePeriodSeconds: seconds,
  };
  return { ...before, metadata };
}

/** Whether an object that was marked has nothing left to wait for (ShouldDeleteDuringUpdate). */
export function isOver(object: KubeObject): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, finalizers = [] } = object.metadata;
  if (deletionTimestamp === undefined || deletionGracePeriodSeconds > 0) return false;
  return finalizers.length === 0 && (object.kind !== 'Namespace' || isEmptied(object as Namespace));
}

/** What of a query each of them gets. */
const OPTIONS = ['dryRun', 'gracePeriodSeconds', 'propagationPolicy', 'orphanDependents'];

/** DELETE of a collection: each object of the list that etcd gave, by a request of the server's own. */
export function deleteCollection(turn: ServerTurn, flight: InFlight, kind: Kind): Verdict {
  const { request, info } = flight;
  const list = flight.object as unknown as KubeList; // `intend` has waited for it
  const { items } = list;
  if (items.length === 0) return { event: 'ANSWERED', reply: { code: 200, body: list } };
  const options = OPTIONS.filter((name) => info.query[name] !== undefined);
  const query = options.map((name) => `${name}=${info.query[name]}`).join('&');
  const requests = items.map(
    ({ metadata: { name, namespace } }, i): ApiRequest => ({
      ...request,
      id: `${request.id}/${i}`,
      client: turn.self,
      path: `${pathOf(kind, { namespace, name })}?${query}`,
    }),
  );
  // The list is the answer: it leaves with the last of them.
  return { event: 'WAITS', requests };
}

/** One of a collection is done; null = others are not, or it belongs to none. */
export function collectionDone(
  { state }: ServerTurn,
  { request }: InFlight,
): { readonly flight: InFlight; readonly reply: Reply } | null {
  const id = request.id.slice(0, request.id.lastIndexOf('/'));
  const flight = state.inFlight.find((one) => one.request.id === id);
  const isLast = !state.inFlight.some((one) => one.request.id.startsWith(`${id}/`));
  return flight === undefined || !isLast
    ? null
    : { flight, reply: { code: 200, body: flight.object ?? {} } };
}

/** Collects the writes to an object and to what it owns, with their recorded causes. */

import type { History } from '../../player/history';
import {
  findApiRequest,
  getWriteIndex,
  parseStoredValue,
  type WorkloadWrite,
  walkCauses,
} from '../../player/writeIndex';
import type { SimEvent } from '../../sim/base/kernel/types';
import type { ApiRequest, ApiWatch } from '../../sim/kube/api/api';
import { getEntityKind } from '../../sim/kube/contract/entities';
import { findActionEntry, listFactCauses } from '../command-steps/findAction';
import { readFacts } from '../facts/factLog';
import { groupFacts } from '../facts/groupFacts';
import { getName } from '../facts/readers/parties';
import type { Fact, FactKind, LoggedFact } from '../facts/types';
import { diffObjects } from '../object-changes/diffObjects';
import type { NoteStep, ObjectLife, ObjectLifeRequest, WriteStep } from '../object-changes/types';

const MAX_PODS = 6;
const MAX_WRITES = 120;
const MAX_NOTES = 60;
/** What happens to a pod without a write, or explains the write that follows. */
const NOTE_KINDS: ReadonlySet<FactKind> = new Set([
  'unschedulable',
  'bindingRejected',
  'preempted',
  'started',
  'stopping',
  'podWarning',
  'evictionPlanned',
  'evictionCanceled',
  'evicted',
  'podsCollected',
  'replicasDeleted',
]);

export function buildObjectLife(history: History, { id, until }: ObjectLifeRequest): ObjectLife {
  const index = getWriteIndex(history);
  const getWrites = (object: string) =>
    index.writes.get(object)?.filter(({ at }) => at <= until) ?? [];
  const family = new Set([id]);
  for (const owner of family)
    for (const owned of index.dependents.get(owner) ?? []) family.add(owned);
  const isPod = (object: string) => object.startsWith('pod/');
  const pods = [...family]
    .filter((object) => isPod(object) && getWrites(object).length > 0)
    .sort((a, b) => (getWrites(a)[0]?.event ?? 0) - (getWrites(b)[0]?.event ?? 0));
  const shownPods = keepEnds(pods, MAX_PODS);
  const allWrites = [...[...family].filter((object) => !isPod(object)), ...shownPods]
    .flatMap(getWrites)
    .sort((a, b) => a.event - b.event || a.revision - b.revision);
  const chosen = allWrites.filter(({ change }) => change !== 'status');
  const writes = keepEnds(chosen, MAX_WRITES).map((write) => ({
    write,
    request: findApiRequest(history, write.revision),
  }));

  const commands = writes.flatMap(({ request }) =>
    request && getEntityKind(request.from) === 'kubectl'
      ? (findActionEntry(history, request.id) ?? [])
      : [],
  );
  const notes = [...new Set([...commands, ...findPodNotes(history, shownPods, until)])].map(
    (entry): NoteStep => ({
      type: 'note',
      event: entry.event,
      at: entry.at,
      row: readFacts(history).toGroup(entry),
    }),
  );
  const shownWatches = new Set<string>();
  const steps = writes.map(({ write, request }) =>
    toWriteStep(history, write, request, family, shownWatches),
  );
  return {
    id,
    steps: [...notes, ...steps].sort((a, b) => a.event - b.event),
    podCount: pods.length,
    shownPodCount: shownPods.length,
    omittedWriteCount: chosen.length - writes.length,
  };
}

/** Keeps the first and the last items, which show how a life began and how it is going. */
function keepEnds<T>(items: readonly T[], max: number): readonly T[] {
  return items.length <= max ? items : [...items.slice(0, max / 2), ...items.slice(-max / 2)];
}

function findPodNotes(history: History, pods: readonly string[], until: number): LoggedFact[] {
  const { writes } = getWriteIndex(history);
  const isAboutPod = ({ event, fact }: LoggedFact, pod: string) => {
    if (fact.actor !== 'kubelet') return fact.objects?.includes(pod);
    // A kubelet's Events have no namespace. A namesake differs in its node.
    if (!fact.names?.includes(getName(pod))) return false;
    const write = writes.get(pod)?.findLast((other) => other.event < event);
    const stored = readValue(history, write?.change === 'removed' ? write.previous : write);
    return Object(stored.spec).nodeName === fact.node;
  };
  const entries = readFacts(history).entries.filter(
    (entry) =>
      entry.at <= until &&
      NOTE_KINDS.has(entry.fact.kind) &&
      pods.some((pod) => isAboutPod(entry, pod)),
  );
  // An eviction is explained by what happened to the node.
  return keepEnds(entries, MAX_NOTES).flatMap((entry) =>
    entry.fact.kind.startsWith('evict') ? [...listFactCauses(history, entry), entry] : entry,
  );
}

function readValue(history: History, write: WorkloadWrite | undefined): Record<string, unknown> {
  if (write === undefined || write.change === 'removed') return {};
  const note = history
    .event(write.event)
    ?.notes.find(({ reason, data }) => reason === 'stored' && data.revision === write.revision);
  return parseStoredValue(note?.data.value);
}

function toWriteStep(
  history: History,
  write: WorkloadWrite,
  request: SimEvent | undefined,
  family: ReadonlySet<string>,
  shownWatches: Set<string>,
): WriteStep {
  const { object, event, at, revision, change } = write;
  const [before, after] = [readValue(history, write.previous), readValue(history, write)];
  const [type = '', , name = ''] = object.split('/');
  const step = {
    ...{ type: 'write' as const, event, at, revision, change, name },
    kind: String(after.kind ?? before.kind ?? type),
    diff: change === 'removed' ? [] : diffObjects(before, after),
  };
  const withRequest = (sent: WriteStep['request'], watch: WriteStep['watch']): WriteStep => {
    const fact = toFact({ ...step, request: sent }, before, after);
    return { ...step, request: sent, watch, row: groupFacts([{ event, at, fact }]) };
  };
  if (request === undefined) return withRequest(null, null);

  let controller = '';
  let watch: WriteStep['watch'] = null;
  const isClient = getEntityKind(request.from) === 'kubectl';
  for (const cause of isClient ? [] : walkCauses(history, request)) {
    const { body } = cause;
    if ('controller' in body) controller ||= String(body.controller);
    if (body.type !== 'ApiWatch' || cause.to !== request.from) continue;
    const seen = (body as ApiWatch).events.findLast(({ object: { kind, metadata } }) => {
      const id = `${kind?.toLowerCase()}/${metadata?.namespace}/${metadata?.name}`;
      // The scheduler and the kubelets treat each pod separately.
      return controller === '' ? id === object : family.has(id);
    });
    const watchKey = `${cause.id} ${seen?.object.metadata.resourceVersion}`;
    if (seen !== undefined && !shownWatches.has(watchKey))
      watch = { type: seen.type, kind: seen.object.kind, name: seen.object.metadata.name };
    if (seen !== undefined) shownWatches.add(watchKey);
    if (seen !== undefined || controller !== '') break;
  }
  const { method, path } = request.body as ApiRequest;
  const [resource, , subresource] = path
    .replace(/\?.*/, '')
    .replace(/^.*?\/namespaces\/[^/]+\//, '')
    .split('/');
  const target = [resource, subresource].filter(Boolean).join('/');
  return withRequest({ actor: request.from, controller, method, resource: target }, watch);
}

/** The kinds are those that a command's steps have for the same writes. */
function toFact(
  { kind, name, change, request }: Pick<WriteStep, 'kind' | 'name' | 'change' | 'request'>,
  before: Record<string, unknown>,
  after: Record<string, unknown>,
): Fact {
  const { actor = 'etcd', controller = '', method = '', resource = '' } = request ?? {};
  const isKubelet = getEntityKind(actor) === 'kubelet';
  const values = { objectKind: kind };
  const about = {
    ...(isKubelet ? { actor: 'kubelet', node: getName(actor) } : { actor, controller }),
    names: [name],
    values,
  };
  if (change === 'created') return { kind: 'objectsCreated', ...about };
  if (resource.endsWith('/binding'))
    return { kind: 'bound', ...about, node: String(Object(after.spec).nodeName) };
  if (change === 'removed') {
    const finalizer: string | undefined = Object(before.metadata).finalizers?.[0];
    if (request !== null && method !== 'DELETE' && finalizer !== undefined)
      return { kind: 'finalizerRemoved', ...about, values: { ...values, finalizer } };
    return { kind: isKubelet ? 'podsRemoved' : 'objectsDeleted', ...about };
  }
  if (Object(after.metadata).deletionTimestamp && !Object(before.metadata).deletionTimestamp)
    return { kind: 'objectsDeleted', ...about };
  const isStatus = change === 'status' || resource.endsWith('/status');
  return { kind: isStatus ? 'statusUpdated' : 'objectsUpdated', ...about };
}

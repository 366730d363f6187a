import { isSameJson } from '../../../kernel/json';
import { keyOf, pathOf } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import { compareQuantities, sumOf } from '../../../kube/quantity';
import {
  isCharged,
  isInScope,
  namesAbout,
  type ResourceQuota,
  resourceBehind,
  usageOf,
} from '../../../kube/quotas';
import { timestamp } from '../../../kube/time';
import type { KubeList, KubeObject, Pod, Service } from '../../../kube/types';
import { type Cache, known, knownIn } from './machinery/caches';
import { updating } from './machinery/owning';
import { ask, controller, type Desk, must, type Sync, type SyncContext } from './machinery/syncing';
import { discover } from './namespace';

/**
 * Puts a quota into force by writing its status, and counts anew when something has gone. What comes is charged by
 * admission, so a charge for what was never stored stays until the next count (pkg/controller/resourcequota).
 */
export const resourceQuotaController = controller<null>({
  name: 'resourcequota-controller',
  workers: 'concurrent-resource-quota-syncs',
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  hears: {
    resourcequotas: (change: Change<ResourceQuota>, desk) => {
      const { type, object, before } = change;
      if (type === 'deleted') replenish(change, desk);
      // Not for a status: it would undo the charge for an object that it has not heard of yet.
      else if (before === null || !isSameJson(before.spec.hard, object.spec.hard))
        desk.queue(keyOf(object));
    },
    pods: replenish,
    persistentvolumeclaims: replenish,
  },
  hearsOwn: replenish,
  sync,
});

/** --resource-quota-sync-period. */
const RESYNC = 300_000_000;
/** Before the name of a cache that it has begun itself. */
const OWN = 'count/';

function replenish(change: Change, desk: Desk<null>): void {
  const quotas = knownIn(desk.caches, 'resourcequotas', change.object.metadata.namespace);
  if (quotas.length === 0 || !frees(change, timestamp(desk.epoch, desk.now))) return;
  const resource = change.informer.replace(OWN, '');
  for (const quota of quotas)
    if (namesAbout(resource, quota.spec.hard).length > 0) desk.queue(keyOf(quota));
}

/** pkg/quota/v1/install/update_filter.go. */
function frees({ type, object, before }: Change, time: string): boolean {
  if (type !== 'updated') return type === 'deleted';
  if (object.kind === 'Service')
    return (object as Service).spec.type !== (before as Service).spec.type;
  if (object.kind !== 'Pod') return false;
  const [pod, old] = [object as Pod, before as Pod];
  return (
    !pod.spec.activeDeadlineSeconds !== !old.spec.activeDeadlineSeconds ||
    (isCharged(old, time) && !isCharged(pod, time))
  );
}

function* sync(job: SyncContext<null>): Sync {
  const quota = known(job.caches, 'resourcequotas', job.key);
  if (quota === null) return;
  const { hard = {} } = quota.spec;
  const names = Object.keys(hard).sort();
  const counted = new Map<string, string>();
  for (const resource of new Set(names.map(resourceBehind))) {
    const objects =
      resource === '' ? null : yield* objectsOf(job, resource, quota.metadata.namespace);
    if (objects === null) continue;
    const time = timestamp(job.epoch, job.now);
    const usages = objects
      .filter((one) => isInScope(quota, one))
      .map((one) => usageOf(resource, one, time));
    for (const name of namesAbout(resource, hard))
      counted.set(
        name,
        usages.reduce((sum, usage) => sumOf(sum, usage[name] ?? '0'), '0'),
      );
  }
  job.queue(job.key, RESYNC);
  const { hard: inForce = {}, used: charged = {} } = quota.status ?? {};
  const isTrue = [...counted].every(
    ([name, amount]) => compareQuantities(charged[name] ?? '-1', amount) === 0,
  );
  if (isTrue && isSameJson(inForce, hard)) return;
  const used = Object.fromEntries(
    names.filter((name) => counted.has(name)).map((name) => [name, counted.get(name)]),
  );
  const next = { ...quota, status: { hard, used } };
  yield* must(yield* ask(updating('resourcequotas', next, 'status')));
}

/** The real one watches every kind from its start; this one from the first quota that names it. null = it is not served. */
function* objectsOf(
  job: SyncContext<null>,
  resource: string,
  namespace = '',
): Sync<readonly KubeObject[] | null> {
  const cache = Object.hasOwn(resourceQuotaController.hears, resource) ? resource : OWN + resource;
  if (job.caches.informers[cache]?.hasSynced) return knownIn(job.caches, cache as Cache, namespace);
  const served = yield* discover(resource.includes('.') ? '/apis' : '/api');
  const kind = served.find(
    (one) => (one.group ? `${one.resource}.${one.group}` : one.resource) === resource,
  );
  if (kind === undefined) return null;
  job.follow(cache, { apiVersion: kind.apiVersion, resource: kind.resource, query: '' });
  const listed = yield* ask({ method: 'GET', path: pathOf(kind, { namespace }) });
  return (yield* must<KubeList>(listed)).items;
}

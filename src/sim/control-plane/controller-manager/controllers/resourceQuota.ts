/**
 * The resource quota controller.
 *
 * Simplified: Kinds other than pods and claims are watched only once a quota names them. A quota's
 * 5 minutes count from its own first sync, or from a repeated one. A recount keeps what admission
 * has charged in the last 100 ms, and is then repeated. So a count falls too low only with a slow
 * etcd or watch.
 */

import { isSameJson } from '../../../base/kernel/json';
import { buildApiPath, getObjectKey } from '../../../kube/api/api';
import { addQuantities, compareQuantities } from '../../../kube/api/quantity';
import {
  getQuotaNamesForResource,
  getQuotaResource,
  getQuotaUsage,
  isInScope,
  isPodChargedToQuota,
  type ResourceQuota,
} from '../../../kube/api/quotas';
import { formatTimestamp } from '../../../kube/api/time';
import type { KubeList, KubeObject, Pod, Service } from '../../../kube/api/types';
import type { InformerChange } from '../../../kube/client/informer';
import {
  type CacheName,
  getCached,
  listCachedInNamespace,
} from '../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';
import { buildUpdateRequest } from '../../../kube/controller-runtime/controllerRef';
import { discoverNamespacedResources } from './namespace';
import { addCharges, type Charge, listCharges, withoutExpired } from './quotaCharges';

type RecentCharges = readonly Charge[];

/**
 * Activates a quota by writing its status, and recounts usage when an object is deleted. Admission
 * charges new objects, so a charge for an object that was never stored remains until the next
 * recount (pkg/controller/resourcequota).
 */
export const resourceQuotaController = defineController<RecentCharges>({
  name: 'resourcequota-controller',
  workers: 'concurrent-resource-quota-syncs',
  retries: Number.POSITIVE_INFINITY,
  memory: [],
  ignoresPodsWithout: 'resourcequotas',
  eventHandlers: {
    resourcequotas: (change: InformerChange<ResourceQuota>, ctx) => {
      const { type, object, before } = change;
      if (type === 'updated' && before !== null) rememberCharges(before, object, ctx);
      if (type === 'deleted') replenishQuota(change, ctx);
      // Status changes are ignored: a recount would undo the charge for an object that the cache
      // has not seen yet.
      else if (before === null || !isSameJson(before.spec.hard, object.spec.hard))
        ctx.enqueue(getObjectKey(object));
    },
    pods: replenishQuota,
    persistentvolumeclaims: replenishQuota,
  },
  onPrivateChange: replenishQuota,
  sync: syncResourceQuota,
});

/** --resource-quota-sync-period. */
const RESYNC_PERIOD_MICROS = 300_000_000;
/** Name prefix of the informers that this controller starts itself. */
const MONITOR_PREFIX = 'count/';

function rememberCharges(
  before: ResourceQuota,
  after: ResourceQuota,
  ctx: ControllerContext<RecentCharges>,
): void {
  const charges = listCharges(before, after, ctx.now);
  if (charges.length > 0)
    ctx.updateMemory((earlier) => [...withoutExpired(earlier, ctx.now), ...charges]);
}

function replenishQuota(change: InformerChange, ctx: ControllerContext<RecentCharges>): void {
  const quotas = listCachedInNamespace(
    ctx.caches,
    'resourcequotas',
    change.object.metadata.namespace,
  );
  if (quotas.length === 0 || !mayFreeQuota(change, formatTimestamp(ctx.epoch, ctx.now))) return;
  const resource = change.informer.replace(MONITOR_PREFIX, '');
  for (const quota of quotas)
    if (getQuotaNamesForResource(resource, quota.spec.hard).length > 0)
      ctx.enqueue(getObjectKey(quota));
}

/** pkg/quota/v1/install/update_filter.go. */
function mayFreeQuota({ type, object, before }: InformerChange, time: string): boolean {
  if (type !== 'updated') return type === 'deleted';
  if (object.kind === 'Service')
    return (object as Service).spec.type !== (before as Service).spec.type;
  if (object.kind !== 'Pod') return false;
  const [pod, old] = [object as Pod, before as Pod];
  const listResources = ({ spec }: Pod) =>
    [...spec.containers, ...(spec.initContainers ?? [])].map(({ resources }) => resources);
  return (
    (pod.metadata.generation !== old.metadata.generation &&
      !isSameJson(listResources(pod), listResources(old))) ||
    !pod.spec.activeDeadlineSeconds !== !old.spec.activeDeadlineSeconds ||
    (isPodChargedToQuota(old, time) && !isPodChargedToQuota(pod, time))
  );
}

function* syncResourceQuota(ctx: SyncContext<RecentCharges>): SyncTask {
  const quota = getCached(ctx.caches, 'resourcequotas', ctx.key);
  if (quota === null) return;
  const { hard = {} } = quota.spec;
  const names = Object.keys(hard).sort();
  const usageByName = new Map<string, string>();
  for (const resource of new Set(names.map(getQuotaResource))) {
    const objects =
      resource === '' ? null : yield* listObjects(ctx, resource, quota.metadata.namespace);
    if (objects === null) continue;
    const time = formatTimestamp(ctx.epoch, ctx.now);
    const usages = objects
      .filter((object) => isInScope(quota, object))
      .map((object) => getQuotaUsage(resource, object, time));
    for (const name of getQuotaNamesForResource(resource, hard))
      usageByName.set(
        name,
        keepRecentCharges(
          ctx,
          quota,
          name,
          usages.reduce((sum, usage) => addQuantities(sum, usage[name] ?? '0'), '0'),
        ),
      );
  }
  ctx.enqueue(ctx.key, RESYNC_PERIOD_MICROS);
  const { hard: enforced = {}, used: charged = {} } = quota.status ?? {};
  const isUsageCurrent = [...usageByName].every(
    ([name, amount]) => compareQuantities(charged[name] ?? '-1', amount) === 0,
  );
  if (isUsageCurrent && isSameJson(enforced, hard)) return;
  const used = Object.fromEntries(
    names.filter((name) => usageByName.has(name)).map((name) => [name, usageByName.get(name)]),
  );
  const next = { ...quota, status: { hard, used } };
  yield* unwrapResponse(yield* callApi(buildUpdateRequest('resourcequotas', next, 'status')));
}

/** Returns the amount to store. If that is more than was counted, it is soon counted again. */
function keepRecentCharges(
  ctx: SyncContext<RecentCharges>,
  quota: ResourceQuota,
  name: string,
  counted: string,
): string {
  const charges = withoutExpired(ctx.memory, ctx.now).filter(
    (charge) => charge.quotaKey === ctx.key && charge.name === name,
  );
  const [oldest] = charges;
  if (oldest === undefined) return counted;
  const amount = addCharges(counted, charges, quota.status?.used?.[name] ?? '0');
  if (amount !== counted) ctx.enqueue(ctx.key, oldest.expiresAt - ctx.now);
  return amount;
}

/**
 * Lists a resource's objects, or returns null if it is not served. Upstream watches every kind from
 * startup; here a watch starts with the first quota that names it.
 */
function* listObjects(
  ctx: SyncContext<RecentCharges>,
  resource: string,
  namespace = '',
): SyncTask<readonly KubeObject[] | null> {
  const cache = Object.hasOwn(resourceQuotaController.eventHandlers, resource)
    ? resource
    : MONITOR_PREFIX + resource;
  if (ctx.caches.informers.get(cache)?.hasSynced)
    return listCachedInNamespace(ctx.caches, cache as CacheName, namespace);
  const served = yield* discoverNamespacedResources(resource.includes('.') ? '/apis' : '/api');
  const kind = served.find(
    (candidate) =>
      (candidate.group ? `${candidate.resource}.${candidate.group}` : candidate.resource) ===
      resource,
  );
  if (kind === undefined) return null;
  ctx.startInformer(cache, { apiVersion: kind.apiVersion, resource: kind.resource, query: '' });
  const response = yield* callApi({ method: 'GET', path: buildApiPath(kind, { namespace }) });
  return (yield* unwrapResponse<KubeList>(response)).items;
}

/**
 * The ResourceQuota admission plugin.
 *
 * Simplified: Quotas are charged one request at a time, not in batches.
 */

import { buildApiPath } from '../../../kube/api/api';
import { addQuantities, compareQuantities } from '../../../kube/api/quantity';
import {
  getQuotaNamesForResource,
  getQuotaUsage,
  isInScope,
  type ResourceQuota,
} from '../../../kube/api/quotas';
import { formatTimestamp } from '../../../kube/api/time';
import type { KubeObject, Pod, ResourceList, Status } from '../../../kube/api/types';
import { resourceQuotaKind } from '../kinds/quotaKinds';
import { listConfiguration } from '../server/configuration';
import { formatGroupResource } from '../server/status';
import {
  type AdmissionAttributes,
  type AdmissionPlugin,
  ALLOWED,
  forbid,
  getAllContainers,
} from './plugin';

interface ChargeProgress {
  /** Quotas that have already been charged. */
  readonly alreadyChargedQuotas: readonly string[];
  /** The quota being written; '' = waiting for another request's write. */
  readonly quotaBeingWritten: string;
  readonly conflicts: number;
}
const INITIAL_PROGRESS: ChargeProgress = {
  alreadyChargedQuotas: [],
  quotaBeingWritten: '',
  conflicts: 0,
};

/**
 * After this many retries the client gets the conflict (resourcequota/controller.go,
 * checkAttributes).
 */
const MAX_CONFLICT_RETRIES = 3;

/**
 * Adds an object's usage to `status.used` before the object is stored, conditional on the quota
 * version that was checked. If two requests compete for the last share, even on different servers,
 * one is checked again (apiserver pkg/admission/plugin/resourcequota).
 */
export const resourceQuota: AdmissionPlugin<KubeObject | null, ChargeProgress> = {
  name: 'ResourceQuota',
  validate: (attributes) => {
    const { ctx, namespace, response, isDryRun, memo = INITIAL_PROGRESS } = attributes;
    if (!mayIncreaseUsage(attributes)) return ALLOWED;
    let { alreadyChargedQuotas, conflicts } = memo;
    if (memo.quotaBeingWritten !== '' && response !== undefined) {
      if (response.code < 400)
        alreadyChargedQuotas = [...alreadyChargedQuotas, memo.quotaBeingWritten];
      else if (conflicts === MAX_CONFLICT_RETRIES) return { refused: response.body as Status };
      else conflicts += 1;
    }
    const quotas = listQuotas(attributes);
    if (quotas.length === 0) return ALLOWED;
    const chargedQuotas = chargeQuotas(
      attributes,
      quotas.filter(({ metadata }) => !alreadyChargedQuotas.includes(metadata.name)),
    );
    if (typeof chargedQuotas === 'string') return forbid(attributes, chargedQuotas);
    const [next] = chargedQuotas;
    if (next === undefined || isDryRun) return ALLOWED;
    // A server updates a namespace's quotas for one request at a time, so that it does not conflict
    // with itself.
    const pendingUpdate = ctx.state.inFlight.find(
      ({ request, info }) =>
        request.client === ctx.self &&
        info.verb === 'update' &&
        info.resource === resourceQuotaKind.resource &&
        info.namespace === namespace,
    );
    if (pendingUpdate !== undefined)
      return {
        waits: { behind: pendingUpdate.request.id },
        memo: { alreadyChargedQuotas, conflicts, quotaBeingWritten: '' },
      };
    const { name } = next.metadata;
    const path = buildApiPath(resourceQuotaKind, { namespace, name, sub: 'status' });
    return {
      waits: { method: 'PUT', path, body: next },
      memo: { alreadyChargedQuotas, conflicts, quotaBeingWritten: name },
    };
  },
};

function mayIncreaseUsage({
  kind,
  subresource,
  operation,
  object,
  before,
}: AdmissionAttributes): boolean {
  if (subresource === 'resize') return true;
  if (!kind.isNamespaced || subresource !== '') return false;
  if (operation !== 'UPDATE') return operation === 'CREATE';
  if (kind.kind !== 'Pod') return kind.kind === 'Service' || kind.kind === 'PersistentVolumeClaim';
  // Setting a deadline moves a pod into another scope.
  return (
    !(object as Pod).spec.activeDeadlineSeconds !== !(before as Pod).spec.activeDeadlineSeconds
  );
}

/** Prefers the quota that the server has just written, which its cache may not have yet. */
function listQuotas({ ctx, namespace, response }: AdmissionAttributes): readonly ResourceQuota[] {
  const cachedQuotas = listConfiguration(
    ctx.state.cache,
    `${resourceQuotaKind.prefix}${namespace}/`,
  ) as readonly ResourceQuota[];
  if (response?.code !== 200) return cachedQuotas;
  const written = response.body as ResourceQuota;
  const { uid, resourceVersion } = written.metadata;
  return cachedQuotas.map((quota) =>
    quota.metadata.uid === uid && Number(quota.metadata.resourceVersion) < Number(resourceVersion)
      ? written
      : quota,
  );
}

/**
 * Returns the changed quotas, or the rejection message. Only the limits in a quota's status are
 * enforced (CheckRequest).
 */
function chargeQuotas(
  attributes: AdmissionAttributes,
  quotas: readonly ResourceQuota[],
): ResourceQuota[] | string {
  const object = attributes.object as KubeObject; // deletes are never charged
  const getResourceNames = (quota: ResourceQuota) =>
    getQuotaNamesForResource(formatGroupResource(attributes.kind), quota.status?.hard);
  const applicable = quotas.filter(
    (quota) => getResourceNames(quota).length > 0 && isInScope(quota, object),
  );
  for (const quota of applicable) {
    const names = getResourceNames(quota);
    const missingRequests =
      object.kind === 'Pod' ? describeMissingRequests(object as Pod, names) : '';
    if (missingRequests !== '')
      return `failed quota: ${quota.metadata.name}: must specify ${missingRequests}`;
    if (names.some((name) => quota.status?.used?.[name] === undefined))
      return `status unknown for quota: ${quota.metadata.name}, resources: ${names.join(',')}`;
  }
  const chargedQuotas: ResourceQuota[] = [];
  for (const quota of applicable) {
    const { hard = {}, used = {} } = quota.status ?? {};
    const requested = getUsageIncrease(attributes, quota, getResourceNames(quota));
    const sums = Object.entries(requested).map(
      ([name, increase]) => [name, addQuantities(used[name] ?? '0', increase)] as const,
    );
    const exceeded = sums.filter(([name, sum]) => compareQuantities(sum, hard[name] ?? '0') > 0);
    const formatAmounts = (amounts: ResourceList) =>
      exceeded.map(([name]) => `${name}=${amounts[name]}`).join(',');
    if (exceeded.length > 0)
      return `exceeded quota: ${quota.metadata.name}, requested: ${formatAmounts(requested)}, used: ${formatAmounts(used)}, limited: ${formatAmounts(hard)}`;
    if (sums.length > 0)
      chargedQuotas.push({
        ...quota,
        status: { hard, used: { ...used, ...Object.fromEntries(sums) } },
      });
  }
  return chargedQuotas;
}

/** Returns only increases. Decreases are released by the quota controller. */
function getUsageIncrease(
  { ctx, kind, object, before }: AdmissionAttributes,
  quota: ResourceQuota,
  names: readonly string[],
): ResourceList {
  const time = formatTimestamp(ctx.state.epoch, ctx.now);
  const getUsage = (version: KubeObject | null) =>
    version !== null && isInScope(quota, version)
      ? getQuotaUsage(formatGroupResource(kind), version, time)
      : {};
  const [current, old] = [getUsage(object), getUsage(before)];
  const changes = names.map(
    (name) => [name, addQuantities(current[name] ?? '0', `-${old[name] ?? 0}`)] as const,
  );
  return Object.fromEntries(changes.filter(([, change]) => compareQuantities(change, '0') > 0));
}

/** For CPU and memory, every container must specify an amount unless the pod does. */
function describeMissingRequests({ spec }: Pod, names: readonly string[]): string {
  if (Object.keys({ ...spec.resources?.requests, ...spec.resources?.limits }).length > 0) return '';
  const missing = names.flatMap((name) => {
    const [, amountType, resource] = /^(?:(requests|limits)\.)?(cpu|memory)$/.exec(name) ?? [];
    if (resource === undefined) return [];
    const unspecifiedContainers = getAllContainers(spec).filter(
      ({ resources }) =>
        resources?.[amountType === 'limits' ? amountType : 'requests']?.[resource] === undefined,
    );
    return unspecifiedContainers.length === 0
      ? []
      : `${name} for: ${unspecifiedContainers
          .map((container) => container.name)
          .sort()
          .join(',')}`;
  });
  return missing.join('; ');
}

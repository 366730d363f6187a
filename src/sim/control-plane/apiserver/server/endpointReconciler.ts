/**
 * Each API server maintains the `kubernetes` Endpoints, through which pods find the servers
 * (pkg/controlplane/reconcilers).
 *
 * Simplified: A server keeps one master lease alive, and does not remove itself at shutdown.
 */

import { isSameJson } from '../../../base/kernel/json';
import { type ApiRequest, buildApiPath } from '../../../kube/api/api';
import type { Endpoints } from '../../../kube/api/endpoints';
import { setProcessTimer, updateState } from '../../../kube/api/processLifecycle';
import type { ResponseBody } from '../../../kube/etcd-api/messages';
import { endpointSliceKind, endpointsKind } from '../kinds/endpointKinds';
import { getField, type Kind } from '../kinds/kind';
import { serviceKind } from '../kinds/serviceKind';
import {
  type ApiServerContext,
  buildOptimisticTxn,
  callEtcd,
  MASTER_LEASES_PREFIX,
} from './etcdClient';
import { isBootstrapped } from './housekeeping';
import { createLoopbackRequest } from './loopback';
import { listCachedByPrefix } from './watchCache';

/**
 * DefaultEndpointReconcilerInterval and DefaultEndpointReconcilerTTL
 * (pkg/controlplane/instance.go).
 */
const RECONCILE_INTERVAL_MICROS = 10_000_000;
const LEASE_TTL_SECONDS = 15;

/** Runs one reconcile and returns the loopback requests to send. */
export function reconcileEndpoints(ctx: ApiServerContext): ApiRequest[] {
  const { options, etcd, cache, masterLease } = ctx.state;
  const { 'endpoint-reconciler-type': type, 'advertise-address': ownAddress } = options;
  if (type === 'none') return [];
  setProcessTimer(ctx, 'advertise', RECONCILE_INTERVAL_MICROS, { type: 'ADVERTISE' });
  // The same reconcile ensures the Service (CreateOrUpdateMasterServiceIfNeeded).
  if (isBootstrapped(ctx) && getKubernetesObject(ctx, serviceKind) === undefined)
    updateState(ctx, { bootstrapObjectsEnsured: 0 });
  if (type === 'master-count') {
    const publishedAddresses = getAddresses(getKubernetesObject(ctx, endpointsKind));
    return publishEndpoints(
      ctx,
      limitToMasterCount(publishedAddresses, ownAddress, options['apiserver-count']),
    );
  }
  if (etcd.calls.some(({ what }) => what === 'masterLease')) return [];
  // The real server takes a new lease each time, which costs three writes where this costs none.
  if (masterLease !== 0 && cache.objects.has(MASTER_LEASES_PREFIX + ownAddress))
    callEtcd(ctx, { op: 'leaseKeepAlive', id: masterLease }, 'masterLease');
  else callEtcd(ctx, { op: 'leaseGrant', id: 0, ttl: LEASE_TTL_SECONDS }, 'masterLease');
  return [];
}

/** After renewing its own key, a server publishes the addresses of all live keys. */
export function onMasterLeaseResponse(
  ctx: ApiServerContext,
  { response }: ResponseBody,
): ApiRequest[] {
  const ip = ctx.state.options['advertise-address'];
  if (response?.op === 'leaseGrant') {
    updateState(ctx, { masterLease: response.id });
    const value = {
      apiVersion: 'v1',
      kind: 'Endpoints',
      metadata: { name: ip },
      subsets: [{ addresses: [{ ip }] }],
    };
    // No client reads this key, so a minimal object is enough.
    const { success } = buildOptimisticTxn(
      MASTER_LEASES_PREFIX + ip,
      value as unknown as Endpoints,
      0,
      response.id,
    );
    callEtcd(ctx, { op: 'txn', compare: [], success, failure: [] }, 'masterLease');
    return [];
  }
  if (response === undefined || (response.op === 'leaseKeepAlive' && response.ttl <= 0)) {
    updateState(ctx, { masterLease: 0 });
    return [];
  }
  const liveAddresses = listCachedByPrefix(ctx, MASTER_LEASES_PREFIX).flatMap(getAddresses);
  return publishEndpoints(ctx, [...new Set([ip, ...liveAddresses])].sort());
}

/**
 * Dead servers cannot be identified, so the surplus addresses after the server's own are dropped,
 * wrapping around (instancecount.go).
 */
function limitToMasterCount(
  publishedAddresses: readonly string[],
  ownAddress: string,
  count: number,
): string[] {
  const addresses = [...new Set([ownAddress, ...publishedAddresses])].sort();
  while (addresses.length > count)
    addresses.splice((addresses.indexOf(ownAddress) + 1) % addresses.length, 1);
  return addresses;
}

function getAddresses(endpoints: Endpoints | undefined): string[] {
  return endpoints?.subsets?.[0]?.addresses?.map(({ ip }) => ip) ?? [];
}

function getKubernetesObject({ state }: ApiServerContext, { prefix }: Kind) {
  return state.cache.objects.get(`${prefix}default/kubernetes`);
}

function publishEndpoints(ctx: ApiServerContext, addresses: readonly string[]): ApiRequest[] {
  const ports = [
    { name: 'https', port: ctx.state.hosting?.listener.port ?? 6443, protocol: 'TCP' },
  ];
  const subsets = [{ addresses: addresses.map((ip) => ({ ip })), ports }];
  const endpoints = addresses.map((ip) => ({ addresses: [ip], conditions: { ready: true } }));
  return [
    ...ensureObject(
      ctx,
      endpointsKind,
      { 'endpointslice.kubernetes.io/skip-mirror': 'true' },
      { subsets },
    ),
    ...ensureObject(
      ctx,
      endpointSliceKind,
      { 'kubernetes.io/service-name': 'kubernetes' },
      { addressType: 'IPv4', endpoints, ports },
    ),
  ];
}

/** After a conflict with another server, the next reconcile retries. */
function ensureObject(
  ctx: ApiServerContext,
  kind: Kind,
  labels: object,
  fields: object,
): ApiRequest[] {
  const existing = getKubernetesObject(ctx, kind);
  if (
    existing &&
    Object.entries(fields).every(([name, value]) => isSameJson(getField(existing, name), value))
  )
    return [];
  const name = 'kubernetes';
  return [
    createLoopbackRequest(ctx, `${ctx.self}#${kind.resource}@${ctx.now}`, {
      method: existing ? 'PUT' : 'POST',
      path: buildApiPath(kind, { namespace: 'default', ...(existing && { name }) }),
      body: { metadata: { name, labels }, ...existing, ...fields },
    }),
  ];
}

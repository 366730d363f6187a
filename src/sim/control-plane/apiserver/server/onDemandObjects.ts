/**
 * Objects that the real server keeps up to date by itself. Here a user's request for their kind
 * does that first, so other runs have no events for them.
 *
 * Simplified: IPAddresses and the default ServiceCIDR are written when a user asks for them, so a
 * watch misses later Services.
 */

import { buildApiPath } from '../../../kube/api/api';
import { formatTimestamp } from '../../../kube/api/time';
import type { KubeObject, Service } from '../../../kube/api/types';
import { getField, type Kind } from '../kinds/kind';
import { getAddressAtOffset } from '../kinds/serviceAllocation';
import { serviceKind } from '../kinds/serviceKind';
import { type IpAddress, ipAddressKind, serviceCidrKind } from '../kinds/storedOnlyKinds';
import type { InFlightRequest, StageResult } from '../types';
import type { ApiServerContext } from './etcdClient';
import { awaitDelay, awaitLoopback, type LoopbackRequest } from './loopback';
import { APPLY_PATCH_TYPE } from './mediaTypes';
import { isUserRequest } from './requestInfo';
import { updateRequest } from './updates';
import { listCachedByPrefix } from './watchCache';

/** The time for a write to reach the watch cache. */
const CACHE_DELAY_MICROS = 10_000;

/**
 * Holds a routed request while the objects of its kind are written, one at a time. A failed write
 * releases it.
 */
export function ensureOnDemandObjects(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
): StageResult {
  const { request, lastResponse } = inFlight;
  if (lastResponse === undefined) {
    const write = isUserRequest(request) ? findNextWrite(ctx, inFlight) : null;
    return write ? awaitLoopback(ctx, inFlight, write) : { event: 'PASSED', flight: inFlight };
  }
  const flight = updateRequest(inFlight, { lastResponse: undefined });
  return lastResponse.code < 400
    ? awaitDelay(ctx, flight, CACHE_DELAY_MICROS)
    : { event: 'PASSED', flight };
}

function findNextWrite(ctx: ApiServerContext, { kind }: InFlightRequest) {
  if (kind === serviceCidrKind) return syncDefaultServiceCidr(ctx);
  return kind === ipAddressKind ? syncServiceAddresses(ctx) : null;
}

function getCached({ state }: ApiServerContext, { prefix }: Kind, name: string) {
  return state.cache.objects.get(prefix + name);
}

function buildCreate(kind: Kind, body: object): LoopbackRequest {
  return { method: 'POST', path: buildApiPath(kind, {}), body };
}

const DEFAULT_CIDR_NAME = 'kubernetes';
const CIDR_STATUS_QUERY = 'fieldManager=kubernetes-service-cidr-controller&force=true';

/** pkg/controlplane/controller/defaultservicecidr. */
function syncDefaultServiceCidr(ctx: ApiServerContext): LoopbackRequest | null {
  const { options, epoch } = ctx.state;
  const [{ apiVersion, kind }, name] = [serviceCidrKind, DEFAULT_CIDR_NAME];
  const identity = { apiVersion, kind, metadata: { name } };
  const existing = getCached(ctx, serviceCidrKind, name);
  if (existing === undefined) {
    const range = options.services;
    const cidr = `${getAddressAtOffset(range, 0)}/${32 - Math.log2(range.size)}`;
    return buildCreate(serviceCidrKind, { ...identity, spec: { cidrs: [cidr] } });
  }
  if (Object(getField(existing, 'status')).conditions?.length) return null;
  const ready = {
    type: 'Ready',
    status: 'True',
    lastTransitionTime: formatTimestamp(epoch, ctx.now),
    message: 'Kubernetes default Service CIDR is ready',
  };
  return {
    method: 'PATCH',
    path: `${buildApiPath(serviceCidrKind, { name, sub: 'status' })}?${CIDR_STATUS_QUERY}`,
    headers: { 'content-type': APPLY_PATCH_TYPE },
    body: { ...identity, status: { conditions: [ready] } },
  };
}

const MANAGER_LABEL = 'ipaddress.kubernetes.io/managed-by';
const ADDRESS_LABELS = {
  'ipaddress.kubernetes.io/ip-family': 'IPv4',
  [MANAGER_LABEL]: 'ipallocator.k8s.io',
};

/** Each cluster IP has an IPAddress (core/service/ipallocator). */
function syncServiceAddresses(ctx: ApiServerContext): LoopbackRequest | null {
  const services = listCachedByPrefix(ctx, serviceKind.prefix) as Service[];
  const stale = listCachedByPrefix(ctx, ipAddressKind.prefix).find((address) => {
    const { labels, deletionTimestamp } = address.metadata;
    const isManaged = labels?.[MANAGER_LABEL] === ADDRESS_LABELS[MANAGER_LABEL];
    return isManaged && !deletionTimestamp && !services.some((item) => isParent(item, address));
  });
  if (stale !== undefined)
    return { method: 'DELETE', path: buildApiPath(ipAddressKind, { name: stale.metadata.name }) };
  const missing = services.find(
    ({ spec: { clusterIP } }) =>
      clusterIP && clusterIP !== 'None' && !getCached(ctx, ipAddressKind, clusterIP),
  );
  if (missing === undefined) return null;
  const { namespace, name } = missing.metadata;
  return buildCreate(ipAddressKind, {
    metadata: { name: missing.spec.clusterIP, labels: ADDRESS_LABELS },
    spec: { parentRef: { resource: 'services', namespace, name } },
  });
}

function isParent({ metadata, spec }: Service, address: KubeObject): boolean {
  const { namespace, name } = (address as IpAddress).spec?.parentRef ?? {};
  return (
    spec.clusterIP === address.metadata.name &&
    namespace === metadata.namespace &&
    name === metadata.name
  );
}

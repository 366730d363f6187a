/** Whether a Service's users are served, and by which pods. Pictures and captions both read this. */

import { SECOND } from '../../base/kernel/time';
import type { Entities } from '../../base/kernel/types';
import type { Destination } from '../../kube/component-base/connection';
import { filterUsable, listEndpoints, listTcpPorts } from '../dial/rules';
import { findHost, isPoweredOn } from '../host/hostLookup';
import { findService, listSlices, readRules, readStoredServices } from '../host/serviceCache';
import {
  type OldRoute,
  PROXY_ID_PREFIX,
  type ProxyState,
  type RequestRecord,
  type ServiceCache,
  type UsersStatus,
  type UsersVerdict,
} from '../host/serviceTypes';
import { getDeepestCall, readTraffic } from './users';

/** The verdict covers the requests that have ended this long before the newest one was sent. */
export const USERS_WINDOW_MICROS = 3 * SECOND;

/** `service` is a key, such as `default/shop`. */
export function readUsersStatus(entities: Entities, service: string): UsersStatus {
  const traffic = readTraffic(entities)?.services[service];
  const requests = traffic?.requests.filter(({ source }) => source === 'load') ?? [];
  const oldRoutes = listOldRoutes(entities, service, new Set(requests.map(({ node }) => node)));
  const lastFailure = traffic?.users?.lastFailure ?? null;
  const stored = lastFailure ? listStoredRoutes(entities, service) : [];
  const verdict = judgeRequests(
    entities,
    requests,
    lastFailure,
    lastFailure ? [...stored, ...oldRoutes] : [],
  );
  const deadRoutes = stored.filter((route) => !isRunning(entities, route));
  return { verdict, oldRoutes, ...(deadRoutes.length > 0 && { deadRoutes }) };
}

/**
 * Each request picks its pod at random, so a few in a row can all succeed, or all fail. Therefore an
 * older result counts too, for as long as its route is unchanged.
 */
function judgeRequests(
  entities: Entities,
  requests: readonly RequestRecord[],
  lastFailure: RequestRecord | null,
  routes: readonly Destination[],
): UsersVerdict {
  const since = Math.max(...requests.map(({ sentAt }) => sentAt)) - USERS_WINDOW_MICROS;
  const isRecent = ({ result }: RequestRecord) => result !== null && result.at >= since;
  const hasRoute = (request: RequestRecord, isAlive: boolean) =>
    routes.some(
      (route) => route.ip === getRoutedAddress(request) && isRunning(entities, route) === isAlive,
    );
  const served = requests.filter(
    ({ result, destination }) =>
      result?.outcome === 'served' &&
      (!destination?.pod || isPoweredOn(findHost(entities, destination.node))),
  );
  // A failure at the load balancer names no route, and may hide an earlier one that does.
  const isStillFailing = lastFailure?.isMisdirected
    ? isRecent(lastFailure) || routes.some((route) => !isRunning(entities, route))
    : lastFailure !== null && hasRoute(lastFailure, false);
  if (lastFailure !== null && callsDeadEndpoint(entities, lastFailure))
    return served.some(isRecent) ? 'someFail' : 'noneServed';
  if (isStillFailing)
    return served.some((request) => hasRoute(request, true)) ? 'someFail' : 'noneServed';
  const recent = served.filter(isRecent);
  if (lastFailure === null || !isRecent(lastFailure))
    return recent.length > 0 ? 'allServed' : 'waiting';
  return recent.some((request) => hasRoute(request, true)) ? 'someFail' : 'noneServed';
}

/** Whether a request has failed at a called Service's pod that is still listed, and does not run. */
function callsDeadEndpoint(entities: Entities, request: RequestRecord): boolean {
  const { service = '', destination, workload } = getDeepestCall(request) ?? {};
  return (
    workload !== undefined &&
    listStoredRoutes(entities, service).some(
      (route) => route.ip === destination?.ip && !isRunning(entities, route),
    )
  );
}

/** A request to the address of a pod that is gone has no destination. */
function getRoutedAddress({ destination, result }: RequestRecord): string | undefined {
  return result?.failure?.reason === 'noSuchAddress' ? result.failure.address : destination?.ip;
}

/** Whether a container runs behind the address. An address that is no pod's is assumed to work. */
export function isRunning(entities: Entities, { node, pod, ip }: Destination): boolean {
  if (pod === '') return true;
  const host = findHost(entities, node);
  if (host === undefined || !isPoweredOn(host)) return false;
  return [...host.machine.pods.values()].some(
    ({ sandbox, containers }) =>
      sandbox?.isReady && sandbox.address === ip && containers.some(({ end }) => !end),
  );
}

/** Where a kube-proxy that is up to date sends a Service's requests. */
export function listStoredRoutes(entities: Entities, service: string): Destination[] {
  return listRoutes(readStoredServices(entities), service);
}

function listRoutes(cache: ServiceCache, key: string): Destination[] {
  const service = findService(cache, key);
  if (service === undefined) return [];
  return listTcpPorts(service).flatMap((port) => filterUsable(listEndpoints(cache, service, port)));
}

function getVersion(cache: ServiceCache, key: string): string {
  const service = findService(cache, key);
  const slices = service ? listSlices(cache, service) : [];
  return slices.map(({ metadata }) => metadata.resourceVersion).join();
}

function listOldRoutes(
  entities: Entities,
  service: string,
  nodes: ReadonlySet<string>,
): OldRoute[] {
  const storedVersion = getVersion(readStoredServices(entities), service);
  return [...nodes].sort().flatMap((from) => {
    const proxy = entities.get(PROXY_ID_PREFIX + from)?.state as ProxyState | undefined;
    const host = findHost(entities, from);
    // Rules do not survive a reboot.
    if (proxy === undefined || !isPoweredOn(host) || proxy.boot !== host?.machine.boots) return [];
    const rules = readRules(proxy, entities);
    if (getVersion(rules, service) === storedVersion) return [];
    const current = new Set(listStoredRoutes(entities, service).map(({ ip }) => ip));
    return listRoutes(rules, service)
      .filter(({ ip }) => !current.has(ip))
      .map((route) => ({ ...route, from, isRunning: isRunning(entities, route) }));
  });
}

/** The map's Services, and the requests that pods and other clients have sent. */

import type { ListedObjectView } from '../../sim/cluster/inspection/apiserver/objectViews';
import type { RequestRecord, TrafficView } from '../../sim/nodes/host/serviceTypes';
import type { PodIndex } from './buildNodes';
import { buildCalls } from './calls/buildCalls';
import type { MapModel, MapRequest, MapService } from './mapModel';

/** A Service is in use if its last request is at most this much older than the newest of all. */
const IN_USE_MICROS = 1_500_000;
const UNREACHED_REASONS = ['hostOff', 'cut', 'noRoute', 'notForwarding'];

/** The Services in use come first, then the others that have had requests. */
export function buildServices(
  listed: readonly ListedObjectView[],
  traffic: TrafficView | undefined,
  pods: PodIndex,
): Pick<MapModel, 'services' | 'calls' | 'latestRequests' | 'usedServices' | 'userRequests'> {
  const services = listed
    .filter(({ type, gist }) => type === 'Service' && gist !== 'ExternalName')
    .map(({ id, name, namespace, gist, endpoints = [] }): MapService => {
      const request = traffic?.services[`${namespace}/${name}`]?.requests.findLast(isSingle);
      return {
        id,
        name,
        endpoints: endpoints.flatMap((pod) => pods.byId.get(pod) ?? []),
        endpointCount: endpoints.length,
        ...(gist === 'LoadBalancer' && { hasPublicAddress: true }),
        ...(gist === '<pending>' && { hasPublicAddress: false }),
        ...(request && { request: toMapRequest(request) }),
      };
    });
  if (traffic === undefined) return { services };
  // Beside users' failures, the 200 of a pod's call to the API server would read as theirs.
  const hasUsers = Object.keys(traffic.loads).length > 0;
  const latest = Object.entries(traffic.services)
    .filter(([key]) => !(hasUsers && key === 'default/kubernetes'))
    .flatMap(([, { requests }]) => requests.findLast(isSingle) ?? []);
  const newest = Math.max(...latest.map(({ sentAt }) => sentAt));
  const getRank = (service: MapService) => {
    const last = service.request;
    return last === undefined ? 2 : Number(newest - last.sentAt > IN_USE_MICROS);
  };
  services.sort((a, b) => getRank(a) - getRank(b));
  return {
    services,
    ...(traffic.calls && { calls: buildCalls(traffic, services) }),
    latestRequests: latest.map(toMapRequest),
    ...buildUsers(services, traffic),
  };
}

/** Whether a pod or the terminal sent the request, and not the users of a steady load. */
function isSingle({ source }: RequestRecord): boolean {
  return source !== 'load';
}

function buildUsers(
  services: readonly MapService[],
  traffic: TrafficView,
): Pick<MapModel, 'usedServices' | 'userRequests'> {
  const formerKeys = Object.keys(traffic.services).filter((key) => traffic.services[key]?.users);
  const keys = [...new Set([...Object.keys(traffic.loads).sort(), ...formerKeys])].filter(Boolean);
  const usedServices = keys.map((key): MapService => {
    const id = `service/${key}`;
    const missing = { id, name: key.split('/')[1] ?? key, endpoints: [], endpointCount: 0 };
    const service: MapService = services.find((other) => other.id === id) ?? missing;
    const byPod = new Map(traffic.statuses[key]?.oldRoutes.map((route) => [route.pod, route]));
    const oldRoutes = [...byPod.values()].map(({ node, pod, isRunning }) => ({
      node: `kubelet/${node}`,
      pod: `pod/${pod}`,
      isRunning,
    }));
    const emptyRoutes = (traffic.statuses[key]?.deadRoutes ?? [])
      .filter(({ pod }) => !service.endpoints.some(({ id }) => id === `pod/${pod}`))
      .map(({ node }) => `kubelet/${node}`);
    return {
      ...service,
      ...(oldRoutes.length > 0 && { oldRoutes }),
      ...(emptyRoutes.length > 0 && { emptyRoutes }),
    };
  });
  const entries = keys.map((key) => {
    const records = traffic.services[key]?.requests.filter((record) => !isSingle(record)) ?? [];
    return [
      `service/${key}`,
      {
        rate: traffic.loads[key]?.rate ?? 0,
        verdict: traffic.statuses[key]?.verdict,
        requests: records.map(toMapRequest),
      },
    ];
  });
  return { usedServices, userRequests: Object.fromEntries(entries) };
}

function toMapRequest(record: RequestRecord): MapRequest {
  const { id, event, client, service, address, destination, sentAt, result } = record;
  const node = record.isMisdirected ? record.node : destination?.node;
  return {
    id: `request ${id}`,
    entity: `event/${event}`,
    client: client && `pod/${client}`,
    service: service && `service/${service}`,
    pod: destination?.pod ? `pod/${destination.pod}` : '',
    node: node === undefined ? '' : `kubelet/${node}`,
    target: destination?.pod.split('/')[1] || address,
    outcome: result?.outcome ?? 'open',
    isUnreached: UNREACHED_REASONS.includes(result?.reason ?? ''),
    status: result?.status ?? 0,
    sentAt,
    endedAt: result?.at ?? null,
  };
}

/** Lists the Services that an app's users can call, starting with the most likely one. */

import type { Manifest } from '../../sim/kube/api/types';
import { type AppService, getAppGraph } from './calls/appGraph';
import { type AppCall, findCalls } from './calls/findCalls';
import { listIngressRoutes } from './calls/ingressRoutes';

const SERVICE_TYPES = ['LoadBalancer', 'NodePort', 'ClusterIP'];
const FRONT_END = /[/-](?:front(?:-?end)?|web|ui|client)(?:-[^/]*)?$/;
/** The usual ports of PostgreSQL, MySQL, SQL Server, MongoDB, Redis, memcached, AMQP and Kafka. */
const DATA_STORE_PORTS = [5432, 3306, 1433, 27_017, 6379, 11_211, 5672, 9092];

/**
 * Returns `namespace/name` keys. The most public type comes first.
 * Within a type, a Service that an Ingress names comes first, and one that a workload calls last.
 * Among equals, a name such as `frontend` decides.
 */
export function listServices(
  manifests: readonly Manifest[],
  types: readonly string[] = SERVICE_TYPES,
  calls: readonly AppCall[] = findCalls(manifests),
): string[] {
  const routes = listIngressRoutes(manifests);
  const exposed = new Set(routes.map(({ service }) => service));
  const called = new Set(calls.map(({ to }) => to));
  const getRank = ({ key, type }: AppService): number =>
    8 * types.indexOf(type) +
    (exposed.has(key) ? 0 : 4) +
    (called.has(key) ? 2 : 0) +
    (FRONT_END.test(key) ? 0 : 1);
  return [...getAppGraph(manifests).services.values()]
    .filter((service) => types.includes(service.type) && servesUsers(service))
    .toSorted((a, b) => getRank(a) - getRank(b))
    .map(({ key }) => key);
}

/** Users send HTTP requests to a Service's address. A database does not answer them. */
function servesUsers({ ports: [port], isHeadless, backends }: AppService): boolean {
  if (isHeadless || port === undefined || DATA_STORE_PORTS.includes(port)) return false;
  return backends.length === 0 || backends.some(({ isDataStore }) => !isDataStore);
}

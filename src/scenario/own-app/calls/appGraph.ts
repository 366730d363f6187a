/** Indexes an app's long-running workloads, its Services, and which of those select which. */

import { asFields } from '../../../sim/base/kernel/json';
import { groupByKey } from '../../../sim/base/kernel/lists';
import { memoizeByIdentity } from '../../../sim/base/kernel/memoize';
import type { Manifest } from '../../../sim/kube/api/types';
import {
  DNS_LABEL,
  getField,
  getNamespace,
  listWorkloads,
  toList,
  type Workload,
} from '../workloads';

export interface AppWorkload extends Workload {
  /** `namespace/name`. */
  readonly key: string;
  readonly namespace: string;
  /** It runs a database, a cache or a message broker. */
  readonly isDataStore: boolean;
}

export interface AppService {
  /** `namespace/name`. */
  readonly key: string;
  readonly type: string;
  readonly isHeadless: boolean;
  readonly hasSelector: boolean;
  /** The TCP ports that a client dials. Those of a headless Service are its pods'. */
  readonly ports: readonly number[];
  readonly udpPorts: readonly number[];
  readonly backends: readonly AppWorkload[];
}

export interface AppGraph {
  readonly workloads: ReadonlyMap<string, AppWorkload>;
  readonly services: ReadonlyMap<string, AppService>;
  /** The ConfigMaps and Secrets, by keys such as `Secret default/login`. */
  readonly sources: ReadonlyMap<string, Manifest>;
}

const DATA_STORE_IMAGE =
  /(?:^|\/)(?:postgres(?:ql)?|postgis|pgvector|timescaledb|mysql(?:-server)?|mariadb|mssql\/server|mongo(?:db)?(?:-community-server)?|redis(?:-stack(?:-server)?)?|valkey|memcached|rabbitmq|nats|(?:cp-)?kafka|(?:cp-)?zookeeper|cassandra|etcd|(?:eclipse-)?mosquitto)(?:[:@][^/]*)?$/;
const WORKLOAD_NAME = /^[a-z0-9][a-z0-9.-]*$/;

const getKey = (manifest: Manifest): string =>
  `${getNamespace(manifest)}/${getField(manifest, 'metadata', 'name')}`;

export const getAppGraph = memoizeByIdentity((manifests: readonly Manifest[]): AppGraph => {
  const named = manifests.filter((manifest) => DNS_LABEL.test(getNamespace(manifest)));
  const workloads = named.flatMap(readWorkload);
  const byLabel = groupByKey(
    workloads.flatMap((workload) =>
      Object.entries(workload.labels).map((label) => ({ workload, label })),
    ),
    ({ workload, label }) => `${workload.namespace} ${label.join('=')}`,
  );
  function listBackends(service: Manifest): AppWorkload[] {
    const selector = Object.entries(asFields(getField(service, 'spec', 'selector')));
    return (byLabel.get(`${getNamespace(service)} ${selector[0]?.join('=')}`) ?? [])
      .map(({ workload }) => workload)
      .filter(({ labels }) => selector.every(([key, value]) => labels[key] === value));
  }
  const services = named
    .filter((manifest) => manifest.kind === 'Service' && hasLabelAsName(manifest))
    .map((service) => readService(service, listBackends(service)));
  const sources = named.filter(({ kind }) => kind === 'ConfigMap' || kind === 'Secret');
  return {
    workloads: new Map(workloads.map((workload) => [workload.key, workload])),
    services: new Map(services.map((service) => [service.key, service])),
    sources: new Map(sources.map((source) => [`${source.kind} ${getKey(source)}`, source])),
  };
});

function hasLabelAsName(manifest: Manifest): boolean {
  const name = getField(manifest, 'metadata', 'name');
  return typeof name === 'string' && DNS_LABEL.test(name);
}

function readWorkload(manifest: Manifest): AppWorkload[] {
  return listWorkloads([manifest])
    .filter(({ staysReady, name }) => staysReady && WORKLOAD_NAME.test(name))
    .map((workload) => {
      const image = String(getField(toList(workload.podSpec.containers)[0], 'image'));
      const place = { key: getKey(manifest), namespace: getNamespace(manifest) };
      return { ...workload, ...place, isDataStore: DATA_STORE_IMAGE.test(image) };
    });
}

function readService(manifest: Manifest, backends: readonly AppWorkload[]): AppService {
  const { type = 'ClusterIP', clusterIP, selector, ports } = asFields(getField(manifest, 'spec'));
  const isHeadless = clusterIP === 'None';
  const listed = toList(ports).map(asFields);
  const podPorts = toList(backends[0]?.podSpec.containers)
    .flatMap((container) => toList(getField(container, 'ports')))
    .map(asFields)
    .map(({ containerPort, protocol }) => ({ port: containerPort, protocol }));
  const listPorts = (wanted: string) =>
    (isHeadless && podPorts.length > 0 ? podPorts : listed)
      .filter(({ protocol = 'TCP' }) => protocol === wanted)
      .map(({ port }) => Number(port))
      .filter((port) => Number.isInteger(port) && port >= 1 && port <= 65_535);
  return {
    key: getKey(manifest),
    type: String(type),
    isHeadless,
    hasSelector: type !== 'ExternalName' && Object.keys(asFields(selector)).length > 0,
    ports: listPorts('TCP'),
    udpPorts: listPorts('UDP'),
    backends,
  };
}

/**
 * Name resolution: a pod's search list, and the records of the Kubernetes DNS specification as
 * CoreDNS serves them with kubeadm's Corefile (`pods insecure`).
 */

import { CLUSTER_DNS_ADDRESS } from '../../base/network/addresses';
import type { Service } from '../../kube/api/types';
import type { NetworkReply } from '../../kube/component-base/networkRequests';
import { CLUSTER_DOMAIN, HOST_DNS_ADDRESS } from '../host/resolverConfig';
import { findService, listSlices } from '../host/serviceCache';
import type { ResolverConfig, ServiceCache } from '../host/serviceTypes';

const NXDOMAIN: NetworkReply = { kind: 'nxdomain' };
const MAX_CNAME_DEPTH = 8;
const SERVICE_SUFFIX = `.svc.${CLUSTER_DOMAIN}`;
const DNS_SERVICE_NAME = `kube-dns.kube-system${SERVICE_SUFFIX}`;

/**
 * A name with one of these endings is taken for a name on the internet. Any other is taken for a
 * cluster name that does not exist, such as `db.prod`.
 */
const PUBLIC_NAME =
  /^www\.|\.(com|org|net|io|edu|gov|info|biz|co|ai|me|sh|tv|xyz|cloud|us|uk|de|fr|nl|eu|ch|ru|in|cn|jp|kr|br|au|ca)$/;

export function isIpAddress(text: string): boolean {
  return /^\d{1,3}(\.\d{1,3}){3}$/.test(text) && text.split('.').every((part) => +part < 256);
}

export function isPublicName(name: string): boolean {
  return PUBLIC_NAME.test(name);
}

export function rejectInternet(host: string): NetworkReply & { readonly kind: 'unsimulated' } {
  const reason = `${host} is outside the cluster, and the internet is not simulated`;
  return { kind: 'unsimulated', reason };
}

/** A managed cluster has no CoreDNS pods, so a node answers from its own cache. */
export function lookUpWithoutCoreDns(
  cache: ServiceCache,
  config: ResolverConfig,
  text: string,
): NetworkReply {
  const name = text.toLowerCase().replace(/\.$/, '');
  const [server = HOST_DNS_ADDRESS] = config.nameservers;
  if (server !== CLUSTER_DNS_ADDRESS) return lookUpOutside(name);
  if (isIpAddress(name)) return lookUpAddress(cache, name);
  return searchName(config, text, (candidate) => lookUpName(cache, candidate));
}

/** Tries a name with each domain of the search list, as a client's resolver does. */
export function searchName(
  config: ResolverConfig,
  text: string,
  lookUp: (name: string) => NetworkReply,
): NetworkReply {
  const name = text.toLowerCase().replace(/\.$/, '');
  let failure = NXDOMAIN;
  const expanded = text.endsWith('.') ? [] : config.searches.map((domain) => `${name}.${domain}`);
  const isTriedFirst = name.split('.').length > config.ndots;
  for (const candidate of isTriedFirst ? [name, ...expanded] : [...expanded, name]) {
    const reply = lookUp(candidate);
    // An added search domain is no sign that the user meant the internet.
    const isGuess =
      reply.kind === 'unsimulated' && candidate !== name && !candidate.endsWith(CLUSTER_DOMAIN);
    if (reply.kind !== 'nxdomain' && !isGuess) return reply;
    if (reply.kind === 'nxdomain' && reply.code) failure = reply;
  }
  return failure;
}

export function lookUpOutside(name: string): NetworkReply {
  return isPublicName(name) ? rejectInternet(name) : NXDOMAIN;
}

/** Looks up a full name, without a search list. */
export function lookUpName(cache: ServiceCache, name: string, depth = 0): NetworkReply {
  const toReply = (addresses: readonly string[]): NetworkReply =>
    addresses.length === 0 ? NXDOMAIN : { kind: 'addresses', name, addresses };
  if (name.endsWith(`.pod.${CLUSTER_DOMAIN}`)) {
    const labels = name.split('.');
    return toReply(
      labels.length === 5 ? [labels[0]?.replaceAll('-', '.') ?? ''].filter(isIpAddress) : [],
    );
  }
  if (!name.endsWith(SERVICE_SUFFIX)) return lookUpOutside(name);
  const [namespace, serviceName, host, ...rest] = name
    .slice(0, -SERVICE_SUFFIX.length)
    .split('.')
    .reverse();
  const service = findService(cache, `${namespace}/${serviceName}`);
  if (service === undefined || rest.length > 0)
    return toReply(name === DNS_SERVICE_NAME ? [CLUSTER_DNS_ADDRESS] : []);
  const { type, externalName = '', clusterIP = 'None' } = service.spec;
  if (type === 'ExternalName')
    return host === undefined && depth < MAX_CNAME_DEPTH
      ? lookUpName(cache, externalName.replace(/\.$/, ''), depth + 1)
      : NXDOMAIN;
  if (host === undefined && clusterIP !== 'None') return toReply([clusterIP]);
  const records = listEndpointRecords(cache, service);
  return toReply(
    records.filter((record) => host === undefined || record.host === host).map(({ ip }) => ip),
  );
}

/** A ready endpoint is named by its hostname, or else by its address with hyphens. */
function listEndpointRecords(cache: ServiceCache, service: Service) {
  const records = listSlices(cache, service)
    .flatMap(({ endpoints }) => endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
    .map(({ addresses: [ip = ''], hostname }) => ({
      ip,
      host: hostname ?? ip.replaceAll('.', '-'),
    }));
  return [...new Map(records.map((record) => [record.ip, record])).values()];
}

function getServiceDomain({ metadata }: Service): string {
  return `${metadata.name}.${metadata.namespace}${SERVICE_SUFFIX}`;
}

export function lookUpAddress(cache: ServiceCache, ip: string): NetworkReply {
  const names = cache.services.flatMap((service) =>
    service.spec.clusterIP === ip
      ? getServiceDomain(service)
      : listEndpointRecords(cache, service)
          .filter((record) => record.ip === ip)
          .map(({ host }) => `${host}.${getServiceDomain(service)}`),
  );
  const name = names[0] ?? (ip === CLUSTER_DNS_ADDRESS ? DNS_SERVICE_NAME : undefined);
  return name === undefined ? NXDOMAIN : { kind: 'addresses', name, addresses: [ip] };
}

/** The name resolution settings that the kubelet gives a pod (pkg/kubelet/network/dns). */

import type { Pod } from '../kube/types';
import type { KubeletSettings } from '../node/types';
import type { ResolverConfig } from './types';

export const CLUSTER_DOMAIN = 'cluster.local';
/** kubeadm gives cluster DNS the tenth address of the default Service range. */
export const CLUSTER_DNS_ADDRESS = '10.96.0.10';
/** The resolver of the hosts, which knows no cluster names. */
export const HOST_DNS_ADDRESS = '10.0.0.2';
/** The address of the console's machine, as pods see it. */
export const OUTSIDE_ADDRESS = '10.0.0.1';

interface DnsFields {
  readonly dnsPolicy?: string;
  readonly dnsConfig?: {
    readonly nameservers?: readonly string[];
    readonly searches?: readonly string[];
    readonly options?: readonly { readonly name?: string; readonly value?: string }[];
  };
}

export function buildResolverConfig(
  { metadata, spec }: Pod,
  { servers, domain }: KubeletSettings['dns'] = {
    servers: [CLUSTER_DNS_ADDRESS],
    domain: CLUSTER_DOMAIN,
  },
): ResolverConfig {
  const { dnsPolicy = 'ClusterFirst', dnsConfig = {} } = spec as DnsFields;
  const wantsCluster =
    dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !spec.hostNetwork);
  const usesCluster = wantsCluster && servers.length > 0;
  const nameservers = usesCluster ? servers : [HOST_DNS_ADDRESS];
  const searches =
    usesCluster && domain ? [`${metadata.namespace}.svc.${domain}`, `svc.${domain}`, domain] : [];
  const ndots = Number(dnsConfig.options?.findLast(({ name }) => name === 'ndots')?.value);
  return {
    nameservers: [...(dnsPolicy === 'None' ? [] : nameservers), ...(dnsConfig.nameservers ?? [])],
    searches: [...new Set([...searches, ...(dnsConfig.searches ?? [])])],
    ndots: Number.isInteger(ndots) ? ndots : usesCluster ? 5 : 1,
  };
}

/** Returns the text of /etc/resolv.conf. */
export function formatResolvConf({ nameservers, searches, ndots }: ResolverConfig): string {
  return [
    ...(searches.length > 0 ? [`search ${searches.join(' ')}`] : []),
    ...nameservers.map((address) => `nameserver ${address}`),
    ...(ndots === 1 ? [] : [`options ndots:${ndots}`]),
    '',
  ].join('\n');
}

/** Reads a machine's /etc/resolv.conf. Without one, the machine asks the hosts' resolver. */
export function parseResolvConf(text = ''): ResolverConfig {
  const lines = text.split('\n').map((line) => line.trim().split(/\s+/));
  const nameservers = lines.flatMap(([key, address]) => (key === 'nameserver' && address) || []);
  return {
    nameservers: nameservers.length > 0 ? nameservers : [HOST_DNS_ADDRESS],
    searches: lines.findLast(([key]) => key === 'search')?.slice(1) ?? [],
    ndots: Number(/^options.*\bndots:(\d+)/m.exec(text)?.[1] ?? 1),
  };
}

/**
 * A node's rules for Services as `iptables-save` prints them (pkg/proxy/iptables/proxier.go). The
 * chains that are the same on every node are left out.
 */

import { sha256Hex } from '../../base/kernel/sha256';
import type { Service } from '../../kube/api/types';
import { filterUsable, listEndpoints, listTcpPorts, type ServicePort } from '../dial/rules';
import type { ServiceCache } from '../host/serviceTypes';

/** The first 16 characters of the SHA-256 in Base32. */
function hashChainName(text: string): string {
  const bits = BigInt(`0x${sha256Hex(text).slice(0, 20)}`)
    .toString(2)
    .padStart(80, '0');
  return bits.replace(/.{5}/g, (group) =>
    'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.charAt(Number.parseInt(group, 2)),
  );
}

/** The kernel stores a probability as a multiple of 2^-31. */
const formatProbability = (count: number) => (Math.round(2 ** 31 / count) / 2 ** 31).toFixed(11);

const comment = (text: string) => `-m comment --comment "${text}"`;

interface PortRules {
  readonly filter?: readonly string[];
  readonly nat?: readonly string[];
  readonly note?: string;
}

function listPortRules(cache: ServiceCache, service: Service, port: ServicePort): PortRules {
  const { metadata, spec, status } = service;
  const name = `${metadata.namespace}/${metadata.name}${port.name ? `:${port.name}` : ''}`;
  const match = (ip: string | undefined, text: string) =>
    `-d ${ip}/32 -p tcp ${comment(`${name} ${text}`)} -m tcp --dport ${port.port}`;
  const externalAddresses = [
    ...(spec.externalIPs ?? []).map((ip) => [ip, 'external IP'] as const),
    ...(status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) =>
      ip ? [[ip, 'loadbalancer IP'] as const] : [],
    ),
  ];
  const usable = filterUsable(listEndpoints(cache, service, port));
  if (usable.length === 0) {
    const reject = '-j REJECT --reject-with icmp-port-unreachable';
    const external = [
      ...externalAddresses.map(([ip]) => match(ip, 'has no endpoints')),
      ...(port.nodePort
        ? [
            `-p tcp ${comment(`${name} has no endpoints`)} -m addrtype --dst-type LOCAL -m tcp --dport ${port.nodePort}`,
          ]
        : []),
    ];
    return {
      filter: [
        `KUBE-SERVICES ${match(spec.clusterIP, 'has no endpoints')} ${reject}`,
        ...external.map((rule) => `KUBE-EXTERNAL-SERVICES ${rule} ${reject}`),
      ],
    };
  }
  const isLocal = [spec.externalTrafficPolicy, spec.internalTrafficPolicy].includes('Local');
  if (isLocal || spec.sessionAffinity === 'ClientIP' || usable.some(({ hints }) => hints))
    return {
      note: `the rules of ${name} are not shown, because it has a Local policy, session affinity or hints`,
    };
  const [svc, ext] = ['SVC', 'EXT'].map((kind) => `KUBE-${kind}-${hashChainName(`${name}tcp`)}`);
  const entries = [
    ...externalAddresses.map(([ip, text]) => `KUBE-SERVICES ${match(ip, text)} -j ${ext}`),
    ...(port.nodePort
      ? [`KUBE-NODEPORTS -p tcp ${comment(name)} -m tcp --dport ${port.nodePort} -j ${ext}`]
      : []),
  ];
  const masquerade = comment(`masquerade traffic for ${name} external destinations`);
  const addresses = [...new Set(usable.map(({ ip, port }) => `${ip}:${port}`))].sort();
  const endpointRules = addresses.flatMap((address, i) => {
    const sep = `KUBE-SEP-${hashChainName(`${name}tcp${address}`)}`;
    const left = addresses.length - i;
    const share =
      left > 1 ? ` -m statistic --mode random --probability ${formatProbability(left)}` : '';
    return [
      `${svc} ${comment(`${name} -> ${address}`)}${share} -j ${sep}`,
      `${sep} -s ${address.split(':')[0]}/32 ${comment(name)} -j KUBE-MARK-MASQ`,
      `${sep} -p tcp ${comment(name)} -m tcp -j DNAT --to-destination ${address}`,
    ];
  });
  return {
    nat: [
      `KUBE-SERVICES ${match(spec.clusterIP, 'cluster IP')} -j ${svc}`,
      ...entries,
      ...(entries.length > 0 ? [`${ext} ${masquerade} -j KUBE-MARK-MASQ`, `${ext} -j ${svc}`] : []),
      ...endpointRules,
    ],
  };
}

function formatTable(name: string, rules: readonly string[]): string[] {
  const getChain = (rule: string) => rule.slice(0, rule.indexOf(' '));
  const sorted = rules.toSorted(
    (a, b) => Number(getChain(a) > getChain(b)) - Number(getChain(a) < getChain(b)),
  );
  return [
    `*${name}`,
    ...new Set(sorted.map((rule) => `:${getChain(rule)} - [0:0]`)),
    ...sorted.map((rule) => `-A ${rule}`),
    'COMMIT',
  ];
}

export function formatIptablesSave(cache: ServiceCache): string {
  const ports = cache.services
    .filter(({ spec }) => (spec.clusterIP || 'None') !== 'None')
    .flatMap((service) => listTcpPorts(service).map((port) => listPortRules(cache, service, port)));
  const lines = [
    '# Orrery: only the rules for the TCP ports of Services are simulated',
    ...ports.flatMap(({ note }) => (note === undefined ? [] : `# Orrery: ${note}`)),
    ...(['filter', 'nat'] as const).flatMap((table) =>
      formatTable(
        table,
        ports.flatMap((rules) => rules[table] ?? []),
      ),
    ),
  ];
  return `${lines.join('\n')}\n`;
}

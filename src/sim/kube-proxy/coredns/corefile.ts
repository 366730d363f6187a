/** Reads a Corefile, with the errors of CoreDNS's parser (coredns/caddy, caddyfile/parse.go). */

import { isIPv4 } from '../../apiserver/flags';

/** A line with the block that it opens: a server, a plugin or a plugin's property. */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly line: number;
  readonly block: readonly Directive[];
}

/** A server block, for one of its zones. */
export interface Zone {
  /** Without the final dot, so the root is ''. */
  readonly name: string;
  readonly port: number;
  readonly plugins: readonly Directive[];
}

/** plugin.cfg of CoreDNS 1.12. */
const PLUGINS =
  `acl any auto autopath azure bind bufsize cache cancel chaos clouddns debug dns64 dnssec
  dnstap erratic errors etcd file forward geoip grpc header health hosts import k8s_external
  kubernetes loadbalance local log loop metadata minimal multisocket nsid on pprof prometheus ready
  reload rewrite root route53 secondary sign template timeouts tls trace transfer tsig view
  whoami`.split(/\s+/);

const PROPERTIES: Readonly<Record<string, RegExp>> = {
  kubernetes:
    /^(endpoint(_pod_names)?|pods|namespaces|tls|(namespace_)?labels|fallthrough|ttl|noendpoints|ignore|kubeconfig|multicluster|startup_timeout)$/,
  forward:
    /^(except|max_fails|health_check|force_tcp|prefer_udp|tls(_servername)?|expire|policy|max_concurrent|next|failfast_all_unhealthy_upstreams|failover)$/,
};

export const normalizeZone = (text: string): string => text.toLowerCase().replace(/\.$/, '');

export const isInZone = (name: string, zone: string): boolean =>
  zone === '' || `.${name}`.endsWith(`.${zone}`);

export function findDirective(block: readonly Directive[], name: string): Directive | undefined {
  return block.find((directive) => directive.name === name);
}

function readDirectives(text: string, path: string): readonly Directive[] | Error {
  const top: Directive[] = [];
  const open = [top];
  let last = { word: '', line: 0 };
  for (const [i, source] of text.split('\n').entries()) {
    let args: string[] | undefined;
    for (const word of source.replace(/#.*/, '').match(/"[^"]*"|\S+/g) ?? []) {
      last = { word, line: i + 1 };
      if (word === '}' && open.length === 1)
        return new Error(
          `${path}:${i + 1} - Error during parsing: Unexpected '}' because no matching opening brace`,
        );
      if (word === '{' || word === '}') {
        if (word === '{') open.push((open.at(-1)?.at(-1)?.block ?? []) as Directive[]);
        else open.pop();
        args = undefined;
      } else if (args) args.push(word);
      else {
        args = [];
        open.at(-1)?.push({ name: word, args, line: i + 1, block: [] });
      }
    }
  }
  return open.length > 1
    ? new Error(
        `${path}:${last.line} - Syntax error: Unexpected token '${last.word}', expecting '}'`,
      )
    : top;
}

function findPluginError({ name, args, line, block }: Directive, path: string): string {
  const at = (where: number) => `${path}:${where} - Error during parsing:`;
  if (!PLUGINS.includes(name)) return `${at(line)} Unknown directive '${name}'`;
  const unknown = block.find((property) => PROPERTIES[name]?.test(property.name) === false);
  if (unknown) return `plugin/${name}: ${at(unknown.line)} unknown property '${unknown.name}'`;
  if (name !== 'forward') return '';
  if (args.length < 2)
    return `plugin/forward: ${at(line)} Wrong argument count or unexpected line ending after '${args[0] ?? name}'`;
  const stranger = args
    .slice(1)
    .find(
      (to) =>
        to !== '/etc/resolv.conf' &&
        !to.includes('::') &&
        !isIPv4(to.replace(/^\w+:\/\/|:\d+$/g, '')),
    );
  return stranger ? `plugin/forward: not an IP address or file: "${stranger}"` : '';
}

export function parseCorefile(text: string, path: string): Zone[] | Error {
  const servers = readDirectives(text, path);
  if (servers instanceof Error) return servers;
  const zones: Zone[] = [];
  for (const { name: first, args, block: plugins } of servers) {
    const error = plugins.map((plugin) => findPluginError(plugin, path)).find(Boolean);
    if (error) return new Error(error);
    for (const key of [first, ...args]) {
      const [host = '', digits = '53'] = key.replace(/^dns:\/\/|,$/g, '').split(':');
      const [name, port] = [normalizeZone(host), Number(digits) || 53];
      if (zones.some((zone) => zone.name === name && zone.port === port))
        return new Error(`cannot serve dns://${name}.:${port} - it is already defined`);
      zones.push({ name, port, plugins });
    }
  }
  return zones;
}

/** Returns the two names of `rewrite name FROM TO`, or null for another kind of rule. */
export function readRewrite({ name, args }: Directive): string[] | null {
  const match = /^rewrite (?:stop )?name (?:exact )?(\S+) (\S+)$/.exec([name, ...args].join(' '));
  return match ? match.slice(1).map(normalizeZone) : null;
}

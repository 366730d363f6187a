/** Reads a Corefile, with the errors of CoreDNS's parser (coredns/caddy, caddyfile/parse.go). */

import { isIPv4 } from '../../../kube/config/flags';

/**
 * One line of a Corefile, with the nested block that it opens, if any. It declares a server, a
 * plugin or a plugin's property.
 */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly line: number;
  readonly block: readonly Directive[];
}

/** One zone of a server block. A block that lists several zones yields one `Zone` for each. */
export interface Zone {
  /** Without the final dot, so the root is ''. */
  readonly name: string;
  readonly port: number;
  readonly plugins: readonly Directive[];
}

export const DNS_PORT = 53;

/** The names of all plugins, from plugin.cfg of CoreDNS 1.12. */
const PLUGINS =
  `acl any auto autopath azure bind bufsize cache cancel chaos clouddns debug dns64 dnssec
  dnstap erratic errors etcd file forward geoip grpc header health hosts import k8s_external
  kubernetes loadbalance local log loop metadata minimal multisocket nsid on pprof prometheus ready
  reload rewrite root route53 secondary sign template timeouts tls trace transfer tsig view
  whoami`.split(/\s+/);

/** The valid properties of the plugins whose blocks are checked. */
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

/** A word, or a quoted text that may have spaces. */
const WORD_PATTERN = /"[^"]*"|\S+/g;

function readDirectives(text: string, path: string): readonly Directive[] | Error {
  const topLevel: Directive[] = [];
  // The blocks whose brace is still open, the innermost last.
  const openBlocks = [topLevel];
  let lastToken = { word: '', line: 0 };
  for (const [index, lineText] of text.split('\n').entries()) {
    const line = index + 1;
    // The arguments of the directive that is being read. A line's end or a brace ends it.
    let args: string[] | undefined;
    for (const word of lineText.replace(/#.*/, '').match(WORD_PATTERN) ?? []) {
      lastToken = { word, line };
      const currentBlock = openBlocks.at(-1) ?? topLevel;
      if (word === '{') {
        openBlocks.push((currentBlock.at(-1)?.block ?? []) as Directive[]);
        args = undefined;
      } else if (word === '}') {
        if (currentBlock === topLevel)
          return new Error(
            `${path}:${line} - Error during parsing: Unexpected '}' because no matching opening brace`,
          );
        openBlocks.pop();
        args = undefined;
      } else if (args === undefined) {
        args = [];
        currentBlock.push({ name: word, args, line, block: [] });
      } else args.push(word);
    }
  }
  if (openBlocks.length === 1) return topLevel;
  return new Error(
    `${path}:${lastToken.line} - Syntax error: Unexpected token '${lastToken.word}', expecting '}'`,
  );
}

/**
 * Whether `text` is a valid upstream for the forward plugin: /etc/resolv.conf, or an IP address
 * with an optional scheme and port.
 */
function isUpstream(text: string): boolean {
  const isIpv6 = text.includes('::');
  return text === '/etc/resolv.conf' || isIpv6 || isIPv4(text.replace(/^\w+:\/\/|:\d+$/g, ''));
}

/** Returns '' if the plugin's settings are valid. */
function findPluginError({ name, args, line, block }: Directive, path: string): string {
  const prefixAt = (lineNumber: number) => `${path}:${lineNumber} - Error during parsing:`;
  if (!PLUGINS.includes(name)) return `${prefixAt(line)} Unknown directive '${name}'`;
  const unknown = block.find((property) => PROPERTIES[name]?.test(property.name) === false);
  if (unknown)
    return `plugin/${name}: ${prefixAt(unknown.line)} unknown property '${unknown.name}'`;
  if (name !== 'forward') return '';
  if (args.length < 2)
    return `plugin/forward: ${prefixAt(line)} Wrong argument count or unexpected line ending after '${args[0] ?? name}'`;
  const [, ...upstreams] = args;
  const invalid = upstreams.find((upstream) => !isUpstream(upstream));
  return invalid ? `plugin/forward: not an IP address or file: "${invalid}"` : '';
}

export function parseCorefile(text: string, path: string): Zone[] | Error {
  const servers = readDirectives(text, path);
  if (servers instanceof Error) return servers;
  const zones: Zone[] = [];
  for (const { name: first, args, block: plugins } of servers) {
    const error = plugins.map((plugin) => findPluginError(plugin, path)).find(Boolean);
    if (error) return new Error(error);
    for (const key of [first, ...args]) {
      // A key is `[dns://]ZONE[:PORT]`, and a comma may follow it.
      const [host = '', portText] = key.replace(/^dns:\/\/|,$/g, '').split(':');
      const name = normalizeZone(host);
      const port = Number(portText) || DNS_PORT;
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

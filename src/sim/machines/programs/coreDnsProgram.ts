/**
 * The CoreDNS process in a pod: its start, its reloads and its HTTP endpoints (coremain/run.go).
 */

import { getOwn } from '../../base/kernel/json';
import { CLUSTER_DNS_ADDRESS } from '../../base/network/addresses';
import type { FileTree } from '../../kube/component-base/files';
import type {
  ProbeRequest,
  Program,
  ProgramContext,
  ProgramLaunch,
  ProgramStart,
} from '../../kube/component-base/program';
import { ANY_ADDRESS, isTaken } from '../../kube/component-base/sockets';
import {
  type Directive,
  findDirective,
  parseCorefile,
  readRewrite,
  type Zone,
} from '../../nodes/dial/coredns/corefile';
import { type DnsServer, type DnsState, isWaitingForApi } from '../../nodes/dial/coredns/server';
import { readMountedFile } from './startup';

type DnsStart = ProgramStart<DnsServer>;

/** The default ports of the plugins that serve HTTP, and their paths. */
const HTTP_PLUGINS = [
  ['health', 8080, '/health'],
  ['ready', 8181, '/ready'],
  ['prometheus', 9153, '/metrics'],
] as const;

/**
 * Plugins that cause no "not simulated" notice: the simulated plugins, and the remaining plugins of
 * kubeadm's default Corefile.
 */
const EXPECTED_PLUGINS =
  /^(kubernetes|forward|hosts|log|loop|reload|health|ready|prometheus|errors|cache|loadbalance)$/;
/** Properties of the kubernetes plugin that cause no "not simulated" notice. */
const EXPECTED_PROPERTIES = /^(pods insecure|fallthrough|ttl)\b/;
/** What CoreDNS runs if it finds no Corefile and has no `-conf`. */
const DEFAULT_COREFILE = '.:53 {\nwhoami\nlog\n}';
const EXIT_DELAY_MICROS = 300_000;
/** Go's flag package exits with this code. */
const BAD_FLAG_EXIT_CODE = 2;
/** The flags besides `-conf`. They are accepted, but have no effect here. */
const OTHER_FLAGS = /^-(dns\.port|p|pidfile|plugins|quiet|version)$/;

const exitWith = (line: string, code = 1): DnsStart => ({
  exit: { code, after: EXIT_DELAY_MICROS, log: [line] },
});

function listHttpPorts(zones: readonly Zone[]): { port: number; path: string }[] {
  const plugins = zones.flatMap((zone) => zone.plugins);
  return HTTP_PLUGINS.flatMap(([name, port, path]) => {
    const plugin = findDirective(plugins, name);
    if (plugin === undefined) return [];
    const [, givenPort] = plugin.args[0]?.split(':') ?? [];
    return { port: Number(givenPort) || port, path };
  });
}

/** Returns a plugin's settings that have no effect here, for the "not simulated" notice. */
function listIgnored(plugin: Directive): string[] {
  const { name, block } = plugin;
  if (name !== 'kubernetes')
    return EXPECTED_PLUGINS.test(name) || readRewrite(plugin) ? [] : [`the plugin ${name}`];
  return block
    .map((property) => [property.name, ...property.args].join(' '))
    .filter((line) => !EXPECTED_PROPERTIES.test(line));
}

/**
 * Whether the loop plugin is enabled and the zone forwards to CoreDNS itself. The real plugin
 * detects this with a probe query, and exits.
 */
function hasLoop({ plugins }: Zone, files: FileTree): boolean {
  const [, upstream = ''] = findDirective(plugins, 'forward')?.args ?? [];
  // An upstream is a file such as /etc/resolv.conf, or an address.
  const resolvConf = getOwn(files, upstream)?.text ?? '';
  const [, address = upstream.replace(/:53$/, '')] = /^nameserver (\S+)/m.exec(resolvConf) ?? [];
  const forwardsToItself = /^127\.[\d.]+$/.test(address) || address === CLUSTER_DNS_ADDRESS;
  return forwardsToItself && findDirective(plugins, 'loop') !== undefined;
}

/**
 * Loads the Corefile. Returns an Error if it is missing or invalid, which is fatal at startup but
 * is only logged on a reload.
 */
function loadCorefile({
  argv,
  files,
  instance,
  account,
}: ProgramLaunch<DnsState>): DnsStart | Error {
  // The value of `-conf`; undefined without that flag.
  const path = / --?conf[= ](\S+)/.exec(argv.join(' '))?.[1];
  const text = readMountedFile(files, path ?? 'Corefile');
  if (text instanceof Error && path)
    return new Error(`loading Caddyfile via flag: ${text.message}`);
  const corefile = text instanceof Error ? DEFAULT_COREFILE : text;
  const zones = parseCorefile(corefile, path ?? 'Corefile');
  if (zones instanceof Error) return zones;
  const looping = zones.find((zone) => hasLoop(zone, files));
  if (looping)
    return exitWith(
      `[FATAL] plugin/loop: Loop (127.0.0.1 -> :${looping.port}) detected for zone "${looping.name}.", see https://coredns.io/plugins/loop#troubleshooting`,
    );
  const ports = new Set([...zones, ...listHttpPorts(zones)].map(({ port }) => port));
  return {
    settings: { instance, account: account || 'coredns', corefile, zones },
    sockets: [...ports].map((port) => ({ address: ANY_ADDRESS, port })),
    ignored: [...new Set(zones.flatMap(({ plugins }) => plugins.flatMap(listIgnored)))],
  };
}

function getStatus(
  { port, path }: ProbeRequest,
  { state, instance }: ProgramContext<DnsState>,
): number {
  const served = listHttpPorts(state.servers[instance]?.zones ?? []);
  if (!served.some((other) => other.port === port && other.path === path)) return 404;
  return path === '/ready' && isWaitingForApi(state, instance) ? 503 : 200;
}

export const coreDnsProgram: Program<DnsState, DnsServer> = {
  start(launch) {
    // Go accepts both `-flag` and `--flag`, and prints either with one dash in errors. Normalize to
    // `-flag`, without any `=value`.
    const flags = launch.argv
      .flatMap((word) => /^-?(-[^=]+)/.exec(word)?.[1] ?? [])
      .filter((flag) => flag !== '-conf');
    const unknown = flags.find((flag) => !OTHER_FLAGS.test(flag));
    if (unknown) return exitWith(`flag provided but not defined: ${unknown}`, BAD_FLAG_EXIT_CODE);
    const loaded = loadCorefile(launch);
    if (loaded instanceof Error) return exitWith(loaded.message);
    const taken = loaded.sockets?.find((socket) => isTaken(socket, launch.takenSockets));
    if (taken) return exitWith(`Listen: listen tcp :${taken.port}: bind: address already in use`);
    const zones = (loaded.settings?.zones ?? []).map(({ name, port }) => `${name}.:${port}`);
    const log = [...zones, `CoreDNS-${launch.tag.replace(/^v/, '')}`, 'linux/amd64'];
    return { ...loaded, log, ignored: [...flags, ...(loaded.ignored ?? [])] };
  },
  reload(launch) {
    const running = launch.state.servers[launch.instance];
    // Only the reload plugin reads a changed Corefile.
    if (!running?.zones.some(({ plugins }) => findDirective(plugins, 'reload'))) return {};
    const loaded = loadCorefile(launch);
    if (loaded instanceof Error)
      return {
        log: [
          '[INFO] Reloading',
          `[ERROR] Restart failed: ${loaded.message}`,
          `[ERROR] plugin/reload: Corefile changed but reload failed: starting with listener file descriptors: ${loaded.message}`,
        ],
      };
    if (loaded.settings?.corefile === running.corefile) return {};
    return { ...loaded, log: ['[INFO] Reloading', '[INFO] Reloading complete'] };
  },
  probe: getStatus,
  getBody(request, context) {
    const status = getStatus(request, context);
    // While not ready, the response body is the name of the plugin that is not ready.
    if (status === 503) return 'kubernetes';
    return status === 200 && request.path !== '/metrics' ? 'OK' : undefined;
  },
};

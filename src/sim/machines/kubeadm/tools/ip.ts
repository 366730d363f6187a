/**
 * The `ip` command: shows a host's addresses, and shows or changes its routes to pod ranges. The
 * messages are those of iproute2.
 */

import { formatIpv4, type Ipv4Range, parseIpv4Cidr } from '../../../base/network/addresses';
import {
  formatRoutes,
  isInRange,
  listRoutes,
  parseAddress,
  ROUTES_PATH,
  type Route,
} from '../../../nodes/host/routes';
import { UnsimulatedError } from '../../../nodes/shell/limits';
import { printLines } from '../../tool/machine';
import type { ToolIo } from '../../tool/tool';

/** 10.0.0.0/16, the network that contains the addresses of all simulated hosts. */
const MACHINE_RANGE: Ipv4Range = { first: 10 * 2 ** 24, size: 2 ** 16 };

// The supported command lines. ip accepts abbreviations, such as `ip r a` for `ip route add`.
const CHANGE_ROUTE =
  /^r(?:o|oute?)? (?<verb>a|add|replace|d|del|delete) (?!default)(?<prefix>\S+)(?: via (?<via>\S+))?(?: dev eth0)?$/;
const SHOW_ROUTES = /^r(o|oute?)?( (show|list))?( default)?$/;
const SHOW_ADDRESSES = /^a(ddr(ess)?)?( s(how)?(( dev)? eth0)?)?$/;

// Exit codes.
const BAD_ARGUMENT = 1;
const REFUSED_BY_KERNEL = 2;

/** An error whose message is printed unchanged, without an `ip:` prefix. */
class IpError extends Error {
  constructor(
    readonly exitCode: number,
    message: string,
  ) {
    super(message);
  }
}

function formatRoute({ range, gateway }: Route): string {
  // A route to a single address is printed without /32.
  const prefixLength = range.size === 1 ? '' : `/${32 - Math.log2(range.size)}`;
  return `${formatIpv4(range.first)}${prefixLength} via ${formatIpv4(gateway)} dev eth0`;
}

function parseRoute(
  prefix: string,
  via: string | undefined,
): { range: Ipv4Range; gateway: number | undefined } {
  const range = parseIpv4Cidr(prefix.includes('/') ? prefix : `${prefix}/32`);
  const gateway = parseAddress(via ?? '');
  if (range === null)
    throw new IpError(BAD_ARGUMENT, `Error: any valid prefix is expected rather than "${prefix}".`);
  if (via !== undefined && gateway === undefined)
    throw new IpError(BAD_ARGUMENT, `Error: inet address is expected rather than "${via}".`);
  const hasHostBits = parseAddress(prefix.replace(/\/.*/, '')) !== range.first;
  if (hasHostBits)
    throw new IpError(REFUSED_BY_KERNEL, 'Error: Invalid prefix for given prefix length.');
  if (isInRange(MACHINE_RANGE, range.first))
    throw new UnsimulatedError("a route within the machines' own network");
  return { range, gateway };
}

/** Returns the routes after `add`, `replace` or `delete`. */
function changeRoutes(
  routes: readonly Route[],
  verb: string,
  prefix: string,
  via: string | undefined,
): Route[] {
  const { range, gateway } = parseRoute(prefix, via);
  const existing = routes.find(
    (route) => route.range.first === range.first && route.range.size === range.size,
  );
  const others = routes.filter((route) => route !== existing);
  if (verb.startsWith('d')) {
    const isMatch =
      existing !== undefined && (gateway === undefined || gateway === existing.gateway);
    if (!isMatch) throw new IpError(REFUSED_BY_KERNEL, 'RTNETLINK answers: No such process');
    return others;
  }
  if (gateway === undefined) throw new UnsimulatedError('a route without via');
  if (!isInRange(MACHINE_RANGE, gateway))
    throw new IpError(REFUSED_BY_KERNEL, 'Error: Nexthop has invalid gateway.');
  if (existing !== undefined && verb !== 'replace')
    throw new IpError(REFUSED_BY_KERNEL, 'RTNETLINK answers: File exists');
  return [...others, { range, gateway }].sort((a, b) => a.range.first - b.range.first);
}

function runRouteChange(io: ToolIo, verb: string, prefix: string, via: string | undefined): number {
  if (!io.controlPlane?.isEmpty)
    throw new UnsimulatedError(
      'changing the routes of a ready-made cluster',
      'open empty-machines',
    );
  try {
    io.write(
      ROUTES_PATH,
      formatRoutes(changeRoutes(listRoutes(io.getFileTree()), verb, prefix, via)),
    );
    return 0;
  } catch (error) {
    if (!(error instanceof IpError)) throw error;
    io.err(`${error.message}\n`);
    return error.exitCode;
  }
}

export function ip(args: readonly string[], io: ToolIo): number {
  const line = args.filter((word) => word !== '-4').join(' ');
  const { verb, prefix = '', via } = CHANGE_ROUTE.exec(line)?.groups ?? {};
  if (verb !== undefined) return runRouteChange(io, verb, prefix, via);
  const address = io.controlPlane?.machines.find(({ name }) => name === io.node)?.address;
  if (SHOW_ROUTES.test(line)) {
    printLines(io, `default via 10.0.0.1 dev eth0 src ${address}`);
    if (!line.endsWith('default'))
      printLines(
        io,
        `10.0.0.0/16 dev eth0 proto kernel scope link src ${address}`,
        ...listRoutes(io.getFileTree()).map(formatRoute),
      );
    return 0;
  }
  if (SHOW_ADDRESSES.test(line)) {
    if (!line.endsWith('eth0'))
      printLines(
        io,
        '1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 state UNKNOWN',
        '    inet 127.0.0.1/8 scope host lo',
      );
    printLines(
      io,
      '2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 state UP',
      `    inet ${address}/16 scope global eth0`,
    );
    return 0;
  }
  throw new UnsimulatedError(
    `ip ${line}`.trim(),
    'there are ip address, ip route, and ip route add RANGE via ADDRESS',
  );
}

/** The tools that look up names and test ports, and the table of all network tools. */

import { CLUSTER_DNS_ADDRESS } from '../../../base/network/addresses';
import { isAddress } from '../../../base/network/hostsFile';
import type { NetworkReply } from '../../../kube/component-base/networkRequests';
import { CommandError, UnsimulatedError } from '../limits';
import type { Command, Context } from '../state';
import { curl, saveAssumedDownload, wget } from './httpClients';
import { parseDuration, parseOptions } from './options';
import {
  CONNECT_TIMEOUT,
  defineNetworkTool,
  type Exchange,
  formatResolverError,
  getAddress,
  getAddressInfo,
  readConfig,
} from './requests';

const getResolverSetting = (context: Context, key: string) =>
  readConfig(context, '/etc/resolv.conf')
    .find(([first]) => first === key)
    ?.slice(1) ?? [];

const formatAnswers = (reply: NetworkReply & { kind: 'addresses' }) =>
  reply.addresses
    .map((address) => `Name:\t${reply.name.replace(/\.$/, '')}\nAddress: ${address}\n`)
    .join('');

function* nslookup(context: Context): Exchange<number> {
  const { out, run } = context;
  const option = context.args.find(
    (arg) => arg.startsWith('-') && !/^-(type|q|query)=a$/i.test(arg),
  );
  if (option !== undefined) throw new UnsimulatedError(`nslookup ${option}`);
  const [name, chosen] = context.args.filter((arg) => !arg.startsWith('-'));
  if (name === undefined) throw new UnsimulatedError('nslookup without a name');
  const [configured = '127.0.0.1'] = getResolverSetting(context, 'nameserver');
  const isOnNode = run.machine.role === 'node';
  const server = isOnNode && chosen === CLUSTER_DNS_ADDRESS ? chosen : configured;
  if (chosen !== undefined && chosen !== server)
    throw new UnsimulatedError(`the DNS server ${chosen}`);
  if (isAddress(name)) return yield* lookUpAddress(context, name, server);
  // The package that brings `dig` to Alpine also replaces BusyBox's `nslookup` with BIND's.
  const isBind = context.isGnu || run.machine.tools?.includes('dig') === true;
  if (isBind || run.machine.hasNewNslookup) {
    // Since 1.29, BusyBox asks for every domain of the search list, but only if the name has no dot.
    const domains = name.includes('.') ? [] : getResolverSetting(context, 'search').slice(0, 6);
    const absolute =
      domains.length === 0
        ? [name.replace(/\.$/, '')]
        : domains.map((domain) => `${name}.${domain}`);
    let status = 0;
    for (const [i, query] of (isBind ? [name] : absolute).entries()) {
      const reply = yield {
        kind: 'resolve',
        name: isBind ? query : `${query}.`,
        ...(server !== configured && { server }),
      };
      if (reply.kind === 'timeout') {
        out(';; connection timed out; no servers could be reached\n\n');
        return 1;
      }
      if (i === 0)
        out(`Server:\t\t${server}\nAddress:\t${server}${context.isGnu ? '#' : ':'}53\n\n`);
      out(
        reply.kind === 'addresses'
          ? `${formatAnswers(reply)}\n`
          : `** server can't find ${query}: ${(reply.kind === 'nxdomain' && reply.code) || 'NXDOMAIN'}\n\n`,
      );
      if (reply.kind !== 'addresses') status = 1;
    }
    return status;
  }
  const reply = yield* getAddressInfo(context, name);
  out(
    `Server:    ${server}\nAddress 1: ${server}${reply.kind === 'timeout' ? '' : ' kube-dns.kube-system.svc.cluster.local'}\n\n`,
  );
  if (reply.kind !== 'addresses') throw new CommandError(`can't resolve '${name}'`);
  // Each address is followed by its reverse lookup, which is known if the name has only one.
  const reverse = reply.addresses.length === 1 ? ` ${reply.name.replace(/\.$/, '')}` : '';
  out(
    `Name:      ${name}\n${reply.addresses.map((address, i) => `Address ${i + 1}: ${address}${reverse}\n`).join('')}`,
  );
  return 0;
}

function* lookUpAddress(
  { out, run, isGnu }: Context,
  address: string,
  server: string,
): Exchange<number> {
  const reply = yield { kind: 'resolve', name: address };
  const name = reply.kind === 'addresses' ? reply.name : '';
  if (!isGnu && !run.machine.hasNewNslookup) {
    out(`Server:    ${server}\nAddress 1: ${server} kube-dns.kube-system.svc.cluster.local\n\n`);
    out(`Name:      ${address}\n${`Address 1: ${address} ${name}`.trimEnd()}\n`);
    return 0;
  }
  const query = `${address.split('.').reverse().join('.')}.in-addr.arpa`;
  if (!isGnu) out(`Server:\t\t${server}\nAddress:\t${server}:53\n\n`);
  out(
    name === ''
      ? `** server can't find ${query}: NXDOMAIN\n\n`
      : `${query}\tname = ${name}${isGnu ? '.' : ''}\n\n`,
  );
  return Number(name === '');
}

function* getent(context: Context): Exchange<number> {
  const [database, name] = context.args;
  if (database !== 'hosts' || name === undefined)
    throw new UnsimulatedError(`getent ${database ?? ''}`);
  const reply = yield* getAddressInfo(context, name);
  if (reply.kind !== 'addresses') return 2;
  for (const address of reply.addresses)
    context.out(`${address.padEnd(15)} ${reply.name.replace(/\.$/, '')}\n`);
  return 0;
}

/** Only the test of a port. BusyBox's messages are from networking/nc_bloaty.c, the others OpenBSD's. */
function* netcat(context: Context): Exchange<number> {
  const options = parseOptions(context, 'z v n w=');
  const [name, port = ''] = options.operands;
  if (!options.has('z')) throw new UnsimulatedError('nc without -z');
  if (name === undefined || !/^\d{1,5}$/.test(port)) throw new CommandError(`bad port '${port}'`);
  const found = yield* getAddressInfo(context, name);
  const host = getAddress(found);
  if (host === undefined)
    throw new CommandError(
      context.isGnu
        ? `getaddrinfo for host "${name}" port ${port}: ${formatResolverError(found)}`
        : `bad address '${name}'`,
    );
  const timeout = Math.min(
    CONNECT_TIMEOUT,
    parseDuration(options.get('w') ?? '0', false) || Infinity,
  );
  const { kind } = yield { kind: 'connect', host, port: Number(port), timeout };
  const reason = kind === 'timeout' ? 'Connection timed out' : 'Connection refused';
  const target = name === host ? host : `${name} (${host})`;
  const [success, failure] = context.isGnu
    ? [
        `Connection to ${target} ${port} port [tcp/*] succeeded!`,
        `nc: connect to ${target} port ${port} (tcp) failed: ${reason}`,
      ]
    : [`${name} (${host}:${port}) open`, `nc: ${name} (${host}:${port}): ${reason}`];
  if (options.has('v')) context.err(`${kind === 'connected' ? success : failure}\n`);
  return Number(kind !== 'connected');
}

/** The name is resolved, so a wrong one fails as it really does. */
function* ping(context: Context): Exchange<number> {
  const [name = ''] = parseOptions(context, 'c= w= W= i= q 4').operands;
  const found = yield* getAddressInfo(context, name);
  if (getAddress(found) === undefined)
    throw context.isGnu
      ? new CommandError(`${name}: ${formatResolverError(found)}`, 2)
      : new CommandError(`bad address '${name}'`);
  throw new UnsimulatedError('ping', 'test a port with nc -z or curl');
}

export const NETWORK_COMMANDS: Readonly<Record<string, Command>> = {
  curl: defineNetworkTool(curl, {
    onAssumed: saveAssumedDownload,
    readsInput: (args) => args.some((arg) => /^(-d)?@-$/.test(arg)),
  }),
  getent: defineNetworkTool(getent),
  nc: defineNetworkTool(netcat),
  nslookup: defineNetworkTool(nslookup),
  ping: defineNetworkTool(ping),
  wget: defineNetworkTool(wget, { onAssumed: saveAssumedDownload }),
};

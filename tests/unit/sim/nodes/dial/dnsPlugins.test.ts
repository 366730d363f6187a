/** One query to one CoreDNS pod that has not synced with the API server. */

import { expect, test } from 'vitest';
import type { Effect } from '../../../../../src/sim/base/kernel/types';
import { parseCorefile } from '../../../../../src/sim/nodes/dial/coredns/corefile';
import { askNameServers } from '../../../../../src/sim/nodes/dial/coredns/resolve';
import type { DialWorld, Origin } from '../../../../../src/sim/nodes/dial/types';
import { parseResolvConf } from '../../../../../src/sim/nodes/host/resolverConfig';
import { DNS_ID_PREFIX } from '../../../../../src/sim/nodes/host/serviceTypes';

const POD_ADDRESS = '10.244.0.2';

function lookUp(
  corefile: string,
  name: string,
  nameservers = [POD_ADDRESS],
  client: Partial<Origin> = {},
) {
  const program = { ports: [], respondsAfter: 0, uses: {} };
  const container = {
    id: 'c',
    image: 'registry.k8s.io/coredns/coredns:v1.12.1',
    end: null,
    startedAt: 0,
    program,
  };
  const pod = { sandbox: { isReady: true, address: POD_ADDRESS }, containers: [container] };
  const host = {
    spec: { name: 'a' },
    address: '10.0.0.21',
    machine: { offSince: null, pods: new Map([['uid', pod]]) },
  };
  const dns = {
    servers: { c: { instance: 'c', zones: parseCorefile(corefile, '') } },
    connection: { informers: new Map() },
  };
  const slots = new Map<string, object>([
    ['kubelet/a', { state: host }],
    [`${DNS_ID_PREFIX}a`, { state: dns }],
  ]);
  const entities = Object.assign(slots, { valuesWithPrefix: () => [{ state: host }] });
  const resolver = { ...parseResolvConf(''), nameservers };
  return askNameServers(
    { entities, now: 0 } as unknown as DialWorld,
    { host: 'a', ...client },
    resolver,
    name,
  );
}

const toServer = (zone: string, ...lines: string[]) => `${zone} {\n${lines.join('\n')}\n}\n`;
const HOSTS = 'hosts {\n10.1.1.1 db.test\n}';
const HOSTS_WITH_FALLTHROUGH = 'hosts {\n10.1.1.1 db.test\nfallthrough\n}';
const FORWARD = 'forward . 10.0.0.2';
const FOUND = { kind: 'addresses', addresses: ['10.1.1.1'] };

test.each([
  ['hosts answers', toServer('.', HOSTS), 'db.test.', FOUND],
  [
    'hosts keeps other names from forward',
    toServer('.', HOSTS, FORWARD),
    'kubernetes.io.',
    { code: 'SERVFAIL' },
  ],
  [
    'fallthrough passes them on',
    toServer('.', HOSTS_WITH_FALLTHROUGH, FORWARD),
    'kubernetes.io.',
    { kind: 'unsimulated' },
  ],
  [
    'rewrite runs first',
    toServer('.', HOSTS, 'rewrite name old.test db.test'),
    'old.test.',
    { ...FOUND, name: 'old.test' },
  ],
  [
    'the most specific zone answers',
    toServer('.', FORWARD) + toServer('test', HOSTS),
    'db.test.',
    FOUND,
  ],
  [
    'a name outside all zones is refused',
    toServer('test', HOSTS),
    'db.other.',
    { code: 'REFUSED' },
  ],
  [
    'kubernetes fails before its sync',
    toServer('.', 'kubernetes cluster.local', FORWARD),
    'a.b.svc.cluster.local.',
    { code: 'SERVFAIL' },
  ],
  [
    'an upstream that does not exist fails',
    toServer('.', 'forward . 10.9.9.9'),
    'kubernetes.io.',
    { code: 'SERVFAIL' },
  ],
])('%s', (_rule, corefile, name, expected) => {
  expect(lookUp(corefile, name)).toMatchObject(expected);
});

test('a resolver goes on to its next name server, and reports the first failure', () => {
  const corefile = toServer('.', HOSTS);
  expect(lookUp(corefile, 'db.test.', ['10.9.9.9', POD_ADDRESS])).toMatchObject(FOUND);
  expect(lookUp(corefile, 'db.test.', ['10.9.9.9', '10.8.8.8'])).toMatchObject({
    reason: 'noNameServer',
    cause: { address: '10.9.9.9' },
  });
});

function listLogEffects(corefile: string, name: string): Effect[] {
  const effects: Effect[] = [];
  const client = { address: '10.244.0.7', queries: { effects, draw: () => 0 } };
  lookUp(corefile, name, [POD_ADDRESS], client as never);
  return effects;
}

test.each([
  ['db.test.', HOSTS, 'NOERROR'],
  ['web.test.', HOSTS, 'SERVFAIL'],
  ['nowhere.', FORWARD, 'NXDOMAIN'],
])("the log plugin writes a query for %s to its container's log", (name, plugin, code) => {
  expect(listLogEffects(toServer('.', 'log', plugin), name)).toMatchObject([
    {
      to: 'kubelet/a',
      body: { instance: 'c', log: [`[INFO] 10.244.0.7 - "A IN ${name} udp" ${code}`] },
    },
  ]);
});

test('a query is not logged if only another zone has the log plugin', () => {
  const corefile = toServer('.', 'log', FORWARD) + toServer('test', HOSTS);
  expect(listLogEffects(corefile, 'db.test.')).toEqual([]);
});

/** The single stages of a connection, on two hand-built machines. */

import { expect, test } from 'vitest';
import { getLinkKey, toHostId } from '../../../../../src/sim/base/network/links';
import { mustWithholdRequest } from '../../../../../src/sim/control-plane/apiserver/server/dialing';
import type { ApiServerContext } from '../../../../../src/sim/control-plane/apiserver/server/etcdClient';
import type { ServerAddress } from '../../../../../src/sim/kube/api/api';
import type {
  Connection,
  ConnectionFailure,
} from '../../../../../src/sim/kube/component-base/connection';
import {
  formatDialError,
  getRedialDelay,
} from '../../../../../src/sim/kube/component-base/dialErrors';
import { dialKubernetesService } from '../../../../../src/sim/nodes/dial/apiServers';
import { dial } from '../../../../../src/sim/nodes/dial/dial';
import { locateServers } from '../../../../../src/sim/nodes/dial/endpoints';
import type { ServiceMatch } from '../../../../../src/sim/nodes/dial/rules';
import { chooseEndpoint } from '../../../../../src/sim/nodes/dial/services';
import type { DialWorld, Origin } from '../../../../../src/sim/nodes/dial/types';
import type { ServiceCache } from '../../../../../src/sim/nodes/host/serviceTypes';
import { partial } from '../../../../support/partial';

const ADDRESS_OF_B = '10.0.0.22';

function createMachine(name: string, address: string, fields: object = {}) {
  return {
    spec: { name, labels: {} },
    address,
    status: 'running',
    machine: { offSince: null, pods: new Map() },
    ...fields,
  };
}

/** `states` adds or replaces entities. `cut` drops the packets from its first host to its second. */
function createWorld(states: Record<string, object> = {}, cut?: [string, string]): DialWorld {
  const slots = Object.entries({
    'kubelet/a': createMachine('a', '10.0.0.21'),
    'kubelet/b': createMachine('b', ADDRESS_OF_B),
    ...states,
  }).map(([id, state]) => [id, { state }] as const);
  const valuesWithPrefix = (prefix: string) =>
    slots.filter(([id]) => id.startsWith(prefix)).map(([, slot]) => slot);
  const cuts = cut ? { [getLinkKey(toHostId(cut[0]), toHostId(cut[1]))]: true } : {};
  return {
    entities: Object.assign(new Map(slots), { valuesWithPrefix }),
    network: { cuts },
    now: 0,
  } as unknown as DialWorld;
}

test.each([
  ['b', 10_250, { address: ADDRESS_OF_B, entity: 'kubelet/b', failure: null }],
  ['b', 22, { entity: '', failure: null }],
  ['b', 10_256, { entity: '', failure: null }],
  ['b', 80, { failure: { reason: 'notListening', machine: 'b' } }],
  ['localhost', 10_250, { entity: 'kubelet/a' }],
  ['0.0.0.0', 10_250, { entity: 'kubelet/a' }],
  ['10.0.0.99', 22, { failure: { reason: 'noSuchAddress' } }],
  ['192.0.2.1', 22, { failure: { reason: 'notSimulated' } }],
  ['b.', 22, { address: '', failure: { reason: 'noSuchName' } }],
])('from the machine a, %s:%i gives %j', (host, port, expected) => {
  expect(dial(createWorld(), { host: 'a' }, host, port)).toMatchObject(expected);
});

test('a stopped kubelet refuses, and a machine that is off is silent', () => {
  const getReason = (fields: object) =>
    dial(
      createWorld({ 'kubelet/b': createMachine('b', ADDRESS_OF_B, fields) }),
      { host: 'a' },
      'b',
      10_250,
    ).failure?.reason;
  expect(getReason({ status: 'stopped' })).toBe('notListening');
  expect(getReason({ machine: { offSince: 0, pods: new Map() } })).toBe('hostOff');
});

test.each([
  ['a', 'b'],
  ['b', 'a'],
])('a cut from %s to %s stops the handshake, but not that of the workstation', (from, to) => {
  const world = createWorld({}, [from, to]);
  expect(dial(world, { host: 'a' }, 'b', 22).failure).toEqual({ reason: 'cut', from, to });
  expect(dial(world, { host: null }, 'b', 22).failure).toBeNull();
});

test("the client's own /etc/hosts comes before the machines' names", () => {
  expect(dial(createWorld(), { host: 'a', hostsFile: '10.0.0.99 b' }, 'b', 22).address).toBe(
    '10.0.0.99',
  );
});

const SERVERS = ['apiserver/one', 'apiserver/two'];

function dialServers(statusOfFirst: string, cut?: [string, string]) {
  const states = {
    'kube-proxy/a': { connection: { endpoint: { servers: SERVERS } } },
    'apiserver/one': { status: statusOfFirst },
    'apiserver/two': { status: 'running' },
  };
  return dialKubernetesService(createWorld(states, cut), { host: 'a' });
}

test('the Service kubernetes skips a server that is stopped or cut off', () => {
  expect(dialServers('running')).toMatchObject({ entity: 'apiserver/one', servers: SERVERS });
  expect(dialServers('stopped')).toMatchObject({ entity: 'apiserver/two', servers: SERVERS });
  expect(dialServers('running', ['a', 'one'])).toMatchObject({
    entity: 'apiserver/two',
    servers: ['apiserver/two'],
  });
});

test.each([
  [{}, false, {}, { node: 'b' }],
  [{ internalTrafficPolicy: 'Local' }, false, {}, { reason: 'noLocalEndpoints' }],
  [{ externalTrafficPolicy: 'Local' }, false, {}, { node: 'b' }],
  [{ externalTrafficPolicy: 'Local' }, true, {}, { node: 'b' }],
  [{ externalTrafficPolicy: 'Local' }, true, { isOutside: true }, { reason: 'noLocalEndpoints' }],
])(
  'a Service with %j (external: %s, client: %j) and a pod on another node gives %j',
  (spec, isExternal, fields, expected) => {
    const service = { metadata: { name: 'web', namespace: 'default' }, spec };
    const slice = {
      metadata: { namespace: 'default', labels: { 'kubernetes.io/service-name': 'web' } },
      addressType: 'IPv4',
      ports: [{ port: 80 }],
      endpoints: [{ addresses: ['10.244.1.2'], nodeName: 'b' }],
    };
    const rules = { services: [service], slices: [slice] } as unknown as ServiceCache;
    const client: Origin = { host: 'a', rules, ...fields };
    const match = { service, port: { port: 80 }, isExternal } as unknown as ServiceMatch;
    expect(chooseEndpoint(createWorld(), client, client, match, '10.96.0.5')).toMatchObject(
      expected,
    );
  },
);

function createConnection(failure: object | null, fields: Partial<Connection> = {}): Connection {
  const empty = {
    service: '',
    entry: '',
    isBalanced: false,
    servers: [],
    destination: null,
    entity: '',
  };
  return {
    ...empty,
    address: '10.0.0.5',
    port: 443,
    failure: failure as ConnectionFailure | null,
    ...fields,
  };
}

test.each([
  [
    { reason: 'noEndpoints' },
    '10.0.0.5',
    'dial tcp 10.0.0.5:443: connect: connection refused',
    1_000,
  ],
  [{ reason: 'noLocalEndpoints' }, '10.0.0.5', 'dial tcp 10.0.0.5:443: i/o timeout', 30e6],
  [{ reason: 'notSimulated' }, '10.0.0.5', 'dial tcp 10.0.0.5:443: i/o timeout', 30e6],
  [{ reason: 'noSuchName' }, '', 'dial tcp: lookup api: no such host', 1_000],
  [
    { reason: 'noSuchName', code: 'SERVFAIL' },
    '',
    'dial tcp: lookup api: server misbehaving',
    1_000,
  ],
])('an API client reports %j at "%s" as "%s" after %i µs', (failure, address, error, after) => {
  const endpoint = locateServers(
    partial<ServerAddress>({ host: 'api' }),
    createConnection(failure, { address }),
  );
  expect(endpoint.dialFailure).toEqual({ error, after });
});

test('a Service leads an API client to the port of the server behind it', () => {
  const destination = { ip: '', port: 6443, node: 'a', pod: '' };
  const connection = createConnection(null, {
    service: 'default/api',
    destination,
    entity: 'apiserver/a',
  });
  const endpoint = locateServers(partial<ServerAddress>({ port: 443 }), connection);
  expect(endpoint).toMatchObject({ servers: ['apiserver/a'], targetPort: 6443 });
  expect(endpoint.dialFailure).toBeUndefined();
});

test('a name server that does not answer is a timeout of the lookup', () => {
  const connection = createConnection({ reason: 'noNameServer' }, { address: '' });
  expect(formatDialError('api', connection)).toBe('dial tcp: lookup api: i/o timeout');
});

test('the delays between attempts double, and the last one ends with the timeout', () => {
  expect([0, 1e6, 3e6, 7e6].map((waited) => getRedialDelay(waited, 10e6))).toEqual([
    1e6, 2e6, 4e6, 3e6,
  ]);
});

test.each([
  [null, false],
  [{ reason: 'cut', from: 'one' }, false],
  [{ reason: 'cut', from: 'b' }, true],
  [{ reason: 'hostOff' }, false],
  [{ reason: 'noRoute' }, true],
  [{ reason: 'notListening' }, false],
])('after the failure %j, the API server withholds its request: %s', (failure, withholds) => {
  const ctx = partial<ApiServerContext>({ self: 'apiserver/one' });
  expect(mustWithholdRequest(ctx, createConnection(failure))).toBe(withholds);
});

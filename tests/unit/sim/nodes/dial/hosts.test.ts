/** How a host's files, processes and pods decide a connection, on hand-built machines. */

import { describe, expect, test } from 'vitest';
import { getLinkKey, toHostId } from '../../../../../src/sim/base/network/links';
import type { ControlPlaneSpec } from '../../../../../src/sim/kube/config/machineSpec';
import { dialBalancer } from '../../../../../src/sim/nodes/dial/apiServers';
import { findListener } from '../../../../../src/sim/nodes/dial/listeners';
import { lookUpDns, resolveName } from '../../../../../src/sim/nodes/dial/names';
import { formatMachineHosts, getAddress } from '../../../../../src/sim/nodes/dial/origin';
import { findObstacle } from '../../../../../src/sim/nodes/dial/path';
import type { DialWorld, Origin } from '../../../../../src/sim/nodes/dial/types';
import { parseResolvConf } from '../../../../../src/sim/nodes/host/resolverConfig';
import type { ServiceCache } from '../../../../../src/sim/nodes/host/serviceTypes';
import { partial } from '../../../../support/partial';
import { toEntities } from '../../../../support/toolBench';

const HOST_IPS = { a: '10.0.0.21', b: '10.0.0.22' };
const POD_IPS = { a: '10.244.0.2', b: '10.244.1.2' };

/** A managed node with one pod, which listens on the port 80. */
function createNode(name: 'a' | 'b') {
  const container = { end: null, startedAt: 0, program: { ports: [80], respondsAfter: 0 } };
  const pod = { sandbox: { isReady: true, address: POD_IPS[name] }, containers: [container] };
  return {
    spec: { name },
    address: HOST_IPS[name],
    workers: new Map(),
    machine: { offSince: null, pods: new Map([['uid', pod]]) },
  };
}

/** A machine with an operating system, these files and these daemons, and without pods. */
function createMachine(name: 'a' | 'b', texts: Record<string, string>, daemons: object[] = []) {
  const files = Object.entries(texts).map(([path, text]) => [path, { kind: 'file', text }]);
  return {
    ...createNode(name),
    release: {},
    os: { address: HOST_IPS[name], daemons },
    machine: { offSince: null, pods: new Map(), volumeData: { host: Object.fromEntries(files) } },
  };
}

/** `states` adds or replaces entities. The host `a` is cut off from the hosts `cutOff`. */
function createWorld(states: Record<string, object> = {}, cutOff: string[] = []): DialWorld {
  const nodes = { 'kubelet/a': createNode('a'), 'kubelet/b': createNode('b') };
  const cuts = cutOff.map((host) => [getLinkKey(toHostId('a'), toHostId(host)), true]);
  const network = { cuts: Object.fromEntries(cuts) };
  return { entities: toEntities({ ...nodes, ...states }), network, now: 0 } as unknown as DialWorld;
}

describe('the listener', () => {
  const REFUSED = { reason: 'notListening' };

  function listen(world: DialWorld, node: string, ip: string, port: number, isLoopback = false) {
    const listener = findListener(world, { node, ip, port, pod: '' }, isLoopback);
    return typeof listener === 'string' ? listener : { reason: listener.reason };
  }

  test.each([
    [POD_IPS.b, 80, ''],
    [POD_IPS.b, 81, REFUSED],
    [POD_IPS.b, 22, REFUSED],
    ['10.244.1.9', 80, { reason: 'noSuchAddress' }],
    [HOST_IPS.b, 80, REFUSED],
    [HOST_IPS.b, 10_248, 'kubelet/b'],
    [HOST_IPS.b, 10_249, ''],
  ])('of %s:%i on a managed node is %j', (ip, port, expected) => {
    expect(listen(createWorld(), 'b', ip, port)).toEqual(expected);
  });

  test.each([
    ['running', 2379, 'etcd/x'],
    ['paused', 2380, 'etcd/x'],
    ['running', 22, REFUSED],
    ['stopped', 2379, REFUSED],
  ])('of a %s external etcd member on the port %i is %j', (status, port, expected) => {
    expect(listen(createWorld({ 'etcd/x': { status } }), 'x', '10.0.0.31', port)).toEqual(expected);
  });

  test('on the loopback address is reached only from its own machine', () => {
    const daemon = { entity: 'scheduler/b', sockets: [{ address: '127.0.0.1', port: 10_259 }] };
    const world = createWorld({ 'kubelet/b': createMachine('b', {}, [daemon]) });
    expect(listen(world, 'b', HOST_IPS.b, 10_259, true)).toBe('scheduler/b');
    expect(listen(world, 'b', HOST_IPS.b, 10_259, false)).toEqual(REFUSED);
    // Such a machine has only the ports of its processes.
    expect(listen(world, 'b', HOST_IPS.b, 10_256)).toEqual(REFUSED);
  });
});

describe('the path', () => {
  test('from the workstation leads to machines, but not to pods', () => {
    const reach = (ip: string) => findObstacle(createWorld(), { host: null }, { node: 'b', ip });
    expect(reach(HOST_IPS.b)).toBeNull();
    expect(reach(POD_IPS.b)).toEqual({ reason: 'noRoute', from: null, to: 'b' });
  });

  test.each([
    ['a', POD_IPS.a, 'b', HOST_IPS.b, true],
    ['a', HOST_IPS.a, 'b', POD_IPS.b, false],
    ['b', HOST_IPS.a, 'b', POD_IPS.b, true],
    ['b', POD_IPS.a, 'b', HOST_IPS.b, false],
    ['a', POD_IPS.a, 'a', HOST_IPS.a, false],
  ] as const)(
    'without IP forwarding on %s, from %s to %s at %s, is blocked: %s',
    (machine, address, node, ip, isBlocked) => {
      const findWith = (setting: string) => {
        const state = createMachine(machine, { '/proc/sys/net/ipv4/ip_forward': setting });
        const world = createWorld({ [`kubelet/${machine}`]: state });
        return findObstacle(world, { host: 'a', address }, { node, ip });
      };
      expect(findWith('0\n')).toEqual(isBlocked ? { reason: 'notForwarding', machine } : null);
      expect(findWith('1\n')).toBeNull();
    },
  );
});

test("a client's address is its own, or else its host's, or else the workstation's", () => {
  const origins = [{ host: 'a', address: POD_IPS.a }, { host: 'a' }, { host: null }];
  expect(origins.map((origin) => getAddress(createWorld(), origin))).toEqual([
    POD_IPS.a,
    HOST_IPS.a,
    '10.0.0.1',
  ]);
});

describe('a name', () => {
  const service = { metadata: { name: 'db', namespace: 'shop' }, spec: { clusterIP: 'None' } };
  const slice = {
    metadata: { namespace: 'shop', labels: { 'kubernetes.io/service-name': 'db' } },
    addressType: 'IPv4',
    endpoints: [{ addresses: [POD_IPS.a] }, { addresses: [POD_IPS.b] }],
  };
  const POD: Origin = {
    host: 'a',
    resolver: parseResolvConf('nameserver 10.96.0.10\nsearch shop.svc.cluster.local'),
    rules: { services: [service], slices: [slice] } as unknown as ServiceCache,
  };

  test('with several records resolves to the first, unless the client picks another', () => {
    expect(resolveName(createWorld(), POD, 'db')).toBe(POD_IPS.a);
    const pick = <T>(items: readonly T[]) => items.at(-1) as T;
    expect(resolveName(createWorld(), { ...POD, pick }, 'db')).toBe(POD_IPS.b);
  });

  test('is looked up in /etc/hosts first, except by nslookup', () => {
    const client = { ...POD, hostsFile: '10.1.1.1 db' };
    expect(resolveName(createWorld(), client, 'db')).toBe('10.1.1.1');
    expect(lookUpDns(createWorld(), client, 'db')).toMatchObject({
      addresses: [POD_IPS.a, POD_IPS.b],
    });
  });

  test.each([
    ['cache', 'noSuchName'],
    ['example.com', 'notSimulated'],
  ])('such as %s fails as %s', (name, reason) => {
    expect(resolveName(createWorld(), POD, name)).toMatchObject({ reason });
  });

  test('on a machine is known only by its files, and a dead name server times out', () => {
    const files = { '/etc/hosts': '10.1.1.1 db', '/etc/resolv.conf': 'nameserver 10.9.9.9' };
    const world = createWorld({ 'kubelet/a': createMachine('a', files) });
    expect(resolveName(world, { host: 'a' }, 'db')).toBe('10.1.1.1');
    expect(resolveName(world, { host: 'a', hostsFile: '10.2.2.2 db' }, 'db')).toBe('10.2.2.2');
    expect(resolveName(world, { host: 'a' }, 'b')).toMatchObject({ reason: 'noNameServer' });
    expect(lookUpDns(world, { host: 'a' }, 'db')).toEqual({ kind: 'timeout' });
  });

  test('of an external etcd member is listed after those of the machines', () => {
    const spec = { controlPlane: { externalEtcd: [{ name: 'x', address: '10.0.0.31' }] } };
    expect(formatMachineHosts(createWorld({ 'kubectl/kubectl': { spec } }).entities)).toBe(
      '10.0.0.21 a\n10.0.0.22 b\n10.0.0.31 x\n',
    );
  });
});

describe('the load balancer', () => {
  const NODES = ['cp-1', 'cp-2'];
  const FIRST = 'apiserver/kube-apiserver-cp-1';
  const SECOND = 'apiserver/kube-apiserver-cp-2';
  const SPEC = partial<ControlPlaneSpec>({
    machines: NODES.map((name) => ({ name, role: 'control-plane' })),
  });
  const hosting = { listener: { address: '0.0.0.0', port: 6443 }, certificate: {} };
  const UNHEALTHY = { status: 'running', isServing: false, hosting };
  const STOPPED = { ...UNHEALTHY, status: 'stopped' };
  const ON_LOOPBACK = {
    ...UNHEALTHY,
    hosting: { ...hosting, listener: { address: '127.0.0.1', port: 6443 } },
  };
  const failure = (reason: string) => ({ failure: { reason } });

  test.each([
    ['uses an unhealthy server if all are', UNHEALTHY, UNHEALTHY, [], 6443, { entity: FIRST }],
    ['skips a stopped server', STOPPED, UNHEALTHY, [], 6443, { entity: SECOND }],
    ['skips a server on loopback', ON_LOOPBACK, UNHEALTHY, [], 6443, { entity: SECOND }],
    ['skips a server behind a cut', UNHEALTHY, UNHEALTHY, ['cp-1'], 6443, { servers: [SECOND] }],
    ['refuses without a server', STOPPED, STOPPED, ['cp-1'], 6443, failure('noBackends')],
    ['refuses another port', UNHEALTHY, UNHEALTHY, [], 443, failure('notListening')],
    ['is silent if all are behind a cut', STOPPED, STOPPED, NODES, 6443, failure('cut')],
  ])('%s', (_rule, first, second, cutOff, port, expected) => {
    const world = createWorld({ [FIRST]: first, [SECOND]: second }, cutOff);
    expect(dialBalancer(world, { host: 'a' }, SPEC, port)).toMatchObject(expected);
  });
});

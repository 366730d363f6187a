/** How a machine follows its CNI files and /etc/hosts, and how its tools' requests meet a cut. */

import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../../../src/sim/base/kernel/time';
import type { RequestOptions } from '../../../../../src/sim/kube/client/apiClient';
import { getSystem, type MachineContext } from '../../../../../src/sim/machines/os/context';
import { followNetworkConfig } from '../../../../../src/sim/machines/os/networkConfig';
import { followServerName } from '../../../../../src/sim/machines/os/serverName';
import { locateRequest } from '../../../../../src/sim/machines/terminal/lineConnections';
import { getHostFiles } from '../../../../../src/sim/nodes/host/access';
import { IP_FORWARD_PATH } from '../../../../../src/sim/nodes/host/kernelFiles';
import { partial } from '../../../../support/partial';
import { toEntities } from '../../../../support/toolBench';
import { toFiles } from './files';

const ADDRESS = '10.0.0.5';
const NOW = 60 * SECOND;

describe('a machine that began without a cluster', () => {
  const CONFIG_PATH = '/etc/cni/net.d/10.conf';
  const BRIDGE = '{"type":"bridge","isGateway":true,"ipam":{"subnet":"10.200.1.0/24"}}';

  interface Moment {
    readonly texts?: Record<string, string>;
    /** The runtime's only pod. */
    readonly pod?: object;
  }

  /** Returns the machine after an event that has led from `before` to `after`. */
  function follow(before: Moment, after: Moment, os: object = { wasEmpty: true }) {
    const toState = ({ texts = {}, pod }: Moment) => ({
      os,
      address: ADDRESS,
      status: 'stopped',
      podRange: '',
      machine: {
        needsNetworkAgent: before.texts?.[CONFIG_PATH] === undefined,
        pods: new Map(pod ? [['a', { uid: 'a', containers: [], ...pod }]] : []),
        volumeData: { host: toFiles(texts) },
      },
    });
    const ctx = { now: NOW, state: toState(after) } as unknown as MachineContext;
    followNetworkConfig(ctx, toState(before) as unknown as MachineContext['state']);
    return ctx;
  }

  const CONFIGURED = { texts: { [CONFIG_PATH]: BRIDGE } };

  test('has a pod network while it has a CNI configuration', () => {
    expect(follow({}, CONFIGURED).state).toMatchObject({
      podRange: '10.200.1.0/24',
      machine: { needsNetworkAgent: false },
    });
    expect(follow(CONFIGURED, {}).state.machine.needsNetworkAgent).toBe(true);
  });

  test('is the only kind that reads that configuration', () => {
    expect(follow({}, CONFIGURED, {}).state.podRange).toBe('');
  });

  test('lacks the plugins and the runtime only if it was bare', () => {
    expect(getSystem(follow({}, CONFIGURED)).pluginError).toBeUndefined();
    expect(getSystem(follow({}, CONFIGURED, { wasEmpty: true, wasBare: true }))).toMatchObject({
      pluginError: expect.stringContaining('failed to find plugin "bridge"'),
      runtimeError: expect.stringContaining('binary not installed'),
    });
  });

  test.each([
    ['an agent that starts', { name: 'agent', startedAt: NOW }, true, true],
    ['an agent that started earlier', { name: 'agent', startedAt: 0 }, true, false],
    ["an agent's init container", { name: 'install', startedAt: NOW }, true, false],
    ['an ordinary pod', { name: 'agent', startedAt: NOW }, false, false],
  ])('gets a configuration from %s', (_, container, hostNetwork, isReady) => {
    const spec = {
      hostNetwork,
      containers: [{ name: 'agent', volumeMounts: [{ name: 'cni', mountPath: '/cni' }] }],
      volumes: [{ name: 'cni', hostPath: { path: '/etc/cni/net.d' } }],
    };
    const pod = { containers: [{ ...container, instance: { snapshot: { pod: { spec } } } }] };
    expect(follow({}, { pod }).state.machine.needsNetworkAgent).toBe(!isReady);
  });

  const POD = { sandbox: { address: '10.200.1.2' } };

  test.each([
    ['a new pod behind a gateway', BRIDGE, {}, POD, '1\n'],
    ['a pod that it already had', BRIDGE, POD, POD, '0\n'],
    ["a pod on the host's network", BRIDGE, {}, { sandbox: { address: ADDRESS } }, '0\n'],
    ['a pod on a bridge that is no gateway', '{"type":"bridge"}', {}, POD, '0\n'],
  ])('sets ip_forward for %s', (_, config, podBefore, pod, value) => {
    const texts = { [CONFIG_PATH]: config, [IP_FORWARD_PATH]: '0\n' };
    const { state } = follow({ texts, pod: podBefore }, { texts, pod });
    expect(getHostFiles(state)[IP_FORWARD_PATH]?.text).toBe(value);
  });
});

test.each([
  ['follows /etc/hosts without a connection', [], '10.0.0.12'],
  ['keeps the address of an open connection', ['apiserver/cp-1'], '10.0.0.11'],
  ["ignores another server's connection", ['apiserver/cp-3'], '10.0.0.12'],
])("the name of a kubelet's server %s", (_, connectedServers, address) => {
  const endpoint = { host: 'api', port: 6443, address: '10.0.0.11', servers: ['apiserver/cp-1'] };
  const ctx = {
    now: NOW,
    entities: toEntities({}),
    state: {
      spec: { name: 'node-a' },
      connection: { endpoint, connectedServers },
      machine: { volumeData: { host: toFiles({ '/etc/hosts': '10.0.0.12 api\n' }) } },
    },
  } as unknown as MachineContext;
  followServerName(ctx);
  expect(ctx.state.connection.endpoint?.address).toBe(address);
});

describe("a tool's request to an address that nothing has", () => {
  const line = {
    ctx: { entities: toEntities({}), now: NOW },
    hosts: { getFiles: () => toFiles({ '/etc/hosts': '10.0.0.99 api\n' }) },
    job: {},
  } as unknown as Parameters<typeof locateRequest>[0];

  const locateAfter = (seconds: number, timeout?: number) =>
    locateRequest(
      line,
      partial({ request: { origin: 'node-a' } }),
      { endpoint: { host: 'api', port: 6443 }, timeout } as RequestOptions,
      seconds * SECOND,
    );

  test('dials again after twice the time, until its timeout', () => {
    const delays = [0, 1, 3, 29].map((seconds) => locateAfter(seconds));
    expect(delays).toEqual([1, 2, 4, 1].map((seconds) => seconds * SECOND));
  });

  test.each([
    [30, undefined, 'dial tcp 10.0.0.99:6443: i/o timeout'],
    [30, 60 * SECOND, 'dial tcp 10.0.0.99:6443: i/o timeout'],
    [5, 5 * SECOND, 'context deadline exceeded'],
  ])('fails after %d s with the timeout %s', (seconds, timeout, error) => {
    expect(locateAfter(seconds, timeout)).toMatchObject({
      endpoint: { servers: [], dialFailure: { error } },
    });
  });
});

/** The start of kube-proxy with a configuration file, and its HTTP endpoints. */

import { expect, test } from 'vitest';
import type {
  ProbeRequest,
  ProgramContext,
  ProgramLaunch,
} from '../../../../../src/sim/kube/component-base/program';
import { proxyProgram } from '../../../../../src/sim/machines/programs/proxyProgram';
import type { ProxyState } from '../../../../../src/sim/nodes/host/serviceTypes';
import { RELEASE } from '../../../../support/kubeObjects';
import { toEntities } from '../../../../support/toolBench';

function start(settings: string, fields: object = {}) {
  const text = `apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n${settings}\n`;
  const launch = {
    argv: ['kube-proxy', '--config=/config.yaml'],
    files: { '/config.yaml': { kind: 'file', text } },
    account: 'kube-proxy',
    tag: 'v1.34.9',
    cluster: { kube: { release: RELEASE } },
    machine: { name: 'a' },
    state: {},
    env: {},
    mounts: [],
    takenSockets: [],
    epoch: 0,
    now: 0,
    ...fields,
  };
  return proxyProgram.start(launch as unknown as ProgramLaunch<ProxyState>);
}

test('it serves health checks on every address, and metrics only locally', () => {
  expect(start('').sockets).toEqual([
    { address: '0.0.0.0', port: 10_256 },
    { address: '127.0.0.1', port: 10_249 },
  ]);
  expect(start('metricsBindAddress: 0.0.0.0:9000').sockets?.[1]).toEqual({
    address: '0.0.0.0',
    port: 9_000,
  });
});

test('a mode other than iptables is accepted, and named as not simulated', () => {
  expect(start('mode: ipvs').ignored).toEqual(['the mode ipvs']);
  expect(start('mode: iptables').ignored).toEqual([]);
});

test.each([
  ['mode: userspace', 'Mode.ProxyMode: Invalid value'],
  ['clusterCIDR: 10.244.0.0', 'must be a valid CIDR block'],
  ['healthzBindAddress: localhost:1', 'HealthzBindAddress: Invalid value'],
  ['metricsBindAddress: localhost:1', 'MetricsBindAddress: Invalid value'],
])('it exits with %s', (setting, message) => {
  expect(start(setting).exit?.log?.join()).toContain(message);
});

test('outside a pod it needs a kubeconfig', () => {
  expect(start('', { account: '' }).exit?.log?.join()).toContain(
    'unable to load in-cluster configuration',
  );
});

test('it leaves a port alone that another process has', () => {
  const takenSockets = [{ address: '0.0.0.0', port: 10_256 }];
  expect(start('', { takenSockets }).sockets).toEqual([{ address: '127.0.0.1', port: 10_249 }]);
});

test('a changed field without an effect is named, and so is another name for the node', () => {
  expect(start('oomScoreAdj: -500\nclusterCIDR: fd00::/48').ignored).toEqual(['oomScoreAdj']);
  const listIgnored = (name: string) =>
    start('', { argv: ['kube-proxy', `--hostname-override=${name}`] }).ignored;
  expect(['a', 'b'].map(listIgnored)).toEqual([[], ['--hostname-override']]);
});

test.each([
  [10_256, '/healthz', 200, expect.stringContaining('"healthy":true')],
  [10_256, '/livez', 200, expect.stringContaining('"healthy":true')],
  [10_256, '/metrics', 404, undefined],
  [10_249, '/metrics', 200, undefined],
  [10_249, '/proxyMode', 200, 'iptables'],
  [10_249, '/livez', 404, undefined],
])('a request to :%i%s gets %i', (port, path, status, body) => {
  const request = { port, path } as ProbeRequest;
  const context = {
    state: { boot: 0, metricsPort: 10_249 },
    entities: toEntities({}),
    machine: { name: 'a' },
    epoch: 0,
    now: 0,
  } as unknown as ProgramContext<ProxyState>;
  expect(proxyProgram.probe(request, context)).toBe(status);
  expect(proxyProgram.getBody?.(request, context)).toEqual(body);
});

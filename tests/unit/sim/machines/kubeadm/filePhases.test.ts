import { expect, test } from 'vitest';
import type { FileEntry } from '../../../../../src/sim/kube/component-base/files';
import { createCoreDnsConfig } from '../../../../../src/sim/machines/install/init/addonConfig';
import { DEFAULT_CONFIGURATION } from '../../../../../src/sim/machines/install/init/clusterConfiguration';
import {
  checkExternalAuthority,
  ensureKeyPair,
  ensureKubeconfig,
  FILE_PHASES,
  type FileContext,
  isOnlyForInit,
} from '../../../../../src/sim/machines/install/init/filePhases';
import {
  findCertificate,
  PKI_DIR,
} from '../../../../../src/sim/machines/install/pki/certificateFiles';
import type { ClusterConfiguration } from '../../../../../src/sim/machines/install/types';
import {
  formatKubeletConfig,
  formatProxyConfig,
} from '../../../../../src/sim/machines/kubeadm/commands/componentConfigs';

const CONFIG: ClusterConfiguration = { ...DEFAULT_CONFIGURATION, version: { minor: 34, patch: 3 } };
const CUSTOM_NETWORK = { serviceSubnet: '172.20.0.0/16', dnsDomain: 'corp' };

/** A node that has its CA. */
function createNode(change: Partial<ClusterConfiguration> = {}) {
  const files: Record<string, FileEntry> = {};
  const node = { name: 'cp-1', address: '10.0.0.5', port: 6443 };
  let keys = 0;
  const ctx: FileContext = {
    config: { ...CONFIG, ...change },
    node,
    members: [node],
    kubeconfigDir: '/etc/kubernetes',
    getTime: () => 0,
    createKey: () => String(++keys).repeat(40),
    read: (path) => files[path]?.text,
    write: (written) => Object.assign(files, written),
    print() {},
    warn() {},
  };
  ensureKeyPair(ctx, 'ca');
  const remove = (...names: string[]) => {
    for (const name of names) delete files[`${PKI_DIR}/${name}`];
  };
  const readCertificate = (name: string) =>
    findCertificate(ctx.read(`${PKI_DIR}/${name}.crt`) ?? '');
  return { ctx, remove, readCertificate };
}

test("the API server's certificate follows the Service range, the domain and the endpoint", () => {
  const { ctx, readCertificate } = createNode({
    ...CUSTOM_NETWORK,
    controlPlaneEndpoint: 'lb:443',
    certSans: ['extra'],
  });
  ensureKeyPair(ctx, 'apiserver');
  expect(readCertificate('apiserver')?.names).toEqual(
    expect.arrayContaining(['172.20.0.1', 'kubernetes.default.svc.corp', 'lb', 'extra']),
  );
});

test.each([
  [0, ['kubeadm:cluster-admins']],
  [1, []],
])('in 1.36.%d, the client for kubelets has the groups %j', (patch, groups) => {
  const { ctx, readCertificate } = createNode({ version: { minor: 36, patch } });
  ensureKeyPair(ctx, 'apiserver-kubelet-client');
  expect(readCertificate('apiserver-kubelet-client')?.organizations).toEqual(groups);
});

test.each([
  [['apiserver.crt'], 'failed to write or validate certificate'],
  [['apiserver.crt', 'apiserver.key', 'ca.key'], 'failed to load key'],
  [['ca.crt'], 'failure loading ca certificate'],
  [['ca.crt', 'ca.key'], 'not signed by CA certificate ca'],
])('without %j, the certificates are refused', (names, message) => {
  const { ctx, remove } = createNode();
  const ensureBoth = () => ['ca', 'apiserver'].map((name) => ensureKeyPair(ctx, name));
  ensureBoth();
  remove(...names);
  expect(ensureBoth).toThrow(message);
});

test('a CA without its key is external, and needs what it would sign', () => {
  const { ctx, remove } = createNode();
  expect(() => checkExternalAuthority(ctx)).not.toThrow();
  remove('ca.key');
  expect(() => checkExternalAuthority(ctx)).toThrow('failure loading key for apiserver');
});

test('an external etcd gets no certificates', () => {
  const { ctx, readCertificate } = createNode({ externalEtcd: ['https://10.0.0.9:2379'] });
  ensureKeyPair(ctx, 'apiserver-etcd-client');
  expect(readCertificate('apiserver-etcd-client')).toBeUndefined();
});

test.each([
  ['admin', 'https://lb:6443'],
  ['super-admin', 'https://lb:6443'],
  ['scheduler', 'https://10.0.0.5:6443'],
])("%s.conf uses %s and the cluster's name, and is refused under a new CA", (name, server) => {
  const { ctx, remove } = createNode({ controlPlaneEndpoint: 'lb', clusterName: 'prod' });
  ensureKubeconfig(ctx, name);
  expect(ctx.read(`/etc/kubernetes/${name}.conf`)).toContain(`server: ${server}\n  name: prod\n`);
  remove('ca.crt', 'ca.key');
  ensureKeyPair(ctx, 'ca');
  expect(() => ensureKubeconfig(ctx, name)).toThrow('does not contain a trusted CA');
});

test('join writes neither super-admin.conf nor kubelet.conf', () => {
  expect(FILE_PHASES.filter(isOnlyForInit).map(({ name }) => name)).toEqual([
    'kubeconfig/super-admin',
    'kubeconfig/kubelet',
  ]);
});

test("the kubelet and CoreDNS follow the cluster's network, and the file overrides the defaults", () => {
  const file = { KubeletConfiguration: { cgroupDriver: 'cgroupfs' } };
  const text = formatKubeletConfig({ config: { ...CONFIG, ...CUSTOM_NETWORK }, file });
  for (const part of ['- 172.20.0.10', 'clusterDomain: corp', 'cgroupDriver: cgroupfs'])
    expect(text).toContain(part);
  expect(JSON.stringify(createCoreDnsConfig('corp'))).not.toContain('cluster.local');
});

test.each<[change: Partial<ClusterConfiguration>, line: string]>([
  [{}, 'clusterCIDR: ""'],
  [{ podSubnet: '192.168.0.0/16' }, 'clusterCIDR: 192.168.0.0/16'],
  [{}, 'mode: ""'],
  [{ version: { minor: 37, patch: 0 } }, 'mode: iptables'],
])('with %j, kube-proxy has %s', (change, line) => {
  expect(formatProxyConfig({ config: { ...CONFIG, ...change }, file: {} })).toContain(line);
});

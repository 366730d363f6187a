/** Expected values follow the references of the kubelet's flags and of KubeletConfiguration. */

import { expect, test } from 'vitest';
import { isTaken } from '../../../../../src/sim/kube/component-base/sockets';
import {
  readKubeletSettings,
  type SettingFields,
} from '../../../../../src/sim/machines/os/kubeletSettings';

type Flags = Record<string, string>;
const ANONYMOUS = { authentication: { anonymous: { enabled: true } } };
const NO_WEBHOOK = { authentication: { webhook: { enabled: false } } };
const read = (flags: Flags, file: SettingFields) =>
  readKubeletSettings({ kubeconfig: '/k', ...flags }, file, '', 'Node-A');

test.each<[title: string, flags: Flags, file: SettingFields, expected: object]>([
  ['a file refuses anonymous requests by default', {}, {}, { anonymousStatus: 401 }],
  ['the host name is lowercased', {}, {}, { nodeName: 'node-a' }],
  ['an anonymous request is still authorized', {}, ANONYMOUS, { anonymousStatus: 403 }],
  [
    '--anonymous-auth overrides the file',
    { 'anonymous-auth': 'false' },
    ANONYMOUS,
    { anonymousStatus: 401 },
  ],
  [
    '--authorization-mode overrides the file',
    { 'authorization-mode': 'AlwaysAllow' },
    { ...ANONYMOUS, authorization: { mode: 'Webhook' } },
    { anonymousStatus: 200 },
  ],
  [
    'health is on loopback, and the read-only port is off',
    {},
    {},
    { sockets: [{ address: '127.0.0.1', port: 10_248 }, { port: 10_250 }] },
  ],
  [
    'a port of zero is off, also against the file',
    { 'healthz-port': '0', 'read-only-port': '0' },
    { healthzPort: 1, readOnlyPort: 2 },
    { sockets: [{ port: 10_250 }] },
  ],
  [
    'the DNS flags override the file',
    { 'cluster-dns': '10.0.0.1,10.0.0.2', 'cluster-domain': 'a' },
    { clusterDNS: ['10.0.0.3'], clusterDomain: 'b' },
    { dns: { servers: ['10.0.0.1', '10.0.0.2'], domain: 'a' } },
  ],
  [
    'a DNS server that is no address is dropped',
    {},
    { clusterDNS: ['dns', '10.0.0.3'] },
    { dns: { servers: ['10.0.0.3'] } },
  ],
  [
    'a node may label itself under node.kubernetes.io',
    { 'node-labels': 'node.kubernetes.io/a=b,c=' },
    {},
    { labels: { 'node.kubernetes.io/a': 'b', c: '' } },
  ],
  [
    '--register-with-taints replaces those of the file',
    { 'register-with-taints': 'a=b:NoSchedule,c:NoExecute' },
    { registerWithTaints: [{ key: 'x', effect: 'NoSchedule' }] },
    {
      taints: [
        { key: 'a', value: 'b', effect: 'NoSchedule' },
        { key: 'c', effect: 'NoExecute' },
      ],
    },
  ],
])('%s', (_, flags, file, expected) => {
  expect(read(flags, file)).toMatchObject(expected);
});

test.each<[title: string, flags: Flags, file: SettingFields, message: string]>([
  [
    'RBAC is no mode of the kubelet',
    { 'authorization-mode': 'RBAC' },
    {},
    'unknown authorization mode RBAC',
  ],
  [
    'webhook authentication needs a kubeconfig',
    { kubeconfig: '' },
    {},
    'cannot use webhook authentication',
  ],
  [
    'webhook authorization needs one too',
    { kubeconfig: '' },
    NO_WEBHOOK,
    'cannot use webhook authorization',
  ],
])('%s', (_, flags, file, message) => {
  expect(String(read(flags, file))).toContain(message);
});

test.each([
  ['0.0.0.0', '127.0.0.1', true],
  ['127.0.0.1', '0.0.0.0', true],
  ['10.0.0.11', '10.0.0.11', true],
  ['127.0.0.1', '10.0.0.11', false],
  ['10.0.0.11', '127.0.0.1', false],
])('a port on %s is taken by a listener on %s: %s', (address, other, expected) => {
  expect(isTaken({ address, port: 1 }, [{ address: other, port: 1 }])).toBe(expected);
});

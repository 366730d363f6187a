/** What the kubelet, containerd and the kernel make of a machine's files. */

import { describe, expect, test } from 'vitest';
import type { Pod } from '../../../../../src/sim/kube/api/types';
import { listManifestFiles, readManifest } from '../../../../../src/sim/machines/os/manifestFiles';
import { readNetworkConfig } from '../../../../../src/sim/nodes/host/cniFiles';
import { bootKernel, IP_FORWARD_PATH } from '../../../../../src/sim/nodes/host/kernelFiles';
import { toFiles } from './files';

describe('static pod manifests', () => {
  const files = toFiles({ '/m/b.bak': '', '/m/a': '', '/m/.c': '', '/m/d/e': '', '/m2/f': '' });
  const read = (metadata: object = { name: 'web' }, spec = {}, node = 'n1') => {
    const containers = [{ name: 'c', image: 'nginx' }];
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers, ...spec } };
    return readManifest(node, '/m/a', JSON.stringify(pod)) as Pod;
  };

  test('any extension counts, but no dot file and no subfolder', () => {
    expect(Object.keys(listManifestFiles(files, '/m'))).toEqual(['/m/a', '/m/b.bak']);
  });

  test('the path may be one file', () => {
    expect(Object.keys(listManifestFiles(files, '/m/a'))).toEqual(['/m/a']);
  });

  test('the pod is on this node, whichever it names, and tolerates every NoExecute taint', () => {
    const own = { key: 'a', operator: 'Exists' };
    expect(read(undefined, { nodeName: 'n2', tolerations: [own] })).toMatchObject({
      metadata: { name: 'web-n1', namespace: 'default' },
      spec: { nodeName: 'n1', tolerations: [own, { operator: 'Exists', effect: 'NoExecute' }] },
    });
  });

  test('the UID depends on the node and on the metadata', () => {
    const pods = [read(), read(undefined, {}, 'n2'), read({ name: 'web', labels: { a: 'b' } })];
    expect(new Set(pods.map(({ metadata }) => metadata.uid)).size).toBe(3);
  });

  test.each([
    { serviceAccountName: 'a' },
    { volumes: [{ name: 'v', configMap: { name: 'a' } }] },
    { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'a' } }] },
  ])('a static pod cannot refer to an API object: %j', (spec) => {
    expect(String(read(undefined, spec))).toContain('static pods may not reference');
  });
});

test('containerd takes the first CNI configuration by name', () => {
  const config = (n: number) => `{"type":"bridge","ipam":{"subnet":"10.${n}.0.0/24"}}`;
  const files = toFiles({
    '/etc/cni/net.d/20.conflist': config(2),
    '/etc/cni/net.d/10.conf': config(1),
    '/etc/cni/net.d/00.conf.bak': config(0),
  });
  expect(readNetworkConfig(files)).toMatchObject({ podRange: '10.1.0.0/24', masquerades: false });
});

const FORWARD = 'net.ipv4.ip_forward';

test.each<[title: string, texts: Record<string, string>, value: string]>([
  ['forwarding is off by default', {}, '0\n'],
  [
    'the last file by name wins',
    { '/etc/sysctl.d/b.conf': `${FORWARD}=1`, '/etc/sysctl.d/a.conf': `${FORWARD}=0` },
    '1\n',
  ],
  ['a value that is no number is refused', { '/etc/sysctl.d/a.conf': `${FORWARD}=on1` }, '0\n'],
  ['only the first number counts', { '/etc/sysctl.d/a.conf': `${FORWARD}=0 # 1` }, '0\n'],
  [
    'forwarding has a second name',
    { '/etc/sysctl.conf': '-net.ipv4.conf.all.forwarding=1' },
    '1\n',
  ],
  [
    'the files of all folders are sorted together',
    { '/usr/lib/sysctl.d/b.conf': `${FORWARD}=1`, '/etc/sysctl.d/a.conf': `${FORWARD}=0` },
    '1\n',
  ],
  [
    'a file in /etc hides one of the same name',
    { '/usr/lib/sysctl.d/a.conf': `${FORWARD}=1`, '/etc/sysctl.d/a.conf': '' },
    '0\n',
  ],
  ['a file must end in .conf', { '/etc/sysctl.d/a': `${FORWARD}=1` }, '0\n'],
  [
    'sysctl.conf comes after the numbered files',
    { '/etc/sysctl.conf': `${FORWARD}=1`, '/etc/sysctl.d/10-a.conf': `${FORWARD}=0` },
    '1\n',
  ],
])('at boot, %s', (_, texts, value) => {
  expect(bootKernel(toFiles(texts))[IP_FORWARD_PATH]?.text).toBe(value);
});

test("the bridge's parameters exist only with br_netfilter", () => {
  const files = toFiles({ '/etc/sysctl.d/a.conf': 'net.bridge.bridge-nf-call-iptables=1' });
  expect(bootKernel(files)['/proc/sys/net/bridge/bridge-nf-call-iptables']).toBeNull();
});

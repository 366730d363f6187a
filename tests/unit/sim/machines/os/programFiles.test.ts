import { expect, test } from 'vitest';
import type { FileTree } from '../../../../../src/sim/kube/component-base/files';
import type { MachineSpec } from '../../../../../src/sim/kube/config/machineSpec';
import { createBareFiles, MOTD_PATH } from '../../../../../src/sim/machines/os/bareMachine';
import {
  createProgramFiles,
  findProgramFile,
} from '../../../../../src/sim/machines/os/programFiles';
import {
  findMissingPlugin,
  findMissingRuntime,
} from '../../../../../src/sim/machines/os/sandboxPrograms';
import { createSystemFiles } from '../../../../../src/sim/machines/os/systemFiles';
import { listFstabSwaps, listSwaps } from '../../../../../src/sim/nodes/host/kernelFiles';
import { partial } from '../../../../support/partial';
import { toFiles } from './files';

const FILES: FileTree = {
  ...createProgramFiles(['etcd', 'kubelet', 'crictl']),
  '/usr/local/bin/crictl': { kind: 'file', mode: 0o755, text: '#!/bin/sh\n' },
  '/opt/notes': { kind: 'file', mode: 0o644, text: 'text' },
  '/opt/data': { kind: 'file', mode: 0o700, text: 'text' },
  '/opt/link': { kind: 'link', text: '../usr/bin/etcd' },
  '/opt/loop': { kind: 'link', text: '/opt/loop' },
};

test.each([
  ['etcd', 'program'],
  ['/bin/kubelet', 'program'],
  ['/usr/local/bin/etcd', 'program'],
  ['/usr/local/bin/kubelet', 'missing'],
  ['crictl', 'script'],
  ['/opt/notes', 'denied'],
  ['/opt/data', 'unreadable'],
  ['/opt/link', 'program'],
  ['/opt/loop', 'missing'],
])('systemd finds %s to be: %s', (command, kind) => {
  expect(findProgramFile(FILES, command).kind).toBe(kind);
});

test.each([
  [['runc'], /binary not installed "containerd-shim-runc-v2"/],
  [['containerd-shim-runc-v2'], /"runc": executable file not found/],
  [['containerd-shim-runc-v2', 'runc'], /^$/],
])('a sandbox with only %j installed', (programs, error) => {
  expect(findMissingRuntime(createProgramFiles(programs))).toMatch(error);
});

test.each([
  [[], /failed to find plugin "bridge"/],
  [['bridge'], /failed to find plugin "host-local"/],
  [['bridge', 'host-local'], /^$/],
])('a bridge network with only the plugins %j', (plugins, error) => {
  const config = toFiles({
    '/etc/cni/net.d/10.conf': '{"type":"bridge","ipam":{"type":"host-local"}}',
  });
  expect(findMissingPlugin({ ...config, ...createProgramFiles(plugins, '/opt/cni/bin') })).toMatch(
    error,
  );
});

test('a bare machine has swap and knows no other machine, and only the jumpbox lists them', () => {
  const server = partial<MachineSpec>({ name: 'server', address: '10.0.0.2' });
  const jumpbox = partial<MachineSpec>({ name: 'jumpbox', address: '10.0.0.3', isJumpbox: true });
  const files = createBareFiles(server, [server, jumpbox]);
  expect(listSwaps(files)).toEqual(['/swapfile']);
  expect(files['/etc/hosts']?.text).toContain('127.0.1.1\tserver\n');
  expect(files['/etc/hosts']?.text).not.toContain('jumpbox');
  expect([files[MOTD_PATH], files['/etc/crictl.yaml']]).toEqual([undefined, undefined]);
  expect(createBareFiles(jumpbox, [server, jumpbox])[MOTD_PATH]?.text).toMatch(
    /10\.0\.0\.2 +server/,
  );
});

test('a prepared machine names the others in /etc/hosts, and everyone may write to /tmp', () => {
  const files = createSystemFiles('cp-1', [{ name: 'node-1', address: '10.0.1.1' }]);
  expect(files['/etc/hosts']?.text).toBe('127.0.0.1\tlocalhost\n10.0.1.1\tnode-1\n');
  expect(files['/tmp']?.mode).toBe(0o1777);
});

test('a boot skips swap that is commented out or noauto', () => {
  const fstab = '/a none swap sw\n#/b none swap sw\n/c none swap sw,noauto\n/d / ext4 defaults';
  expect(listFstabSwaps(toFiles({ '/etc/fstab': fstab }))).toEqual(['/a']);
});

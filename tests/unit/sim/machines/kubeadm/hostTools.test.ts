import { describe, expect, test } from 'vitest';
import { HOST_SETUP_TOOLS } from '../../../../../src/sim/machines/kubeadm/tools/hostSetup';
import {
  bootKernel,
  listLoadedModules,
  listSwaps,
  readHostName,
} from '../../../../../src/sim/nodes/host/kernelFiles';
import { ToolBench, toEntities } from '../../../../support/toolBench';

/** A booted machine with two swap areas on. */
function createBench(): ToolBench {
  const bench = new ToolBench(
    { '/etc/hostname': 'cp-1\n', '/etc/fstab': '/a none swap sw\n/b none swap sw\n' },
    { controlPlane: { isEmpty: true, machines: [{ name: 'cp-1', address: '10.0.0.5' }] } },
  );
  for (const [path, entry] of Object.entries(bootKernel(bench.files)))
    bench.io.putEntry(path, entry);
  const kubelet = { os: {}, spec: { capacity: { memory: '4Gi' } }, machine: { pods: new Map() } };
  bench.entities = toEntities({ 'kubelet/cp-1': kubelet });
  return bench;
}

/** Runs commands that `; ` separates. The exit code and the output are those of the last. */
function run(line: string) {
  const bench = createBench();
  const codes = line.split('; ').map((command) => {
    const [name, ...args] = command.split(' ');
    const tool = HOST_SETUP_TOOLS.find((candidate) => candidate.name === name);
    bench.stdout = '';
    return tool && bench.run(tool.run(args, bench.io));
  });
  return { code: codes.at(-1), stdout: bench.stdout, stderr: bench.stderr, files: bench.files };
}

describe('ip route', () => {
  const ADD = 'ip route add 10.200.1.0/24 via 10.0.0.6';

  test.each([
    [
      `${ADD}; ip r a 10.200.0.7 via 10.0.0.7`,
      ['10.200.0.7 via 10.0.0.7', '10.200.1.0/24 via 10.0.0.6'],
    ],
    [
      `${ADD}; ip route add 10.200.1.0/25 via 10.0.0.7`,
      ['10.200.1.0/24 via 10.0.0.6', '10.200.1.0/25 via 10.0.0.7'],
    ],
    [`${ADD}; ip route replace 10.200.1.0/24 via 10.0.0.7`, ['10.200.1.0/24 via 10.0.0.7']],
    [`${ADD}; ip route del 10.200.1.0/24`, null],
  ])('after %s lists %j', (line, routes) => {
    expect(run(`${line}; ip route`).stdout.match(/^10\.200\S+ via \S+/gm)).toEqual(routes);
  });

  test.each([
    [`${ADD}; ${ADD}`, 2, 'File exists'],
    [`${ADD}; ip route del 10.200.1.0/24 via 10.0.0.7`, 2, 'No such process'],
    ['ip route add 10.200.1.5/24 via 10.0.0.6', 2, 'Invalid prefix for given prefix length'],
    ['ip route add 10.200.1.0/24 via 10.1.0.6', 2, 'Nexthop has invalid gateway'],
    ['ip route add pods via 10.0.0.6', 1, 'any valid prefix is expected'],
    ['ip route add 10.200.1.0/24 via node', 1, 'inet address is expected'],
  ])('%s exits with %d', (line, code, message) => {
    expect(run(line)).toMatchObject({ code, stderr: expect.stringContaining(message) });
  });
});

test.each([
  ['swapoff /a', ['/b']],
  ['swapoff -a', []],
  ['swapoff -a; swapon /b', ['/b']],
  ['swapoff /a; swapon -a', ['/b', '/a']],
])('after %s, the swap areas are %j', (line, areas) => {
  expect(listSwaps(run(line).files)).toEqual(areas);
});

test.each([
  ['modprobe br-netfilter vxlan', ['overlay', 'br_netfilter']],
  ['modprobe -a ip_vs vxlan', ['overlay', 'ip_vs', 'vxlan']],
  ['modprobe -a ip_vs vxlan; modprobe -r ip_vs', ['overlay', 'vxlan']],
])('after %s, the modules are %j', (line, modules) => {
  expect(listLoadedModules(run(line).files)).toEqual(modules);
});

test.each([
  ['hostnamectl set-hostname web', 'web'],
  ['hostnamectl --transient hostname web', 'cp-1'],
  ['hostnamectl --transient --static hostname web', 'web'],
  ['sysctl kernel.hostname=web', 'web'],
])('after %s, the host name is %s', (line, name) => {
  expect(readHostName(run(line).files)).toBe(name);
});

test.each([
  ['sysctl -w net.ipv4.conf.all.forwarding=1; sysctl -n net/ipv4/ip_forward', 0, /^1\n$/],
  ['sysctl vm.swappiness', 0, /^vm\.swappiness = 60\n$/],
  ['sysctl vm.swappiness=low', 1, /^$/],
  ['sysctl net.bridge.bridge-nf-call-iptables', 1, /^$/],
  ['sysctl kernel.hostname=web; hostnamectl --static', 0, /^cp-1\n$/],
  ['sysctl kernel.hostname=web; hostnamectl', 0, /Transient hostname: web/],
  ['free -m', 0, /Mem: +4096 +300 +3796 .*\nSwap: +4096 +0 +4096/],
  ['free -h', 0, /Mem: +4\.0Gi +300Mi /],
  ['free', 0, /Mem: +4194304 /],
  ['lsb_release -cs', 0, /^trixie\n$/],
  ['ip -4 addr show eth0', 0, /^2: eth0.*\n +inet 10\.0\.0\.5\/16 /],
])('%s exits with %d', (line, code, output) => {
  expect(run(line)).toMatchObject({ code, stdout: expect.stringMatching(output) });
});

test.each([
  ['swapon /a', 'Device or resource busy'],
  ['swapon /c', 'No such file or directory'],
  ['swapoff /c', 'Invalid argument'],
  ['swapoff', 'bad usage'],
  ['modprobe -r overlay', 'Module overlay is in use'],
  ['hostnamectl set-hostname', 'Too few arguments'],
  ['iptables -t nat -F', 'a running kube-proxy'],
])('%s is refused', (line, message) => {
  expect(() => run(line)).toThrow(message);
});

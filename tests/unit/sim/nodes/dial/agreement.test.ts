/** Every tool against every network fault, from node-a and from a pod on it. */

import { afterAll, describe, expect, test } from 'vitest';
import { isCutBetween } from '../../../../../src/sim/base/network/state';
import { getSymptom } from '../../../../../src/sim/kube/component-base/dialErrors';
import type { AnyAction } from '../../../../../src/sim/kube/contract/dispatch';
import { dial } from '../../../../../src/sim/nodes/dial/dial';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import {
  cut,
  listRequests,
  openCluster,
  openShell,
  POWER_OFF,
  runInPod,
  type Shell,
} from './cluster';

type Result = 'open' | 'refused' | 'timeout' | 'unknownName';

interface Row {
  readonly fault: string;
  readonly actions?: readonly AnyAction[];
  /** The whole of the client's /etc/hosts. */
  readonly hosts?: string;
  readonly host: string;
  /** The address has only this port, so ssh and etcdctl are left out. */
  readonly port?: number;
  readonly result: Result;
  /** Part of the cause that `dial` must name. */
  readonly failure?: object;
}

const ISOLATE = { do: 'isolate', target: 'node-a' };
const PARTITION = {
  do: 'partition',
  groups: [
    ['node-a', 'cp-1', 'cp-3'],
    ['node-b', 'cp-2'],
  ],
};
const CUT = { reason: 'cut', from: 'node-a', to: 'cp-2' };
const CUT_OFF = { reason: 'cut', from: 'node-a' };
const CP_2 = '10.0.0.12';
const BALANCER = { host: '10.0.0.10', port: 6443 };
const SERVICE = { host: '10.96.0.1', port: 443 };
const ALL_OFF = ['cp-1', 'cp-2', 'cp-3'].map((target) => ({ ...POWER_OFF, target }));

// biome-ignore format: a table
const ROWS: readonly Row[] = [
  { fault: 'none', host: CP_2, result: 'open' },
  { fault: 'an isolated node', actions: [ISOLATE], host: CP_2, result: 'timeout', failure: CUT },
  { fault: 'a cut on the way there', actions: [cut('node-a', 'cp-2', true)], host: CP_2, result: 'timeout', failure: CUT },
  { fault: 'a cut on the way back', actions: [cut('cp-2', 'node-a', true)], host: CP_2, result: 'timeout', failure: { reason: 'cut', from: 'cp-2', to: 'node-a' } },
  { fault: 'a cut elsewhere', actions: [cut('node-a', 'cp-1')], host: CP_2, result: 'open' },
  { fault: 'a partition', actions: [PARTITION], host: CP_2, result: 'timeout', failure: CUT },
  { fault: 'a machine that is off', actions: [POWER_OFF], host: CP_2, result: 'timeout', failure: { reason: 'hostOff', machine: 'cp-2' } },
  { fault: 'an unused address', host: '10.0.0.99', result: 'timeout', failure: { reason: 'noSuchAddress', address: '10.0.0.99' } },
  { fault: 'a closed port', host: '10.0.0.22', port: 6443, result: 'refused', failure: { reason: 'notListening', machine: 'node-b', port: 6443 } },
  { fault: 'a new name', hosts: `${CP_2} other target # cp-1`, host: 'target', result: 'open' },
  { fault: 'a name in a comment', hosts: `${CP_2} other # target`, host: 'target', result: 'unknownName', failure: { reason: 'noSuchName', name: 'target' } },
  { fault: 'a machine without its name', hosts: '127.0.0.1 localhost', host: 'cp-2', result: 'unknownName', failure: { reason: 'noSuchName', name: 'cp-2' } },
  { fault: 'a name with the wrong address', hosts: '10.0.0.99 cp-2', host: 'cp-2', result: 'timeout', failure: { reason: 'noSuchAddress' } },
  { fault: 'none, by the balancer', ...BALANCER, result: 'open' },
  { fault: 'an isolated node, by the balancer', actions: [ISOLATE], ...BALANCER, result: 'timeout', failure: CUT_OFF },
  { fault: 'two cuts, by the balancer', actions: [cut('node-a', 'cp-1'), cut('cp-2', 'node-a', true)], ...BALANCER, result: 'open' },
  { fault: 'one machine off, by the balancer', actions: [{ ...POWER_OFF, target: 'cp-1' }], ...BALANCER, result: 'open' },
  { fault: 'all servers off, by the balancer', actions: ALL_OFF, ...BALANCER, result: 'refused', failure: { reason: 'noBackends' } },
  { fault: 'none, by the Service', ...SERVICE, result: 'open' },
  { fault: 'an isolated node, by the Service', actions: [ISOLATE], ...SERVICE, result: 'timeout', failure: CUT_OFF },
  { fault: 'two cuts, by the Service', actions: [cut('node-a', 'cp-1'), cut('node-a', 'cp-3')], ...SERVICE, result: 'open' },
  { fault: 'a port that the Service lacks', ...SERVICE, port: 6443, result: 'timeout', failure: { reason: 'noSuchPort', service: 'default/kubernetes' } },
];

const ETCD_TLS = '--insecure-skip-tls-verify --cert=/root/etcd.crt --key=/root/etcd.key';

function listTools({ host, port }: Row) {
  const url = `https://${host}:${port ?? 6443}`;
  const everywhere = {
    curl: `curl -sSk -m 2 ${url}/livez`,
    wget: `wget -T 2 --no-check-certificate -O /dev/null ${url}/livez`,
    nc: `nc -zv -w 2 ${host} ${port ?? 6443}`,
  };
  const kubectl = `kubectl --server ${url} --insecure-skip-tls-verify --request-timeout=2s get --raw /livez`;
  const forMachines = {
    ssh: `ssh -o ConnectTimeout=2 ${host} true`,
    scp: `scp -o ConnectTimeout=2 /etc/hostname ${host}:/tmp/`,
    etcdctl: `etcdctl ${ETCD_TLS} --command-timeout=2s --endpoints=https://${host}:2379 endpoint status`,
  };
  const kubeadm = `kubeadm token list --kubeconfig <(${toKubeconfig(url)})`;
  return {
    everywhere,
    kubectl,
    node: { ...everywhere, kubectl, kubeadm, ...(!port && forMachines) },
  };
}

const toKubeconfig = (url: string) =>
  `sed 's|server: .*|server: ${url}|; s|certificate-authority.*|insecure-skip-tls-verify: true|' /root/.kube/config`;

/** Reads a tool's words as a user would. Anything else is returned whole, and so fails the test. */
function classify(output: string): string {
  if (/not resolve|no such host|not known|bad address/.test(output)) return 'unknownName';
  if (/timed out|i\/o timeout/.test(output)) return 'timeout';
  if (/refused|Could not connect/.test(output)) return 'refused';
  if (/deadline exceeded/.test(output)) return 'timeout';
  return /exit 0\n$/.test(output) ? 'open' : output;
}

/** Causes the row's fault, and logs in to node-a. `setHosts` is the line that writes /etc/hosts. */
function prepare({ actions = [], hosts }: Row): Shell & { setHosts: string } {
  const shell = openCluster();
  for (const action of actions) shell.cluster.runAction(action);
  shell.cluster.runFor(3);
  const setHosts = hosts === undefined ? 'true' : `echo '${hosts}' > /etc/hosts`;
  shell.sh(`ssh node-a`);
  shell.sh(setHosts);
  return { ...shell, setHosts };
}

describe.each(ROWS)('fault: $fault', (row) => {
  const { host, port = 6443, result, failure = null } = row;
  const tools = listTools(row);

  let prepared: ReturnType<typeof prepare> | undefined;
  function forkPrepared(): ReturnType<typeof prepare> {
    prepared ??= prepare(row);
    return { ...openShell(prepared.cluster.fork()), setHosts: prepared.setHosts };
  }
  afterAll(() => {
    prepared = undefined;
  });

  const expectAll = (results: Record<string, string>) =>
    expect(results).toEqual(Object.fromEntries(Object.keys(results).map((name) => [name, result])));

  test('dial names the cause, and the picture has the same cut', () => {
    const { world } = forkPrepared().cluster;
    const connection = dial({ ...world, now: world.at }, { host: 'node-a' }, host, port);
    expect(getSymptom(connection) ?? 'open').toBe(result);
    expect(connection).toMatchObject({ failure });
    if (connection.failure?.reason === 'cut')
      expect(isCutBetween(world.network, connection.failure.from, connection.failure.to)).toBe(
        true,
      );
  });

  test('the tools on the node agree', () => {
    const { sh } = forkPrepared();
    const run = (line: string) => classify(sh(`{ ${line}; } 2>&1; echo exit $?`));
    expectAll(
      Object.fromEntries(Object.entries(tools.node).map(([name, line]) => [name, run(line)])),
    );
    if (row.hosts !== undefined)
      expect(sh(`getent hosts ${host}`) === '').toBe(result === 'unknownName');
  });

  test('the tools in a pod agree, and so do the requests on the map', () => {
    const shell = forkPrepared();
    const run = (container: 'busybox' | 'kubectl' | 'netshoot', line: string) =>
      classify(runInPod(shell, container, `${shell.setHosts}; ${line}`));
    const { curl, wget, nc } = tools.everywhere;
    expectAll({
      curl: run('netshoot', curl),
      wget: run('busybox', wget),
      nc: run('busybox', nc),
      kubectl: run('kubectl', tools.kubectl),
    });
    const requests = listRequests(shell.cluster).filter(({ source }) => source === 'pod');
    expect(requests).toHaveLength(result === 'unknownName' ? 0 : 4);
    for (const request of requests)
      expect(request.result).toMatchObject(failure ? { failure } : { outcome: 'served' });
  });

  test('a kubelet with that server agrees', () => {
    const { sh, cluster } = forkPrepared();
    const config = '/etc/kubernetes/kubelet.conf';
    sh(`${toKubeconfig(`https://${host}:${port}`)} > ${config}; systemctl restart kubelet`);
    const since = cluster.events.length;
    const hasListed = () =>
      cluster.getState<KubeletState>('kubelet/node-a').connection.informers.get('pods')?.hasSynced;
    const findError = () =>
      cluster.events
        .slice(since)
        .flatMap(({ to, notes }) => (to === 'kubelet/node-a' ? notes : []))
        .find(({ reason }) => reason === 'listFailed')?.data.error;
    for (let i = 0; i < 50 && !hasListed() && !findError(); i += 1) cluster.runFor(1);
    expect(hasListed() ? 'open' : classify(String(findError()))).toBe(result);
  });
});

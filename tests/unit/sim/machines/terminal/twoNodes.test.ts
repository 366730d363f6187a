import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runScenario } from '../../../../../src/api/runScenario';
import { parseScenario } from '../../../../../src/api/scenarios';
import { bootCluster, ETCD_TLS, openSession } from './session';

const TWO_NODES = readFileSync('public/examples/two-nodes.yaml', 'utf8');
const NAMES = { name: 'controlplane', terminal: 'controlplane' };

test('two-nodes starts as root on controlplane, where kubectl, ssh and etcdctl work', async () => {
  const run = await runScenario(await parseScenario(TWO_NODES), { until: 12 });
  const type = async (line: string) => {
    const { stdout, stderr } = await run.kubectl(line);
    return stdout + stderr;
  };
  expect(await type('echo $(whoami)@$(hostname):$PWD')).toBe('root@controlplane:/root\n');
  expect(await type('k get nodes')).toMatch(/controlplane +Ready +control-plane.*\nnode01 +Ready/);
  expect(await type('kubectl -n kube-system get pods')).toMatch(/etcd-controlplane +1\/1/);
  expect(await type('ssh node01 hostname')).toBe('node01\n');
  expect(await type(`etcdctl --endpoints https://10.0.0.11:2379 ${ETCD_TLS} member list`)).toMatch(
    /controlplane, https:\/\/10.0.0.11:2380/,
  );
  await type('kubectl create deployment web --image=nginx; sleep 10');
  expect(await type('kubectl get pods -o wide')).toMatch(/Running.*node01/);
  await type(`etcdctl ${ETCD_TLS} snapshot save s.db; kubectl delete deployment web`);
  await type('etcdutl snapshot restore s.db --data-dir /var/lib/new');
  await type(
    "sed -i 's,path: /var/lib/etcd,path: /var/lib/new,' /etc/kubernetes/manifests/etcd.yaml; sleep 50",
  );
  const key = '/registry/deployments/default/web';
  expect(await type(`etcdctl ${ETCD_TLS} get ${key} --keys-only`)).toContain(key);
});

test('files go to the first machine, and the workstation takes over when that is off', () => {
  const { cluster, getState, run, type } = openSession(
    bootCluster({ controlPlane: { ...NAMES, nodes: 3 }, nodes: 1 }),
  );
  expect(getState().location?.prompt).toBe('root@controlplane:~#');
  type('ssh controlplane3');
  cluster.runAction({ do: 'kubectl', command: 'true', files: { 'a.txt': 'one' } });
  type('exit');
  expect(type('cat a.txt')).toBe('one');
  cluster.runAction({ do: 'crash', target: 'controlplane' });
  expect(run('hostname').stderr).toContain('Connection to controlplane closed');
  expect(type('hostname; sleep 30; kubectl get node controlplane2 -o name')).toBe(
    'workstation\nnode/controlplane2\n',
  );
});

test.each([
  ['terminal: controlplane', 'terminal: cp-1', 'there is no machine "cp-1"'],
  ['name: node01', 'name: controlplane', 'already in use'],
  ['name: controlplane', 'name: boss', 'write cp-1 or controlplane'],
])('%s changed to %s is refused', async (from, to, message) => {
  await expect(parseScenario(TWO_NODES.replace(from, to))).rejects.toThrow(message);
});

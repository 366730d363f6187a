import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openScenario } from '../kubeadm/cluster';

const SCENARIO = readFileSync('public/examples/bare-machines.yaml', 'utf8');
const SCRIPT = readFileSync('tests/unit/sim/machines/os/bareMachines.sh', 'utf8');
const DROP_INS = '/etc/systemd/system/containerd.service.d';
const getBlock = (name: string) => SCRIPT.split(`## ${name}\n`)[1]?.split('\n## ')[0] ?? 'false';

test('a cluster is built on bare machines, and orrery why finds each mistake on the way', async () => {
  const { ok, fails } = await openScenario(SCENARIO);
  const why = () => ok('orrery why 1');
  expect(await ok(getBlock('download'))).toContain('a simulation of containerd stands in for');
  await ok(getBlock('credentials'));
  expect(await ok('ssh node-1 ls /etc/k8s')).toContain('node-1.conf');

  await ok(getBlock('control plane'));
  // By now the server has given up on etcd, with an error that names no address.
  await ok('sleep 13');
  expect(await why()).toMatch(
    /cannot use etcd at 127.0.0.1:2378.*created \S+kube-apiserver.service/s,
  );
  await ok(`ssh server 'sed -i s/2378/2379/ /etc/systemd/system/kube-apiserver.service
    systemctl daemon-reload; systemctl restart kube-apiserver'; sleep 3`);

  await ok(getBlock('clients'));
  expect(await why()).toMatch(/scheduler.conf: no such file.*created \S+kube-scheduler.service/s);
  await ok('scp admin.conf server:/etc/k8s/scheduler.conf');

  await ok(getBlock('workers'));
  expect(await why()).toMatch(/kubelet on node-1.*with swap on.*Swap has been on since/s);
  await ok(
    `ssh node-1 'sed -i s/server:6443/10.0.0.11:6443/ /etc/k8s/node-1.conf; swapoff -a'; sleep 15`,
  );
  expect(await why()).toMatch(/valid for 127.0.0.1, not 10.0.0.11.*changed \S+node-1.conf/s);
  await ok('scp node-1.conf node-1:/etc/k8s; ssh node-1 systemctl restart kubelet; sleep 10');

  await ok(`kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"node-1"}}'; sleep 3`);
  expect(await ok('kubectl describe pod web')).toContain('failed to find plugin "bridge"');
  expect(await why()).toContain('has not been installed');
  await ok(
    'scp cni/* node-1:/opt/cni/bin; kubectl wait --for=condition=Ready pod/web --timeout=1m',
  );

  expect(await fails('ssh node-0 curl -sS -m 2 10.8.1.2')).toContain('timed out');
  expect(await ok('orrery why last')).toContain('ip route add 10.8.1.0/24 via 10.0.0.22');
  await ok('ssh node-0 "ip route add 10.8.1.0/24 via 10.0.0.22; curl -sS 10.8.1.2"');

  expect(await fails('kubectl logs web')).toContain(
    'Forbidden (user=api, verb=get, resource=nodes',
  );
  expect(await why()).toContain('No ClusterRoleBinding has given');
  await ok(
    'kubectl create clusterrolebinding api --clusterrole=system:kubelet-api-admin --user=api; sleep 31',
  );
  await ok('kubectl port-forward web 8080:80; curl -sSI localhost:8080');
  expect(await ok('kubectl logs web')).toMatch(/^127.0.0.1 .*HEAD/m);
  expect(await ok('orrery why')).toMatch(/^No problem found\. .*\n$/);
}, 120_000);

test('a bare machine has only Debian, and says where the others are', async () => {
  const files = { 'https://github.com/a/lab/raw/HEAD/units/a%20b.txt': 'text' };
  const { ok, fails } = await openScenario(`${SCENARIO}  urls: ${JSON.stringify(files)}`);
  expect(await fails('kubectl version')).toContain('command not found');
  expect(await fails('ssh node-0')).toContain('node-0 is 10.0.0.21');
  expect(await ok('ssh jumpbox')).toMatch(/10.0.0.11 +server/);

  expect(await ok('git clone -q --depth 1 git@github.com:A/lab.git; cat lab/units/*')).toMatch(
    /^text/,
  );
  expect(await fails('git clone https://github.com/a/lab')).toContain("'lab' already exists");
  expect(await fails('git clone https://github.com/b/lab')).toContain('only its own repository');
  expect(await ok('ls -og lab')).toMatch(/^drwxr-xr-x 2 4096 /m);

  expect(await fails('ssh-copy-id 10.0.0.11')).toContain('No identities found');
  await ok('ssh-keygen -t ed25519; ssh-copy-id 10.0.0.11; ssh-copy-id 10.0.0.11');
  await ok('ssh 10.0.0.11 cat .ssh/authorized_keys | cmp - .ssh/id_ed25519.pub');
  expect(await fails('scp lab/units/* 10.0.0.11:none/')).toContain('dest open "none/"');
  expect(await fails('scp none 10.0.0.11:')).toContain('stat local "none"');
  expect(await fails('ssh 10.0.0.11 scp lab 10.0.0.21:')).toContain('exit leads back to jumpbox');

  const addSetting = (host: string, line: string) =>
    ok(`ssh ${host} 'apt-get install -y containerd
    mkdir -p ${DROP_INS}; printf "[Service]\\n${line}" > ${DROP_INS}/a.conf
    systemctl daemon-reload; systemctl restart containerd'; sleep 1`);
  expect(await addSetting('10.0.0.21', 'Nice=1')).toContain('Nice=1');
  expect(await addSetting('10.0.0.22', 'Nice=1')).not.toContain('Nice=1');

  await ok('apt-get install -y socat containerd; systemctl restart sshd');
  expect(await ok('systemctl is-active containerd')).toBe('active\n');
});

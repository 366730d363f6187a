import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openCluster, openEmptyMachines, openScenario, TLS } from './cluster';

const openTwoNodes = (version = '1.37.0') =>
  openScenario(readFileSync('public/examples/two-nodes.yaml', 'utf8').replace('1.37.0', version));

const writeBridge = (subnet: string, masquerades: boolean) =>
  `echo '{"type":"bridge","ipMasq":${masquerades},"ipam":{"subnet":"${subnet}"}}' > /etc/cni/net.d/kube.conf`;
const runOn = (node: string, name: string) =>
  `kubectl run ${name} --image=nginx --overrides='{"spec":{"nodeName":"${node}"}}'`;

test('a pod on another node answers only over routes, or over the modeled network', async () => {
  const { run, ok, fails } = await openEmptyMachines();
  await ok('kubeadm init; export KUBECONFIG=/etc/kubernetes/admin.conf');
  await ok(`ssh node01 $(kubeadm token create --print-join-command)`);
  await ok(writeBridge('10.1.1.0/24', false));
  await ok(`${writeBridge('10.1.2.0/24', false).replace('/etc/cni/net.d/', '')}
    scp kube.conf node01:/etc/cni/net.d/; sleep 15`);
  await ok(`${runOn('controlplane', 'near')}; ${runOn('node01', 'far')}; sleep 20`);
  const getAddress = (name: string) => ok(`kubectl get pod ${name} -o jsonpath={.status.podIP}`);
  await ok('kubectl expose pod far --port 80; sleep 2');
  const service = await ok('kubectl get service far -o jsonpath={.spec.clusterIP}');
  const get = `curl -sS -m 2 ${await getAddress('far')}`;
  await ok(`curl -m 2 ${await getAddress('near')}`);
  expect(await fails(get)).toContain('timed out');
  await fails(`curl -m 2 ${service}`);

  await ok('ip route add 10.1.2.0/24 via 10.0.0.99');
  await fails(get);
  expect(await fails('ip route add 10.1.2.0/24 via 10.0.0.21')).toContain('File exists');
  expect(await ok('ip route replace 10.1.2.0/24 via 10.0.0.21; ip route')).toContain(
    '10.1.2.0/24 via 10.0.0.21 dev eth0',
  );
  await ok(`${get} && curl -m 2 ${service}`);
  // The answer to a pod needs a route of its own, unless the pod's address is masqueraded.
  await fails(`kubectl exec near -- ${get}`);
  await ok(`${writeBridge('10.1.1.0/24', true)}; kubectl exec near -- ${get}`);
  await ok(writeBridge('10.1.1.0/24', false));
  await ok(`ssh node01 ip route add 10.1.1.0/24 via 10.0.0.11; kubectl exec near -- ${get}`);

  await ok('ip route del 10.1.2.0/24; ssh node01 reboot; true');
  await run.advance(30);
  expect(await ok('ssh node01 ip route')).not.toContain('10.1.1.0');
  await ok('kubectl apply -f /opt/pod-network.yaml; kubectl delete pod far; sleep 20');
  await ok(`${runOn('node01', 'far')}; sleep 10`);
  await ok(`curl -m 2 ${await getAddress('far')}`);
});

test('ip refuses a wrong route as the real one does, and an address may be short', async () => {
  const { fails } = await openEmptyMachines();
  expect(await fails('ip route add 10.1.2.1/24 via 10.0.0.21')).toContain('Invalid prefix');
  expect(await fails('ip route add 10.1.N.0/24 via 10.0.0.21')).toContain('valid prefix');
  expect(await fails('ip route add 10.1.2.0/24 via 172.16.0.1')).toContain('invalid gateway');
  expect(await fails('ip route del 10.1.2.0/24')).toContain('No such process');
  expect(await fails('ping -c3 1.1')).toContain('ping is not simulated');
  expect(await fails('ping 1.1.65536')).not.toContain('ping is not simulated');
  expect(await fails('nc -zv 127.1 9')).toContain('(127.0.0.1) port 9');
});

test('containerd is installed and configured as guides say, and runs from a shell', async () => {
  const { ok, fails } = await openEmptyMachines();
  expect(
    await ok(`curl -fsSL https://download.docker.com/linux/debian/gpg | gpg --dearmor -o /usr/share/keyrings/d.gpg &&
    echo "deb [arch=$(dpkg --print-architecture)] https://download.docker.com/linux/debian $(lsb_release -cs) stable" > /etc/apt/sources.list.d/d.list &&
    apt-get update && apt-get install -y containerd.io && mkdir -p /etc/containerd &&
    containerd config default | sed '/SystemdCgroup/s/false/true/' > /etc/containerd/config.toml &&
    systemctl restart containerd && sleep 1`),
  ).not.toContain('Orrery');
  expect(
    await ok(
      'containerd config default > /etc/containerd/config.toml; systemctl restart containerd; sleep 1',
    ),
  ).toContain('the effect is not simulated');
  expect(await ok('timeout 1 containerd; true')).toContain('waiting for response from boltdb');
  await fails('systemctl stop containerd; crictl ps');
  expect(await ok('containerd &')).toContain('successfully booted');
  await ok('crictl ps');
  await fails('pkill containerd; sleep 1; crictl ps');
});

test('crictl reads /etc/crictl.yaml, and a debugging pod has the files of its node', async () => {
  const { ok, fails } = await openCluster();
  expect(await fails('sed -i s/containerd.sock/other.sock/ /etc/crictl.yaml; crictl ps')).toContain(
    'other.sock',
  );
  await ok('crictl -r unix:///run/containerd/containerd.sock ps');
  const debug = 'kubectl debug node/node-a --image=busybox --profile=general';
  expect(await ok(`${debug} --attach -- cat /host/etc/hostname /host/etc/passwd`)).toMatch(
    /^Creating debugging pod node-debugger-node-a-\w{5} with container debugger on node node-a.\nnode-a\nroot:x:0:0/,
  );
  await ok(`echo 'echo kept > /host/opt/note' | ${debug} -qi`);
  expect(await ok('ssh node-a cat /opt/note')).toBe('kept\n');
  expect(await ok(`${debug} --profile=baseline --attach -- ls /host`)).toContain('No such file');
  const etcdctl = `etcdctl ${TLS.replaceAll('=/', '=/host/')}`;
  await ok(
    `kubectl debug node/cp-1 --attach --image=registry.k8s.io/etcd:3.6.5-0 -- ${etcdctl} snapshot save /host/tmp/s.db`,
  );
  await ok('etcdutl snapshot status /tmp/s.db && kubectl get nodes');
  expect(await fails('kubectl debug node/none --image=busybox')).toContain('NotFound');
  expect(await fails('kubectl -n kube-system debug etcd-cp-1 --image=busybox')).toContain(
    'does not model',
  );
});

test('two-nodes is ready for an upgrade, and downloads yield the installed programs', async () => {
  const { ok, fails } = await openTwoNodes('1.34.1');
  await ok('apt install -y kubeadm=1.34.2-1.1 && ssh node01 kubectl get nodes');
  const name = 'etcd-v3.5.3-linux-amd64';
  expect(
    await ok(`wget https://github.com/etcd-io/etcd/releases/download/v3.5.3/${name}.tar.gz`),
  ).toContain('the installed release stands in');
  await ok(`tar xzf ${name}.tar.gz && ./${name}/etcd --version && mv ${name}/etcdctl /usr/bin/`);
  await ok(`etcdctl ${TLS} snapshot save s.db && ${name}/etcdutl snapshot status s.db`);
  await ok(
    'curl -LO "https://dl.k8s.io/release/$(curl -Ls https://dl.k8s.io/release/stable.txt)/bin/linux/amd64/kubectl"',
  );
  expect(await fails('./kubectl get nodes')).toContain('Permission denied');
  await ok('chmod +x kubectl; mv kubectl kc; ./kc get nodes');
  expect(await fails('wget https://github.com/a/b/pod.yaml')).toContain('not simulated');
});

test("metrics-server rejects an API server without the front proxy's certificate", async () => {
  const { ok, fails } = await openTwoNodes();
  const url =
    'https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml';
  const patch =
    '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]';
  const getMessage = () =>
    ok('sleep 80; kubectl get apiservice v1beta1.metrics.k8s.io -o jsonpath={..message}');
  await ok(
    `kubectl apply -f ${url}; kubectl -n kube-system patch deployment metrics-server --type json -p '${patch}'`,
  );
  await ok(
    'cd /etc/kubernetes; sed -i /--proxy-client-/s/front-proxy-client/apiserver-kubelet-client/ manifests/kube-apiserver.yaml',
  );
  expect(await getMessage()).toMatch(/bad status from \S+ 401$/);
  await ok('sed -i /--proxy-client-/d manifests/kube-apiserver.yaml');
  expect(await getMessage()).toMatch(/bad status from \S+ 403$/);
  await fails('kubectl top nodes');
});

test('the modeled metrics-server serves metrics only while its pod runs and trusts the kubelets', async () => {
  const { ok, fails } = await openTwoNodes();
  const url =
    'https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml';
  await fails('kubectl top nodes');
  expect(await ok(`kubectl apply -f ${url}; sleep 40`)).toContain('a modeled metrics-server');
  await fails('kubectl top nodes');
  const path = '/spec/template/spec/containers/0/args/-';
  const patch = JSON.stringify([{ op: 'add', path, value: '--kubelet-insecure-tls' }]);
  await ok(
    `kubectl -n kube-system patch deploy metrics-server --type json -p '${patch}'; sleep 40`,
  );
  expect(await ok('kubectl top nodes')).toMatch(/node01 +\d+m/);
  await ok('kubectl -n kube-system scale deployment metrics-server --replicas 0; sleep 10');
  await fails('kubectl top nodes');
  await ok(`kubectl delete -f ${url}`);
  expect(await fails('kubectl top nodes')).toContain('Metrics API not available');
});

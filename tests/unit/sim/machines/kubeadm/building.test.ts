/**
 * Follows the two pages of kubernetes.io on creating a cluster, on empty machines. `follow` runs a
 * command of the page with its placeholders filled in, and `ok` does what the page says in prose.
 */

import { expect, test } from 'vitest';
import { openEmptyMachines, PKI } from './cluster';

async function openPage(nodes: number) {
  const cluster = await openEmptyMachines({ nodes });
  const commands = new Set<string>();
  const failed: Record<string, string> = {};
  /** Returns the output of the last line. A line that is repeated for each machine counts once. */
  async function follow(...lines: string[]) {
    let last = '';
    for (const line of lines) {
      const { output, exitCode } = await cluster.type(line);
      commands.add(line);
      if (exitCode !== 0) failed[line] = output;
      last = output;
    }
    return last;
  }
  return { ...cluster, follow, getResult: () => ({ commands: commands.size, failed }) };
}

const listJoinCommands = (output: string) =>
  output.replace(/\\\n\t/g, '').match(/kubeadm join .*/g) ?? [];

test('Creating a cluster with kubeadm', async () => {
  const { run, ok, follow, getResult } = await openPage(1);
  expect(await follow('ip route show')).toContain('default via');
  const [join = ''] = listJoinCommands(await follow('kubeadm init'));
  await follow(
    'mkdir -p $HOME/.kube',
    'sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config',
    'sudo chown $(id -u):$(id -g) $HOME/.kube/config',
    'export KUBECONFIG=/etc/kubernetes/admin.conf',
  );
  await run.advance(20);
  expect(await ok('kubectl get nodes')).toContain('NotReady');
  await follow('kubectl apply -f /opt/pod-network.yaml');
  await run.advance(25);
  expect(await follow('kubectl get pods --all-namespaces')).toMatch(/coredns\S+ +1\/1 +Running/);
  await follow(
    'kubectl taint nodes --all node-role.kubernetes.io/control-plane-',
    'kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-',
    'kubeadm token list',
    'kubeadm token create',
  );
  const hash = await follow(
    `openssl x509 -pubkey -in ${PKI}/ca.crt | openssl rsa -pubin -outform der 2>/dev/null | openssl dgst -sha256 -hex | sed 's/^.* //'`,
  );
  expect(join).toContain(`sha256:${hash.trim()}`);
  await ok('ssh node01');
  await follow('sudo su -', join);
  await run.advance(20);
  await follow('scp root@controlplane:/etc/kubernetes/admin.conf .');
  expect(await follow('kubectl --kubeconfig ./admin.conf get nodes')).toMatch(/node01 +Ready/);
  await follow('kubectl --kubeconfig ./admin.conf proxy &');
  expect(await ok('sleep 1; curl -s http://localhost:8001/api/v1')).toContain('APIResourceList');
  await ok('ssh controlplane');
  await follow(
    'kubectl get nodes',
    'kubectl -n kube-system rollout restart deployment coredns',
    'kubeadm kubeconfig user --client-name jane',
    'kubectl drain node01 --delete-emptydir-data --force --ignore-daemonsets',
  );
  await ok('ssh node01');
  await follow(
    'kubeadm reset',
    'iptables -F && iptables -t nat -F && iptables -t mangle -F && iptables -X',
    'ipvsadm -C',
  );
  expect(await ok('iptables-save')).not.toContain('kube-dns');
  await ok('exit');
  await follow(
    'kubectl delete node node01',
    'kubeadm reset',
    'kubectl config delete-cluster kubernetes',
  );
  expect(run.getValue('reallyRunning.total')).toBe(0);
  expect(getResult()).toEqual({ commands: 27, failed: {} });
});

test('Creating Highly Available Clusters with kubeadm: stacked', async () => {
  const { run, ok, type, follow, getResult } = await openPage(3);
  // The page expects this refusal.
  const probe = 'nc -zv -w 2 10.0.0.10 6443';
  expect((await type(probe)).output).toContain('Connection refused');
  const [join = '', worker = ''] = listJoinCommands(
    await follow('sudo kubeadm init --control-plane-endpoint "10.0.0.10:6443" --upload-certs'),
  );
  await ok('export KUBECONFIG=/etc/kubernetes/admin.conf; kubectl apply -f /opt/pod-network.yaml');
  await follow(probe, 'kubeadm certs certificate-key');
  // The page's reader ends the watch with Ctrl+C.
  const watch = 'timeout 20 kubectl get pod -n kube-system -w; test $? = 124';
  expect(await follow(watch)).toContain('Running');
  await ok('ssh controlplane2');
  await follow(`sudo ${join}`);
  await ok('exit');
  await follow('sudo kubeadm init phase upload-certs --upload-certs');
  await ok('ssh node01');
  await follow(`sudo ${worker}`);
  await ok('exit');

  // Manual certificate distribution, as root and so through /root.
  const agent = ['eval $(ssh-agent)', 'ssh-add ~/.ssh/path_to_private_key'];
  await follow(...agent, 'ssh -A 10.0.0.13', 'sudo -E -s');
  await ok('ssh controlplane');
  const files = [
    'ca.crt',
    'ca.key',
    'sa.key',
    'sa.pub',
    'front-proxy-ca.crt',
    'front-proxy-ca.key',
  ];
  const etcdFiles = ['ca.crt', 'ca.key'];
  await follow(
    ...files.map((file) => `scp ${PKI}/${file} "root"@10.0.0.13:`),
    ...etcdFiles.map((file) => `scp ${PKI}/etcd/${file} "root"@10.0.0.13:etcd-${file}`),
  );
  await ok('exit');
  await follow(
    `mkdir -p ${PKI}/etcd`,
    ...files.map((file) => `mv /root/${file} ${PKI}/`),
    ...etcdFiles.map((file) => `mv /root/etcd-${file} ${PKI}/etcd/${file}`),
  );
  await ok(`${worker} --control-plane`);
  await run.advance(20);
  const nodes = await ok('kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes');
  expect(nodes.match(/ Ready +control-plane/g)).toHaveLength(3);
  expect(run.getValue('etcd')).toMatchObject({ voters: 3, leaderCount: 1 });
  const failed = Object.fromEntries(
    agent.map((line) => [line, expect.stringContaining('not simulate')]),
  );
  expect(getResult()).toEqual({ commands: 28, failed });
});

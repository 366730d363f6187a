import { expect, test } from 'vitest';
import { bootCluster, MANIFESTS } from './machineCluster';

const PKI = '/etc/kubernetes/pki';

test('the logs tell of a member that was restored alone, and of a lost quorum', async () => {
  const { act, edit, type } = await bootCluster('{ controlPlane: 3, nodes: 0 }');
  const readLog = (name: string) => type(`ssh cp-2 'cat /var/log/pods/*/${name}/0.log'`);
  expect(await readLog('etcd')).not.toContain('warn');
  await type(
    `ssh cp-1 etcdctl --cacert ${PKI}/etcd/ca.crt --cert ${PKI}/etcd/server.crt --key ${PKI}/etcd/server.key snapshot save /opt/s.db`,
  );
  expect(await type('ssh cp-1 etcdutl snapshot restore /opt/s.db --data-dir /opt/new')).toContain(
    'without cp-2 and cp-3',
  );
  await edit(
    'cp-1',
    `${MANIFESTS}/etcd.yaml`,
    { replace: 'path: /var/lib/etcd', with: 'path: /opt/new' },
    12,
  );
  expect(await readLog('etcd')).toContain('cluster ID mismatch');
  await act({ do: 'crash', target: 'cp-3' }, 15);
  expect(await readLog('etcd')).toMatch(
    /starting a new election.*unhealthy status.*10\.0\.0\.13:2380/s,
  );
  expect(await readLog('kube-apiserver')).toMatch(/etcd-client.*deadline exceeded/);
});

test('a static pod that is larger than its node is rejected until it is repaired', async () => {
  const { edit, type, getComponent } = await bootCluster();
  const path = `${MANIFESTS}/kube-scheduler.yaml`;
  await edit('cp-1', path, { replace: 'cpu: 100m', with: 'cpu: 400' });
  expect(getComponent('kube-scheduler')).toMatchObject({ isRunning: false, phase: 'OutOfcpu' });
  expect(await type('ssh cp-1 journalctl -u kubelet')).toMatch(/Failed to admit pod.*cpu/);
  await edit('cp-1', path, { replace: 'cpu: 400', with: 'cpu: 100m' });
  expect(await type('kubectl get pod -n kube-system kube-scheduler-cp-1')).toContain('Running');
});

test('a node has log files and certificates, and kubeadm replaces a lost one', async () => {
  const { type } = await bootCluster();
  for (const [line, output] of [
    ["ssh cp-1 'head -1 /var/log/containers/etcd-*'", /Z stderr F \{.*starting an etcd server/],
    ["ssh cp-1 'rm /var/log/containers/etcd-*'", /Read-only/],
    ['kubectl exec -n kube-system etcd-cp-1 -- etcd --version', /^etcd Version: 3\.\d\.\d+\n/],
    ['ssh node-a openssl x509 -noout -issuer -in /var/lib/kubelet/pki/kubelet.crt', /node-a-ca@/],
    ['ssh cp-1 kubeadm init phase certs apiserver', /Using existing/],
    [`ssh cp-1 'rm ${PKI}/apiserver.*; kubeadm init phase certs apiserver'`, /Generating/],
    ['ssh cp-1 killall kube-apiserver; sleep 5; kubectl get nodes', /Ready/],
  ] as const)
    expect(await type(line)).toMatch(output);
});

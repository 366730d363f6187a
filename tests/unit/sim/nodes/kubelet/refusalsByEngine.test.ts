/** What a kubeadm cluster refuses today, and what it does for work of engine 20. */

import { expect, test } from 'vitest';
import { openScenario } from '../../machines/kubeadm/cluster';

const LOCAL_VOLUME = `apiVersion: v1
kind: PersistentVolume
metadata: { name: disk }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  local: { path: /mnt/disk }
  nodeAffinity:
    required:
      nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/os, operator: Exists }] }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: disk }
spec: { accessModes: [ReadWriteOnce], storageClassName: "", resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: Pod
metadata: { name: db }
spec:
  containers: [{ name: db, image: nginx, volumeMounts: [{ name: v, mountPath: /v }] }]
  volumes: [{ name: v, persistentVolumeClaim: { claimName: disk } }]`;

const sysctls = [{ name: 'net.ipv4.tcp_notsent_lowat', value: '1' }];
const RUN_TUNED = `kubectl run tuned --image=nginx --overrides='${JSON.stringify({ spec: { securityContext: { sysctls } } })}'`;
const ALLOW_SYSCTLS =
  "echo 'allowedUnsafeSysctls: [net.*]' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet; sleep 2; journalctl -u kubelet";

/** The saved command makes the cluster keep the engine's behavior. */
async function openWork(engine: number) {
  const terminal = await openScenario(`apiVersion: orrery/v1
kind: Scenario
engine: ${engine}
metadata: { name: a, title: A }
kubeVersion: 1.37.0
cluster: { controlPlane: 1, nodes: 1 }
timeline:
  - { at: 7s, do: kubectl, command: kubectl label ns default pod-security.kubernetes.io/enforce=baseline }`);
  await terminal.ok(`echo '${LOCAL_VOLUME}' | kubectl apply -f -; sleep 25`);
  return terminal;
}

test('a local volume waits for its path, and the settings for sysctls apply', async () => {
  const { ok } = await openWork(21);
  expect(await ok('kubectl describe pod db')).toContain(
    'MountVolume.NewMounter initialization failed for volume "disk" : path "/mnt/disk" does not exist',
  );
  await ok(
    'ssh node-a mkdir -p /mnt/disk; kubectl wait --for=condition=Ready pod/db --timeout=60s',
  );
  await ok(RUN_TUNED);
  expect(await ok(ALLOW_SYSCTLS)).not.toContain('allowedUnsafeSysctls');
});

test('work of engine 20 keeps its running pod, its rejection and its notice', async () => {
  const { ok, fails } = await openWork(20);
  expect(await ok('kubectl get pod db')).toContain('Running');
  expect(await fails(RUN_TUNED)).toContain('forbidden sysctls');
  expect(await ok(ALLOW_SYSCTLS)).toContain('runs with allowedUnsafeSysctls');
});

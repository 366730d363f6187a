import { expect, test } from 'vitest';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';

const etcd = { members: 1, heartbeat: '500ms', election: '2500ms' };
const CLAIM = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
};
const POD_SPEC = {
  containers: [
    { name: 'web', image: 'nginx:1.27', volumeMounts: [{ name: 'd', mountPath: '/d' }] },
  ],
  volumes: [{ name: 'd', persistentVolumeClaim: { claimName: 'data' } }],
};

function createConsole(driver: string) {
  const storage = { driver, volumeBindingMode: 'Immediate' };
  const cloud = driver === 'local' ? {} : { cloud: {} };
  const cluster = new KubeCluster({
    cluster: { nodes: [{ name: 'a', zone: 'z' }], etcd, storage, ...cloud },
    ...(driver === 'in-tree' && { kubeVersion: '1.22.9' }),
    objects: [CLAIM],
    ready: 20,
  });
  const run = (line: string) => runConsoleCommand(cluster, `kubectl ${line}`);
  return {
    cluster,
    run,
    allow: () => run(`patch sc standard -p '{"allowVolumeExpansion":true}'`),
    request: (size: string) =>
      run(`patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"${size}"}}}}'`),
    startPod: () =>
      run(`run web --image nginx:1.27 --overrides '${JSON.stringify({ spec: POD_SPEC })}'`),
    getStatus: () =>
      run(
        `get pvc data -o jsonpath='{.status.capacity.storage} {.status.conditions[*].type}'`,
      ).stdout.trim(),
  };
}

test('a local volume grows at once, but only if its class allows it, and never shrinks', () => {
  const { cluster, run, allow, request, getStatus } = createConsole('local');
  expect(request('5Gi').stderr).toContain(
    'the storageclass that provisions the pvc must support resize',
  );
  expect(allow().stderr).toBe('');
  request('5Gi');
  cluster.runFor(2);
  expect(getStatus()).toBe('5Gi');
  expect(run('get pv').stdout).toContain('5Gi');
  expect(run('describe pvc data').stdout).toMatch(/ExternalExpanding[\s\S]*VolumeResizeSuccessful/);
  expect(request('2Gi').stderr).toContain('field can not be less than status.capacity');
});

test.each(['csi', 'in-tree'])(
  'with %s, the file system of an unused disk grows when a pod mounts it',
  (driver) => {
    const { cluster, run, allow, request, startPod, getStatus } = createConsole(driver);
    allow();
    request('2500Mi');
    cluster.runFor(10);
    expect(run('get pv').stdout).toContain('3Gi');
    expect(getStatus()).toBe('1Gi FileSystemResizePending');
    startPod();
    cluster.runFor(25);
    expect(getStatus()).toBe('3Gi');
  },
);

test('a mounted disk grows at the next periodic sync of its pod', () => {
  const { cluster, run, allow, request, startPod, getStatus } = createConsole('csi');
  allow();
  startPod();
  cluster.runFor(22);
  request('5Gi');
  cluster.runFor(10);
  expect(getStatus()).toBe('1Gi FileSystemResizePending');
  cluster.runFor(10);
  expect(getStatus()).toBe('5Gi');
  expect(run('describe pod web').stdout).toContain('FileSystemResizeSuccessful');
});

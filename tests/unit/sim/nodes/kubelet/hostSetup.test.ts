import { expect, test } from 'vitest';
import { checkHostPath } from '../../../../../src/sim/nodes/kubelet/hostFiles';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';

const etcd = { members: 1, heartbeat: '500ms', election: '2500ms' };

function createConsole(settings: object) {
  const cluster = new KubeCluster({ cluster: { etcd, ...settings }, ready: 10 });
  const run = (line: string) => runConsoleCommand(cluster, `kubectl ${line}`).stdout;
  const apply = (object: object) =>
    runConsoleCommand(cluster, 'kubectl apply -f a.json', { 'a.json': JSON.stringify(object) });
  return { cluster, run, apply };
}

function createMountingSpec(path: string, type: string) {
  const volumeMounts = [{ name: 'd', mountPath: '/d' }];
  return {
    containers: [{ name: 'web', image: 'nginx:1.27', volumeMounts }],
    volumes: [{ name: 'd', hostPath: { path, type } }],
  };
}

test.each([
  ['/var/log/', 'Directory', undefined],
  ['/', 'Directory', undefined],
  ['/var/run/containerd/containerd.sock', 'Socket', undefined],
  ['/data/a.txt', 'File', undefined],
  ['/data', 'Directory', undefined],
  ['/nowhere', '', undefined],
  ['/var/lo', 'Directory', 'hostPath type check failed: /var/lo is not a directory'],
  ['/tmp', 'FileOrCreate', 'hostPath type check failed: /tmp is not a file'],
  [
    '/run/docker.sock',
    'Socket',
    'hostPath type check failed: /run/docker.sock is not a socket file',
  ],
  ['/dev/null', 'BlockDevice', 'hostPath type check failed: /dev/null is not a block device'],
  ['/srv/a/b', 'FileOrCreate', 'open /srv/a/b: no such file or directory'],
  ['/etc/hosts/a', 'DirectoryOrCreate', 'mkdir /etc/hosts: not a directory'],
])('the hostPath %s of type "%s" gives %s', (path, type, error) => {
  expect(checkHostPath({ path, type }, ['/data/a.txt']).error).toBe(error);
});

test('a pod waits for a missing directory until another pod creates it', () => {
  const { cluster, run, apply } = createConsole({ nodes: 1 });
  const create = (name: string, type: string) =>
    apply({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: createMountingSpec('/srv/a', type),
    });
  expect(create('reader', 'Directory').stderr).toContain('cluster.nodes[].paths');
  cluster.runFor(5);
  expect(run('get pod reader')).toContain('ContainerCreating');
  expect(run('describe pod reader')).toContain(
    'MountVolume.SetUp failed for volume "d" : hostPath type check failed: /srv/a is not a directory',
  );
  expect(create('writer', 'DirectoryOrCreate').stderr).toBe('');
  cluster.runFor(15);
  expect(run('get pod reader')).toContain('Running');
});

test('without a network plugin, a node is NotReady until an agent has run on it', () => {
  const { cluster, run, apply } = createConsole({ nodes: 2, networkPlugin: 'missing' });
  const getStatuses = () => run('get nodes').match(/\w*Ready/g);
  expect(run('describe node node-a')).toContain('cni plugin not initialized');
  run('run web --image nginx:1.27');
  const labels = { app: 'agent' };
  const applyAgent = (hostNetwork: boolean) => {
    const spec = {
      ...createMountingSpec('/etc/cni/net.d', ''),
      hostNetwork,
      nodeSelector: { 'kubernetes.io/hostname': 'node-a' },
      tolerations: [{ operator: 'Exists' }],
    };
    apply({
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: 'agent' },
      spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
    });
    cluster.runFor(25);
  };
  applyAgent(false);
  expect(getStatuses()).toEqual(['NotReady', 'NotReady']);
  expect(run('get pod web')).toContain('Pending');
  applyAgent(true);
  expect(getStatuses()).toEqual(['Ready', 'NotReady']);
  run('delete daemonset agent');
  cluster.runFor(15);
  expect(getStatuses()).toEqual(['Ready', 'NotReady']);
  expect(run('get pod web')).toContain('Running');
});

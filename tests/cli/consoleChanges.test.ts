import { expect, test } from 'vitest';
import type { Deployment, Pod } from '../../src/kube/types';
import { typeLine } from '../support/console';
import { KubeCluster, web } from '../support/kubeCluster';

/** What the recordings do not show of the commands that change objects. The words are those of a real kubectl 1.34 against the model. */

function running() {
  const cluster = new KubeCluster({
    cluster: { nodes: 1, metrics: true },
    objects: [web(2)],
    ready: 50,
  });
  return { cluster, kubectl: (words: string) => typeLine(cluster, `kubectl ${words}`) };
}

test.each(['client', 'server'])('--dry-run=%s changes nothing', (how) => {
  const { cluster, kubectl } = running();
  kubectl('set image deploy/web web=nginx:2');
  kubectl('rollout status deploy/web');
  cluster.for(10);
  const specs = () =>
    ['deployments', 'minions', 'pods'].flatMap((place) =>
      cluster
        .stored<Pod>(`/registry/${place}/`)
        .map(({ metadata: { labels, deletionTimestamp }, spec }) => [
          labels,
          deletionTimestamp,
          spec,
        ]),
    );
  const before = specs();
  for (const words of [
    'label pods --all a=b',
    'taint nodes --all a=b:NoExecute',
    'drain node-a',
    'drain node-a --disable-eviction',
    'scale deploy/web --replicas=0',
    'scale deploy/web --replicas=0 --current-replicas=2',
    'set env deploy/web A=1',
    'rollout undo deploy/web',
  ]) {
    const { stdout, stderr, exit } = kubectl(`${words} --dry-run=${how}`);
    expect([words, stderr, exit]).toEqual([words, '', 0]);
    expect(stdout).toMatch(/dry run\)\n$/);
  }
  expect(specs()).toEqual(before);
});

test('set env adds, replaces and takes away, and keeps the order', () => {
  const { cluster, kubectl } = running();
  kubectl('set env deploy/web B=1 A=2 C=3');
  kubectl('set env deploy/web B=4 A-');
  expect(kubectl('set env deploy/web --list').stdout).toBe(
    '# Deployment web, container web\nB=4\nC=3\n',
  );
  expect(kubectl('set env deploy/web B=5 --overwrite=false').stderr).toBe(
    "error: deployments/web 'B' already has a value (4), and --overwrite is false\n",
  );
  expect(cluster.stored<Deployment>('/registry/deployments/')[0]?.metadata.generation).toBe(3);
});

test('drain leaves the pods that its selector does not choose, and can go round a budget', () => {
  const { kubectl } = running();
  kubectl('create pdb web --selector=app=web --min-available=2');
  expect(kubectl('drain node-a --pod-selector=app=other').stdout).toBe(
    'node/node-a cordoned\nnode/node-a drained\n',
  );
  expect(kubectl('drain node-a --disable-eviction').stdout).toMatch(
    /^node\/node-a already cordoned\n(pod\/web-\S+ deleted\n){2}node\/node-a drained\n$/,
  );
});

test('top reads the metrics server', () => {
  const { kubectl } = running();
  expect(kubectl('top pods').stdout).toMatch(
    /^NAME +CPU\(cores\) +MEMORY\(bytes\) +\n(web-\S+ +\d+m +\d+Mi +\n){2}$/,
  );
  expect(kubectl('top nodes --no-headers').stdout).toMatch(/^node-a +\d+m +\d+% +\d+Mi +\d+% +\n$/);
});

test.each([
  'logs deploy/web',
  'exec -it deploy/web -- sh',
  'attach deploy/web',
  'port-forward deploy/web 80',
])('%s says that it is not modelled', (words) => {
  expect(running().kubectl(words)).toEqual({
    stdout: '',
    stderr: expect.stringMatching(/^error: Orrery does not model /),
    exit: 1,
  });
});

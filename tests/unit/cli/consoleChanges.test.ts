/**
 * Covers behavior of mutating commands that the recordings do not show. The expected output is that
 * of a real kubectl 1.34 against the model.
 */

import { expect, test } from 'vitest';
import type { Deployment, Pod } from '../../../src/sim/kube/api/types';
import { runConsoleCommand } from '../../support/console';
import { KubeCluster, webDeployment } from '../../support/kubeCluster';

function startCluster() {
  const cluster = new KubeCluster({
    cluster: { nodes: 1, metrics: true },
    objects: [webDeployment(2)],
    ready: 35,
  });
  return { cluster, kubectl: (words: string) => runConsoleCommand(cluster, `kubectl ${words}`) };
}

test('neither a client nor a server dry run changes anything', () => {
  const { cluster, kubectl } = startCluster();
  kubectl('set image deploy/web web=nginx:2');
  kubectl('rollout status deploy/web');
  cluster.runFor(4);
  const specs = () =>
    ['deployments', 'minions', 'pods'].flatMap((place) =>
      cluster
        .listStored<Pod>(`/registry/${place}/`)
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
  ].flatMap((line) => [`${line} --dry-run=client`, `${line} --dry-run=server`])) {
    // Before 1.37, kubectl waits for the pods that this has not deleted; see releases.test.ts.
    if (words === 'drain node-a --disable-eviction --dry-run=server') continue;
    const { stdout, stderr, exit } = kubectl(words);
    expect([words, stderr, exit]).toEqual([words, '', 0]);
    // The real taint command prints no suffix.
    expect(stdout).toMatch(words.startsWith('taint') ? / tainted\n$/ : /dry run\)\n$/);
  }
  expect(specs()).toEqual(before);
});

test('set env adds, replaces and removes variables, and keeps their order', () => {
  const { cluster, kubectl } = startCluster();
  kubectl('set env deploy/web B=1 A=2 C=3');
  kubectl('set env deploy/web B=4 A-');
  expect(kubectl('set env deploy/web --list').stdout).toBe(
    '# Deployment web, container web\nB=4\nC=3\n',
  );
  expect(kubectl('set env deploy/web B=5 --overwrite=false').stderr).toBe(
    "error: deployments/web 'B' already has a value (4), and --overwrite is false\n",
  );
  expect(cluster.listStored<Deployment>('/registry/deployments/')[0]?.metadata.generation).toBe(3);
});

test('drain skips pods outside its selector, and can bypass a disruption budget', () => {
  const { kubectl } = startCluster();
  kubectl('create pdb web --selector=app=web --min-available=2');
  expect(kubectl('drain node-a --pod-selector=app=other').stdout).toBe(
    'node/node-a cordoned\nnode/node-a drained\n',
  );
  expect(kubectl('drain node-a --disable-eviction').stdout).toMatch(
    /^node\/node-a already cordoned\n(pod\/web-\S+ deleted\n){2}node\/node-a drained\n$/,
  );
});

test('top reads the metrics server', () => {
  const { kubectl } = startCluster();
  expect(kubectl('top pods').stdout).toMatch(
    /^NAME +CPU\(cores\) +MEMORY\(bytes\) +\n(web-\S+ +\d+m +\d+Mi +\n){2}$/,
  );
  expect(kubectl('top nodes --no-headers').stdout).toMatch(/^node-a +\d+m +\d+% +\d+Mi +\d+% +\n$/);
});

test('port-forward picks a pod of a Deployment', () => {
  expect(startCluster().kubectl('port-forward deploy/web 80')).toEqual({
    stdout: 'Forwarding from 127.0.0.1:80 -> 80\nForwarding from [::1]:80 -> 80\n',
    stderr: expect.stringMatching(/^Orrery: this keeps running in the background/),
    exit: 0,
  });
});

import { describe, expect, it } from 'vitest';
import { isActive, isReady } from '../../../src/components/controllers/sim/machinery/pods';
import type { ControllerRevision, DaemonSet, Pod } from '../../../src/kube/types';
import { KubeCluster, web } from '../../support/kubeCluster';

function apply(cluster: KubeCluster, image: string, more: object = {}, pod: object = {}): void {
  const {
    spec: { selector, template },
    ...rest
  } = web(0, image, pod);
  const set = { ...rest, kind: 'DaemonSet', spec: { selector, template, ...more } };
  expect(cluster.type({ do: 'apply', objects: [set] }).failed).toBe(false);
}

const pods = (cluster: KubeCluster) => cluster.stored<Pod>('/registry/pods/');
const status = (cluster: KubeCluster) =>
  cluster.stored<DaemonSet>('/registry/daemonsets/')[0]?.status;
const revisions = (cluster: KubeCluster) =>
  cluster
    .stored<ControllerRevision>('/registry/controllerrevisions/')
    .map(({ revision }) => revision)
    .sort();
/** `a1 b2`: nodes with the versions that are ready on them. */
const serving = (cluster: KubeCluster) =>
  pods(cluster)
    .filter(isActive)
    .filter(isReady)
    .map(({ spec }) => `${spec.nodeName?.at(-1)}${spec.containers[0]?.image?.at(-1)}`)
    .sort()
    .join(' ');

let base: KubeCluster | undefined;
function running(): KubeCluster {
  if (base === undefined) {
    const etcd = { members: 1, heartbeat: '500ms', election: '2500ms' };
    base = new KubeCluster({
      cluster: { nodes: 2, etcd, images: { 'nginx:9': { missing: true } } },
      ready: 15,
    });
    apply(base, 'nginx:1');
    base.for(5);
  }
  return base.fork();
}

const SURGE = { updateStrategy: { rollingUpdate: { maxSurge: '10%', maxUnavailable: 0 } } };

describe('a DaemonSet', () => {
  it.each([
    ['one node after the other', {}, ['a1 b1', 'b1', 'a2 b1', 'a2', 'a2 b2']],
    ['without a gap if it may surge', SURGE, ['a1 b1', 'a1 a2 b1', 'a2 b1', 'a2 b1 b2', 'a2 b2']],
  ])('updates %s', (_, strategy, expected) => {
    const cluster = running();
    const seen = new Set([serving(cluster)]);
    apply(cluster, 'nginx:2', strategy);
    cluster.untilTrue(() => seen.add(serving(cluster)).has('a2 b2'));
    expect([...seen]).toEqual(expected);
  });

  it('counts the pods that it has heard of while it made them, in its first status', () => {
    const cluster = running();
    cluster.ask('DELETE', '/apis/apps/v1/namespaces/default/daemonsets/web');
    apply(cluster, 'nginx:2');
    cluster.untilTrue(() => status(cluster)?.desiredNumberScheduled === 2);
    expect(status(cluster)?.currentNumberScheduled).toBeGreaterThan(0);
  });

  it('loses one node to a broken version, and gives the old one the next number when it returns', () => {
    const cluster = running();
    apply(cluster, 'nginx:9');
    cluster.for(6);
    expect([serving(cluster), revisions(cluster)]).toEqual(['b1', [1, 2]]);
    apply(cluster, 'nginx:1', { revisionHistoryLimit: 0 });
    cluster.for(6);
    expect([serving(cluster), revisions(cluster)]).toEqual(['a1 b1', [3]]);
  });

  it('waits under OnDelete, minds no cordon, and takes everything with it', () => {
    const cluster = running();
    apply(cluster, 'nginx:2', { updateStrategy: { type: 'OnDelete' } });
    cluster.type({ do: 'cordon', node: 'node-b' });
    const onB = pods(cluster).find(({ spec }) => spec.nodeName === 'node-b');
    cluster.ask('DELETE', `/api/v1/namespaces/default/pods/${onB?.metadata.name}`);
    cluster.for(6);
    expect(serving(cluster)).toBe('a1 b2');
    cluster.type({ do: 'taint', node: 'node-a', changes: ['repair:NoSchedule'] });
    cluster.for(1);
    expect(status(cluster)).toMatchObject({ desiredNumberScheduled: 1, numberMisscheduled: 1 });
    cluster.ask('DELETE', '/apis/apps/v1/namespaces/default/daemonsets/web');
    cluster.for(4);
    expect([...pods(cluster), ...revisions(cluster)]).toEqual([]);
  });

  it('waits twice as long each time that a kubelet refuses its pod', () => {
    const cluster = running();
    const containers = [{ name: 'web', image: 'nginx:1', resources: { requests: { cpu: '64' } } }];
    apply(cluster, 'nginx:1', {}, { nodeName: 'node-a', containers });
    cluster.for(14);
    const times = cluster.events
      .filter(({ notes }) => notes.some(({ reason }) => reason === 'daemonsDismissed'))
      .map(({ at }) => at / 1e6);
    const gaps = times.map((at, i) => Math.floor(at - (times[i - 1] ?? 0)));
    expect(gaps.slice(-3)).toEqual([1, 2, 4]);
  });
});

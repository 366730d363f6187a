import { describe, expect, it } from 'vitest';
import { isReady } from '../../../../../src/sim/kube/api/conditions';
import type { ControllerRevision, DaemonSet, Pod } from '../../../../../src/sim/kube/api/types';
import { isPodActive } from '../../../../../src/sim/kube/controller-runtime/pods';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

function apply(cluster: KubeCluster, image: string, more: object = {}, pod: object = {}): void {
  const {
    spec: { selector, template },
    ...rest
  } = webDeployment(0, image, pod);
  const set = { ...rest, kind: 'DaemonSet', spec: { selector, template, ...more } };
  expect(cluster.runCommand({ do: 'apply', objects: [set] }).failed).toBe(false);
}

const pods = (cluster: KubeCluster) => cluster.listStored<Pod>('/registry/pods/');
const status = (cluster: KubeCluster) =>
  cluster.listStored<DaemonSet>('/registry/daemonsets/')[0]?.status;
const revisions = (cluster: KubeCluster) =>
  cluster
    .listStored<ControllerRevision>('/registry/controllerrevisions/')
    .map(({ revision }) => revision)
    .sort();
/** Lists the ready pods as node letter plus version, such as `a1 b2`. */
const describeReadyPods = (cluster: KubeCluster) =>
  pods(cluster)
    .filter(isPodActive)
    .filter(isReady)
    .map(({ spec }) => `${spec.nodeName?.at(-1)}${spec.containers[0]?.image?.at(-1)}`)
    .sort()
    .join(' ');

let base: KubeCluster | undefined;
function createRunningCluster(): KubeCluster {
  if (base === undefined) {
    const etcd = { members: 1, heartbeat: '500ms', election: '2500ms' };
    base = new KubeCluster({
      cluster: { nodes: 2, etcd, images: { 'nginx:9': { missing: true } } },
      ready: 15,
    });
    apply(base, 'nginx:1');
    base.runFor(5);
  }
  return base.fork();
}

const SURGE = { updateStrategy: { rollingUpdate: { maxSurge: '10%', maxUnavailable: 0 } } };

describe('a DaemonSet', () => {
  it.each([
    ['one node after the other', {}, ['a1 b1', 'b1', 'a2 b1', 'a2', 'a2 b2']],
    ['without a gap if it may surge', SURGE, ['a1 b1', 'a1 a2 b1', 'a2 b1', 'a2 b1 b2', 'a2 b2']],
  ])('updates %s', (_, strategy, expected) => {
    const cluster = createRunningCluster();
    const seen = new Set([describeReadyPods(cluster)]);
    apply(cluster, 'nginx:1.22', strategy);
    cluster.runUntilTrue(() => seen.add(describeReadyPods(cluster)).has('a2 b2'));
    expect([...seen]).toEqual(expected);
  });

  it('includes in its first status the pods it observed while creating them', () => {
    const cluster = createRunningCluster();
    cluster.request('DELETE', '/apis/apps/v1/namespaces/default/daemonsets/web');
    apply(cluster, 'nginx:1.22');
    cluster.runUntilTrue(() => status(cluster)?.desiredNumberScheduled === 2);
    expect(status(cluster)?.currentNumberScheduled).toBeGreaterThan(0);
  });

  it('takes down only one node for a broken version, and gives a restored version the next revision number', () => {
    const cluster = createRunningCluster();
    apply(cluster, 'nginx:9');
    cluster.runFor(6);
    expect([describeReadyPods(cluster), revisions(cluster)]).toEqual(['b1', [1, 2]]);
    apply(cluster, 'nginx:1', { revisionHistoryLimit: 0 });
    cluster.runFor(6);
    expect([describeReadyPods(cluster), revisions(cluster)]).toEqual(['a1 b1', [3]]);
  });

  it('waits under OnDelete, ignores a cordon, and deletes its pods and revisions with it', () => {
    const cluster = createRunningCluster();
    apply(cluster, 'nginx:1.22', { updateStrategy: { type: 'OnDelete' } });
    cluster.runCommand({ do: 'cordon', node: 'node-b' });
    const onB = pods(cluster).find(({ spec }) => spec.nodeName === 'node-b');
    cluster.request('DELETE', `/api/v1/namespaces/default/pods/${onB?.metadata.name}`);
    cluster.runFor(6);
    expect(describeReadyPods(cluster)).toBe('a1 b2');
    cluster.runCommand({ do: 'taint', node: 'node-a', changes: ['repair:NoSchedule'] });
    cluster.runFor(1);
    // The taint alone triggers no sync, so the status follows only with the next one.
    expect(status(cluster)).toMatchObject({ desiredNumberScheduled: 2, numberMisscheduled: 0 });
    apply(cluster, 'nginx:1.22', { updateStrategy: { type: 'OnDelete' }, revisionHistoryLimit: 9 });
    cluster.runFor(1);
    expect(status(cluster)).toMatchObject({ desiredNumberScheduled: 1, numberMisscheduled: 1 });
    cluster.request('DELETE', '/apis/apps/v1/namespaces/default/daemonsets/web');
    cluster.runFor(4);
    expect([...pods(cluster), ...revisions(cluster)]).toEqual([]);
  });

  it('doubles its backoff each time a kubelet rejects its pod', () => {
    const cluster = createRunningCluster();
    const containers = [{ name: 'web', image: 'nginx:1', resources: { requests: { cpu: '64' } } }];
    apply(cluster, 'nginx:1', {}, { nodeName: 'node-a', containers });
    cluster.runFor(14);
    const times = cluster.events
      .filter(({ notes }) => notes.some(({ reason }) => reason === 'daemonsDismissed'))
      .map(({ at }) => at / 1e6);
    const gaps = times.map((at, i) => Math.floor(at - (times[i - 1] ?? 0)));
    expect(gaps.slice(-3)).toEqual([1, 2, 4]);
  });
});

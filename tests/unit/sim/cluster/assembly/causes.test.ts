/** Follows one Deployment through the whole control plane, with and without etcd failures. */

import { describe, expect, it } from 'vitest';
import type { SimEvent } from '../../../../../src/sim/base/kernel/types';
import { listMembers } from '../../../../../src/sim/control-plane/etcd/members';
import type { ApiRequest, ApiResponse, ApiWatch } from '../../../../../src/sim/kube/api/api';
import type { Deployment, Pod } from '../../../../../src/sim/kube/api/types';
import { getCausalAncestors, KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const pods = (cluster: KubeCluster) => cluster.listStored<Pod>('/registry/pods/');
const isBound = ({ spec }: Pod) => spec.nodeName !== undefined;
const isReady = ({ status }: Pod) =>
  status.conditions?.some(
    (condition) => condition.type === 'Ready' && condition.status === 'True',
  ) === true;

/** Returns the events that descend from `from` and are causes of `to`. */
function getCausalPath(events: readonly SimEvent[], from: SimEvent, to: SimEvent): SimEvent[] {
  const needed = getCausalAncestors(events, to);
  const led = new Set([from.id]);
  return events.filter(({ id, causes }) => {
    if (needed.has(id) && causes.some((cause) => led.has(cause))) led.add(id);
    return led.has(id);
  });
}

const matchRequest = (method: string, path: string) => (event: SimEvent) => {
  const request = event.body as ApiRequest;
  return request.type === 'ApiRequest' && request.method === method && request.path.includes(path);
};
const matchNote =
  (what: string, data: object = {}) =>
  (event: SimEvent) =>
    event.notes.some(
      (note) =>
        note.reason === what &&
        Object.entries(data).every(([field, value]) => note.data[field] === value),
    );
const matchEtcdWrite = (key: string) => (event: SimEvent) =>
  event.body.type === 'Request' && JSON.stringify(event.body).includes(`"key":"${key}"`);
const matchSync = (controller: string) => (event: SimEvent) =>
  event.body.type === 'SYNC' && getControllerName(event) === controller;

describe('a Deployment', () => {
  it('has a causal chain from the kubectl command to every ready pod', () => {
    const cluster = new KubeCluster({ cluster: { nodes: 2 }, ready: 6 });
    cluster.runAction({ do: 'apply', objects: [webDeployment(8)] });
    cluster.runUntilTrue(() => pods(cluster).filter(isReady).length === 8, 20);
    cluster.runFor(0.1);
    const { events } = cluster;
    const typed = events.find(matchNote('typed')) as SimEvent;
    const leader = `etcd/${getEtcdLeader(cluster)}`;
    for (const pod of pods(cluster)) {
      const { name, uid } = pod.metadata;
      const path = `/namespaces/default/pods/${name}`;
      const matchWatchEvent = (fits: (seen: Pod) => boolean) => (event: SimEvent) =>
        event.body.type === 'ApiWatch' &&
        (event.body as ApiWatch).events.some(
          ({ object }) => object.metadata.uid === uid && fits(object as Pod),
        );
      // The chain in reverse: each entry is a cause of the one before it in this list.
      const chain: readonly (readonly [who: string, what: (event: SimEvent) => boolean])[] = [
        ['apiserver/apiserver', matchRequest('PATCH', `${path}/status`)],
        [`kubelet/${pod.spec.nodeName}`, matchWatchEvent(isBound)],
        ['apiserver/apiserver', matchRequest('POST', `${path}/binding`)],
        ['scheduler/scheduler', matchNote('scheduled', { pod: `default/${name}` })],
        ['scheduler/scheduler', matchWatchEvent((seen) => !isBound(seen))],
        ['etcd/', matchEtcdWrite(`/registry/pods/default/${name}`)],
        ['apiserver/apiserver', matchRequest('POST', '/namespaces/default/pods')],
        ['controllers/controller-manager', matchSync('replicaset-controller')],
        ['apiserver/apiserver', matchRequest('POST', '/replicasets')],
        ['controllers/controller-manager', matchSync('deployment-controller')],
        ['apiserver/apiserver', matchRequest('POST', '/deployments?')],
        ['kubectl/kubectl', ({ id }) => id === typed.id],
      ];
      let at = events.find(
        (event) => event.to.startsWith('controllers/') && matchWatchEvent(isReady)(event),
      ) as SimEvent;
      const actors = new Set<string>();
      for (const [who, what] of chain) {
        const led = getCausalPath(events, typed, at);
        const last = led.findLast(
          (event) => event !== at && event.to.startsWith(who) && what(event),
        );
        if (last === undefined) throw new Error(`no ${who} led to ${at.body.type} at ${at.to}`);
        actors.add(last.body.type === 'SYNC' ? getControllerName(last) : last.to);
        // A write is on a majority of disks before any watcher sees it.
        if (at.body.type === 'ApiWatch') {
          const disks = getCausalPath(events, last, at).filter(({ body }) => body.type === 'DISK');
          expect(new Set(disks.map(({ to }) => to)).size).toBeGreaterThanOrEqual(2);
          for (const { to } of disks) actors.add(to);
        }
        at = last;
      }
      expect(actors).toContain(leader);
      expect(actors.size).toBeGreaterThanOrEqual(8);
    }
  });

  it.each([1, 2, 3])(
    'has its pod bound later by the length of the election when the etcd leader dies, seed %i',
    (seed) => {
      const baseline = new KubeCluster({ cluster: { nodes: 1 }, ready: 6, seed });
      const faulty = baseline.fork();
      const from = baseline.now;
      for (const cluster of [baseline, faulty])
        cluster.runAction({ do: 'apply', objects: [webDeployment(1)] });
      const dead = getEtcdLeader(faulty);
      faulty.runAction({ do: 'crash', target: 'leader', signal: 'KILL' });
      faulty.runUntilTrue(() => ![dead, undefined].includes(getEtcdLeader(faulty)));
      const election = faulty.now - from;
      for (const cluster of [baseline, faulty])
        cluster.runUntilTrue(() => pods(cluster).some(isBound));
      expect(election).toBeGreaterThan(0.5);
      expect(Math.abs(faulty.now - baseline.now - election)).toBeLessThan(0.1);
      expect(faulty.commands).toMatchObject([{ output: ['deployment.apps/web created'] }]);
    },
  );

  it('has its pod bound on the second try when the first write goes to a dead etcd leader', () => {
    const cluster = new KubeCluster({ cluster: { nodes: 1 }, ready: 6 });
    cluster.runAction({ do: 'apply', objects: [webDeployment(1)] });
    cluster.runUntilTrue(() => pods(cluster).length === 1);
    const from = cluster.now;
    cluster.runAction({ do: 'crash', target: 'leader', signal: 'KILL' });
    cluster.runUntilTrue(() => pods(cluster).some(isBound));
    const refused = cluster.events
      .map(({ to, body }) => ({ to, ...(body as ApiResponse) }))
      .find(({ to, code }) => to === 'scheduler/scheduler' && code === 500);
    expect(refused?.body).toMatchObject({
      message: expect.stringMatching(/^etcdserver: request timed out/),
    });
    // etcd times out the write after 7 s, and the scheduler backs off for 1 s.
    expect(cluster.now - from).toBeGreaterThan(8);
    expect(cluster.now - from).toBeLessThan(10);
  });

  it('keeps running while etcd has no quorum and writes fail, then converges to the desired state', () => {
    const cluster = new KubeCluster({ cluster: { nodes: 2 }, ready: 6 });
    const chosen = { selector: '', first: null, namespace: 'default' };
    cluster.runCommand({ do: 'apply', objects: [webDeployment(2)] });
    cluster.runUntilTrue(() => pods(cluster).filter(isReady).length === 2);
    const names = pods(cluster).map(({ metadata }) => metadata.name);
    cluster.runCommand({ do: 'scale', object: 'deployment/web', ...chosen, replicas: 4 });
    for (const target of ['e1', 'e2']) cluster.runAction({ do: 'crash', target, signal: 'KILL' });
    const since = cluster.events.length;
    const remove = { do: 'delete', object: `pod/${names[0]}`, ...chosen, gracePeriod: null };
    expect(cluster.runCommand(remove)).toMatchObject({
      failed: true,
      output: [
        'Error from server (Timeout): Timeout: request did not complete within requested timeout - context deadline exceeded',
      ],
    });
    // The kubelet restarts a container without the control plane.
    cluster.runAction({
      do: 'kill',
      target: `pod/${names[1]}`,
      namespace: 'default',
      container: null,
    });
    cluster.runFor(30);
    const restarts = () =>
      names.map(
        (name) =>
          pods(cluster).find(({ metadata }) => metadata.name === name)?.status
            .containerStatuses?.[0]?.restartCount,
      );
    expect(restarts()).toEqual([0, 0]);
    const started = cluster.events
      .slice(since)
      .flatMap((event) => event.notes)
      .filter(({ reason, data }) => reason === 'reported' && data.reason === 'Started');
    expect(started).toMatchObject([{ data: { object: `pod/${names[1]}` } }]);

    for (const target of ['e1', 'e2']) cluster.runAction({ do: 'restart', target });
    cluster.runUntilTrue(() => pods(cluster).filter(isReady).length === 4);
    cluster.runFor(5);
    expect(pods(cluster)).toHaveLength(4);
    expect(restarts()).toEqual([0, 1]);
    expect(cluster.listStored<Deployment>('/registry/deployments/')[0]?.status).toMatchObject({
      replicas: 4,
      availableReplicas: 4,
    });
  });
});

function getControllerName({ body }: SimEvent): string {
  return 'controller' in body ? String(body.controller) : '';
}

/** Returns the running member that leads the highest term. */
function getEtcdLeader({ world }: KubeCluster): string | undefined {
  const leaders = listMembers(world).filter(
    ({ status, raft }) => status === 'running' && raft.role === 'leader',
  );
  return leaders.sort((a, b) => b.raft.term - a.raft.term)[0]?.config.name;
}

import { expect, test } from 'vitest';
import { randomInteger } from '../../../../../src/sim/base/kernel/random';
import type { Pod } from '../../../../../src/sim/kube/api/types';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import { KubeCluster } from '../../../../support/kubeCluster';
import { listSeeds } from '../../../../support/seeds';

const SEEDS = listSeeds(3);
const PODS = '/api/v1/namespaces/default/pods';
const NODES = ['node-a', 'node-b'];
const KUBELETS = NODES.map((name) => `kubelet/${name}`);
const API = 'apiserver/apiserver';

const server = { name: 'app', image: 'nginx:1' };
const ignoresSigterm = { name: 'deaf', image: 'busybox:1', command: ['sleep', 'infinity'] };
const probe = { httpGet: { port: 80 } };
const SPECS = [
  { containers: [{ ...server, readinessProbe: probe, livenessProbe: probe }] },
  { containers: [server, { ...ignoresSigterm, command: ['sleep', '7'] }] },
  { containers: [ignoresSigterm], terminationGracePeriodSeconds: 3 },
  {
    initContainers: [
      { ...ignoresSigterm, name: 'first', command: ['sleep', '1'] },
      { ...server, name: 'side', restartPolicy: 'Always' },
    ],
    containers: [server],
  },
];

/** Runs a random sequence of pod operations and faults on two nodes. */
function runRandomFaults(seed: number): KubeCluster {
  let randomCount = 0;
  const pick = <T>(from: readonly T[]): T =>
    from[randomInteger(seed, 'trouble', randomCount++, { min: 0, max: from.length - 1 })] as T;
  const cluster = new KubeCluster({
    cluster: { nodes: 2, etcd: { members: 1 } },
    // Shortens the maximum crash backoff, which is otherwise 5 minutes.
    featureGates: { ReduceDefaultCrashLoopBackOffDecay: true },
    ready: 4,
    seed,
  });
  const send = (to: string, body: object) => cluster.send(to, body as { type: string });
  const names: string[] = [];
  const create = () => {
    const name = `pod-${names.length}`;
    names.push(name);
    const spec = { nodeName: pick(['node-a', 'node-b']), ...pick(SPECS) };
    cluster.create(PODS, { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec });
  };
  const actions = [
    create,
    () =>
      cluster.request('DELETE', `${PODS}/${pick(names)}`, pick([{}, { gracePeriodSeconds: 0 }])),
    () => send(pick(KUBELETS), { type: 'STOP', signal: pick(['KILL', 'TERM']) }),
    () => send(pick(KUBELETS), { type: 'START' }),
    () => send(pick(KUBELETS), { type: 'KILL_CONTAINER', pod: `default/${pick(names)}` }),
    () => {
      const ends = { from: pick(NODES), to: 'apiserver', oneWay: pick([true, false]) };
      send('network', { type: 'network', do: 'cut', ...ends });
    },
    () => send('network', { type: 'network', do: 'heal' }),
    () => {
      send(API, { type: 'STOP', signal: 'KILL' });
      cluster.runFor(1);
      send(API, { type: 'START' });
      cluster.runFor(3);
    },
  ];
  for (let i = 0; i < 4; i += 1) create();
  for (let i = 0; i < 25; i += 1) {
    pick(actions)();
    cluster.runFor(pick([0.01, 0.3, 2, 6]));
  }
  send('network', { type: 'network', do: 'heal' });
  for (const kubelet of KUBELETS) send(kubelet, { type: 'START' });
  return cluster;
}

function getKubeletState({ world }: KubeCluster, kubelet: string): KubeletState {
  const slot = world.entities.get(kubelet);
  return (slot as NonNullable<typeof slot>).state as KubeletState;
}

test.each(SEEDS)(
  'after random faults every pod runs and its status is up to date (seed %i)',
  (seed) => {
    const cluster = runRandomFaults(seed);
    // The longest back-off may have to pass.
    cluster.runFor(130);
    // Some of these containers keep exiting, so wait for a moment with no unsent status.
    cluster.runUntilTrue(
      () => KUBELETS.every((id) => getKubeletState(cluster, id).unsentStatusPods.length === 0),
      5,
    );
    const pods = cluster.listStored<Pod>('/registry/pods/');
    for (const kubelet of KUBELETS) {
      const { workers, machine, connection } = getKubeletState(cluster, kubelet);
      const own = pods.filter(({ spec }) => `kubelet/${spec.nodeName}` === kubelet);
      const uids = own.map(({ metadata }) => metadata.uid).sort();
      expect([...workers.keys()]).toEqual(uids);
      expect([...machine.pods.keys()]).toEqual(uids);
      for (const { metadata, status } of own) {
        expect(status.phase).toBe('Running');
        expect(metadata.deletionTimestamp).toBeUndefined();
        const { containerStatuses } = workers.get(metadata.uid)?.status ?? {};
        expect(status.containerStatuses).toEqual(containerStatuses);
      }
      // Two watches, and no request that hangs.
      expect(connection.calls.length).toBeLessThanOrEqual(3);
      for (const { containers } of machine.pods.values()) {
        const running = containers.filter(({ end }) => end === null || end.at > cluster.world.at);
        expect(new Set(running.map(({ name }) => name)).size).toBe(running.length);
      }
    }
  },
);

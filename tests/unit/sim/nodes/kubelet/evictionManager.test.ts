import { expect, test } from 'vitest';
import type { KubeletContext } from '../../../../../src/sim/nodes/host/kubeletContext';
import { findOomVictim } from '../../../../../src/sim/nodes/kubelet/evictionManager';
import { PodCluster, script } from './podCluster';

const IMAGES = { small: { uses: { memory: '100Mi' } }, big: { uses: { memory: '1Gi' } } };
const SOFT = {
  soft: { 'memory.available': '1Gi' },
  softGracePeriod: { 'memory.available': '15s' },
};

function createCluster(eviction: object = {}): PodCluster {
  return new PodCluster({
    images: IMAGES,
    nodes: [{ name: 'node-a', images: ['small:1', 'big:1'], eviction }],
  });
}

const running = (image: string, resources: object = {}) => ({
  containers: [{ name: 'app', image: `${image}:1`, resources }],
});
const leaveFreeMemory = (cluster: PodCluster, leaves: string) =>
  cluster.runAction({ do: 'fill', target: 'node-a', what: 'memory', leaves });

test('a soft threshold starts its grace period again after a recovery', () => {
  const cluster = createCluster(SOFT).start(running('small'), 1);
  for (const [leaves, until] of [
    ['500Mi', 11],
    ['2Gi', 21],
    ['500Mi', 41],
  ] as const) {
    leaveFreeMemory(cluster, leaves);
    cluster.runUntil(until);
  }
  expect(cluster.messages('Evicted')).toEqual([]);
  cluster.runUntil(51);
  expect(cluster.messages('Evicted')).toHaveLength(1);
});

test('a hard threshold ignores the grace period of the pod', () => {
  const cluster = createCluster().start({ containers: [script('sleep 999')] }, 3);
  leaveFreeMemory(cluster, '50Mi');
  cluster.runUntil(13);
  expect(cluster.pod.status).toMatchObject({ phase: 'Failed', reason: 'Evicted' });
});

test('the kernel kills BestEffort containers first, then those that request least, and Guaranteed ones last', () => {
  const cluster = createCluster();
  const pods = {
    guaranteed: running('big', { limits: { cpu: '1', memory: '1Gi' } }),
    large: running('small', { requests: { memory: '4Gi' } }),
    little: running('small', { requests: { memory: '1Gi' } }),
    none: running('small'),
  };
  const getVictim = () => {
    const machine = { ...cluster.kubelet.machine, taken: { memory: 8 * 2 ** 30 } };
    const victim = findOomVictim({
      state: { ...cluster.kubelet, machine },
      now: cluster.world.at,
    } as KubeletContext);
    return cluster.kubelet.workers.get(victim?.uid ?? '')?.pod.metadata.name;
  };
  // Each pod is a likelier victim than all that were started before it.
  for (const [name, fields] of Object.entries(pods)) {
    cluster.start(fields, 1, { name });
    expect(getVictim()).toBe(name);
  }
});

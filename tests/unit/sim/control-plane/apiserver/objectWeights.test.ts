import { expect, test } from 'vitest';
import { findHeaviestClient } from '../../../../../src/sim/control-plane/apiserver/load/demands';
import { createLoad } from '../../../../../src/sim/control-plane/apiserver/load/processor';
import { DEFAULT_COSTS } from '../../../../../src/sim/control-plane/apiserver/load/schema';
import { getObjectWeight } from '../../../../../src/sim/control-plane/apiserver/load/weights';
import type { KubeObject } from '../../../../../src/sim/kube/api/types';

const SETTINGS = {
  ...DEFAULT_COSTS,
  workers: ['node-a'],
  standsFor: {
    worker: 10,
    objects: [
      { kind: 'Pod', namespace: 'shop', label: 'app=web', count: 100 },
      { kind: 'ConfigMap', name: 'big', count: 7 },
    ],
  },
};

test.each([
  ['Pod', { namespace: 'shop', labels: { app: 'web' } }, '', 100],
  ['Pod', { namespace: 'shop', labels: { app: 'db' } }, 'node-a', 10],
  ['Pod', { namespace: 'default', labels: { app: 'web' } }, 'cp-1', 1],
  ['ConfigMap', { name: 'big' }, '', 7],
  ['ConfigMap', { name: 'small' }, '', 1],
  ['Secret', { name: 'big' }, '', 1],
  ['Lease', { namespace: 'kube-node-lease', name: 'node-a' }, '', 10],
  ['Lease', { namespace: 'default', name: 'node-a' }, '', 1],
])('a %s with %j on "%s" stands for %i', (kind, metadata, nodeName, weight) => {
  const object = { kind, metadata, spec: { nodeName } } as unknown as KubeObject;
  expect(getObjectWeight(SETTINGS, object)).toBe(weight);
});

test('the heaviest client has more than half of the recent demand', () => {
  const demand = (user: string, cpuMicros: number, at = 0) =>
    ({ user, cpuMicros, at, pod: '', client: '', request: '', bytes: 0 }) as const;
  const find = (now: number, ...demands: ReturnType<typeof demand>[]) =>
    findHeaviestClient({ ...createLoad(SETTINGS), demands }, now)?.user;
  expect(find(0, demand('a', 6), demand('b', 5))).toBe('a');
  expect(find(0, demand('a', 6), demand('b', 5), demand('c', 1))).toBeUndefined();
  expect(find(180e6, demand('a', 6), demand('b', 5, 180e6))).toBe('b');
});

/** The CPU and memory that a component reports to its kubelet, and reads back. */

import { expect, test } from 'vitest';
import { reportUsage } from '../../../../../src/sim/kube/component-base/containerUsage';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import { readUsage } from '../../../../../src/sim/nodes/kubelet/programUsage';
import { ControlPlane } from '../../../../support/controlPlane';
import type { KubeCluster } from '../../../../support/kubeCluster';
import { toEntities } from '../../../../support/toolBench';

const SERVER = 'apiserver/kube-apiserver-cp-1';
const KUBELET = 'kubelet/cp-1';
const MIB = 2 ** 20;

const read = ({ world }: KubeCluster, instance?: string) =>
  readUsage(world.entities, SERVER, world.at, instance);
const getKubelet = ({ world }: KubeCluster) => world.entities.get(KUBELET)?.state as KubeletState;
const getContainerId = (cluster: KubeCluster) =>
  getKubelet(cluster).os?.containers.findLast(({ entity }) => entity === SERVER)?.id;

function report(cluster: KubeCluster, milliCpu: number, bytes = 0): void {
  for (const effect of reportUsage(SERVER, { milliCpu, bytes }))
    if (effect.kind === 'call') cluster.send(effect.to, effect.body);
  cluster.runFor(0.5);
}

test('a report replaces the one before it', () => {
  const { cluster } = new ControlPlane();
  const { milliCpu = 0, bytes = 0 } = read(cluster) ?? {};
  report(cluster, 500, 50 * MIB);
  report(cluster, 100, 10 * MIB);
  expect(read(cluster)).toMatchObject({ milliCpu: milliCpu + 100, bytes: bytes + 10 * MIB });
});

test('a component gets no more CPU than its node can spare', () => {
  const { cluster } = new ControlPlane();
  const wanted = 1_000_000;
  report(cluster, wanted);
  const usage = read(cluster);
  expect(usage?.milliCpu).toBeLessThan(wanted);
  expect(usage?.milliCpu).toBe(usage?.availableMilliCpu);
});

test('after a restart, only the new container has a usage, without the old report', () => {
  const plane = new ControlPlane();
  const { cluster } = plane;
  const idleBytes = read(cluster)?.bytes;
  const oldId = getContainerId(cluster);
  report(cluster, 0, 50 * MIB);
  plane.restart('kube-apiserver');
  cluster.runFor(20);
  expect(read(cluster, oldId)).toBeNull();
  expect(read(cluster, getContainerId(cluster))?.bytes).toBe(idleBytes);
  expect(read(cluster)?.bytes).toBe(idleBytes);
});

test('a component has no usage on a machine that is off, or on none', () => {
  const { cluster } = new ControlPlane();
  const state = getKubelet(cluster);
  const now = cluster.world.at;
  const off = { ...state, machine: { ...state.machine, offSince: now } };
  expect(readUsage(toEntities({ [KUBELET]: off }), SERVER, now)).toBeNull();
  expect(readUsage(toEntities({}), SERVER, now)).toBeNull();
});

import { expect, test } from 'vitest';
import { parseScenario, runScenario } from '../../../../../src';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import { ControlPlane, getManifestPath } from '../../../../support/controlPlane';

const SERVER = 'kube-apiserver';

/** Adds a flag to the server's manifest, and returns the whole seconds until /readyz answers again. */
function measureOutage(plane: ControlPlane, lineMeanwhile = 'true'): number {
  plane.configure(SERVER, { set: { 'event-ttl': '2h' } });
  const from = plane.cluster.now;
  plane.run(`sleep 0.2; ${lineMeanwhile}; until kubectl get --raw /readyz; do sleep 0.2; done`);
  return Math.floor(plane.cluster.now - from);
}

test('after a change of its manifest, the API server is away for its grace period', () => {
  expect(measureOutage(new ControlPlane())).toBe(30);
});

test.each([
  ['shutdown-watch-termination-grace-period', '10s', 1],
  ['shutdown-send-retry-after', 'true', 2],
  ['request-timeout', '8s', 8],
])('--%s=%s shortens the next outage to %i s', (flag, value, seconds) => {
  const plane = new ControlPlane();
  plane.reconfigure(SERVER, { set: { [flag]: value } });
  expect(measureOutage(plane)).toBe(seconds);
});

test('killing the old server ends the wait', () => {
  expect(measureOutage(new ControlPlane(), 'pkill -9 kube-apiserver')).toBeLessThan(2);
});

test('in work of engine 20, the server is back at once', () => {
  const plane = new ControlPlane();
  plane.cluster.updateState<KubeletState>('kubelet/cp-1', (state) => ({
    ...state,
    release: { ...state.release, engine: 20 },
  }));
  expect(measureOutage(plane)).toBe(1);
});

test.each([
  [20, true],
  [21, false],
])(
  '5 s after the edit in a lab of engine %i, the new server runs: %s',
  async (engine, isRunning) => {
    const path = `machines.cp-1.components.${SERVER}.isRunning`;
    const edit = {
      do: 'editFile',
      node: 'cp-1',
      path: getManifestPath(SERVER),
      replace: 'Node,RBAC',
      with: 'RBAC,Node',
    };
    const goals = [{ id: 'up', text: 'Up', expect: [{ path, equals: true }] }];
    const document = {
      ...{ apiVersion: 'orrery/v1', kind: 'Scenario', engine, until: '11s' },
      metadata: { name: 'a', title: 'A' },
      cluster: { controlPlane: 1, nodes: 1 },
      timeline: [{ at: '6s', ...edit }],
      lab: {
        task: 'Wait',
        cause: 'An edit',
        start: '10s',
        settle: '1s',
        goals,
        solution: ['kubectl get nodes'],
      },
    };
    const run = await runScenario(await parseScenario(JSON.stringify(document)));
    expect(run.getValue(path)).toBe(isRunning);
  },
);

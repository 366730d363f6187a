import { expect, test } from 'vitest';
import type { UserAction } from '../../../../src/scenario/format/types';
import { parseScenario } from '../../../../src/scenario/read/yaml';
import { packActions } from '../../../../src/scenario/saved-work/packBranches';
import { unpackActions } from '../../../../src/scenario/saved-work/unpackBranches';

/** Parses a consistency cluster with these extra lines, the first of which is line 8. */
function parseLab(lines: string, timeline = '') {
  return parseScenario(`apiVersion: orrery/v1
kind: Scenario
metadata: { name: case, title: Case }
until: 5s
cluster:
  lab:
    lanes: [{ name: etcd, preset: etcd-linearizable }]
${lines}
${timeline}`);
}

function formatSelector(lines: string, timeline = ''): readonly (readonly [string, string])[] {
  const found = parseLab(lines, timeline);
  return 'problems' in found ? found.problems.map(({ path, fix }) => [path, fix]) : [];
}

function parseCluster(lines: string) {
  const found = parseLab(lines);
  if ('scenario' in found) return found.scenario.cluster;
  throw new Error(JSON.stringify(found.problems));
}

test('latencies can use any distribution that links support', () => {
  const { network } = parseCluster(`    regions: [[n1, n2], [n3, n4, n5]]
    near: { exponential: { min: 200us, mean: 300us } }
    far: { pareto: { min: 30ms, max: 40ms, weight: 0.05, scale: 60ms, shape: 1.5 } }`);
  expect(network.latency).toEqual({ kind: 'exponential', min: 200, mean: 300 });
  expect(network.links[0]).toMatchObject({ from: 'n1', to: 'n3', latency: { kind: 'pareto' } });
  expect(parseCluster('    near: { min: 1ms, max: 3ms }').network.latency).toEqual({
    kind: 'uniform',
    min: 1_000,
    max: 3_000,
  });
  // Plain durations give constant latency and in-order delivery.
  const { latency, reorder } = parseCluster('    near: 2ms').network;
  expect({ latency, reorder }).toEqual({
    latency: { kind: 'constant', value: 2_000 },
    reorder: false,
  });
  expect(parseCluster('    fifo: false').network.reorder).toBe(true);
});

test('clock offsets, drift and client roaming come from the document, and default to none', () => {
  const { lab } = parseCluster(`    clocks: { n2: -50ms }
    drift: { n1: -200 }
    workload: { roam: { path: [n1, n4], stay: 2s } }`);
  expect(lab?.clocks).toEqual({ n2: -50_000 });
  expect(lab?.drift).toEqual({ n1: -200 });
  expect(lab?.workload.roam).toEqual({ path: ['n1', 'n4'], stay: 2_000_000 });
  expect(parseCluster('').lab).toMatchObject({ drift: {}, workload: { roam: null } });
});

test.each([
  ['a clock of nobody', '    drift: { n9: 100 }', 'cluster.lab.drift.n9', 'n1'],
  ['a clock that stands still', '    drift: { n1: -1000000 }', 'cluster.lab.drift.n1', '500000'],
  ['half a millionth', '    drift: { n1: 0.5 }', 'cluster.lab.drift.n1', 'whole number'],
  [
    'a client that stays where it is',
    '    workload: { roam: { path: [n1] } }',
    'cluster.lab.workload.roam.path',
    'two nodes',
  ],
  [
    'a way to nowhere',
    '    workload: { roam: { path: [n1, n8] } }',
    'cluster.lab.workload.roam.path[1]',
    'n1',
  ],
  [
    'a stay too short to ask anything',
    '    workload: { every: 100ms, roam: { path: [n1, n2], stay: 20ms } }',
    'cluster.lab.workload.roam.stay',
    'two requests',
  ],
  ['a delay that means nothing', '    near: { min: 5ms, max: 1ms }', 'cluster.lab.near', 'min'],
  ['an order that is no order', '    fifo: sometimes', 'cluster.lab.fifo', 'true or false'],
])('%s is reported with its path and a fix', (_what, lines, path, fix) => {
  const problems = parseLab(lines);
  const found = 'problems' in problems ? problems.problems : [];
  expect(found.map((problem) => problem.path)).toEqual([path]);
  expect(`${found[0]?.message} ${found[0]?.fix}`).toContain(fix);
});

test('a fire action must name a known store and event', () => {
  const fire = (target: string, event: string) =>
    `timeline:\n  - { at: 1s, do: fire, target: "${target}", event: ${event} }`;
  expect(formatSelector('', fire('lab/etcd/n1', 'TIMEOUT_NOW'))).toEqual([]);
  expect(formatSelector('', fire('lab/etcd/c2', 'GIVE_UP'))).toEqual([]);
  expect(formatSelector('', fire('n1', 'TIMEOUT_NOW'))).toEqual([
    ['timeline[0].target', 'write lab/etcd/n1'],
  ]);
  expect(formatSelector('', fire('lab/etdc/n1', 'TIMEOUT_NOW'))[0]?.[1]).toContain('etcd');
  expect(formatSelector('', fire('lab/etcd/n8', 'TIMEOUT_NOW')).length).toBe(1);
  expect(formatSelector('', fire('lab/etcd/n1', 'NEVER'))[0]?.[0]).toBe('timeline[0].event');
});

test('fire and one-way cut actions round-trip through a link', () => {
  const actions: UserAction[] = [
    {
      at: 1_000,
      action: { do: 'fire', target: 'lab/etcd/n1/operation/c1#4', event: 'OUT_OF_TIME' },
    },
    { at: 2_000, action: { do: 'cut', from: 'n1', to: 'n5', oneWay: true } },
  ];
  const found = parseLab('');
  if (!('scenario' in found)) throw new Error('it is valid');
  const back = unpackActions(packActions(actions), found.scenario);
  expect('actions' in back ? back.actions : back).toEqual(actions);
});

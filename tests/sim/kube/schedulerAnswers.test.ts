import { expect, it } from 'vitest';
import { InProcessPlayer } from '../../../src/player/inProcess';
import { readDocument } from '../../../src/scenario/read';
import { texts } from '../../../src/ui/whyTexts';

const POD = 'pod/default/web';

/** A run in which requests reach the API server, one each tenth of a second from 4 s on. */
async function runOf(...requests: readonly (readonly [string, string, object])[]) {
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'test', title: 'Test' },
    until: '10s',
    cluster: { nodes: 0 },
    timeline: requests.map(([method, path, body], i) => ({
      at: `${4000 + i * 100}ms`,
      do: 'request',
      method,
      path,
      body,
    })),
  });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
  const player = new InProcessPlayer();
  await player.load({ scenario: read.scenario, seed: 1, actions: [] });
  await player.seek('end');
  /** What is said of the pod, with what speaks for and against each node. */
  const why = async (selection = POD) => {
    const said = await player.query('explain', { selection });
    if (said === null) return null;
    const tell = (lang: 'en' | 'ko') => [
      texts[lang].sentence[said.code](said.values),
      ...said.reasons.map(
        ({ code, values, refusal }) =>
          `${values.member} ${texts[lang].reason[code](values, refusal)}`,
      ),
    ];
    for (const line of tell('ko')) expect(line).not.toMatch(/undefined/);
    return { code: said.code, because: said.because, told: tell('en') };
  };
  return { player, why };
}

function nodeOf(name: string, cpu: string, spec: object = {}) {
  const status = { allocatable: { cpu, memory: '4Gi', pods: '110' } };
  return [
    ['POST', '/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name }, spec }],
    ['PATCH', `/api/v1/nodes/${name}/status`, { status }],
  ] as const;
}

function podOf(spec: object = {}) {
  const resources = { requests: { cpu: '1500m', memory: '1Gi' } };
  const containers = [{ name: 'app', image: 'nginx', resources }];
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { containers, ...spec },
  };
  return ['POST', '/api/v1/namespaces/default/pods', pod] as const;
}

const tainted = { taints: [{ key: 'team', value: 'x', effect: 'NoSchedule' }] };

it('tells why a pod is where it is, with the total of each node', async () => {
  const { why, player } = await runOf(
    ...nodeOf('node-a', '4'),
    ...nodeOf('node-b', '8'),
    ...nodeOf('node-c', '8', tainted),
    podOf(),
  );
  const told = [
    'web goes to node-b: its total of 474 is the highest.',
    'node-b 474: TaintToleration 3×100, NodeResourcesFit 78, NodeResourcesBalancedAllocation 96, ImageLocality 0',
    'node-a 461: TaintToleration 3×100, NodeResourcesFit 68, NodeResourcesBalancedAllocation 93, ImageLocality 0',
    'node-c taint team=x:NoSchedule',
  ];
  expect((await why())?.told).toEqual(told);
  // The moment of the decision says the same.
  const [decided] = await player.query('notes', { reason: 'scheduled' });
  expect((await why(`event/${decided?.event}`))?.told).toEqual(told);
  const chart = await player.query('chart', { entity: 'scheduler/scheduler' });
  expect(chart?.states.filter(({ active }) => active).map(({ path }) => path)).toEqual(['idle']);
});

it('tells why a pod is nowhere, in the numbers that were compared', async () => {
  const { why, player } = await runOf(
    ...nodeOf('node-a', '1'),
    ...nodeOf('node-b', '4', tainted),
    podOf(),
  );
  expect(await why()).toMatchObject({
    because: expect.stringMatching(/^0\/2 nodes are available: 1 Insufficient cpu, /),
    told: [
      'No node can take web. It was last tried at 4.4 s.',
      'node-a cpu: wants 1500m, 1 free',
      'node-b taint team=x:NoSchedule',
    ],
  });
  // Each reason leads to the moment of the refusal.
  const said = await player.query('explain', { selection: POD });
  const refused = await player.query('event', { id: said?.reasons[0]?.event ?? -1 });
  expect(refused?.event.label).toBe('FailedScheduling default/web');
  const attempt = await player.query('schedulingAttempt', { pod: POD });
  expect(attempt?.refusals).toMatchObject([
    { node: 'node-a', operands: [{ resource: 'cpu', request: 1500, used: 0, allocatable: 1000 }] },
    { node: 'node-b', operands: [{ taint: 'team=x:NoSchedule' }] },
  ]);
});

it('tells of pods that nobody tries', async () => {
  const other = await runOf(...nodeOf('node-a', '4'), podOf({ schedulerName: 'packer' }));
  expect((await other.why())?.code).toBe('podOfNobody');
  const gated = await runOf(podOf({ schedulingGates: [{ name: 'quota' }] }));
  expect(await gated.why()).toMatchObject({
    code: 'podGated',
    because: 'waiting for scheduling gates: [quota]',
  });
  expect(await gated.why('pod/default/ghost')).toBeNull();
});

it('tells what a node would refuse next', async () => {
  const { why } = await runOf(
    ...nodeOf('node-a', '1'),
    ...nodeOf('node-b', '4'),
    podOf({ nodeSelector: { disk: 'ssd' } }),
  );
  expect((await why())?.told.slice(1)).toEqual([
    expect.stringContaining('node-a no label'),
    'node-a besides, cpu: wants 1500m, 1 free',
    expect.stringContaining('node-b no label'),
  ]);
});

it('tells of every filter that refuses, and of a cordon once', async () => {
  const taints = [
    { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' },
    ...tainted.taints,
  ];
  const { why } = await runOf(
    ...nodeOf('node-a', '1', { unschedulable: true, taints }),
    podOf({ nodeSelector: { disk: 'ssd' } }),
  );
  expect((await why())?.told.slice(1)).toEqual(
    ['cordoned', 'team=x', 'disk', 'cpu: wants 1500m'].map((part) => expect.stringContaining(part)),
  );
});

it.each([
  ['ghost', 'podOnNoNode'],
  ['node-a', 'podOnBareNode'],
])('blames no kubelet where there is none: %s', async (nodeName, code) => {
  const { why } = await runOf(...nodeOf('node-a', '4'), podOf({ nodeName }));
  expect((await why(`ready/${POD}`))?.code).toBe(code);
});

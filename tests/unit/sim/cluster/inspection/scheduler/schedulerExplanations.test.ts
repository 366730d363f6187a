import { expect, it } from 'vitest';
import { readDocument } from '../../../../../../src/scenario/read/readDocument';
import { whyTexts } from '../../../../../../src/views/cards/whyTexts';
import { InProcessPlayer } from '../../../../../../src/worker/inProcessPlayer';

const POD = 'pod/default/web';

/** Runs a scenario that sends the requests to the API server, 100 ms apart from 4 s on. */
async function runRequests(...requests: readonly (readonly [string, string, object])[]) {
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
  /** Returns the explanation for the pod, with the reasons for and against each node. */
  const explain = async (selection = POD) => {
    const result = await player.query('explain', { selection });
    if (result === null) return null;
    const formatLines = (lang: 'en' | 'ko') => [
      whyTexts[lang].sentence[result.code](result.values),
      ...result.reasons.map(
        ({ code, values, refusal }) =>
          `${values.member} ${whyTexts[lang].reason[code](values, refusal)}`,
      ),
    ];
    for (const line of formatLines('ko')) expect(line).not.toMatch(/undefined/);
    return { code: result.code, because: result.because, lines: formatLines('en') };
  };
  return { player, explain };
}

function createNodeRequests(name: string, cpu: string, spec: object = {}) {
  const status = { allocatable: { cpu, memory: '4Gi', pods: '110' } };
  return [
    ['POST', '/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name }, spec }],
    ['PATCH', `/api/v1/nodes/${name}/status`, { status }],
  ] as const;
}

function createPodRequest(spec: object = {}) {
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

it("explains a pod's placement with each node's total score", async () => {
  const { explain, player } = await runRequests(
    ...createNodeRequests('node-a', '4'),
    ...createNodeRequests('node-b', '8'),
    ...createNodeRequests('node-c', '8', tainted),
    createPodRequest(),
  );
  const lines = [
    'web goes to node-b: its total score of 474 is the highest.',
    'node-b 474: TaintToleration 3×100, NodeResourcesFit 78, NodeResourcesBalancedAllocation 96, ImageLocality 0',
    'node-a 461: TaintToleration 3×100, NodeResourcesFit 68, NodeResourcesBalancedAllocation 93, ImageLocality 0',
    'node-c taint team=x:NoSchedule',
  ];
  expect((await explain())?.lines).toEqual(lines);
  // Selecting the scheduling event gives the same explanation.
  const [decided] = await player.query('notes', { reason: 'scheduled' });
  expect((await explain(`event/${decided?.event}`))?.lines).toEqual(lines);
  const chart = await player.query('chart', { entity: 'scheduler/scheduler' });
  expect(chart?.states.filter(({ active }) => active).map(({ path }) => path)).toEqual(['idle']);
});

it('explains an unschedulable pod with the numbers that were compared', async () => {
  const { explain, player } = await runRequests(
    ...createNodeRequests('node-a', '1'),
    ...createNodeRequests('node-b', '4', tainted),
    createPodRequest(),
  );
  expect(await explain()).toMatchObject({
    because: expect.stringMatching(/^0\/2 nodes are available: 1 Insufficient cpu, /),
    lines: [
      'No node can take web. It was last tried at 4.4 s.',
      'node-a cpu: needs 1500m, 1 free',
      'node-b taint team=x:NoSchedule',
    ],
  });
  // Each reason links to the FailedScheduling event.
  const result = await player.query('explain', { selection: POD });
  const refused = await player.query('event', { id: result?.reasons[0]?.event ?? -1 });
  expect(refused?.event.label).toBe('FailedScheduling default/web');
  expect(result?.reasons.map(({ refusal }) => refusal)).toMatchObject([
    { node: 'node-a', operands: [{ resource: 'cpu', request: 1500, used: 0, allocatable: 1000 }] },
    { node: 'node-b', operands: [{ taint: 'team=x:NoSchedule' }] },
  ]);
});

it('explains pods that no scheduler tries', async () => {
  const other = await runRequests(
    ...createNodeRequests('node-a', '4'),
    createPodRequest({ schedulerName: 'packer' }),
  );
  expect((await other.explain())?.code).toBe('podOfNobody');
  const gated = await runRequests(createPodRequest({ schedulingGates: [{ name: 'quota' }] }));
  expect(await gated.explain()).toMatchObject({
    code: 'podGated',
    because: 'waiting for scheduling gates: [quota]',
  });
  expect(await gated.explain('pod/default/ghost')).toBeNull();
});

it('lists the next filter that a node would also fail', async () => {
  const { explain } = await runRequests(
    ...createNodeRequests('node-a', '1'),
    ...createNodeRequests('node-b', '4'),
    createPodRequest({ nodeSelector: { disk: 'ssd' } }),
  );
  expect((await explain())?.lines.slice(1)).toEqual([
    expect.stringContaining('node-a no label'),
    'node-a besides, cpu: needs 1500m, 1 free',
    expect.stringContaining('node-b no label'),
  ]);
});

it('lists every failing filter, and a cordon only once', async () => {
  const taints = [
    { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' },
    ...tainted.taints,
  ];
  const { explain } = await runRequests(
    ...createNodeRequests('node-a', '1', { unschedulable: true, taints }),
    createPodRequest({ nodeSelector: { disk: 'ssd' } }),
  );
  expect((await explain())?.lines.slice(1)).toEqual(
    ['cordoned', 'team=x', 'disk', 'cpu: needs 1500m'].map((part) => expect.stringContaining(part)),
  );
});

it.each([
  ['ghost', 'podOnNoNode'],
  ['node-a', 'podOnBareNode'],
])('does not blame a kubelet when there is none: %s', async (nodeName, code) => {
  const { explain } = await runRequests(
    ...createNodeRequests('node-a', '4'),
    createPodRequest({ nodeName }),
  );
  expect((await explain(`ready/${POD}`))?.code).toBe(code);
});

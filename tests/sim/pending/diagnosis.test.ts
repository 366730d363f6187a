import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { specCauses } from '../../../src/components/apiserver/kinds/podRules';
import { reviewOf } from '../../../src/components/scheduler/review';
import {
  type Diagnosis,
  diagnose,
  releaseIn,
  searchFor,
} from '../../../src/explain/pending/diagnosis';
import { type Dump, finished } from '../../../src/explain/pending/dump';
import { POD_COMES, scenarioOf } from '../../../src/explain/pending/dumpScenario';
import { applied, kubectl } from '../../../src/explain/pending/edits';
import { EXAMPLE_LINE, exampleDump } from '../../../src/explain/pending/exampleDump';
import {
  sayChange,
  sayDiagnosis,
  sayNotes,
  sayRemedy,
} from '../../../src/explain/pending/pendingWords';
import { replicasOf } from '../../../src/explain/pending/remedies';
import { KubeCluster, web } from '../../support/kubeCluster';
import { type SchedulerWorld, schedulerWorlds } from '../../support/schedulerWorlds';
import { ask, dumpOf, node, pod, podIn, read } from './dumps';

const HOST = 'kubernetes.io/hostname';
const own = { topologyKey: HOST, labelSelector: { matchLabels: { app: 'web' } } };
const rows = ({ remedies }: Diagnosis) =>
  remedies.map((row) => `${row.map((one) => one.node)}: ${row[0] && sayRemedy(row[0], 'en')}`);
const notes = ({ remedies }: Diagnosis) =>
  remedies[0]?.[0]?.changes.map((one) => sayChange(one, 'en')[1]).join();

function reviewIn(dump: Dump, name: string) {
  const { profile, pod, snapshot } = searchFor(dump, podIn(dump, name));
  return reviewOf(profile, pod, snapshot);
}

/** Each way is applied to the objects themselves, and judged from the beginning. */
function mended(objects: readonly unknown[], name = 'web'): Diagnosis {
  const dump = dumpOf(objects);
  const found = diagnose(dump, podIn(dump, name));
  expect(dump.problems).toEqual([]);
  expect(found.remedies.flat().length + found.feasible.length).toBe(found.review.nodes.length);
  for (const { node, changes, instead } of found.remedies.flat())
    for (const way of instead.length > 0 ? [changes, instead] : [changes]) {
      const after = reviewIn(
        {
          ...dump,
          objects: applied(
            dump.objects,
            way.flatMap(({ edits }) => edits),
          ),
        },
        name,
      );
      expect(after.nodes.find((one) => one.name === node)?.refusals).toEqual([]);
      expect(specCauses(after.pod.spec, 'spec')).toEqual([]);
    }
  return found;
}

const storage = { accessModes: ['ReadWriteOnce'], storageClassName: '' };
const pinned = [
  ...[1, 2, 3, 4, 5].map((i) => node(`node${i}`, {}, i === 2 ? { app: 'db' } : {})),
  pod('web', '1', {
    nodeSelector: { app: 'db' },
    volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }],
  }),
  {
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data' },
    spec: { ...storage, volumeName: 'pv', resources: { requests: { storage: '1Gi' } } },
  },
  {
    kind: 'PersistentVolume',
    metadata: { name: 'pv' },
    spec: {
      ...storage,
      capacity: { storage: '1Gi' },
      nodeAffinity: {
        required: {
          nodeSelectorTerms: [
            { matchExpressions: [{ key: HOST, operator: 'In', values: ['node4'] }] },
          ],
        },
      },
    },
  },
];

describe('the smallest change', () => {
  test('applied, makes its node feasible', () => {
    fc.assert(
      fc.property(schedulerWorlds, ({ nodes, pods: [first, ...others] }) => {
        const placed = others.map((one, i) => ({
          ...one,
          spec: { ...one.spec, nodeName: `n${i % nodes.length}` },
        }));
        mended([...nodes, first, ...placed], first?.metadata.name);
      }),
    );
  });

  test('is ordered by number, then pod before cluster, then amount', () => {
    const found = mended(JSON.parse(exampleDump()).items, 'search-2');
    expect(found.message).toBe(EXAMPLE_LINE);
    expect(found.remedies.map(([first]) => first?.node).join(' ')).toBe(
      'a-1 a-3 c-3 a-4 a-5 b-1 c-6 a-2 gpu-1 cp-1',
    );
  });

  test('B1-01: two of six replicas fit, until the spread honours taints', () => {
    const nodes = [
      node('n1'),
      node('n2'),
      node('n3', { taints: [{ key: 'node_group', value: 'special', effect: 'NoSchedule' }] }),
    ];
    const spread = {
      topologySpreadConstraints: [{ ...own, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }],
    };
    const running = ['n1', 'n2'].map((nodeName) => pod(nodeName, '1', { nodeName }));
    expect(rows(mended([...nodes, ...running, pod('web', '1', spread)]))).toEqual([
      'n1,n2: set nodeTaintsPolicy: Honor',
      'n3: tolerate node_group=special',
    ]);
    const dump = dumpOf([...nodes, web(6, 'nginx', spread)]);
    const template = podIn(dump, 'deploy/web');
    expect(finished(replicasOf(searchFor(dump, template), diagnose(dump, template)))).toMatchObject(
      {
        count: 2,
        next: {
          message: expect.stringContaining('2 node(s) didn'),
          remedy: { changes: [{ type: 'honor' }] },
        },
      },
    );
  });

  test('B1-02: a rollout that avoids itself is told of maxUnavailable', () => {
    const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [own] } };
    const next = {
      ...pod('web', '1', { affinity }),
      metadata: { name: 'web', labels: { app: 'web', 'pod-template-hash': '2' } },
    };
    expect(
      notes(mended([node('n1'), pod('old', '1', { affinity, nodeName: 'n1' }), next])),
    ).toContain('maxUnavailable: 1');
  });

  test('B1-03: requests count, and those of ended pods do not', () => {
    const others = [
      pod('a', '3880m', { nodeName: 'n1' }),
      pod('b', '1', { nodeName: 'n1' }, { phase: 'Succeeded' }),
    ];
    expect(notes(mended([node('n1'), ...others, pod('web', '1')]))).toContain(
      '4000m − 3880m = 120m < 1000m',
    );
  });

  test("B1-06: the label belongs on the volume's node", () => {
    expect(rows(mended(pinned)).slice(0, 2)).toEqual([
      'node4: label the node app=db',
      'node2: run without the volume data',
    ]);
  });

  test('cuts no container more than it must', () => {
    const asking = (name: string, cpu: number) => ({
      name,
      image: 'a',
      resources: { requests: { cpu } },
    });
    const spec = { containers: [asking('a', 4), asking('b', 1)], initContainers: [asking('c', 6)] };
    const [change] = mended([node('n1'), pod('web', '1', spec)]).remedies[0]?.[0]?.changes ?? [];
    expect(change?.edits.map(({ from, to }) => `${from}→${to}`)).toEqual(['4→3', '6→4']);
  });

  test('names the init container that decides the amount, and no other', () => {
    const init = (name: string, cpu: string, more = {}) => ({
      name,
      image: 'a',
      resources: { requests: { cpu } },
      ...more,
    });
    const said = (cpu: string, initContainers: unknown[], lang: 'en' | 'ko' = 'en') => {
      const found = ask([
        node('n1'),
        pod('old', '2500m', { nodeName: 'n1' }),
        pod('web', cpu, { initContainers }),
      ]);
      return [sayDiagnosis(found, null, lang)[1], ...sayNotes(found, lang)].join('\n');
    };
    const two = [init('wait', '1200m'), init('migrate', '2')];
    expect(said('1', two)).toContain(
      'On n1 it lacks 500m CPU for its init container “migrate”.\nThe pod requests 2 CPU while its init container “migrate” runs, and 1 afterwards.',
    );
    expect(said('1', two, 'ko')).toMatch(/migrate 때문에.*\n.*migrate/);
    expect(said('1', [init('huge', '9')])).toContain('9 CPU while its init container “huge”');
    expect(said('2', two)).not.toContain('init container');
    expect(said('1', [init('side', '1', { restartPolicy: 'Always' })])).not.toContain(
      'init container',
    );
  });

  test('widens the nearest term, and tolerates no dead node', () => {
    const matchExpressions = [{ key: 'disk', operator: 'In', values: ['ssd'] }];
    const affinity = {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: {
          nodeSelectorTerms: [{ matchExpressions }],
        },
      },
    };
    const taints = ['NoSchedule', 'NoExecute'].map((effect) => ({
      key: 'node.kubernetes.io/unreachable',
      effect,
    }));
    const nodes = [
      node('n1', {}, { disk: 'hdd' }),
      node('n2'),
      node('n3', { taints }, { disk: 'ssd' }),
    ];
    expect(rows(mended([...nodes, pod('web', '1', { affinity })]))).toEqual([
      'n3: mend the node (unreachable)',
      'n1: accept disk=hdd too',
      'n2: do without disk In ssd',
    ]);
  });

  test('corrects a slip in a selector or a term', () => {
    const nodeSelectorTerms = [
      { matchExpressions: [{ key: 'pool', operator: 'In', values: ['genral'] }] },
    ];
    const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } };
    const nodes = [node('n1'), node('n2', {}, { pool: 'general' })];
    for (const spec of [{ nodeSelector: { pool: 'genral' } }, { affinity: { nodeAffinity } }])
      expect(rows(mended([...nodes, pod('web', '1', spec)]))[0]).toBe('n2: write pool=general');
  });

  test('lets no name run in a shell', () => {
    expect(kubectl('uncordon', "a';$(b)")).toBe("kubectl uncordon 'a'\\'';$(b)'");
  });
});

describe('a pod of a dump', () => {
  const full = pod('low', '4', { nodeName: 'n1' });
  const mine = { schedulerName: 'mine' };
  const lenient = {
    kind: 'KubeSchedulerConfiguration',
    clientConnection: {},
    profiles: [{ ...mine, plugins: { multiPoint: { disabled: [{ name: 'NodeResourcesFit' }] } } }],
  };
  const pulling = {
    phase: 'Pending',
    containerStatuses: [{ state: { waiting: { reason: 'ImagePullBackOff' } } }],
  };
  test.each([
    [{ state: 'gated', detail: 'a' }, [pod('web', '1', { schedulingGates: [{ name: 'a' }] })]],
    [{ state: 'noScheduler', gaps: ['rules'] }, [pod('web', '1', mine)]],
    [
      { state: 'otherScheduler' },
      [pod('web', '1', mine), pod('a', '1', { ...mine, nodeName: 'n1' })],
    ],
    [{ state: 'fits', node: 'n1', gaps: [] }, [pod('web', '9', mine), lenient]],
    [
      { state: 'preempts', gaps: ['budgets'] },
      [
        full,
        pod('web', '1', { priorityClassName: 'high' }),
        { kind: 'PriorityClass', metadata: { name: 'high' }, value: 9 },
      ],
    ],
    [
      { state: 'nominated', node: 'n1' },
      [full, pod('web', '1', { priority: 9 }, { nominatedNodeName: 'n1' })],
    ],
    [
      { state: 'starting', detail: 'ImagePullBackOff' },
      [pod('web', '1', { nodeName: 'n1' }, pulling)],
    ],
    [{ state: 'placed', feasible: ['n1'] }, [pod('web', '4', { nodeName: 'n1' })]],
  ])('is %o', (expected, objects) => {
    expect(ask([node('n1'), ...objects])).toMatchObject(expected);
  });

  test('is compared with its own condition', () => {
    const status = {
      conditions: [
        {
          type: 'PodScheduled',
          status: 'False',
          message: '0/1 nodes are available: 1 Insufficient cpu.',
        },
      ],
    };
    expect(
      ['9', '1'].map((cpu) => ask([node('n1'), pod('web', cpu, {}, status)]).recorded?.differs),
    ).toEqual(['inWords', 'yes']);
    expect(ask([pod('web', '1', {}, status)])).toMatchObject({ state: 'noNodes', message: '' });
  });

  test('misses no claim and no volume of a kind that was not dumped', () => {
    for (const end of [-1, -2])
      expect(ask(pinned.slice(0, end))).toMatchObject({
        state: 'fits',
        gaps: ['volumes'],
        isCertain: false,
      });
    const other = { kind: 'PersistentVolumeClaim', metadata: { name: 'other' } };
    expect(ask([...pinned.slice(0, -2), other]).message).toContain(
      'persistentvolumeclaim "data" not found',
    );
  });
});

describe('the whole simulation decides what was explained', () => {
  function expectSame(dump: Dump, name: string): void {
    const { message, review } = diagnose(dump, podIn(dump, name));
    const runnable = scenarioOf(dump, podIn(dump, name), releaseIn(dump));
    if (!('document' in runnable)) throw new Error('too large');
    const cluster = new KubeCluster({ ...runnable.document, ready: POD_COMES + 1 });
    const said = cluster.events
      .flatMap((event) => event.notes)
      .find(({ reason }) => reason === 'scheduled' || reason === 'unschedulable');
    if (message === '') expect(review.tied).toContain(said?.data.node);
    else expect(said?.data.message).toBe(message);
  }

  /** No kubelet takes more than it has; images and the counts of budgets are the run's own. */
  function settled({ nodes, pods: [first, ...others] }: SchedulerWorld): Dump {
    const objects: unknown[] = nodes.map((one) => ({
      ...one,
      status: { ...one.status, images: [] },
    }));
    for (const one of others.slice(0, 10)) {
      const [nodeName] = reviewIn(dumpOf([...objects, one]), one.metadata.name).tied;
      if (nodeName) objects.push({ ...one, spec: { ...one.spec, nodeName } });
    }
    return dumpOf([...objects, first]);
  }

  const isFull = process.env.ORRERY_FULL === '1';
  test('in random worlds', () => {
    const property = fc.property(schedulerWorlds, (world) =>
      expectSame(settled(world), world.pods[0]?.metadata.name ?? ''),
    );
    fc.assert(property, { numRuns: isFull ? 100 : 4, endOnFailure: true });
  });

  test('with volumes, devices, long names and a node that is down', () => {
    const down = node('ip-10-0-0-1.ec2.internal', {
      taints: [{ key: 'node.kubernetes.io/unreachable', effect: 'NoSchedule' }],
    });
    expectSame(dumpOf([down, ...pinned]), 'web');
    if (isFull) expectSame(read(exampleDump()), 'search-2');
    const limits = { 'nvidia.com/gpu': 1 };
    expectSame(
      dumpOf([
        { ...node('n1'), status: { capacity: limits } },
        pod('web', '', { containers: [{ name: 'c', resources: { limits } }] }),
      ]),
      'web',
    );
  });

  test('in a namespace that enforces Pod Security', () => {
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    const strict = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default', labels } };
    expectSame(dumpOf([strict, node('n1'), pod('web', '1')]), 'web');
  });

  test('and gets no secret', () => {
    const containers = [
      { name: 'c', image: 'hush', args: ['hush'], env: [{ name: 'A', value: 'hush' }] },
    ];
    const dump = dumpOf([
      node('n1'),
      { ...pod('web', '', { containers }), metadata: { name: 'web', annotations: { a: 'hush' } } },
    ]);
    expect(JSON.stringify(scenarioOf(dump, podIn(dump, 'web'), releaseIn(dump)))).not.toContain(
      'hush',
    );
  });
});

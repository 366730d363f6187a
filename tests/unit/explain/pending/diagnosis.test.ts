import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  describeFix,
  describeRemedy,
  formatDiagnosisHeadline,
  getDiagnosisNotes,
} from '../../../../src/explain/pending/describeDiagnosis';
import {
  buildSearch,
  type Diagnosis,
  diagnose,
  getDumpRelease,
} from '../../../../src/explain/pending/diagnosis';
import { type Dump, runToCompletion } from '../../../../src/explain/pending/dump';
import {
  buildScenarioFromDump,
  POD_ARRIVAL_SECONDS,
} from '../../../../src/explain/pending/dumpScenario';
import { applyEditsToObject, formatKubectlCommand } from '../../../../src/explain/pending/edits';
import {
  createExampleDump,
  EXAMPLE_FAILED_MESSAGE,
} from '../../../../src/explain/pending/exampleDump';
import { computeReplicaFit } from '../../../../src/explain/pending/remedies';
import { reviewScheduling } from '../../../../src/sim/cluster/inspection/scheduler/review';
import { validatePodSpec } from '../../../../src/sim/control-plane/apiserver/kinds/podRules';
import { KubeCluster, webDeployment } from '../../../support/kubeCluster';
import { type SchedulerWorld, schedulerWorlds } from '../../../support/schedulerWorlds';
import { countRuns } from '../../../support/seeds';
import { createDump, diagnosePod, getDumpPod, node, parseDumpText, pod } from './dumps';

const HOST = 'kubernetes.io/hostname';
const selfTerm = { topologyKey: HOST, labelSelector: { matchLabels: { app: 'web' } } };
const formatRemedies = ({ remedies }: Diagnosis) =>
  remedies.map(
    (row) => `${row.map((item) => item.node)}: ${row[0] && describeRemedy(row[0], 'en')}`,
  );
const formatFirstRemedyNotes = ({ remedies }: Diagnosis) =>
  remedies[0]?.[0]?.changes.map((item) => describeFix(item, 'en')[1]).join();

function reviewPodInDump(dump: Dump, name: string) {
  const { profile, pod, snapshot } = buildSearch(dump, getDumpPod(dump, name));
  return reviewScheduling(profile, pod, snapshot);
}

/**
 * Diagnoses a pod, then applies each suggested fix to the objects and checks from scratch that its
 * node becomes feasible.
 */
function diagnoseAndVerifyFixes(objects: readonly unknown[], name = 'web'): Diagnosis {
  const dump = createDump(objects);
  const found = diagnose(dump, getDumpPod(dump, name));
  expect(dump.problems).toEqual([]);
  expect(found.remedies.flat().length + found.feasible.length).toBe(found.review.nodes.length);
  for (const { node, changes, instead } of found.remedies.flat())
    for (const fix of instead.length > 0 ? [changes, instead] : [changes]) {
      const edits = fix.flatMap((part) => part.edits);
      const after = reviewPodInDump(
        {
          ...dump,
          objects: dump.objects.flatMap((object) => applyEditsToObject(object, edits) ?? []),
        },
        name,
      );
      expect(after.nodes.find((item) => item.name === node)?.refusals).toEqual([]);
      expect(validatePodSpec(after.pod.spec, 'spec')).toEqual([]);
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

describe('the smallest suggested change', () => {
  test('makes its node feasible when applied', () => {
    fc.assert(
      fc.property(schedulerWorlds, ({ nodes, pods: [first, ...others] }) => {
        const placed = others.map((item, i) => ({
          ...item,
          spec: { ...item.spec, nodeName: `n${i % nodes.length}` },
        }));
        diagnoseAndVerifyFixes([...nodes, first, ...placed], first?.metadata.name);
      }),
    );
  });

  test('is ordered by number of changes, then pod changes before cluster changes, then amount', () => {
    const found = diagnoseAndVerifyFixes(JSON.parse(createExampleDump()).items, 'search-2');
    expect(found.message).toBe(EXAMPLE_FAILED_MESSAGE);
    expect(found.remedies.map(([first]) => first?.node).join(' ')).toBe(
      'a-1 a-3 c-3 a-4 a-5 b-1 c-6 a-2 gpu-1 cp-1',
    );
  });

  test('is nodeTaintsPolicy: Honor when a tainted node lets only two of six replicas fit', () => {
    const nodes = [
      node('n1'),
      node('n2'),
      node('n3', { taints: [{ key: 'node_group', value: 'special', effect: 'NoSchedule' }] }),
    ];
    const spread = {
      topologySpreadConstraints: [{ ...selfTerm, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }],
    };
    const running = ['n1', 'n2'].map((nodeName) => pod(nodeName, '1', { nodeName }));
    expect(
      formatRemedies(diagnoseAndVerifyFixes([...nodes, ...running, pod('web', '1', spread)])),
    ).toEqual(['n1,n2: set nodeTaintsPolicy: Honor', 'n3: tolerate node_group=special']);
    const dump = createDump([...nodes, webDeployment(6, 'nginx', spread)]);
    const template = getDumpPod(dump, 'deploy/web');
    expect(
      runToCompletion(computeReplicaFit(buildSearch(dump, template), diagnose(dump, template))),
    ).toMatchObject({
      count: 2,
      next: {
        message: expect.stringContaining('2 node(s) didn'),
        remedy: { changes: [{ type: 'honor' }] },
      },
    });
  });

  test('mentions maxUnavailable for a rollout blocked by its own anti-affinity', () => {
    const affinity = {
      podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [selfTerm] },
    };
    const next = {
      ...pod('web', '1', { affinity }),
      metadata: { name: 'web', labels: { app: 'web', 'pod-template-hash': '2' } },
    };
    expect(
      formatFirstRemedyNotes(
        diagnoseAndVerifyFixes([node('n1'), pod('old', '1', { affinity, nodeName: 'n1' }), next]),
      ),
    ).toContain('maxUnavailable: 1');
  });

  test('counts requests, except those of finished pods', () => {
    const others = [
      pod('a', '3880m', { nodeName: 'n1' }),
      pod('b', '1', { nodeName: 'n1' }, { phase: 'Succeeded' }),
    ];
    expect(
      formatFirstRemedyNotes(diagnoseAndVerifyFixes([node('n1'), ...others, pod('web', '1')])),
    ).toContain('4000m − 3880m = 120m < 1000m');
  });

  test("puts the missing label on the volume's node", () => {
    expect(formatRemedies(diagnoseAndVerifyFixes(pinned)).slice(0, 2)).toEqual([
      'node4: label the node app=db',
      'node2: run without the volume data',
    ]);
  });

  test("reduces no container's request more than necessary", () => {
    const containerWithCpu = (name: string, cpu: number) => ({
      name,
      image: 'a',
      resources: { requests: { cpu } },
    });
    const spec = {
      containers: [containerWithCpu('a', 4), containerWithCpu('b', 1)],
      initContainers: [containerWithCpu('c', 6)],
    };
    const [change] =
      diagnoseAndVerifyFixes([node('n1'), pod('web', '1', spec)]).remedies[0]?.[0]?.changes ?? [];
    expect(change?.edits.map(({ from, to }) => `${from}→${to}`)).toEqual(['4→3', '6→4']);
  });

  test('names the init container that determines the request, and no other', () => {
    const init = (name: string, cpu: string, more = {}) => ({
      name,
      image: 'a',
      resources: { requests: { cpu } },
      ...more,
    });
    const result = (cpu: string, initContainers: unknown[], lang: 'en' | 'ko' = 'en') => {
      const found = diagnosePod([
        node('n1'),
        pod('old', '2500m', { nodeName: 'n1' }),
        pod('web', cpu, { initContainers }),
      ]);
      return [
        formatDiagnosisHeadline(found, null, lang)[1],
        ...getDiagnosisNotes(found, lang),
      ].join('\n');
    };
    const two = [init('wait', '1200m'), init('migrate', '2')];
    expect(result('1', two)).toContain(
      'On n1 it lacks 500m CPU for its init container “migrate”.\nThe pod requests 2 CPU while its init container “migrate” runs, and 1 afterwards.',
    );
    expect(result('1', two, 'ko')).toMatch(/migrate 때문에.*\n.*migrate/);
    expect(result('1', [init('huge', '9')])).toContain('9 CPU while its init container “huge”');
    expect(result('2', two)).not.toContain('init container');
    expect(result('1', [init('side', '1', { restartPolicy: 'Always' })])).not.toContain(
      'init container',
    );
  });

  test('widens the closest affinity term, and never suggests tolerating a dead node', () => {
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
    expect(
      formatRemedies(diagnoseAndVerifyFixes([...nodes, pod('web', '1', { affinity })])),
    ).toEqual([
      'n3: fix the node (unreachable)',
      'n1: accept disk=hdd too',
      'n2: remove the requirement disk In ssd',
    ]);
  });

  test('corrects a typo in a node selector or an affinity term', () => {
    const nodeSelectorTerms = [
      { matchExpressions: [{ key: 'pool', operator: 'In', values: ['genral'] }] },
    ];
    const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } };
    const nodes = [node('n1'), node('n2', {}, { pool: 'general' })];
    for (const spec of [{ nodeSelector: { pool: 'genral' } }, { affinity: { nodeAffinity } }])
      expect(formatRemedies(diagnoseAndVerifyFixes([...nodes, pod('web', '1', spec)]))[0]).toBe(
        'n2: write pool=general',
      );
  });

  test('quotes names so that a shell cannot execute them', () => {
    expect(formatKubectlCommand('uncordon', "a';$(b)")).toBe("kubectl uncordon 'a'\\'';$(b)'");
  });
});

describe('a pod in a dump', () => {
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
  ])('is diagnosed as %o', (expected, objects) => {
    expect(diagnosePod([node('n1'), ...objects])).toMatchObject(expected);
  });

  test('is compared with its recorded PodScheduled condition', () => {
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
      ['9', '1'].map(
        (cpu) => diagnosePod([node('n1'), pod('web', cpu, {}, status)]).recorded?.differs,
      ),
    ).toEqual(['inWords', 'yes']);
    expect(diagnosePod([pod('web', '1', {}, status)])).toMatchObject({
      state: 'noNodes',
      message: '',
    });
  });

  test('is not blamed for a missing claim or volume whose kind was not dumped', () => {
    for (const end of [-1, -2])
      expect(diagnosePod(pinned.slice(0, end))).toMatchObject({
        state: 'fits',
        gaps: ['volumes'],
        isCertain: false,
      });
    const other = { kind: 'PersistentVolumeClaim', metadata: { name: 'other' } };
    expect(diagnosePod([...pinned.slice(0, -2), other]).message).toContain(
      'persistentvolumeclaim "data" not found',
    );
  });
});

describe('the full simulation agrees with the diagnosis', () => {
  function expectSame(dump: Dump, name: string): void {
    const { message, review } = diagnose(dump, getDumpPod(dump, name));
    const runnable = buildScenarioFromDump(dump, getDumpPod(dump, name), getDumpRelease(dump));
    if (!('document' in runnable)) throw new Error('too large');
    const cluster = new KubeCluster({ ...runnable.document, ready: POD_ARRIVAL_SECONDS + 1 });
    const result = cluster.events
      .flatMap((event) => event.notes)
      .find(({ reason }) => reason === 'scheduled' || reason === 'unschedulable');
    if (message === '') expect(review.tied).toContain(result?.data.node);
    else expect(result?.data.message).toBe(message);
  }

  /**
   * Places pods only where they fit, because a kubelet would reject the rest. Omits images and
   * budgets, which the simulation computes itself.
   */
  function buildSettledDump({ nodes, pods: [first, ...others] }: SchedulerWorld): Dump {
    const objects: unknown[] = nodes.map((item) => ({
      ...item,
      status: { ...item.status, images: [] },
    }));
    for (const item of others.slice(0, 10)) {
      const [nodeName] = reviewPodInDump(createDump([...objects, item]), item.metadata.name).tied;
      if (nodeName) objects.push({ ...item, spec: { ...item.spec, nodeName } });
    }
    return createDump([...objects, first]);
  }

  test('in random worlds', () => {
    const property = fc.property(schedulerWorlds, (world) =>
      expectSame(buildSettledDump(world), world.pods[0]?.metadata.name ?? ''),
    );
    fc.assert(property, { numRuns: countRuns(4), endOnFailure: true });
  });

  test('with volumes, devices, long names and a node that is down', () => {
    const down = node('ip-10-0-0-1.ec2.internal', {
      taints: [{ key: 'node.kubernetes.io/unreachable', effect: 'NoSchedule' }],
    });
    expectSame(createDump([down, ...pinned]), 'web');
    expectSame(parseDumpText(createExampleDump()), 'search-2');
    const limits = { 'nvidia.com/gpu': 1 };
    expectSame(
      createDump([
        { ...node('n1'), status: { capacity: limits } },
        pod('web', '', { containers: [{ name: 'c', resources: { limits } }] }),
      ]),
      'web',
    );
  });

  test('in a namespace that enforces Pod Security', () => {
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    const strict = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default', labels } };
    expectSame(createDump([strict, node('n1'), pod('web', '1')]), 'web');
  });

  test('and its scenario contains no secrets from the dump', () => {
    const containers = [
      { name: 'c', image: 'hush', args: ['hush'], env: [{ name: 'A', value: 'hush' }] },
    ];
    const dump = createDump([
      node('n1'),
      { ...pod('web', '', { containers }), metadata: { name: 'web', annotations: { a: 'hush' } } },
    ]);
    expect(
      JSON.stringify(buildScenarioFromDump(dump, getDumpPod(dump, 'web'), getDumpRelease(dump))),
    ).not.toContain('hush');
  });
});

import { expect, it } from 'vitest';
import { extending, pluginsAt } from '../../../src/components/scheduler/profileConfig';
import type { WrittenProfile } from '../../../src/components/scheduler/schedulerConfig';
import { profileOf } from '../../../src/components/scheduler/sim/profile';
import type { KubeEvent, Lease, Pod } from '../../../src/kube/types';
import { pathText, readDocument } from '../../../src/scenario/read';
import { KubeCluster } from '../../support/kubeCluster';

const RELEASE = { minor: 34, patch: 9, featureGates: {} };
const ALL = [{ name: '*' }];
const PACKING = { name: 'NodeResourcesFit', args: { scoringStrategy: { type: 'MostAllocated' } } };

function create(cluster: KubeCluster, name: string, spec: object = {}, cpu = '1') {
  const containers = [
    { name: 'app', image: name, resources: { requests: { cpu, memory: '2Gi' } } },
  ];
  const metadata = { name, labels: { app: name } };
  const body = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers, ...spec } };
  const ask = { method: 'POST', path: '/api/v1/namespaces/default/pods', body };
  cluster.tell('kubectl/kubectl', { type: 'ASK', ask } as never);
}

/** The node that a new pod gets. */
function place(cluster: KubeCluster, name: string, spec: object = {}) {
  create(cluster, name, spec);
  cluster.for(0.5);
  return cluster.stored<Pod>(`/registry/pods/default/${name}`)[0]?.spec.nodeName;
}

function eventsOf(cluster: KubeCluster, pod: string) {
  return cluster.stored<KubeEvent>(`/registry/events/default/${pod}.`);
}

const profiles = [
  { schedulerName: 'default-scheduler' },
  { schedulerName: 'packer', pluginConfig: [PACKING] },
];
const two = new KubeCluster({
  cluster: { nodes: 2, scheduler: { profiles, others: [{ name: 'mine' }] } },
  ready: 8,
});
place(two, 'db', { nodeName: 'node-a' });

it.each([
  ['default-scheduler', 'node-b'],
  ['packer', 'node-a'],
  ['mine', 'node-b'],
  ['nobody', undefined],
])('a pod that asks for %s gets %s, and events of that name alone', (schedulerName, node) => {
  const cluster = two.fork();
  expect(place(cluster, 'web', { schedulerName })).toBe(node);
  const told = eventsOf(cluster, 'web').filter(({ reason }) => reason.includes('Schedul'));
  expect(told.map((one) => one.reportingComponent)).toEqual(node ? [schedulerName] : []);
});

it.each([
  ['mine', 1],
  ['packer', 0],
])('the same room is given away twice only by two processes: %s', (schedulerName, rejected) => {
  const cluster = two.fork();
  create(cluster, 'one', {}, '3500m');
  create(cluster, 'other', { schedulerName }, '3500m');
  cluster.for(1);
  const pods = cluster.stored<Pod>('/registry/pods/');
  expect(pods.filter(({ status }) => status?.reason === 'OutOfcpu')).toHaveLength(rejected);
});

it('a victim hears of it from the profile of the pod that takes its place', () => {
  const cluster = two.fork();
  const spec = { priorityClassName: 'system-cluster-critical', schedulerName: 'packer' };
  create(cluster, 'vital', { ...spec, nodeSelector: { 'kubernetes.io/hostname': 'node-a' } }, '4');
  const mark = () =>
    cluster
      .stored<Pod>('/registry/pods/default/db')[0]
      ?.status.conditions?.find(({ type }) => type === 'DisruptionTarget');
  cluster.untilTrue(() => mark() !== undefined, 2);
  expect(mark()?.message).toBe('packer: preempting to accommodate a higher priority pod');
  cluster.for(0.5);
  const told = eventsOf(cluster, 'db').find(({ reason }) => reason === 'Preempted');
  expect(told?.reportingComponent).toBe('packer');
});

it('a pod passes the extension points in their order, in three events', () => {
  const cluster = two.fork();
  place(cluster, 'web');
  const notes = cluster.events.flatMap((event) => event.notes).filter(({ data }) => data.through);
  expect(notes.map(({ data }) => String(data.through))).toEqual([
    'PreFilter,Filter',
    'PreScore,Score',
    'NormalizeScore,Reserve,Permit,idle',
  ]);
});

it('a reconfigured scheduler releases its lease, and works by the new rules without waiting for it', () => {
  const cluster = two.fork();
  cluster.act({ do: 'reconfigure', target: 'scheduler', strategy: 'MostAllocated' });
  cluster.for(0.5);
  const [lease] = cluster.stored<Lease>('/registry/leases/kube-system/kube-scheduler');
  expect(lease?.spec.holderIdentity ?? '').toBe('');
  cluster.for(1);
  expect(place(cluster, 'web')).toBe('node-a');
});

it('one that was shut down stays so, and reads its changed file when it is started', () => {
  const cluster = two.fork();
  cluster.act({ do: 'crash', target: 'scheduler', signal: 'TERM' });
  cluster.for(0.5);
  cluster.act({ do: 'reconfigure', target: 'scheduler', strategy: 'MostAllocated' });
  cluster.for(2);
  expect(place(cluster, 'early')).toBeUndefined();
  cluster.act({ do: 'restart', target: 'scheduler' });
  cluster.for(0.5);
  expect(place(cluster, 'web')).toBe('node-a');
});

it('without leader election it works and has no lease', () => {
  const scheduler = { leaderElection: { leaderElect: false } };
  const cluster = new KubeCluster({ cluster: { nodes: 1, scheduler }, ready: 8 });
  expect(place(cluster, 'web')).toBe('node-a');
  expect(cluster.stored('/registry/leases/kube-system/kube-scheduler')).toEqual([]);
});

it('a point goes before multiPoint, and that before the defaults', () => {
  const written: WrittenProfile = {
    plugins: {
      multiPoint: { enabled: [{ name: 'TaintToleration' }, { name: 'ImageLocality', weight: 4 }] },
      filter: {
        enabled: [{ name: 'NodeResourcesFit' }],
        disabled: [{ name: 'NodeUnschedulable' }],
      },
      score: { enabled: [{ name: 'ImageLocality', weight: 7 }] },
    },
  };
  expect(pluginsAt(written, 'score').slice(0, 3)).toEqual([
    { name: 'ImageLocality', weight: 7 },
    { name: 'TaintToleration', weight: 1 },
    { name: 'NodeAffinity', weight: 2 },
  ]);
  const filters = profileOf(RELEASE, written).flatMap(({ plugin }) =>
    plugin.filter ? plugin.name : [],
  );
  expect(filters.slice(0, 2)).toEqual(['NodeResourcesFit', 'NodeName']);
});

it.each([
  [{ podInitialBackoffSeconds: 11 }, 'podInitialBackoffSeconds', /less/],
  [{ others: [{ name: 'node-a' }] }, 'others[0].name', /name of its own/],
  [{ profiles: [profiles[0], profiles[0]] }, 'profiles[1].schedulerName', /of its own/],
  [{ profiles: [profiles[1], {}] }, 'profiles[1]', /schedulerName/],
  [
    { profiles: [{ plugins: { bind: { disabled: ALL } } }] },
    'profiles[0].plugins',
    /DefaultBinder/,
  ],
  [{ profiles: [{ plugins: { preScore: { disabled: ALL } } }] }, 'profiles[0].plugins', /preScore/],
  [{ profiles: [{ plugins: { scores: {} } }] }, 'profiles[0].plugins.scores', /"score"/],
  [
    { profiles: [{ plugins: { score: { enabled: [{ name: 'NodePorts' }] } } }] },
    'profiles[0].plugins.score.enabled[0].name',
    extending('score').join(', '),
  ],
  [
    { profiles: [{ pluginConfig: [{ ...PACKING, args: { resources: [] } }] }] },
    'profiles[0].pluginConfig[0].args.resources',
    /scoringStrategy/,
  ],
])('%j is refused at %s', (scheduler, path, remedy) => {
  const head = { apiVersion: 'orrery/v1', kind: 'Scenario', metadata: { name: 't', title: 'T' } };
  const read = readDocument({ ...head, until: '1s', cluster: { nodes: 1, scheduler } });
  const [first] = 'findings' in read ? read.findings : [];
  expect(pathText(first?.path ?? [])).toBe(`cluster.scheduler.${path}`);
  expect(first?.remedy).toMatch(remedy);
});

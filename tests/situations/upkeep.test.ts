import { describe, expect, test } from 'vitest';
import { STRATEGIC } from '../../src/components/controllers/sim/machinery/owning';
import { isReady } from '../../src/components/controllers/sim/machinery/pods';
import type { SimEvent } from '../../src/kernel/types';
import type { ApiRequest, ApiResponse } from '../../src/kube/api';
import type { EndpointSlice } from '../../src/kube/endpoints';
import type { KubeEvent, Namespace, Node, Pod, ReplicaSet } from '../../src/kube/types';
import recorded from '../conformance/vectors/kubectl/policy-drain-daemonset.json';
import { KubeCluster, upstream, web } from '../support/kubeCluster';

/** What stays, goes or never comes when people delete, drain and switch off. */

/** Minutes pass here: etcd seldom looks at its clock, and the manager keeps no lease. */
function boot(nodes: number, objects: readonly object[], kubeVersion = '1.34.9') {
  const etcd = { members: 1, heartbeat: '500ms', election: '2500ms' };
  const controllers = { flags: { 'leader-elect': false } };
  const cluster = { nodes, etcd, controllers };
  const booted = new KubeCluster({ cluster, kubeVersion, ready: 15 });
  booted.type({ do: 'apply', objects });
  booted.for(10);
  return booted;
}

const QUICK = { terminationGracePeriodSeconds: 1 };
const object = (apiVersion: string, kind: string, name: string, rest: object = {}) => ({
  apiVersion,
  kind,
  metadata: { name },
  ...rest,
});
const service = (name: string, port = 80) =>
  object('v1', 'Service', name, {
    spec: { selector: { app: 'web' }, ports: [{ port, targetPort: 80 }] },
  });
const named = (name: string, namespace = 'default') => ({
  object: name,
  namespace,
  selector: '',
  first: null,
});
const scale = (cluster: KubeCluster, replicas: number) =>
  cluster.type({ do: 'scale', ...named('deployment/web'), replicas });
const remove = (cluster: KubeCluster, name: string, more = {}) =>
  cluster.type({ do: 'delete', ...named(name), gracePeriod: null, ...more });

const pods = (cluster: KubeCluster) => cluster.stored<Pod>('/registry/pods/');
const node = (cluster: KubeCluster, name: string) =>
  cluster.stored<Node>(`/registry/minions/${name}`)[0];
const said = (cluster: KubeCluster, reason: string) =>
  cluster.stored<KubeEvent>('/registry/events/').filter((one) => one.reason === reason);
const asked = ({ events }: KubeCluster, method: string, path: RegExp) =>
  events.filter(({ from, body }) => {
    const request = body as ApiRequest;
    const isOwn = from.startsWith('apiserver/');
    return (
      !isOwn && body.type === 'ApiRequest' && request.method === method && path.test(request.path)
    );
  });
const gaps = (events: readonly SimEvent[]) =>
  events.slice(1).map(({ at }, i) => (at - (events[i] as SimEvent).at) / 1e6);

// kubernetes/kubernetes#108372
describe('B1-07: two Deployments with one selector and template', () => {
  const twin = (name: string) => ({ ...web(3, 'nginx:1', QUICK), metadata: { name } });
  const base = boot(1, [twin('web')]);
  base.type({ do: 'apply', objects: [twin('canary')] });
  base.for(5);
  const sets = (cluster: KubeCluster) =>
    cluster
      .stored<ReplicaSet>('/registry/replicasets/')
      .map(
        ({ metadata: { name, ownerReferences }, spec }) =>
          `${name.split('-')[0]} ${spec.replicas} of ${ownerReferences?.[0]?.name ?? 'nobody'}`,
      );

  test.each([
    ['web', 'canary'],
    ['canary', 'web'],
  ])('the orphan of %s is adopted by %s, and the older ReplicaSet keeps its pods', (gone, heir) => {
    const cluster = base.fork();
    const before = pods(cluster).map(({ metadata }) => metadata.name);
    expect(before).toHaveLength(6);
    expect(remove(cluster, `deployment/${gone}`, { cascade: 'orphan' })).toMatchObject({
      line: `kubectl delete deployment ${gone} --cascade=orphan`,
      output: [`deployment.apps "${gone}" deleted from default namespace`],
    });
    cluster.for(5);
    const older = before.filter((name) => name.startsWith('web'));
    expect(sets(cluster)).toEqual([`canary 0 of ${heir}`, `web 3 of ${heir}`]);
    expect(pods(cluster).map(({ metadata }) => metadata.name)).toEqual(older);

    const deletions = () => asked(cluster, 'DELETE', /pods|replicasets/).length;
    const soFar = deletions();
    remove(cluster, `deployment/${heir}`, { cascade: 'orphan' });
    cluster.for(20);
    expect(sets(cluster)).toEqual(['canary 0 of nobody', 'web 3 of nobody']);
    expect(pods(cluster).map(({ metadata }) => metadata.name)).toEqual(older);
    expect(deletions()).toBe(soFar);
  });

  test('the causes read delete, orphan, adopt, scale down', () => {
    const cluster = Object.assign(base.fork(), { events: [...base.events] });
    remove(cluster, 'deployment/web', { cascade: 'orphan' });
    cluster.for(1);
    const patches = asked(cluster, 'PATCH', /replicasets\/web-/);
    const chain = [
      asked(cluster, 'DELETE', /deployments/)[0],
      patches.find(({ body }) => JSON.stringify(body).includes('"$patch":"delete"')),
      patches.find(({ body }) => JSON.stringify(body).includes('"name":"canary"')),
      cluster.events.findLast(({ notes }) =>
        notes.some(({ reason, data }) => reason === 'scaled' && data.to === 0),
      ),
    ] as SimEvent[];
    for (const [i, effect] of chain.slice(1).entries())
      expect(upstream(cluster.events, effect).has(chain[i]?.id ?? -1), `link ${i}`).toBe(true);
  });

  test.each(['background', 'foreground'])('in the %s only its own pods go', (cascade) => {
    const cluster = base.fork();
    remove(cluster, 'deployment/web', { cascade });
    // kubectl returns when the Deployment has gone.
    expect(pods(cluster)).toHaveLength(cascade === 'foreground' ? 3 : 6);
    cluster.for(5);
    expect([sets(cluster), pods(cluster).length]).toEqual([['canary 3 of canary'], 3]);
  });
});

// kubernetes/kubernetes#74689, rancher/rke2#3913
describe('B1-10: a worker is switched off under a StatefulSet and a Deployment', () => {
  const labels = { app: 'api' };
  const template = { ...web(3).spec.template, metadata: { labels } };
  const api = object('apps/v1', 'Deployment', 'api', {
    spec: { replicas: 3, selector: { matchLabels: labels }, template },
  });
  const on = (cluster: KubeCluster, isThere = true) =>
    pods(cluster)
      .filter(({ spec }) => (spec.nodeName === 'node-b') === isThere)
      .map((pod) => {
        const state = pod.metadata.deletionTimestamp ? 'Terminating' : `ready=${isReady(pod)}`;
        return `${pod.metadata.name.slice(0, 3)} ${state}`;
      });
  const endpoints = (cluster: KubeCluster) =>
    cluster
      .stored<EndpointSlice>('/registry/endpointslices/default/web-')
      .flatMap((slice) => slice.endpoints ?? [])
      .flatMap(({ nodeName, conditions }) => (nodeName === 'node-b' ? conditions?.ready : []));
  const readiness = (cluster: KubeCluster) =>
    node(cluster, 'node-b')?.status.conditions?.find(({ type }) => type === 'Ready');

  const off = boot(3, [{ ...web(3), kind: 'StatefulSet' }, api, service('web')]);
  const victim = pods(off).find(
    ({ metadata, spec }) => spec.nodeName === 'node-b' && metadata.name.startsWith('web'),
  ) as Pod;
  const successor = (cluster: KubeCluster) =>
    pods(cluster).find(
      ({ metadata }) =>
        metadata.name === victim.metadata.name && metadata.uid !== victim.metadata.uid,
    );
  off.act({ do: 'crash', target: 'node-b', signal: 'KILL' });
  /** Each as it stands so many seconds later. */
  const [early, noticed, patient, late] = [39, 17, 283, 120].map((seconds) => {
    off.for(seconds);
    return off.fork();
  }) as [KubeCluster, KubeCluster, KubeCluster, KubeCluster];

  test('after its grace period it is Unknown and tainted, and its endpoint is not ready', () => {
    expect([readiness(early)?.status, endpoints(early)]).toEqual(['True', [true]]);
    expect(readiness(noticed)).toMatchObject({ status: 'Unknown', reason: 'NodeStatusUnknown' });
    expect(
      node(noticed, 'node-b')
        ?.spec.taints?.map(({ key, effect }) => `${key}:${effect}`)
        .sort(),
    ).toEqual([
      'node.kubernetes.io/unreachable:NoExecute',
      'node.kubernetes.io/unreachable:NoSchedule',
    ]);
    expect(endpoints(noticed)).toEqual([false]);
  });

  test('after tolerationSeconds both pods are Terminating for good; only the Deployment gets another', () => {
    expect(on(patient)).toEqual(['api ready=false', 'web ready=false']);
    expect(pods(patient)).toHaveLength(6);
    expect([on(late), endpoints(late)]).toEqual([['api Terminating', 'web Terminating'], [false]]);
    expect(on(late, false).join()).toBe(
      'api ready=true,api ready=true,api ready=true,web ready=true,web ready=true',
    );
  });

  const taint = { key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' };
  test.each<[string, (cluster: KubeCluster) => unknown, least: number, most: number]>([
    ['the Node is deleted', (cluster) => remove(cluster, 'node/node-b'), 40, 61],
    [
      'it is out of service',
      (cluster) =>
        cluster.type({
          do: 'taint',
          node: 'node-b',
          changes: [`${taint.key}=nodeshutdown:${taint.effect}`],
        }),
      0,
      21,
    ],
    [
      'the pod is forced',
      (cluster) => remove(cluster, `pod/${victim.metadata.name}`, { gracePeriod: 0 }),
      0,
      1,
    ],
    ['it is switched on', (cluster) => cluster.act({ do: 'restart', target: 'node-b' }), 0, 15],
  ])('the pod returns under its name when %s', (_, free, least, most) => {
    const cluster = late.fork();
    free(cluster);
    while (!successor(cluster) && cluster.now < late.now + most) cluster.for(0.5);
    expect(successor(cluster)).toBeDefined();
    expect(cluster.now - late.now).toBeGreaterThanOrEqual(least);
    cluster.for(15);
    const pod = successor(cluster) as Pod;
    expect([isReady(pod), endpoints(cluster)]).toEqual([
      true,
      pod.spec.nodeName === 'node-b' ? [true] : [],
    ]);
  });
});

// kubernetes/kubernetes#75788
describe('B1-11: an APIService without an endpoint, and another namespace', () => {
  const NAME = 'v1beta1.metrics.k8s.io';
  const spec = {
    service: { name: 'metrics', namespace: 'default' },
    group: 'metrics.k8s.io',
    version: 'v1beta1',
    groupPriorityMinimum: 100,
    versionPriority: 100,
  };
  const other = (cluster: KubeCluster) =>
    cluster.stored<Namespace>('/registry/namespaces/other')[0];
  function stuck(release?: string) {
    const objects = [
      web(0),
      service('metrics', 443),
      object('apiregistration.k8s.io/v1', 'APIService', NAME, { spec }),
      object('v1', 'Namespace', 'other'),
      { ...object('v1', 'ConfigMap', ''), metadata: { name: 'c', namespace: 'other' } },
    ];
    const cluster = boot(1, objects, release);
    expect(cluster.stored('/registry/configmaps/other/c')).toHaveLength(1);
    cluster.ask('DELETE', '/api/v1/namespaces/other');
    cluster.for(6);
    return cluster;
  }

  test.each([
    ['1.34.9', 'stale GroupVersion discovery: metrics.k8s.io/v1beta1'],
    ['1.26.15', 'the server is currently unable to handle the request'],
  ])('in %s the ConfigMap goes, and the namespace stays and says why', (release, why) => {
    const cluster = stuck(release);
    expect(cluster.stored('/registry/configmaps/other/')).toEqual([]);
    expect(other(cluster)?.status?.phase).toBe('Terminating');
    expect(
      other(cluster)?.status?.conditions?.filter(({ status }) => status === 'True'),
    ).toMatchObject([
      {
        type: 'NamespaceDeletionDiscoveryFailure',
        reason: 'DiscoveryFailed',
        message: `Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: ${why}`,
      },
    ]);
  });

  test('it goes at the next try when the APIService is deleted or its pod is back', () => {
    const cluster = stuck();
    cluster.for(70);
    expect(other(cluster)).toBeDefined();
    const [deleted, revived] = [cluster.fork(), cluster.fork()];
    remove(deleted, `apiservice/${NAME}`);
    scale(revived, 1);
    for (const freed of [deleted, revived]) {
      freed.for(61);
      expect(other(freed)).toBeUndefined();
    }
  });
});

const drain = (name: string, flags = {}) => ({
  do: 'drain',
  node: name,
  ignoreDaemonSets: false,
  deleteEmptyDirData: false,
  force: false,
  timeout: 0,
  ...flags,
});

// kubernetes/kubernetes#66811
describe('B1-12: the node of the only replica is drained, under a budget', () => {
  const budget = (spec: object, name = 'web') =>
    object('policy/v1', 'PodDisruptionBudget', name, {
      spec: { selector: { matchLabels: { app: 'web' } }, ...spec },
    });
  const base = boot(2, [web(1, 'nginx:1', QUICK)]);
  const [{ metadata, spec }] = pods(base) as [Pod];
  const [name, host = ''] = [metadata.name, spec.nodeName];
  const failed = `error when evicting pods/"${name}" -n "default"`;
  const TRY = [
    `evicting pod default/${name}`,
    `${failed} (will retry after 5s): Cannot evict pod as it would violate the pod's disruption budget.`,
  ];
  function draining(budgets: readonly object[], flags = {}) {
    const cluster = base.fork();
    cluster.type({ do: 'apply', objects: budgets });
    cluster.for(1);
    cluster.act(drain(host, flags));
    return cluster;
  }

  test('429 every 5 s, and no replacement is begun; with a second replica the next try succeeds', () => {
    const cluster = draining([budget({ minAvailable: 1 })]);
    cluster.for(31);
    expect(cluster.commands.at(-1)).toMatchObject({
      line: `kubectl drain ${host}`,
      endedAt: null,
      output: [`node/${host} cordoned`, ...Array(7).fill(TRY).flat()],
    });
    expect(gaps(asked(cluster, 'POST', /eviction$/)).map(Math.round)).toEqual(Array(6).fill(5));
    expect(cluster.events.filter(({ body }) => (body as ApiResponse).code === 429)).toHaveLength(7);
    expect([node(cluster, host)?.spec.unschedulable, pods(cluster).length]).toEqual([true, 1]);
    const { length } = cluster.commands;
    scale(cluster, 2);
    cluster.for(10);
    expect(cluster.commands[length - 1]?.output.slice(15)).toEqual([
      TRY[0],
      `pod/${name} evicted`,
      `node/${host} drained`,
    ]);
    expect(pods(cluster).map((pod) => pod.spec.nodeName === host)).toEqual([false, false]);
  });

  test.each([
    [{ minAvailable: '1%' }, false],
    [{ maxUnavailable: 0 }, false],
    [{ maxUnavailable: '1%' }, true],
    [{ minAvailable: 0 }, true],
  ])('%j lets it end: %s', (terms, ends) => {
    const cluster = draining([budget(terms)]);
    cluster.for(6);
    expect(cluster.commands.at(-1)?.output.at(-1)).toBe(ends ? `node/${host} drained` : TRY[1]);
  });

  test('a rollout gets the pod off the node, and so ends the drain', () => {
    const cluster = draining([budget({ minAvailable: 1 })]);
    const { length } = cluster.commands;
    cluster.act({ do: 'apply', objects: [web(1, 'nginx:2', QUICK)] });
    cluster.for(16);
    expect(cluster.commands[length]?.output.at(-1)).toBe(`node/${host} drained`);
  });

  test.each([
    [[budget({ minAvailable: 1 })], [...TRY, ...TRY], 'global timeout reached: 7s'],
    [
      [budget({ minAvailable: 0 }), budget({ minAvailable: 0 }, 'second')],
      [],
      'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
    ],
  ])('it gives up in the words of the recording (%#)', (budgets, tries, why) => {
    const cluster = draining(budgets, { timeout: 7 });
    cluster.for(11);
    expect(cluster.commands.at(-1)).toMatchObject({
      failed: true,
      output: [
        `node/${host} cordoned`,
        ...tries,
        TRY[0],
        `There are pending pods in node "${host}" when an error occurred: ${failed}: ${why}`,
        `pod/${name}`,
        `error: unable to drain node "${host}" due to error: ${failed}: ${why}, continuing command...`,
        'There are pending nodes to be drained:',
        ` ${host}`,
        `${failed}: ${why}`,
      ],
    });
  });

  test('on a dead node the eviction is granted, and the pod never ends', () => {
    const cluster = base.fork();
    cluster.act({ do: 'crash', target: host, signal: 'KILL' });
    expect(cluster.type(drain(host, { timeout: 5 })).output.at(-1)).toBe(
      `error when waiting for pod "${name}" in namespace "default" to terminate: context deadline exceeded`,
    );
  });
});

test('a drain refuses and spares the pods that the real kubectl did', () => {
  const { setup, steps } = recorded;
  const cluster = boot(1, setup.slice(1));
  // Suffixes are drawn, and the real one tells its objections and evicts in any order.
  const plain = (text: string) =>
    text
      .replaceAll('node-1', 'node-a')
      .replaceAll(/(agent|cache)-[\w-]+/g, '$1')
      .split(/\n|[,;] |[[\]]|Warning: /)
      .filter(Boolean)
      .sort();
  for (const { run, stdout, stderr, exit } of steps.filter((one) => one.run.includes('drain'))) {
    const { line, output, failed } = cluster.type(
      drain('node-a', {
        ignoreDaemonSets: run.includes('--ignore'),
        deleteEmptyDirData: run.includes('--delete'),
        force: run.includes('--force'),
      }),
    );
    expect([plain(line), plain(output.join('\n')), failed]).toEqual([
      plain(run),
      plain(stdout + stderr),
      exit === 1,
    ]);
  }
  expect(
    pods(cluster).flatMap(({ metadata, spec }) => (spec.nodeName ? plain(metadata.name) : [])),
  ).toEqual(['agent']);
});

// kubernetes-sigs/kubebuilder#3052
describe('B1-15: a Deployment serves the webhook that is asked about its own pods', () => {
  const PATH = '/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations';
  const name = 'mpod.kb.io';
  const locked = boot(1, [web(1, 'nginx:1', QUICK), service('hook', 443)]);
  const webhook = {
    name,
    clientConfig: { service: { name: 'hook', namespace: 'default', path: '/mutate-v1-pod' } },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
    failurePolicy: 'Fail',
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  locked.create(PATH, { metadata: { name: 'hook' }, webhooks: [webhook] });
  scale(locked, 0);
  locked.for(4);
  scale(locked, 1);
  locked.for(25);

  test('0/1, with tries that grow further apart', () => {
    expect(pods(locked)).toEqual([]);
    expect(said(locked, 'FailedCreate').map(({ message }) => message)).toEqual([
      'Error creating: Internal error occurred: failed calling webhook "mpod.kb.io": failed to call webhook: Post "https://hook.default.svc:443/mutate-v1-pod?timeout=10s": no endpoints available for service "hook"',
    ]);
    const [a = 0, b = 0, c = 0] = gaps(asked(locked, 'POST', /pods$/)).slice(-3);
    expect([b / a, c / b].map(Math.round)).toEqual([2, 2]);
  });

  const change = (more: object) => (cluster: KubeCluster) =>
    cluster.ask('PATCH', `${PATH}/hook`, { webhooks: [{ name, ...more }] }, STRATEGIC);
  const without = (key: string, value: string) => ({
    matchExpressions: [{ key, operator: 'NotIn', values: [value] }],
  });
  const NAMESPACE = 'kubernetes.io/metadata.name';
  test.each<[string, number, (cluster: KubeCluster) => unknown]>([
    ['policy Ignore', 1, change({ failurePolicy: 'Ignore' })],
    ['leaving its namespace out', 1, change({ namespaceSelector: without(NAMESPACE, 'default') })],
    ['leaving another one out', 0, change({ namespaceSelector: without(NAMESPACE, 'other') })],
    ['leaving its pods out', 1, change({ objectSelector: without('app', 'web') })],
    ['deleting the configuration', 1, (cluster) => cluster.ask('DELETE', `${PATH}/hook`)],
  ])('%s gives %i/1 at the next try', (_, count, free) => {
    const cluster = locked.fork();
    free(cluster);
    cluster.for(1);
    expect(pods(cluster)).toEqual([]);
    cluster.for(25);
    expect(pods(cluster).filter(isReady)).toHaveLength(count);
  });
});

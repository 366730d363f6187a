/** Reported situations around deleting objects, draining nodes and powering them off. */

import { describe, expect, test } from 'vitest';
import type { SimEvent } from '../../../../../src/sim/base/kernel/types';
import type { ApiRequest, ApiResponse } from '../../../../../src/sim/kube/api/api';
import { isReady } from '../../../../../src/sim/kube/api/conditions';
import type { EndpointSlice } from '../../../../../src/sim/kube/api/endpoints';
import type {
  KubeEvent,
  Namespace,
  Node,
  Pod,
  ReplicaSet,
} from '../../../../../src/sim/kube/api/types';
import { STRATEGIC_PATCH_HEADERS } from '../../../../../src/sim/kube/controller-runtime/controllerRef';
import recorded from '../../../../conformance/vectors/kubectl/policy-drain-daemonset.json';
import { getCausalAncestors, KubeCluster, webDeployment } from '../../../../support/kubeCluster';

/**
 * These tests run for minutes of simulated time, so etcd has slow timers and leader election is
 * off.
 */
function boot(nodes: number, objects: readonly object[], kubeVersion = '1.34.9') {
  const etcd = { members: 1, heartbeat: '500ms', election: '2500ms' };
  const controllers = { flags: { 'leader-elect': false } };
  const cluster = { nodes, etcd, controllers };
  const booted = new KubeCluster({ cluster, kubeVersion, ready: 15 });
  booted.runCommand({ do: 'apply', objects });
  booted.runFor(10);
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
const selectByName = (name: string, namespace = 'default') => ({
  object: name,
  namespace,
  selector: '',
  first: null,
});
const scale = (cluster: KubeCluster, replicas: number) =>
  cluster.runCommand({ do: 'scale', ...selectByName('deployment/web'), replicas });
const remove = (cluster: KubeCluster, name: string, more = {}) =>
  cluster.runCommand({ do: 'delete', ...selectByName(name), gracePeriod: null, ...more });

const pods = (cluster: KubeCluster) => cluster.listStored<Pod>('/registry/pods/');
const node = (cluster: KubeCluster, name: string) =>
  cluster.listStored<Node>(`/registry/minions/${name}`)[0];
const findEvents = (cluster: KubeCluster, reason: string) =>
  cluster.listStored<KubeEvent>('/registry/events/').filter((item) => item.reason === reason);
const findClientRequests = ({ events }: KubeCluster, method: string, path: RegExp) =>
  events.filter(({ from, body }) => {
    const request = body as ApiRequest;
    const isOwn = from.startsWith('apiserver/');
    return (
      !isOwn && body.type === 'ApiRequest' && request.method === method && path.test(request.path)
    );
  });
const getGapSeconds = (events: readonly SimEvent[]) =>
  events.slice(1).map(({ at }, i) => (at - (events[i] as SimEvent).at) / 1e6);

// kubernetes/kubernetes#108372
describe('two Deployments with the same selector and template', () => {
  const twin = (name: string) => ({ ...webDeployment(3, 'nginx:1', QUICK), metadata: { name } });
  const base = boot(1, [twin('web')]);
  base.runCommand({ do: 'apply', objects: [twin('canary')] });
  base.runFor(5);
  const sets = (cluster: KubeCluster) =>
    cluster
      .listStored<ReplicaSet>('/registry/replicasets/')
      .map(
        ({ metadata: { name, ownerReferences }, spec }) =>
          `${name.split('-')[0]} ${spec.replicas} of ${ownerReferences?.[0]?.name ?? 'nobody'}`,
      );

  test.each([
    ['web', 'canary'],
    ['canary', 'web'],
  ])(
    'the orphan of %s is adopted by %s, and the older ReplicaSet keeps its pods',
    (gone, adopter) => {
      const cluster = base.fork();
      const before = pods(cluster).map(({ metadata }) => metadata.name);
      expect(before).toHaveLength(6);
      expect(remove(cluster, `deployment/${gone}`, { cascade: 'orphan' })).toMatchObject({
        line: `kubectl delete deployment ${gone} --cascade=orphan`,
        output: [`deployment.apps "${gone}" deleted from default namespace`],
      });
      cluster.runFor(5);
      const older = before.filter((name) => name.startsWith('web'));
      expect(sets(cluster)).toEqual([`canary 0 of ${adopter}`, `web 3 of ${adopter}`]);
      expect(pods(cluster).map(({ metadata }) => metadata.name)).toEqual(older);

      const deletions = () => findClientRequests(cluster, 'DELETE', /pods|replicasets/).length;
      const soFar = deletions();
      remove(cluster, `deployment/${adopter}`, { cascade: 'orphan' });
      cluster.runFor(20);
      expect(sets(cluster)).toEqual(['canary 0 of nobody', 'web 3 of nobody']);
      expect(pods(cluster).map(({ metadata }) => metadata.name)).toEqual(older);
      expect(deletions()).toBe(soFar);
    },
  );

  test('the causal chain is delete, orphan, adopt, scale down', () => {
    const cluster = Object.assign(base.fork(), { events: [...base.events] });
    remove(cluster, 'deployment/web', { cascade: 'orphan' });
    cluster.runFor(1);
    const patches = findClientRequests(cluster, 'PATCH', /replicasets\/web-/);
    const chain = [
      findClientRequests(cluster, 'DELETE', /deployments/)[0],
      patches.find(({ body }) => JSON.stringify(body).includes('"$patch":"delete"')),
      patches.find(({ body }) => JSON.stringify(body).includes('"name":"canary"')),
      cluster.events.findLast(({ notes }) =>
        notes.some(({ reason, data }) => reason === 'scaled' && data.to === 0),
      ),
    ] as SimEvent[];
    for (const [i, effect] of chain.slice(1).entries())
      expect(getCausalAncestors(cluster.events, effect).has(chain[i]?.id ?? -1), `link ${i}`).toBe(
        true,
      );
  });

  test.each(['background', 'foreground'])(
    "a %s deletion removes only the Deployment's own pods",
    (cascade) => {
      const cluster = base.fork();
      remove(cluster, 'deployment/web', { cascade });
      // kubectl returns once the Deployment is gone.
      expect(pods(cluster)).toHaveLength(cascade === 'foreground' ? 3 : 6);
      cluster.runFor(5);
      expect([sets(cluster), pods(cluster).length]).toEqual([['canary 3 of canary'], 3]);
    },
  );
});

// kubernetes/kubernetes#74689, rancher/rke2#3913
describe('a worker node is powered off under a StatefulSet and a Deployment', () => {
  const labels = { app: 'api' };
  const template = { ...webDeployment(3).spec.template, metadata: { labels } };
  const api = object('apps/v1', 'Deployment', 'api', {
    spec: { replicas: 3, selector: { matchLabels: labels }, template },
  });
  const describePodsOnNodeB = (cluster: KubeCluster, isThere = true) =>
    pods(cluster)
      .filter(({ spec }) => (spec.nodeName === 'node-b') === isThere)
      .map((pod) => {
        const state = pod.metadata.deletionTimestamp ? 'Terminating' : `ready=${isReady(pod)}`;
        return `${pod.metadata.name.slice(0, 3)} ${state}`;
      });
  const endpoints = (cluster: KubeCluster) =>
    cluster
      .listStored<EndpointSlice>('/registry/endpointslices/default/web-')
      .flatMap((slice) => slice.endpoints ?? [])
      .flatMap(({ nodeName, conditions }) => (nodeName === 'node-b' ? conditions?.ready : []));
  const readiness = (cluster: KubeCluster) =>
    node(cluster, 'node-b')?.status.conditions?.find(({ type }) => type === 'Ready');

  const off = boot(3, [{ ...webDeployment(3), kind: 'StatefulSet' }, api, service('web')]);
  const victim = pods(off).find(
    ({ metadata, spec }) => spec.nodeName === 'node-b' && metadata.name.startsWith('web'),
  ) as Pod;
  const successor = (cluster: KubeCluster) =>
    pods(cluster).find(
      ({ metadata }) =>
        metadata.name === victim.metadata.name && metadata.uid !== victim.metadata.uid,
    );
  off.runAction({ do: 'crash', target: 'node-b', signal: 'KILL' });
  /** Forks of the cluster, each this many seconds after the previous one. */
  const [early, noticed, beforeEviction, late] = [39, 17, 283, 120].map((seconds) => {
    off.runFor(seconds);
    return off.fork();
  }) as [KubeCluster, KubeCluster, KubeCluster, KubeCluster];

  test('after the grace period the node is Unknown and tainted, and its endpoint is not ready', () => {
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

  test("after tolerationSeconds both pods are stuck Terminating, and only the Deployment's is replaced", () => {
    expect(describePodsOnNodeB(beforeEviction)).toEqual(['api ready=false', 'web ready=false']);
    expect(pods(beforeEviction)).toHaveLength(6);
    expect([describePodsOnNodeB(late), endpoints(late)]).toEqual([
      ['api Terminating', 'web Terminating'],
      [false],
    ]);
    expect(describePodsOnNodeB(late, false).join()).toBe(
      'api ready=true,api ready=true,api ready=true,web ready=true,web ready=true',
    );
  });

  const taint = { key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' };
  test.each<[string, (cluster: KubeCluster) => unknown, least: number, most: number]>([
    ['the Node is deleted', (cluster) => remove(cluster, 'node/node-b'), 40, 61],
    [
      'it is out of service',
      (cluster) =>
        cluster.runCommand({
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
    [
      'it is switched on',
      (cluster) => cluster.runAction({ do: 'restart', target: 'node-b' }),
      0,
      15,
    ],
  ])(
    "the StatefulSet's pod is recreated under its name when %s",
    (_, applyFix, minSeconds, maxSeconds) => {
      const cluster = late.fork();
      applyFix(cluster);
      while (!successor(cluster) && cluster.now < late.now + maxSeconds) cluster.runFor(0.5);
      expect(successor(cluster)).toBeDefined();
      expect(cluster.now - late.now).toBeGreaterThanOrEqual(minSeconds);
      cluster.runFor(15);
      const pod = successor(cluster) as Pod;
      expect([isReady(pod), endpoints(cluster)]).toEqual([
        true,
        pod.spec.nodeName === 'node-b' ? [true] : [],
      ]);
    },
  );
});

// kubernetes/kubernetes#75788
describe('deleting a namespace while an unrelated APIService has no endpoint', () => {
  const NAME = 'v1beta1.metrics.k8s.io';
  const spec = {
    service: { name: 'metrics', namespace: 'default' },
    group: 'metrics.k8s.io',
    version: 'v1beta1',
    groupPriorityMinimum: 100,
    versionPriority: 100,
  };
  const other = (cluster: KubeCluster) =>
    cluster.listStored<Namespace>('/registry/namespaces/other')[0];
  function createStuckNamespace(release?: string) {
    const objects = [
      webDeployment(0),
      service('metrics', 443),
      object('apiregistration.k8s.io/v1', 'APIService', NAME, { spec }),
      object('v1', 'Namespace', 'other'),
      { ...object('v1', 'ConfigMap', ''), metadata: { name: 'c', namespace: 'other' } },
    ];
    const cluster = boot(1, objects, release);
    expect(cluster.listStored('/registry/configmaps/other/c')).toHaveLength(1);
    cluster.request('DELETE', '/api/v1/namespaces/other');
    cluster.runFor(6);
    return cluster;
  }

  test.each([
    ['1.34.9', 'stale GroupVersion discovery: metrics.k8s.io/v1beta1'],
    ['1.26.15', 'the server is currently unable to handle the request'],
  ])(
    'in %s the ConfigMap is deleted, but the namespace stays with a condition that explains why',
    (release, why) => {
      const cluster = createStuckNamespace(release);
      expect(cluster.listStored('/registry/configmaps/other/')).toEqual([]);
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
    },
  );

  test('the namespace is removed on the next try once the APIService is deleted or its pod is back', () => {
    const cluster = createStuckNamespace();
    cluster.runFor(70);
    expect(other(cluster)).toBeDefined();
    const [deleted, revived] = [cluster.fork(), cluster.fork()];
    remove(deleted, `apiservice/${NAME}`);
    scale(revived, 1);
    for (const freed of [deleted, revived]) {
      freed.runFor(61);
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
describe('draining the node of the only replica under a PodDisruptionBudget', () => {
  const budget = (spec: object, name = 'web') =>
    object('policy/v1', 'PodDisruptionBudget', name, {
      spec: { selector: { matchLabels: { app: 'web' } }, ...spec },
    });
  const base = boot(2, [webDeployment(1, 'nginx:1', QUICK)]);
  const [{ metadata, spec }] = pods(base) as [Pod];
  const [name, host = ''] = [metadata.name, spec.nodeName];
  const failed = `error when evicting pods/"${name}" -n "default"`;
  const TRY = [
    `evicting pod default/${name}`,
    `${failed} (will retry after 5s): Cannot evict pod as it would violate the pod's disruption budget.`,
  ];
  function startDrain(budgets: readonly object[], flags = {}) {
    const cluster = base.fork();
    cluster.runCommand({ do: 'apply', objects: budgets });
    cluster.runFor(1);
    cluster.runAction(drain(host, flags));
    return cluster;
  }

  test('eviction gets 429 every 5 s and no replacement starts, until a second replica is added', () => {
    const cluster = startDrain([budget({ minAvailable: 1 })]);
    cluster.runFor(31);
    expect(cluster.commands.at(-1)).toMatchObject({
      line: `kubectl drain ${host}`,
      endedAt: null,
      output: [`node/${host} cordoned`, ...Array(7).fill(TRY).flat()],
    });
    expect(getGapSeconds(findClientRequests(cluster, 'POST', /eviction$/)).map(Math.round)).toEqual(
      Array(6).fill(5),
    );
    expect(cluster.events.filter(({ body }) => (body as ApiResponse).code === 429)).toHaveLength(7);
    expect([node(cluster, host)?.spec.unschedulable, pods(cluster).length]).toEqual([true, 1]);
    const { length } = cluster.commands;
    scale(cluster, 2);
    cluster.runFor(10);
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
  ])('with the budget %j the drain completes: %s', (budgetSpec, ends) => {
    const cluster = startDrain([budget(budgetSpec)]);
    cluster.runFor(6);
    expect(cluster.commands.at(-1)?.output.at(-1)).toBe(ends ? `node/${host} drained` : TRY[1]);
  });

  test('a rollout moves the pod off the node, which completes the drain', () => {
    const cluster = startDrain([budget({ minAvailable: 1 })]);
    const { length } = cluster.commands;
    cluster.runAction({ do: 'apply', objects: [webDeployment(1, 'nginx:1.28', QUICK)] });
    cluster.runFor(16);
    expect(cluster.commands[length]?.output.at(-1)).toBe(`node/${host} drained`);
  });

  test.each([
    [[budget({ minAvailable: 1 })], [...TRY, ...TRY], 'global timeout reached: 7s'],
    [
      [budget({ minAvailable: 0 }), budget({ minAvailable: 0 }, 'second')],
      [],
      'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
    ],
  ])('the drain fails with the same messages as in the recording (%#)', (budgets, tries, why) => {
    const cluster = startDrain(budgets, { timeout: 7 });
    cluster.runFor(11);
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

  test('on a dead node the eviction is granted, but the pod never terminates', () => {
    const cluster = base.fork();
    cluster.runAction({ do: 'crash', target: host, signal: 'KILL' });
    expect(cluster.runCommand(drain(host, { timeout: 5 })).output.at(-1)).toBe(
      `error when waiting for pod "${name}" in namespace "default" to terminate: context deadline exceeded`,
    );
  });
});

test('a drain refuses and skips the same pods as the real kubectl', () => {
  const { setup, steps } = recorded;
  const cluster = boot(1, setup.slice(1));
  // Name suffixes are random, and the real kubectl reports errors and evicts in any order.
  const normalizeOutput = (text: string) =>
    text
      .replaceAll('node-1', 'node-a')
      .replaceAll(/(agent|cache)-[\w-]+/g, '$1')
      .split(/\n|[,;] |[[\]]|Warning: /)
      .filter(Boolean)
      .sort();
  for (const { run, stdout, stderr, exit } of steps.filter((item) => item.run.includes('drain'))) {
    const { line, output, failed } = cluster.runCommand(
      drain('node-a', {
        ignoreDaemonSets: run.includes('--ignore'),
        deleteEmptyDirData: run.includes('--delete'),
        force: run.includes('--force'),
      }),
    );
    expect([normalizeOutput(line), normalizeOutput(output.join('\n')), failed]).toEqual([
      normalizeOutput(run),
      normalizeOutput(stdout + stderr),
      exit === 1,
    ]);
  }
  expect(
    pods(cluster).flatMap(({ metadata, spec }) =>
      spec.nodeName ? normalizeOutput(metadata.name) : [],
    ),
  ).toEqual(['agent']);
});

// kubernetes-sigs/kubebuilder#3052
describe('a Deployment serves the webhook that admits its own pods', () => {
  const PATH = '/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations';
  const name = 'mpod.kb.io';
  const locked = boot(1, [webDeployment(1, 'nginx:1', QUICK), service('hook', 443)]);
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
  locked.runFor(4);
  scale(locked, 1);
  locked.runFor(25);

  test('it stays at 0/1 and retries with exponential backoff', () => {
    expect(pods(locked)).toEqual([]);
    expect(findEvents(locked, 'FailedCreate').map(({ message }) => message)).toEqual([
      'Error creating: Internal error occurred: failed calling webhook "mpod.kb.io": failed to call webhook: Post "https://hook.default.svc:443/mutate-v1-pod?timeout=10s": no endpoints available for service "hook"',
    ]);
    const [a = 0, b = 0, c = 0] = getGapSeconds(findClientRequests(locked, 'POST', /pods$/)).slice(
      -3,
    );
    expect([b / a, c / b].map(Math.round)).toEqual([2, 2]);
  });

  const change = (more: object) => (cluster: KubeCluster) =>
    cluster.request(
      'PATCH',
      `${PATH}/hook`,
      { webhooks: [{ name, ...more }] },
      STRATEGIC_PATCH_HEADERS,
    );
  const without = (key: string, value: string) => ({
    matchExpressions: [{ key, operator: 'NotIn', values: [value] }],
  });
  const NAMESPACE = 'kubernetes.io/metadata.name';
  test.each<[string, number, (cluster: KubeCluster) => unknown]>([
    ['policy Ignore', 1, change({ failurePolicy: 'Ignore' })],
    ['leaving its namespace out', 1, change({ namespaceSelector: without(NAMESPACE, 'default') })],
    ['leaving another one out', 0, change({ namespaceSelector: without(NAMESPACE, 'other') })],
    ['leaving its pods out', 1, change({ objectSelector: without('app', 'web') })],
    ['deleting the configuration', 1, (cluster) => cluster.request('DELETE', `${PATH}/hook`)],
  ])('%s gives %i/1 at the next try', (_, count, applyFix) => {
    const cluster = locked.fork();
    applyFix(cluster);
    cluster.runFor(1);
    expect(pods(cluster)).toEqual([]);
    cluster.runFor(25);
    expect(pods(cluster).filter(isReady)).toHaveLength(count);
  });
});

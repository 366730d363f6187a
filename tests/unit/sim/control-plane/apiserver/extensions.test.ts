/**
 * Tests webhooks, admission policies and APIServices, and the endpoints through which the API
 * server reaches their pods.
 */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { ApiService } from '../../../../../src/sim/control-plane/apiserver/kinds/matchRules';
import type { ApiResponse } from '../../../../../src/sim/kube/api/api';
import type { EndpointSlice, Endpoints, PodCall } from '../../../../../src/sim/kube/api/endpoints';
import type {
  KubeEvent,
  KubeObject,
  Namespace,
  Pod,
  Status,
} from '../../../../../src/sim/kube/api/types';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';
import recorded from './recorded/extensionAnswers.json';

const GROUP = '/apis/admissionregistration.k8s.io/v1';
const API_SERVICES = '/apis/apiregistration.k8s.io/v1/apiservices';
const SERVICES = '/api/v1/namespaces/default/services';
const MAPS = '/api/v1/namespaces/hooks/configmaps';
const MERGE = { 'content-type': 'application/merge-patch+json' };
const RULE = {
  apiGroups: [''],
  apiVersions: ['v1'],
  operations: ['CREATE'],
  resources: ['configmaps'],
};
/** Slow etcd timers, because these tests run for minutes of simulated time. */
const etcd = { members: 1, heartbeat: '500ms', election: '2500ms' };

const base = new KubeCluster({
  cluster: { nodes: 1, etcd },
  objects: [webDeployment(1)],
  ready: 20,
});
base.create('/api/v1/namespaces', { metadata: { name: 'hooks' } });

/** Creates a Service in front of the cluster's only pod. */
function createBackendService(
  cluster: KubeCluster,
  name: string,
  behavior: object = {},
  spec: object = {},
) {
  const annotations = Object.fromEntries(
    Object.entries(behavior).map(([key, value]) => [`orrery/${key}`, value]),
  );
  const ports = [{ name: 'https', port: 443, targetPort: 80 }];
  cluster.create(SERVICES, {
    metadata: { name, annotations },
    spec: { selector: { app: 'web' }, ports, ...spec },
  });
  cluster.runFor(0.1);
}

function createWebhook(cluster: KubeCluster, webhookType: string, name: string, more: object = {}) {
  const clientConfig = { service: { name, namespace: 'default' } };
  const usual = { sideEffects: 'None', admissionReviewVersions: ['v1'], rules: [RULE] };
  const webhooks = [{ name: `${name}.example.org`, clientConfig, ...usual, ...more }];
  cluster.create(`${GROUP}/${webhookType}webhookconfigurations`, { metadata: { name }, webhooks });
  cluster.runFor(0.02);
}

function createBoundPolicy(
  cluster: KubeCluster,
  name: string,
  policy: object,
  binding: object = {},
) {
  const spec = {
    matchConstraints: { resourceRules: [RULE] },
    validations: [{ expression: 'false' }],
    ...policy,
  };
  cluster.create(`${GROUP}/validatingadmissionpolicybindings`, {
    metadata: { name },
    spec: { policyName: name, validationActions: ['Deny'], ...binding },
  });
  const answer = cluster.request('POST', `${GROUP}/validatingadmissionpolicies`, {
    metadata: { name },
    spec,
  });
  cluster.runFor(0.02);
  return answer;
}

function tryCreateConfigMap(cluster: KubeCluster) {
  const { now } = cluster;
  const answer = cluster.request('POST', `${MAPS}?dryRun=All`, {
    metadata: { name: 'x' },
    data: { n: '5' },
  });
  return {
    ...answer,
    message: (answer.body as Status).message,
    took: Math.round(cluster.now - now),
  };
}

const getCauses = ({ body }: ApiResponse) => (body as Status).details?.causes ?? [];
const scale = (cluster: KubeCluster, replicas: number) =>
  cluster.request(
    'PATCH',
    '/apis/apps/v1/namespaces/default/deployments/web/scale',
    { spec: { replicas } },
    MERGE,
  );

describe('admission policies and webhooks, compared with the real server', () => {
  it('their objects are defaulted and validated the same way', () => {
    for (const [resource, object, expected] of recorded.objects) {
      const path = resource === 'apiservices' ? API_SERVICES : `${GROUP}/${resource}`;
      const answer = base.fork().request('POST', `${path}?dryRun=All`, object);
      const causes = getCauses(answer).map(({ field, message }) => `${field}: ${message}`);
      expect.soft(answer.code === 201 ? answer.body : causes).toMatchObject(expected as object);
    }
  });

  it('expressions compile and evaluate the same way', () => {
    const resourceRules = [{ ...RULE, apiGroups: ['apps'], resources: ['deployments'] }];
    const sent = { ...webDeployment(3), metadata: { name: 'web', labels: { team: 'a' } } };
    const all = recorded.expressions.map(([expression], i) => ({ expression, message: `#${i}` }));
    const compileCauses = getCauses(createBoundPolicy(base.fork(), 'p', { validations: all }));
    const getCompileError = (i: number) =>
      compileCauses.find(({ field }) => field?.includes(`[${i}]`))?.message?.replace(/.*?": /, '');
    const cluster = base.fork();
    const validations = all.filter((_, i) => getCompileError(i) === undefined);
    createBoundPolicy(
      cluster,
      'p',
      { matchConstraints: { resourceRules }, validations },
      { validationActions: ['Warn'] },
    );
    const { warnings = [] } = cluster.request(
      'POST',
      '/apis/apps/v1/namespaces/hooks/deployments?dryRun=All',
      sent,
    );
    const results = all.map(({ expression, message }, i) => {
      const [error] = warnings.flatMap((item) =>
        item.split(`'${expression}' resulted in error: `).slice(1),
      );
      return [
        expression,
        getCompileError(i) ?? error ?? !warnings.some((item) => item.endsWith(message)),
      ];
    });
    expect(results).toEqual(recorded.expressions);
  });

  it('request matching, params and failure policies give the same responses', () => {
    const limited = base.fork();
    for (const [name, max] of Object.entries({ low: '1', high: '9' }))
      limited.create(MAPS, { metadata: { name, labels: { limit: 'yes' } }, data: { max } });
    recorded.requests.forEach(({ policy, binding, mutating, validating, answer }, i) => {
      const cluster = limited.fork();
      if (policy) createBoundPolicy(cluster, `case-${i}`, policy, binding);
      else
        createWebhook(
          cluster,
          mutating ? 'mutating' : 'validating',
          'lost',
          mutating ?? validating,
        );
      const { code, warnings, body } = tryCreateConfigMap(cluster);
      const { reason, message, details } = body as Status;
      expect.soft({ code, warnings, reason, message, details }, `case ${i}`).toEqual(answer);
    });
  });
});

it.each([
  ['a text that grows', `['abc']${".map(a, a.replace('', a))".repeat(9)} == []`],
  ['a key that grows', `[1]${'.map(a, [a, a])'.repeat(30)}.all(a, object.data[a] == '')`],
  ['a long duration', `duration('${'1'.repeat(5000)}') > duration('1s')`],
])(
  'an expression with %s hits the cost limit, even where its error would be ignored',
  (_, expression) => {
    const cluster = base.fork();
    createBoundPolicy(cluster, 'p', { validations: [{ expression: `${expression} || true` }] });
    expect(tryCreateConfigMap(cluster).message).toMatch(/cost (limit|budget)/);
  },
);

describe('webhooks', () => {
  const PEM = btoa('-----BEGIN CERTIFICATE-----\nZm9v\n-----END CERTIFICATE-----\n');
  it.each([
    [
      /org": could not get REST client: unable to load root certificates: unable to parse bytes as PEM block$/,
      'Zm9v',
      80,
    ],
    [/:9443: connect: connection refused$/, PEM, 9443],
    [/10s": tls: .* x509: certificate signed by unknown authority$/, PEM, 80],
  ])('report connection failures: %s', (message, caBundle, targetPort) => {
    const cluster = base.fork();
    createBackendService(
      cluster,
      'a',
      { untrusted: 'true' },
      { ports: [{ port: 443, targetPort }] },
    );
    const clientConfig = { caBundle, service: { name: 'a', namespace: 'default' } };
    const lenient = cluster.fork();
    createWebhook(cluster, 'validating', 'a', { clientConfig });
    expect(tryCreateConfigMap(cluster).message).toMatch(message);
    createWebhook(lenient, 'mutating', 'a', { clientConfig, failurePolicy: 'Ignore' });
    expect(tryCreateConfigMap(lenient).code).toBe(201);
  });

  it('mutate an object in sequence, and are reinvoked if they ask for it', () => {
    const cluster = base.fork();
    for (const name of 'abc')
      createBackendService(cluster, name, { label: `${name}=yes,last=${name}`, delay: '1s' });
    createWebhook(cluster, 'mutating', 'c', { objectSelector: { matchLabels: { b: 'yes' } } });
    createWebhook(cluster, 'mutating', 'b', { reinvocationPolicy: 'IfNeeded' });
    createWebhook(cluster, 'mutating', 'a');
    const { body, took } = tryCreateConfigMap(cluster);
    expect((body as KubeObject).metadata.labels).toEqual({
      a: 'yes',
      b: 'yes',
      c: 'yes',
      last: 'b',
    });
    const calls = cluster.events.filter((item) => item.body.type === 'PodCall');
    expect([calls.map((item) => (item.body as PodCall).name[0]).join(''), took]).toEqual([
      'abcb',
      4,
    ]);
  });

  it('validate in parallel, and the first denial is returned once all have responded', () => {
    const cluster = base.fork();
    createBackendService(cluster, 'a', { deny: 'late', delay: '3s', warn: 'take care' });
    createBackendService(cluster, 'b', { deny: 'early', delay: '2s' });
    for (const name of 'ab')
      createWebhook(cluster, 'validating', name, { failurePolicy: 'Ignore' });
    expect(tryCreateConfigMap(cluster)).toMatchObject({
      code: 403,
      message: 'admission webhook "b.example.org" denied the request: early',
      warnings: ['take care'],
      took: 3,
    });
  });

  it.each([
    ['Fail', 7, 500, 7],
    ['Ignore', 7, 201, 14],
    ['Ignore', 20, 504, 34],
  ])(
    'two that never respond, with %s and a %i s timeout, give %i after %i s',
    (failurePolicy, timeoutSeconds, code, took) => {
      const cluster = base.fork();
      for (const name of 'ab') {
        createBackendService(cluster, name, { silent: 'true' });
        createWebhook(cluster, 'mutating', name, { failurePolicy, timeoutSeconds });
      }
      expect(tryCreateConfigMap(cluster)).toMatchObject({ code, took });
    },
  );

  it('work without a kubelet, and time out on a dead host until its endpoints are removed', () => {
    const cluster = base.fork();
    createBackendService(cluster, 'a');
    createWebhook(cluster, 'validating', 'a');
    const unattended = cluster.fork();
    unattended.runAction({ do: 'crash', target: 'node-a', signal: 'TERM' });
    expect(tryCreateConfigMap(unattended).code).toBe(201);
    cluster.runAction({ do: 'crash', target: 'node-a', signal: 'KILL' });
    expect(tryCreateConfigMap(cluster).message).toMatch(/timeout=10s": context deadline exceeded$/);
    cluster.runFor(50);
    expect(tryCreateConfigMap(cluster).message).toMatch(/no endpoints available for service "a"$/);
  });

  it('that match everything break leader election, but can still be deleted', () => {
    const cluster = base.fork();
    const rules = [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*'] }];
    createWebhook(cluster, 'validating', 'lost', { rules });
    cluster.runUntilTrue(
      ({ events }) => events.at(-1)?.notes.some(({ reason }) => reason === 'leaseLost') === true,
      20,
    );
    expect(cluster.request('DELETE', `${GROUP}/validatingwebhookconfigurations/lost`).code).toBe(
      200,
    );
  });

  it('can block their own pods, as in the documented example', () => {
    const [, text = ''] =
      /## Webhooks.*?```yaml\n(.*?)```/s.exec(readFileSync('docs/scenario/fields.md', 'utf8')) ??
      [];
    const cluster = new KubeCluster({ ...parse(text), ready: 14 });
    const pods = () =>
      cluster
        .listStored<Pod>('/registry/pods/')
        .map(({ metadata }) => metadata.labels?.checked ?? '');
    expect(pods().sort()).toEqual(['', 'yes']);
    cluster.runUntil(24);
    expect(pods()).toEqual([]);
    const failed = cluster
      .listStored<KubeEvent>('/registry/events/')
      .find(({ reason }) => reason === 'FailedCreate');
    expect(failed?.message).toMatch(/no endpoints available for service "stamp"$/);
    cluster.runUntil(35);
    expect(pods()).toEqual(['']);
  });
});

describe('an APIService', () => {
  const name = 'v1beta1.metrics.k8s.io';
  const register = () => {
    const cluster = base.fork();
    const service = { name: 'metrics', namespace: 'default' };
    const spec = {
      service,
      group: 'metrics.k8s.io',
      version: 'v1beta1',
      groupPriorityMinimum: 100,
      versionPriority: 100,
    };
    cluster.create(API_SERVICES, { metadata: { name }, spec });
    return cluster;
  };
  const getAvailableReason = (cluster: KubeCluster, apiServiceName = name) =>
    cluster.listStored<ApiService>(
      `/registry/apiregistration.k8s.io/apiservices/${apiServiceName}`,
    )[0]?.status?.conditions?.[0]?.reason;

  it('reports why its pods are unreachable, and its group returns 503 meanwhile', () => {
    const cluster = register();
    const patch = (body: object) => () =>
      cluster.request('PATCH', `${SERVICES}/metrics`, body, MERGE);
    cluster.runUntilTrue(() => getAvailableReason(cluster) === 'ServiceNotFound', 1);
    createBackendService(cluster, 'metrics', {}, { selector: null });
    const steps = {
      ServicePortError: patch({ spec: { ports: [{ port: 80 }] } }),
      EndpointsNotFound: patch({ spec: { ports: [{ port: 443, targetPort: 80 }] } }),
      MissingEndpoints: patch({ spec: { selector: { app: 'other' } } }),
      Passed: patch({ spec: { selector: { app: 'web' } } }),
      FailedDiscoveryCheck: patch({ metadata: { annotations: { 'orrery/silent': 'true' } } }),
    };
    for (const [reason, step] of Object.entries(steps)) {
      step();
      cluster.runUntilTrue(() => getAvailableReason(cluster) === reason, 6);
      cluster.runFor(0.1);
      expect(cluster.request('GET', '/apis/metrics.k8s.io/v1beta1').code).toBe(
        reason === 'Passed' ? 200 : 503,
      );
    }
  });

  it('without pods blocks namespace deletion until it is deleted', () => {
    const cluster = register();
    const namespace = () => cluster.listStored<Namespace>('/registry/namespaces/hooks')[0];
    cluster.request('DELETE', '/api/v1/namespaces/hooks');
    cluster.runFor(6);
    expect(namespace()?.status?.conditions?.[0]?.message).toBe(
      'Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1',
    );
    cluster.request('DELETE', `${API_SERVICES}/${name}`);
    cluster.runUntilTrue(() => namespace() === undefined);
  });

  it("is local for built-in groups, and for a CRD's group while the CRD exists", () => {
    const cluster = base.fork();
    const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
    const paramKind = { apiVersion: 'example.org/v1', kind: 'Limit' };
    const versions = [
      { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
    ];
    const spec = {
      group: 'example.org',
      scope: 'Cluster',
      names: { plural: 'limits', kind: 'Limit' },
      versions,
    };
    cluster.create(path, { metadata: { name: 'limits.example.org' }, spec });
    cluster.runFor(0.2);
    expect(['v1.apps', 'v1.example.org'].map((item) => getAvailableReason(cluster, item))).toEqual([
      'Local',
      'Local',
    ]);
    // A custom kind can hold the params of a policy.
    cluster.create('/apis/example.org/v1/limits', { ...paramKind, metadata: { name: 'few' } });
    const validations = [
      { expression: 'false', messageExpression: 'string(params.metadata.name)' },
    ];
    createBoundPolicy(
      cluster,
      'p',
      { paramKind, validations },
      { paramRef: { selector: {}, parameterNotFoundAction: 'Allow' } },
    );
    expect(tryCreateConfigMap(cluster).message).toMatch(/denied request: few$/);
    cluster.request('DELETE', `${path}/limits.example.org`);
    cluster.runUntilTrue(() => getAvailableReason(cluster, 'v1.example.org') === undefined, 10);
  });
});

it("a Service's pods are listed in Endpoints and an EndpointSlice, a deleted slice is recreated, and both are deleted with the Service", () => {
  const cluster = base.fork();
  const slices = () => cluster.listStored<EndpointSlice>('/registry/endpointslices/default/a-');
  const endpoints = () => cluster.listStored<Endpoints>('/registry/services/endpoints/default/a');
  const ports = [
    { name: 'a', port: 80 },
    { name: 'b', port: 81 },
  ];
  createBackendService(
    cluster,
    'a',
    {},
    { ports: [...ports, { name: 'c', port: 82, targetPort: 'nowhere' }] },
  );
  scale(cluster, 2);
  cluster.runFor(4);
  cluster.request(
    'DELETE',
    `/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/${slices()[0]?.metadata.name}`,
  );
  cluster.runFor(2);
  const ready = { conditions: { ready: true }, nodeName: 'node-a' };
  expect(slices()).toMatchObject([{ ports, endpoints: [ready, ready] }]);
  expect(endpoints()).toMatchObject([
    { subsets: [{ ports, addresses: [{ ip: '10.244.1.2' }, { ip: '10.244.1.3' }] }] },
  ]);
  cluster.request('DELETE', `${SERVICES}/a`);
  cluster.runFor(1);
  expect([slices(), endpoints()]).toEqual([[], []]);
});

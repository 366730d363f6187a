import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { ApiService } from '../../../src/components/apiserver/kinds/matchRules';
import type { ApiResponse } from '../../../src/kube/api';
import type { EndpointSlice, Endpoints, PodCall } from '../../../src/kube/endpoints';
import type { KubeEvent, KubeObject, Namespace, Pod, Status } from '../../../src/kube/types';
import { KubeCluster, web } from '../../support/kubeCluster';
import recorded from './recorded/extensionAnswers.json';

/** Webhooks, policies and APIServices, and the endpoints by which the server finds their pods. */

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
/** Minutes pass here. */
const etcd = { members: 1, heartbeat: '500ms', election: '2500ms' };

const base = new KubeCluster({ cluster: { nodes: 1, etcd }, objects: [web(1)], ready: 20 });
base.create('/api/v1/namespaces', { metadata: { name: 'hooks' } });

/** In front of the one pod that there is. */
function serve(cluster: KubeCluster, name: string, conduct: object = {}, spec: object = {}) {
  const annotations = Object.fromEntries(
    Object.entries(conduct).map(([key, value]) => [`orrery/${key}`, value]),
  );
  const ports = [{ name: 'https', port: 443, targetPort: 80 }];
  cluster.create(SERVICES, {
    metadata: { name, annotations },
    spec: { selector: { app: 'web' }, ports, ...spec },
  });
  cluster.for(0.1);
}

function hook(cluster: KubeCluster, sort: string, name: string, more: object = {}) {
  const clientConfig = { service: { name, namespace: 'default' } };
  const usual = { sideEffects: 'None', admissionReviewVersions: ['v1'], rules: [RULE] };
  const webhooks = [{ name: `${name}.example.org`, clientConfig, ...usual, ...more }];
  cluster.create(`${GROUP}/${sort}webhookconfigurations`, { metadata: { name }, webhooks });
  cluster.for(0.02);
}

function bind(cluster: KubeCluster, name: string, policy: object, binding: object = {}) {
  const spec = {
    matchConstraints: { resourceRules: [RULE] },
    validations: [{ expression: 'false' }],
    ...policy,
  };
  cluster.create(`${GROUP}/validatingadmissionpolicybindings`, {
    metadata: { name },
    spec: { policyName: name, validationActions: ['Deny'], ...binding },
  });
  const answer = cluster.ask('POST', `${GROUP}/validatingadmissionpolicies`, {
    metadata: { name },
    spec,
  });
  cluster.for(0.02);
  return answer;
}

function write(cluster: KubeCluster) {
  const { now } = cluster;
  const answer = cluster.ask('POST', `${MAPS}?dryRun=All`, {
    metadata: { name: 'x' },
    data: { n: '5' },
  });
  return {
    ...answer,
    message: (answer.body as Status).message,
    took: Math.round(cluster.now - now),
  };
}

const causesOf = ({ body }: ApiResponse) => (body as Status).details?.causes ?? [];
const scale = (cluster: KubeCluster, replicas: number) =>
  cluster.ask(
    'PATCH',
    '/apis/apps/v1/namespaces/default/deployments/web/scale',
    { spec: { replicas } },
    MERGE,
  );

describe('as the real server', () => {
  it('fills in and refuses their objects', () => {
    for (const [resource, object, expected] of recorded.objects) {
      const path = resource === 'apiservices' ? API_SERVICES : `${GROUP}/${resource}`;
      const answer = base.fork().ask('POST', `${path}?dryRun=All`, object);
      const causes = causesOf(answer).map(({ field, message }) => `${field}: ${message}`);
      expect.soft(answer.code === 201 ? answer.body : causes).toMatchObject(expected as object);
    }
  });

  it('compiles and evaluates expressions', () => {
    const resourceRules = [{ ...RULE, apiGroups: ['apps'], resources: ['deployments'] }];
    const sent = { ...web(3), metadata: { name: 'web', labels: { team: 'a' } } };
    const all = recorded.expressions.map(([expression], i) => ({ expression, message: `#${i}` }));
    const unfit = causesOf(bind(base.fork(), 'p', { validations: all }));
    const complaint = (i: number) =>
      unfit.find(({ field }) => field?.includes(`[${i}]`))?.message?.replace(/.*?": /, '');
    const cluster = base.fork();
    const validations = all.filter((_, i) => complaint(i) === undefined);
    bind(
      cluster,
      'p',
      { matchConstraints: { resourceRules }, validations },
      { validationActions: ['Warn'] },
    );
    const { warnings = [] } = cluster.ask(
      'POST',
      '/apis/apps/v1/namespaces/hooks/deployments?dryRun=All',
      sent,
    );
    const results = all.map(({ expression, message }, i) => {
      const [error] = warnings.flatMap((one) =>
        one.split(`'${expression}' resulted in error: `).slice(1),
      );
      return [expression, complaint(i) ?? error ?? !warnings.some((one) => one.endsWith(message))];
    });
    expect(results).toEqual(recorded.expressions);
  });

  it('matches requests, finds params and follows failure policies', () => {
    const limited = base.fork();
    for (const [name, max] of Object.entries({ low: '1', high: '9' }))
      limited.create(MAPS, { metadata: { name, labels: { limit: 'yes' } }, data: { max } });
    recorded.requests.forEach(({ policy, binding, mutating, validating, answer }, i) => {
      const cluster = limited.fork();
      if (policy) bind(cluster, `case-${i}`, policy, binding);
      else hook(cluster, mutating ? 'mutating' : 'validating', 'lost', mutating ?? validating);
      const { code, warnings, body } = write(cluster);
      const { reason, message, details } = body as Status;
      expect.soft({ code, warnings, reason, message, details }, `case ${i}`).toEqual(answer);
    });
  });
});

it.each([
  ['a text that grows', `['abc']${".map(a, a.replace('', a))".repeat(9)} == []`],
  ['a key that grows', `[1]${'.map(a, [a, a])'.repeat(30)}.all(a, object.data[a] == '')`],
  ['a long duration', `duration('${'1'.repeat(5000)}') > duration('1s')`],
])('ends an expression with %s, even where its error would be passed over', (_, expression) => {
  const cluster = base.fork();
  bind(cluster, 'p', { validations: [{ expression: `${expression} || true` }] });
  expect(write(cluster).message).toMatch(/cost (limit|budget)/);
});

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
  ])('fail on the way: %s', (words, caBundle, targetPort) => {
    const cluster = base.fork();
    serve(cluster, 'a', { untrusted: 'true' }, { ports: [{ port: 443, targetPort }] });
    const clientConfig = { caBundle, service: { name: 'a', namespace: 'default' } };
    const lenient = cluster.fork();
    hook(cluster, 'validating', 'a', { clientConfig });
    expect(write(cluster).message).toMatch(words);
    hook(lenient, 'mutating', 'a', { clientConfig, failurePolicy: 'Ignore' });
    expect(write(lenient).code).toBe(201);
  });

  it('change an object one after the other, and once more if they have asked for that', () => {
    const cluster = base.fork();
    for (const name of 'abc')
      serve(cluster, name, { label: `${name}=yes,last=${name}`, delay: '1s' });
    hook(cluster, 'mutating', 'c', { objectSelector: { matchLabels: { b: 'yes' } } });
    hook(cluster, 'mutating', 'b', { reinvocationPolicy: 'IfNeeded' });
    hook(cluster, 'mutating', 'a');
    const { body, took } = write(cluster);
    expect((body as KubeObject).metadata.labels).toEqual({
      a: 'yes',
      b: 'yes',
      c: 'yes',
      last: 'b',
    });
    const calls = cluster.events.filter((one) => one.body.type === 'PodCall');
    expect([calls.map((one) => (one.body as PodCall).name[0]).join(''), took]).toEqual(['abcb', 4]);
  });

  it('judge it at the same time: the first refusal is told when the last has answered', () => {
    const cluster = base.fork();
    serve(cluster, 'a', { deny: 'late', delay: '3s', warn: 'take care' });
    serve(cluster, 'b', { deny: 'early', delay: '2s' });
    for (const name of 'ab') hook(cluster, 'validating', name, { failurePolicy: 'Ignore' });
    expect(write(cluster)).toMatchObject({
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
    'two silent ones with %s and %i s: %i after %i s',
    (failurePolicy, timeoutSeconds, code, took) => {
      const cluster = base.fork();
      for (const name of 'ab') {
        serve(cluster, name, { silent: 'true' });
        hook(cluster, 'mutating', name, { failurePolicy, timeoutSeconds });
      }
      expect(write(cluster)).toMatchObject({ code, took });
    },
  );

  it('need a machine and no kubelet; on a dead one they time out until that is known', () => {
    const cluster = base.fork();
    serve(cluster, 'a');
    hook(cluster, 'validating', 'a');
    const unattended = cluster.fork();
    unattended.act({ do: 'crash', target: 'node-a', signal: 'TERM' });
    expect(write(unattended).code).toBe(201);
    cluster.act({ do: 'crash', target: 'node-a', signal: 'KILL' });
    expect(write(cluster).message).toMatch(/timeout=10s": context deadline exceeded$/);
    cluster.for(50);
    expect(write(cluster).message).toMatch(/no endpoints available for service "a"$/);
  });

  it('that want everything make leaders fall, and can still be deleted', () => {
    const cluster = base.fork();
    const rules = [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*'] }];
    hook(cluster, 'validating', 'lost', { rules });
    cluster.untilTrue(
      ({ events }) => events.at(-1)?.notes.some(({ reason }) => reason === 'leaseLost') === true,
      20,
    );
    expect(cluster.ask('DELETE', `${GROUP}/validatingwebhookconfigurations/lost`).code).toBe(200);
  });

  it('lock their own pods out, as in the reference', () => {
    const [, text = ''] =
      /### Webhooks.*?```yaml\n(.*?)```/s.exec(readFileSync('docs/scenario-format.md', 'utf8')) ??
      [];
    const cluster = new KubeCluster({ ...parse(text), ready: 14 });
    const pods = () =>
      cluster.stored<Pod>('/registry/pods/').map(({ metadata }) => metadata.labels?.checked ?? '');
    expect(pods().sort()).toEqual(['', 'yes']);
    cluster.until(24);
    expect(pods()).toEqual([]);
    const failed = cluster
      .stored<KubeEvent>('/registry/events/')
      .find(({ reason }) => reason === 'FailedCreate');
    expect(failed?.message).toMatch(/no endpoints available for service "stamp"$/);
    cluster.until(35);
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
  const reasonIn = (cluster: KubeCluster, of = name) =>
    cluster.stored<ApiService>(`/registry/apiregistration.k8s.io/apiservices/${of}`)[0]?.status
      ?.conditions?.[0]?.reason;

  it('says what is missing on the way to its pods, and its group gets 503 so long', () => {
    const cluster = register();
    const patch = (body: object) => () => cluster.ask('PATCH', `${SERVICES}/metrics`, body, MERGE);
    cluster.untilTrue(() => reasonIn(cluster) === 'ServiceNotFound', 1);
    serve(cluster, 'metrics', {}, { selector: null });
    const steps = {
      ServicePortError: patch({ spec: { ports: [{ port: 80 }] } }),
      EndpointsNotFound: patch({ spec: { ports: [{ port: 443, targetPort: 80 }] } }),
      MissingEndpoints: patch({ spec: { selector: { app: 'other' } } }),
      Passed: patch({ spec: { selector: { app: 'web' } } }),
      FailedDiscoveryCheck: patch({ metadata: { annotations: { 'orrery/silent': 'true' } } }),
    };
    for (const [reason, step] of Object.entries(steps)) {
      step();
      cluster.untilTrue(() => reasonIn(cluster) === reason, 6);
      cluster.for(0.1);
      expect(cluster.ask('GET', '/apis/metrics.k8s.io/v1beta1').code).toBe(
        reason === 'Passed' ? 200 : 503,
      );
    }
  });

  it('without pods keeps a namespace from going, until it is deleted', () => {
    const cluster = register();
    const namespace = () => cluster.stored<Namespace>('/registry/namespaces/hooks')[0];
    cluster.ask('DELETE', '/api/v1/namespaces/hooks');
    cluster.for(6);
    expect(namespace()?.status?.conditions?.[0]?.message).toBe(
      'Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1',
    );
    cluster.ask('DELETE', `${API_SERVICES}/${name}`);
    cluster.untilTrue(() => namespace() === undefined);
  });

  it('is local for what is built in, and for what is defined as long as it is', () => {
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
    cluster.for(0.2);
    expect(['v1.apps', 'v1.example.org'].map((one) => reasonIn(cluster, one))).toEqual([
      'Local',
      'Local',
    ]);
    // Such a kind can hold the params of a policy.
    cluster.create('/apis/example.org/v1/limits', { ...paramKind, metadata: { name: 'few' } });
    const validations = [
      { expression: 'false', messageExpression: 'string(params.metadata.name)' },
    ];
    bind(
      cluster,
      'p',
      { paramKind, validations },
      { paramRef: { selector: {}, parameterNotFoundAction: 'Allow' } },
    );
    expect(write(cluster).message).toMatch(/denied request: few$/);
    cluster.ask('DELETE', `${path}/limits.example.org`);
    cluster.untilTrue(() => reasonIn(cluster, 'v1.example.org') === undefined, 10);
  });
});

it('lists the pods of a Service in both forms, mends a slice, and removes both with it', () => {
  const cluster = base.fork();
  const slices = () => cluster.stored<EndpointSlice>('/registry/endpointslices/default/a-');
  const endpoints = () => cluster.stored<Endpoints>('/registry/services/endpoints/default/a');
  const ports = [
    { name: 'a', port: 80 },
    { name: 'b', port: 81 },
  ];
  serve(cluster, 'a', {}, { ports: [...ports, { name: 'c', port: 82, targetPort: 'nowhere' }] });
  scale(cluster, 2);
  cluster.for(4);
  cluster.ask(
    'DELETE',
    `/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/${slices()[0]?.metadata.name}`,
  );
  cluster.for(2);
  const ready = { conditions: { ready: true }, nodeName: 'node-a' };
  expect(slices()).toMatchObject([{ ports, endpoints: [ready, ready] }]);
  expect(endpoints()).toMatchObject([
    { subsets: [{ ports, addresses: [{ ip: '10.244.1.2' }, { ip: '10.244.1.3' }] }] },
  ]);
  cluster.ask('DELETE', `${SERVICES}/a`);
  cluster.for(1);
  expect([slices(), endpoints()]).toEqual([[], []]);
});

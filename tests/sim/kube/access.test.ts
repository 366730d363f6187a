import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { ApiServerState } from '../../../src/components/apiserver/types';
import { CONTROLLERS } from '../../../src/components/controllers/sim/manager';
import type { Speaker } from '../../../src/components/kubectl/types';
import type { ApiResponse } from '../../../src/kube/api';
import type { PolicyRule } from '../../../src/kube/rbac';
import type { Pod, Status } from '../../../src/kube/types';
import { KubeCluster, web } from '../../support/kubeCluster';

const HOME = '/api/v1/namespaces/default';
const RBAC = '/apis/rbac.authorization.k8s.io/v1';
const WHO = '/apis/authentication.k8s.io/v1';
const MERGE = { 'content-type': 'application/merge-patch+json' };
const ALICE = { user: 'alice' };
const SMALL = { etcd: { members: 1 }, nodes: 1 };

let booted: KubeCluster;
let cluster: KubeCluster;
beforeAll(() => {
  booted = new KubeCluster({ cluster: SMALL, ready: 5 });
});
beforeEach(() => {
  cluster = booted.fork();
});

const server = () => cluster.entities(/^apiserver\//)[0] ?? '';
const told = ({ code, body }: ApiResponse) => `${code} ${(body as Status).message ?? ''}`.trim();
const get = (path: string, by?: Speaker) => told(cluster.ask('GET', path, undefined, {}, by));
const pods = () => cluster.stored<Pod>('/registry/pods/');

function make(path: string, name: string, fields: object = {}, by?: Speaker): string {
  const answer = cluster.ask('POST', path, { metadata: { name }, ...fields }, {}, by);
  cluster.for(0.05);
  return told(answer);
}

function remove(path: string): void {
  expect(cluster.ask('DELETE', path).code).toBe(200);
  cluster.for(0.05);
}

function statusOf(path: string, body: object, by?: Speaker) {
  return (cluster.ask('POST', path, body, {}, by).body as { status: Record<string, string> })
    .status;
}

function rule(verbs: string, resource: string, ...resourceNames: string[]): PolicyRule {
  return { verbs: verbs.split(','), apiGroups: ['*'], resources: [resource], resourceNames };
}

function binding(role: string) {
  return {
    roleRef: { kind: 'ClusterRole', name: role },
    subjects: [{ kind: 'User', name: 'alice' }],
  };
}

function grant(name: string, ...rules: PolicyRule[]): void {
  make(`${RBAC}/clusterroles`, name, { rules });
  make(`${RBAC}/clusterrolebindings`, name, binding(name));
}

function restart(): void {
  for (const type of ['STOP', 'START']) cluster.tell(server(), { type });
  cluster.for(3);
}

describe('the components', () => {
  const deploy = () => {
    cluster.create('/apis/apps/v1/namespaces/default/deployments', web(1));
    cluster.for(2);
  };
  const denials = (of: KubeCluster) =>
    of.events
      .flatMap(({ notes }) => notes)
      .filter(({ data }) => data.stage === 'authorization')
      .map(({ data }) => data.message);

  test('have the rights that they need, each controller by a binding of its own', () => {
    deploy();
    remove('/apis/apps/v1/namespaces/default/deployments/web');
    cluster.for(3);
    expect([...denials(booted), ...denials(cluster), ...pods()]).toEqual([]);
    for (const { name, account = name, rules } of CONTROLLERS)
      expect(
        get(`${RBAC}/clusterrolebindings/system:${rules ? '' : 'controller:'}${account}`),
      ).toBe('200');
  });

  test.each([
    [
      'system:controller:replicaset-controller',
      'kube-system:replicaset-controller" cannot create resource "pods"',
    ],
    ['system:kube-scheduler', '"system:kube-scheduler" cannot create resource "pods/binding"'],
  ])('stop without %s, until a server starts', (name, said) => {
    remove(`${RBAC}/clusterrolebindings/${name}`);
    deploy();
    expect(denials(cluster).join()).toContain(said);
    expect(pods().filter(({ spec }) => spec.nodeName)).toEqual([]);
    restart();
    cluster.untilTrue(() => pods()[0]?.spec.nodeName === 'node-a');
  });

  test.each([
    ['true', /^200/],
    ['false', /^403/],
  ])('mend a role by its annotation: autoupdate=%s', (value, answer) => {
    const metadata = { annotations: { 'rbac.authorization.kubernetes.io/autoupdate': value } };
    cluster.ask(
      'PATCH',
      `${RBAC}/clusterroles/system:discovery`,
      { metadata, rules: [rule('list', 'pods')] },
      MERGE,
    );
    restart();
    expect(get('/api', ALICE)).toMatch(answer);
    expect(get(`${HOME}/pods`, ALICE), 'what was added stays').toBe('200');
  });

  test('keep an account and the root certificate in each namespace', () => {
    for (const path of [`${HOME}/serviceaccounts/default`, `${HOME}/configmaps/kube-root-ca.crt`]) {
      remove(path);
      expect(get(path)).toBe('200');
    }
  });

  test('gather rules from view through edit into admin, and take them back', () => {
    make(`${RBAC}/clusterrolebindings`, 'a', binding('admin'));
    const metadata = {
      name: 'n',
      labels: { 'rbac.authorization.k8s.io/aggregate-to-view': 'true' },
    };
    make(`${RBAC}/clusterroles`, 'n', { metadata, rules: [rule('list', 'nodes')] });
    cluster.for(0.2);
    expect(get('/api/v1/nodes', ALICE)).toBe('200');
    remove(`${RBAC}/clusterroles/n`);
    cluster.for(0.2);
    expect(get('/api/v1/nodes', ALICE)).toMatch(/^403/);
  });
});

test.each([
  ['AlwaysDeny', /^403 .*: Everything is forbidden\.$/],
  ['AlwaysDeny,AlwaysAllow', /^200/],
  ['RBAC', /^403 .* at the cluster scope$/],
])('a node under the modes %s', (modes, answer) => {
  cluster = new KubeCluster({
    cluster: { ...SMALL, apiserver: { flags: { 'authorization-mode': modes } } },
  });
  expect(get('/api/v1/services', { user: 'system:node:n', groups: ['system:nodes'] })).toMatch(
    answer,
  );
  expect(get('/api/v1/nodes/node-a').startsWith('200'), 'has registered').toBe(
    modes.endsWith('Allow'),
  );
});

test('a node reads a secret as long as one of its pods names it', () => {
  const read = (node: string) =>
    get(`${HOME}/secrets?fieldSelector=metadata.name=s`, {
      user: `system:node:${node}`,
      groups: ['system:nodes'],
    });
  const containers = [{ name: 'c', image: 'x', envFrom: [{ secretRef: { name: 's' } }] }];
  make(`${HOME}/pods`, 'p', { spec: { nodeName: 'n1', containers } });
  expect(read('n1')).toBe('200');
  expect(read('n2')).toContain("no relationship found between node 'n2' and this object");
  remove(`${HOME}/pods/p?gracePeriodSeconds=0`);
  expect(read('n1')).toMatch(/^403/);
});

test('nobody grants what he does not hold, unless he may escalate or bind', () => {
  grant('writer', rule('create', '*'), rule('get', 'pods', 'p'));
  const role = (name: string, fields: object) => make(`${RBAC}/clusterroles`, name, fields, ALICE);
  const bind = (name: string) => make(`${RBAC}/clusterrolebindings`, 'b', binding(name), ALICE);
  const more = { rules: [rule('get,create,list', 'pods')] };
  expect(role('a', { rules: [rule('get', 'pods', 'p')] })).toBe('201');
  expect(role('b', more)).toContain(
    'held:\n{APIGroups:["*"], Resources:["pods"], Verbs:["get" "list"]}',
  );
  expect(role('b', { aggregationRule: { clusterRoleSelectors: [{}] } })).toContain(
    'must have cluster-admin',
  );
  grant('trusted', rule('escalate', 'clusterroles'), rule('bind', 'clusterroles', 'view'));
  expect(role('b', more)).toBe('201');
  expect([bind('edit').slice(0, 3), bind('view')]).toEqual(['403', '201']);
});

test('an update that creates needs the right to create', () => {
  const put = () =>
    told(cluster.ask('PUT', `${RBAC}/clusterroles/r`, { metadata: { name: 'r' } }, {}, ALICE));
  grant('u', rule('update', '*'));
  expect(put()).toContain('User "alice" cannot create resource');
  grant('c', rule('create', '*'));
  expect(put()).toBe('201');
});

test('each part of another identity needs its own right, and every request of a command carries it', () => {
  grant('as', rule('impersonate', 'users', 'bob'));
  const by = { ...ALICE, as: 'bob' };
  expect(statusOf(`${WHO}/selfsubjectreviews`, {}, by).userInfo).toEqual({
    username: 'bob',
    groups: ['system:authenticated'],
  });
  expect(get('/api', { ...by, asGroups: ['system:masters'] })).toContain(
    'cannot impersonate resource "groups"',
  );
  const { line, output } = cluster.type({ do: 'cordon', node: 'node-a', by });
  expect(line).toBe('kubectl cordon node-a --user=alice --as=bob');
  expect(output.join()).toContain('User "bob" cannot get resource "nodes"');
});

describe('the token of a service account', () => {
  const issue = (spec = {}) =>
    statusOf(`${HOME}/serviceaccounts/default/token`, { spec }).token ?? '';
  const expectRefused = (token: string, why: string) => {
    expect(get('/api', { token })).toBe('401 Unauthorized');
    expect(statusOf(`${WHO}/tokenreviews`, { spec: { token } }).error).toContain(why);
  };

  test('expires, with a minute of leeway', () => {
    const token = issue({ expirationSeconds: 600 });
    const setClockOn = (seconds: number) =>
      cluster.alter<ApiServerState>(server(), (state) => ({
        ...state,
        epoch: state.epoch + seconds * 1e6,
      }));
    setClockOn(658);
    expect(get('/api', { token })).toBe('200');
    setClockOn(3);
    expectRefused(token, 'has expired');
  });

  test('ends with what it is bound to, even if another takes the name', () => {
    make(`${HOME}/secrets`, 's');
    const [token, bound] = [issue(), issue({ boundObjectRef: { kind: 'Secret', name: 's' } })];
    expect(get('/api', { token: bound })).toBe('200');
    remove(`${HOME}/secrets/s`);
    expectRefused(bound, 'has been invalidated');
    remove(`${HOME}/serviceaccounts/default`);
    expectRefused(token, 'does not match claim');
  });

  test('is no good when changed, or meant for somebody else', () => {
    expectRefused(issue().replace('.eyJ', '.eyK'), 'cryptographic primitive');
    expectRefused(issue({ audiences: ['금고'] }), 'token audiences ["금고"] is invalid');
  });
});

test('roles and bindings are refused in the words of a real server', () => {
  expect(
    make(`${RBAC}/namespaces/default/roles`, 'r', { rules: [{ nonResourceURLs: ['/a'] }] }),
  ).toContain(
    '[rules[0].verbs: Required value: verbs must contain at least one value, rules[0].nonResourceURLs: Invalid value: ["/a"]: namespaced rules cannot apply to non-resource URLs]',
  );
  expect(
    make(`${RBAC}/clusterrolebindings`, 'b', { subjects: [{ kind: 'ServiceAccount', name: 'a' }] }),
  ).toContain(
    '[roleRef.kind: Unsupported value: "": supported values: "ClusterRole", roleRef.name: Required value, subjects[0].namespace: Required value]',
  );
});

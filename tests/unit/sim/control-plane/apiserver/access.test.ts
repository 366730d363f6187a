import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { ClientIdentity } from '../../../../../src/sim/clients/kubectl/types';
import type { ApiServerState } from '../../../../../src/sim/control-plane/apiserver/types';
import { listBuiltInControllers } from '../../../../../src/sim/control-plane/controller-manager/manager';
import type { ApiResponse } from '../../../../../src/sim/kube/api/api';
import type { PolicyRule } from '../../../../../src/sim/kube/api/rbac';
import type { Pod, Status } from '../../../../../src/sim/kube/api/types';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const DEFAULT_NAMESPACE_PATH = '/api/v1/namespaces/default';
const RBAC = '/apis/rbac.authorization.k8s.io/v1';
const AUTHENTICATION = '/apis/authentication.k8s.io/v1';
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

const server = () => cluster.findEntityIds(/^apiserver\//)[0] ?? '';
const formatResponse = ({ code, body }: ApiResponse) =>
  `${code} ${(body as Status).message ?? ''}`.trim();
const get = (path: string, by?: ClientIdentity) =>
  formatResponse(cluster.request('GET', path, undefined, {}, by));
const pods = () => cluster.listStored<Pod>('/registry/pods/');

function make(path: string, name: string, fields: object = {}, by?: ClientIdentity): string {
  const answer = cluster.request('POST', path, { metadata: { name }, ...fields }, {}, by);
  cluster.runFor(0.05);
  return formatResponse(answer);
}

function remove(path: string): void {
  expect(cluster.request('DELETE', path).code).toBe(200);
  cluster.runFor(0.05);
}

function postAndGetStatus(path: string, body: object, by?: ClientIdentity) {
  return (cluster.request('POST', path, body, {}, by).body as { status: Record<string, string> })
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
  for (const type of ['STOP', 'START']) cluster.send(server(), { type });
  cluster.runFor(3);
}

describe('control plane components', () => {
  const deploy = () => {
    cluster.create('/apis/apps/v1/namespaces/default/deployments', webDeployment(1));
    cluster.runFor(2);
  };
  const getDenials = (source: KubeCluster) =>
    source.events
      .flatMap(({ notes }) => notes)
      .filter(({ data }) => data.stage === 'authorization')
      .map(({ data }) => data.message);

  test('have the permissions they need, with one binding for each controller', () => {
    deploy();
    remove('/apis/apps/v1/namespaces/default/deployments/web');
    cluster.runFor(3);
    expect([...getDenials(booted), ...getDenials(cluster), ...pods()]).toEqual([]);
    // The token controller acts as the manager itself.
    for (const { name, account = name, rules } of listBuiltInControllers().filter(
      (it) => it.account !== '',
    )) {
      // The controllers of bootstrap tokens have Roles, not ClusterRoles.
      const bindings = /^(bootstrap-signer|token-cleaner)$/.test(account)
        ? 'namespaces/kube-system/rolebindings'
        : 'clusterrolebindings';
      expect(get(`${RBAC}/${bindings}/system:${rules ? '' : 'controller:'}${account}`)).toBe('200');
    }
  });

  test.each([
    [
      'system:controller:replicaset-controller',
      'kube-system:replicaset-controller" cannot create resource "pods"',
    ],
    ['system:kube-scheduler', '"system:kube-scheduler" cannot create resource "pods/binding"'],
  ])('stop working without %s until an API server restart recreates it', (name, expectedDenial) => {
    remove(`${RBAC}/clusterrolebindings/${name}`);
    deploy();
    expect(getDenials(cluster).join()).toContain(expectedDenial);
    expect(pods().filter(({ spec }) => spec.nodeName)).toEqual([]);
    restart();
    cluster.runUntilTrue(() => pods()[0]?.spec.nodeName === 'node-a');
  });

  test.each([
    ['true', /^200/],
    ['false', /^403/],
  ])(
    'reconcile a bootstrap role on restart according to its annotation: autoupdate=%s',
    (value, answer) => {
      const metadata = { annotations: { 'rbac.authorization.kubernetes.io/autoupdate': value } };
      cluster.request(
        'PATCH',
        `${RBAC}/clusterroles/system:discovery`,
        { metadata, rules: [rule('list', 'pods')] },
        MERGE,
      );
      restart();
      expect(get('/api', ALICE)).toMatch(answer);
      expect(get(`${DEFAULT_NAMESPACE_PATH}/pods`, ALICE), 'what was added stays').toBe('200');
    },
  );

  test('recreate the default service account and the root CA ConfigMap in each namespace', () => {
    for (const path of [
      `${DEFAULT_NAMESPACE_PATH}/serviceaccounts/default`,
      `${DEFAULT_NAMESPACE_PATH}/configmaps/kube-root-ca.crt`,
    ]) {
      remove(path);
      expect(get(path)).toBe('200');
    }
  });

  test('aggregate rules from view through edit into admin, and remove them again', () => {
    make(`${RBAC}/clusterrolebindings`, 'a', binding('admin'));
    const metadata = {
      name: 'n',
      labels: { 'rbac.authorization.k8s.io/aggregate-to-view': 'true' },
    };
    make(`${RBAC}/clusterroles`, 'n', { metadata, rules: [rule('list', 'nodes')] });
    cluster.runFor(0.2);
    expect(get('/api/v1/nodes', ALICE)).toBe('200');
    remove(`${RBAC}/clusterroles/n`);
    cluster.runFor(0.2);
    expect(get('/api/v1/nodes', ALICE)).toMatch(/^403/);
  });
});

test.each([
  ['AlwaysDeny', /^403 .*: Everything is forbidden\.$/],
  ['AlwaysDeny,AlwaysAllow', /^200/],
  ['RBAC', /^403 .* at the cluster scope$/],
])("a node's access under the authorization modes %s", (modes, answer) => {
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

test('a node can read a Secret only while one of its pods references it', () => {
  const read = (node: string) =>
    get(`${DEFAULT_NAMESPACE_PATH}/secrets?fieldSelector=metadata.name=s`, {
      user: `system:node:${node}`,
      groups: ['system:nodes'],
    });
  const containers = [{ name: 'c', image: 'x', envFrom: [{ secretRef: { name: 's' } }] }];
  make(`${DEFAULT_NAMESPACE_PATH}/pods`, 'p', { spec: { nodeName: 'n1', containers } });
  expect(read('n1')).toBe('200');
  expect(read('n2')).toContain("no relationship found between node 'n2' and this object");
  remove(`${DEFAULT_NAMESPACE_PATH}/pods/p?gracePeriodSeconds=0`);
  expect(read('n1')).toMatch(/^403/);
});

test('a user cannot grant permissions they lack without the escalate or bind verb', () => {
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

test('an update that creates an object needs the create permission', () => {
  const put = () =>
    formatResponse(
      cluster.request('PUT', `${RBAC}/clusterroles/r`, { metadata: { name: 'r' } }, {}, ALICE),
    );
  grant('u', rule('update', '*'));
  expect(put()).toContain('User "alice" cannot create resource');
  grant('c', rule('create', '*'));
  expect(put()).toBe('201');
});

test('impersonating a user or a group needs its own permission, and applies to every request of a command', () => {
  grant('as', rule('impersonate', 'users', 'bob'));
  const by = { ...ALICE, as: 'bob' };
  expect(postAndGetStatus(`${AUTHENTICATION}/selfsubjectreviews`, {}, by).userInfo).toEqual({
    username: 'bob',
    groups: ['system:authenticated'],
  });
  expect(get('/api', { ...by, asGroups: ['system:masters'] })).toContain(
    'cannot impersonate resource "groups"',
  );
  const { line, output } = cluster.runCommand({ do: 'cordon', node: 'node-a', by });
  expect(line).toBe('kubectl cordon node-a --user=alice --as=bob');
  expect(output.join()).toContain('User "bob" cannot get resource "nodes"');
});

describe('a service account token', () => {
  const issue = (spec = {}) =>
    postAndGetStatus(`${DEFAULT_NAMESPACE_PATH}/serviceaccounts/default/token`, { spec }).token ??
    '';
  const expectRefused = (token: string, why: string) => {
    expect(get('/api', { token })).toBe('401 Unauthorized');
    expect(postAndGetStatus(`${AUTHENTICATION}/tokenreviews`, { spec: { token } }).error).toContain(
      why,
    );
  };

  test('expires after a grace period of one minute', () => {
    const token = issue({ expirationSeconds: 600 });
    const setClockOn = (seconds: number) =>
      cluster.updateState<ApiServerState>(server(), (state) => ({
        ...state,
        epoch: state.epoch + seconds * 1e6,
      }));
    setClockOn(658);
    expect(get('/api', { token })).toBe('200');
    setClockOn(3);
    expectRefused(token, 'has expired');
  });

  test('is invalidated with its bound object, even if another object takes the name', () => {
    make(`${DEFAULT_NAMESPACE_PATH}/secrets`, 's');
    const [token, bound] = [issue(), issue({ boundObjectRef: { kind: 'Secret', name: 's' } })];
    expect(get('/api', { token: bound })).toBe('200');
    remove(`${DEFAULT_NAMESPACE_PATH}/secrets/s`);
    expectRefused(bound, 'has been invalidated');
    remove(`${DEFAULT_NAMESPACE_PATH}/serviceaccounts/default`);
    expectRefused(token, 'does not match claim');
  });

  test('is rejected if it is modified or has another audience', () => {
    expectRefused(issue().replace('.eyJ', '.eyK'), 'cryptographic primitive');
    expectRefused(issue({ audiences: ['금고'] }), 'token audiences ["금고"] is invalid');
  });
});

test("invalid roles and bindings are rejected with the real server's messages", () => {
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

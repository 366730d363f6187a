/** The expected answers are those of kube-apiserver 1.34. */

import { beforeAll, describe, expect, test } from 'vitest';
import type { ClientIdentity } from '../../../../../../src/sim/clients/kubectl/types';
import {
  anyRuleAllows,
  EMPTY_ATTRIBUTES,
} from '../../../../../../src/sim/control-plane/apiserver/auth/rbacAuthorizer';
import type { AuthorizerAttributes } from '../../../../../../src/sim/control-plane/apiserver/types';
import type { Method } from '../../../../../../src/sim/kube/api/api';
import type { PolicyRule } from '../../../../../../src/sim/kube/api/rbac';
import { BareApi, getRefusal, inGroup, named, PODS, podWith, TEAM } from '../bareApi';

const RBAC = 'rbac.authorization.k8s.io';
const ROLES = inGroup(RBAC, 'roles');
const BINDINGS = inGroup(RBAC, 'rolebindings');
const ANA = { user: 'ana' };
const rule = (verbs: string, resources: string, fields: Partial<PolicyRule> = {}): PolicyRule => ({
  apiGroups: [''],
  verbs: verbs.split(' '),
  resources: resources.split(' '),
  ...fields,
});
const rbacRule = (verbs: string, resources: string, resourceNames: string[] = []) =>
  rule(verbs, resources, { apiGroups: [RBAC], resourceNames });
const binding = (role: string, subject: object, kind = 'Role') =>
  named(role, { roleRef: { kind, name: role }, subjects: [subject] });

/** A server on which the subject has these rules, through the Role and RoleBinding `held`. */
function authorize(rules: PolicyRule[], subject: object = { kind: 'User', name: 'ana' }): BareApi {
  const api = new BareApi();
  api.create(ROLES, named('held', { rules }));
  api.create(BINDINGS, binding('held', subject));
  return api;
}

test.each<
  [
    title: string,
    policyRule: PolicyRule,
    attributes: Partial<AuthorizerAttributes>,
    isAllowed: boolean,
  ]
>([
  ['the core group is not every group', rule('get', 'pods'), { group: 'apps' }, false],
  ['a resource is no prefix', rule('get', 'pods'), { resource: 'pod' }, false],
  ['a subresource does not include its resource', rule('get', 'pods/log'), {}, false],
  ['* includes subresources', rule('get', '*'), { subresource: 'log' }, true],
  ['pods/* is no wildcard', rule('get', 'pods/*'), { subresource: 'log' }, false],
  ['*/scale includes no other subresource', rule('get', '*/scale'), { subresource: 'log' }, false],
  ['an empty list of names includes all', rule('get', 'pods', { resourceNames: [] }), {}, true],
  ['any of the names is enough', rule('get', 'pods', { resourceNames: ['o', 'p'] }), {}, true],
  ['* is no wildcard among names', rule('get', 'pods', { resourceNames: ['*'] }), {}, false],
  ['all resources include no URL', rule('*', '*'), { isResource: false, path: '/healthz' }, false],
  [
    'a URL is no prefix',
    { verbs: ['get'], nonResourceURLs: ['/healthz'] },
    { isResource: false, path: '/healthz/etcd' },
    false,
  ],
  [
    'a URL with a final * is one',
    { verbs: ['get'], nonResourceURLs: ['/healthz/*'] },
    { isResource: false, path: '/healthz/etcd' },
    true,
  ],
  [
    'a URL needs its verb',
    { verbs: ['post'], nonResourceURLs: ['*'] },
    { isResource: false, path: '/healthz' },
    false,
  ],
])('in a rule, %s', (_, policyRule, attributes, isAllowed) => {
  expect(
    anyRuleAllows([policyRule], {
      ...EMPTY_ATTRIBUTES,
      verb: 'get',
      resource: 'pods',
      name: 'p',
      ...attributes,
    }),
  ).toBe(isAllowed);
});

test.each<[title: string, subject: object, by: ClientIdentity, code: number]>([
  ['a group is no user', { kind: 'Group', name: 'ana' }, ANA, 403],
  ['a user is no group', { kind: 'User', name: 'dev' }, { ...ANA, groups: ['dev'] }, 403],
  [
    "an account is in the binding's namespace by default",
    { kind: 'ServiceAccount', name: 'app' },
    { user: 'system:serviceaccount:team:app' },
    200,
  ],
  [
    'an account may be in another namespace',
    { kind: 'ServiceAccount', name: 'app', namespace: 'ci' },
    { user: 'system:serviceaccount:ci:app' },
    200,
  ],
  [
    "an account's namesake gets nothing",
    { kind: 'ServiceAccount', name: 'app', namespace: 'ci' },
    { user: 'system:serviceaccount:team:app' },
    403,
  ],
])('among subjects, %s', (_, subject, by, code) => {
  expect(authorize([rule('list', 'pods')], subject).send('GET', PODS, undefined, by).code).toBe(
    code,
  );
});

test('a named object is listed only through a field selector, and until the subject is removed', () => {
  const api = authorize([rule('list', 'pods', { resourceNames: ['p'] })]);
  const list = (query: string) => api.send('GET', PODS + query, undefined, ANA).code;
  expect([list(''), list('?fieldSelector=metadata.name%3Dp')]).toEqual([403, 200]);
  api.must('PATCH', `${BINDINGS}/held`, { subjects: [{ kind: 'User', name: 'bo' }] });
  expect(list('?fieldSelector=metadata.name%3Dp')).toBe(403);
});

test('an update that creates an object needs the verb create too', () => {
  const api = authorize([rule('update', 'leases', { apiGroups: ['*'] })]);
  expect(
    getRefusal(api.send('PUT', inGroup('coordination.k8s.io', 'leases/l'), named('l'), ANA)),
  ).toContain('cannot create');
});

test.each<[title: string, held: PolicyRule[], granted: PolicyRule, code: number]>([
  [
    'what several rules hold together',
    [rule('get', 'pods'), rule('list', 'pods')],
    rule('get list', 'pods'),
    201,
  ],
  ['no further verb', [rule('get', 'pods')], rule('get list', 'pods'), 403],
  ['no wildcard without holding it', [rule('get', 'pods')], rule('get', '*'), 403],
  ['no subresource of a held resource', [rule('get', 'pods')], rule('get', 'pods/log'), 403],
  [
    'one name out of all',
    [rule('get', 'pods')],
    rule('get', 'pods', { resourceNames: ['p'] }),
    201,
  ],
  [
    'not all names for one',
    [rule('get', 'pods', { resourceNames: ['p'] })],
    rule('get', 'pods'),
    403,
  ],
  ['anything with the verb escalate', [rbacRule('escalate', 'roles')], rule('*', '*'), 201],
  ['nothing more with the verb bind', [rbacRule('bind', 'roles')], rule('get', 'pods'), 403],
])('a new role may grant %s', (_, held, granted, code) => {
  const api = authorize([rbacRule('create', 'roles'), ...held]);
  expect(api.send('POST', ROLES, named('new', { rules: [granted] }), ANA).code).toBe(code);
});

test('the verb bind is for the roles that it names, and escalate does not replace it', () => {
  const api = authorize([
    rbacRule('create escalate', '*'),
    rbacRule('bind', 'clusterroles', ['system:node']),
  ]);
  const bind = (role: string) =>
    api.send('POST', BINDINGS, binding(role, { kind: 'User', name: 'bo' }, 'ClusterRole'), ANA)
      .code;
  expect([bind('cluster-admin'), bind('system:node')]).toEqual([403, 201]);
});

describe('the Node authorizer', () => {
  const LEASES = '/apis/coordination.k8s.io/v1/namespaces';
  let api: BareApi;
  beforeAll(() => {
    api = new BareApi();
    const env = [{ name: 'A', valueFrom: { secretKeyRef: { name: 'env', key: 'a' } } }];
    const volumes = [
      { name: 'a', secret: { secretName: 'mounted' } },
      { name: 'b', persistentVolumeClaim: { claimName: 'data' } },
    ];
    api.create(
      PODS,
      podWith({ nodeName: 'n7', volumes, imagePullSecrets: [{ name: 'pull' }] }, { env }),
    );
    api.create(
      PODS,
      podWith({ nodeName: 'n8', imagePullSecrets: [{ name: 'foreign' }] }, {}, { name: 'q' }),
    );
  });
  const isAllowed = (method: Method, path: string, groups = ['system:nodes']) =>
    api.send(method, path, undefined, { user: 'system:node:n7', groups }).code !== 403;

  test.each([
    `${TEAM}/secrets/mounted`,
    `${TEAM}/secrets/env`,
    `${TEAM}/secrets/pull`,
    `${TEAM}/persistentvolumeclaims/data`,
    `${PODS}/p`,
    '/api/v1/pods?fieldSelector=spec.nodeName%3Dn7',
    '/api/v1/nodes/n7',
    `${LEASES}/kube-node-lease/leases/n7`,
  ])('lets a kubelet read %s', (path) => expect(isAllowed('GET', path)).toBe(true));

  test.each([
    `${TEAM}/secrets`,
    `${TEAM}/secrets/foreign`,
    `${TEAM}/configmaps/mounted`,
    '/api/v1/namespaces/default/secrets/mounted',
    `${TEAM}/persistentvolumeclaims/other`,
    `${PODS}/q`,
    '/api/v1/pods',
    '/api/v1/pods?fieldSelector=spec.nodeName%3Dn8',
    '/api/v1/nodes',
    '/api/v1/nodes/n8',
    `${LEASES}/kube-node-lease/leases/n8`,
    `${LEASES}/default/leases/n7`,
  ])('does not let it read %s', (path) => expect(isAllowed('GET', path)).toBe(false));

  test('allows no write to a secret, and nothing without the group', () => {
    expect(isAllowed('DELETE', `${TEAM}/secrets/mounted`)).toBe(false);
    expect(isAllowed('GET', `${TEAM}/secrets/mounted`, [])).toBe(false);
  });
});

describe("a service account's token", () => {
  const ACCOUNTS = `${TEAM}/serviceaccounts`;
  const remove = (path: string) => (api: BareApi) => api.must('DELETE', path);
  const replace = (path: string, object: { metadata: { name: string } }) => (api: BareApi) => {
    api.must('DELETE', `${path}/${object.metadata.name}`);
    api.create(path, object);
  };

  test.each<[title: string, spec: object, change: (api: BareApi) => unknown, isValid: boolean]>([
    ['is valid while its pod exists', {}, () => {}, true],
    ['is not valid for another audience', { audiences: ['vault'] }, () => {}, false],
    ['ends with its pod', {}, remove(`${PODS}/p`), false],
    ['is not valid for a new pod of the same name', {}, replace(PODS, podWith()), false],
    ['ends with its account', {}, remove(`${ACCOUNTS}/default`), false],
    [
      'is not valid for a new account of the same name',
      {},
      replace(ACCOUNTS, named('default')),
      false,
    ],
  ])('%s', (_, spec, change, isValid) => {
    const api = new BareApi();
    const post = (path: string, fields: object) =>
      api.must<{ status: Record<string, unknown> }>('POST', path, { spec: fields }).status;
    api.create(PODS, podWith());
    const { token } = post(`${ACCOUNTS}/default/token`, {
      boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: 'p' },
      ...spec,
    });
    change(api);
    expect(
      post('/apis/authentication.k8s.io/v1/tokenreviews', { token }).authenticated === true,
    ).toBe(isValid);
  });
});

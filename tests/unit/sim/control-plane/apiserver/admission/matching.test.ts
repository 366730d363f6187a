/** Expected values follow "Dynamic Admission Control" and "Validating Admission Policy" in the docs. */

import { describe, expect, test } from 'vitest';
import { BareApi, named, PODS, podWith } from '../bareApi';

const REGISTRATION = '/apis/admissionregistration.k8s.io/v1';
const RULE = { apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['pods'] };
const ruled = (fields: object) => ({ rules: [{ ...RULE, ...fields }] });
const selecting = (key: string, value: string) => ({ matchLabels: { [key]: value } });
const conditions = (...expressions: string[]) => ({
  matchConditions: expressions.map((expression, i) => ({ name: `c${i}`, expression })),
});
const ERROR = 'object.missing == 1';

const WRITES = {
  create: ['POST', PODS, podWith({}, {}, { name: 'q' })],
  relabel: ['PATCH', `${PODS}/p`, { metadata: { labels: { v: 'new' } } }],
  status: ['PATCH', `${PODS}/p/status`, { status: { phase: 'Running' } }],
  delete: ['DELETE', `${PODS}/p`, {}],
  namespace: ['POST', '/api/v1/namespaces', named('other', {}, { labels: { v: 'new' } })],
  node: ['POST', '/api/v1/nodes', named('n7')],
} as const;

function prepare(): BareApi {
  const api = new BareApi();
  api.create(PODS, podWith({}, {}, { labels: { v: 'old' } }));
  return api;
}

// The webhook has no Service, so a request that it is called for gets 500.
describe.each(['validating', 'mutating'])('a %s webhook', (type) => {
  const EVERYTHING = ruled({ resources: ['*'] });

  test.each<[title: string, fields: object, write: keyof typeof WRITES, code: number]>([
    ['is called for its operations only', ruled({ operations: ['UPDATE'] }), 'create', 201],
    ['is called for its groups only', ruled({ apiGroups: ['apps'] }), 'create', 201],
    ['is not called for a subresource by *', EVERYTHING, 'status', 200],
    ['is called for a subresource by pods/*', ruled({ resources: ['pods/*'] }), 'status', 500],
    ['is called within its scope only', ruled({ scope: 'Cluster' }), 'create', 201],
    ['selects by the old object', { objectSelector: selecting('v', 'old') }, 'relabel', 500],
    ['selects by the new object', { objectSelector: selecting('v', 'new') }, 'relabel', 500],
    ['selects a deleted object', { objectSelector: selecting('v', 'old') }, 'delete', 500],
    [
      'does not select by an absent object',
      { objectSelector: { matchExpressions: [{ key: 'v', operator: 'DoesNotExist' }] } },
      'delete',
      200,
    ],
    [
      "selects by the namespace's labels",
      { namespaceSelector: selecting('v', 'new') },
      'relabel',
      200,
    ],
    [
      'selects a new namespace by its own labels',
      { ...EVERYTHING, namespaceSelector: selecting('v', 'new') },
      'namespace',
      500,
    ],
    [
      'ignores the namespace selector for a node',
      { ...EVERYTHING, namespaceSelector: selecting('v', 'new') },
      'node',
      500,
    ],
    [
      'is skipped for a false condition, despite an error in another',
      conditions(ERROR, 'false'),
      'create',
      201,
    ],
    ['refuses for an error in a condition', conditions('true', ERROR), 'create', 403],
    [
      'is skipped for that error with Ignore',
      { ...conditions(ERROR), failurePolicy: 'Ignore' },
      'create',
      201,
    ],
    ['lets a failed call pass with Ignore', { failurePolicy: 'Ignore' }, 'create', 201],
  ])('%s', (_, fields, write, code) => {
    const api = prepare();
    const clientConfig = { service: { namespace: 'team', name: 'hook' } };
    const webhook = {
      name: 'hook.example.com',
      clientConfig,
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      rules: [RULE],
      ...fields,
    };
    api.create(`${REGISTRATION}/${type}webhookconfigurations`, named('w', { webhooks: [webhook] }));
    const [method, path, body] = WRITES[write];
    expect(api.send(method, path, body).code).toBe(code);
  });
});

test.each<[title: string, policy: object, binding: object, code: number, warningCount: number]>([
  ['denies as Invalid by default', {}, {}, 422, 0],
  [
    'denies with its reason',
    { validations: [{ expression: 'false', reason: 'Forbidden' }] },
    {},
    403,
    0,
  ],
  ['only warns with Warn', {}, { validationActions: ['Warn'] }, 200, 1],
  ['is silent with Audit', {}, { validationActions: ['Audit'] }, 200, 0],
  ["is not enforced by another policy's binding", {}, { policyName: 'other' }, 200, 0],
  [
    'ignores an error with Ignore',
    { failurePolicy: 'Ignore', validations: [{ expression: ERROR }] },
    {},
    200,
    0,
  ],
  ['does not ignore false with Ignore', { failurePolicy: 'Ignore' }, {}, 422, 0],
  [
    'skips what its binding excludes',
    {},
    { matchResources: { excludeResourceRules: [{ ...RULE, resourceNames: ['p'] }] } },
    200,
    0,
  ],
  [
    'skips no other name',
    {},
    { matchResources: { excludeResourceRules: [{ ...RULE, resourceNames: ['q'] }] } },
    422,
    0,
  ],
])('a policy %s', (_, policy, binding, code, warningCount) => {
  const api = prepare();
  const spec = {
    matchConstraints: { resourceRules: [RULE] },
    validations: [{ expression: 'false' }],
    ...policy,
  };
  api.create(`${REGISTRATION}/validatingadmissionpolicies`, named('v', { spec }));
  api.create(
    `${REGISTRATION}/validatingadmissionpolicybindings`,
    named('v', { spec: { policyName: 'v', validationActions: ['Deny'], ...binding } }),
  );
  const [method, path, body] = WRITES.relabel;
  const response = api.send(method, path, body);
  expect([response.code, response.warnings?.length ?? 0]).toEqual([code, warningCount]);
});

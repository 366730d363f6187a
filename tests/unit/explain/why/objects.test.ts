/** The checks of policies, roles, deletions, claims, nodes and aggregated APIs, on made-up objects. */

import { describe, expect, test } from 'vitest';
import { type Denial, parseDenial } from '../../../../src/diagnosis/denials';
import { checkRejection, checkWebhook } from '../../../../src/explain/why/admission';
import { checkDeletion } from '../../../../src/explain/why/deletions';
import { isWrong } from '../../../../src/explain/why/finding';
import { checkNode } from '../../../../src/explain/why/nodes';
import { listObjectChanges } from '../../../../src/explain/why/objectChanges';
import { suspectPermissions } from '../../../../src/explain/why/permissions';
import { checkApiService } from '../../../../src/explain/why/services';
import { checkClaim } from '../../../../src/explain/why/storage';
import {
  createObject,
  createTestScope,
  formatSuspect,
  getSuspects,
  type Moment,
  secondsAgo,
} from '../../../support/whyScope';

describe('a rejection', () => {
  const check = (message: string, moment: Moment, triedAt: number | null = null) =>
    checkRejection(createTestScope(moment), { message, namespace: 'default', owners: [], triedAt });
  const quota = (pods: string, cpu: string) =>
    createObject('ResourceQuota', 'team', { spec: { hard: { pods, cpu } } });
  const EXCEEDED = 'exceeded quota: team, requested: pods=1, used: pods=2, limited: pods=2';
  const writes = [
    [quota('9', '9'), quota('2', '9')],
    [quota('2', '9'), quota('2', '8')],
  ] as const;

  test('by a quota is blamed on the limit that it names', () => {
    expect(getSuspects(check(EXCEEDED, { writes }))).toEqual({
      certain: ['changed resourcequota/default/team: spec.hard.pods'],
    });
  });

  test('is out of date if the quota is gone, or has changed since the attempt', () => {
    const beforeAllWrites = 0;
    expect(check(EXCEEDED, {})).toBeNull();
    expect(check(EXCEEDED, { writes }, beforeAllWrites)).toBeNull();
  });

  test.each([
    ['baseline', 'restricted', true],
    ['restricted', 'privileged', false],
  ])('by Pod Security after a change from %s to %s stands: %s', (before, after, stands) => {
    const enforce = (level: string) =>
      createObject('Namespace', 'default', {
        metadata: { labels: { 'pod-security.kubernetes.io/enforce': level } },
      });
    const finding = check('violates PodSecurity', { writes: [[enforce(before), enforce(after)]] });
    expect(isWrong(finding)).toBe(stands);
  });

  test.each([
    ['serviceaccount "robot" not found', 'missing:serviceaccount/default/robot'],
    ['no PriorityClass with name high was found', 'missing:priorityclass/high'],
  ])('"%s" leads to %s', (message, id) => {
    expect(check(message, {})?.id).toBe(id);
  });
});

test.each([
  ['Fail', 'missing:service/default/hook'],
  ['Ignore', undefined],
])('a webhook without its Service and with the policy %s leads to %s', (failurePolicy, id) => {
  const clientConfig = { service: { name: 'hook', namespace: 'default' } };
  const configuration = createObject('ValidatingWebhookConfiguration', 'checks', {
    webhooks: [{ name: 'check', failurePolicy, clientConfig }],
  });
  expect(checkWebhook(createTestScope(), configuration, 'check')?.causes?.[0]?.id).toBe(id);
});

describe('a ServiceAccount that may not list pods suspects', () => {
  const denial = parseDenial(
    'User "system:serviceaccount:default:robot" cannot list resource "pods" in API group "" in the namespace "default"',
  ) as Denial;
  const role = (...verbs: string[]) =>
    createObject('ClusterRole', 'reader', {
      rules: [{ apiGroups: [''], resources: ['pods'], verbs }],
    });
  const binding = (kind: string, name: string, namespace = 'default') =>
    createObject('RoleBinding', 'readers', {
      metadata: { namespace },
      roleRef: { kind: 'ClusterRole', name: 'reader' },
      subjects: [{ kind, name }],
    });
  const ownBinding = binding('ServiceAccount', 'robot');
  const afterDeleting = (deleted: typeof ownBinding): Moment => ({
    objects: [role('list')],
    writes: [[deleted, null]],
  });
  const DELETION = 'deleted rolebinding/default/readers';

  test.each<[string, Moment, string[]]>([
    ['the deletion of its binding', afterDeleting(ownBinding), [DELETION]],
    [
      "or of its group's",
      afterDeleting(binding('Group', 'system:serviceaccounts:default')),
      [DELETION],
    ],
    ["but not of another account's", afterDeleting(binding('ServiceAccount', 'other')), []],
    [
      'nor of one in another namespace',
      afterDeleting(binding('Group', 'system:authenticated', 'shop')),
      [],
    ],
    [
      'the edit that took the verb from its role',
      { objects: [ownBinding], writes: [[role('get', 'list'), role('get')]] },
      ['changed clusterrole/reader: rules[0].verbs'],
    ],
    [
      'but not one that left it',
      { objects: [ownBinding], writes: [[role('get', 'list'), role('list')]] },
      [],
    ],
    ['nor one of a role that is not bound', { writes: [[role('list'), role('get')]] }, []],
  ])('%s', (_, moment, expected) => {
    expect(suspectPermissions(createTestScope(moment), denial).map(formatSuspect)).toEqual(
      expected,
    );
  });
});

test.each([
  { finalizer: 'example.com/backup', seconds: 9, isProblem: false },
  { finalizer: 'example.com/backup', seconds: 10, isProblem: true },
  { finalizer: 'foregroundDeletion', seconds: 60, isProblem: false },
  { finalizer: 'kubernetes.io/pv-protection', seconds: 60, isProblem: false },
])('to be held by $finalizer for $seconds s is a problem: $isProblem', (given) => {
  const metadata = { finalizers: [given.finalizer], deletionTimestamp: secondsAgo(given.seconds) };
  const object = createObject('ConfigMap', 'settings', { metadata });
  expect(isWrong(checkDeletion(createTestScope(), object))).toBe(given.isProblem);
});

describe('a claim', () => {
  const createClaim = (storageClassName: string, age: number, phase = 'Pending') =>
    createObject('PersistentVolumeClaim', 'data', {
      metadata: { creationTimestamp: secondsAgo(age) },
      spec: { storageClassName },
      status: { phase },
    });

  test.each([
    ['that is bound', createClaim('', 60, 'Bound'), [], false],
    ['that waits for a pod', createClaim('', 60), [{ reason: 'WaitForFirstConsumer' }], false],
    ['without a volume for 19 s', createClaim('', 19), [], false],
    ['without a volume for 20 s', createClaim('', 20), [], true],
    ['whose class does not exist', createClaim('fast', 1), [], true],
  ])('%s', (_, claim, events, isProblem) => {
    expect(isWrong(checkClaim(createTestScope({ events }), claim))).toBe(isProblem);
  });
});

test.each([
  { age: 60, isProblem: false },
  { age: 61, isProblem: true },
])('a node that no cloud has initialized in $age s is a problem: $isProblem', (given) => {
  const node = createObject('Node', 'a', {
    metadata: { creationTimestamp: secondsAgo(given.age) },
    spec: { taints: [{ key: 'node.cloudprovider.kubernetes.io/uninitialized' }] },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
  const finding = checkNode(createTestScope({ objects: [node] }), 'a');
  expect(finding?.text.en).toBe('The cloud has not set up node a.');
  expect(isWrong(finding)).toBe(given.isProblem);
});

test.each([
  ['True', undefined],
  ['False', 'missing:service/default/metrics'],
])('an APIService whose Available is %s leads to %s', (status, id) => {
  const api = createObject('APIService', 'metrics', {
    spec: { service: { name: 'metrics', namespace: 'default' } },
    status: { conditions: [{ type: 'Available', status, lastTransitionTime: secondsAgo(1) }] },
  });
  expect(checkApiService(createTestScope(), api)?.causes?.[0]?.id).toBe(id);
});

test("an object's status and version are no changes, and a revert is listed only on request", () => {
  const version = (replicas: number, resourceVersion: string) =>
    createObject('Deployment', 'web', {
      metadata: { resourceVersion },
      spec: { replicas },
      status: { replicas },
    });
  const scope = createTestScope({
    writes: [
      [version(1, '1'), version(0, '2')],
      [version(0, '2'), version(1, '3')],
    ],
  });
  expect(listObjectChanges(scope)).toEqual([]);
  expect(listObjectChanges(scope, { reverts: true }).map(formatSuspect)).toEqual([
    'changed deployment/default/web: spec.replicas',
  ]);
});

import {
  clusterRoleAggregationController,
  rootCaPublisher,
  serviceAccountController,
} from '../../../../../../src/sim/control-plane/controller-manager/controllers/accounts';
import { tokenController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/tokenSecrets';
import { lacking, testChanges, testSyncs } from '../../../../../support/controllerBench';
import { annotated, labeled, patched, phase, stored } from '../../../../../support/kubeObjects';

const namespace = stored('Namespace', 'default', phase('Active'));
const account = stored('ServiceAccount', 'default');
const TERMINATING = {
  kind: 'Status',
  code: 403,
  details: { causes: [{ reason: 'NamespaceTerminating' }] },
};
const CREATE_ACCOUNT = 'POST serviceaccounts/default';

testSyncs(serviceAccountController, 'default', [
  [
    'an account that already exists is no error',
    [namespace],
    { failed: false },
    { replies: { [CREATE_ACCOUNT]: 409 } },
  ],
  [
    'a terminating namespace is no error',
    [namespace],
    { failed: false },
    { replies: { [CREATE_ACCOUNT]: TERMINATING } },
  ],
  [
    'any other error is retried',
    [namespace],
    { failed: true },
    { replies: { [CREATE_ACCOUNT]: 500 } },
  ],
]);

testChanges(serviceAccountController, [
  [
    'a deleted account queues its namespace',
    [namespace, account],
    { deleted: account },
    ['default'],
  ],
]);

const rootCa = (data: object, description: string | null = 'text') =>
  stored(
    'ConfigMap',
    'kube-root-ca.crt',
    { data },
    annotated({ 'kubernetes.io/description': description }),
  );
const CA = { 'ca.crt': 'the CA' };
const REPAIR = 'PUT configmaps/kube-root-ca.crt';

testSyncs(rootCaPublisher, 'default', [
  ['a correct kube-root-ca.crt is left alone', [rootCa(CA)], []],
  [
    'a changed certificate is restored',
    [rootCa({ 'ca.crt': 'x' })],
    { sent: { [REPAIR]: { data: CA } } },
  ],
  [
    'an added key is removed',
    [rootCa({ ...CA, more: 'x' })],
    { sent: { [REPAIR]: { data: lacking('more') } } },
  ],
  ['a missing description is restored', [rootCa(CA, null)], [REPAIR]],
  [
    'a namespace that is gone is no error',
    [],
    { failed: false },
    { replies: { 'POST configmaps/kube-root-ca.crt': 404 } },
  ],
]);

testChanges(rootCaPublisher, [
  [
    'a deleted kube-root-ca.crt is published again',
    [rootCa(CA)],
    { deleted: rootCa(CA) },
    ['default'],
  ],
  ['an edited one is checked', [rootCa(CA)], rootCa({}), ['default']],
  ['a terminating namespace gets none', [], patched(namespace, phase('Terminating')), []],
]);

const rules = (...verbs: string[]) => ({ rules: verbs.map((verb) => ({ verbs: [verb] })) });
const role = (name: string, to: string, ...verbs: string[]) =>
  stored('ClusterRole', name, labeled({ to }), rules(...verbs));
const view = (...verbs: string[]) =>
  patched(role('view', 'a', ...verbs), {
    aggregationRule: { clusterRoleSelectors: ['a', 'b'].map((to) => ({ matchLabels: { to } })) },
  });

testSyncs(clusterRoleAggregationController, 'view', [
  [
    'an aggregated role has the rules that any selector matches, each once, and none of its own',
    [view('delete'), role('x', 'a', 'get'), role('y', 'b', 'get', 'list'), role('z', 'c', 'patch')],
    { sent: { 'PATCH clusterroles/view': rules('get', 'list') } },
  ],
  [
    'an aggregated role that is up to date is not written',
    [view('get'), role('x', 'a', 'get')],
    [],
  ],
]);

testChanges(clusterRoleAggregationController, [
  [
    'a deleted role queues the aggregated ones',
    [view(), role('x', 'a')],
    { deleted: role('x', 'a') },
    ['view'],
  ],
]);

const secret = (uid: string | null, data: object = {}) =>
  stored(
    'Secret',
    'token',
    { data },
    annotated({
      'kubernetes.io/service-account.name': 'default',
      'kubernetes.io/service-account.uid': uid,
    }),
  );

testSyncs(tokenController, 'default/token', [
  [
    'a token Secret gets the CA, the namespace and the UID, and keeps its token',
    [account, secret(null, { token: 'eA==' })],
    {
      sent: {
        'PUT secrets/token': {
          data: { token: 'eA==', namespace: btoa('default'), 'ca.crt': btoa('the CA') },
          ...annotated({ 'kubernetes.io/service-account.uid': 'uid-default' }),
        },
      },
    },
  ],
  ['a token without an account is deleted', [secret(null)], ['DELETE secrets/token']],
  [
    'a token of an earlier account with that name is deleted',
    [account, secret('uid-old')],
    ['DELETE secrets/token'],
  ],
  [
    'an account that only the server knows keeps its token',
    [secret(null)],
    ['PUT secrets/token'],
    { replies: { 'GET serviceaccounts/default': account } },
  ],
]);

testChanges(tokenController, [
  [
    'a deleted account queues its tokens',
    [account, secret(null)],
    { deleted: account },
    ['default/token'],
  ],
]);

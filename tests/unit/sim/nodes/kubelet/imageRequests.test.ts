/** The requests that an image's program sends to the API server (docs/scenario/fields.md). */

import { expect, test } from 'vitest';
import type { ApiRequest } from '../../../../../src/sim/kube/api/api';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import { KubeCluster } from '../../../../support/kubeCluster';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const IN_DEFAULT = { resource: 'configmaps', namespace: 'default' };
const GET = { ...IN_DEFAULT, verb: 'get', name: 'settings' };
const GET_MISSING = { ...GET, name: 'missing' };

/** The one request of each image. */
const REQUESTS = {
  once: GET,
  polling: { ...GET, every: '2s' },
  late: { ...GET, every: '2s', atStart: false },
  failing: GET_MISSING,
  'failing-poll': { ...GET_MISSING, every: '2s' },
  'failing-backoff': { ...GET_MISSING, every: '2s', backoff: '3s' },
  configurable: { ...GET, every: '$(VALUE)' },
  paging: { ...IN_DEFAULT, verb: 'list', limit: 1, labelSelector: 'app=a' },
  tuned: { verb: 'list', resource: 'pods', resourceVersion: 0, protobuf: true, timeout: '2s' },
  patching: { ...GET, verb: 'patch', body: { data: { at: '$(NOW)', by: '$(VALUE)' } } },
  deleting: { ...GET, verb: 'delete', name: '$(VALUE)' },
  watching: { ...IN_DEFAULT, verb: 'watch', labelSelector: 'app=$(VALUE)' },
  expiring: { ...GET_MISSING, every: '1s', expires: '1h' },
};

const toConfigMap = (name: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, labels: { app: 'a' } },
});

const EDITORS = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRoleBinding',
  metadata: { name: 'editors' },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'edit' },
  subjects: [{ kind: 'Group', name: 'system:serviceaccounts' }],
};

const images = Object.fromEntries(
  Object.entries(REQUESTS).map(([name, request]) => [name, { size: '1M', apiRequests: [request] }]),
);
const booted = new KubeCluster({
  cluster: { nodes: 1, etcd: { members: 1 }, images },
  objects: [EDITORS, toConfigMap('settings'), toConfigMap('other')],
  ready: 10,
});

/** Runs an image for `seconds` after its start, with `value` in the variable VALUE. */
function runImage(image: keyof typeof REQUESTS, { seconds = 0.5, value = '', podSpec = {} } = {}) {
  const cluster = booted.fork();
  const containers = [{ name: 'c', image, env: [{ name: 'VALUE', value }] }];
  const spec = { nodeName: 'node-a', restartPolicy: 'Never', containers, ...podSpec };
  cluster.create('/api/v1/namespaces/default/pods', { metadata: { name: 'agent' }, spec });
  const findContainer = () =>
    [...cluster.getState<KubeletState>('kubelet/node-a').machine.pods.values()].find(
      ({ name }) => name === 'agent',
    )?.containers[0];
  cluster.runUntilTrue(() => findContainer() !== undefined);
  const startedAt = findContainer()?.startedAt ?? 0;
  cluster.runUntil(startedAt / 1e6 + seconds);
  const requests = cluster.events
    .filter(({ from, body }) => from === 'kubelet/node-a' && body.type === 'ApiRequest')
    .map(({ body, at }) => ({ ...(body as ApiRequest), second: (at - startedAt) / 1e6 }));
  return {
    cluster,
    container: findContainer(),
    kubeletRequests: requests,
    requests: requests.filter(({ agent }) => agent === image),
  };
}

test.each([
  ['a request without an interval is sent once', 'once', [0]],
  ['an interval repeats it', 'polling', [0, 2, 4]],
  ['atStart: false waits for one interval first', 'late', [2, 4]],
  ['a failure is retried after 5 s', 'failing', [0, 5]],
  ['a failure is retried after the interval, if there is one', 'failing-poll', [0, 2, 4]],
  ['a backoff takes precedence over the interval', 'failing-backoff', [0, 3]],
] as const)('%s', (_rule, image, expected) => {
  const { requests } = runImage(image, { seconds: 5.5 });
  expect(requests.map(({ second }) => Math.round(second))).toEqual(expected);
});

test('an interval from a variable is at least 100 ms', () => {
  expect(runImage('configurable', { value: '1ms', seconds: 0.28 }).requests).toHaveLength(3);
});

test('a variable that is no duration ends the program', () => {
  const { container, requests } = runImage('configurable', { value: 'soon' });
  expect(container?.end?.exitCode).toBe(1);
  expect(requests).toEqual([]);
});

test('a list with a limit asks for one page after another', () => {
  const [first, second] = runImage('paging').requests;
  expect(first?.path).toBe(`${CONFIG_MAPS}?labelSelector=app%3Da&limit=1`);
  expect(second?.path).toContain('&limit=1&continue=');
});

test('a list without a namespace covers all, and names its version, timeout and encoding', () => {
  expect(runImage('tuned').requests).toMatchObject([
    {
      method: 'GET',
      path: '/api/v1/pods?resourceVersion=0&timeout=2000ms',
      headers: { accept: 'application/vnd.kubernetes.protobuf, application/json' },
    },
  ]);
});

test('a patch is merged into its object, with the time and the variables filled in', () => {
  const { cluster } = runImage('patching', { value: 'ana' });
  expect(cluster.listStored('/registry/configmaps/default/settings')).toMatchObject([
    { metadata: { labels: { app: 'a' } }, data: { at: expect.stringMatching(/^\d+$/), by: 'ana' } },
  ]);
});

test('a deletion takes its name from a variable', () => {
  expect(runImage('deleting', { value: 'other' }).requests).toMatchObject([
    { method: 'DELETE', path: `${CONFIG_MAPS}/other` },
  ]);
});

test('a watch keeps to its namespace and its selector', () => {
  const paths = runImage('watching', { value: 'a' }).kubeletRequests.map(({ path }) => path);
  const watches = paths.filter((path) => path.includes('watch=') && path.includes('app%3Da'));
  expect(watches).toEqual([expect.stringContaining(`${CONFIG_MAPS}?`)]);
});

test.each([
  [true, { token: expect.any(String) }],
  [false, null],
])('with automountServiceAccountToken: %s, the credentials are %j', (isMounted, expected) => {
  const { requests } = runImage('once', { podSpec: { automountServiceAccountToken: isMounted } });
  expect(requests.map(({ credentials }) => credentials)).toEqual([expected]);
});

test('a program with `expires` does not respond before its first answer', () => {
  expect(runImage('expiring').container?.program.lacksApiAnswer).toBe(true);
  expect(runImage('failing').container?.program.lacksApiAnswer).toBeFalsy();
});

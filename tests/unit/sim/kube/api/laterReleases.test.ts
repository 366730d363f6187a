/** Rules and warnings that differ between 1.34 and later releases, as the console shows them. */

import { describe, expect, test } from 'vitest';
import { findUnmodeledFields } from '../../../../../src/sim/clients/unmodeled/unmodeled';
import type { BatchJob } from '../../../../../src/sim/kube/api/jobs';
import type { Pod } from '../../../../../src/sim/kube/api/types';
import { runConsoleCommand } from '../../../../support/console';
import { batchJob, KubeCluster } from '../../../../support/kubeCluster';

const PODS = '/api/v1/namespaces/default/pods';

function createPod(name: string, spec: object = {}) {
  const containers = [{ name: 'c', image: 'busybox:1', command: ['sleep', '999'] }];
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers, ...spec } };
}

function boot(kubeVersion: string, ...objects: object[]) {
  const cluster = new KubeCluster({
    kubeVersion,
    cluster: {
      etcd: { members: 1 },
      nodes: [{ name: 'n1', images: ['busybox:1', 'busybox:1.36', 'app:1'] }],
      images: { app: { uses: { memory: '100Mi' } } },
    },
    objects,
    ready: 10,
  });
  const kubectl = (words: string, manifest?: object) =>
    runConsoleCommand(
      cluster,
      `kubectl ${words}`,
      manifest && { 'a.json': JSON.stringify(manifest) },
    );
  return { cluster, kubectl };
}

test.each([
  ['1.34', 0],
  ['1.35', 1],
])('under %s exec with only the verb get exits with %i', (version, exit) => {
  const { cluster, kubectl } = boot(version, createPod('a'));
  kubectl(
    'create role r --verb=get --resource=pods,pods/exec,pods/attach,pods/portforward,pods/log',
  );
  kubectl('create rolebinding r --role=r --user=bob');
  const result = kubectl('exec a --as=bob -- true');
  expect(result.exit).toBe(exit);
  expect(kubectl('logs a --as=bob').exit).toBe(0);
  if (exit === 0) return;
  // kubectl falls back to a POST, and prints that error.
  expect(result.stderr).toContain('User "bob" cannot create resource "pods/exec"');
  for (const subresource of ['exec', 'attach', 'portforward'])
    expect(
      cluster.request('GET', `${PODS}/a/${subresource}`, undefined, { 'impersonate-user': 'bob' }),
    ).toMatchObject({
      code: 403,
      body: { message: 'pods "a" is forbidden: ' },
    });
  kubectl('create role w --verb=create --resource=pods/exec');
  kubectl('create rolebinding w --role=w --user=bob');
  expect(kubectl('exec a --as=bob -- true').exit).toBe(0);
});

test('a resize of pod-level resources gets a warning, and one of a container does not', () => {
  const { kubectl } = boot('1.36', createPod('a', { resources: { requests: { cpu: '1' } } }));
  const resize = (spec: object) =>
    kubectl(`patch pod a --subresource resize -p '${JSON.stringify({ spec })}'`).stderr;
  expect(resize({ resources: { requests: { cpu: '2' } } })).toContain(
    'Warning: Orrery: The feature InPlacePodLevelResourcesVerticalScaling is not simulated',
  );
  expect(resize({ containers: [{ name: 'c', resources: { requests: { cpu: '500m' } } }] })).toBe(
    '',
  );
});

describe.each([
  ['1.34', false],
  ['1.36', true],
])('under %s', (version, isLater) => {
  test("a suspended Job's resources and placement follow the gates", () => {
    const { cluster, kubectl } = boot(version, batchJob('j', 'sleep 999'));
    const patch = (spec: object) => kubectl(`patch job j -p '${JSON.stringify({ spec })}'`);
    const setResources = () => kubectl('set resources job/j --requests=cpu=2');
    const getStatus = () => cluster.listStored<BatchJob>('/registry/jobs/')[0]?.status;
    expect(setResources().stderr).toContain('spec.template: Invalid value');
    patch({ suspend: true });
    cluster.runFor(3);
    expect(getStatus()?.startTime === undefined).toBe(isLater);
    expect(setResources().exit).toBe(isLater ? 0 : 1);
    expect(patch({ template: { spec: { nodeSelector: { a: 'b' } } } }).exit).toBe(isLater ? 0 : 1);
    expect(patch({ template: { spec: { hostname: 'b' } } }).stderr).toContain(
      `${isLater ? 'spec.template.spec' : 'spec.template'}: Invalid value`,
    );
    patch({ suspend: false });
    cluster.runFor(3);
    expect(getStatus()).toMatchObject({ active: 1, startTime: expect.any(String) });
  });

  test('kubectl warns of gitRepo volumes, and after 1.34 of mutating policies', () => {
    const { kubectl } = boot(version);
    const policy = {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'MutatingAdmissionPolicy',
      metadata: { name: 'm' },
    };
    for (const { stderr, exit } of [
      kubectl('apply -f a.json', policy),
      kubectl('get mutatingadmissionpolicybindings'),
      kubectl(`get --raw /apis/${policy.apiVersion}/mutatingadmissionpolicies`),
    ])
      expect([exit, stderr.includes('MutatingAdmissionPolicy is not simulated')]).toEqual([
        1,
        isLater,
      ]);
    const pod = createPod('g', { volumes: [{ name: 'v', gitRepo: { repository: 'r' } }] });
    expect(
      kubectl('apply -f a.json', pod).stderr.includes('gitRepo volumes are not simulated'),
    ).toBe(true);
    expect(findUnmodeledFields(pod, null)).toMatchObject([
      { path: ['spec', 'volumes', 0, 'gitRepo', 'repository'] },
    ]);
  });
});

const MI = 2 ** 20;
const formatError = (subject: string, limit: number, usage: number) =>
  `attempting to set ${subject} memory limit (${limit * MI}) below current usage (${usage * MI})`;

test.each([
  ['1.36', '110Mi', `[${formatError('pod', 160, 200)}, ${formatError('container "c"', 50, 200)}]`],
  ['1.36', '1Gi', formatError('container "c"', 50, 200)],
  ['1.36', undefined, formatError('container "c"', 50, 200)],
  ['1.34', '110Mi', formatError('container "c"', 50, 100)],
])(
  'under %s a limit below the usage is reported next to a container with the limit %s',
  (version, memory, errors) => {
    const createContainer = (name: string, limit: string | undefined) => ({
      name,
      image: 'app:1',
      resources: { requests: { memory: '10Mi' }, ...(limit && { limits: { memory: limit } }) },
    });
    const containers = [createContainer('c', '1Gi'), createContainer('d', memory)];
    const { cluster, kubectl } = boot(version, createPod('a', { containers }));
    const patch = { spec: { containers: [createContainer('c', '50Mi')] } };
    kubectl(`patch pod a --subresource resize -p '${JSON.stringify(patch)}'`);
    cluster.runFor(3);
    const { conditions } = (cluster.request('GET', `${PODS}/a`).body as Pod).status;
    expect(conditions?.find(({ type }) => type === 'PodResizeInProgress')?.message).toBe(
      `cannot decrease memory limits: ${errors}`,
    );
  },
);

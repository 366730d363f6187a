import { expect, test } from 'vitest';
import { loadApiDescriptions } from '../../../../../src/sim/clients/kubectl/cli/descriptions';
import { REMOVED_APIS } from '../../../../../src/sim/clients/kubectl/cli/removedApis';
import { KIND_VERSIONS } from '../../../../../src/sim/control-plane/apiserver/kinds';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';

const SMALL = { nodes: 1, etcd: { members: 1 } };
const booted = new KubeCluster({ cluster: SMALL, ready: 4 });

function applyManifest(apiVersion: string, kind: string, cluster = booted.fork()): string {
  const manifest = JSON.stringify({ apiVersion, kind, metadata: { name: 'a' } });
  return runConsoleCommand(cluster, 'kubectl apply -f a.json', { 'a.json': manifest }).stderr;
}

const formatNoMatch = (apiVersion: string, kind: string) =>
  `error: resource mapping not found for name: "a" namespace: "" from "a.json": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first\n`;

test.each([
  ['apps/v1beta2', 'DaemonSet', 16, 'apiVersion: apps/v1'],
  ['extensions/v1beta1', 'Ingress', 22, 'apiVersion: networking.k8s.io/v1'],
  ['autoscaling/v2beta2', 'HorizontalPodAutoscaler', 26, 'apiVersion: autoscaling/v2'],
  ['policy/v1beta1', 'PodSecurityPolicy', 25, 'Pod Security Admission'],
])('%s %s is rejected, with what replaces it', (apiVersion, kind, minor, replacement) => {
  expect(applyManifest(apiVersion, kind)).toBe(
    `Warning: Orrery: Kubernetes 1.${minor} removed ${kind} in ${apiVersion}; use ${replacement}\n${formatNoMatch(apiVersion, kind)}`,
  );
});

test('every replacement of a removed version is served', () => {
  const served = KIND_VERSIONS.map(({ apiVersion, kind }) => `${apiVersion} ${kind}`);
  for (const { kinds, replacement } of REMOVED_APIS.filter((api) => api.replacement !== ''))
    for (const kind of kinds) expect(served).toContain(`${replacement} ${kind}`);
});

test("in a release that still has the version, the rejection is the model's", () => {
  const old = new KubeCluster({ cluster: SMALL, ready: 4, kubeVersion: '1.22.0' });
  expect(applyManifest('batch/v1beta1', 'CronJob', old)).toContain(
    'A real cluster may serve CronJob in batch/v1beta1 before 1.25, but that version is not modeled',
  );
});

test.each([
  ['cert-manager.io/v1', 'Certificate'],
  ['apps/v1', 'Deploymnet'],
  ['app/v1', 'Deployment'],
  ['v1', 'POD'],
])('%s %s gets only the real error', (apiVersion, kind) => {
  expect(applyManifest(apiVersion, kind)).toBe(formatNoMatch(apiVersion, kind));
});

test.each([
  ['v1', 'pod', 'Pod'],
  ['apps/v1', 'deployment', 'Deployment'],
])('%s %s in lowercase is rejected by the server', (apiVersion, kind, proper) => {
  expect(applyManifest(apiVersion, kind)).toBe(
    `Error from server (BadRequest): error when creating "a.json": ${kind} in version "v1" cannot be handled as a ${proper}: no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/api/legacyscheme/scheme.go:30"\n`,
  );
});

test('only what a real server has is said to be not modeled', () => {
  const cluster = booted.fork();
  const run = (line: string) => runConsoleCommand(cluster, `kubectl ${line}`).stderr;
  run('run a --image nginx');
  expect(run('get --raw /api/v1/namespaces/default/pods/a/proxy')).toContain(
    'Orrery: the resource "pods/proxy" is not modeled',
  );
  expect(run('patch pod a --subresource ephemeralcontainers -p {}')).toContain(
    'Orrery: ephemeral containers are stored, but no kubelet starts them',
  );
  for (const line of ['get pod a --subresource typo', 'get --raw /apis/storage.k8s.io/v1/typos'])
    expect(run(line)).toBe(
      'Error from server (NotFound): the server could not find the requested resource\n',
    );
});

// As printed by kubectl 1.34.
test.each([
  [
    'create secret s2 --from-literal=a=b',
    "unknown flag: --from-literal\nSee 'kubectl create secret --help' for usage.",
  ],
  [
    'create service web --tcp=80',
    "unknown flag: --tcp\nSee 'kubectl create service --help' for usage.",
  ],
  ['rollout web --x', "unknown flag: --x\nSee 'kubectl rollout --help' for usage."],
  [
    'create secret s2',
    `unknown command "s2"\nSee 'kubectl create secret -h' for help and examples`,
  ],
  [
    'create svc web',
    `unknown command "web"\nSee 'kubectl create service -h' for help and examples`,
  ],
  ['set web', `unknown command "web"\nSee 'kubectl set -h' for help and examples`],
  ['create web', "Unexpected args: [web]\nSee 'kubectl create -h' for help and examples"],
])('kubectl %s names the help of its group', (line, message) => {
  expect(runConsoleCommand(booted.fork(), `kubectl ${line}`)).toMatchObject({
    stderr: `error: ${message}\n`,
    exit: 1,
  });
});

test('explain describes nested fields, also of types whose name several groups use', async () => {
  await loadApiDescriptions();
  const explain = (path: string) =>
    runConsoleCommand(booted.fork(), `kubectl explain ${path}`).stdout;
  expect(explain('pod.spec.containers.livenessProbe.periodSeconds')).toBe(
    'KIND:       Pod\nVERSION:    v1\n\nFIELD: periodSeconds <integer>\n\n\nDESCRIPTION:\n    How often (in seconds) to perform the probe. Default to 10 seconds. Minimum\n    value is 1.\n    \n\n',
  );
  for (const path of [
    'hpa.spec.maxReplicas',
    'rolebinding.subjects.kind',
    'netpol.spec.ingress.from',
    'events.events.k8s.io.note',
    'deploy.spec.strategy',
    'deploy.spec.template.spec.containers.resources.limits',
  ])
    expect(explain(path), path).toMatch(/DESCRIPTION:\n {4}\w+ /);
});

const applyText = (text: string) =>
  runConsoleCommand(booted.fork(), 'kubectl apply -f a.yaml', { 'a.yaml': text });
const writeConfigMap = (value: string) =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata:\n  b: ${value}\n`;

test('a template’s placeholder is rejected at its place, unless it is quoted', () => {
  const { stdout, stderr } = applyText(
    `${writeConfigMap('"{{ quoted }}"')}---\n${writeConfigMap('{{ namespace }}')}`,
  );
  expect(stdout).toBe('configmap/a created\n');
  expect(stderr).toContain("a.yaml, line 11: {{ namespace }} is a template's placeholder; render");
  expect(stderr).toContain(
    'error converting YAML to JSON: yaml: invalid map key: map[interface {}]interface {}{"namespace":interface {}(nil)}',
  );
});

test('any other key that is a map is rejected', () => {
  expect(applyText(writeConfigMap('{ { c: d }: e }')).stderr).toContain('a key is itself a map');
});

import { describe, expect, test } from 'vitest';
import type { Container, Probe } from '../../../../src/sim/kube/types';
import { inferProgram, simulateProbe } from '../../../../src/sim/kubelet/containerPrograms';
import { findImageSpec, getPullError } from '../../../../src/sim/kubelet/imageRegistry';
import { findUnmodeledFields } from '../../../../src/sim/unmodeled';

const program = (container: Partial<Container>) =>
  inferProgram({ name: 'app', image: 'busybox:1.37', ...container }, null);
const sh = (script: string) => program({ command: ['sh', '-c', script] });

describe("a container's behavior is derived from its command or image", () => {
  test.each([
    ['sleep 5', 5, 0],
    ['sleep 1m; exit 4', 60, 4],
    ['echo hello && sleep 2 && false', 2, 1],
    ['false || exit 7', 0, 7],
    ['/bin/false', 0, 1],
    ['false && sleep 9', 0, 1],
    ['false; exit $?', 0, 1],
    ['set -eu; false || sleep 1; false; sleep 9', 1, 1],
    ["echo 'a; sleep 9'", 0, 0],
  ])('%s', (script, seconds, exitCode) => {
    expect(sh(script).ends).toEqual({ after: seconds * 1e6, exitCode });
  });

  test.each([
    'while true; do date; sleep 1; done',
    'sleep infinity',
    './server --port 80',
    'exec nginx',
  ])('%s keeps running', (script) => expect(sh(script).ends).toBeNull());

  test('a shell without input exits immediately, and a server does not', () => {
    expect(program({}).ends).toEqual({ after: 0, exitCode: 0 });
    expect(program({ image: 'nginx' }).ends).toBeNull();
    expect(program({ image: 'registry.example/shop/web:3' }).ends).toBeNull();
  });

  test('only a program that handles SIGTERM exits on it', () => {
    expect(program({ image: 'nginx' }).sigtermExitDelay).toBe(1e6);
    expect(program({ command: ['sleep', '60'] }).sigtermExitDelay).toBeNull();
    expect(sh('./prepare; ./server').sigtermExitDelay).toBeNull();
    expect(sh('./prepare; exec ./server').sigtermExitDelay).toBeNull();
    expect(sh('echo ready; exec ./server').sigtermExitDelay).toBe(1e6);
    expect(sh('trap "exit 0" TERM; sleep infinity').sigtermExitDelay).toBe(1e6);
  });
});

describe('probes', () => {
  const runProbe = (container: Partial<Container>, probe: Probe, age = 0) =>
    simulateProbe(program(container), probe, {
      address: '10.244.1.2',
      age: age * 1e6,
      ports: container.ports,
    });

  test("find the file of the Kubernetes docs' liveness example for 30 seconds", () => {
    const args = ['/bin/sh', '-c', 'touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600'];
    const probe = { exec: { command: ['cat', '/tmp/healthy'] } };
    expect(runProbe({ args }, probe, 29)).toBeNull();
    expect(runProbe({ args }, probe, 31)).toBe(
      "cat: can't open '/tmp/healthy': No such file or directory",
    );
  });

  test('are refused on a containerPort, unless the program may be configured to listen there', () => {
    const nginx = { image: 'nginx', ports: [{ containerPort: 8080 }] };
    const probe = { tcpSocket: { port: 8080 } };
    expect(runProbe(nginx, probe)).toContain('connection refused');
    const volumeMounts = [{ name: 'conf', mountPath: '/etc/nginx' }];
    for (const other of [{ volumeMounts }, { args: ['-c', 'x'] }, { image: 'bitnami/nginx' }])
      expect(runProbe({ ...nginx, ...other }, probe)).toBeNull();
  });

  test('are refused on a port without a listener, and get 404 for a path the web server lacks', () => {
    const nginx = { image: 'nginx', ports: [{ name: 'http', containerPort: 80 }] };
    expect(runProbe(nginx, { httpGet: { port: 'http' } })).toBeNull();
    expect(runProbe(nginx, { httpGet: { port: 80, path: '/healthz' } })).toBe(
      'HTTP probe failed with statuscode: 404',
    );
    expect(runProbe(nginx, { httpGet: { port: 8080 } })).toBe(
      'Get "http://10.244.1.2:8080/": dial tcp 10.244.1.2:8080: connect: connection refused',
    );
  });
});

test('every image can be pulled unless the scenario, its tag or its registry host rules it out', () => {
  const none = {
    bytes: 1,
    missing: true,
    ready: 0,
    exits: null,
    after: 0,
    uses: { milliCpu: 0, bytes: 0, grows: 0 },
    asks: null,
  };
  const table = { 'docker.io/library/shop': { ...none, missing: false }, 'docker.io/a/b:2': none };
  const error = (image: string) => getPullError(image, findImageSpec(table, image));
  for (const image of ['nginx', 'nginx:1.27-alpine', 'shop:broken', 'a/b:1', 'localhost:5000/x'])
    expect(error(image)).toBeNull();
  expect(error('a/b:2')).toContain('docker.io/a/b:2: not found');
  expect(error('nginx:broken')).toContain('docker.io/library/nginx:broken: not found');
  expect(error('registry.invalid/shop')).toContain('lookup registry.invalid: no such host');
});

test.each([
  ['password', { image: 'postgres:16' }, { env: [{ name: 'POSTGRES_PASSWORD' }] }],
  ['without a command', { image: 'python' }, { command: ['sleep', '9'] }],
  ['"sleep 3600"', { command: ['sleep 3600'] }, { command: ['sleep', '3600'] }],
  ['"cat /nope" is taken to succeed', { args: ['cat', '/nope'] }, { args: ['echo', '/nope'] }],
  ['"bash" is taken to exist', { args: ['bash', '-c', 'true'] }, { image: 'debian' }],
  ...(
    [
      ['to succeed', 'exit $((1+1))', 'exit 2'],
      ['to succeed', 'curl -f http://nope && echo ok', 'curl -f http://nope; echo ok'],
      ['to succeed', 'set -e; ls /nope; true', 'set -e; ls -l; true'],
      ['to succeed', 'echo a | grep b', 'echo "a | grep b"'],
      ['uses no CPU', 'stress --vm 1', 'true'],
      ['uses no CPU', 'while :; do :; done', 'while :; do sleep 1; done'],
    ] as const
  ).map(([expectedText, a, b]): [string, object, object] => [
    expectedText,
    { args: ['sh', '-c', a] },
    { args: ['sh', '-c', b] },
  ]),
  ['"/nope"', { args: ['/nope'] }, { image: 'nginx' }],
  [
    '"until nslookup db"',
    { args: ['sh', '-c', 'until nslookup db; do sleep 2; done'] },
    { args: ['sh', '-c', 'while true; do sleep 2; done'] },
  ],
  [
    'runAsNonRoot',
    { securityContext: { runAsNonRoot: true } },
    { securityContext: { runAsNonRoot: true, runAsUser: 1000 } },
  ],
  [
    '4Mi',
    { resources: { limits: { memory: '4Mi' } } },
    { resources: { limits: { memory: '64Mi' } } },
  ],
  [
    'postStart',
    { lifecycle: { postStart: { exec: { command: ['false'] } } } },
    { lifecycle: null },
  ],
])('guessed behavior gets a warning: %s', (expectedText, broken, fixed) => {
  const getWarnings = (container: object) => {
    const pod = { kind: 'Pod', spec: { containers: [{ image: 'busybox', ...container }] } };
    return findUnmodeledFields(pod, null).map(({ message }) => message);
  };
  expect(getWarnings(broken)).toEqual([expect.stringContaining(expectedText)]);
  expect(getWarnings({ ...broken, ...fixed })).toEqual([]);
});

import { describe, expect, test } from 'vitest';
import { findUnmodeledFields } from '../../../../../src/sim/clients/unmodeled/unmodeled';
import { findImageRecord, getPullError } from '../../../../../src/sim/nodes/host/images/catalog';
import { PodCluster } from '../kubelet/podCluster';

const run = (container: object, seconds = 5, spec: object = {}) =>
  new PodCluster().start({ containers: [{ name: 'app', ...container }], ...spec }, seconds);
const NEVER = { restartPolicy: 'Never' };

test.each([
  ['public.ecr.aws/nginx/nginx:1.27', 'nginx'],
  ['quay.io/nginx/nginx-unprivileged', 'nginxinc/nginx-unprivileged'],
  ['public.ecr.aws/ubuntu/ubuntu:24.04', 'ubuntu'],
  ['public.ecr.aws/acme/nginx', undefined],
])("only its makers' other registries have a known image: %s", (image, name) => {
  expect(findImageRecord(image)?.repositories[0]).toBe(name);
});

describe('pulls', () => {
  test.each(
    `nginx nginx:1.7.9 nginx:1.14.2 nginx:1.27-alpine nginx:1.29.9 nginx:stable-alpine3.20 nginx:mainline
    nginx:1 httpd:2.4.62 redis:7.4.1 redis:alpine3.19 alpine:20240923 alpine:edge ubuntu:24.04 ubuntu:noble-20240801
    debian:12.11-slim busybox:1.28.4 busybox:musl python:3.13.0rc1 node:22 mysql:5.7.44 postgres:9.6 mono mongo-express
    nginx2 my-nginx shop:77 acme/ngnix registry.example/nginx:1.91 localhost:5000/x jocatalin/kubernetes-bootcamp:v2
    nginx@sha256:${'a'.repeat(64)}`.split(/\s+/),
  )('%s exists', (image) => expect(getPullError(image, null)).toBeNull());

  test.each(
    `nginx:1.91 nginx:1.99 nginx:1.161 nginx:2.0 nginx:1.19.19 nginx:1.16.2-alpine nginx:v1.25 nginx:lastest
    nginx:broken redis:77 httpd:2.44 gcr.io/google-samples/kubernetes-bootcamp:v10 mirror.gcr.io/library/nginx:1.91`.split(
      /\s+/,
    ),
  )('%s is not found', (image) => expect(getPullError(image, null)).toMatch(/: not found$/));

  test.each(['ngnix', 'ngix:1.25', 'nginxx', 'busybx', 'postgresql'])(
    '%s is no repository',
    (image) => expect(getPullError(image, null)).toContain('repository does not exist'),
  );

  test('a host under .invalid does not resolve', () =>
    expect(getPullError('registry.invalid/shop', null)).toContain('no such host'));

  test("a missing tag backs off, unless the scenario's table has it", () => {
    const spec = { containers: [{ name: 'app', image: 'nginx:1.91' }] };
    const { state } = new PodCluster().start(spec, 20).status() ?? {};
    expect(state?.waiting?.reason).toMatch(/ImagePull/);
    expect(new PodCluster({ images: { 'nginx:1.91': {} } }).start(spec).status()?.ready).toBe(true);
    const missing = new PodCluster({ images: { nginx: { missing: true } } });
    missing.start({ containers: [{ name: 'app', image: 'nginx' }] });
    expect(missing.messages('Failed')[0]).toContain('not found');
  });
});

describe('command lines', () => {
  test.each([
    ['nginx', ['/bin/sh', '-c', 'echo hello'], 0, 'hello\n'],
    ['nginx', ['sh', '-c', 'exit 1'], 1, ''],
    ['python:3.12', ['sh', '-c', 'exit 3'], 3, ''],
    ['redis', ['sleep', '1'], 0, ''],
    ['shop:1', ['sh', '-c', 'exit 4'], 4, ''],
    ['nginx', ['--port=80'], 127, '/docker-entrypoint.sh: exec: --port=80: not found\n'],
    ['python', [], 0, ''],
    ['busybox', [], 0, ''],
  ])('%s with the args %j exits with %i', (image, args, exitCode, log) => {
    const cluster = run({ image, args }, 6, NEVER);
    expect([cluster.exit()?.exitCode, cluster.log()]).toEqual([exitCode, log]);
  });

  test.each([['slep', '3600'], ['sleep 3600'], ['bash']])(
    'busybox cannot start %j',
    (...command) => {
      const cluster = run({ image: 'busybox', command }, 5, NEVER);
      expect(cluster.exit()).toMatchObject({ exitCode: 128, reason: 'StartError' });
      expect(cluster.messages('Failed')[0]).toContain(
        `exec: "${command[0]}": executable file not found in $PATH`,
      );
    },
  );

  test.each([
    { image: 'acme/shop:1', command: ['/app/server', '--port=80'] },
    { image: 'acme/shop:1', command: ['sh', '-c', 'cd /app && ./server'] },
    { image: 'acme/shop:1', command: ['/bin/sh', '/app/start.sh'] },
    { image: 'acme/shop:1', command: ['sh', '-c', 'echo starting; exec java -jar shop.jar'] },
    { image: 'python:3.12', command: ['sh', '-c', 'pip install flask && python app.py'] },
    { image: 'node:22', args: ['server.js'] },
    { image: 'ubuntu', args: ['sh', '-c', 'apt-get install -y socat && socat TCP-LISTEN:80 -'] },
  ])('a program that is not simulated keeps running, and the log says so: %j', (container) => {
    const cluster = run(
      { ...container, readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 } },
      6,
    );
    expect(cluster.status()).toMatchObject({ ready: true, restartCount: 0 });
    expect(cluster.log()).toContain('assumed to run until it is stopped');
  });

  test.each([
    ['busybox', 'wget example.com', 0],
    ['alpine', 'apk add curl && curl example.com', 0],
    ['python', 'cat /nope', 1],
  ])('%s does not keep running after %s', (image, text, exitCode) => {
    expect(run({ image, args: ['sh', '-c', text] }, 5, NEVER).exit()?.exitCode).toBe(exitCode);
  });

  test('in an init container it is assumed to succeed', () => {
    const initContainers = [{ name: 'init', image: 'acme/shop:1', command: ['./migrate'] }];
    expect(run({ image: 'nginx' }, 8, { initContainers }).status()?.ready).toBe(true);
  });

  test('flags go to the default program', () => {
    const cluster = run({
      image: 'redis:7',
      args: ['--port', '7000'],
      readinessProbe: { tcpSocket: { port: 7000 } },
    });
    expect(cluster.status()?.ready).toBe(true);
    expect(cluster.get(6379)).toEqual({ kind: 'refused' });
  });
});

describe('programs', () => {
  test.each([
    ['nginx:1.27', 'bind() to 0.0.0.0:80 failed (98: Address already in use)'],
    ['httpd', 'could not bind to address 0.0.0.0:80'],
  ])('%s cannot bind the port of another container', (image, line) => {
    const containers = [
      { name: 'one', image: 'nginx:1.27' },
      { name: 'app', image },
    ];
    const cluster = new PodCluster().start({ containers }, 15);
    expect(cluster.status('one')).toMatchObject({ ready: true, restartCount: 0 });
    expect(cluster.exit()?.exitCode).toBe(1);
    expect(cluster.log()).toContain(line);
  });

  test.each([
    ['mysql:8', 'MYSQL_ROOT_PASSWORD', 'password option is not specified'],
    ['mariadb:11', 'MARIADB_ROOT_PASSWORD', 'You need to specify one of MARIADB_ROOT_PASSWORD'],
    ['postgres:17', 'POSTGRES_PASSWORD', 'superuser password is not specified'],
  ])('%s needs %s', (image, name, line) => {
    const cluster = run({ image });
    expect(cluster.exit()?.exitCode).toBe(1);
    expect(cluster.log()).toContain(line);
    expect(run({ image, env: [{ name, value: 'x' }] }).status()).toMatchObject({
      ready: true,
      restartCount: 0,
    });
  });

  test('the liveness example fails after 10 s and is restarted', () => {
    const livenessProbe = { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 2 };
    const cluster = run(
      { image: 'registry.k8s.io/e2e-test-images/agnhost:2.40', args: ['liveness'], livenessProbe },
      11,
    );
    expect(cluster.messages('Unhealthy')).toEqual([]);
    cluster.runFor(10);
    expect(cluster.messages('Unhealthy')[0]).toBe(
      'Liveness probe failed: HTTP probe failed with statuscode: 500',
    );
    expect(cluster.status()?.restartCount).toBe(1);
  });

  test.each([
    [
      'gcr.io/google-samples/kubernetes-bootcamp:v1',
      [],
      8080,
      'Hello Kubernetes bootcamp! | Running on: p | v=1\n',
    ],
    [
      'docker.io/jocatalin/kubernetes-bootcamp:v2',
      [],
      8080,
      'Hello Kubernetes bootcamp! | Running on: p | v=2\n',
    ],
    [
      'gcr.io/google-samples/hello-app:2.0',
      [],
      8080,
      'Hello, world!\nVersion: 2.0.0\nHostname: p\n',
    ],
    ['registry.k8s.io/serve_hostname', [], 9376, 'p\n'],
    ['hashicorp/http-echo', ['-text=blue', '-listen=:80'], 80, 'blue\n'],
    ['busybox', ['sh', '-c', 'echo hi > /tmp/index.html; httpd -f -p 81 -h /tmp'], 81, 'hi\n'],
    [
      'busybox',
      ['sh', '-c', 'echo hi > /tmp/index.html; httpd -p 81 -h /tmp; echo up; sleep 99'],
      81,
      'hi\n',
    ],
    ['python', ['sh', '-c', 'cd /tmp; echo hi > index.html; python -m http.server 81'], 81, 'hi\n'],
  ])('%s %j answers', (image, args, port, body) => {
    const cluster = run({ image, args });
    expect(cluster.get(port)).toMatchObject({ status: 200, body });
    expect(cluster.get(port + 1)).toEqual({ kind: 'refused' });
  });

  test('probes that cause no events still appear in the access log', () => {
    const cluster = run({ image: 'nginx', readinessProbe: { httpGet: { port: 80 } } }, 35);
    expect(cluster.log().match(/"GET \/ HTTP\/1.1" 200 .*kube-probe/g)).toHaveLength(4);
  });

  test('a scenario describes its own image', () => {
    const shop = {
      ports: [8080],
      logs: ['listening on {port}'],
      http: { '/': 'shop', '/busy': { status: 503 } },
      requires: ['DB'],
    };
    const start = (env: object[]) =>
      new PodCluster({ images: { shop } }).start({
        containers: [{ name: 'app', image: 'shop:1', env }],
      });
    const cluster = start([{ name: 'DB', value: 'db' }]);
    expect(cluster.log()).toBe('listening on 8080\n');
    expect(['/', '/busy', '/x'].map((path) => cluster.get(8080, path))).toMatchObject([
      { body: 'shop' },
      { status: 503 },
      { status: 404 },
    ]);
    expect(cluster.get(80)).toEqual({ kind: 'refused' });
    expect(start([]).log()).toBe('The variable DB is not set\n');
  });

  test('a scenario gives an image a command, variables and files', () => {
    const images = {
      tool: {
        command: ['/run.sh'],
        env: { A: 'a' },
        user: 7,
        files: { '/run.sh': '#!/bin/sh\necho $A $(id -u)' },
      },
    };
    expect(
      new PodCluster({ images }).start({ containers: [{ name: 'app', image: 'tool' }] }).log(),
    ).toBe('a 7\n');
  });
});

describe('nginx', () => {
  const mount = (mountPath: string, data: object) =>
    new PodCluster().add('ConfigMap', 'c', { data }).start({
      containers: [{ name: 'app', image: 'nginx', volumeMounts: [{ name: 'v', mountPath }] }],
      volumes: [{ name: 'v', configMap: { name: 'c' } }],
    });

  test('ignores containerPort, and has only its own pages', () => {
    const cluster = run({ image: 'nginx', ports: [{ containerPort: 8080 }] });
    expect([cluster.get(8080), cluster.get(80), cluster.get(80, '/healthz')]).toMatchObject([
      { kind: 'refused' },
      { status: 200 },
      { status: 404 },
    ]);
  });

  test('answers 403 from an empty directory, and serves what another container writes there', () => {
    const cluster = new PodCluster().start(`
      volumes: [{name: v, emptyDir: {}}]
      containers:
      - {name: app, image: nginx, volumeMounts: [{name: v, mountPath: /usr/share/nginx/html}], readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}}
      - {name: writer, image: busybox, volumeMounts: [{name: v, mountPath: /w}], args: [sh, -c, "sleep 5; echo new > /w/index.html; sleep 5; rm /w/*; sleep 99"]}`);
    expect(cluster.messages('Unhealthy')[0]).toContain('statuscode: 403');
    cluster.runFor(5);
    expect([cluster.get(80), cluster.status()]).toMatchObject([{ body: 'new\n' }, { ready: true }]);
    cluster.runFor(8);
    expect(cluster.status()?.ready).toBe(false);
  });

  test('reads its configuration', () => {
    const conf =
      'server { listen 8080; location = /ok { return 200 "fine\\n"; } location /api { proxy_pass http://x; } }';
    const cluster = mount('/etc/nginx/conf.d', { 'a.conf': conf });
    expect([cluster.get(80), cluster.get(8080, '/ok'), cluster.get(8080, '/api')]).toMatchObject([
      { kind: 'refused' },
      { body: 'fine\n' },
      { kind: 'unsimulated' },
    ]);
  });

  test.each([
    [
      '/etc/nginx',
      { a: '' },
      'open() "/etc/nginx/nginx.conf" failed (2: No such file or directory)',
    ],
    ['/etc/nginx', { 'nginx.conf': 'http {}' }, 'no "events" section in configuration'],
    [
      '/etc/nginx',
      { 'nginx.conf': 'server {}' },
      '"server" directive is not allowed here in /etc/nginx/nginx.conf:1',
    ],
    [
      '/etc/nginx/conf.d',
      { 'a.conf': 'server {\nlisten 80\n}' },
      'unexpected "}" in /etc/nginx/conf.d/a.conf:3',
    ],
  ])('rejects %s with %j', (path, data, line) => {
    const cluster = mount(path, data);
    expect(cluster.exit()?.exitCode).toBe(1);
    expect(cluster.log()).toContain(`nginx: [emerg] ${line}`);
  });

  test.each([
    [{ runAsUser: 1000 }, '13: Permission denied'],
    [{ readOnlyRootFilesystem: true }, '30: Read-only file system'],
  ])('cannot write its cache with %j', (securityContext, error) => {
    expect(run({ image: 'nginx', securityContext }).log()).toContain(
      `mkdir() "/var/cache/nginx/client_temp" failed (${error})`,
    );
  });
});

test.each([
  ['nginx', {}, 'container has runAsNonRoot and image will run as root (pod: "p_default('],
  ['busybox', { runAsUser: 0 }, "container's runAsUser breaks non-root policy"],
  ['memcached', {}, 'image has non-numeric user (memcache)'],
  ['nginxinc/nginx-unprivileged', {}, null],
  ['acme/shop', {}, null],
])('runAsNonRoot with %s and %j', (image, securityContext, message) => {
  const status = run({ image, securityContext }, 5, {
    securityContext: { runAsNonRoot: true },
  }).status();
  expect(status).toMatchObject(
    message === null
      ? { ready: true, restartCount: 0 }
      : {
          state: {
            waiting: {
              reason: 'CreateContainerConfigError',
              message: expect.stringContaining(message),
            },
          },
        },
  );
});

test.each([
  ['"app.py" is not', { image: 'python', command: ['app.py'] }, { command: ['sleep', '9'] }],
  [
    'uses no CPU',
    { args: ['sh', '-c', 'while :; do :; done'] },
    { args: ['sh', '-c', 'echo yes'] },
  ],
  ['no password', { image: 'mysql', volumeMounts: [{ mountPath: '/x' }] }, { volumeMounts: [] }],
  [
    '4Mi',
    { resources: { limits: { memory: '4Mi' } } },
    { resources: { limits: { memory: '64Mi' } } },
  ],
  ['taken to exist', { image: 'acme/shop' }, { image: 'registry.k8s.io/nginx-slim:0.24' }],
])('an assumption gets a warning: %s', (text, assumed, known) => {
  const getWarnings = (container: object) => {
    const pod = { kind: 'Pod', spec: { containers: [{ image: 'busybox', ...container }] } };
    return findUnmodeledFields(pod, null).map(({ message }) => message);
  };
  expect(getWarnings(assumed)).toEqual([expect.stringContaining(text)]);
  expect(getWarnings({ ...assumed, ...known })).toEqual([]);
});

test('a schema 1 image cannot be pulled', () => {
  expect(getPullError('registry.k8s.io/busybox', null)).toContain('no longer supported');
  expect(getPullError('registry.k8s.io/busybox:1.27.2', null)).toBeNull();
});

test.each([
  ['postgres:17', '/data', [], undefined],
  ['postgres:18', '/data', [], 1],
  ['postgres', '/data', [], 1],
  ['postgres:18', '', [], undefined],
  ['postgres:18', '/data', [{ name: 'PGDATA', value: '/var/lib/postgresql/data/db' }], undefined],
])('%s with a volume at /var/lib/postgresql%s and %j exits with %s', (image, path, extra, code) => {
  const env = [{ name: 'POSTGRES_PASSWORD', value: 'x' }, ...extra];
  const volumeMounts = [{ name: 'data', mountPath: `/var/lib/postgresql${path}` }];
  const cluster = run({ image, env, volumeMounts }, 8, {
    ...NEVER,
    volumes: [{ name: 'data', emptyDir: {} }],
  });
  expect(cluster.status()?.state.terminated?.exitCode).toBe(code);
});

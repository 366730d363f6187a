/** Which Services an app's workloads are assumed to call. */

import { describe, expect, test } from 'vitest';
import { describeCalls } from '../../../../src/features/pages/home/own-app/calls/callReport';
import {
  createAppScenario,
  getDefaultSettings,
  readAppScenario,
} from '../../../../src/scenario/own-app/appScenario';
import { findCalls } from '../../../../src/scenario/own-app/calls/findCalls';
import { listTextHosts } from '../../../../src/scenario/own-app/calls/hostMentions';
import { readDocument } from '../../../../src/scenario/read/readDocument';

const deployment = (name, container = {}, pod = {}, namespace = 'default') => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name, namespace },
  spec: {
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: { containers: [{ name, image: `example.com/${name}:1`, ...container }], ...pod },
    },
  },
});
const service = (name, spec = {}, namespace = 'default') => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name, namespace },
  spec: { selector: { app: name }, ports: [{ port: 80 }, { port: 81 }], ...spec },
});
const object = (kind, fields) => ({ apiVersion: 'v1', kind, metadata: { name: 's' }, ...fields });
const OTHERS = [
  service('web'),
  service('db'),
  service('far', {}, 'other'),
  service('set', { clusterIP: 'None' }),
  service('stats', { ports: [{ port: 80 }, { port: 8125, protocol: 'UDP' }] }),
  service('outside', { type: 'ExternalName', externalName: 'db.example.com' }),
];
const find = (container, pod = {}, ...more) =>
  findCalls([deployment('web', container, pod), ...OTHERS, ...more]).map(
    ({ to, port, isOptional }) => `${to.replace('default/', '')}:${port}${isOptional ? '?' : ''}`,
  );

test.each([
  ['DB_HOST', 'db', 'db:80'],
  ['STORE', 'db:81', 'db:81'],
  ['DB_HOSTNAME', 'db.default.svc.cluster.local', 'db:80'],
  ['URL', 'postgres://set:p@ss@db:81/set', 'db:81'],
  ['URL', 'jdbc:mysql://db/set?x=1', 'db:80'],
  ['DSN', 'set:1234@tcp(db:81)/set', 'db:81'],
  ['CONNECTION', 'Server=db;Database=set;User=set', 'db:80'],
  ['URL', 'http://db:9999', 'db:80'],
  ['URLS', 'http://db:9999,x', 'db:9999'],
  ['URL', 'http://$(DB_SERVICE_HOST)', 'db:80'],
  ['URL', 'http://far.other/x', 'other/far:80'],
  ['SEEDS', 'set-0.set:7000,set-1.set:7000', 'set:80'],
  ['OTEL_EXPORTER_OTLP_ENDPOINT', 'http://stats', 'stats:80?'],
  ['METRICS', 'stats:8125', ''],
  ['URL', 'http://far', 'far:80'],
  ['URL', 'http://statss', 'statss:80'],
  ['URL', 'http://elsewhere', ''],
  ['URL', 'http://db.cache.svc', ''],
  ['FRONTEND_URL', 'http://db', ''],
  ['EVENT_SOURCE', 'far', ''],
  ['URL', 'http://db.example.com/db', ''],
  ['URL', 'http://web', ''],
  ['DB_HOST', 'outside', ''],
  ['DB_NAME', 'db', ''],
  ['POSTGRES_DB', 'db', ''],
  ['POSTGRES_USER', 'db', ''],
  ['DB_PASS', 'db', ''],
  ['CORS_ORIGINS', 'http://db', ''],
  ['DATA', '/var/db', ''],
  ['GREETING', 'my db is nice', ''],
])('%s=%s', (name, value, expected) => {
  expect(find({ env: [{ name, value }] }).join()).toBe(expected);
});

test.each([
  [['sh', '-c', 'until nc -z -w 2 db 81; do sleep 1; done'], 'db:81'],
  [['psql', '-U', 'set', '-h', 'db'], 'db:80'],
  [['serve', '--db-host=db'], 'db:80'],
  [['db', 'migrate', '--name', 'set'], ''],
  [['sh', '-c', '# curl http://db\nserve # once at set:80'], ''],
])('the command %j', (command, expected) => {
  expect(find({ command }).join()).toBe(expected);
});

describe('a ConfigMap or Secret', () => {
  const mount = (text, items?) =>
    find(
      {},
      { volumes: [{ name: 'v', configMap: { name: 's', items } }] },
      object('ConfigMap', { data: { 'app.conf': text, other: '' } }),
    ).join();

  test.each([
    ['location /set { proxy_pass http://db:81/; }', 'db:81'],
    ['upstream x {\n  server db;\n}\nserver_name set;', 'db:80'],
    ['store:\n  host: db\n  name: set\n  pass: set', 'db:80'],
    ['{ "dbHost": "db", "name": "set" }', 'db:80'],
    ['# host: db\n; host = db\n// http://db\n/* http://db\n*/ <!-- db:80 -->', ''],
    ['upstream far {\n  server db;\n}\nproxy_pass http://far;', 'db:80'],
    ['server db:80;\nserver stats:80 backup;', 'db:80,stats:80?'],
    ['<p>This db is a set.</p>', ''],
  ])('with the file %j', (text, expected) => {
    expect(mount(text)).toBe(expected);
  });

  test('gives only the keys that the pod takes', () => {
    const settings = object('ConfigMap', { data: { A: 'db', B: 'set' } });
    const env = [{ name: 'X', valueFrom: { configMapKeyRef: { name: 's', key: 'B' } } }];
    const envFrom = [{ configMapRef: { name: 's' } }];
    expect(find({ env }, {}, settings)).toEqual(['set:80']);
    expect(find({ envFrom, env: [{ name: 'B', value: '' }] }, {}, settings)).toEqual(['db:80']);
    expect(mount('host: db', [{ key: 'other' }])).toBe('');
    expect(find({ envFrom, image: 'postgres:16' }, {}, settings)).toEqual([]);
  });

  test('is read in base64 too', () => {
    const secret = object('Secret', { data: { URL: btoa('redis://db:81'), BAD: '%' } });
    expect(find({ envFrom: [{ secretRef: { name: 's' } }] }, {}, secret)).toEqual(['db:81']);
  });
});

test.each(['a', '//a', 'a.', 'a:'])('a host is found after a long run of %j', (unit) => {
  const mentions = listTextHosts(`x${unit.repeat(100_000)} http://db`);
  expect(mentions.map(({ host }) => host)).toContain('db');
});

test('a scenario keeps the calls, also those to another namespace', () => {
  const env = [{ name: 'A', value: 'db:81,far.other' }];
  const manifests = [deployment('web', { env }), ...OTHERS];
  const calls = findCalls(manifests).map((call, i) => ({ ...call, isOptional: i === 0 }));
  const document = createAppScenario('', manifests, { calls });
  expect(readDocument(document)).toHaveProperty('scenario');
  expect(calls).toHaveLength(2);
  expect(readAppScenario(document).settings.calls).toEqual(calls);
});

test.each([
  ['headless', {}, { clusterIP: 'None' }],
  ['a known database', { image: 'docker.io/bitnami/postgresql:16' }, {}],
  ['on a database’s port', {}, { ports: [{ port: 5432 }] }],
  ['UDP', {}, { ports: [{ port: 53, protocol: 'UDP' }] }],
])('an app whose only Service is %s has no users', (_, container, spec) => {
  expect(getDefaultSettings([deployment('db', container), service('db', spec)]).service).toBe('');
});

describe('users call', () => {
  const app = (...names) => names.flatMap((name) => [deployment(name), service(name)]);

  test('the front end among equal Services', () => {
    expect(getDefaultSettings(app('backend', 'shop-frontend')).service).toBe(
      'default/shop-frontend',
    );
  });

  test('an Ingress’s first page, which needs the other paths of its host', () => {
    const rule = (host, path, name) => ({
      host,
      http: { paths: [{ path, backend: { service: { name } } }] },
    });
    const rules = [
      rule('a', '/api', 'api'),
      rule('a', '/?(.*)', 'pages'),
      rule('b', '/x', 'other'),
    ];
    const manifests = [...app('api', 'pages', 'other'), object('Ingress', { spec: { rules } })];
    expect(getDefaultSettings(manifests)).toMatchObject({
      service: 'default/pages',
      calls: [{ from: 'default/pages', to: 'default/api', port: 80 }],
    });
  });
});

test('a mention with a port decides over a bare name', () => {
  const env = [
    { name: 'HOST', value: 'db' },
    { name: 'URL', value: 'db:81' },
  ];
  expect(find({ env })).toEqual(['db:81']);
});

test('a Service that shares only one label with a workload is not its own', () => {
  const other = service('canary', { selector: { app: 'web', track: 'canary' } });
  expect(find({ args: ['--url=http://canary'] }, {}, other)).toEqual(['canary:80']);
});

test('a name that Kustomize has not prefixed is a problem, and an unknown one a note', () => {
  const env = ['api:8080', 'smtp', 'localhost'].map((value, i) => ({ name: `${i}_HOST`, value }));
  const manifests = [deployment('web', { env }), service('dev-api')];
  expect(describeCalls(manifests, findCalls(manifests), 'en')).toEqual({
    problems: [
      {
        text: 'web calls api, but the namespace default has no such Service.',
        fix: expect.stringContaining('Write dev-api'),
      },
    ],
    notes: [{ text: expect.stringMatching(/answer: smtp$/) }],
  });
});

test.each([
  ['redis-svc', ['redis:80']],
  ['redis-exporter', []],
])('the host redis beside a Service %s', (name, calls) => {
  expect(find({ env: [{ name: 'HOST', value: 'redis' }] }, {}, service(name))).toEqual(calls);
});

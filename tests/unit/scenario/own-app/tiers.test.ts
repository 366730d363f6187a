/** An app of three tiers fails as its calls say, and every view tells the same. */

import { describe, expect, test } from 'vitest';
import { judgeUsers, readStatus } from '../../../../src/diagnosis/clusterStatus';
import { mapNarrator } from '../../../../src/explain/captions/map/narrator';
import { listCommandSteps } from '../../../../src/explain/command-steps/commandSteps';
import { createAppScenario } from '../../../../src/scenario/own-app/appScenario';
import { findCalls } from '../../../../src/scenario/own-app/calls/findCalls';
import { readApp } from '../../../../src/scenario/own-app/readApp';
import { listCaptions, runTouches } from '../../../support/captions';
import { WhyRun } from '../../../support/whyRuns';
import { compareAction } from '../../explain/comparison/comparedRuns';
import { file, service, workload } from './testApps';

const naming = (...hosts) =>
  `          env: [{ name: PEERS, value: "${hosts}" }]\n          livenessProbe: { httpGet: { port: 8080 }, periodSeconds: 1 }\n`;
const tier = (name, hosts = [], options = {}) => [
  workload(name, { container: naming(...hosts), ...options }),
  service(name, name === 'shop' ? 'NodePort' : 'ClusterIP'),
];
const read = (...tiers) =>
  readApp([file('a.yaml', ...tiers.flat())]).objects.map((it) => it.manifest);
const APP = read(tier('shop', ['api']), tier('api', ['db']), tier('db'), tier('report', ['db']));
const scale = (name, replicas) => ({ do: 'scale', object: `deployment/${name}`, replicas });

function play(touches, seconds = 45, manifests = APP, settings = {}) {
  const scenario = JSON.stringify(createAppScenario('', manifests, settings), null, 1);
  const history = runTouches(scenario, touches, seconds);
  const status = readStatus(history, history.length, seconds * 1e6);
  const sentences = listCaptions(mapNarrator, history).flatMap((it) => it.sentence?.en ?? []);
  return { history, status, users: judgeUsers(status), sentences };
}

describe('stopping', () => {
  test.each([
    [
      'db',
      'allFail',
      'Users fail: api cannot reach db, which has no ready pod. It is assumed to need this call.',
    ],
    [
      'api',
      'allFail',
      'Users fail: shop cannot reach api, which has no ready pod. It is assumed to need this call.',
    ],
    [
      'report',
      'served',
      'Users are served, but Service report has no Ready pod. They are assumed not to need it.',
    ],
  ])('%s', (name, verdict, sentence) => {
    const { users, sentences, status } = play([[25, scale(name, 0)]]);
    expect(users).toBe(verdict);
    expect(sentences.filter((it) => /^Users/.test(it)).at(-1)).toBe(sentence);
    expect(sentences.some((it) => it.startsWith('Users are served'))).toBe(verdict === 'served');
    if (verdict !== 'served') expect(sentences.at(-1)).toBe(sentence);
    // A failed call fails no probe.
    expect(status.pods.map((pod) => pod.status.containerStatuses[0].restartCount)).toEqual([
      0, 0, 0,
    ]);
  });

  test('an optional Service fails nobody', () => {
    const calls = findCalls(APP).map((call) => ({ ...call, isOptional: call.to === 'default/db' }));
    const { users, sentences } = play([[25, scale('db', 0)]], 45, APP, { calls });
    expect(users).toBe('served');
    expect(sentences.join()).toContain('Users are served, but Service db has no Ready pod');
  });

  test('the last of six tiers is followed there, past a cycle', () => {
    const names = ['shop', 'b', 'c', 'd', 'e', 'f'];
    const app = read(...names.map((name, i) => tier(name, ['shop', names[i + 1] ?? ''])));
    const { sentences } = play([[25, scale('f', 0)]], 40, app);
    expect(sentences[0]).toMatch(/serves? the users/);
    expect(sentences.at(-1)).toMatch(/^Users fail: e cannot reach f,/);
  });
});

test('the users are served again when the database is back', () => {
  const { users, sentences } = play(
    [
      [25, scale('db', 0)],
      [40, scale('db', 1)],
    ],
    60,
  );
  expect(users).toBe('served');
  expect(sentences.slice(sentences.indexOf('You asked for 1 db pod.')).join()).not.toMatch(/fail/);
});

test('a lost node fails the calls to its pod, before and after it is noticed', () => {
  const on = (node) => ({ pod: `nodeSelector: { kubernetes.io/hostname: ${node} }` });
  const app = read(tier('shop', ['db'], on('node-a')), tier('db', [], on('node-c')));
  const { sentences } = play([[25, { do: 'crash', target: 'node-c' }]], 100, app);
  const told = sentences.filter((it) => it.startsWith('Users'));
  expect(told).toEqual([
    expect.stringContaining('shop calls db, which lists a pod that does not run'),
    expect.stringContaining('shop cannot reach db, which has no ready pod'),
  ]);
});

test.each([
  ['db:81', [], 'shop calls db on port 81, which that Service lacks'],
  ['db', [[25, { do: 'delete', object: 'service/db' }]], 'because that Service does not exist'],
])('a call to %s after %j says why it fails', (host, touches, words) => {
  const { sentences } = play(touches, 40, read(tier('shop', [host]), tier('db')));
  expect(sentences.at(-1)).toContain(words);
});

test.each([
  ['db', ['api', 'db']],
  ['api', ['api']],
  ['report', []],
])('Why? and Compare agree on what stopping %s does', async (name, called) => {
  const run = WhyRun.boot(createAppScenario('test', APP), 25);
  const action = { do: 'kubectl', command: `kubectl scale deployment ${name} --replicas=0` };
  const { difference } = await compareAction(run.fork().history, run.now + 1, action, 'cluster');
  run.do(action, 10);
  const { links, actions } = run.search('traffic:default/shop').chain;
  expect(
    links.flatMap(({ text }) => /call to `(\w+)` fails. It is assumed/.exec(text.en)?.[1] ?? []),
  ).toEqual(called);
  expect(actions).toHaveLength(called.length > 0 ? 1 : 0);
  expect(difference.sentence.en).toContain(
    called.length > 0 ? 'every request to shop fails' : 'served either way',
  );
});

test('a typed command’s story stops only when the users’ verdict has followed', () => {
  const type = (count) => ({
    do: 'kubectl',
    command: `kubectl scale deploy db --replicas=${count}`,
  });
  const { history } = play(
    [
      [25, type(0)],
      [40, type(1)],
    ],
    60,
  );
  const [down, up] = listCommandSteps(history, 25e6).map(({ ending, settledAt: at }) => [
    judgeUsers(readStatus(history, history.getEventCountAt(at), at)),
    ending.en,
  ]);
  expect(down).toEqual(['allFail', expect.stringContaining('api cannot reach db')]);
  expect(up).toEqual(['served', 'The control plane works, and 4 pods are Ready.']);
});

test('a probe that searches an unknown tool’s output passes, and the failed call outranks an autoscaler', () => {
  const probe = (line) => ({
    container: `          readinessProbe: { exec: { command: [sh, -c, "${line}"] } }\n`,
  });
  const autoscaler = `apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: { name: shop }
spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }, maxReplicas: 2 }
`;
  const front = workload('shop', { container: naming('db') }).replace(/ +resources:.*\n/, '');
  const app = read(
    [front, service('shop', 'NodePort'), autoscaler],
    tier('db', [], probe('dbctl health | grep -q OK')),
  );
  const { sentences } = play([[50, scale('db', 0)]], 75, app);
  expect(sentences[0]).not.toMatch(/fail|not Ready/);
  expect(sentences.at(-1)).toContain('shop cannot reach db');
});

test('a call that succeeds does not answer for one to another port of that Service', () => {
  const app = read(tier('shop', ['db', 'api']), tier('api', ['db:81']), tier('db'));
  expect(play([], 25, app).sentences.at(-1)).toContain('api calls db on port 81');
});

test.each([
  ['db:81', 'PEERS=http://db', 'served'],
  ['db:81', 'PEERS-', 'served'],
  ['db', 'PEERS=dv', 'allFail'],
])('a call to %s follows kubectl set env %s', (host, change, verdict) => {
  const command = `kubectl set env deployment/shop ${change}`;
  const app = read(tier('shop', [host]), tier('db'));
  const { users, sentences } = play([[25, { do: 'kubectl', command }]], 45, app);
  expect(users).toBe(verdict);
  expect(sentences.at(-1).includes('cannot reach dv')).toBe(verdict === 'allFail');
});

test('an nginx that passes requests on serves its users while its upstream does', () => {
  const config = `apiVersion: v1
kind: ConfigMap
metadata: { name: site }
data: { default.conf: "server { listen 8080; location / { proxy_pass http://api; } }" }
`;
  const proxy = workload('shop', {
    container: '          volumeMounts: [{ name: site, mountPath: /etc/nginx/conf.d }]\n',
    pod: 'volumes: [{ name: site, configMap: { name: site } }]',
  }).replace('example.com/shop:1', 'nginx:1.27');
  const app = read([config, proxy, service('shop', 'NodePort')], tier('api'));
  const { sentences } = play([[30, scale('api', 0)]], 45, app);
  expect(sentences[0]).toContain('serves the users');
  expect(sentences.at(-1)).toContain('shop cannot reach api');
});

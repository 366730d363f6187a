/** The calls that only a Secret names, and the user's choices about calls. */

import { expect, test } from 'vitest';
import {
  addFiles,
  getApp,
  keepManifests,
  listManifests,
} from '../../../../src/features/pages/home/own-app/appFiles';
import { createAppScenario } from '../../../../src/scenario/own-app/appScenario';
import {
  applyCallChoices,
  listCallChoices,
} from '../../../../src/scenario/own-app/calls/callChoices';
import { addSecretCalls } from '../../../../src/scenario/own-app/calls/secretCalls';
import { file, MARK, service, workload } from './testApps';

const USES_SECRET = '          envFrom: [{ secretRef: { name: login } }]\n';
const WEB = file('web.yaml', workload('web', { container: USES_SECRET }));
const STORES = file('stores.yaml', service('db'), service('cache'));
const SECRET = file(
  'secret.yaml',
  `apiVersion: v1\nkind: Secret\nmetadata: { name: login }\nstringData: { URL: "pg://me:${MARK}@db/x", OUT: "//${MARK}" }\n`,
);
const keep = (files, earlier?) => keepManifests({ title: '', files, unread: [] }, earlier);
const listCalls = (app) =>
  addSecretCalls(listManifests(getApp(app)), app.secretCalls).map(
    ({ from, to }) => `${from} ${to}`,
  );

test('a Secret’s call outlasts its value and an edit, for as long as both ends exist', () => {
  const app = keep([WEB, STORES, SECRET]);
  expect(JSON.stringify(app)).not.toContain(MARK);
  expect(listCalls(app)).toEqual(['default/web default/db']);
  expect(listCalls(keep(app.files, app))).toEqual(['default/web default/db']);
  expect(listCalls(keep(app.files.toSpliced(1, 1), app))).toEqual([]);
});

test('a Secret that joins an app names that app’s Services', () => {
  const app = keep([WEB, STORES]);
  const joined = keepManifests(addFiles(app, { title: '', files: [SECRET], unread: [] }), app);
  expect(listCalls(joined)).toEqual(['default/web default/db']);
});

test('a call that is also written openly goes away with its mention', () => {
  const open = '          args: ["--host=cache"]\n';
  const app = keep([
    file('web.yaml', workload('web', { container: USES_SECRET + open })),
    STORES,
    SECRET,
  ]);
  expect(app.secretCalls.map(({ to }) => to)).toEqual(['default/db']);
});

test('each overlay has the calls of its generated Secret', () => {
  const overlay = (name, host) =>
    file(
      `${name}/kustomization.yaml`,
      `namespace: ${name}\nresources: [../base]\nsecretGenerator: [{ name: login, literals: [HOST=${host}] }]\n`,
    );
  const base = [WEB, STORES, file('kustomization.yaml', 'resources: [web.yaml, stores.yaml]\n')];
  const app = keep([
    ...base.map((it) => ({ ...it, name: `base/${it.name}` })),
    overlay('a', 'db'),
    overlay('b', 'cache'),
  ]);
  expect(listCalls({ ...app, overlay: 'a/kustomization.yaml' })).toEqual(['a/web a/db']);
  expect(listCalls({ ...app, overlay: 'b/kustomization.yaml' })).toEqual(['b/web b/cache']);
});

test('choices are carried over to edited manifests', () => {
  const manifests = listManifests(
    getApp(
      keep([file('a.yaml', workload('web'), ...['a', 'b', 'c', 'd'].map((name) => service(name)))]),
    ),
  );
  const call = (to, isOptional = false, port = 80) => ({
    from: 'default/web',
    to: `default/${to}`,
    port,
    isOptional,
  });
  const choices = listCallChoices(
    [call('a'), call('b'), call('d')],
    [call('a', true), call('c'), call('d'), call('gone')],
  );
  expect(applyCallChoices(manifests, [call('a', false, 81), call('b')], choices)).toEqual([
    call('a', true, 81),
    call('c'),
  ]);
});

test('the opening waits for a probe that starts late', () => {
  const until = (initialDelaySeconds) => {
    const container = `          readinessProbe: { tcpSocket: { port: 1 }, initialDelaySeconds: ${initialDelaySeconds} }\n`;
    return createAppScenario(
      '',
      listManifests(getApp(keep([file('a.yaml', workload('a', { container }))]))),
    ).until;
  };
  expect([5, 90, 9_999, 'soon'].map(until)).toEqual(['80s', '140s', '350s', '80s']);
});

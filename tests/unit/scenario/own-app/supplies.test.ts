/** The cluster has what an app takes for granted, and the report names what the app itself lacks. */

import { describe, expect, test } from 'vitest';
import { mapNarrator } from '../../../../src/explain/captions/map/narrator';
import {
  type AppFiles,
  addFiles,
  getApp,
  listManifests,
  NO_FILES,
  writeAppFiles,
} from '../../../../src/features/pages/home/own-app/appFiles';
import { createReport } from '../../../../src/features/pages/home/own-app/report';
import { explainMistake } from '../../../../src/features/tools/manifests/explainMistake';
import { createAppScenario } from '../../../../src/scenario/own-app/appScenario';
import { listParsed } from '../../../../src/scenario/own-app/readExport';
import { sizeCluster } from '../../../../src/scenario/own-app/sizeCluster';
import { listWorkloads } from '../../../../src/scenario/own-app/workloads';
import {
  type ManifestFile,
  parseManifestDocuments,
} from '../../../../src/scenario/read/manifestDocuments';
import { isReady } from '../../../../src/sim/kube/api/conditions';
import type { Pod } from '../../../../src/sim/kube/api/types';
import { listStoredObjects } from '../../../../src/sim/nodes/host/serviceCache';
import { listCaptions, runTouches } from '../../../support/captions';
import { file, service, workload } from './testApps';

const toApp = (...documents: string[]): AppFiles => ({
  ...NO_FILES,
  files: [file('a.yaml', ...documents)],
});
const withFile = (app: AppFiles, added: ManifestFile) =>
  addFiles(app, { ...NO_FILES, files: [added] });
const report = (app: AppFiles) => createReport(getApp(app), { refused: [], gaps: [] }, 'en');
const listNotes = (app: AppFiles) => report(app).notes.map(({ text }) => text);
const object = (apiVersion: string, kind: string, name: string, rest = '') =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: ${name} }\n${rest}\n`;

function run(app: AppFiles, seconds = 45) {
  const scenario = { ...createAppScenario('', listManifests(getApp(app))), until: `${seconds}s` };
  const history = runTouches(JSON.stringify(scenario, null, 1), [], seconds);
  const pods = listStoredObjects(history.lastWorld.entities, 'pods') as readonly Pod[];
  const unready = pods.filter((pod) => !isReady(pod)).map(({ metadata }) => metadata.name);
  return { history, pods, unready };
}

function mounting(name: string, source: string, replicas = 1, mount = '') {
  const container = `          volumeMounts: [{ name: data, mountPath: /data, ${mount} }]\n`;
  return workload(name, { replicas, container, pod: `volumes: [{ name: data, ${source} }]` });
}

describe('an app that takes much for granted', () => {
  const claiming = (name: string, storageClass: string, mode = 'ReadWriteOnce', replicas = 1) => [
    mounting(name, `persistentVolumeClaim: { claimName: ${name} }`, replicas),
    object(
      'v1',
      'PersistentVolumeClaim',
      name,
      `spec: { storageClassName: ${storageClass}, accessModes: [${mode}], resources: { requests: { storage: 1Gi } } }`,
    ),
  ];
  const storageClass = (name: string, provisioner: string) =>
    object('storage.k8s.io/v1', 'StorageClass', name, `provisioner: ${provisioner}`);
  const volume = (name: string, source: string) =>
    object(
      'v1',
      'PersistentVolume',
      name,
      `spec: { storageClassName: ${name}, accessModes: [ReadWriteOnce], capacity: { storage: 1Gi }, ${source} }`,
    );
  const onHost =
    'nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [rack-7] }] }] } }';
  const app = toApp(
    ...claiming('absent-class', 'gp3'),
    ...claiming('shared', 'gp3', 'ReadWriteMany', 3),
    ...claiming('other-cloud', 'standard'),
    storageClass('standard', 'kubernetes.io/aws-ebs'),
    ...claiming('folder', 'local-path'),
    storageClass('local-path', 'rancher.io/local-path').concat(
      'volumeBindingMode: WaitForFirstConsumer\n',
    ),
    ...claiming('by-hand', 'manual'),
    volume('manual', 'hostPath: { path: /srv/shop, type: Directory }'),
    ...claiming('pinned', 'rack'),
    volume('rack', `local: { path: /mnt/disk }, ${onHost}`),
    ...claiming('other-driver', 'efs'),
    volume('efs', 'csi: { driver: efs.csi.aws.com, volumeHandle: fs-1 }'),
    ...claiming('named', 'null, volumeName: plain'),
    volume('plain', 'hostPath: { path: /tmp }').replace('storageClassName: plain, ', ''),
    ...claiming('zonal', 'east'),
    storageClass('east', 'kubernetes.io/aws-ebs').concat(
      'allowedTopologies: [{ matchLabelExpressions: [{ key: topology.kubernetes.io/zone, values: [east-1] }] }]\n',
    ),
    workload('built-here', { container: '          imagePullPolicy: Never\n' }),
    workload('important', { pod: 'priorityClassName: high' }),
    workload('sandboxed', { pod: 'runtimeClassName: gvisor' }),
    workload('robot', { pod: 'serviceAccountName: robot' }),
    mounting('secured', 'secret: { secretName: tls }'),
    object('cert-manager.io/v1', 'Certificate', 'site', 'spec: { secretName: tls }'),
  );

  test('runs all its pods', () => {
    const { history, pods, unready } = run(app);
    expect(history.refusedInputs).toEqual([]);
    expect(unready).toEqual([]);
    expect(pods).toHaveLength(16);
    const shared = pods.filter(({ metadata }) => metadata.name.startsWith('shared'));
    expect(new Set(shared.map(({ spec }) => spec.nodeName)).size).toBe(3);
  });

  test('is told what it was given', () => {
    expect(report(app).problems).toEqual([]);
    expect(listNotes(app).join()).toContain('gets a file share');
    expect(listNotes(app).flatMap((text) => text.split(': ').slice(1))).toEqual([
      'Certificate site',
      'tls',
      'node-a=rack-7',
      'robot',
      'gp3',
      'efs.csi.aws.com',
      'high',
      'gvisor',
      'tls',
      'kubernetes.io/aws-ebs, rancher.io/local-path',
      'example.com/built-here:1',
      '/srv/shop/',
    ]);
  });

  test('is the same app when its link is read, and is still told', () => {
    const manifests = listManifests(getApp(app));
    const shared = writeAppFiles('', manifests);
    expect(listManifests(getApp(shared))).toEqual(manifests);
    expect(listNotes(shared)).toEqual(
      listNotes(app).filter((text) => !text.includes('Certificate')),
    );
  });
});

test('a mistake in an API group of Kubernetes is not taken for an operator', () => {
  const versions = ['extensions/v1beta1', 'networking.k8s.oi/v1', 'gateway.networking.k8s.io/v1'];
  const { operatorObjects } = getApp(
    toApp(...versions.map((it, i) => object(it, 'Ingress', `a${i}`))),
  );
  expect(operatorObjects.map(({ title }) => title)).toEqual(['Ingress a2']);
});

describe('what an app lacks', () => {
  const env = (reference: string) => `          env: [{ name: A, valueFrom: { ${reference} } }]\n`;
  const settings = (data: string) => object('v1', 'ConfigMap', 'settings', `data: { ${data} }`);
  const app = toApp(
    workload('db', { container: '          envFrom: [{ secretRef: { name: login } }]\n' }).replace(
      'example.com/db:1',
      'postgres:16',
    ),
    workload('web', { container: env('configMapKeyRef: { name: settings, key: mode }') }),
    settings('size: big'),
    mounting('proxy', 'configMap: { name: routes }', 1, 'subPath: routes.conf'),
    mounting('store', 'persistentVolumeClaim: { claimName: files }'),
    mounting('front', 'configMap: { name: site }', 1, 'subPath: site.conf')
      .replace('example.com/front:1', 'nginx')
      .replace('/data', '/etc/nginx/nginx.conf'),
    mounting('cache', 'configMap: { name: scripts }').replace(
      'ports:',
      'command: [sh, /data/start.sh]\n          readinessProbe: { exec: { command: [sh, /data/ping.sh] } }\n          ports:',
    ),
    workload('calm', { container: env('secretKeyRef: { name: extra, key: a, optional: true }') }),
    workload('unused', { pod: 'volumes: [{ name: a, secret: { secretName: unused } }]' }),
  );
  const { problems } = report(app);
  const supplied = withFile(app, problems.at(-1)?.addition?.file ?? file('none.yaml'));
  const findData = (files: AppFiles, name: string) =>
    listManifests(getApp(files)).find(({ metadata }) => Object(metadata).name === name)?.data;

  test('is a problem at the line that needs it', () => {
    expect(problems.map(({ text }) => text)).toEqual([
      'Deployment db needs the Secret login, which no file has.',
      'Deployment web needs the key mode, which the ConfigMap settings lacks.',
      'Deployment proxy needs the ConfigMap routes, which no file has.',
      'Deployment store needs the PersistentVolumeClaim files, which no file has.',
      'Deployment front needs the ConfigMap site, which no file has.',
      'Deployment cache needs the ConfigMap scripts, which no file has.',
    ]);
    expect(problems[0]?.place).toEqual({ file: 'a.yaml', line: 16 });
  });

  test('is supplied by one file', () => {
    expect(report(supplied).problems).toEqual([]);
    expect(getApp(supplied).duplicates).toEqual([]);
    expect(findData(supplied, 'settings')).toEqual({ size: 'big', mode: 'made-up' });
    expect(findData(supplied, 'routes')).toEqual({ 'routes.conf': '# made-up' });
    expect(run(supplied).unready).toEqual([]);
  });

  test('replaces its stand-in once the user adds it', () => {
    const files = [file('real.yaml', settings('mode: fast')), ...supplied.files.slice(1)];
    expect(findData({ ...NO_FILES, files }, 'settings')).toEqual({ mode: 'fast' });
  });
});

describe('nodes are sized', () => {
  const size = (...documents: string[]) =>
    sizeCluster(
      listWorkloads(listParsed([...parseManifestDocuments(file('a.yaml', ...documents))])),
    );
  const limitRange = (limits: string) =>
    object('v1', 'LimitRange', 'defaults', `spec: { limits: [{ type: Container, ${limits} }] }`);
  const silent = workload('web', { replicas: 8 }).replace(/ +resources:.*\n/, '');

  test.each([
    ['default: { cpu: 2 }', silent, 16],
    ['max: { cpu: 2 }', silent, 16],
    ['default: { cpu: 2 }, defaultRequest: { cpu: 100m }', silent, 4],
    ['default: { cpu: 2 }', workload('web', { replicas: 8 }), 4],
    ['default: { cpu: 2 }', silent.replace('name: web', 'name: web\n  namespace: other'), 4],
  ])('after a LimitRange with %s (%#)', (limits, pods, cpus) => {
    expect(size(limitRange(limits), pods).machine.cpu).toBe(cpus * 1_000);
  });

  test('for 500 pods, after losing a node', () => {
    expect(size(workload('web', { replicas: 500, cpu: '2' }))).toMatchObject({
      nodes: 9,
      maxPods: 110,
      machine: { cpu: 128_000 },
    });
    const inPool = (name: string, replicas: number) =>
      workload(name, { replicas, pod: `nodeSelector: { tier: ${name} }` });
    expect(size(inPool('front', 490), inPool('back', 10)).maxPods).toBe(250);
  });
});

test('an object that is too large for kubectl apply gets the commands that take it', () => {
  const withSize = (size: number) =>
    toApp(object('v1', 'ConfigMap', 'big', `data: { a: ${'x'.repeat(size)} }`));
  expect(listNotes(withSize(300_000)).join()).toMatch(/ConfigMap big is too large.*--server-side/);
  expect(listNotes(withSize(250_000)).join()).not.toContain('too large');
  const message = 'metadata.annotations: Too long: may not be more than 262144 bytes';
  expect(explainMistake({ message }, 'en')).toContain('--server-side');
});

describe('the story', () => {
  const tell = (...documents: string[]) =>
    listCaptions(mapNarrator, run(toApp(...documents), 80).history)
      .map(({ sentence }) => sentence?.en)
      .join('\n');
  const mistyped = workload('web', { container: '          imagePullPolcy: Always\n' });
  const rejection = 'The Deployment web was rejected for its field imagePullPolcy, so';

  test('names a rejected workload, and blames a selector only if it would not match either', () => {
    expect(tell(mistyped, service('web'), workload('db'))).toContain(`${rejection} requests`);
    expect(tell(mistyped, service('web', 'ClusterIP', 'bd'), workload('db'))).toContain('app=bd');
  });

  test('does not blame a rejected workload of another namespace', () => {
    const elsewhere = mistyped.replace('name: web', 'name: web\n  namespace: other');
    expect(tell(elsewhere, service('web'), workload('db'))).toContain('app=web');
  });

  test('also names one that server-side apply has rejected', () => {
    const objects = listManifests(getApp(toApp(mistyped)));
    const timeline = [{ at: '10s', do: 'apply', objects, serverSide: true }];
    const scenario = JSON.stringify({ ...createAppScenario('', objects), timeline }, null, 1);
    const [refusal] = runTouches(scenario, [], 20).refusedInputs;
    expect(refusal?.path.at(-1)).toBe('imagePullPolcy');
  });

  test('says why there is no pod', () => {
    expect(tell(mistyped)).toContain(`${rejection} there is no pod to run.`);
  });

  test('does not call the first image new', () => {
    const story = tell(workload('web').replace('example.com/web:1', 'nginx:broken'));
    expect(story).toContain('cannot pull an image');
    expect(story).not.toContain('new image');
  });
});

import { describe, expect, test } from 'vitest';
import { SAMPLE_APPS } from '../../../../src/content/own-app/sampleApps';
import { mapNarrator } from '../../../../src/explain/captions/map/narrator';
import { createReport } from '../../../../src/features/pages/home/own-app/report';
import { resolveMoment } from '../../../../src/player/moments';
import { APP_LIMITS } from '../../../../src/scenario/own-app/appLimits';
import type { AppSettings } from '../../../../src/scenario/own-app/appScenario';
import {
  createAppScenario,
  getDefaultSettings,
  readAppScenario,
  withAppOpening,
} from '../../../../src/scenario/own-app/appScenario';
import { locateInApp } from '../../../../src/scenario/own-app/chooseObjects';
import { readApp } from '../../../../src/scenario/own-app/readApp';
import type { ManifestFile } from '../../../../src/scenario/read/manifestDocuments';
import { readDocument } from '../../../../src/scenario/read/readDocument';
import { listStoredObjects } from '../../../../src/sim/nodes/host/serviceCache';
import { checkExpectations } from '../../../../src/worker/lessons/scenarioChecks';
import { listCaptions, runTouches } from '../../../support/captions';
import { createHistory } from '../../../support/components';
import { DIARY, file, MARKET, POLL, service, workload } from './testApps';

const listManifests = (files: readonly ManifestFile[]) =>
  readApp(files).objects.map(({ manifest }) => manifest);
const listTitles = (files: readonly ManifestFile[]) =>
  readApp(files).objects.map(({ source }) => source?.title ?? 'added');
const write = (files: readonly ManifestFile[], settings?: Partial<AppSettings>) =>
  createAppScenario('test', listManifests(files), settings);

/** Runs a document, which must meet the expectations at its poster. */
function open(document: object, checks: Readonly<Record<string, object>>) {
  const { poster } = Object(document);
  const expectations = Object.entries(checks).map(([path, check]) => ({
    at: poster,
    path,
    ...check,
  }));
  const read = readDocument({ ...document, expect: expectations });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read));
  const { scenario } = read;
  const history = createHistory({ scenario, seed: scenario.seed, actions: [] });
  history.complete();
  expect(checkExpectations(history, () => null).filter(({ ok }) => !ok)).toEqual([]);
  return { history, seconds: (resolveMoment(history, scenario.poster)?.at ?? Number.NaN) / 1e6 };
}

const serves = (name: string) => ({
  [`services.${name}.users.served`]: { atLeast: 3 },
  'users.failed': { equals: 0 },
});

describe('an app opens with its users served', () => {
  test.each([
    { name: 'ballot', files: POLL, pods: 4, latest: 30 },
    { name: 'pages', files: DIARY, pods: 3, latest: 30 },
    { name: 'front-public', files: MARKET, pods: 12, latest: 60 },
  ])('at $name', ({ name, files, pods, latest }) => {
    const checks = { ...serves(`default/${name}`), 'pods.ready': { equals: pods } };
    const { history, seconds } = open(write(files), checks);
    expect(seconds).toBeLessThan(latest);
    expect(history.refusedInputs).toEqual([]);
  });

  test.each(SAMPLE_APPS)('in the sample $name', ({ text }) => {
    const files = [file('sample.yaml', text)];
    const { history, seconds } = open(
      write(files),
      serves(getDefaultSettings(listManifests(files)).service),
    );
    expect(seconds).toBeLessThan(60);
    expect(history.refusedInputs).toEqual([]);
  });

  test('in a namespace that no file creates', () => {
    const documents = [workload('web'), service('web')];
    const files = [
      file(
        'a.yaml',
        ...documents.map((text) => text.replace('metadata:\n', 'metadata:\n  namespace: shop\n')),
      ),
    ];
    expect(listTitles(files)).toEqual(['added', 'Service web', 'Deployment web']);
    open(write(files), serves('shop/web'));
  });

  test('from a draft that is only a cluster and its objects', () => {
    const metadata = { name: 'draft', title: 'Draft' };
    const empty = {
      apiVersion: 'orrery/v1',
      kind: 'Scenario',
      metadata,
      cluster: { nodes: 3 },
    };
    const draft = { ...empty, objects: listManifests(DIARY) };
    const directed = { ...draft, timeline: [{ at: '15s', do: 'crash', target: 'node-a' }] };
    expect(withAppOpening(empty)).toBe(empty);
    expect(withAppOpening(directed)).toBe(directed);
    open(withAppOpening(draft), serves('default/pages'));
  });
});

test('a sentence stands at the opening, and every try can be ticked', () => {
  const document = write(DIARY);
  const { history, seconds } = open(document, serves('default/pages'));
  const [opening] = listCaptions(mapNarrator, history);
  expect(opening?.sentence?.en).toMatch(/^3 .*pods serve the users/);
  expect(opening?.at).toBeLessThanOrEqual(seconds * 1e6);
  const [pod] = listStoredObjects(history.lastWorld.entities, 'pods');
  const gestures = {
    podReplaced: { seconds: 60, action: { do: 'delete', object: `pod/${pod?.metadata.name}` } },
    nodeLossRepaired: { seconds: 420, action: { do: 'crash', target: 'node-a' } },
    servedWithoutEtcd: { seconds: 60, action: { do: 'crash', target: 'etcd' } },
  };
  expect(Object(document).tries).toMatchObject(
    Object.keys(gestures).map((outcome) => ({ outcome })),
  );
  for (const [outcome, { action, seconds: end }] of Object.entries(gestures)) {
    const touched = runTouches(JSON.stringify(document, null, 1), [[30, action]], end);
    expect(listCaptions(mapNarrator, touched).flatMap(({ outcomes }) => outcomes)).toContain(
      outcome,
    );
  }
});

describe('no sentence claims health that was not shown', () => {
  const inBusybox = (command: string) =>
    workload('side', { container: `          command: [sh, -c, "${command}"]\n` }).replace(
      'example.com/side:1',
      'busybox',
    );
  const job = (command: string) => `apiVersion: batch/v1
kind: Job
metadata: { name: migrate }
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{ name: main, image: busybox, command: [sh, -c, "${command}"] }]
`;
  const probed = workload('web', {
    container: '          livenessProbe: { httpGet: { port: 80, path: /missing } }\n',
  }).replace('example.com/web:1', 'nginx');

  test.each([
    ['a liveness probe', [probed, service('web').replace('8080', '80')], /liveness probe fails/],
    [
      'a late exit',
      [workload('web'), service('web'), inBusybox('sleep 20; exit 1')],
      /restarted|keeps exiting/,
    ],
    ['a failing Job', [workload('web'), service('web'), job('sleep 20; exit 1')], /failed/],
  ])('with %s', (_, documents, fault) => {
    const { history } = open(write([file('a.yaml', ...documents)]), serves('default/web'));
    const [opening, ...later] = listCaptions(mapNarrator, history).map((it) => it.sentence?.en);
    expect(opening).toMatch(/(is|are) Ready/);
    expect(later.filter((sentence) => /serves the users|keeps it/.test(sentence))).toEqual([]);
    expect(later.at(-1)).toMatch(fault);
  });
});

describe('the nodes meet what pods require', () => {
  const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
  const select = (labels: string) => `nodeSelector: { ${labels} }`;
  const express = (expression: string) =>
    `affinity: { nodeAffinity: { ${REQUIRED}: { nodeSelectorTerms: [{ matchExpressions: [{ ${expression} }] }] } } }`;
  const avoid = (app: string, key: string) =>
    `affinity: { podAntiAffinity: { ${REQUIRED}: [{ topologyKey: ${key}, labelSelector: { matchLabels: { app: ${app} } } }] } }`;
  const gpu = workload('train', { replicas: 3 }).replace(
    'requests: { cpu: 100m }',
    'limits: { nvidia.com/gpu: 2 }',
  );

  test.each([
    [
      'an OS, an architecture and a role',
      2,
      [
        workload('a', { pod: select('kubernetes.io/os: linux, kubernetes.io/arch: arm64') }),
        workload('b', { pod: select('node-role.kubernetes.io/worker: ""') }),
      ],
    ],
    [
      'labels that exclude each other',
      3,
      [
        workload('a', { pod: select('tier: front') }),
        workload('b', { pod: express('key: tier, operator: In, values: [back]') }),
        workload('c', { pod: express('key: tier, operator: DoesNotExist') }),
      ],
    ],
    [
      'a zone, an instance type and GPUs',
      5,
      [
        workload('a', { pod: select('topology.kubernetes.io/zone: us-east-1c') }),
        workload('b', { pod: select('beta.kubernetes.io/instance-type: m5.large') }),
        gpu,
      ],
    ],
    [
      'a node or a zone for each pod',
      8,
      [
        workload('a', { replicas: 5, pod: avoid('a', 'kubernetes.io/hostname') }),
        workload('b', { replicas: 3, pod: avoid('b', 'topology.kubernetes.io/zone') }),
      ],
    ],
  ])('%s', (_, pods, documents) => {
    const { seconds } = open(write([file('a.yaml', ...documents)]), {
      'pods.ready': { equals: pods },
    });
    expect(seconds).toBeLessThan(30);
  });

  test('and the notes say what was given, and what cannot be', () => {
    const documents = [
      workload('a', { pod: select('kubernetes.io/os: windows, size: big') }),
      workload('b', { pod: select('disk: ssd, kubernetes.io/arch: amd64') }),
      gpu,
    ];
    const { notes } = createReport(
      readApp([file('a.yaml', ...documents)]),
      { refused: [], gaps: [] },
      'en',
    );
    expect(notes.slice(1, 4).map(({ text }) => text)).toEqual([
      expect.stringMatching(/^a requires kubernetes.io\/os=windows, which no node can be given/),
      expect.stringMatching(/require: disk=ssd$/),
      expect.stringMatching(/request: nvidia.com\/gpu=5$/),
    ]);
  });

  test('unless the label is invalid, which stops only its workload', () => {
    const documents = [
      workload('a', { pod: select('"no good": "a b"') }),
      workload('web'),
      service('web'),
    ];
    const { history } = open(write([file('a.yaml', ...documents)]), serves('default/web'));
    expect(history.refusedInputs[0]?.message).toContain('nodeSelector');
  });
});

describe('the cluster', () => {
  const heavy = [file('a.yaml', workload('web', { replicas: 4, cpu: '6' }), service('web'))];

  test('has room for the requests after losing a node', () => {
    open(write(heavy, { nodes: 2 }), { 'pods.ready': { equals: 4 } });
    expect(getDefaultSettings(listManifests(heavy)).nodes).toBe(3);
  });

  test('leaves a pod Pending that no machine could hold', () => {
    const files = [file('a.yaml', workload('web', { cpu: '500' }), workload('db'))];
    open(write(files), { 'pods.pending': { equals: 1 }, 'pods.ready': { equals: 1 } });
  });

  test.each([1, 4, 9])('keeps the settings of %i nodes in its scenario', (nodes) => {
    const settings = { service: 'default/tally', nodes, zones: Math.min(3, nodes) };
    const document = write(POLL, settings);
    expect(readDocument(document)).toHaveProperty('scenario');
    expect(readAppScenario(document)).toEqual({ manifests: listManifests(POLL), settings });
  });
});

describe('bad input', () => {
  test('is located in its file, and the other objects run', () => {
    const files = [
      file('good.yaml', workload('web'), service('web')),
      file(
        'bad.yaml',
        'apiVersion: v1\nkind: Secret\n\tdata: {}\n',
        'kind: Pod\n',
        workload('db').replace('image:', 'imag:'),
      ),
    ];
    const app = readApp(files);
    expect(app.problems).toMatchObject([
      { file: 'bad.yaml', line: 3 },
      { file: 'bad.yaml', line: 5, message: 'error validating data: apiVersion not set' },
    ]);
    const { history, seconds } = open(write(files), serves('default/web'));
    expect(seconds).toBeLessThan(25);
    expect(history.refusedInputs.map(({ path }) => locateInApp(app, path))).toEqual([
      { file: 'bad.yaml', line: 19, title: 'Deployment db' },
    ]);
  });

  test.each([
    'spec: 3',
    'spec: { replicas: -1, template: { spec: { containers: [null, { resources: { requests: { cpu: [] } } }] } } }',
    'spec: { replicas: many, template: { spec: { containers: {} } } }',
    'metadata: []',
  ])('still gives a valid scenario with %s', (line) => {
    const files = [
      file(
        'a.yaml',
        `apiVersion: apps/v1\nkind: Deployment\n${line}\n`,
        service('Web!'),
        service('web'),
      ),
    ];
    expect(readDocument(write(files))).toHaveProperty('scenario');
    expect(listTitles(files)).toContain('Service web');
  });

  test('names the command for a chart, a Compose file and a Kustomization', () => {
    const listCommands = (files: readonly ManifestFile[], unread?: string[]) =>
      readApp(files, unread).sources.map(({ command }) => command);
    expect(listCommands(MARKET)).toEqual(['helm template ./market/chart']);
    expect(listCommands([file('a.yaml', workload('{{ .Release.Name }}'))])).toEqual([
      'helm template .',
    ]);
    expect(listCommands(POLL)).toEqual(['kompose convert -f poll/compose.yaml --stdout']);
    expect(listCommands([], ["it's; mine/kustomization.yaml"])).toEqual([
      "kubectl kustomize './it'\\''s; mine'",
    ]);
  });

  test("takes no other Go template for Helm's", () => {
    const text =
      'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata: { a: "{{ $labels.pod }}" }\n';
    expect(listTitles([file('a.yaml', text)])).toEqual(['ConfigMap a']);
  });

  test('counts other files, and names duplicates', () => {
    expect(readApp(MARKET, ['market/README.md']).skipped).toHaveLength(4);
    const patch = file(
      'diary/z-patch.yaml',
      'apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: pages }\n',
    );
    expect(readApp([...DIARY, patch]).duplicates).toMatchObject([
      {
        used: { file: 'diary/pages.yaml' },
        dropped: ['diary/all/all.yaml', 'diary/previous/pages.yaml', patch.name].map((name) => ({
          file: name,
        })),
      },
    ]);
  });

  test.each([
    ['characters', [service('web') + '#'.repeat(APP_LIMITS.characters)]],
    ['objects', Array.from({ length: APP_LIMITS.objects + 1 }, (_, i) => service(`web-${i}`))],
    ['pods', [workload('web', { replicas: 2e9 })]],
  ])('is refused past the limit of %s', (exceededLimit, documents) => {
    expect(readApp([file('a.yaml', ...documents)])).toMatchObject({ exceededLimit, objects: [] });
  });
});

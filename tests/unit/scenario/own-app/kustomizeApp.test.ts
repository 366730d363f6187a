import { describe, expect, test } from 'vitest';
import {
  type AppFiles,
  addFiles,
  getApp,
  keepManifests,
  listManifests,
  readAppFiles,
} from '../../../../src/features/pages/home/own-app/appFiles';
import { withKustomizeReport } from '../../../../src/features/pages/home/own-app/kustomizeReport';
import { maskFiles } from '../../../../src/scenario/own-app/keepFiles';
import {
  listOverlayChoices,
  PLAIN_FILES,
  readApp,
  readUnmaskedManifests,
} from '../../../../src/scenario/own-app/readApp';
import { findFieldPlace } from '../../../../src/scenario/read/manifestDocuments';

type Texts = Readonly<Record<string, string>>;

const MARK = 'hunter2';
const ENCODED_MARK = btoa(MARK);

const deployment = (name: string) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers:
        - name: main
          image: nginx
          env:
            - { name: A, value: a }
`;

const SHOP: Texts = {
  'shop/base/kustomization.yaml': 'resources: [web.yaml]',
  'shop/base/web.yaml': deployment('web'),
  'shop/old.yaml': deployment('old'),
  'shop/.env': `UNNAMED=${MARK}`,
  'shop/debug/kustomization.yaml': 'kind: Component\nnameSuffix: -debug',
  'shop/canary/kustomization.yaml': `resources: [../base]
secretGenerator: [{ name: login, envs: [.env] }]`,
  'shop/prod/kustomization.yaml': `resources: [../base]
patches:
  - path: more pods.yaml
  - target: { kind: Deployment }
    patch: |
      - { op: add, path: /spec/paused, value: false }
images:
  - { name: nginx, newTag: '2' }
configMapGenerator: [{ name: settings, files: [app.properties] }]`,
  'shop/prod/app.properties': 'color=blue\n',
  'shop/prod/more pods.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  template:
    spec:
      containers:
        - name: main
          env:
            - { name: B, value: b }
`,
};

const toFiles = (texts: Texts) => Object.entries(texts).map(([name, text]) => ({ name, text }));

async function drop(texts: Texts): Promise<AppFiles> {
  const files = Object.entries(texts).map(([path, text]) =>
    Object.assign(new File([text], path), { webkitRelativePath: path }),
  );
  const app = await readAppFiles(files, new AbortController().signal, () => {});
  if (app === null) throw new Error('too large');
  return app;
}

function edit(app: AppFiles, texts: Texts): AppFiles {
  const files = new Map([...app.files, ...toFiles(texts)].map((file) => [file.name, file]));
  return keepManifests({ ...app, files: [...files.values()] }, app);
}

const listTitles = (app: AppFiles) => getApp(app).objects.map(({ source }) => source?.title);
const report = (app: AppFiles) =>
  withKustomizeReport({ problems: [], notes: [] }, getApp(app), 'en');

const shop = await drop(SHOP);

describe('a Kustomize folder', () => {
  test('runs an overlay that builds, with its patches and inputs', () => {
    expect(shop.overlay).toBe('shop/prod/kustomization.yaml');
    expect(listManifests(getApp(shop))).toMatchObject([
      { kind: 'ConfigMap', data: { 'app.properties': 'color=blue\n' } },
      { metadata: { name: 'web' }, spec: { replicas: 3, selector: {} } },
    ]);
    expect(report(shop).notes.at(-1)?.text).toMatch(/no kustomization names: shop\/old.yaml$/);
    expect(shop.unread).toEqual(['shop/.env']);
  });

  test('offers overlays, then bases and the other files, but no component', () => {
    expect(listOverlayChoices(getApp(shop))).toEqual([
      ...['canary', 'prod', 'base'].map((name) => `shop/${name}/kustomization.yaml`),
      PLAIN_FILES,
    ]);
    expect(listTitles({ ...shop, overlay: PLAIN_FILES })).toEqual(['Deployment old']);
  });

  test('prefers an overlay for development, and never a base to a refused overlay', async () => {
    const dev = await drop({ ...SHOP, 'shop/z-dev/kustomization.yaml': 'resources: [../base]' });
    expect(dev.overlay).toBe('shop/z-dev/kustomization.yaml');
    const broken = await drop({
      ...SHOP,
      'shop/prod/kustomization.yaml': 'bases: [../base]\na: 1',
    });
    expect(listTitles(broken)).toEqual([]);
  });

  test('runs plain manifests if its only kustomization has no workload', async () => {
    const addOn = { 'a/x/kustomization.yaml': 'configMapGenerator: [{ name: a }]' };
    const app = await drop({ ...addOn, 'a/web.yaml': deployment('web') });
    expect(listTitles(app)).toEqual(['Deployment web']);
  });

  test.each([
    ['spec.replicas', 'prod/more_pods.yaml', 5],
    ['spec.paused', 'prod/kustomization.yaml', 6],
    ['spec.template.spec.containers.0.image', 'prod/kustomization.yaml', 8],
    ['spec.template.spec.containers.0.env.0.value', 'prod/more_pods.yaml', 11],
    ['spec.template.spec.containers.0.env.1.value', 'base/web.yaml', 13],
    ['spec.template.spec.containers.0.missing', 'base/web.yaml', 10],
  ])('leads from %s to the line that set it', (field, file, line) => {
    const source = getApp(shop).objects.at(-1)?.source;
    expect(source && findFieldPlace(source, field.split('.'))).toEqual({
      file: `shop/${file}`,
      line,
    });
  });

  test('refuses a missing env file, which can then be typed', () => {
    const canary = { ...shop, overlay: 'shop/canary/kustomization.yaml' };
    expect(listTitles(canary)).toEqual([]);
    expect(report(canary).problems).toEqual([
      {
        text: 'secretGenerator[0].envs[0]: .env: no such file or directory',
        place: { file: canary.overlay, line: 2 },
        fix: expect.stringContaining('Git often ignores'),
      },
    ]);
    const typed = edit(canary, { 'shop/canary/.env': `PIN=${MARK}` });
    expect(listManifests(getApp(typed))[0]).toMatchObject({ data: { PIN: btoa('made-up') } });
    expect(JSON.stringify(typed)).not.toContain(MARK);
  });

  test.each(['../base', '../../base'])('asks for the parent folder of %s', async (base) => {
    const app = await drop({ 'prod/kustomization.yaml': `resources: [${base}]` });
    expect(report(app).problems[0]?.fix).toContain('Drop the parent folder');
  });

  test('keeps its overlay and its inputs through an edit with a mistake', () => {
    const name = 'shop/prod/kustomization.yaml';
    const broken = edit(edit(shop, { [name]: 'resources: [' }), { [name]: 'resources: [[' });
    expect(report(broken).problems).toMatchObject([{ place: { file: name, line: 1 } }]);
    expect(listTitles(edit(broken, { [name]: SHOP[name] ?? '' }))).toEqual(listTitles(shop));
  });

  test('applies a file that is added to the running app', () => {
    const added = { title: '', files: toFiles({ 'pasted.yaml': deployment('db') }), unread: [] };
    expect(listTitles(keepManifests(addFiles(shop, added)))).toContain('Deployment db');
  });

  test('that was stored without its kustomizations runs all its files', () => {
    const files = toFiles({ 'a/base/web.yaml': deployment('web'), 'a/db.yaml': deployment('db') });
    const app = readApp(files, ['a/base/kustomization.yaml']);
    expect(app).toMatchObject({ kustomize: null, objects: { length: 2 } });
  });
});

describe('what feeds a Secret', () => {
  const secret = (fields: string) =>
    `apiVersion: v1\nkind: Secret\nmetadata: { name: plain }\n${fields}\n`;
  const KUSTOMIZATION = `resources: [secret.yaml]
# - OLD=${MARK}
configMapGenerator: [{ name: settings, literals: [color=blue] }]
secretGenerator:
  - name: login
    literals:
      - password=${MARK} # or ${MARK}
    envs: [login.env]
    files: [key=tls.key]
patchesStrategicMerge:
  - '{ apiVersion: v1, kind: Secret, metadata: { name: plain }, stringData: { a: ${MARK} } }'
patches:
  - path: merge.yaml
  - { path: operations.json, target: { name: plain } }
  - target: { kind: Secret, name: plain }
    patch: |
      - { op: add, path: /stringData/d, value: ${MARK} }
  - target: { name: settings }
    patch: |
      - { op: add, path: /data/size, value: large }
replacements:
  - sourceValue: ${MARK}
    targets: [{ select: { name: plain }, fieldPaths: [stringData.a] }]
`;
  const VAULT: Texts = {
    'v/kustomization.yaml': KUSTOMIZATION,
    'v/secret.yaml': secret(`data: { own: ${ENCODED_MARK} }`),
    'v/merge.yaml': secret(`stringData: { b: ${MARK} }`),
    'v/operations.json': `[{ "op": "add", "path": "/data/c", "value": "${ENCODED_MARK}" }]`,
    'v/login.env': `# was ${MARK}\r\nUSER=${MARK}\r\nEMPTY=\r\n`,
    'v/tls.key': `${MARK}\n${MARK}\n`,
  };
  const hasMark = (value: unknown) =>
    [MARK, ENCODED_MARK].some((mark) => JSON.stringify(value).includes(mark));

  test('gets made-up values, and keeps its keys', async () => {
    const app = await drop(VAULT);
    expect(hasMark([app, getApp(app)])).toBe(false);
    const [settings, login, plain] = listManifests(getApp(app));
    expect(settings?.data).toEqual({ color: 'blue', size: 'large' });
    expect(Object.keys(login?.data ?? {})).toEqual(['USER', 'EMPTY', 'password', 'key']);
    expect(plain).toMatchObject({ data: { c: btoa('made-up') }, stringData: { d: 'made-up' } });
    expect(keepManifests(app).files).toEqual(app.files);
  });

  test('can be read once with its real values', () => {
    expect(readUnmaskedManifests(toFiles(VAULT))).toMatchObject([
      { kind: 'ConfigMap' },
      { data: { USER: ENCODED_MARK } },
      { stringData: { b: MARK } },
    ]);
  });

  test.each([
    ['a misspelled field', KUSTOMIZATION.replace('secretGenerator', 'secretGenerators')],
    ['a literal with a colon', KUSTOMIZATION.replace('password=', 'password: ')],
    ['a wrong indent', KUSTOMIZATION.replace('    literals', '   literals')],
    ['literals at the margin', KUSTOMIZATION.replace('    literals', 'literals')],
    ['a patch that is no string', KUSTOMIZATION.replace('patch: |', 'patch:')],
    ['a broken list of patches', KUSTOMIZATION.replace('  - path: merge', ' - path: merge')],
    [
      'a target by its prefixed name',
      KUSTOMIZATION.replace('json, target: { name: ', 'json, target: { name: a-'),
    ],
    ['a repeated field', `${KUSTOMIZATION}secretGenerator: []`],
    ['an alias', `namespace: &a x\nsecretGenerator: [{ name: *a, literals: [a=${MARK}] }]`],
    ['JSON', JSON.stringify({ secretGenerator: [{ name: 'a', literals: [`a=${MARK}`] }] })],
    ['Helm values', `helmCharts: [{ name: db, valuesInline: { password: ${MARK} } }]`],
  ])('is not stored from a kustomization with %s', async (_, text) => {
    const changed = { 'v/kustomization.yaml': text };
    expect(hasMark(await drop({ ...VAULT, ...changed }))).toBe(false);
    expect(hasMark(maskFiles(toFiles({ ...VAULT, ...changed }), (await drop(VAULT)).files))).toBe(
      false,
    );
  });

  test.each([`KEY="a\n${MARK}=\n"`, `-----BEGIN KEY-----\n${MARK}==\n-----END KEY-----`, MARK])(
    'is not stored from the env file %j',
    async (text) => {
      expect(hasMark(await drop({ ...VAULT, 'v/login.env': text }))).toBe(false);
    },
  );

  test('is not stored from a kustomization that is pasted into another file', () => {
    expect(hasMark(maskFiles(toFiles({ 'pasted.yaml': KUSTOMIZATION }), []))).toBe(false);
  });

  test('is still JSON in a registry login', async () => {
    const text = 'secretGenerator: [{ name: pull, files: [.dockerconfigjson=tls.key] }]';
    const [pull] = listManifests(
      getApp(await drop({ 'v/kustomization.yaml': text, 'v/tls.key': MARK })),
    );
    expect(pull?.data).toEqual({ '.dockerconfigjson': btoa('{"auths":{}}') });
  });

  test('can still be deleted by a patch', async () => {
    const kustomization = 'resources: [secret.yaml]\npatches: [{ path: merge.yaml }]';
    const changed = {
      'v/kustomization.yaml': kustomization,
      'v/merge.yaml': secret('$patch: delete'),
    };
    expect(getApp(await drop({ ...VAULT, ...changed }))).toMatchObject({
      objects: [],
      kustomize: { refusal: null },
    });
  });
});

test.each([
  ['{{ .CommonLabels.Values | join " " }}', []],
  ['{{ (index .Alerts 0).Labels.Values }}', []],
  ['{{ .Values.name }}', ['helm']],
  ['{{ $.Values.name }}', ['helm']],
  ['{{ $root.Values.name }}', ['helm']],
])("takes only Helm's own %s for a chart's template", (action, tools) => {
  const text = `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata:\n  a: |\n    ${action}\n`;
  expect(readApp([{ name: 'a.yaml', text }]).sources.map(({ tool }) => tool)).toEqual(tools);
});

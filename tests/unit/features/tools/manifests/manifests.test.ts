import { describe, expect, test } from 'vitest';
import {
  createApplyAction,
  getManifestFindings,
} from '../../../../../src/features/tools/manifests/documents';
import {
  getCompletions,
  getHoverInfo,
} from '../../../../../src/features/tools/manifests/fieldHelp';
import { parseManifestDocuments } from '../../../../../src/scenario/read/manifestDocuments';
import type { DryRunRequest } from '../../../../../src/sim/cluster/inspection/kubectl/editorQueries';
import { tryOpenKubectlEdit } from '../../../../../src/store/kubectlEdit';
import { createOrreryStore } from '../../../../../src/store/store';
import { DEFAULT_VIEW } from '../../../../../src/store/view';
import { openApp } from '../../../../support/testApp';

const { session, store } = await openApp('#/s/replicas-heal?t=12s&mode=explore', 'replicas-heal');

async function dryRun(action: NonNullable<DryRunRequest['action']>) {
  let progress = await session.query('dryRun', { ticket: 1, action });
  while (progress.state === 'going') progress = await session.query('dryRun', { ticket: 1 });
  if (progress.state !== 'over') throw new Error(progress.reason);
  return progress.outcomes;
}

async function validateManifests(text: string) {
  const pieces = [...parseManifestDocuments({ name: 'a.yaml', text })];
  const readable = pieces.filter(({ manifest }) => manifest !== null);
  const fates = await dryRun({
    do: 'apply',
    objects: readable.map(({ manifest }) => manifest ?? {}),
  });
  const findings = pieces.flatMap((piece) =>
    getManifestFindings(piece, fates[readable.indexOf(piece)]),
  );
  const good = new Set(readable.filter((_, i) => fates[i]?.errors.length === 0));
  return {
    pieces,
    fates,
    good,
    findings: findings.map(({ line, message }) => `${line} ${message}`),
  };
}

const MIXED = `{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
a: [
---
kind: List
items:
- {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop}, data: {a: "no"}}
- apiVersion: v1
  kind: Pod
  metadata: {name: p}
  spec:
    containers:
    - name: a
      image: nginx
    - name: B
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: b}
  dat: {}
- apiVersion: v1
  kind: Pod
  metadata: {name: q}
  spec:
    containers:
    - name: a
      image: 1
- apiVersion: v1
  kind: Thing
- {apiVersion: v1, kind: Pod, metadata: 3}
- 7
---
{apiVersion: v1, kind: Service, metadata: {name: s, namespace: shop}, spec: {selector: {a: b}, ports: [{port: 80}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}}}
`;

describe('manifest import and export', () => {
  test('each invalid document is reported at its line, and the run is unaffected', async () => {
    const before = await session.query('traceHash', {});
    const { findings } = await validateManifests(MIXED);
    expect(findings).toEqual([
      expect.stringMatching(/^[34] error converting YAML to JSON: yaml: line \d: /),
      expect.stringMatching(/^15 spec.containers\[1\].name: Invalid value: "B"/),
      '15 spec.containers[1].image: Required value',
      expect.stringMatching(/^19 .*strict decoding error: unknown field "dat"/),
      expect.stringMatching(/^26 .*cannot unmarshal number/),
      expect.stringMatching(/^28 .*no matches for kind "Thing"/),
      expect.stringMatching(/^29 /),
      '30 a document must be a mapping',
    ]);
    expect(await session.query('traceHash', {})).toEqual(before);
    expect(
      (await session.query('exportedObjects', { isPortable: false })).namespaces,
    ).not.toContain('shop');
  });

  test('a change shows its diff against the live object, and an edit shows its error at its line', async () => {
    const { text } = await session.query('exportedObjects', {
      id: 'replicaset/default/web',
      isPortable: true,
    });
    const { fates } = await validateManifests(text.replace('replicas: 3', 'replicas: 4'));
    expect(fates[0]?.diff.filter((row) => /^[+-]/.test(row))).toEqual([
      '-  replicas: 3',
      '+  replicas: 4',
    ]);
    const [got] = await dryRun({ do: 'kubectl', command: 'kubectl get rs/web -o yaml' });
    const stdin = got?.output.replace('\n  replicas: 3', '\n  replicas: -3') ?? '';
    const [outcome] = await dryRun({ do: 'kubectl', command: 'kubectl edit rs/web', stdin });
    const found = [...parseManifestDocuments({ name: '', text: stdin })].flatMap((piece) =>
      getManifestFindings(piece, outcome),
    );
    expect(found.map(({ line }) => stdin.split('\n')[line - 1])).toEqual(['  replicas: -3']);
  });

  test('an export includes the objects that the object owns', async () => {
    const { text } = await session.query('exportedObjects', {
      id: 'replicaset/default/web',
      withOwned: true,
      isPortable: false,
    });
    expect(text.match(/(?<=^kind: )\w+/gm)).toEqual(['ReplicaSet', 'Pod', 'Pod', 'Pod']);
  });

  test('the valid documents are applied as one action, and the export applies to another cluster', async () => {
    const { pieces, good } = await validateManifests(MIXED);
    const action = createApplyAction([{ name: 'a.yaml', text: MIXED }], pieces, good);
    expect(action.files['a.yaml']).toBe(MIXED);
    await session.act([action]);
    await session.waitUntilComputed();
    session.seek({ at: 14e6 });
    await session.waitUntilSettled();
    const kubectl = store.getState().instant.objects.get('kubectl/kubectl');
    expect(
      kubectl?.kind === 'kubectl' &&
        kubectl.commands.find(({ line }) => line.endsWith('a.good.yaml'))?.output,
    ).toEqual([
      'namespace/shop created',
      'configmap/a created',
      'service/s created',
      'job.batch/j created',
    ]);
    const { text } = await session.query('exportedObjects', { isPortable: true });
    expect(text).not.toMatch(/uid|resourceVersion|status:|clusterIP/);
    await session.undo();
    await session.waitUntilSettled();
    expect(
      (await validateManifests(text)).fates.map(({ output, errors }) => output || errors),
    ).toEqual([
      'namespace/shop created',
      'configmap/a created',
      'job.batch/j created',
      'replicaset.apps/web configured',
      'service/s created',
    ]);
  });

  test('completion and hover follow the indentation through lists', async () => {
    const table = await session.query('fieldTable', {});
    const pod = 'kind: Secret\n---\nkind: Pod\nspec:\n  containers:\n  - name: a\n  - image: b\n';
    const offered = (text: string) =>
      getCompletions(table, text, text.length)?.options.map(({ label }) => label);
    expect(offered(`${pod}    `)).toEqual(expect.arrayContaining(['name', 'ports']));
    expect(offered(`${pod}    `)).not.toContain('image');
    expect(offered(`${pod}    ports:\n      - co`)).toContain('containerPort');
    expect(offered(`${pod}  hostNetwork: `)).toEqual(['true', 'false']);
    expect(offered('kind: Job\napiVersion: ')).toEqual(['batch/v1']);
    expect(getHoverInfo(table, pod, pod.indexOf('name'))?.title).toBe(
      'Container.name <string> -required-',
    );
  });

  test.each([
    ['kubectl edit deploy/web', true],
    ['k -n shop edit cm a', true],
    ['kubectl edit', false],
    ['kubectl edit --help', false],
    ['kubectl get cm edit x', false],
  ])('%s opens the editor: %s', (line, opens) => {
    expect(tryOpenKubectlEdit(createOrreryStore(DEFAULT_VIEW), line)).toBe(opens);
  });
});

import { describe, expect, test } from 'vitest';
import { deedFor, findingsOf, piecesOf } from '../../src/app/manifests/documents';
import { completionsAt, hoverAt } from '../../src/app/manifests/fieldHelp';
import type { RehearsalAsk } from '../../src/components/kubectl/cli/rehearsal';
import { openEditorFor } from '../../src/store/editing';
import { createOrreryStore } from '../../src/store/store';
import { defaultView } from '../../src/store/view';
import { stage } from './support/stage';

const { session, store } = await stage('#/s/replicas-heal?t=12s&mode=explore', 'replicas-heal');

async function fatesOf(deed: NonNullable<RehearsalAsk['deed']>) {
  let news = await session.query('rehearsal', { ticket: 1, deed });
  while (news.state === 'going') news = await session.query('rehearsal', { ticket: 1 });
  if (news.state !== 'over') throw new Error(news.why);
  return news.fates;
}

async function judged(text: string) {
  const pieces = [...piecesOf({ name: 'a.yaml', text })];
  const readable = pieces.filter(({ manifest }) => manifest !== null);
  const fates = await fatesOf({
    do: 'apply',
    objects: readable.map(({ manifest }) => manifest ?? {}),
  });
  const findings = pieces.flatMap((one) => findingsOf(one, fates[readable.indexOf(one)]));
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

describe('manifests in and out', () => {
  test('every bad document is told at its line, and the run knows nothing of it', async () => {
    const before = await session.query('traceHash', {});
    const { findings } = await judged(MIXED);
    expect(findings).toEqual([
      expect.stringMatching(/^[34] yaml: /),
      expect.stringMatching(/^15 spec.containers\[1\].name: Invalid value: "B"/),
      '15 spec.containers[1].image: Required value',
      expect.stringMatching(/^19 .*strict decoding error: unknown field "dat"/),
      expect.stringMatching(/^26 .*cannot unmarshal number/),
      expect.stringMatching(/^28 .*no matches for kind "Thing"/),
      expect.stringMatching(/^29 /),
      '30 a document must be a mapping',
    ]);
    expect(await session.query('traceHash', {})).toEqual(before);
    expect((await session.query('exported', { isPortable: false })).namespaces).not.toContain(
      'shop',
    );
  });

  test('a change shows its difference to the live object; an edit its error at its line', async () => {
    const { text } = await session.query('exported', {
      id: 'replicaset/default/web',
      isPortable: true,
    });
    const { fates } = await judged(text.replace('replicas: 3', 'replicas: 4'));
    expect(fates[0]?.difference.filter((row) => /^[+-]/.test(row))).toEqual([
      '-  replicas: 3',
      '+  replicas: 4',
    ]);
    const [got] = await fatesOf({ do: 'kubectl', command: 'kubectl get rs/web -o yaml' });
    const stdin = got?.said.replace('\n  replicas: 3', '\n  replicas: -3') ?? '';
    const [fate] = await fatesOf({ do: 'kubectl', command: 'kubectl edit rs/web', stdin });
    const found = [...piecesOf({ name: '', text: stdin })].flatMap((one) => findingsOf(one, fate));
    expect(found.map(({ line }) => stdin.split('\n')[line - 1])).toEqual(['  replicas: -3']);
  });

  test('what an object owns goes with it', async () => {
    const { text } = await session.query('exported', {
      id: 'replicaset/default/web',
      withOwned: true,
      isPortable: false,
    });
    expect(text.match(/(?<=^kind: )\w+/gm)).toEqual(['ReplicaSet', 'Pod', 'Pod', 'Pod']);
  });

  test('the good ones are one deed, and the cluster that comes of it can be applied to another', async () => {
    const { pieces, good } = await judged(MIXED);
    const deed = deedFor([{ name: 'a.yaml', text: MIXED }], pieces, good);
    expect(deed.files['a.yaml']).toBe(MIXED);
    await session.act([deed]);
    await session.computed();
    session.seek({ at: 14e6 });
    await session.settled();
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
    const { text } = await session.query('exported', { isPortable: true });
    expect(text).not.toMatch(/uid|resourceVersion|status:|clusterIP/);
    await session.undo();
    await session.settled();
    expect((await judged(text)).fates.map(({ said, errors }) => said || errors)).toEqual([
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
      completionsAt(table, text, text.length)?.options.map(({ label }) => label);
    expect(offered(`${pod}    `)).toEqual(expect.arrayContaining(['name', 'ports']));
    expect(offered(`${pod}    `)).not.toContain('image');
    expect(offered(`${pod}    ports:\n      - co`)).toContain('containerPort');
    expect(offered(`${pod}  hostNetwork: `)).toEqual(['true', 'false']);
    expect(offered('kind: Job\napiVersion: ')).toEqual(['batch/v1']);
    expect(hoverAt(table, pod, pod.indexOf('name'))?.title).toBe(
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
    expect(openEditorFor(createOrreryStore(defaultView), line)).toBe(opens);
  });
});

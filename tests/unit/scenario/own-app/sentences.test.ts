/** What is said about apps with several workloads, autoscalers and a namespace of their own. */

import { describe, expect, test } from 'vitest';
import { mapNarrator } from '../../../../src/explain/captions/map/narrator';
import { createReport } from '../../../../src/features/pages/home/own-app/report';
import { collectDocumentWarnings } from '../../../../src/features/session/notices/collectWarnings';
import {
  createAppScenario,
  getDefaultSettings,
  readAppScenario,
} from '../../../../src/scenario/own-app/appScenario';
import { readApp } from '../../../../src/scenario/own-app/readApp';
import { readDocument } from '../../../../src/scenario/read/readDocument';
import { listCaptions, runTouches } from '../../../support/captions';
import { file, service, workload } from './testApps';

const read = (documents: string[]) => readApp([file('a.yaml', ...documents)]);
const listManifests = (documents: string[]) => read(documents).objects.map((it) => it.manifest);
const scale = (name: string, replicas: number) => ({
  do: 'scale',
  object: `deployment/${name}`,
  replicas,
});
const autoscaler = (
  name: string,
  target: string,
  min: number,
  max: number,
) => `apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: { name: ${name} }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: ${target} }
  minReplicas: ${min}
  maxReplicas: ${max}
`;
const onNode = (name: string, node: string) =>
  workload(name, { pod: `nodeSelector: { kubernetes.io/hostname: ${node} }` });

function tell(documents: string[], touches: Parameters<typeof runTouches>[1], seconds: number) {
  const scenario = JSON.stringify(createAppScenario('test', listManifests(documents)), null, 1);
  const history = runTouches(scenario, touches, seconds);
  const captions = listCaptions(mapNarrator, history);
  return { history, captions, sentences: captions.flatMap(({ sentence }) => sentence?.en ?? []) };
}

describe('an autoscaler', () => {
  const app = [workload('api', { replicas: 2 }), service('api')];

  test.each([
    [3, 'from 3 to 2, because its maxReplicas is 2.', /wants 2 and has 3, so it deletes/],
    [1, 'from 1 to 2, because its minReplicas is 2.', /wants 2 and has 1, so it creates/],
  ])('that overrules a count of %i is named before the pods change', (count, reason, next) => {
    const documents = [...app, autoscaler('limits', 'api', 2, 2)];
    const { sentences } = tell(documents, [[41, scale('api', count)]], 70);
    const index = sentences.indexOf(`The autoscaler limits scales api ${reason}`);
    expect(index, sentences.join('\n')).toBeGreaterThan(0);
    expect(sentences[index + 1]).toMatch(next);
  });

  test('that shares its target is told so', () => {
    const documents = [...app, autoscaler('one', 'api', 1, 2), autoscaler('two', 'api', 1, 4)];
    expect(tell(documents, [], 80).sentences.at(-1)).toMatch(
      /^The Deployment api has more than one autoscaler, so the autoscaler \w+ cannot follow/,
    );
  });
});

describe('when a node is lost', () => {
  const crash = [[40, { do: 'crash', target: 'node-c' }]] as const;

  test('users who are served without a backend hear what is assumed', () => {
    const documents = [onNode('ui', 'node-a'), service('ui', 'NodePort'), onNode('db', 'node-c')];
    const { sentences } = tell([...documents, service('db')], crash, 420);
    expect(sentences.filter((sentence) => sentence.includes('Users are served'))).toEqual([
      'Users are served, but Service db has no Ready pod. They are assumed not to need it.',
    ]);
  });

  test('no new request goes there once that is said, and no remark adds up workloads', () => {
    const documents = [workload('ui', { replicas: 3 }), service('ui', 'LoadBalancer')];
    const { history, captions } = tell([...documents, workload('db')], crash, 420);
    const said = captions.find(({ claim }) => claim?.key === 'map.endpointRemoved');
    const listLater = (reason: string) =>
      Array.from({ length: 5_000 }, (_, i) => history.event(said.eventCount + i)?.notes ?? [])
        .flat()
        .filter((note) => note.reason === reason)
        .map(({ data }) => Object(data.destination).node);
    expect(new Set(listLater('requestSent'))).toEqual(new Set(['node-a', 'node-b']));
    expect(listLater('requestEnded')).toContain('node-c');
    expect(captions.at(-1)?.sentence?.en).toContain('4 pods are Ready elsewhere');
    expect(captions.at(-1)?.details?.note).toBeUndefined();
  });
});

describe('users call', () => {
  const app = (container: string, ...others: string[]) => [
    workload('api', { container: '          args: [--name=api]\n' }),
    service('api'),
    workload('page', { container }),
    service('page'),
    ...others,
  ];
  const ARGS = '          args: ["--url=http://api:80/echo"]\n';
  const settings =
    'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: s }\ndata: { a: api.default }\n';
  const ingress = (name: string) => `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: door }
spec: { rules: [{ http: { paths: [{ backend: { service: { name: ${name} } } }] } }] }
`;

  test.each([
    ['the first of equal Services', app(''), 'api'],
    ['no Service in another workload’s arguments', app(ARGS), 'page'],
    ['none in its env', app('          env: [{ name: HOST, value: api }]\n'), 'page'],
    [
      'none in its ConfigMap',
      app('          envFrom: [{ configMapRef: { name: s } }]\n', settings),
      'page',
    ],
    ['one whose name is only part of a word', app('          args: [api-key]\n', settings), 'api'],
    ['one that an Ingress names', app(ARGS, ingress('api')), 'api'],
    ['the most public type', app('', ingress('page'), service('out', 'NodePort', 'api')), 'out'],
  ])('%s', (_, documents, name) => {
    expect(getDefaultSettings(listManifests(documents)).service).toBe(`default/${name}`);
  });

  test('the Service that a link has stored', () => {
    const document = createAppScenario('', listManifests(app(ARGS)), { service: 'default/api' });
    expect(readAppScenario(document).settings.service).toBe('default/api');
  });
});

test.each(['en', 'ko'] as const)(
  'the notes in %s name no field of a scenario, but the namespace',
  (lang) => {
    const pod = 'securityContext: { runAsNonRoot: true }';
    const documents = [
      workload('web', { pod }).replace('metadata:\n', 'metadata:\n  namespace: shop\n'),
    ];
    const { scenario } = Object(readDocument(createAppScenario('', listManifests(documents))));
    const gaps = collectDocumentWarnings(scenario, lang);
    const notes = JSON.stringify(createReport(read(documents), { refused: [], gaps }, lang).notes);
    expect(JSON.stringify(gaps)).toContain('cluster.images');
    expect(notes).not.toContain('cluster.images');
    for (const words of ['runAsNonRoot', ':broken', '-n shop']) expect(notes).toContain(words);
  },
);

import { describe, expect, it } from 'vitest';
import type { FactSpec, Scenario } from '../../../../src/scenario/format/types';
import { locateFindings, parseScenario } from '../../../../src/scenario/read/yaml';
import { getByPath, getOutcome } from '../../../../src/scenario/run/outcome';
import { serializeWithActions } from '../../../../src/scenario/saved-work/savedFile';
import { resolveAnswer, resolveFacts } from '../../../../src/worker/lessons/lessonResolver';
import { getCachedRun } from '../shipped/shipped';

const HEAD = `apiVersion: orrery/v1
kind: Scenario
metadata: { name: objects, title: Objects }
until: 12s
cluster: { nodes: 0 }
`;

const pod = (name: string, extraResources = '') => `apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: web } }
spec: { nodeName: node-z, containers: [{ name: web, image: "nginx:1.27" }] }${extraResources}
`;

function createScenario(text: string): Scenario {
  const parsed = parseScenario(text);
  if ('scenario' in parsed) return parsed.scenario;
  throw new Error(JSON.stringify(parsed.problems));
}

function getProblems(text: string) {
  const parsed = parseScenario(text);
  return 'problems' in parsed ? parsed.problems : [];
}

describe('objects of a scenario', () => {
  const text = `${HEAD}objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: first }, data: { a: "1" } }
# what kubectl get -o yaml wrote
---
${pod('web-1')}---
apiVersion: v1
kind: ConfigMap
metadata: { name: modes }
data: { port: 0o17, mode: 0755, "on": yes, at: 12:30:45 }
`;

  it('may follow it as separate YAML documents, parsed as kubectl parses them', () => {
    const { cluster } = createScenario(text);
    expect(cluster.kube?.objects.map(({ metadata }) => metadata)).toMatchObject([
      { name: 'first' },
      { name: 'web-1' },
      { name: 'modes' },
    ]);
    // YAML 1.1: an octal number, a boolean, and a time that stays a string.
    expect(cluster.kube?.objects[2]?.data).toMatchObject({ mode: 493, on: true, at: '12:30:45' });
  });

  it('are kept when the scenario is saved with actions', () => {
    const saved = serializeWithActions(text, { seed: 1, actions: [], comment: ' saved' });
    expect(createScenario(saved).cluster).toEqual(createScenario(text).cluster);
    expect(saved).toContain('# what kubectl get -o yaml wrote');
  });

  it('have their positions in the text', () => {
    const line = text.split('\n').findIndex((one) => one.includes('name: web-1')) + 1;
    const found = {
      path: ['objects', 1, 'metadata', 'name'],
      message: '',
      fix: '',
      atKey: false,
    };
    expect(locateFindings(text, [found])[0]?.line).toBe(line);
  });

  it('need a Kubernetes cluster, whose components have fixed names', () => {
    const messages = (more: string) =>
      getProblems(
        `apiVersion: orrery/v1\nkind: Scenario\nmetadata: { name: a, title: A }\n${more}`,
      ).map(({ path, message }) => `${path}: ${message}`);
    expect(messages('objects: []\nstart: 2026-01-05T09:00:00Z')).toEqual([
      'objects: this run has no Kubernetes cluster',
      'start: this run has no Kubernetes cluster',
    ]);
    expect(messages('cluster: { nodes: 1, kubeProxy: {}, kube-scheduler: {} }')).toEqual([
      'cluster.kubeProxy: kube-proxy is part of each node here, and cannot be configured or stopped',
      'cluster.kube-scheduler: kube-scheduler is called scheduler here',
    ]);
    expect(messages('cluster: { nodes: [{ name: e1 }] }')).toEqual([
      'cluster.nodes[0].name: e1 is already an etcd member',
    ]);
    expect(
      messages('cluster: { nodes: 1 }\ntimeline: [{ at: 1s, do: crash, target: kube-proxy }]'),
    ).toEqual([
      'timeline[0]: kube-proxy is part of each node here, and cannot be configured or stopped',
    ]);
  });

  it.each([
    ['kubeVersion: latest', 'write a release such as 1.37.0'],
    ['kubeVersion: "1.17.0"', 'write 1.18 or a later release'],
    [
      'featureGates: { DynamicResourceAlocation: true }',
      'did you mean "DynamicResourceAllocation"?',
    ],
    ['start: 2026-01-05', 'add the time: 2026-01-05T00:00:00Z'],
    ['objects: { apiVersion: v1 }', expect.stringContaining('each after a line with ---')],
    ['timeline: [{ at: 1s, do: delete, object: pod/a, selector: app=web }]', 'write object: pod'],
  ])('get a fix for a mistake in a related field: %s', (line, fix) => {
    expect(getProblems(`${HEAD}${line}\n`)).toMatchObject([{ fix }]);
  });

  it('that are rejected are reported with the original error and their line; the others are created', () => {
    const text = `${HEAD}objects:
  - { apiVersion: v1, metadata: { name: a } }
  - { apiVersion: example.com/v1, kind: Widget, metadata: { name: w } }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: good } }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: typed }, data: { port: 80 } }
  - { apiVersion: v1, kind: ConfigMap, data: { nobody: "knows it" } }
timeline:
  - at: 8s
    do: apply
    objects:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: later } }
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: three
---
apiVersion: v1
kind: Pod
metadata: { name: misspelt }
spec:
  containers:
    - name: web
      imagee: nginx
---
apiVersion: v1
kind: Pod
metadata: { name: UPPER }
spec:
  containers:
    - name: web
---
apiVersion: v1
kind: ConfigMap
metadata: { name: last }
`;
    const { history } = getCachedRun({ ...createScenario(text), id: 'broken' }, 1);
    const findings = history.refusedInputs.map((one) => ({ ...one, atKey: false }));
    const rows = text.split('\n');
    expect(
      locateFindings(text, findings).map(({ line, path, message }) => [
        rows[line - 1]?.trim(),
        path,
        message,
      ]),
    ).toEqual([
      [expect.stringContaining('name: a'), 'objects[0]', expect.stringContaining('kind not set')],
      [
        expect.stringContaining('Widget'),
        'objects[1]',
        expect.stringContaining('no matches for kind "Widget"'),
      ],
      [
        expect.stringContaining('name: typed'),
        'objects[3].data',
        'ConfigMap in version "v1" cannot be handled as a ConfigMap: json: cannot unmarshal number into Go struct field ConfigMap.data of type string',
      ],
      [expect.stringContaining('nobody'), 'objects[4]', 'resource name may not be empty'],
      [
        'imagee: nginx',
        'objects[5].spec.containers[0].imagee',
        'Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.containers[0].imagee"',
      ],
      [
        'metadata: { name: UPPER }',
        'objects[6].metadata.name',
        expect.stringMatching(/^Pod "UPPER" is invalid: metadata.name: Invalid value: "UPPER": /),
      ],
      // A missing field has no line, so its parent's line is used.
      [
        '- name: web',
        'objects[6].spec.containers[0].image',
        'Pod "UPPER" is invalid: spec.containers[0].image: Required value',
      ],
      [
        'replicas: three',
        'timeline[0].objects[1].spec.replicas',
        'Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32',
      ],
    ]);
    const outcome = getOutcome(history.lastWorld, history.runContext);
    for (const name of ['good', 'later', 'last'])
      expect(getByPath(outcome, `objects.configmaps.default/${name}.metadata.name`)).toBe(name);
  });

  it('are not reported as rejected when the API server is down', () => {
    const map = '{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }';
    const { history } = getCachedRun(
      {
        ...createScenario(`${HEAD}timeline:
  - { at: 5s, do: crash, target: apiserver }
  - { at: 6s, do: apply, objects: [${map}] }
`),
        id: 'nobody',
      },
      1,
    );
    expect(getOutcome(history.lastWorld, history.runContext)).toMatchObject({
      kubectl: { failed: 1 },
    });
    expect(history.refusedInputs).toEqual([]);
  });
});

describe('facts about objects', () => {
  const one = getCachedRun(
    createScenario(`${HEAD}timeline:
  - { at: 4s, do: apply, objects: [${['a', 'b', 'c'].map((name) => formatPodFlow(name)).join(', ')}] }
  - { when: { path: pods.total, atLeast: 3 }, plus: 1s, name: remove, do: delete, object: pod/a, gracePeriod: 0 }
moments:
  second: { when: { path: pods.labels.app=web.total, equals: 2 } }
  gone: { when: { path: pods.total, atMost: 2, after: remove } }
  asked: { when: { event: { type: ApiRequest, where: { verb: delete, resource: pods } } } }
  heard: { when: { event: { type: printed, where: { line: 'pod "a" force deleted from default namespace' } } } }
`),
    1,
  );
  const { history, branchOf } = one;
  const resolveSpecs = (specs: Record<string, FactSpec>) => resolveFacts(history, branchOf, specs);

  it('can be awaited by their paths', () => {
    const names = ['second', 'remove', 'asked', 'gone', 'heard'];
    const order = names.map((name) => history.firedEntries[name]?.event ?? Number.NaN);
    expect(order).toEqual(order.toSorted((a, b) => a - b));
  });

  it('give the sender, message fields, and the maximum and minimum of a path', () => {
    expect(
      resolveSpecs({
        sender: { senderOf: 'asked' },
        path: { field: 'path', of: 'asked' },
        name: { field: 'name', of: 'asked' },
        line: { field: 'line', of: 'heard' },
        most: { most: 'pods.images.nginx:1.27.active', between: ['second', 'heard'] },
        least: { least: 'pods.nodes.node-z.total', between: ['second', 'heard'] },
        left: { path: 'objects.pods.default/b.spec.containers.web.image', at: { at: 11_000_000 } },
      }),
    ).toEqual({
      sender: { kind: 'member', name: 'kubectl' },
      path: { kind: 'text', value: '/api/v1/namespaces/default/pods/a' },
      name: { kind: 'text', value: 'a' },
      line: { kind: 'text', value: 'pod "a" force deleted from default namespace' },
      most: { kind: 'number', value: 3 },
      least: { kind: 'number', value: 2 },
      left: { kind: 'text', value: 'nginx:1.27' },
    });
  });

  it('give the full id of an entity of any kind', () => {
    const ask = { kind: 'entity', answer: { senderOf: 'asked' }, facts: {} };
    const step = { stop: { at: 0 }, facts: {}, ask } as unknown as Scenario['lesson'][number];
    expect(resolveAnswer(history, branchOf, [step], 0)).toMatchObject({
      entity: 'kubectl/kubectl',
    });
  });
});

function formatPodFlow(name: string): string {
  return `{ apiVersion: v1, kind: Pod, metadata: { name: ${name}, labels: { app: web } }, spec: { nodeName: node-z, containers: [{ name: web, image: "nginx:1.27" }] } }`;
}

import { beforeAll, expect, test } from 'vitest';
import { createHistory } from '../../../../src/player/history';
import type { PathCheck } from '../../../../src/scenario/format/labTypes';
import { parseScenario } from '../../../../src/scenario/read/yaml';
import { checkExpectation, getOutcome, type Outcome } from '../../../../src/scenario/run/outcome';
import { toLabText } from '../../../support/labs';

const SETUP = [
  'create deployment web --image=nginx:1.27 --replicas=3',
  'expose deployment web --port=80 --target-port=8080',
  'run extra --image=nginx:1.28 --labels=app.kubernetes.io/name=extra',
  'create role reader --verb=get,list --resource=pods,pods/log,deployments.apps',
  'create rolebinding a --role=reader --user=ann@example.com --group=dev --serviceaccount=default:ci',
  'create clusterrolebinding b --clusterrole=cluster-admin --user=root',
];
const TEMPLATE = 'objects.deployments.default/web.spec.template.spec';
let outcome: Outcome;

beforeAll(async () => {
  const timeline = SETUP.map((line, i) => ({
    at: `${5 + i}s`,
    do: 'kubectl',
    command: `kubectl ${line}`,
  }));
  const parsed = parseScenario(
    toLabText(`cluster: { nodes: [{ name: a, zone: a }, { name: b, zone: b }] }
timeline: ${JSON.stringify(timeline)}`),
  );
  if ('problems' in parsed) throw new Error(JSON.stringify(parsed.problems));
  const history = await createHistory({ scenario: parsed.scenario, seed: 1, actions: [] });
  history.complete();
  outcome = getOutcome(history.lastWorld, history.runContext);
});

test.each([
  ['select.pods.total', 4],
  ['select.pods in default with app=web.ready', 3],
  ['select.pods with app=web.zones', 2],
  ['select.pods with app=web.maxPerNode', 2],
  ['select.pods with app.kubernetes.io/name=extra.total', 1],
  ['select.pods with app=none.ready', 0],
  ['select.pods on gone.active', 0],
  ['select.deployments in kube-system.total', 0],
  ['select.pdos.total', 'no such path'],
  ['endpoints.default/web.ready', 3],
  ['endpoints.default/web.ports.0', 8080],
  ['endpoints.default/gone.ready', 0],
  ['can.ann@example.com list pods in default', true],
  ['can.ann@example.com list deployments in default', true],
  ['can.ann@example.com get pods/log in default', true],
  ['can.ann@example.com get pods/exec in default', false],
  ['can.ann@example.com list pods', false],
  ['can.ann@example.com list pods in kube-system', false],
  ['can.bob list pods in default', false],
  ['can.bob+dev list pods in default', true],
  ['can.system:serviceaccount:default:ci get pods in default', true],
  ['can.root delete nodes', true],
  ['can.root delete nods', 'no such path'],
])('%s is %s', (path, value) => {
  expect(checkExpectation({ path, equals: value }, outcome).actual).toBe(value);
});

test.each<[PathCheck, boolean]>([
  [{ path: 'objects.namespaces.old', exists: false }, true],
  [{ path: 'objects.namespace.old', exists: false }, false],
  [{ path: 'objects.namespaces.default', exists: false }, false],
  [{ path: 'objects.namespaces.default', exists: true }, true],
  [{ path: 'objects.namespaces.old.kind', notEquals: 'Pod' }, false],
  [{ path: 'objects.namespaces.default.kind', notEquals: 'Pod' }, true],
  [{ path: `${TEMPLATE}.containers.*.image`, equals: 'nginx:1.27' }, true],
  [{ path: 'select.pods.items.*.spec.containers.*.image', equals: 'nginx:1.28' }, true],
  [
    { path: 'select.pods.items.*.spec.containers.*.image', equals: 'nginx:1.28', every: true },
    false,
  ],
  [{ path: 'select.pods.items.*.metadata.labels.app', equals: 'web', every: true }, false],
  [{ path: 'select.pods with app=none.items.*.kind', equals: 'Pod', every: true }, false],
  [{ path: 'objects.nodes.a.status.capacity.memory', atLeast: 2 ** 33, atMost: 2 ** 33 }, true],
])('%j holds: %s', (check, ok) => {
  expect(checkExpectation(check, outcome).ok).toBe(ok);
});

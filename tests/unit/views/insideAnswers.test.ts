/** The questions that the opened API server and controller manager must answer. */

import { expect, test } from 'vitest';
import { listStageFindings } from '../../../src/explain/request/stageFindings';
import { queryPipeline } from '../../../src/sim/cluster/inspection/apiserver/requestTraces';
import { buildLoopView } from '../../../src/sim/cluster/inspection/controller-manager/loopView';
import { describeEvidence } from '../../../src/views/apiserver/request-details/stageEvidence';
import { layoutWorkQueue } from '../../../src/views/controller-manager/work-queue/layoutWorkQueue';
import { getMoment, runCommands, SMALL_CLUSTER } from '../../support/stepRuns';

/** A kubectl command, a stage of the API server, and what the panel says at that stage. */
const REQUESTS = [
  ['run a --image=nginx', 'mutation', /priority: 0 \[Priority\]/],
  [
    'create deployment web --image=nginx',
    'mutation',
    /No plugin.*revisionHistoryLimit: 10 \[default\]/,
  ],
  ['label pod a tier=x', 'storage', /stored.*tier: x \[this request\]/],
  ['scale deployment web --replicas=2', 'storage', /replicas: 2 \[this request\]/],
  ['run a --image=nginx', 'storage', /stopped The name is taken/],
  ['run b --image=nginx -n nowhere', 'mutation', /stopped NamespaceLifecycle rejected/],
  ['run b --image=nginx --dry-run=server', 'storage', /stores nothing/],
  ['create configmap Bad_Name', 'validation', /stopped .*metadata.name: Invalid value/],
  ['create rolebinding v --clusterrole=view --user=dev', 'authentication', /client certificate/],
  [
    'get pods --as=dev',
    'authorization',
    /dev may list pods in default. RoleBinding v → ClusterRole view/,
  ],
  ['delete pod a --as=dev', 'authorization', /may not delete.*RoleBinding v .*get, list, watch/],
  ['get pod missing', 'reading', /stopped There is no such object/],
  [`patch pod a --type=json -p '[{"op":"remove","path":"/x"}]'`, 'handler', /stopped/],
  ['create pdb all --selector=app=web --min-available=2', 'admission', /No plugin objected/],
  ['expose deployment web --port=80', 'storage', /clusterIP: [\d.]+ \[API server\]/],
  ['logs a', 'routing', /kubelet/],
  ['exec a -- ls', 'authorization', /^passed .*pods\/exec/],
  ['delete pod a', 'storage', /deletion was accepted/],
  ['drain -l kubernetes.io/os=linux --ignore-daemonsets', 'storage', /stopped .*disruption budget/],
] as const;
const requests = runCommands(
  SMALL_CLUSTER,
  REQUESTS.map(([command]) => [command, 2]),
);

test.each(REQUESTS.map((row, i) => [...row, i] as const))(
  'kubectl %s is explained at %s',
  (_command, stage, expected, i) => {
    const query = { request: '', among: 'all', search: '', option: '' } as const;
    // The commands are 2 s apart from the tenth second on, so this is just before the next one.
    const trace = queryPipeline(getMoment(requests, 11.9 + 2 * i), query).trace ?? expect.fail();
    const step = listStageFindings(trace, 'en').find((item) => item.stage === stage);
    const evidence = describeEvidence(trace, step, { lang: 'en' });
    const rows = evidence.rows.map(({ text, tag }) => (tag ? `${text} [${tag}]` : text));
    expect([step?.outcome, step?.finding, ...rows, evidence.title].join(' ')).toMatch(expected);
  },
);

const delays = runCommands(SMALL_CLUSTER, [
  ['create deployment web --image=nginx', 5],
  [{ do: 'crash', target: 'controller-manager' }, 1],
  ['scale deployment web --replicas=2', 4],
  [{ do: 'restart', target: 'controller-manager' }, 25],
  ['create quota q --hard=pods=2', 1],
  ['scale deployment web --replicas=3', 3],
  ['delete quota q', 11],
]);
const getLoop = (seconds: number, chart = '') =>
  buildLoopView(getMoment(delays, seconds), { chart, key: '' }, true) ?? expect.fail();

test('a controller says what holds it up, and afterward why it acted late', () => {
  expect(getLoop(14)).toMatchObject({ obstacle: null, delay: null });
  expect(getLoop(18).obstacle?.cause).toBe('stopped');
  expect(getLoop(44).delay?.obstacles.map(({ cause }) => cause)).toEqual(['stopped', 'noLeader']);
  const backoff = { cause: 'backoff', error: expect.stringContaining('exceeded quota') };
  expect(getLoop(48).obstacle).toEqual(backoff);
  expect(getLoop(59).delay?.obstacles).toEqual([backoff]);
  expect(getLoop(59, 'deployment-controller').delay).toBeNull();
});

test('every controller of a quiet cluster has a loop with a current cache', () => {
  const { charts } = getLoop(44.5).path;
  expect(charts).not.toHaveLength(0);
  for (const chart of charts) {
    const view = getLoop(44.5, chart);
    expect([chart, view.behind, view.obstacle]).toEqual([chart, 0, null]);
    expect(view.cached).toEqual(view.stored);
    const marks = layoutWorkQueue({ view, width: 340, height: 330, lang: 'ko', now: 0 });
    expect(new Set(marks.map(({ key }) => key)).size, chart).toBe(marks.length);
  }
});

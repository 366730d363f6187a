/** Tests what object cards say in incidents where "wait" would be the wrong advice. */

import { expect, test } from 'vitest';
import { explainShortfall } from '../../../../src/diagnosis/shortfalls/shortfallView';
import { readDocument } from '../../../../src/scenario/read/readDocument';
import { queryHandlers } from '../../../../src/sim/cluster/inspection/apiserver/queries';
import { buildHeartbeatsView } from '../../../../src/sim/cluster/inspection/controller-manager/heartbeatsView';
import { queryHandlers as kubelet } from '../../../../src/sim/cluster/inspection/kubelet/queries';
import { summarizeHealth } from '../../../../src/views/objects/ObjectCard';
import { objectCardTexts } from '../../../../src/views/objects/objectTexts';
import { webDeployment } from '../../../support/kubeCluster';
import { getCachedRun } from '../../scenario/shipped/shipped';

const createWorkload = (kind: string, name: string, pod: object = {}) => {
  const { selector, template } = webDeployment(1, 'nginx:1', pod).spec;
  const labels = { app: name };
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name },
    spec: {
      selector: { ...selector, matchLabels: labels },
      template: { ...template, metadata: { labels } },
    },
  };
};
const budget = (name: string, app: string) => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name },
  spec: { minAvailable: 1, selector: { matchLabels: { app } } },
});
const nodes = ['a', 'b'].map((name) => ({ name, images: ['nginx:1'] }));
const read = readDocument({
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'incidents', title: 'Incidents' },
  until: '46s',
  cluster: {
    nodes,
    etcd: { members: 1 },
    controllers: { flags: { 'node-monitor-grace-period': '15s' } },
  },
  timeline: [
    { at: '6s', do: 'cordon', node: 'b' },
    {
      at: '7s',
      do: 'apply',
      objects: [
        createWorkload('StatefulSet', 'db'),
        createWorkload('DaemonSet', 'agent'),
        createWorkload('Deployment', 'web', { nodeName: 'a' }),
        ...[budget('one', 'db'), budget('two', 'db'), budget('none', 'nope'), budget('w', 'web')],
      ],
    },
    { at: '11s', do: 'uncordon', node: 'b' },
    { at: '12s', do: 'isolate', target: 'a' },
    { at: '40s', do: 'delete', object: 'pod/db-0', gracePeriod: 0 },
    { at: '40s', do: 'setImage', object: 'daemonset/agent', image: 'nginx:1.28' },
  ],
});
if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
const { scenario } = read;

function getMoment(seconds: number) {
  const { history } = getCachedRun(scenario, 1);
  const eventCount = history.getEventCountAt(seconds * 1e6);
  return { history, eventCount, at: seconds * 1e6, world: history.worldAt(eventCount) };
}

test.each([
  ['poddisruptionbudget/default/one', 11, /^two selects some of the same pods/],
  ['poddisruptionbudget/default/none', 11, /protects none/],
  ['poddisruptionbudget/default/w', 11, /a drain waits/],
  ['node/a', 39, /No heartbeats arrive from its kubelet/],
  ['pod/default/db-0', 39, /^$/],
  ['pod/default/db-0', 45, /still runs on a,/],
])('the card of %s at %d s', (id, at, sentence) => {
  const answer =
    queryHandlers.queries.kubeObject(getMoment(at), { id }) ?? expect.fail('no answer');
  expect(summarizeHealth(answer, objectCardTexts.en.health)[0] ?? '').toMatch(sentence);
});

test('a pod on a partitioned node has unknown readiness, and is drawn as still running after a forced deletion', () => {
  expect(kubelet.explain(getMoment(39), 'ready/pod/default/db-0')?.code).toBe('podDoubted');
  const pods = buildHeartbeatsView(getMoment(45)).zones.flatMap((zone) =>
    zone.nodes.flatMap((item) => item.pods),
  );
  const forced = pods.find(({ key, node }) => key === 'default/db-0' && node === 'a');
  expect([forced?.intervals.at(-1)?.to !== null, forced?.runs]).toEqual([true, true]);
});

test("a DaemonSet's update waits for its pod on the silent node, not for its controller", () => {
  expect(explainShortfall(getMoment(45), { id: 'daemonset/default/agent' })?.cause).toBe(
    'unconfirmed',
  );
});

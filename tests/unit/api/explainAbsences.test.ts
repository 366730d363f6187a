import { expect, test } from 'vitest';
import { explainPod } from '../../../src';

const createNode = (name: string, taints: object[] = []) => ({
  kind: 'Node',
  metadata: { name },
  spec: { taints },
  status: { allocatable: { cpu: '2', memory: '2Gi', pods: '110' } },
});
const createPod = (name: string, spec = {}, status = {}) => ({
  kind: 'Pod',
  metadata: { name, namespace: 'default', uid: name, creationTimestamp: '2026-01-01T00:00:00Z' },
  spec: { containers: [{ name: 'app', image: 'nginx' }], ...spec },
  status: { phase: 'Pending', ...status },
});
const toText = (...items: object[]) => JSON.stringify({ kind: 'List', items });
const NODES = [createNode('n1'), createNode('cp', [{ key: 'reserved', effect: 'NoSchedule' }])];
const SCHEDULER = createPod(
  'kube-scheduler-cp',
  { nodeName: 'cp' },
  { phase: 'Running', conditions: [{ type: 'Ready', status: 'False' }] },
);
const DESCRIPTION = `Name:       web
Namespace:  default
Node:       <none>
Status:     Pending
Containers:
  app:
    Image:  nginx
Events:     <none>
`;
const TABLE = `NAMESPACE     NAME                READY   STATUS             RESTARTS   AGE
default       web                 0/1     Pending            0          47s
kube-system   kube-scheduler-cp   0/1     CrashLoopBackOff   3          52s
`;

test.each([
  ['a description', DESCRIPTION, /no scheduler has/i],
  ['a description and nodes', DESCRIPTION + toText(...NODES), /no scheduler has/i],
  ['the pod alone', toText(createPod('web')), /no scheduler has/i],
  ['a dump', toText(createPod('web'), SCHEDULER, ...NODES), /is down: kube-scheduler-cp/],
  ['a table', TABLE, /is down: kube-scheduler-cp/],
])('from %s, an untried pod points to the scheduler', (_, text, summary) => {
  expect(explainPod('web', text)).toMatchObject({
    summary: expect.stringMatching(summary),
    fixes: [],
  });
});

test('a pod that names a missing node must be recreated', () => {
  const answer = explainPod('web', toText(createPod('web', { nodeName: 'nope' }), ...NODES));
  expect(answer).toMatchObject({ verdict: 'pending', fixes: [] });
  expect(answer.notes.join()).toContain('nodeName corrected or removed');
});

import { expect, test } from 'vitest';
import { describeFound } from '../../../../src/explain/goals/describeFound';
import { createLabChecker } from '../../../../src/scenario/labs/checker';
import { readLabText, toLabText } from '../../../support/labs';

/** A lab with the goal under test. Its second goal is never met, so the lab is never solved. */
function readLab(goal: string, lines: readonly string[]) {
  return readLabText(
    toLabText(`cluster: { nodes: 1, etcd: { members: 1 } }
timeline:
  - { at: 4s, do: kubectl, command: kubectl run a --image=nginx }
  - { at: 5s, do: kubectl, command: kubectl run b --image=redis }
  - { at: 6s, do: kubectl, command: kubectl create role r --verb=get --verb=list --resource=pods }
lab:
  start: 7s
  settle: 3s
  task: A task.
  cause: A cause.
  goals:
    - { id: a, text: A, ${goal} }
    - { id: b, text: B, expect: [{ path: pods.total, equals: 9 }] }
  solution: ${JSON.stringify(lines)}`),
  );
}

async function judge(goal: string, ...lines: string[]) {
  const scenario = readLab(goal, lines);
  const checklist = await (await createLabChecker(scenario)).judge({
    actions: scenario.lab.solution,
  });
  expect(checklist.failure).toBeNull();
  return checklist.goals[0];
}

const LOOK = 'kubectl get pods';
const RECREATE = 'kubectl delete pod a --force; kubectl run a --image=nginx';
const RELABEL = 'kubectl label pod a run=c --overwrite';
const BIND = 'kubectl create rolebinding r --role=r --user=ann';
const PODS = 'path: select.pods in default.items.*';
const REDIS = '{ path: "spec.containers[0].image", equals: redis }';

test.each([
  ['path: select.pods with run=a.items.*, same: true', RELABEL, null],
  [`${PODS}, same: true`, RECREATE, '`pod/a` was deleted, and a new object has its name.'],
  ['path: objects.pods.default/typo, unchanged: true', LOOK, '`pod/typo` does not exist.'],
  ['path: objects, unchanged: true', BIND, null],
  ['path: objects, unchanged: true', RELABEL, '`run` of `pod/a` has changed.'],
  ['path: objects, unchanged: true', 'kubectl delete role r', '`role/r` was deleted.'],
  ['path: objects, unchanged: true, except: [pods.*.metadata]', RELABEL, null],
  ['path: rights.ann, gained: [get pods in default, list pods in default]', BIND, null],
  [
    'path: rights.ann, gained: [get pods in default]',
    BIND,
    '`ann` has gained `list pods in default`.',
  ],
  ['path: rights.bob, gained: [get pods]', BIND, '`bob` lacks `get pods`.'],
  [`${PODS}, where: [${REDIS}, { path: metadata.name, equals: b }]`, LOOK, null],
  [
    `${PODS}, where: [${REDIS}, { path: metadata.name, equals: a }]`,
    LOOK,
    'In the pods, `image` is `nginx`.',
  ],
  [`${PODS}.spec, every: true, where: [{ path: affinity, exists: false }]`, LOOK, null],
  [`${PODS}, where: [${REDIS}], exists: false`, LOOK, '`image` of `pod/b` is `redis`.'],
  [
    `${PODS}, where: [{ path: kind, equals: Pod }], count: 1`,
    LOOK,
    'The goal counts 2 of the pods: `a, b`.',
  ],
  [
    'path: select.rolebindings in default.items.*.subjects.*, where: [{ path: name, notEquals: bob }], exists: false',
    BIND,
    'A binding also gives access to `ann`.',
  ],
  [
    'path: objects.nodes.node-a.spec.taints.*, where: [{ path: effect, equals: NoSchedule }], exists: false',
    'kubectl taint node node-a gpu:NoSchedule',
    '`node/node-a` has `gpu` among its `taints`.',
  ],
  [
    'path: objects.nodes.*.metadata.labels, unchanged: true',
    'kubectl label node node-a disk=ssd',
    'In the nodes, `disk` has changed.',
  ],
  ['path: etcd.members.e1.revision, unchanged: true', BIND, 'A key was written or deleted.'],
  ['path: encrypted.pods/default/a, equals: true', LOOK, 'etcd holds `a` as plain text.'],
])('{ %s } after %s finds %s', async (check, line, found) => {
  const failed = (await judge(`expect: [{ ${check} }]`, line))?.checks.find(({ ok }) => !ok);
  expect(failed ? describeFound(failed).en : null).toBe(found);
});

test('a constraint notices a change that was taken back', async () => {
  const goal = `always: [{ ${PODS}, unchanged: true }]`;
  expect(await judge(goal, LOOK)).toMatchObject({ status: 'met' });
  expect(await judge(goal, RELABEL, RELABEL.replace('=c', '=a'))).toMatchObject({
    isDeadEnd: true,
  });
});

test.each([
  [[LOOK], 'met'],
  [[RELABEL], 'unmet'],
  [['kubectl cordon node-a', RELABEL, 'kubectl uncordon node-a'], 'met'],
  [['kubectl cordon node-a', 'kubectl uncordon node-a', RELABEL], 'unmet'],
])('a value that may change only on a cordoned node, after %j, is %s', async (lines, status) => {
  const goal = `always: [{ anyOf: [
      { path: objects.nodes.node-a.spec.unschedulable, equals: true },
      { path: objects.pods.default/a.metadata.labels.run, steady: true }] }]`;
  expect(await judge(goal, ...lines)).toMatchObject({ status });
});

test.each([
  [['kubectl delete po/a', LOOK], 'Deleted.'],
  [['kubectl delete pod --help'], undefined],
  [['kubectl auth can-i delete pods'], undefined],
  [['kubectl delete pod a --dry-run=client'], undefined],
  [['echo delete pod'], undefined],
  [[RELABEL], undefined],
])('after %j, the note is %s', async (lines, note) => {
  const goal =
    'expect: [{ path: pods.total, equals: 9 }], notes: [{ after: delete po, text: Deleted. }]';
  expect((await judge(goal, ...lines))?.note?.en).toBe(note);
});

test.each([
  ['expect: [{ path: a, same: true, equals: 1 }]', /as two expectations/],
  ['expect: [{ path: a, steady: true }]', /to always/],
  ['expect: [{ path: a, equals: 1, count: 1 }]', /add ."where/],
  ['expect: [{ path: a, equals: 1 }], notes: [{ text: A }]', /add after or when/],
])('%s is rejected with a fix', (goal, fix) => {
  expect(() => readLab(goal, [LOOK])).toThrow(fix);
});

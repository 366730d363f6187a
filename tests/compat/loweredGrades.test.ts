/** Work of an earlier engine is set aside if it may have lost points to a change in Orrery. */

import { expect, test } from 'vitest';
import {
  createAssignment,
  createHandIn,
  type HandIn,
  hashLab,
} from '../../src/protocols/assignment/formats';
import { ENGINE } from '../../src/protocols/link/link';
import { listKnownPoints } from '../../src/scenario/grading/chooseRows';
import { listReasons } from '../../src/scenario/grading/grades';
import { formatGradesCsv, formatGradesJson } from '../../src/scenario/grading/gradeTable';
import { findLoweredGrade, toSeenResult } from '../../src/scenario/grading/olderWork';
import type { KubectlCommand } from '../../src/sim/clients/kubectl/types';
import { gradeFiles } from '../support/grading';

type Work = Partial<HandIn['labs'][number]>;

const exists = (id: string) => ({
  id,
  text: id,
  expect: [{ path: `objects.configmaps.default/${id}`, exists: true }],
});
const LAB = {
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  engine: 17,
  metadata: { name: 'maps', title: 'Maps' },
  cluster: { nodes: 1, etcd: { members: 1 } },
  lab: {
    start: '3s',
    settle: '1s',
    task: 'Create the ConfigMaps a and b.',
    cause: 'None.',
    goals: [exists('a'), exists('b')],
    solution: ['kubectl create configmap a', 'kubectl create configmap b'],
  },
};
const assignment = createAssignment({ id: 'a', title: 'A', labs: [LAB] });

const [CREATE_A, CREATE_B] = LAB.lab.solution as [string, string];
/** Stands for a tool that has become stricter. */
const REFUSED = "sh -c 'echo error: this is now refused >&2; exit 1'";

/** A hand-in of engine 17 in which these lines were typed, unless `work` says otherwise. */
function handIn(lines: readonly string[], work: Work): HandIn {
  const actions = lines.map((command, i) => [i === 0 ? 3e6 : 2e5, 'kubectl', { command }]);
  const own = { lab: 'maps', copy: hashLab(LAB), at: 0, engine: 17, actions, ...work };
  return createHandIn(assignment, 's1', [own]);
}

async function grade(lines: readonly string[], work: Work = {}) {
  const [row = expect.fail()] = (await gradeFiles(assignment, { a: handIn(lines, work) })).rows;
  return { points: listKnownPoints(row)[0], reason: listReasons(row, 'en').join(), ...row.labs[0] };
}

test.each([15, 17])('a new error sets work of engine %i aside, with its line', async (engine) => {
  const { points, reason, fragment } = await grade([CREATE_A, REFUSED], { engine });
  expect(points).toBeNull();
  expect(reason).toContain(`the line "${REFUSED}" fails (error: this is now refused)`);
  expect(fragment).not.toBeNull();
});

test.each([
  ['the work passes', [CREATE_A, REFUSED, CREATE_B], {}, 10],
  ['the work is of this engine', [CREATE_A, REFUSED], { engine: Number(ENGINE) }, 5],
  ['the student has tried again', [CREATE_A, REFUSED, "sh -c 'echo ok'"], {}, 5],
  ['the line only looks', [CREATE_A, 'kubectl get pods -o sideways'], {}, 5],
  ['it failed then too', [CREATE_A, REFUSED], { seen: { engine: 17, met: ['a'], failed: [1] } }, 5],
  ['no goal is lost', [CREATE_A, REFUSED], { seen: { engine: 17, met: ['a'], failed: [] } }, 5],
])('a failing line changes nothing if %s', async (_, lines, work, points) => {
  expect(await grade(lines, work)).toMatchObject({ points, reason: '' });
});

test.each([
  ['has no result', {}, true],
  ['has a result from after the upgrade', { seen: { engine: 20, met: ['a'], failed: [] } }, true],
  ['missed the goal then too', { seen: { engine: 17, met: ['a'], failed: [] } }, false],
  ['is of this engine', { engine: Number(ENGINE) }, false],
])(
  'work that misses a goal and %s keeps its points, with or without a doubt',
  async (_, work, isDoubted) => {
    const table = await gradeFiles(assignment, { a: handIn([CREATE_A], work) });
    const [row] = JSON.parse(formatGradesJson(table)).rows;
    expect(row).toMatchObject({ status: 'graded', points: 5, reasons: [], notes: [] });
    expect(row.doubts).toEqual(isDoubted ? [expect.stringMatching(/^maps: .*engine 17/)] : []);
    expect(row.labs[0].doubt !== undefined).toBe(isDoubted);
    const [head, line] = formatGradesCsv(table).trim().split('\r\n');
    expect(head?.endsWith(',doubt')).toBe(isDoubted);
    expect(line?.includes('engine 17')).toBe(isDoubted);
  },
);

test('the usual mistakes do not set older work aside', async () => {
  const mistakes = [
    'kubctl create configmap b',
    'kubectl craete configmap b',
    'kubectl create configmap',
    'kubectl create configmap B_',
    'kubectl create configmap b --form-literal a=b',
    'kubectl create configmap b -n nowhere',
    'kubectl create deployment web',
    'kubectl delete pod nothing',
    'kubectl delete pods',
    'kubectl delete thing x',
    'kubectl apply -f missing.yaml',
    'kubectl apply',
    'kubectl scale deployment web --replicas=2',
    'kubectl scale deployment web',
    'kubectl label configmap a x',
    'kubectl taint node x',
    'kubectl patch configmap a',
    'kubectl set image deployment web',
    'mv here there',
    'cd nowhere',
    'echo "open',
    'ssh nobody',
    'helm list',
    'kubectl uncordon',
    'kubectl edit',
    'kubectl exec web ls',
    'sed -i s/a/b notes',
    'echo a | grep b',
  ];
  const { failedCommands, ...rest } = await grade([CREATE_A, ...mistakes]);
  expect(rest).toMatchObject({ points: 5, reason: '' });
  expect(failedCommands).toHaveLength(mistakes.length);
});

const CERTS = 'kubeadm init phase certs apiserver';

test.each([
  [CERTS, 'error: new', 'kubeadm init phase kubeconfig admin', true],
  [CERTS, 'error: new', `sudo ${CERTS} --v=5`, false],
  [`ssh cp-1 ${CERTS}`, 'error: new', `ssh cp-2 ${CERTS}`, true],
  [`ssh cp-1 ${CERTS}`, 'error: new', `ssh root@cp-1 ${CERTS}`, false],
  [`rm a; ${CERTS}`, 'rm: a: No such file or directory\nerror: new', 'ls', true],
  ['kubectl auth reconcile -f role.yaml', 'error: new', 'ls', true],
  ['crictl stop', 'FATA[0000] ID cannot be empty', 'ls', false],
  ['etcdutl snapshot restore a', 'Error: open a: no such file or directory', 'ls', false],
])('%s, with %j and then %s, sets older work aside: %s', (line, text, next, isSetAside) => {
  const commands: Partial<KubectlCommand>[] = [
    { line, failed: true, said: [{ text, isError: true }] },
    { line: next, failed: false },
  ];
  const lines = commands.map((command, index) => ({ index, command: command as KubectlCommand }));
  const [work = expect.fail()] = handIn([], {}).labs;
  expect(findLoweredGrade(work, [], lines) !== null).toBe(isSetAside);
});

test('with the result that the student saw, any line that has stopped working is named', async () => {
  const seen = { engine: 17, met: ['a', 'b'], failed: [0] };
  const lines = ['cat nothing', CREATE_A, `${CREATE_B} -n nowhere`];
  expect(await grade(lines, { seen })).toMatchObject({
    points: null,
    reason: expect.stringContaining(`"${CREATE_B} -n nowhere" worked in the student's version`),
  });
  expect(await grade([CREATE_A], { seen })).toMatchObject({
    points: null,
    reason: expect.stringContaining('the goal b was met'),
  });
});

test('a hand-in records what its student saw, and is the same hand-in without that', async () => {
  const lines = ['cat nothing', CREATE_A];
  const [row] = (await gradeFiles(assignment, { a: handIn(lines, {}) })).rows;
  const seen = toSeenResult(row?.labs[0]);
  expect(seen).toEqual({ engine: Number(ENGINE), met: ['a'], failed: [0] });
  const files = { a: handIn(lines, {}), b: handIn(lines, { seen }) };
  const { rows } = await gradeFiles(assignment, files);
  expect(rows.map(({ status }) => status)).toEqual(['graded', 'duplicate']);
});

test('a shell check of work with commands of engine 15 still runs in Bash', async () => {
  const goals = [{ id: 'a', text: 'A', check: 'test "$(echo {1..2})" = "1 2"' }];
  const lab = { ...LAB, lab: { ...LAB.lab, goals } };
  const own = createAssignment({ id: 'a', title: 'A', labs: [lab] });
  const { rows } = await gradeFiles(own, {
    a: handIn([CREATE_A], { engine: 15, copy: hashLab(lab) }),
  });
  expect(rows[0]?.labs[0]?.result).toBe('passed');
});

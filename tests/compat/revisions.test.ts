import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadShippedLab } from '../../src/cli/grade';
import { loadInput } from '../../src/cli/input';
import { findEarlierVersion } from '../../src/cli/linkedScenario';
import { readStoredRevisions } from '../../src/cli/packageFiles';
import { SCENARIO_TEXTS } from '../../src/cli/scenarioTexts';
import { findArchivedLesson } from '../../src/migrations/engine2Lessons';
import { createAssignment, createHandIn } from '../../src/protocols/assignment/formats';
import { parseLink } from '../../src/protocols/link/link';
import { formatGradeBook } from '../../src/scenario/grading/gradeBook';
import { listReasons } from '../../src/scenario/grading/grades';
import { personalizeLab } from '../../src/scenario/grading/personalLab';
import { readDocument } from '../../src/scenario/read/readDocument';
import { computeRevision } from '../../src/scenario/saved-work/revisions';
import { gradeFiles } from '../support/grading';
import { createSolvedHandIn, RESTART_LAB } from '../support/handIns';
import { parseScenarioOnce } from '../support/parsedScenarios';
import { testCases } from '../support/testCases';
import { runScript } from './commandLine';

const FIX = 'run "npm run revisions", and commit what it writes';
const released = readFileSync('tests/compat/releasedRevisions.txt', 'utf8').trim().split(/\r?\n/);

function parse(text = '') {
  const parsed = parseScenarioOnce(text);
  return 'problems' in parsed
    ? expect.fail(JSON.stringify(parsed))
    : { scenario: parsed.scenario, document: Object(parsed.document) };
}

test('every released revision is still stored, unchanged and valid', () => {
  const lost = released.filter((line) => {
    const [id = '', revision] = line.split(' ');
    const document = readStoredRevisions(id).find((it) => it.revision === revision)?.document;
    return !(
      id in SCENARIO_TEXTS &&
      document &&
      computeRevision(document) === revision &&
      'scenario' in readDocument(document)
    );
  });
  expect(lost, FIX).toEqual([]);
});

test('every shipped lab, task and starting cluster is stored as a revision', () => {
  const current = Object.entries(SCENARIO_TEXTS).flatMap(([id, text]) => {
    const { document, scenario } = parse(text);
    return [document, scenario.summary?.task?.document]
      .filter(Boolean)
      .map((it) => `${id} ${computeRevision(it)}`);
  });
  expect(
    current.filter((line) => !released.includes(line)),
    FIX,
  ).toEqual([]);
});

test('correcting prose makes no new revision', () => {
  const reword = (document: object) =>
    JSON.parse(
      JSON.stringify(document, (key, value) =>
        key === 'en' || key === 'ko' ? `${value}!` : value,
      ),
    );
  const changed = Object.keys(SCENARIO_TEXTS).filter((id) =>
    readStoredRevisions(id).some(
      ({ revision, document }) => computeRevision(reword(document)) !== revision,
    ),
  );
  expect(changed).toEqual([]);
});

test.each([
  ['variables', { lab: { ...RESTART_LAB.lab, variables: { member: ['e1', 'e2'] } } }],
  ['goals', { lab: { ...RESTART_LAB.lab, goals: [{ ...RESTART_LAB.lab.goals[0], expect: [] }] } }],
  ['fault', { timeline: [{ at: '1s', do: 'isolate', target: '<<member>>' }] }],
])("a change to a lab's %s makes a new revision", (_, change) => {
  expect(computeRevision({ ...RESTART_LAB, ...change })).not.toBe(computeRevision(RESTART_LAB));
});

test('after a lab has changed, links open the revision that they name or imply', async () => {
  const changed = parse(SCENARIO_TEXTS['no-endpoints']?.replace('gallery]', 'gallery, forum]'));
  const [first] = readStoredRevisions('no-endpoints');
  const route = { kind: 'lab', id: 'no-endpoints' } as const;
  for (const query of ['e=15', `e=16&r=${first?.revision}`]) {
    const { link } = await parseLink(`#/lab/no-endpoints?${query}`);
    expect(await findEarlierVersion(route, link.view, changed)).toMatchObject({
      document: first?.document,
    });
  }
  expect(await findEarlierVersion(route, {}, changed)).toBeNull();
});

test('a link or an assignment of an unknown revision is refused', async () => {
  expect(await loadInput('#/s/playground?r=00000000', { seed: null, until: null })).toEqual({
    errors: [expect.stringContaining('no revision 00000000')],
  });
  expect(await loadShippedLab('no-endpoints', { revision: '00000000' })).toBeNull();
});

test.each([
  [{ revision: '00000000' }, 'another version of this lab'],
  [{ actions: [[3e6, 'reboot', {}]] }, 'cannot read'],
  [{ actions: [[3e6, 'restart', { target: 'e1', gently: true }]] }, 'cannot read'],
  [{ engine: 9_999 }, 'a newer version of Orrery'],
])('work with %o stays out of the grade book, with its reason', async (change, reason) => {
  const assignment = createAssignment({ id: 'a', title: 'A', labs: [RESTART_LAB] });
  const { labs } = createSolvedHandIn(assignment, 's1001', [RESTART_LAB]);
  const handIn = createHandIn(
    assignment,
    's1001',
    labs.map((work) => ({ ...work, ...change })),
  );
  const table = await gradeFiles(assignment, { handIn });
  expect(table.rows.flatMap((row) => listReasons(row, 'en'))).toEqual([
    expect.stringContaining(reason),
  ]);
  expect(formatGradeBook('classroom', table)).not.toContain('s1001');
});

test("a goal's note changes neither the revision nor a student's names", () => {
  const { document } = parse(SCENARIO_TEXTS['no-endpoints']);
  const noted = structuredClone(document);
  noted.lab.goals[0].notes = [{ after: 'delete service shop', text: 'Keep the Service.' }];
  const getNames = (lab: object) => Object(personalizeLab(lab, 1, true)).lab.variables;
  expect(computeRevision(noted)).toBe(computeRevision(document));
  expect(getNames(noted)).toEqual(getNames(document));
});

test.each([
  ['choose-quorums', '005e9471'],
  ['stuck-namespace', 'eb392c8a'],
])('work of engine 13 on %s is graded, although its prose has changed', async (id, copy) => {
  const assignment = {
    ...createAssignment({ id: 'a', title: 'A', labs: [id] }),
    version: 1,
  } as const;
  const solved = createSolvedHandIn(assignment, 's1', [await loadShippedLab(id, { engine: 13 })]);
  const labs = solved.labs.map((work) => ({ ...work, engine: 13, copy }));
  const { rows } = await gradeFiles(assignment, { a: createHandIn(assignment, 's1', labs) });
  expect(rows[0]?.labs).toMatchObject([{ result: 'passed', notes: [] }]);
});

test('a link that names a revision is not taken for one of engine 2', async () => {
  const { scenario } = parse(SCENARIO_TEXTS['first-election']);
  const find = (view: object) =>
    findArchivedLesson('first-election', view, null, async () => ({ scenario }));
  expect(await find({ t: 1e6 })).not.toBeNull();
  expect(await find({ t: 1e6, revision: '00000000' })).toBeNull();
});

test('a link to an earlier revision of a lesson is checked against its expectations', async () => {
  const crash = '1.i442MYAAHaXkosTiDCWdaqWSxKL01BIlK6W8_JRU3SSl2thYAA';
  const link = `#/s/autoscaler?e=20&r=954fe482&a=${crash}`;
  const { exit, stdout } = await runScript('sim', [link, '--json']);
  const results: { ok: boolean }[] = JSON.parse(stdout).expectations;
  expect([exit, results.length, results.filter(({ ok }) => !ok).length]).toEqual([1, 6, 5]);
});

const checkedRevisions = Object.entries(SCENARIO_TEXTS).flatMap(([id, text]) => {
  const { document: current } = parse(text);
  return readStoredRevisions(id)
    .filter(({ document }) => current.expect && !('lab' in document))
    .map((stored) => ({
      ...stored,
      id,
      current,
      isCurrent: stored.revision === computeRevision(current),
    }));
});

test('the current revisions are stored with their expectations', () => {
  for (const { id, document, current } of checkedRevisions.filter((it) => it.isCurrent))
    expect(Object(document).expect, `${id}: ${FIX}`).toEqual(current.expect);
});

const LONG_LESSONS = ['autoscaler', 'high-availability', 'rollout', 'upgrades'];
const earlierRevisions = checkedRevisions.filter((it) => !it.isCurrent);
/** CI plays the last revision of each figure. */
const PLAYED_IN_CI = new Map(
  earlierRevisions
    .filter(({ id }) => !LONG_LESSONS.includes(id))
    .map((earlier) => [earlier.current.figure, earlier]),
);

testCases(earlierRevisions, (earlier) => PLAYED_IN_CI.get(earlier.current.figure) === earlier)(
  'revision $revision of $id meets its expectations',
  async ({ id, revision }) => {
    const { exit, stdout } = await runScript('sim', [`#/s/${id}?r=${revision}`, '--json']);
    const results: { ok: boolean }[] = JSON.parse(stdout).expectations;
    expect(results).not.toEqual([]);
    expect([exit, results.filter(({ ok }) => !ok)]).toEqual([0, []]);
  },
);

test("a script keeps its verdict by pinning a level's revision", async () => {
  const moves = ['--seed', '1', '--command', 'nothing', 'create-1', 'create-3', 'create-2'];
  const play = async (level: string) => (await runScript('sim', [level, ...moves])).exit;
  expect(await play('#/lab/be-controller-count?r=9aa04d78')).toBe(0);
  expect(await play('be-controller-count')).toBe(1);
});

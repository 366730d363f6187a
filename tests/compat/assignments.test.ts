import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runScript } from './commandLine';

const FOLDER = 'tests/compat/recorded/assignment-v1';
const read = (name: string) => readFileSync(`${FOLDER}/${name}`, 'utf8');

test.each([
  ['assignment.json', 'hand-in.json'],
  ['assignment.txt', 'hand-in.txt'],
])('%s and %s of version 1 get the recorded seed and grades', async (assignment, handIn) => {
  const args = [`${FOLDER}/${assignment}`, `${FOLDER}/${handIn}`];
  const recorded = JSON.parse(read('grades.json'));
  // A later version warns that its labs differ, and may compress a link in another way.
  const [{ reasons: _reasons, source: _source, labs, ...row }] = recorded.rows;
  const withAnyLink = labs.map((lab: object) => ({ ...lab, link: expect.any(String) }));
  const { stdout } = await runScript('grade', [...args, '--json']);
  expect(JSON.parse(stdout)).toMatchObject({ ...recorded, rows: [{ ...row, labs: withAnyLink }] });
});

test('the CSV keeps its columns', async () => {
  const listColumns = (csv: string) => csv.split(/\r?\n/)[0]?.split(',') ?? [];
  const args = [`${FOLDER}/assignment.json`, `${FOLDER}/hand-in.json`];
  const { stdout } = await runScript('grade', args);
  expect(listColumns(stdout)).toEqual(expect.arrayContaining(listColumns(read('grades.csv'))));
});

test('a hand-in of version 2 still fits its personal labs', async () => {
  const args = ['assignment.json', 'submissions.zip'].map(
    (name) => `tests/compat/recorded/assignment-v2/${name}`,
  );
  const { stdout } = await runScript('grade', [...args, '--json']);
  expect(JSON.parse(stdout).rows).toMatchObject([
    {
      student: 's1001',
      sender: { moodleId: '71' },
      points: 30,
      labs: Array(3).fill({ result: 'passed', answer: 'See the events.' }),
    },
  ]);
});

import { expect, test } from 'vitest';
import { type Cell, CHECKS } from '../../../../../src/diagnosis/failures/types';
import type { CellView } from '../../../../../src/features/activities/failures/cellView';
import type { CellAnswer } from '../../../../../src/features/activities/failures/computeAnswers';
import { listCoveredCells } from '../../../../../src/features/activities/failures/tableSteps';
import { toCellQuestion } from '../../../../../src/features/teaching/assignments/quiz/createQuiz';
import { pickTable } from '../../../../../src/features/teaching/table-picker/pickedTable';
import { SHOP } from '../../../../../src/features/teaching/table-picker/tableClusters';
import { listHandoutEntries } from '../../../../../src/features/teaching/talk/handoutEntries';

const NO: CellView = { state: 'no', sign: '×', description: 'No' };
const LATE: CellView = { state: 'late', sign: '18 s', description: 'Yes, after 18 s' };
const REASON = { en: 'The pod stays Pending.', ko: '파드가 Pending 상태로 남아요.' };
const WRITE: Cell = { column: 'etcd', check: 'write' };
const TABLE = listCoveredCells({ count: 1, cell: null });
const COLUMN = TABLE.slice(0, CHECKS.length);

function answer(cell: Cell, view: CellView): CellAnswer {
  const reason = view === NO ? REASON : null;
  return { ...cell, stoppedCount: 1, instanceCount: 1, views: { en: view, ko: view }, reason };
}

function print(cells: readonly Cell[], view: CellView) {
  const part = { kind: 'moment', target: SHOP.link, minutes: 1 } as const;
  const answers = new Map([[0, cells.map((cell) => answer(cell, view))]]);
  return listHandoutEntries({ version: 1, title: '', parts: [part] }, 'en', answers);
}

test.each([
  ['a cell', [WRITE]],
  ['a column', COLUMN],
  ['the table', TABLE],
])('the sheet for %s is the same for any answers, and the key explains them', (_, cells) => {
  const [failing, late] = [print(cells, NO), print(cells, LATE)];

  expect(failing.byPart).toEqual(late.byPart);
  expect(JSON.stringify(failing.answerKey).split(REASON.en)).toHaveLength(cells.length + 1);
  expect(JSON.stringify(late.answerKey)).toContain(LATE.description);
});

test('a question of homework has its cell’s answer, with the reason or the delay', () => {
  const [failing, late] = [NO, LATE].map((view) => toCellQuestion(answer(WRITE, view)));

  expect(failing?.options[failing.answer]?.en).toBe('No');
  expect(failing?.reason).toEqual(REASON);
  expect(late?.options[late.answer]?.en).toBe('Yes');
  expect(late?.reason?.en).toBe('It takes 18 s.');
});

test.each([
  [0, 1, '(shop, 1 instance)'],
  [0, 2, '(shop, 1 of 2 instances down)'],
  [3, 2, '(shop, 2 of 3 instances down)'],
])('with %i machines and the count %i, a title ends with %s', (machineCount, count, ending) => {
  const { title } = pickTable({ ...SHOP, machineCount }, { count, cell: null, column: 'etcd' });

  expect(title.en).toBe(`What still works if etcd is down? ${ending}`);
});

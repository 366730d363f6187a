/** What a talk's handout prints for a column or the whole of the failure table: a grid and its key. */

import { CHECKS, type Check } from '../../../diagnosis/failures/types';
import type { Lang } from '../../../i18n/text';
import type { CellAnswer } from '../../activities/failures/computeAnswers';
import { askCheck, failureTexts, getColumnName } from '../../activities/failures/texts';
import type { GridEntry } from '../export/handout';

const en = {
  instructions: 'Write ✓ if it still works, and × if not. If it works only after a wait, how long?',
  why: 'If not, where does the work stop?',
};

const ko: typeof en = {
  instructions: '동작하면 ✓, 동작하지 않으면 ×를 적으세요. 기다려야 한다면 얼마나 걸릴까요?',
  why: '안 된다면 어디에서 멈출까요?',
};

export const gridTexts = { en, ko };

/** It takes nothing from the cells but which of them cannot be asked. */
export function buildEmptyGrid(cells: readonly CellAnswer[], lang: Lang): GridEntry {
  const texts = failureTexts[lang];
  const column = cells[0]?.column ?? 'nothing';
  const getHeading = (check: Check) =>
    `${texts.rows[check]}\n${askCheck({ column, check }, texts)}`;
  return {
    caption: gridTexts[lang].instructions,
    rows: listRows(cells, lang, getHeading, false),
    notes: [],
  };
}

/** A column has its reasons beside its answers, and the table below them. */
export function buildKeyGrid(title: string, cells: readonly CellAnswer[], lang: Lang): GridEntry {
  const texts = failureTexts[lang];
  const notes = cells.flatMap(({ column, check, reason }) =>
    reason
      ? { lead: `${getColumnName(column, texts)} · ${texts.rows[check]}`, statement: reason[lang] }
      : [],
  );
  return {
    caption: title,
    rows: listRows(cells, lang, (check) => texts.rows[check], true),
    notes: isOneColumn(cells) ? [] : notes,
  };
}

function isOneColumn(cells: readonly CellAnswer[]): boolean {
  return cells.every(({ column }) => column === cells[0]?.column);
}

function listRows(
  cells: readonly CellAnswer[],
  lang: Lang,
  getHeading: (check: CellAnswer['check']) => string,
  showsAnswers: boolean,
): string[][] {
  const hasReasons = isOneColumn(cells);
  const columns = [...new Set(cells.map(({ column }) => column))];
  const names = columns.map((column) => getColumnName(column, failureTexts[lang]));
  const rows = CHECKS.map((check) => {
    const row = cells.filter((cell) => cell.check === check);
    const views = row.map((cell) => cell.views[lang]);
    if (views.every(({ state }) => state === 'void'))
      return [getHeading(check), views[0]?.description ?? ''];
    const answers = views.map(({ state, sign, description }) =>
      state === 'void' ? sign : showsAnswers ? description : '',
    );
    const reason = (showsAnswers && row[0]?.reason?.[lang]) || '';
    return [getHeading(check), ...answers, ...(hasReasons ? [reason] : [])];
  });
  return [['', ...names, ...(hasReasons ? [gridTexts[lang].why] : [])], ...rows];
}

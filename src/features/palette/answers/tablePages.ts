/** The comparison tables for search, with each row as a plain sentence. */

import type { Lang } from '../../../i18n/text';
import { COMPARISONS } from '../../review/comparisons';
import { getLabel } from '../../review/questions/questionBank';
import type { SearchPage } from './passages';

export const TABLE_PAGES = COMPARISONS.map(
  ({ title, chapters, columns, rows, subject }): SearchPage => {
    const sentences = rows.map(({ lead, cells }) => {
      const clauses = cells.flatMap(
        (cell, i) => (cell && columns[i]?.describe(getLabel(cell, cell.answer))) ?? [],
      );
      return {
        en: `${lead.en} ${new Intl.ListFormat('en').format(clauses.map(({ en }) => en))}.`,
        ko: `${lead.ko} ${clauses.map(({ ko }) => ko).join('. ')}.`,
        subject,
      };
    });
    // With a single column, the comparison is between the rows, so they stay together.
    const join = (lang: Lang) => sentences.map((sentence) => sentence[lang]).join(' ');
    const passages = columns.length > 1 ? sentences : [{ en: join('en'), ko: join('ko'), subject }];
    return { kind: 'table', title, link: `#/review/${chapters[0]}`, passages };
  },
);

/** Writes points in the forms that grade books import. See docs/assignments.md. */

import { getStudentKey } from '../../protocols/assignment/formats';
import { toCsv } from '../../sim/text/csv';
import { countPoints, type GradeRow, POINTS_PER_LAB } from './grades';
import type { GradeTable } from './gradeTable';
import { groupBy } from './matches';
import { getSenderId } from './senders';

export const GRADE_BOOKS = ['moodle', 'canvas', 'classroom'] as const;
export type GradeBook = (typeof GRADE_BOOKS)[number];

/** Returns one row for each sender, and the senders whose points the instructor has to decide. */
export function chooseRows(rows: readonly GradeRow[]) {
  const getKey = ({ sender, student }: GradeRow) => getStudentKey(getSenderId(sender) || student);
  const counted: GradeRow[] = [];
  const undecided: string[] = [];
  const known = rows.filter(({ sender, status }) => sender !== undefined || status === 'graded');
  for (const own of groupBy(known, getKey)) {
    const graded = own.filter(({ status, isDisputed }) => status === 'graded' && !isDisputed);
    const results = new Set(graded.map(({ labs }) => labs.map((lab) => countPoints([lab])).join()));
    // Two students can have the same name on a form.
    const seeds = new Set(graded.map(({ seed }) => seed));
    if (results.size === 1 && seeds.size === 1) counted.push(...graded.slice(-1));
    else undecided.push(...own.slice(0, 1).map(getName));
  }
  return { counted, undecided };
}

function getName({ sender, student }: GradeRow): string {
  return sender?.name ?? (getSenderId(sender) || student);
}

export function formatGradeBook(book: GradeBook, { assignment, labs, rows }: GradeTable): string {
  const titles = labs.map(({ id }) => `${assignment.title}: ${id}`);
  const entries = chooseRows(rows)
    .counted.map((row) => ({
      // Without a sender, what the student typed is all there is.
      ...{
        email: '',
        canvasId: '',
        moodleId: '',
        login: '',
        number: row.sender ? '' : row.student,
      },
      ...row.sender,
      name: getName(row),
      typed: row.student,
      points: row.labs.map((lab) => String(countPoints([lab]))),
      percent: ((100 * countPoints(row.labs)) / (POINTS_PER_LAB * labs.length)).toFixed(2),
    }))
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  switch (book) {
    // See lib/gradebook_importer.rb in Canvas.
    case 'canvas':
      return toCsv([
        ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', ...titles],
        ['Points Possible', '', '', '', '', ...labs.map(() => String(POINTS_PER_LAB))],
        ...entries.map((it) => [
          it.name,
          it.canvasId,
          it.number,
          it.login || it.email,
          '',
          ...it.points,
        ]),
      ]);
    // See mod/assign/feedback/offline/importgradeslib.php in Moodle. It ignores further columns.
    case 'moodle':
      return toCsv([
        [
          ...['Identifier', 'Full name', 'Email address', 'ID number', 'Name in Orrery'],
          ...['Grade', 'Last modified (grade)', 'Feedback comments', ...titles],
        ],
        ...entries.map((it) => [
          ...[it.moodleId && `Participant ${it.moodleId}`, it.name, it.email, it.number, it.typed],
          ...[it.percent, '-'],
          labs.map(({ id }, i) => `${id} ${it.points[i]}/${POINTS_PER_LAB}`).join(', '),
          ...it.points,
        ]),
      ]);
    case 'classroom':
      return toCsv([
        ['Name', 'Email address', 'Name in Orrery', 'Grade', ...titles],
        ...entries.map((it) => [it.name, it.email, it.typed, it.percent, ...it.points]),
      ]);
  }
}

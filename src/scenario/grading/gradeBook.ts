/** Writes points in the forms that grade books import. See docs/assignments.md. */

import { getStudentKey } from '../../protocols/assignment/formats';
import { toCsv } from '../../sim/text/csv';
import { readDocument } from '../read';
import {
  type AssignedLab,
  type GradeRow,
  getStudentDocument,
  listPoints,
  POINTS_PER_LAB,
  sumPoints,
} from './grades';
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
  const known = rows.filter((row) => row.sender !== undefined || sumPoints(row) !== null);
  for (const own of groupBy(known, getKey)) {
    const decided = own.filter(({ enteredPoints }) => enteredPoints !== undefined);
    const graded =
      decided.length > 0
        ? decided
        : own.filter(({ status, isDisputed }) => status === 'graded' && !isDisputed);
    const results = new Set(graded.map((row) => listPoints(row).join()));
    // Two students can have the same name on a form.
    const seeds = new Set(graded.flatMap(({ seed }) => seed ?? []));
    if (results.size === 1 && seeds.size <= 1) counted.push(...graded.slice(-1));
    else undecided.push(...own.slice(0, 1).map(getName));
  }
  return { counted, undecided };
}

export function getName({ sender, student }: GradeRow): string {
  return sender?.name ?? (getSenderId(sender) || student);
}

function formatFeedback(row: GradeRow, labs: readonly AssignedLab[]): string {
  const points = listPoints(row);
  const parts = labs.map((lab, i) => {
    const score = `${lab.title.en}: ${points[i]}/${POINTS_PER_LAB}`;
    const grade = row.labs[i];
    if (grade === undefined || typeof row.enteredPoints?.[i] === 'number')
      return `${score}, set by the instructor.`;
    if (grade.result === 'not started') return `${score}, not started.`;
    if (grade.result === 'error') return `${score}, could not be replayed.`;
    // The instructor's copy of a goal may name the objects of another variant.
    const missed = grade.goals.filter(({ met }) => !met);
    const own =
      missed.length === 0 || row.seed === null
        ? null
        : readDocument(getStudentDocument(lab, row.seed));
    const goals = own !== null && 'scenario' in own ? own.scenario.lab?.goals : undefined;
    const texts = missed.map(({ id }) => goals?.find((goal) => goal.id === id)?.text.en ?? id);
    return texts.length === 0 ? `${score}.` : `${score}. Missed: ${texts.join(' ')}`;
  });
  // Moodle shows feedback as HTML.
  return parts.join(' ').replaceAll('&', '&amp;').replaceAll('<', '&lt;');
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
      points: listPoints(row).map(String),
      row,
      percent: ((100 * (sumPoints(row) ?? 0)) / (POINTS_PER_LAB * labs.length)).toFixed(2),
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
          formatFeedback(it.row, labs),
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

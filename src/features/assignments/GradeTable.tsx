/** Grades the submissions, and shows the table. */

import { saveFile } from '../../components/saveFile';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import {
  chooseRows,
  formatGradeBook,
  GRADE_BOOKS,
  type GradeBook,
  getName,
} from '../../scenario/grading/gradeBook';
import { listReasons, POINTS_PER_LAB } from '../../scenario/grading/grades';
import { formatGradesCsv, formatGradesJson } from '../../scenario/grading/gradeTable';
import type { Submission } from '../../scenario/grading/submissions';
import { useAssignmentTexts } from './assignmentTexts';
import { ClassSummary } from './ClassSummary';
import { GradeTableRow } from './GradeTableRow';
import { toFileName } from './LinkAndFile';
import type { OpenedAssignment } from './openAssignment';
import { useEnteredPoints } from './useEnteredPoints';
import { useGrades } from './useGrades';

const BOOK_NAMES = { moodle: 'Moodle', canvas: 'Canvas', classroom: 'Classroom' };

interface Props {
  readonly opened: OpenedAssignment;
  readonly submissions: readonly Submission[];
}

export function GradeTable({ opened, submissions }: Props) {
  const { address } = useOrrery();
  const texts = useAssignmentTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const { done, total, rows: replayed } = useGrades(opened, submissions);
  const entries = useEnteredPoints(opened, replayed);
  if (entries === undefined)
    return (
      <label className="assignment-progress">
        {texts.progress(done, total)}
        <progress value={done} max={total || 1} />
      </label>
    );
  const rows = entries.map(({ row }) => row);
  const invalidNames = entries
    .filter(({ fields }) => fields.some(({ isInvalid }) => isInvalid))
    .map(({ row }) => getName(row));
  const isBlocked = invalidNames.length > 0;
  const download = async (extension: 'csv' | 'json' | GradeBook) => {
    const home = await address.toUrl({ route: { kind: 'gallery' }, view: {} });
    const table = { ...opened, rows, site: home.replace(/#.*/, '') };
    const name = `${toFileName(opened.assignment.title)}.grades.${extension}`;
    if (extension === 'csv') saveFile(name, formatGradesCsv(table), 'text/csv');
    else if (extension === 'json') saveFile(name, formatGradesJson(table), 'application/json');
    else saveFile(`${name}.csv`, formatGradeBook(extension, table), 'text/csv');
  };
  const { counted, undecided } = chooseRows(rows);
  const gradedCount = rows.filter(({ status }) => status === 'graded').length;
  const flaggedCount = rows.filter((row) => listReasons(row, lang).length > 0).length;
  return (
    <>
      <div className="assignment-buttons assignment-summary">
        <b role="status">{texts.summary(gradedCount, rows.length, flaggedCount)}</b>
        <button
          type="button"
          className="btn primary"
          disabled={isBlocked}
          onClick={() => void download('csv')}
        >
          {texts.downloadCsv}
        </button>
        <button
          type="button"
          className="btn"
          disabled={isBlocked}
          onClick={() => void download('json')}
        >
          {texts.downloadJson}
        </button>
      </div>
      <div className="assignment-steps is-result">
        <ClassSummary labs={opened.labs} rows={rows} />
        <section>
          <h2>{texts.gradeBook}</h2>
          <p>{texts.gradeBookAbout(POINTS_PER_LAB)}</p>
          {GRADE_BOOKS.map((book) => (
            <div key={book} className="assignment-book">
              <button
                type="button"
                className="btn"
                disabled={isBlocked}
                onClick={() => void download(book)}
              >
                {BOOK_NAMES[book]}
              </button>
              <small>{texts.importSteps[book]}</small>
            </div>
          ))}
          {undecided.length > 0 && (
            <p className="is-flagged">{texts.undecided(undecided.join(', '))}</p>
          )}
          {isBlocked && <p role="alert">{texts.correctPoints(invalidNames.join(', '))}</p>}
        </section>
      </div>
      <p>{texts.pointsAbout}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the table scrolls sideways */}
      <section className="assignment-table" aria-label={texts.grades} tabIndex={0}>
        <table>
          <thead>
            <tr>
              <th scope="col">{texts.student}</th>
              <th scope="col">{texts.labsPassed}</th>
              {opened.labs.map(({ id, title }) => (
                <th key={id} scope="col">
                  {title[lang]}
                </th>
              ))}
              <th scope="col">{texts.total}</th>
            </tr>
          </thead>
          <tbody>
            {entries.map(({ row, fields }, i) => (
              <GradeTableRow
                // biome-ignore lint/suspicious/noArrayIndexKey: a file can be added twice
                key={i}
                {...{ opened, row, fields }}
                isCounted={counted.includes(row)}
              />
            ))}
          </tbody>
        </table>
      </section>
      <p>{texts.limits}</p>
    </>
  );
}

/** Grades the submissions, and shows the table. */

import { saveFile } from '../../components/saveFile';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import {
  chooseRows,
  formatGradeBook,
  GRADE_BOOKS,
  type GradeBook,
} from '../../scenario/grading/gradeBook';
import {
  countGoalsMet,
  countLabsPassed,
  countPoints,
  type GradeRow,
  type LabGrade,
  listReasons,
  POINTS_PER_LAB,
} from '../../scenario/grading/grades';
import { formatGradesCsv, formatGradesJson } from '../../scenario/grading/gradeTable';
import type { Submission } from '../../scenario/grading/submissions';
import { StatusMark } from '../labs/StatusMark';
import { useAssignmentTexts } from './assignmentTexts';
import { ClassSummary } from './ClassSummary';
import { toFileName } from './LinkAndFile';
import type { OpenedAssignment } from './openAssignment';
import { useGrades } from './useGrades';

export const RESULT_MARKS = {
  passed: 'done',
  'not passed': 'failed',
  'not started': 'empty',
  error: 'failed',
} as const;

const BOOK_NAMES = { moodle: 'Moodle', canvas: 'Canvas', classroom: 'Classroom' };

interface Props {
  readonly opened: OpenedAssignment;
  readonly submissions: readonly Submission[];
}

export function GradeTable({ opened, submissions }: Props) {
  const { address } = useOrrery();
  const texts = useAssignmentTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const { done, total, rows } = useGrades(opened, submissions);
  if (rows === null)
    return (
      <label className="assignment-progress">
        {texts.progress(done, total)}
        <progress value={done} max={total || 1} />
      </label>
    );
  const download = async (extension: 'csv' | 'json' | GradeBook) => {
    const home = await address.toUrl({ route: { kind: 'gallery' }, view: {} });
    const table = { ...opened, rows, site: home.replace(/#.*/, '') };
    const name = `${toFileName(opened.assignment.title)}.grades.${extension}`;
    if (extension === 'csv') saveFile(name, formatGradesCsv(table), 'text/csv');
    else if (extension === 'json') saveFile(name, formatGradesJson(table), 'application/json');
    else saveFile(`${name}.csv`, formatGradeBook(extension, table), 'text/csv');
  };
  const { undecided } = chooseRows(rows);
  const gradedCount = rows.filter(({ status }) => status === 'graded').length;
  const flaggedCount = rows.filter((row) => listReasons(row, lang).length > 0).length;
  return (
    <>
      <div className="assignment-buttons assignment-summary">
        <b role="status">{texts.summary(gradedCount, rows.length, flaggedCount)}</b>
        <button type="button" className="btn primary" onClick={() => void download('csv')}>
          {texts.downloadCsv}
        </button>
        <button type="button" className="btn" onClick={() => void download('json')}>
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
              <button type="button" className="btn" onClick={() => void download(book)}>
                {BOOK_NAMES[book]}
              </button>
              <small>{texts.importSteps[book]}</small>
            </div>
          ))}
          {undecided.length > 0 && (
            <p className="is-flagged">{texts.undecided(undecided.join(', '))}</p>
          )}
        </section>
      </div>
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
            </tr>
          </thead>
          <tbody>
            {rows.map((row, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a file can be added twice
              <Row key={i} row={row} labCount={opened.labs.length} />
            ))}
          </tbody>
        </table>
      </section>
      <p>{texts.limits}</p>
    </>
  );
}

function Row({ row, labCount }: { readonly row: GradeRow; readonly labCount: number }) {
  const texts = useAssignmentTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const reasons = row.reasons.map((reason) => reason[lang]).join('; ');
  return (
    <tr data-status={row.status}>
      <th scope="row">
        <bdi>{row.student}</bdi>
        {row.sender?.name && <small>{texts.sentBy(row.sender.name)}</small>}
        <small>{row.source}</small>
        <small>{row.context}</small>
      </th>
      {row.status === 'graded' ? (
        <td>
          <b>
            {countLabsPassed(row.labs)}/{labCount}
          </b>
          <small>{texts.points(countPoints(row.labs))}</small>
          {reasons !== '' && (
            <details>
              <summary className="is-flagged">{texts.hasMatch}</summary>
              <small>{reasons}</small>
            </details>
          )}
        </td>
      ) : (
        <td colSpan={labCount + 1}>
          <b className="is-flagged">{texts.statuses[row.status]}</b>: {reasons}
        </td>
      )}
      {row.labs.map((grade) => (
        <LabCell key={grade.lab} grade={grade} />
      ))}
    </tr>
  );
}

function LabCell({ grade }: { readonly grade: LabGrade }) {
  const texts = useAssignmentTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const { result, goals, commands, fragment, notes, answer } = grade;
  return (
    <td data-result={result}>
      <div>
        <StatusMark kind={RESULT_MARKS[result]} />
        {result === 'not passed'
          ? texts.notPassed(countGoalsMet([grade]), goals.length)
          : texts.results[result]}
        {fragment !== null && (
          <a className="link" href={fragment} target="_blank" rel="noopener">
            {texts.watch}
          </a>
        )}
      </div>
      {answer && <blockquote dir="auto">{answer}</blockquote>}
      {commands.length > 0 && (
        <details>
          <summary>{texts.commandCount(commands.length)}</summary>
          <pre className="mono">{commands.map((command) => command[lang]).join('\n')}</pre>
        </details>
      )}
      <small className="is-flagged">{notes.map((note) => note[lang]).join('; ')}</small>
    </td>
  );
}

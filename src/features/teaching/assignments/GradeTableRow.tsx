/** One hand-in: who sent it, its results, and fields for the instructor's points. */

import { Checkbox } from '../../../components/Checkbox';
import { useOrreryState } from '../../../hooks/useOrrery';
import { ORRERY_VERSION } from '../../../protocols/orreryReleases';
import {
  getName,
  getTotal,
  lacksOnlyTicket,
  listKnownPoints,
} from '../../../scenario/grading/chooseRows';
import {
  countGoalsMet,
  countLabsPassed,
  countPoints,
  type GradeRow,
  type LabGrade,
  POINTS_PER_LAB,
} from '../../../scenario/grading/grades';
import { REASONS } from '../../../scenario/grading/reasons';
import { StatusMark } from '../../activities/labs/StatusMark';
import { useAssignmentTexts } from './assignmentTexts';
import { describeGrade } from './describeGrade';
import type { OpenedAssignment } from './openAssignment';
import type { PointsField } from './useEnteredPoints';

export const RESULT_MARKS = {
  passed: 'done',
  'not passed': 'failed',
  'not started': 'empty',
  error: 'failed',
} as const;

interface Props {
  readonly opened: OpenedAssignment;
  readonly row: GradeRow;
  readonly fields: readonly PointsField[];
  /** Whether this row goes into the grade book's file. */
  readonly isCounted: boolean;
}

export function GradeTableRow({ opened: { assignment, labs }, row, fields, isCounted }: Props) {
  const texts = useAssignmentTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const reasons = row.reasons.map((reason) => reason[lang]).join('; ');
  const isNameInDoubt = row.isDisputed || row.hasOtherName;
  const name = isNameInDoubt ? getName(row) : (row.sender?.name ?? row.student);
  const [points, total] = [listKnownPoints(row), getTotal(row)];
  const origin = (
    <>
      <small>{row.source}</small>
      <small>{row.context}</small>
      {row.release && row.release !== ORRERY_VERSION && <small>Orrery {row.release}</small>}
    </>
  );
  const titles = labs.map(({ title }) => title[lang]);
  const inputs = fields.map(({ text, isInvalid, onChange }, i) => (
    <label key={labs[i]?.id} className="assignment-points">
      <input
        inputMode="decimal"
        autoComplete="off"
        aria-label={texts.pointsFor(getName(row), titles[i] ?? '')}
        aria-invalid={isInvalid}
        placeholder={String(points[i] ?? '')}
        value={text}
        onChange={({ target }) => onChange(target.value)}
      />
      <small className={isInvalid ? 'is-flagged' : undefined}>
        {isInvalid ? texts.pointsRange(POINTS_PER_LAB) : `/ ${POINTS_PER_LAB}`}
        {row.status !== 'graded' && ` · ${titles[i]}`}
      </small>
    </label>
  ));
  return (
    <tr data-status={row.status}>
      <th scope="row">
        <bdi>{name}</bdi>
        {row.student !== '' && row.student !== name && (
          <small className={isNameInDoubt ? 'is-flagged' : undefined}>
            {texts.sentAs(row.student)}
          </small>
        )}
        {row.sender?.name ? (
          <details>
            <summary>{texts.source}</summary>
            {origin}
          </details>
        ) : (
          origin
        )}
      </th>
      {row.status === 'graded' ? (
        <td data-label={texts.labsPassed}>
          <b>
            {countLabsPassed(row.labs)}/{labs.length}
          </b>
          {reasons !== '' && (
            <Match
              summary={row.hasOtherName ? texts.hasOtherName : texts.hasMatch}
              reasons={reasons}
            />
          )}
        </td>
      ) : (
        <td colSpan={labs.length + 1}>
          {row.status === 'duplicate' ? (
            <Match summary={texts.statuses.duplicate} reasons={reasons} />
          ) : (
            <>
              <b className="is-flagged">{texts.statuses[row.status]}</b>: {reasons}
              {row.status === 'oversized' && ` (${row.source.split('/').at(-1)})`}
            </>
          )}
          {inputs}
        </td>
      )}
      {row.labs.map((grade, i) => (
        <td key={grade.lab} data-result={grade.result} data-label={titles[i]}>
          <LabResult grade={grade} hasQuestion={Boolean(assignment.question)} />
          <SetAside grade={grade} setAccepted={fields[i]?.setAccepted ?? null} />
          {inputs[i]}
        </td>
      ))}
      <td>
        {total !== null && <b>{texts.points(total)}</b>}
        {!isCounted && <small>{texts.notCounted}</small>}
      </td>
    </tr>
  );
}

function Match({ summary, reasons }: { readonly summary: string; readonly reasons: string }) {
  return (
    <details>
      <summary className="is-flagged">{summary}</summary>
      <small>{reasons}</small>
    </details>
  );
}

/** Why a lab is set aside, and the result that its student saw, for the instructor to accept. */
function SetAside({
  grade: { setAside, seen, isAccepted },
  setAccepted,
}: Pick<PointsField, 'setAccepted'> & { readonly grade: LabGrade }) {
  const texts = useAssignmentTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  return (
    <>
      {seen && setAccepted && (
        <Checkbox className="assignment-seen" checked={isAccepted === true} onChange={setAccepted}>
          {texts.acceptSeen(
            countGoalsMet([seen]),
            seen.goals.length,
            texts.points(countPoints(seen)),
          )}
        </Checkbox>
      )}
      {setAside && <small className="is-flagged">{texts.setAside(setAside.reason[lang])}</small>}
    </>
  );
}

function LabResult({
  grade,
  hasQuestion,
}: {
  readonly grade: LabGrade;
  readonly hasQuestion: boolean;
}) {
  const texts = useAssignmentTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const { result, commands, fragment, answer } = grade;
  const notes = [...grade.notes, ...(lacksOnlyTicket(grade) ? [REASONS.onlyTicket] : [])];
  return (
    <>
      <div>
        <StatusMark kind={grade.setAside ? 'untested' : RESULT_MARKS[result]} />
        {describeGrade(grade, lang)}
        {fragment !== null && (
          <a className="link" href={fragment} target="_blank" rel="noopener">
            {texts.watch}
          </a>
        )}
      </div>
      {answer && <blockquote dir="auto">{answer}</blockquote>}
      {hasQuestion && !answer && <small className="is-flagged">{texts.noAnswer}</small>}
      {commands.length > 0 && (
        <details>
          <summary>{texts.commandCount(commands.length)}</summary>
          <pre className="mono">{commands.map((command) => command[lang]).join('\n')}</pre>
        </details>
      )}
      <small className="is-flagged">{notes.map((note) => note[lang]).join('; ')}</small>
    </>
  );
}

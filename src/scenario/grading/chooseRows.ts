/** Decides whose points are certain enough for a grade book. */

import type { LocalizedText } from '../../i18n/text';
import { getStudentKey } from '../../protocols/assignment/formats';
import { type GradeRow, type LabGrade, listPoints, listReasons, sumPoints } from './grades';
import { groupBy } from './matches';
import { REASONS } from './reasons';
import { getSenderId } from './senders';

export interface LeftOut {
  readonly row: GradeRow;
  readonly reason: LocalizedText;
}

export interface ChosenRows {
  /** One row for each sender. */
  readonly counted: readonly GradeRow[];
  /** The senders whose points the instructor has to decide. */
  readonly undecided: readonly LeftOut[];
}

const WITHOUT_WORK: readonly LocalizedText[] = [
  REASONS.emptyRow,
  REASONS.emptyFile,
  REASONS.otherLink,
  REASONS.largeAttachment,
];

export function chooseRows(rows: readonly GradeRow[]): ChosenRows {
  const getKey = ({ sender, student }: GradeRow) => getStudentKey(getSenderId(sender) || student);
  const counted: GradeRow[] = [];
  const undecided: LeftOut[] = [];
  const known = rows.filter(
    (row) => row.sender || row.enteredPoints || (row.student !== '' && row.status !== 'duplicate'),
  );
  // A file that came by another way, such as email, belongs to the sender who uses its name.
  const senders = new Map(
    known
      .filter(({ sender, status, isDisputed }) => sender && status === 'graded' && !isDisputed)
      .map((row) => [getStudentKey(row.student), row]),
  );
  const getOwner = (row: GradeRow) => (row.sender ? row : (senders.get(getKey(row)) ?? row));
  for (const own of groupBy(known, (row) => getKey(getOwner(row)))) {
    const decided = own.filter(({ enteredPoints }) => enteredPoints !== undefined);
    const candidates = decided.length > 0 ? decided : own.filter(mayHoldWork);
    const doubtful = candidates.find(
      (row) => getTotal(row) === null || (row.isDisputed && decided.length === 0),
    );
    const row = doubtful ?? candidates.at(-1) ?? own[0];
    if (row === undefined) continue;
    const results = new Set(candidates.map((it) => listPoints(it).join()));
    // Two students can have the same name on a form.
    const seeds = new Set(candidates.flatMap(({ seed }) => seed ?? []));
    const { sender } = getOwner(row);
    const named = sender === row.sender ? row : { ...row, sender };
    if (doubtful !== undefined || candidates.length === 0) {
      const reason = {
        en: listReasons(row, 'en').join('; '),
        ko: listReasons(row, 'ko').join('; '),
      };
      undecided.push({ row: named, reason });
    } else if (results.size > 1 || seeds.size > 1)
      undecided.push({ row: named, reason: REASONS.sameStudent(candidates.length) });
    else counted.push(named);
  }
  return { counted, undecided };
}

/** False for what cannot change a grade, such as a screenshot or a second copy. */
export function mayHoldWork({ status, reasons }: GradeRow): boolean {
  if (status === 'duplicate' || status === 'foreign') return false;
  return !reasons.some((reason) => WITHOUT_WORK.includes(reason));
}

export function getName({ sender, student }: GradeRow): string {
  return sender?.name ?? (getSenderId(sender) || student);
}

/** A lab that could not be replayed has null, not 0, until the instructor enters its points. */
export function listKnownPoints(row: GradeRow): (number | null)[] {
  return listPoints(row).map((points, i) =>
    (row.labs[i]?.result ?? 'error') === 'error' ? (row.enteredPoints?.[i] ?? null) : points,
  );
}

export function getTotal(row: GradeRow): number | null {
  return listKnownPoints(row).includes(null) ? null : sumPoints(row);
}

export function lacksOnlyTicket({ result, goals }: LabGrade): boolean {
  const missed = goals.filter(({ met }) => !met);
  return result === 'not passed' && missed.length === 1 && missed[0]?.isTicket === true;
}

/** Points out grades that follow the rules, but that the instructor may want to change. */
export function listNotes({ labs }: GradeRow, lang: keyof LocalizedText): string[] {
  return labs.filter(lacksOnlyTicket).map(({ lab }) => `${lab}: ${REASONS.onlyTicket[lang]}`);
}

export function listReasonsAndNotes(row: GradeRow, lang: keyof LocalizedText): string[] {
  return [...listReasons(row, lang), ...listNotes(row, lang)];
}

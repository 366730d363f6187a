/**
 * Parses the grading worksheet of a Moodle assignment, and finds students in it. The column order
 * follows Moodle's mod/assign/gradingtable.php.
 */

import { cleanName } from '../../protocols/assignment/formats';
import { type Sender, toPlainId } from './senders';

type Cells = readonly string[];

export interface Worksheet {
  readonly source: string;
  readonly header: Cells;
  readonly participants: readonly Participant[];
  /** Null if the assignment is graded with a scale, or not at all. */
  readonly maxGrade: number | null;
  readonly hasDecimalComma: boolean;
  readonly gradeColumn: number;
  /** -1 if feedback comments are off. */
  readonly feedbackColumn: number;
}

export interface Participant {
  readonly id: string;
  /**
   * The names that the participant's folder in Moodle's download may have: the full name, or the
   * identifier's word, such as "Participant", if marking is anonymous.
   */
  readonly names: Cells;
  /** The cells before the grade, such as the name, ID number, email address and group. */
  readonly details: Cells;
  /**
   * The cells that may hold the group's name: several if the group column was not found by title.
   */
  readonly groups: Cells;
  readonly isLocked: boolean;
  readonly cells: Cells;
}

/** A row with at most this many non-empty cells is blank or a remark, and is skipped. */
const MAX_REMARK_CELLS = 2;
/** A word and a number, such as `Participant 12`. */
const IDENTIFIER = /^(\p{L}\D+?) ?(\d+)$/u;
const NUMBER = /^\d+(?:[.,]\d+)?$/;
/** Matches a "Last modified" cell: a dash, or a time of day and a year in either order. */
const LAST_MODIFIED = /^-$|\d[:.]\d\d\b.*\d{4}|\d{4}.*\d[:.]\d\d/;

/**
 * Parses a table as a grading worksheet, or returns null if it is not one. Column titles are in the
 * site's language, so a column with an unknown title is found by its position or content.
 */
export function readWorksheet(table: readonly Cells[], source: string): Worksheet | null {
  const filled = table.filter(
    (cells) => cells.filter((cell) => cell.trim()).length > MAX_REMARK_CELLS,
  );
  const [header = [], ...rows] = filled;
  const findColumn = (title: RegExp) => header.findIndex((cell) => title.test(cleanName(cell)));
  const titledIdColumn = findColumn(/^(?:identifier|식별자)$/i);
  const idColumn = Math.max(0, titledIdColumn);
  const participantRows = rows.filter((cells) => IDENTIFIER.test(cleanName(cells[idColumn] ?? '')));
  if (participantRows.length === 0) return null;
  const hasIdTitle = titledIdColumn >= 0;
  const titledMaxColumn = hasIdTitle ? findColumn(/^(?:maximum grade|scale)$/i) : -1;
  const maxColumn =
    titledMaxColumn < 0 ? findMaxColumn(participantRows, hasIdTitle) : titledMaxColumn;
  const gradeColumn = titledMaxColumn < 0 ? maxColumn - 1 : findColumn(/^grade$/i);
  if (gradeColumn < 0) return null;
  const max = cleanName(participantRows[0]?.[maxColumn] ?? '');
  const titledNameColumn = findColumn(/^full name$/i);
  const nameColumn = titledNameColumn < 0 ? idColumn + 1 : titledNameColumn;
  const groupColumn = findColumn(/^(?:group|그룹|모둠)$/i);
  const lockColumn = findColumn(/^grade can be changed$/i);
  const participants = participantRows.map((cells): Participant => {
    const texts = cells.map(cleanName);
    const [, prefix = '', id = ''] = IDENTIFIER.exec(texts[idColumn] ?? '') ?? [];
    return {
      id,
      names: [texts[nameColumn] ?? '', prefix],
      details: texts.slice(0, gradeColumn).map(toPlainId),
      groups: texts.filter((_, column) =>
        groupColumn < 0 ? column < gradeColumn && column !== nameColumn : column === groupColumn,
      ),
      isLocked: texts[lockColumn] === 'No',
      cells,
    };
  });
  return {
    source,
    header: header.map((title) => title.trim()),
    participants,
    maxGrade: Number(max.replace(',', '.')) || null,
    hasDecimalComma: max.includes(','),
    gradeColumn,
    feedbackColumn: findColumn(/feedback|피드백/i),
  };
}

/**
 * Returns the index of the "Maximum grade" column, or -1, without using titles. That column has the
 * same number in every row, follows the grade, precedes a word, and has a date further right.
 * Unless `mayBeWhole`, the number must have decimals, as Moodle writes it.
 */
function findMaxColumn(rows: readonly Cells[], mayBeWhole: boolean): number {
  const [firstRow = []] = rows;
  return firstRow.findIndex((max, column) => {
    const hasDecimals = /\D/.test(max);
    if (!NUMBER.test(max) || !(mayBeWhole || hasDecimals)) return false;
    return rows.every((cells) => {
      const [grade = '', cell, nextCell = '', ...laterCells] = cells.slice(column - 1);
      const followsGrade = grade === '' || NUMBER.test(grade);
      const precedesWord = /^\p{L}/u.test(nextCell);
      const precedesDate = laterCells.some((later) => LAST_MODIFIED.test(later));
      return cell === max && followsGrade && precedesWord && precedesDate;
    });
  });
}

/** Keeps only letters and digits, because a name loses its punctuation in a folder's name. */
function toLetters(text: string): string {
  return text.toLowerCase().replace(/[^\p{L}\p{M}\p{N}]/gu, '');
}

/**
 * Returns a group's members, or [] if the name matches several groups. For example, `Team 112`
 * matches both `Team 1/12` and `Team 11/2`.
 */
function findMembers(participants: readonly Participant[], group: string): Participant[] {
  const similar = participants
    .flatMap((member) => member.groups.map((text, column) => ({ member, text, column })))
    .filter(({ text }) => toLetters(text) === toLetters(group));
  const exact = similar.filter(({ text }) => text.replaceAll('_', ' ') === group);
  const found = exact.length > 0 ? exact : similar;
  const isOneGroup = new Set(found.map(({ text, column }) => `${column} ${text}`)).size === 1;
  return isOneGroup ? found.map(({ member }) => member) : [];
}

/** Finds the owner of a folder of Moodle's download, which is named after a participant or a group. */
function findByFolder(
  participants: readonly Participant[],
  moodleId: string,
  folderName: string,
): Participant[] {
  // A group's folder has the group's id, which may equal some participant's id, so the name must
  // match as well.
  const letters = toLetters(folderName);
  const isNamed = ({ names }: Participant) => names.map(toLetters).includes(letters);
  const numbered = participants.filter(({ id }) => id === moodleId);
  if (letters === '' || numbered.some(isNamed)) return numbered;
  const members = findMembers(participants, folderName);
  if (members.length > 0) return members;
  // Some sites add the user name or the ID number to the folder's name.
  return numbered.filter(
    ({ names: [fullName = ''] }) => fullName !== '' && letters.includes(toLetters(fullName)),
  );
}

/** Returns the participant who matches a submission, the members of a matching group, or []. */
export function findParticipants(
  { participants }: Worksheet,
  sender: Sender | undefined,
  student: string,
): Participant[] {
  if (sender?.moodleId !== undefined)
    return findByFolder(participants, sender.moodleId, sender.name ?? '');
  const findByDetail = (text: string, toKey: (text: string) => string) =>
    participants.filter(({ details }) =>
      details.some((detail) => toKey(text) !== '' && toKey(detail) === toKey(text)),
    );
  const toKey = (text: string) => text.toLowerCase().replaceAll(' ', '');
  const toAccount = (text: string) => toKey(text).replace(/@.*/, '');
  const ids = [sender?.email, sender?.login, sender?.number].flatMap((id) => id ?? []);
  // The name is used only if the sender has no email, login or number, because a participant with
  // the same name but other identifiers is someone else.
  for (const searchText of ids.length > 0 ? ids : [sender?.name ?? student]) {
    const found = findByDetail(searchText, searchText.includes('@') ? toKey : toAccount);
    if (found.length === 1) return found;
  }
  return [];
}

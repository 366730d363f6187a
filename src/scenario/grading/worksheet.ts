/**
 * Reads the grading worksheet of a Moodle assignment, and finds students in it. The order of its
 * columns is that of mod/assign/gradingtable.php.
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
  /** As in the names of downloaded folders: only "Participant" if marking is anonymous. */
  readonly names: Cells;
  /** The cells before the grade, such as the name, ID number, email address and group. */
  readonly details: Cells;
  /** The cells that may name the group. There are several if no column's title is known. */
  readonly groups: Cells;
  readonly isLocked: boolean;
  readonly cells: Cells;
}

/** A row with at most this many filled cells is blank, or a remark. */
const MAX_REMARK_CELLS = 2;
/** A word and a number, such as `Participant 12`. */
const IDENTIFIER = /^(\p{L}\D+?) ?(\d+)$/u;
const NUMBER = /^\d+(?:[.,]\d+)?$/;
/** A dash, or a time of day and a year in either order. */
const LAST_MODIFIED = /^-$|\d[:.]\d\d\b.*\d{4}|\d{4}.*\d[:.]\d\d/;

/**
 * Returns null for any other table. Titles are in the site's language, so a column whose title is
 * not known is found by its position or its content.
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
 * In any language, the maximum is the same number in all rows, between the grade and a word, with a
 * date further on. Unless `mayBeWhole`, it must have decimals, as Moodle itself writes it.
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

/** Returns nobody if the name fits several groups, as `Team 112` fits `Team 1/12` and `Team 11/2`. */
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
  // A group's folder has the group's id, which may also be the number of some participant.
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

/** Returns the one participant who fits, or the members of a group, or nobody. */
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
  // A namesake with another address or number is someone else.
  for (const clue of ids.length > 0 ? ids : [sender?.name ?? student]) {
    const found = findByDetail(clue, clue.includes('@') ? toKey : toAccount);
    if (found.length === 1) return found;
  }
  return [];
}

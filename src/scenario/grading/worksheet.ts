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

const IDENTIFIER = /^(\p{L}\D+?) ?(\d+)$/u;
const NUMBER = /^\d+(?:[.,]\d+)?$/;
const LAST_MODIFIED = /^-$|\d[:.]\d\d\b.*\d{4}|\d{4}.*\d[:.]\d\d/;

/** Returns null for any other table. */
export function readWorksheet(table: readonly Cells[], source: string): Worksheet | null {
  const filled = table.filter((cells) => cells.filter((cell) => cell.trim()).length > 2);
  const [header = [], ...rows] = filled;
  const findColumn = (title: RegExp) => header.findIndex((it) => title.test(cleanName(it)));
  const titledId = findColumn(/^(?:identifier|식별자)$/i);
  const idColumn = Math.max(0, titledId);
  const body = rows.filter((cells) => IDENTIFIER.test(cleanName(cells[idColumn] ?? '')));
  if (body.length === 0) return null;
  const titledMax = titledId < 0 ? -1 : findColumn(/^(?:maximum grade|scale)$/i);
  const maxColumn = titledMax < 0 ? findMaxColumn(body, titledId >= 0) : titledMax;
  const gradeColumn = titledMax < 0 ? maxColumn - 1 : findColumn(/^grade$/i);
  if (gradeColumn < 0) return null;
  const max = cleanName(body[0]?.[maxColumn] ?? '');
  const titledName = findColumn(/^full name$/i);
  const nameColumn = titledName < 0 ? idColumn + 1 : titledName;
  const groupColumn = findColumn(/^(?:group|그룹|모둠)$/i);
  const lockColumn = findColumn(/^grade can be changed$/i);
  const participants = body.map((cells): Participant => {
    const texts = cells.map(cleanName);
    const [, prefix = '', id = ''] = IDENTIFIER.exec(texts[idColumn] ?? '') ?? [];
    return {
      id,
      names: [texts[nameColumn] ?? '', prefix],
      details: texts.slice(0, gradeColumn).map(toPlainId),
      groups: texts.filter((_, i) =>
        groupColumn < 0 ? i < gradeColumn && i !== nameColumn : i === groupColumn,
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

/** In any language, the maximum is one number in all rows, between the grade and a word. */
function findMaxColumn(body: readonly Cells[], mayBeWhole: boolean): number {
  return (body[0] ?? []).findIndex(
    (max, i) =>
      NUMBER.test(max) &&
      (mayBeWhole || /\D/.test(max)) &&
      body.every((cells) => {
        const [grade = '', own, word = '', ...rest] = cells.slice(i - 1);
        const isBetween = (grade === '' || NUMBER.test(grade)) && /^\p{L}/u.test(word);
        return own === max && isBetween && rest.some((cell) => LAST_MODIFIED.test(cell));
      }),
  );
}

/** File names lose their punctuation. */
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

/** Returns the one participant who fits, or the members of a group, or nobody. */
export function findParticipants(
  { participants }: Worksheet,
  sender: Sender | undefined,
  student: string,
): Participant[] {
  const findByDetail = (text: string, toKey: (text: string) => string) =>
    participants.filter(({ details }) =>
      details.some((detail) => toKey(text) !== '' && toKey(detail) === toKey(text)),
    );
  if (sender?.moodleId !== undefined) {
    // A group's folder has the group's id, which may also be the number of some participant.
    const name = toLetters(sender.name ?? '');
    const isNamed = ({ names }: Participant) => names.map(toLetters).includes(name);
    const numbered = participants.filter(({ id }) => id === sender.moodleId);
    if (name === '' || numbered.some(isNamed)) return numbered;
    const members = findMembers(participants, sender.name ?? '');
    if (members.length > 0) return members;
    // Some sites add the user name or the ID number to the folder's name.
    return numbered.filter(({ names: [own = ''] }) => own !== '' && name.includes(toLetters(own)));
  }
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

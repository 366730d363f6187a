/** Who sent a hand-in according to the course site, as opposed to the name typed into Orrery. */

import { cleanName, getStudentKey } from '../../protocols/assignment/formats';

/** `moodleId` is the participant's number in one assignment, and `number` the school's own. */
const FIELDS = ['moodleId', 'canvasId', 'email', 'number', 'login', 'name'] as const;

export type Sender = { readonly [F in (typeof FIELDS)[number]]?: string };

/** See mod/assign/classes/downloader.php in Moodle. */
const MOODLE_FILE = /^([^_]*)_(\d+)_assignsubmission_/;
/** See lib/content_zipper.rb in Canvas. A date, as in `export_2026_10_01.zip`, is no ID. */
const CANVAS_FILE =
  /^([\p{L}\d]*)_(?:LATE_|late_)?(?!20\d\d_\d\d?_)(\d+)_(?:\d+_.+\.\w+|(?:text|link)\.html)$/u;
/** Google Forms appends the account's name to an uploaded file's. */
const FORMS_FILE = /\.hand-in.* - (.+?)(?: ?\(\d+\))?\.json$/;

/** The outermost name counts, because students choose the inner ones. */
export function findSenderInPath(path: string): Sender | undefined {
  for (const part of path.split('/').map((name) => name.slice(0, 500))) {
    const [moodle, canvas, forms] = [MOODLE_FILE, CANVAS_FILE, FORMS_FILE].map((it) =>
      it.exec(part),
    );
    if (moodle) return toSender({ name: moodle[1], moodleId: moodle[2] });
    if (canvas) return toSender({ name: canvas[1], canvasId: canvas[2] });
    if (forms) return toSender({ name: forms[1] });
  }
  return undefined;
}

export function findSenderInRow(
  header: readonly string[],
  cells: readonly string[],
): Sender | undefined {
  const titles = header.map((title) =>
    cleanName(title)
      .toLowerCase()
      .replace(/^your |[^\p{L}]/gu, ''),
  );
  const get = (title: RegExp) => cells[titles.findIndex((it) => title.test(it))]?.trim();
  const nameParts = [get(/^firstname$/), get(/^(?:lastname|surname)$/)];
  const account = get(/^(?:e?mail(?:address)?|이메일(?:주소)?)$/);
  return toSender({
    moodleId: /^\D+(\d+)$/.exec(get(/^(?:identifier|식별자)$/) ?? '')?.[1],
    // Elsewhere, as in Microsoft Forms, this column numbers the responses.
    canvasId: titles.some((title) => /^sis(?:user)?id$/.test(title)) ? get(/^id$/) : undefined,
    email: [account ?? '', ...cells].find((cell) => /^[^\s@/]+@[^\s@/]+$/.test(cell.trim())),
    number: get(/^(?:student(?:id|number|no)|idnumber|sis(?:user)?id|학번)$/),
    login: get(/^(?:username|sisloginid)$/),
    name: get(/^(?:(?:full|student)?name|student|이름|성명)$/) ?? nameParts.join(' '),
  });
}

function toSender(
  fields: { readonly [F in keyof Sender]?: string | undefined },
): Sender | undefined {
  const filled = Object.entries(fields)
    .map(([field, value]) => [field, cleanName(value ?? '')])
    .filter(([, value]) => value !== '');
  return filled.length > 0 ? Object.fromEntries(filled) : undefined;
}

/** Returns the most reliable identifier, or an empty string. */
export function getSenderId(sender: Sender | undefined): string {
  return FIELDS.map((field) => sender?.[field]).find(Boolean) ?? '';
}

/** Whether one of the texts holds the student's name or number, with the family name at either end. */
export function namesStudent(texts: readonly string[], student: string): boolean {
  const toWords = (text: string) =>
    text
      .split(/[^\p{L}\p{N}]+/u)
      .filter(Boolean)
      .map(getStudentKey);
  const words = toWords(student);
  const forms = words.map((_, i) => [...words.slice(i), ...words.slice(0, i)].join(''));
  return texts
    .flatMap((text) => [text, text.replace(/@.*/, '')])
    .map(toWords)
    .some((own) =>
      [own.join(''), own.toReversed().join(''), ...own].some((it) => forms.includes(it)),
    );
}

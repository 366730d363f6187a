/** Reads the files that an instructor has collected: hand-ins, pages, tables and archives of them. */

import Papa from 'papaparse';
import type { LocalizedText } from '../../i18n/text';
import { containsFile, findHandIns, getFileKind } from '../../protocols/assignment/findInText';
import { cleanName, type Damage, type HandIn } from '../../protocols/assignment/formats';
import { decodeText } from '../../sim/text/decode';
import { readDocumentText, readSheets } from './officeFiles';
import { describeDamage, REASONS } from './reasons';
import { findSenderInPath, findSenderInRow, type Sender } from './senders';
import { createZipBudget, isZip, unzip, ZIP_LIMITS, type ZipBudget, ZipLimitError } from './zip';

export const MAX_FILE_MEGABYTES = 50;
const MAX_CONTEXT_CHARS = 200;

export interface CollectedFile {
  /** With `/` between folders. */
  readonly path: string;
  readonly size: number;
  read(): Promise<Uint8Array>;
}

interface Origin {
  /** The file, and the row as a spreadsheet numbers it. */
  readonly source: string;
  /** The other cells of the row, such as the account that the form recorded. */
  readonly context: string;
  readonly sender?: Sender | undefined;
}

export interface Rejection {
  readonly status: Damage | 'missing' | 'foreign' | 'duplicate';
  readonly student: string;
  readonly reason: LocalizedText;
}

export type Submission = Origin & ({ readonly handIn: HandIn } | Rejection);

/** Whether a file or folder is one that an operating system or a tool leaves behind. */
export function isSystemFile(name: string): boolean {
  return /^(?:\.|~\$|(?:__MACOSX|Thumbs\.db|desktop\.ini|node_modules)$)/i.test(name);
}

/** Returns the submissions in the order of paths and rows. No file can stop the others. */
export function readSubmissions(files: readonly CollectedFile[]): Promise<Submission[]> {
  return readFiles(files, null);
}

/** The archives around a file. */
interface Nesting {
  readonly depth: number;
  readonly budget: ZipBudget;
}

async function readFiles(
  files: readonly CollectedFile[],
  nesting: Nesting | null,
): Promise<Submission[]> {
  const { compare } = new Intl.Collator('en', { numeric: true });
  const byFile: Submission[][] = [];
  for (const file of files.toSorted((a, b) => compare(a.path, b.path))) {
    // macOS decomposes the Hangul in file names.
    const source = file.path.normalize();
    const origin = { source, context: '', sender: findSenderInPath(source) };
    byFile.push(
      await readFile(file, origin, nesting).catch(() => [reject(origin, REASONS.unreadableFile)]),
    );
  }
  return byFile.flat();
}

function reject(
  origin: Origin,
  reason: LocalizedText,
  status: Rejection['status'] = 'missing',
): Submission {
  return { ...origin, status, student: '', reason };
}

async function readArchive(
  bytes: Uint8Array,
  origin: Origin,
  { depth, budget }: Nesting,
): Promise<Submission[]> {
  if (depth === ZIP_LIMITS.depth) throw new ZipLimitError();
  const entries = unzip(bytes, budget);
  const parts = new Map(entries);
  const text = readDocumentText(parts);
  if (text !== null) return readText(text, origin, REASONS.emptyFile);
  const sheets = readSheets(parts);
  const files = entries
    .filter(([path]) => !path.split('/').some((name) => name !== '.' && isSystemFile(name)))
    .map(([path, data]) => ({
      path: `${origin.source}/${path}`,
      size: data.length,
      read: async () => data,
    }));
  const readSheet = (rows: string[][], i: number) =>
    readTable(rows, i === 0 ? origin : { ...origin, source: `${origin.source}, sheet ${i + 1}` });
  const found =
    sheets === null
      ? await readFiles(files, { depth: depth + 1, budget })
      : (await Promise.all(sheets.map(readSheet))).flat();
  return found.length > 0 ? found : [reject(origin, REASONS.emptyFile)];
}

async function readFile(
  file: CollectedFile,
  origin: Origin,
  nesting: Nesting | null,
): Promise<Submission[]> {
  if (file.size > MAX_FILE_MEGABYTES * 1024 * 1024)
    return [reject(origin, REASONS.largeFile(MAX_FILE_MEGABYTES), 'oversized')];
  const bytes = await file.read();
  if (isZip(bytes))
    return readArchive(bytes, origin, nesting ?? { depth: 0, budget: createZipBudget() }).catch(
      (error) => [
        error instanceof ZipLimitError
          ? reject(origin, REASONS.largeArchive(ZIP_LIMITS), 'oversized')
          : reject(origin, REASONS.damagedArchive),
      ],
    );
  const { text } = decodeText(bytes);
  // An earlier result may be in the same folder.
  if (getFileKind(text) === 'grades' || text.startsWith('student,status,labs passed,')) return [];
  if (/\.(?:moodle|canvas|classroom)\.csv$/.test(file.path) && !mayHoldHandIn(text)) return [];
  // Excel saves "Unicode Text" as a .txt file with tabs.
  const isTable = /\.[ct]sv$/i.test(file.path) || /^[^\s<{][^\n\t]*\t/.test(text);
  const rows = isTable ? await readTable(parseRows(text.replace(/^"?sep=."?\n/i, '')), origin) : [];
  return rows.length > 0 ? rows : readText(text, origin, REASONS.emptyFile);
}

async function readText(text: string, origin: Origin, ifEmpty: LocalizedText) {
  const found = await findHandIns(text);
  const hasOtherLink = getFileKind(text) === 'assignment' || /#\/(?:assignment|lab|x)\//.test(text);
  if (found.length === 0) return [reject(origin, hasOtherLink ? REASONS.otherLink : ifEmpty)];
  return found.map((item, i): Submission => {
    const source = found.length > 1 ? `${origin.source}, link ${i + 1}` : origin.source;
    if ('value' in item) return { ...origin, source, handIn: item.value };
    const { damage: status, student = '' } = item;
    return { ...origin, source, status, student, reason: describeDamage(item) };
  });
}

function mayHoldHandIn(cell: string): boolean {
  return /(?:\/|%\w{2,8}|;)hand-in[/\\%&]/i.test(cell) || containsFile(cell, 'hand-in');
}

/** Returns nothing if no cell has a hand-in. */
async function readTable(rows: readonly string[][], file: Origin): Promise<Submission[]> {
  const first = rows.findIndex((cells) => cells.some(mayHoldHandIn));
  const firstCells = rows[first];
  if (firstCells === undefined) return [];
  // The header is the first row that names the link's column. A title above it fills one cell.
  const column = firstCells.findIndex(mayHoldHandIn);
  const countFilled = (cells: readonly string[]) => cells.filter((cell) => cell.trim()).length;
  const header = rows
    .slice(0, first)
    .findIndex(
      (cells) => cells[column] && countFilled(cells) >= Math.min(2, countFilled(firstCells)),
    );
  const byRow: Submission[][] = [];
  for (const [i, cells] of rows.entries()) {
    if (i <= header || countFilled(cells) === 0) continue;
    const context = cells
      .filter((cell) => !mayHoldHandIn(cell))
      .map((cell) => cleanName(cell.slice(0, MAX_CONTEXT_CHARS)))
      .filter((cell) => cell !== '')
      .join(' | ')
      .slice(0, MAX_CONTEXT_CHARS);
    const otherCells = cells.map((cell) => (mayHoldHandIn(cell) ? '' : cell));
    const sender = file.sender ?? findSenderInRow(rows[header] ?? [], otherCells);
    const origin = { source: `${file.source}, row ${i + 1}`, context, sender };
    const pastedFile = cells.find((cell) => containsFile(cell, 'hand-in'));
    byRow.push(await readText(pastedFile ?? cells.join(' | '), origin, REASONS.emptyRow));
  }
  return byRow.flat();
}

/** Chooses the delimiter that gives the most rows the same number of cells, at least two. */
function parseRows(text: string): string[][] {
  const tables = [',', ';', '\t', '|'].map((delimiter) => {
    const { data, errors } = Papa.parse<string[]>(text, { delimiter, newline: '\n' });
    const widths = new Map<number, number>();
    for (const { length } of data)
      if (length > 1) widths.set(length, (widths.get(length) ?? 0) + 1);
    const score = Math.max(0, ...[...widths].map(([width, count]) => count + 1 - 1 / width));
    return { delimiter, data, errors, score: score - errors.length };
  });
  const best = tables.reduce((a, b) => (b.score > a.score ? b : a));
  // A quote that is never closed would join all later rows, so quotes are then taken as text.
  return best.errors.length > 0
    ? Papa.parse<string[]>(text, { delimiter: best.delimiter, newline: '\n', fastMode: true }).data
    : best.data;
}

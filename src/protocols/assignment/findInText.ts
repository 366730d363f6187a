/** Finds assignments and hand-ins in text: a saved file, or links among other words and markup. */

import { decodePayload } from '../link/link';
import { type Assignment, type Decoded, type HandIn, toAssignment, toHandIn } from './formats';

/** Mail programs do not wrap lines that are shorter than this. */
const MIN_WRAPPED_CHARS = 40;
/** The rest of a text is not read after this many, so that one file cannot flood the table. */
const MAX_DAMAGED_LINKS = 50;

export async function findHandIns(text: string): Promise<Decoded<HandIn>[]> {
  const found = await findValues(text, 'hand-in', 'hand-in');
  return found.map((item) => ('value' in item ? toHandIn(item.value) : item));
}

/** Returns the first assignment, or null. A link's address becomes its `site`. */
export async function findAssignment(text: string): Promise<Decoded<Assignment> | null> {
  const [found] = await findValues(text, 'assignment', 'assignment|grade');
  if (found === undefined) return null;
  const result = 'value' in found ? toAssignment(found.value) : found;
  const site = /(https?:\/\/[^\s"'<>#?]{1,500})[^\s#]{0,500}#\/(?:assignment|grade)\//.exec(text);
  return 'value' in result && site !== null
    ? { value: { ...result.value, site: site[1] } }
    : result;
}

/** Returns the `orrery` field with which a saved file begins, even if the file is cut off. */
export function getFileKind(text: string): string | null {
  return /^\s*\{\s*"orrery"\s*:\s*"([\w-]+)"/.exec(text)?.[1] ?? null;
}

export function containsFile(text: string, kind: string): boolean {
  return new RegExp(`"orrery"\\s*:\\s*"${kind}"(?!")`).test(text);
}

async function findValues(text: string, kind: string, routes: string): Promise<Decoded<unknown>[]> {
  // A file may have been pasted into other text, or appended to another file.
  if (containsFile(text, kind))
    return text
      .split(/(?=\{\s*"orrery"\s*:\s*"[\w-]+",\s*"version")/)
      .filter((part) => containsFile(part, kind))
      .map(parseFile);
  const values: Decoded<unknown>[] = [];
  let damagedCount = 0;
  for (const lines of findPayloads(text, routes)) {
    if (damagedCount === MAX_DAMAGED_LINKS) return [...values, { damage: 'oversized' }];
    const decoded = await decodeLines(lines);
    if ('damage' in decoded) damagedCount += 1;
    values.push(decoded);
  }
  return values;
}

function parseFile(text: string): Decoded<unknown> {
  try {
    let isSafe = true;
    const json = text.slice(text.indexOf('{'), text.lastIndexOf('}') + 1);
    const value: unknown = JSON.parse(json, (key, inner: unknown) => {
      if (key === '__proto__') isSafe = false;
      return inner;
    });
    return isSafe ? { value } : { damage: 'tampered' };
  } catch (error) {
    if (error instanceof RangeError) return { damage: 'oversized' };
    const student = /"student"\s*:\s*"([^"\\\p{C}]{1,100})"/u.exec(text)?.[1] ?? '';
    return { damage: /\n\}\s*$/.test(text) ? 'tampered' : 'truncated', student };
  }
}

/** Returns each distinct payload as the lines that it may have been wrapped into. */
function findPayloads(text: string, routes: string): string[][] {
  const plain = text
    // Redirects, HTML and JSON each escape a slash in their own way.
    .replace(/%(?:25){0,3}2f|&#x2f;|&#0?47;|&sol;|\\\//gi, '/')
    .replace(/%(?:25){0,3}2d|&#x2d;|&#0?45;/gi, '-')
    .replace(/%(?:25){0,3}2e/gi, '.')
    .replace(/%(?:25){0,3}5f/gi, '_')
    // Break opportunities, encoded line breaks, and the soft ones of quoted-printable mail.
    .replace(/<wbr ?\/?>|&shy;|&#8203;|[\u00ad\u200b-\u200f\u2060\ufeff]|%0[ad]|=\n/gi, '');
  const start = new RegExp(
    `(?:#|%23)/(?:${routes})/|/(?:${routes})/(?=\\d{1,6}\\.[\\w-]{8})`,
    'gi',
  );
  const firstLine = /\d{1,6}\.[\w-]*/y;
  const nextLine = /[ \t]{0,8}\n[ \t>]{0,8}([\w-]+)(?![\w-]*:\/\/)/y;
  const payloads = new Map<string, string[]>();
  for (const match of plain.matchAll(start)) {
    firstLine.lastIndex = match.index + match[0].length;
    const lines = [firstLine.exec(plain)?.[0] ?? ''];
    nextLine.lastIndex = firstLine.lastIndex;
    while (
      lines[0] !== '' &&
      (lines.length === 1 || (lines.at(-1) ?? '').length >= MIN_WRAPPED_CHARS)
    ) {
      const line = nextLine.exec(plain)?.[1];
      if (line === undefined) break;
      lines.push(line);
    }
    const key = lines.filter((line, i) => i === 0 || line.length >= MIN_WRAPPED_CHARS).join('');
    if (!payloads.has(key)) payloads.set(key, lines);
  }
  // The label of a link is often its own address, shortened.
  const sorted = [...payloads.keys()].sort();
  for (const [i, key] of sorted.entries()) if (sorted[i + 1]?.startsWith(key)) payloads.delete(key);
  return [...payloads.values()];
}

/** The last line may be a word that follows the link. */
async function decodeLines(lines: readonly string[]): Promise<Decoded<unknown>> {
  let damaged: Decoded<unknown> = { damage: 'truncated' };
  for (const count of new Set([1, Math.max(1, lines.length - 1), lines.length])) {
    const result = await decodePayload(lines.slice(0, count).join(''), 'payload');
    if ('value' in result) return result;
    const { kind } = result.problem;
    if (kind === 'newer' || kind === 'oversized') return { damage: kind };
    // Invalid characters may come from the text that follows a cut link.
    if (kind === 'tampered' && !result.problem.message.includes('characters'))
      damaged = { damage: kind };
  }
  return damaged;
}

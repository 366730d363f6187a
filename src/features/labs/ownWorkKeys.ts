/**
 * Finds the storage key of a student's work on a lab or guide that comes from a file. The key is a
 * hash of the document in which the work began. A later copy that differs only in its prose, as
 * after the author has fixed a typo, gets the same key, so that the work is not lost.
 */

import * as v from 'valibot';
import { computeRevision } from '../../scenario/revisions';
import { randomUint32 } from '../../sim/kernel/random';
import { listKeys, readValue, writeValue } from './labStorage';

const KEY_PREFIX = 'document ';
const MAX_PROSE_LINES = 100;
const BLANK_OR_FENCE = /^\s*(```|~~~|$)/;

/** What is stored, under its own hash, of each document that the student has worked in. */
const recordSchema = v.object({
  workKey: v.string(),
  /** A hash of what decides the outcome, such as the cluster and the checks, but not the prose. */
  revision: v.string(),
  name: v.string(),
  title: v.string(),
  /** Hashes of the first lines of its English text. */
  lines: v.array(v.number()),
});
type DocumentRecord = v.InferOutput<typeof recordSchema>;
type Description = Omit<DocumentRecord, 'workKey'>;

export function findOwnWorkKey(document: unknown): string {
  const hash = hashDocument(document);
  const known = readRecord(KEY_PREFIX + hash);
  if (known !== undefined) return known.workKey;
  const keys = listKeys();
  // Work that was saved before records existed has no record, and is stored under the hash.
  if (keys.some((key) => key.startsWith(`work ${hash} `))) return hash;
  const records = keys
    .filter((key) => key.startsWith(KEY_PREFIX))
    .flatMap((key) => readRecord(key) ?? []);
  // Describing a document computes its revision, which is wasted if there is nothing to compare.
  const description = records.length > 0 ? describeDocument(document) : undefined;
  if (description === undefined) return hash;
  return records.find((record) => isCorrection(record, description))?.workKey ?? hash;
}

/** Call it once the document has work, so that a corrected copy finds that work. */
export function rememberOwnDocument(document: unknown, workKey: string): void {
  const key = KEY_PREFIX + hashDocument(document);
  if (readRecord(key) !== undefined) return;
  const description = describeDocument(document);
  if (description !== undefined) writeValue(key, { workKey, ...description });
}

function readRecord(key: string): DocumentRecord | undefined {
  const result = v.safeParse(recordSchema, readValue(key));
  return result.success ? result.output : undefined;
}

const hashText = (text: string): number => randomUint32(0, text, 0);

function hashDocument(document: unknown): string {
  return `~${hashText(JSON.stringify(document))}`;
}

/**
 * Whether `after` is a corrected copy of `before`.
 *
 * The revision is not enough: all guides without checks and with as many parts share one. Neither is
 * the name, because many guides are a README.md, and a second download gets another name.
 */
function isCorrection(before: Description, after: Description): boolean {
  if (before.revision !== after.revision) return false;
  const hasSameName = before.name === after.name;
  const hasSameTitle = before.title === after.title;
  if (hasSameName && hasSameTitle) return true;
  if (!hasSameName && !hasSameTitle) return false;
  // If only one of them matches, at least half of the prose must too.
  const sharedCount = after.lines.filter((line) => before.lines.includes(line)).length;
  return sharedCount > 0 && 2 * sharedCount >= Math.max(before.lines.length, after.lines.length);
}

/** Returns undefined for a document too damaged to have a revision, which does not open either. */
function describeDocument(document: unknown): Description | undefined {
  const { metadata, lab } = Object(document);
  const toEnglish = (text: unknown): string => String(Object(text).en ?? text ?? '');
  try {
    const texts: unknown[] = lab.parts?.map(({ text }: { text: unknown }) => text) ?? [lab.task];
    const lines = texts.flatMap((text) => toEnglish(text).split('\n'));
    // Any two guides share their blank lines and fences.
    const prose = lines.filter((line) => !BLANK_OR_FENCE.test(line));
    return {
      revision: computeRevision(Object(document)),
      name: String(metadata.name),
      title: toEnglish(metadata.title),
      lines: [...new Set(prose)].slice(0, MAX_PROSE_LINES).map(hashText),
    };
  } catch {
    return undefined;
  }
}

/**
 * A revision is one released state of a lab, a lesson's task or a starting cluster, named by a hash
 * that ignores its prose. Saved work names its revision; see docs/compatibility.md.
 */

import { LAST_UNREVISED_ENGINE } from '../protocols/link/engines';
import { isJsonObject } from '../sim/kernel/json';
import { sha256Hex } from '../sim/kernel/sha256';
import { isLabDocument } from './labs/seeds';

/** An entry of `public/archive/ID.revisions.json`, which lists them oldest first. */
export interface StoredRevision {
  readonly revision: string;
  /** Work that names no revision has this one, if it is from this simulation version or earlier. */
  readonly lastEngine?: number;
  readonly document: object;
}

/** What a link, an assignment or saved work says about its origin. New work says nothing. */
export interface Origin {
  readonly revision?: string | undefined;
  readonly engine?: number | undefined;
}

/** Fields that explain or present a run. The stored revision of a starting cluster lacks them. */
const LESSON_FIELDS = ['lesson', 'summary', 'figure', 'expect'];
const VIEW_FIELDS = [
  'metadata',
  'engine',
  'moments',
  'poster',
  'panels',
  'charts',
  'lanes',
  'focus',
  'rate',
];
/** `solution` is not among these, because it decides whether homework gets an extra goal. */
const LAB_PROSE = [
  'task',
  'symptom',
  'hints',
  'notes',
  'cause',
  'wrong',
  'alternatives',
  'chapter',
  'order',
  'lessons',
  'pictures',
  'outage',
];
const ENTRY_PROSE = ['text', 'because', 'notes', 'label', 'source'];

const REVISION_HEX_DIGITS = 8;

/** `document` must be valid. A lab's seed must not have been replaced. */
export function computeRevision(document: object): string {
  const { lab, branches, cluster, ...run } = omit(document, [...LESSON_FIELDS, ...VIEW_FIELDS]);
  const { goals, variants, parts: guideParts, ...rules } = omit(lab, LAB_PROSE);
  // The order and shape of this list are part of every released revision's hash.
  const parts = [
    run,
    // Leaves out the captions of clients and stores, which are objects with a text for each language.
    JSON.stringify(cluster, (_, value) =>
      isJsonObject(value) && 'en' in value ? undefined : value,
    ),
    // A level's dials do not affect the student's own run.
    rules.takeover ? { ...rules, takeover: omit(rules.takeover, ['dials']) } : rules,
    omitFromEach(branches, ENTRY_PROSE),
    omitFromEach(goals, ENTRY_PROSE),
    omitFromEach(variants, LAB_PROSE),
    ...(Array.isArray(guideParts) ? guideParts : []).map(({ setup, foreground }) => [
      setup?.text,
      foreground?.text,
    ]),
  ];
  return sha256Hex(JSON.stringify(parts)).slice(0, REVISION_HEX_DIGITS);
}

/** Returns what is stored of a shipped document. */
export function toStoredRevision(document: object): StoredRevision {
  return {
    revision: computeRevision(document),
    document: isLabDocument(document) ? document : omit(document, LESSON_FIELDS),
  };
}

/**
 * Returns the revision that work of this origin was made with, or null if this version lacks it.
 * `loadStored` is called only if the origin does not name the current one.
 */
export async function findRevision(
  current: StoredRevision,
  { revision, engine = Number.POSITIVE_INFINITY }: Origin,
  loadStored: () => Promise<readonly StoredRevision[]>,
): Promise<StoredRevision | null> {
  if (revision === current.revision) return current;
  const isUnrevisedWork = engine <= LAST_UNREVISED_ENGINE;
  if (revision === undefined && !isUnrevisedWork) return current;
  // A lesson and its task share an id, and so a list of revisions. Only the task is a lab.
  const stored = (await loadStored()).filter(
    ({ document }) => isLabDocument(document) === isLabDocument(current.document),
  );
  return revision === undefined
    ? (stored.find(({ lastEngine = -1 }) => engine <= lastEngine) ?? current)
    : (stored.find((entry) => entry.revision === revision) ?? null);
}

function omit(value: unknown, keys: readonly string[]): Record<string, unknown> {
  const entries = Object.entries(isJsonObject(value) ? value : {});
  return Object.fromEntries(entries.filter(([key]) => !keys.includes(key)));
}

function omitFromEach(list: unknown, keys: readonly string[]): object[] {
  return Array.isArray(list) ? list.map((item) => omit(item, keys)) : [];
}

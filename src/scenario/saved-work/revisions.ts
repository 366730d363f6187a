/**
 * Computes and looks up revisions. A revision is one released version of a lab, a lesson's task or
 * a starting cluster, identified by a hash that ignores explanatory text. Saved work records its
 * revision, so that it can be replayed against the same content; see docs/compatibility.md.
 */

import { ENGINE_FIELDS } from '../../migrations/engineFields';
import { isJsonObject, omitKeys } from '../../sim/base/kernel/json';
import { sha256Hex } from '../../sim/base/kernel/sha256';
import { isLabDocument } from '../labs/seeds';

/** An entry of `public/archive/ID.revisions.json`, which lists revisions oldest first. */
export interface StoredRevision {
  readonly revision: string;
  /**
   * Saved work without a revision uses this entry if the work's `engine` (simulation version) is at
   * most this number.
   */
  readonly lastEngine?: number;
  readonly document: object;
}

/**
 * `LESSON_FIELDS` and `VIEW_FIELDS` only explain, present or check a run, so they are not hashed.
 * `LESSON_FIELDS` are also left out of a starting cluster's stored revision.
 */
const LESSON_FIELDS = ['lesson', 'summary', 'figure'];
const VIEW_FIELDS = [
  'expect',
  'metadata',
  ...ENGINE_FIELDS,
  'moments',
  'poster',
  'tries',
  'panels',
  'charts',
  'lanes',
  'focus',
  'rate',
];
/**
 * The fields of a lab that are not hashed. `solution` is hashed, because it determines whether
 * homework gets an extra goal.
 */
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
  'opensOn',
  'outage',
];
const ENTRY_PROSE = ['text', 'because', 'notes', 'label', 'source'];

const REVISION_HEX_DIGITS = 8;

/** A stored revision that had to be repaired keeps its id, which is listed here by its new hash. */
const REPAIRED_REVISIONS: ReadonlyMap<string, string> = new Map([
  // `new-user` checked for `CN = jane`, where openssl prints `CN=jane`.
  ['ce966fde', 'ee7cbea6'],
  ['4cfbcd92', '5284d1c7'],
  ['eb419bc3', '3d00d0ec'],
  // `static-pods` corrected its typo before the API server had shut down.
  ['49e916ec', 'eea62e44'],
]);

/**
 * Returns the revision hash. `document` must be valid, and a lab must still have its original seed.
 */
export function computeRevision(document: object): string {
  const { lab, branches, cluster, ...run } = omitKeys(document, [...LESSON_FIELDS, ...VIEW_FIELDS]);
  const { goals, variants, parts: guideParts, ...rules } = omitKeys(lab, LAB_PROSE);
  // Changing the order or shape of this list would change the hash of every released revision.
  const parts = [
    run,
    // Leaves out the captions of clients and stores, which are objects with a text for each language.
    JSON.stringify(cluster, (_, value) =>
      isJsonObject(value) && 'en' in value ? undefined : value,
    ),
    // `dials` are sliders shown after a level. They do not affect the student's run.
    rules.takeover ? { ...rules, takeover: omitKeys(rules.takeover, ['dials']) } : rules,
    omitFromEach(branches, ENTRY_PROSE),
    omitFromEach(goals, ENTRY_PROSE),
    omitFromEach(variants, LAB_PROSE),
    ...(Array.isArray(guideParts) ? guideParts : []).map(({ setup, foreground }) => [
      setup?.text,
      foreground?.text,
    ]),
  ];
  const hash = sha256Hex(JSON.stringify(parts)).slice(0, REVISION_HEX_DIGITS);
  return REPAIRED_REVISIONS.get(hash) ?? hash;
}

/** Returns the archive entry for a document that ships with the app. */
export function toStoredRevision(document: object): StoredRevision {
  return {
    revision: computeRevision(document),
    document: isLabDocument(document) ? document : omitKeys(document, LESSON_FIELDS),
  };
}

function omitFromEach(list: unknown, keys: readonly string[]): object[] {
  return Array.isArray(list) ? list.map((item) => omitKeys(item, keys)) : [];
}

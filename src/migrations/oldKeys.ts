/** Renames the retired keys of a stored scenario, and finds the way back for the positions of errors. */

import type { DocumentPath, Finding } from '../scenario/format/findings';
import { toWrittenSentencePath } from './stepSentences';

interface RenamedKey {
  /** Current names of the keys from the document's root down to the map that has the key. */
  readonly parent: readonly string[];
  readonly name: string;
  readonly oldName: string;
}

/** Entries apply in order, so a parent comes before its children. */
const RENAMED_DOCUMENT_KEYS: readonly RenamedKey[] = [
  { parent: [], name: 'summary', oldName: 'closing' },
  { parent: ['summary'], name: 'actions', oldName: 'deeds' },
  { parent: ['summary', 'find'], name: 'actions', oldName: 'deeds' },
];

/** Tells whether the document, as its author wrote it, has a key at a path. */
type HasKey = (path: DocumentPath) => boolean;

/** Returns the document with the current key names, in the same order. The argument is not changed. */
export function renameOldKeys<T>(document: T): T {
  // The cast is safe for callers that treat a document as a map of unknown keys.
  return RENAMED_DOCUMENT_KEYS.reduce<unknown>(
    (renamed, { parent, name, oldName }) => renameKey(renamed, parent, oldName, name),
    document,
  ) as T;
}

/** Reports each key that the document has under both of its names. */
export function findKeyConflicts(document: unknown): Finding[] {
  const hasKey: HasKey = (path) => hasPath(document, path);
  return RENAMED_DOCUMENT_KEYS.flatMap(({ parent, name, oldName }) => {
    const writtenParent = toWrittenPath(parent, hasKey);
    if (![name, oldName].every((key) => hasKey([...writtenParent, key]))) return [];
    return {
      path: [...writtenParent, oldName],
      message: `"${oldName}" is the old name of "${name}", and both are set`,
      fix: `keep only "${name}"`,
      atKey: true,
    };
  });
}

/** Rewrites a finding about the renamed document with the key names that its author wrote. */
export function toWrittenFinding(finding: Finding, document: unknown): Finding {
  const hasKey: HasKey = (path) => hasPath(document, path);
  // The fix for a field that lacks indentation names the sibling key that it belongs to.
  const fix = finding.fix.replace(/(?<=it belongs to )\w+$/, (sibling) =>
    String(toWrittenPath([...finding.path.slice(0, -1), sibling], hasKey).at(-1)),
  );
  return { ...finding, path: toWrittenPath(finding.path, hasKey), fix };
}

/** Replaces each key of a path with its old name, if the author wrote only that one. */
export function toWrittenPath(path: DocumentPath, hasKey: HasKey): DocumentPath {
  const written = [...path];
  for (const { parent, name, oldName } of RENAMED_DOCUMENT_KEYS) {
    if (![...parent, name].every((key, i) => path[i] === key)) continue;
    const writtenParent = written.slice(0, parent.length);
    if (hasKey([...writtenParent, oldName]) && !hasKey([...writtenParent, name]))
      written[parent.length] = oldName;
  }
  return toWrittenSentencePath(written, hasKey);
}

function renameKey(value: unknown, parent: readonly string[], from: string, to: string): unknown {
  if (!hasPath(value, [...parent, from])) return value;
  const [next, ...rest] = parent;
  return Object.fromEntries(
    Object.entries(value).map(([key, field]) => {
      if (next === undefined) return [key === from ? to : key, field];
      return [key, key === next ? renameKey(field, rest, from, to) : field];
    }),
  );
}

function hasPath(value: unknown, [key, ...rest]: DocumentPath): value is object {
  if (key === undefined || typeof value !== 'object' || value === null) return false;
  return Object.hasOwn(value, key) && (rest.length === 0 || hasPath(Reflect.get(value, key), rest));
}

/** Finds the write behind each field's present value, as `git blame` does for lines. */

import type { EventId } from '../../sim/kernel/types';

/** An object, a file or a process's settings, flattened. Null if it does not exist. */
export type Fields = ReadonlyMap<string, string> | null;

export interface Revision {
  readonly event: EventId;
  readonly before: Fields;
  readonly after: Fields;
}

export interface FieldChange {
  readonly field: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** The part of a write that is still in effect. */
export interface LastingWrite {
  readonly event: EventId;
  readonly verb: 'created' | 'changed' | 'deleted';
  readonly changes: readonly FieldChange[];
  /** It has put fields back to their first values. That is usually a repair, but need not be. */
  readonly isRevert?: true;
}

/**
 * A change that was undone is not listed. To delete something and create it again counts as one change.
 */
export function listLastingWrites(revisions: readonly Revision[], current: Fields): LastingWrite[] {
  const [first, last] = [revisions[0], revisions.at(-1)];
  if (first === undefined || last === undefined) return [];
  if (current === null) {
    const deletion = revisions.findLast(({ after }) => after === null);
    const changes = diffFields(last.before, null);
    return deletion === last ? [{ event: last.event, verb: 'deleted', changes }] : [];
  }
  const original = first.before ?? first.after;
  const owners = new Map<string, FieldChange & { readonly event: EventId }>();
  let previous = original;
  for (const { event, before, after } of revisions) {
    if (after !== null)
      for (const change of diffFields(before ?? previous, after))
        owners.set(change.field, { ...change, event });
    previous = after ?? before;
  }
  const lasting = [...owners.values()].filter(({ field, after }) => after === current.get(field));
  const listWrites = (isRevert: boolean) => {
    const own = lasting.filter(({ field, after }) => (after === original?.get(field)) === isRevert);
    return [...new Set(own.map(({ event }) => event))].map(
      (event): LastingWrite => ({
        event,
        verb: 'changed',
        changes: own.filter((change) => change.event === event),
        ...(isRevert && { isRevert }),
      }),
    );
  };
  const changed = [...listWrites(false), ...listWrites(true)];
  if (first.before !== null) return changed;
  const { event } = revisions.findLast(({ before }) => before === null) ?? first;
  const changes = diffFields(null, original).filter(
    ({ field, after }) => after === current.get(field),
  );
  return [{ event, verb: 'created', changes }, ...changed];
}

function diffFields(before: Fields, after: Fields): FieldChange[] {
  return [...new Set([...(before?.keys() ?? []), ...(after?.keys() ?? [])])]
    .map((field) => ({ field, before: before?.get(field), after: after?.get(field) }))
    .filter((change) => change.before !== change.after);
}

/** Names a list's item by its name or key, so that an insertion does not shift the others. */
export function flattenFields(value: unknown, path = '', fields = new Map<string, string>()) {
  const isList = Array.isArray(value);
  if (value === undefined || value === null) return fields;
  if (typeof value !== 'object') return fields.set(path, String(value));
  if (isList && value.every((item) => typeof item !== 'object'))
    return value.length === 0 ? fields : fields.set(path, JSON.stringify(value));
  for (const [key, item] of Object.entries(value)) {
    const step = isList ? `[${item?.name ?? item?.key ?? key}]` : `${path && '.'}${key}`;
    flattenFields(item, path + step, fields);
  }
  return fields;
}

/** Enough to recognize a change, and short enough for a card. */
const MAX_SHOWN_LINES = 4;
const MAX_SHOWN_CHARS = 120;
/** The API server fills these in. */
const DEFAULTED = /\.(timeoutSeconds|periodSeconds|\w+Threshold|scheme|protocol|defaultMode)$/;

export function formatChanges(
  changes: readonly FieldChange[],
  format: (field: string, value: string) => string = (field, value) => `${field}: ${value}`,
): { readonly removed: string[]; readonly added: string[] } {
  const chosen = changes.filter(
    ({ field, before }) => before !== undefined || !DEFAULTED.test(field),
  );
  // An annotation is rarely the cause of anything, if something else has changed too.
  const main = chosen.filter(({ field }) => !field.startsWith('metadata.annotations.'));
  const list = (side: 'before' | 'after') =>
    ([main, chosen].find(({ length }) => length > 0) ?? changes)
      .flatMap(({ field, before, after }) => {
        const [own, other = ''] = side === 'before' ? [before, after] : [after, before];
        if (own === undefined) return [];
        return listOwnParts(own, other).map((part) => format(field, part));
      })
      .slice(0, MAX_SHOWN_LINES)
      .map((line) => (line.length > MAX_SHOWN_CHARS ? `${line.slice(0, MAX_SHOWN_CHARS)}…` : line));
  return { removed: list('before'), added: list('after') };
}

/** Of a whole file or list in one field, returns the lines or items that the other side lacks. */
function listOwnParts(own: string, other: string): string[] {
  if (own.includes('\n')) {
    const otherLines = other.split('\n');
    return own.split('\n').flatMap((line) => (otherLines.includes(line) ? [] : line.trim()));
  }
  const [items, otherItems] = [splitList(own), splitList(other)];
  const ownItems = items.filter((item) => !otherItems.includes(item));
  const isReordered = ownItems.length === 0 && items.length === otherItems.length;
  return items.length === 0 || otherItems.length === 0 || isReordered ? [own] : ownItems;
}

/** The quoted items of a list of strings, as `flattenFields` writes it. */
function splitList(text: string): string[] {
  return /^\[".*"\]$/.test(text) ? (text.match(/"(?:[^"\\]|\\.)*"/g) ?? []) : [];
}

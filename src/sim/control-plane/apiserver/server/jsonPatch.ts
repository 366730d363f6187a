/**
 * JSON patch (RFC 6902) with the leniency of the real server's library, evanphx/json-patch 4: a
 * missing field reads as null, so it can be replaced; a negative index counts from the end; and a
 * path's text before its first slash is ignored.
 */

import { type Fields, isSameJson } from '../../../base/kernel/json';

type Edit = 'add' | 'replace' | 'remove';

/** Stands for an operation that fails. */
const FAILED = Symbol('failed');

/** Returns the patched value, which shares what did not change; undefined = an operation failed. */
export function applyJsonPatch(before: unknown, patch: readonly Fields[]): unknown {
  const result = patch.reduce<unknown>(
    (value, operation) => (value === FAILED ? value : applyOperation(value, operation)),
    before,
  );
  return result === FAILED ? undefined : result;
}

function applyOperation(document: unknown, { op, path, from, value = null }: Fields): unknown {
  if (typeof path !== 'string') return FAILED;
  if (path === '' && op === 'replace') return value instanceof Object ? value : FAILED;
  const keys = parsePointer(path);
  if (op === 'add' || op === 'replace' || op === 'remove') return edit(document, keys, op, value);
  if (op === 'test')
    return isSameJson(path === '' ? document : read(document, keys), value) ? document : FAILED;
  if ((op !== 'copy' && op !== 'move') || typeof from !== 'string') return FAILED;
  const moved = read(document, parsePointer(from));
  const rest = op === 'move' ? edit(document, parsePointer(from), 'remove', null) : document;
  return moved === FAILED ? FAILED : edit(rest, keys, 'add', moved);
}

/** Returns the values that a pointer leads through. */
export function listParents(document: unknown, path: string): unknown[] {
  const keys = parsePointer(path);
  return keys.map((_, i) => (i === 0 ? document : read(document, keys.slice(0, i))));
}

function parsePointer(path: string): string[] {
  return path
    .split('/')
    .slice(1)
    .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
}

function read(holder: unknown, [key, ...rest]: readonly string[]): unknown {
  if (key === undefined || !(holder instanceof Object)) return FAILED;
  if (Array.isArray(holder) && !(/^\d+$/.test(key) && Number(key) < holder.length)) return FAILED;
  const name = Array.isArray(holder) ? String(Number(key)) : key;
  const value = Object.hasOwn(holder, name) ? (holder as Fields)[name] : null;
  return rest.length === 0 ? value : read(value, rest);
}

function edit(
  holder: unknown,
  [key, ...rest]: readonly string[],
  op: Edit,
  value: unknown,
): unknown {
  if (key === undefined || !(holder instanceof Object)) return FAILED;
  if (rest.length > 0) {
    const inner = edit(read(holder, [key]), rest, op, value);
    return inner === FAILED ? FAILED : edit(holder, [key], 'replace', inner);
  }
  if (!Array.isArray(holder)) {
    if (op !== 'remove') return { ...holder, [key]: value };
    const { [key]: _, ...others } = holder as Fields;
    return Object.hasOwn(holder, key) ? others : FAILED;
  }
  if (key === '-' && op === 'add') return [...holder, value];
  const size = holder.length + (op === 'add' ? 1 : 0);
  const index = Number(key) + (key.startsWith('-') && op !== 'replace' ? size : 0);
  if (!/^-?\d+$/.test(key) || index < 0 || index >= size) return FAILED;
  return [
    ...holder.slice(0, index),
    ...(op === 'remove' ? [] : [value]),
    ...holder.slice(index + (op === 'add' ? 0 : 1)),
  ];
}

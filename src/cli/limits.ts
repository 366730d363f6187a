/** Refuses input that is too large, before it can exhaust the memory. See docs/limits.md. */

import { closeSync, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { getHeapStatistics } from 'node:v8';
import {
  formatMegabytes,
  isSavedSession,
  MAX_DUMP_BYTES,
  MAX_HISTORY_BYTES,
  MAX_SCENARIO_BYTES,
  MAX_SESSION_BYTES,
} from '../sim/kube/config/inputLimits';
import { RefusalError } from './errors';

export interface SizeLimit {
  readonly maxBytes: number;
  /** What the input is, such as `a scenario`. */
  readonly subject: string;
  readonly fix: string;
}

export const SIZE_LIMITS = {
  scenario: {
    maxBytes: MAX_SCENARIO_BYTES,
    subject: 'a scenario',
    fix: 'shorten it, or pass a dump to "orrery explain" and a history to "orrery check"',
  },
  session: {
    maxBytes: MAX_SESSION_BYTES,
    subject: 'a saved session',
    fix: 'remove entries from the end of its timeline',
  },
  dump: {
    maxBytes: MAX_DUMP_BYTES,
    subject: 'a dump',
    fix: 'use -o yaml, which is less than half the size of -o json, and leave out finished pods with --field-selector status.phase!=Succeeded,status.phase!=Failed',
  },
  history: {
    maxBytes: MAX_HISTORY_BYTES,
    subject: 'a history',
    fix: 'split it by key, since each key is checked on its own',
  },
} as const satisfies Record<string, SizeLimit>;

/** Longer than the first line of a saved session. */
const HEAD_BYTES = 256;

/** A saved session may be larger than a written scenario. A pipe cannot be looked into first. */
export function getScenarioLimit(path: string): SizeLimit {
  if (path === '-' || !statSync(path, { throwIfNoEntry: false })?.isFile())
    return SIZE_LIMITS.scenario;
  const head = Buffer.alloc(HEAD_BYTES);
  const descriptor = openSync(path, 'r');
  try {
    readSync(descriptor, head);
  } finally {
    closeSync(descriptor);
  }
  return isSavedSession(head.toString()) ? SIZE_LIMITS.session : SIZE_LIMITS.scenario;
}

/** `bytes` is null for a stream, which is not read to its end. */
function createSizeRefusal(name: string, bytes: number | null, limit: SizeLimit) {
  const max = formatMegabytes(limit.maxBytes);
  const size = bytes === null ? `more than ${max}` : formatMegabytes(bytes);
  return new RefusalError(
    `${name} has ${size}, and ${limit.subject} may have at most ${max}; ${limit.fix}`,
  );
}

/** Refuses files that are too large together, before any of them is read. */
export function checkTotalSize(paths: readonly string[], limit: SizeLimit): void {
  const bytes = paths.reduce(
    (sum, path) => sum + (path === '-' ? 0 : access(path, () => statSync(path).size)),
    0,
  );
  if (bytes > limit.maxBytes) throw createSizeRefusal(paths.join(' + '), bytes, limit);
}

/** Words the file system's errors for the user. */
function access<T>(path: string, operation: () => T): T {
  try {
    return operation();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new RefusalError(
      code === 'ENOENT'
        ? `${path}: no such file; check the path, or use - for standard input`
        : `${path}: the file cannot be read (${code}); check the path and its permissions`,
    );
  }
}

const CHUNK_BYTES = 1024 * 1024;

/**
 * Reads a file, or standard input for `-`. A file's size is checked first, and a pipe is read only
 * until it passes the limit.
 */
export function readBytes(path: string, limit: SizeLimit): Uint8Array {
  const name = path === '-' ? 'standard input' : path;
  const descriptor = path === '-' ? 0 : access(path, () => openSync(path, 'r'));
  try {
    const stats = fstatSync(descriptor);
    if (stats.isDirectory()) throw new RefusalError(`${name} is a folder; name a file`);
    if (stats.size > limit.maxBytes) throw createSizeRefusal(name, stats.size, limit);
    let buffer = Buffer.allocUnsafe(stats.size + CHUNK_BYTES);
    for (let length = 0; length <= limit.maxBytes; ) {
      if (length === buffer.length)
        buffer = Buffer.concat([buffer], Math.min(2 * length, limit.maxBytes + 1));
      const count = readSync(descriptor, buffer, length, buffer.length - length, null);
      if (count === 0) return buffer.subarray(0, length);
      length += count;
    }
    throw createSizeRefusal(name, null, limit);
  } finally {
    if (path !== '-') closeSync(descriptor);
  }
}

/** V8 collects garbage before the heap is this full, unless most of it is in use. */
const MAX_HEAP_FRACTION = 0.85;

/**
 * Throws if Node's heap is nearly full, or would be after `neededBytes` more, because V8 ends a
 * process whose heap is full without a usable message.
 */
export function checkHeap(describeWork: () => string, neededBytes = 0): void {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  if (used + neededBytes < MAX_HEAP_FRACTION * limit) return;
  const megabytes = Math.round(limit / 2 ** 20);
  const suggested = 1_024 * Math.ceil((2 * (used + neededBytes)) / 2 ** 30);
  throw new RefusalError(
    `${describeWork()}: stopped, because Node's memory limit of ${megabytes} MB is not enough; raise it with NODE_OPTIONS=--max-old-space-size=${suggested}`,
  );
}

/** Lists the files that `orrery grade` reads. */

import { createReadStream, existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { MAX_FILE_MEGABYTES } from '../../scenario/grading/reasons';
import { type CollectedFile, isSystemFile } from '../../scenario/grading/submissions';
import { RefusalError } from '../errors';
import type { Io } from '../io';
import { readBytes, type SizeLimit } from '../limits';

export const FILE_LIMIT: SizeLimit = {
  maxBytes: MAX_FILE_MEGABYTES * 1024 * 1024,
  subject: 'an input of grade',
  fix: 'split it',
};

/** A source is a folder, a file, a link, or `-`. The files in `excluded` are left out of folders. */
export function collectFiles(
  sources: readonly string[],
  excluded: readonly string[],
  io: Io,
): CollectedFile[] {
  const seen = new Set(
    excluded.filter((path) => existsSync(path)).map((path) => realpathSync(path)),
  );
  function visit(path: string, isNamed: boolean): CollectedFile[] {
    const file = {
      path: path.replaceAll(sep, '/'),
      read: async () => readBytes(path, FILE_LIMIT),
      readRange: async (start: number, end: number) =>
        start === end ? new Uint8Array() : buffer(createReadStream(path, { start, end: end - 1 })),
    };
    try {
      const [stats, realPath] = [statSync(path), realpathSync(path)];
      // Symbolic links can form a cycle, and reading a pipe in a folder would never end.
      if (!isNamed && (seen.has(realPath) || !(stats.isFile() || stats.isDirectory()))) return [];
      seen.add(realPath);
      if (!stats.isDirectory()) return [{ ...file, size: stats.size }];
      return readdirSync(path)
        .filter((name) => !isSystemFile(name))
        .flatMap((name) => visit(join(path, name), false));
    } catch {
      // Reading fails too, which gives the file its row.
      return [{ ...file, size: 0 }];
    }
  }
  return sources.flatMap((source, i) => {
    if (existsSync(source)) return visit(source, true);
    if (source !== '-' && !source.includes('/hand-in/'))
      throw new RefusalError(`${source}: no such file or folder; check the path`);
    const bytes =
      source === '-'
        ? (io.readStdinBytes?.(FILE_LIMIT) ?? Buffer.from(io.readStdin()))
        : Buffer.from(source);
    const path = source === '-' ? 'stdin.csv' : `argument ${i + 1}`;
    return { path, size: bytes.length, read: async () => bytes };
  });
}

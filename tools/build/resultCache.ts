/** Keeps the results of slow computations between builds, one file for each. */

import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const CHECKSUM_BYTES = 32;

/** A result that is damaged or cannot be saved is computed again, so the cache only saves time. */
export class ResultCache {
  constructor(private readonly folder: string) {}

  /** `key` must be a hash of everything that the result depends on. */
  async getOrCompute(key: string, compute: () => Promise<Buffer>): Promise<Buffer> {
    const cached = this.read(key);
    if (cached !== null) return cached;
    const result = await compute();
    try {
      writeAtomically(join(this.folder, key), Buffer.concat([getChecksum(key, result), result]));
    } catch {
      // The next build computes the result again.
    }
    return result;
  }

  /** Deletes all other results, so that the cache does not grow with each change of the engine. */
  keepOnly(keys: ReadonlySet<string>): void {
    try {
      for (const name of readdirSync(this.folder).filter((it) => !keys.has(it)))
        rmSync(join(this.folder, name), { recursive: true, force: true });
    } catch {
      // A folder that could not be written has nothing to delete.
    }
  }

  private read(key: string): Buffer | null {
    try {
      const entry = readFileSync(join(this.folder, key));
      const result = entry.subarray(CHECKSUM_BYTES);
      return getChecksum(key, result).equals(entry.subarray(0, CHECKSUM_BYTES)) ? result : null;
    } catch {
      return null;
    }
  }
}

function getChecksum(key: string, result: Buffer): Buffer {
  return createHash('sha256').update(key).update(result).digest();
}

/** Writes under a hidden name and then renames, so that a running server never sends half a file. */
export function writeAtomically(path: string, content: string | Uint8Array): void {
  const draft = join(dirname(path), `.${randomUUID()}`);
  mkdirSync(dirname(path), { recursive: true });
  try {
    writeFileSync(draft, content);
    renameSync(draft, path);
  } finally {
    rmSync(draft, { force: true });
  }
}

/** The space that files occupy, on a disk or in a tmpfs. Both allocate whole blocks. */

import { sumBy } from '../../base/kernel/lists';
import type { FileEntry } from '../../kube/component-base/files';

const BLOCK_BYTES = 4_096;

export function roundUpToBlocks(bytes: number): number {
  return Math.ceil(bytes / BLOCK_BYTES) * BLOCK_BYTES;
}

/** Counts a character as a byte. Directories, links and deleted files (null) occupy nothing. */
export function getOccupiedBytes(entries: readonly (FileEntry | null)[]): number {
  return sumBy(entries, (entry) =>
    entry?.kind === 'file' ? roundUpToBlocks(entry.text?.length ?? 0) : 0,
  );
}

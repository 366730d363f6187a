/** Lists the files that hold a cluster's precomputed first seconds. They lie beside the worker's script. */

import type { Micros } from '../../sim/kernel/types';

export interface StoredStartFile {
  /** The `key` and `until` of the start in the file. */
  readonly key: string;
  readonly until: Micros;
  /** The file's name, which includes a hash of its contents. The file repeats it. */
  readonly name: string;
}

/**
 * A run takes the first file that fits it. tools/build/viteStoredStarts.ts replaces this list, which
 * stays empty in development and in Node.
 */
export const STORED_START_FILES: readonly StoredStartFile[] = [];

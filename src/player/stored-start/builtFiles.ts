/**
 * Lists the files that hold stored starts, the precomputed first seconds of a cluster's simulation.
 * The files are in the same directory as the worker's script.
 */

import type { Micros } from '../../sim/base/kernel/types';

export interface StoredStartFile {
  /** Identifies the runs that can use the file (see `getStartKey`). */
  readonly key: string;
  /** The simulated time up to which the start is precomputed. */
  readonly until: Micros;
  /**
   * The file's name, which includes a hash of the engine and the scenario. The name is also stored in the file.
   */
  readonly name: string;
}

/**
 * A run uses the first file whose `key` matches. The production build fills in this list (see
 * tools/build/viteScenarios.ts). It stays empty in development and in Node.
 */
export const STORED_START_FILES: readonly StoredStartFile[] = [];

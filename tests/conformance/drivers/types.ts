/** The interface that every conformance driver implements. */

/** A driver's report of a failed case. Drivers return `null` for a pass. */
export interface CaseFailure {
  readonly expected: unknown;
  readonly actual: unknown;
  readonly message: string;
}

/**
 * Runs one case of a vector file. Throws only if the case does not follow the format in its README.
 */
export interface Driver {
  (
    testCase: Record<string, unknown>,
    file: Record<string, unknown>,
  ): CaseFailure | null | Promise<CaseFailure | null>;
  /**
   * Names the unmodeled feature that the case needs, or returns '' if there is none. A case that
   * needs one is skipped.
   */
  lacks?(testCase: Record<string, unknown>): string;
  /** Called after the last case of a file, to release what its cases shared. */
  close?(): Promise<void>;
}

/** Options for `test` and `describe` that skip them with a reason, which the totals print. */

/** Vitest reads `skip` and `meta`, and Playwright reads `annotation`. */
export interface SkipOptions {
  readonly skip?: true;
  readonly meta?: { readonly skipReason: string };
  readonly annotation?: { readonly type: 'skip'; readonly description: string };
}

export function skipIf(isSkipped: boolean, reason: string): SkipOptions {
  if (!isSkipped) return {};
  return {
    skip: true,
    meta: { skipReason: reason },
    annotation: { type: 'skip', description: reason },
  };
}

/** Takes the result of a search for a real program, such as `findKubectl()`. */
export function skipIfMissing(program: { path: string } | { missing: string }): SkipOptions {
  return 'missing' in program ? skipIf(true, program.missing) : {};
}

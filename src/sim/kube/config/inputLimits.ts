/** Limits on what users bring. `npm run regenerate` writes them to docs/limits.md. */

const MEGABYTE = 1024 * 1024;

/** The largest realistic lesson is 100 KB. */
export const MAX_SCENARIO_BYTES = 2 * MEGABYTE;
/** A session of `serve` grows with every request, such as each renewal of a lease. */
export const MAX_SESSION_BYTES = 16 * MEGABYTE;
/** Ends the comment with which a saved session begins. */
export const SESSION_COMMENT = ', with the requests that its API server received';

/** `head` is the start of a scenario file. */
export function isSavedSession(head: string): boolean {
  return /^#[^\r\n]*/.exec(head)?.[0].endsWith(SESSION_COMMENT) === true;
}

/** For all files of a dump together. V8's longest string has 512 M characters. */
export const MAX_DUMP_BYTES = 500 * MEGABYTE;
/** About a million entries of a Jepsen history. */
export const MAX_HISTORY_BYTES = 100 * MEGABYTE;

export const MAX_NODES = 1_000;
/** For the `scale` action. A manifest may ask for any number, as in Kubernetes. */
export const MAX_SCALE_REPLICAS = 10_000;

/** Rounds up, so that a size above a limit never reads as the limit. */
export function formatMegabytes(bytes: number): string {
  return `${Math.ceil((10 * bytes) / MEGABYTE) / 10} MB`;
}

/** Logs errors that the UI does not display, and ignores those of canceled work. */

/** The player's messages for a call whose run was replaced or closed before it answered. */
const SUPERSEDED_MESSAGE = /^(another run was opened|the player was closed|open a run first)$/;
/** The browsers' and the bundler's messages for a request that did not reach the server. */
const DOWNLOAD_MESSAGE =
  /failed to fetch|load failed|NetworkError|dynamically imported|module script|Unable to preload/i;

/**
 * Writes an error to the console, and returns null to stand in for the missing result:
 * `await promise.catch(logError)`. Canceled work is no error, and the browser has already logged a
 * failed download.
 */
export function logError(error: unknown): null {
  const isDownload = error instanceof Error && DOWNLOAD_MESSAGE.test(error.message);
  if (!isCanceled(error) && !isDownload) console.error(error);
  return null;
}

/** Whether work failed only because it was aborted, or its run is no longer open. */
export function isCanceled(error: unknown): boolean {
  return (
    error instanceof Error &&
    (error.name === 'AbortError' || SUPERSEDED_MESSAGE.test(error.message))
  );
}

/** JavaScript can throw any value. */
export function toError(thrown: unknown): Error {
  return thrown instanceof Error ? thrown : new Error(String(thrown));
}

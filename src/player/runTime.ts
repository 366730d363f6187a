/**
 * Formats a simulated time. Truncates rather than rounds, so that it never shows a time that has
 * not been reached.
 */
export function formatRunTime(micros: number): string {
  const wholeMillis = Math.floor(micros / 1000);
  return `${(wholeMillis / 1000).toFixed(3)}\u00a0s`;
}

/** "Did you mean" suggestions for misspelled names. */

/**
 * Edit distance with adjacent transpositions (optimal string alignment), cut off above
 * `maxDistance`.
 */
function getEditDistance(a: string, b: string, maxDistance: number): number {
  if (Math.abs(a.length - b.length) > maxDistance) return maxDistance + 1;
  let previousRow: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const same = a[i - 1] === b[j - 1];
      let best = Math.min(
        (row[j] ?? 0) + 1,
        (next[j - 1] ?? 0) + 1,
        (row[j - 1] ?? 0) + (same ? 0 : 1),
      );
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1])
        best = Math.min(best, (previousRow[j - 2] ?? 0) + 1);
      next.push(best);
    }
    previousRow = row;
    row = next;
  }
  return row[b.length] ?? maxDistance + 1;
}

/** Returns the candidate closest to `input`, or null if none is close enough. */
export function findClosestMatch(
  input: string,
  candidates: Iterable<string>,
  maxDistance = Math.max(1, Math.floor(input.length / 3)),
): string | null {
  let best: { readonly name: string; readonly editDistance: number } | null = null;
  for (const name of candidates) {
    const editDistance = getEditDistance(input.toLowerCase(), name.toLowerCase(), maxDistance);
    if (editDistance <= maxDistance && (best === null || editDistance < best.editDistance))
      best = { name, editDistance };
  }
  return best?.name ?? null;
}

/** Returns `did you mean "partition"?`, or else lists the candidates. */
export function formatSuggestion(input: string, candidates: readonly string[]): string {
  const closest = findClosestMatch(input, candidates);
  if (closest !== null) return `did you mean "${closest}"?`;
  return candidates.length === 0 ? '' : `expected one of: ${candidates.join(', ')}`;
}

/** maxSurge and maxUnavailable in pods (deployment_util.go, ResolveFenceposts): controllers and drawings count alike. */

type Part = number | string;

/** What may be too many and too few while a Deployment rolls; null = a part is neither a number nor a percentage. */
export function fenceposts(
  { maxSurge = 0, maxUnavailable = 0 }: { maxSurge?: Part; maxUnavailable?: Part },
  desired: number,
): { readonly surge: number; readonly unavailable: number } | null {
  const surge = partOf(maxSurge, desired, Math.ceil);
  const unavailable = partOf(maxUnavailable, desired, Math.floor);
  if (surge === null || unavailable === null) return null;
  // Rounding may leave nothing on both sides, and it could never move.
  return { surge, unavailable: surge === 0 && unavailable === 0 ? 1 : unavailable };
}

export function partOf(part: Part, whole: number, round: (value: number) => number): number | null {
  if (typeof part === 'number') return part;
  const match = /^(\d+)%$/.exec(part);
  return match === null ? null : round((Number(match[1]) * whole) / 100);
}

/** How many pods a Deployment has at most while it rolls, and how many it keeps available. */
export function limitsOf(update: Parameters<typeof fenceposts>[0], desired: number) {
  const { surge = 0, unavailable = 0 } = fenceposts(update, desired) ?? {};
  return { most: desired + surge, least: Math.max(0, desired - unavailable) };
}

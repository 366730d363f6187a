/**
 * Resolves maxSurge and maxUnavailable to pod counts, so that controllers and figures count alike
 * (deployment_util.go, ResolveFenceposts).
 */

type IntOrPercent = number | string;

/**
 * Returns how many extra and unavailable pods a rollout allows; null = a value is neither a number
 * nor a percentage.
 */
export function resolveFenceposts(
  { maxSurge = 0, maxUnavailable = 0 }: { maxSurge?: IntOrPercent; maxUnavailable?: IntOrPercent },
  desired: number,
): { readonly surge: number; readonly unavailable: number } | null {
  const surge = resolveIntOrPercent(maxSurge, desired, Math.ceil);
  const unavailable = resolveIntOrPercent(maxUnavailable, desired, Math.floor);
  if (surge === null || unavailable === null) return null;
  // Rounding can make both zero, which would block the rollout.
  return { surge, unavailable: surge === 0 && unavailable === 0 ? 1 : unavailable };
}

export function resolveIntOrPercent(
  value: IntOrPercent,
  total: number,
  round: (value: number) => number,
): number | null {
  if (typeof value === 'number') return value;
  const match = /^(\d+)%$/.exec(value);
  return match === null ? null : round((Number(match[1]) * total) / 100);
}

/** Returns the maximum number of pods during a rollout, and the minimum that stay available. */
export function getRolloutLimits(update: Parameters<typeof resolveFenceposts>[0], desired: number) {
  const { surge = 0, unavailable = 0 } = resolveFenceposts(update, desired) ?? {};
  return { most: desired + surge, least: Math.max(0, desired - unavailable) };
}

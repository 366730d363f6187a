import type { State } from './store';

/** The range of speeds in a scenario that has a rate of its own. */
const RELATIVE_RATES = { min: 0.25, max: 4 };

/**
 * Returns how many times faster than normal captions and command steps play. A scenario's own rate,
 * such as 0.1 for an election, suits its clock and not its reader, so it counts as normal.
 */
export function getStoryRate({ view: { rate }, run }: Pick<State, 'view' | 'run'>): number {
  if (rate === 'events') return 1;
  const normal = run?.input.scenario.rate ?? 1;
  if (normal === 1) return rate;
  return Math.min(RELATIVE_RATES.max, Math.max(RELATIVE_RATES.min, rate / normal));
}

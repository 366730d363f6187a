/** The sign in front of each reason that a card lists. */

import type { Queries } from '../../player/types';

type Reason = NonNullable<Queries['explain']['response']>['reasons'][number];

/**
 * Returns ✓ for a condition that is met, and ✕ for one that is not. A node that was not chosen gets
 * = if its score tied for first. Anything that is neither good nor bad gets ·.
 */
export function getReasonSign({ code, holds, values }: Reason, reasons: readonly Reason[]): string {
  // This reason only quotes the kubelet's latest Event, which may be good or bad news.
  if (code === 'saidLast') return '·';
  if (holds) return '✓';
  if (code !== 'total') return '✕';
  // What remains is the total score of a node that was not chosen.
  const chosenNode = reasons.find((other) => other.code === 'total' && other.holds);
  return chosenNode?.values.total === values.total ? '=' : '·';
}

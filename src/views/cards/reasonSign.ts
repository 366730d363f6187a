/** The sign in front of each reason that a card lists. */

import type { Queries } from '../../player/types';

type Reason = NonNullable<Queries['explain']['response']>['reasons'][number];

/** ✓ holds and ✕ blocks. = is a node that tied for first, and · is neither good nor bad. */
export function getReasonSign({ code, holds, values }: Reason, reasons: readonly Reason[]): string {
  // This reason only quotes the kubelet's latest Event, which may be good or bad news.
  if (code === 'saidLast') return '·';
  if (holds) return '✓';
  if (code !== 'total') return '✕';
  // What remains is the total score of a node that was not chosen.
  const chosenNode = reasons.find((other) => other.code === 'total' && other.holds);
  return chosenNode?.values.total === values.total ? '=' : '·';
}

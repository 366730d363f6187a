import type { Queries } from '../../player/types';

type Reason = NonNullable<Queries['explain']['response']>['reasons'][number];

/** ✓ holds and ✕ blocks. = is a node that tied for first, and · is neither good nor bad. */
export function getReasonSign({ code, holds, values }: Reason, all: readonly Reason[]): string {
  // A kubelet's latest Event may well be an error.
  if (code === 'saidLast') return '·';
  if (holds) return '✓';
  if (code !== 'total') return '✕';
  const chosen = all.find((other) => other.code === 'total' && other.holds);
  return chosen?.values.total === values.total ? '=' : '·';
}

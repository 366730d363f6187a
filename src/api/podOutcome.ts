/** What `explainPod` and `orrery explain` have in common. */

import { SHORT_DUMP_COMMAND } from '../explain/pending/describeDiagnosis';
import { type Diagnosis, listPods } from '../explain/pending/diagnosis';
import { type Dump, hasUnreadableObjects } from '../explain/pending/dump';
import type { ReplicaFit } from '../explain/pending/remedies';
import type { PodExplanation } from './types';

export function getPodOutcome(
  { state, isCertain, isUnseen, isNodeMissing, wanted }: Diagnosis,
  { count, next }: ReplicaFit,
): PodExplanation['verdict'] {
  if (isNodeMissing) return 'pending';
  if (state === 'noNodes' || state === 'otherScheduler') return 'unknown';
  if (state !== 'fits')
    return ['placed', 'starting', 'ended', 'deleted'].includes(state) ? 'ok' : 'pending';
  if (count < (wanted ?? 0)) return next === null ? 'unknown' : 'pending';
  return isCertain && !isUnseen ? 'ok' : 'unknown';
}

export function formatPodNotFound(
  dump: Dump,
  name: string,
  nearMatches: readonly string[],
): string {
  const problem = name === '' ? 'name a pod' : `"${name}" does not match exactly one pod`;
  return `${problem}; ${suggestPods(dump, nearMatches)}`;
}

function suggestPods(dump: Dump, nearMatches: readonly string[]): string {
  if (nearMatches.length > 0) return `did you mean ${formatNames(nearMatches)}?`;
  const pods = listPods(dump);
  const waiting = pods.filter(({ isWaiting }) => isWaiting).map(({ key }) => key);
  if (hasUnreadableObjects(dump) && waiting.length === 0)
    return 'fix the parts of the dump that could not be read';
  if (pods.length === 0) return `the dump has no pods; create it with ${SHORT_DUMP_COMMAND}`;
  return waiting.length === 0
    ? `none of the ${pods.length} pods is Pending`
    : `these are Pending: ${formatNames(waiting)}`;
}

/** Text lists at most this many names and rows. */
export const MAX_LISTED = 24;

export function formatNames(names: readonly string[]): string {
  const rest = names.length - MAX_LISTED;
  return `${names.slice(0, MAX_LISTED).join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`;
}

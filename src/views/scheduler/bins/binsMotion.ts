/**
 * Chooses the phases of a scheduling attempt in BinsPicture.tsx. An attempt takes about a millisecond, so
 * simulated time pauses while one caption per phase (queue, filter, score, bind) drives the motion.
 */

import type { BinsDetails } from '../../../explain/captions/scheduler/bins/types';
import type { Caption } from '../../../explain/captions/types';
import type { AttemptVerdicts } from '../../../sim/cluster/inspection/scheduler/verdicts';
import type { BinsCluster, BinsInput, Phase } from './binsModel';

const MOTION_SECONDS = 1.1;

const PHASES_BY_KIND: Readonly<Record<string, readonly [Phase, Phase]>> = {
  queue: ['queue', 'queue'],
  filter: ['queue', 'filter'],
  score: ['filter', 'score'],
  preempt: ['filter', 'score'],
  bind: ['score', 'done'],
};

/**
 * Chooses the scheduling attempt to show. A placed pod's results stay until the user's next action,
 * which may outdate them. A newly added pod takes over from any other.
 */
export function applyCaption(
  cluster: BinsCluster,
  latest: AttemptVerdicts | null,
  caption: Caption | undefined,
): Pick<BinsInput, 'cluster' | 'attempt' | 'arrivingPod'> {
  const details: BinsDetails = caption?.details ?? {};
  if (details.arrivingPod) return { cluster, attempt: null, arrivingPod: details.arrivingPod };
  const isOutdated = caption !== undefined && caption.kind !== 'opening' && latest?.node !== '';
  const attempt = details.attempt ?? (isOutdated ? null : latest);
  const hasPod = cluster.pods.some(({ id }) => id === attempt?.podId);
  return { cluster, attempt: hasPod ? attempt : null };
}

/** Returns the phases between which a caption moves the picture. */
export function getCaptionPhases(caption: Caption | undefined): readonly [Phase, Phase] {
  const { isAdded, isBinding }: BinsDetails = caption?.details ?? {};
  if (isBinding) return ['score', 'score'];
  if (caption?.kind === 'queue' && isAdded) return ['draft', 'queue'];
  return PHASES_BY_KIND[caption?.kind ?? ''] ?? ['done', 'done'];
}

/**
 * Converts a caption's progress to the animation's, which ends earlier to leave time for reading.
 */
export function getMotionShare({ holdSeconds }: Caption, progress: number): number {
  return Math.min(1, progress * Math.max(1, holdSeconds / MOTION_SECONDS));
}

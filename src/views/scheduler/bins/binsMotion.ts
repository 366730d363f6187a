/** An attempt takes a millisecond, so the picture shows its phases while their captions hold. */

import type { PlacementDetails } from '../../../player/captions/placement/types';
import type { Caption } from '../../../player/captions/types';
import type { AttemptVerdicts } from '../../../sim/scheduler/verdicts';
import { interpolateMarks } from '../../../viz/interpolateMarks';
import type { Mark } from '../../../viz/marks';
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
 * Chooses the attempt to show. The verdicts on a placed pod stay until the next touch, which may
 * outdate them. An added pod appears with its `queue` caption, in which it leaves the controls.
 */
export function applyCaption(
  cluster: BinsCluster,
  latest: AttemptVerdicts | null,
  caption: Caption | undefined,
): Pick<BinsInput, 'cluster' | 'attempt'> {
  const details: PlacementDetails = caption?.details ?? {};
  const isOutdated = caption !== undefined && caption.kind !== 'opening' && latest?.node !== '';
  const attempt = details.attempt ?? (isOutdated ? null : latest);
  const pods = cluster.pods.filter(({ id }) => id !== details.arrivingPod);
  const hasPod = pods.some(({ id }) => id === attempt?.podId);
  return { cluster: { ...cluster, pods }, attempt: hasPod ? attempt : null };
}

/** Returns the phases between which a caption moves the picture. */
export function getCaptionPhases(caption: Caption | undefined): readonly [Phase, Phase] {
  const { isAdded, isBinding }: PlacementDetails = caption?.details ?? {};
  if (isBinding) return ['score', 'score'];
  if (caption?.kind === 'queue' && isAdded) return ['draft', 'queue'];
  return PHASES_BY_KIND[caption?.kind ?? ''] ?? ['done', 'done'];
}

/** The motion ends before the hold does, which leaves time to read the result. */
export function getMotionShare({ holdSeconds }: Caption, progress: number): number {
  return Math.min(1, progress * Math.max(1, holdSeconds / MOTION_SECONDS));
}

/** Pods travel. A verdict or a line that changes does so at once, and new verdicts come in turn. */
export function blendBins(from: readonly Mark[], to: readonly Mark[], share: number): Mark[] {
  const verdicts = to.filter(({ key }) => key.startsWith('verdict/'));
  const timed = to.map((mark): Mark => {
    const turn = verdicts.indexOf(mark);
    if (turn < 0) return mark;
    return { ...mark, timeSpan: [turn / verdicts.length, (turn + 0.5) / verdicts.length] };
  });
  const finalByKey = new Map(to.map((mark) => [mark.key, mark]));
  const start = from.map((mark) =>
    /^(verdict|line)\//.test(mark.key) ? (finalByKey.get(mark.key) ?? mark) : mark,
  );
  return interpolateMarks(start, timed, share).map((mark) => {
    const growth = mark.height - (finalByKey.get(mark.key) ?? mark).height;
    const isTraveling = mark.key.startsWith('pod/') && Math.abs(growth) > 0.01;
    return isTraveling ? keepOnlyName(mark) : mark;
  });
}

/** A pod changes its size on the way, so its other lines have no place. */
function keepOnlyName(mark: Mark): Mark {
  const texts = (mark.texts ?? []).slice(0, 1).map((name) => ({ ...name, y: mark.height / 2 }));
  return { ...mark, parts: [], texts };
}

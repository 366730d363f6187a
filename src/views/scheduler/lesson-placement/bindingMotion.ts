/**
 * Scoring and binding take about a millisecond together, so one transition of the lessons'
 * scheduling figure has both. It is played in two parts, so that the cause comes before its effect.
 */

import { interpolateMarks } from '../../../viz/interpolateMarks';
import type { Mark } from '../../../viz/marks';
import { getPlacementSubjects, isUnscheduled, type PlacementInput } from './placementContext';

/** The part of the transition after which the pod leaves. */
const DEPARTURE = 0.5;

/** Whether the step shows the points of a waiting pod that has its node in `next`. */
export function isBindingScoredPod(
  { instant, show }: PlacementInput,
  next: PlacementInput['instant']['objects'],
): boolean {
  if (!show.has('terms') || show.has('spread')) return false;
  const { subject, review } = getPlacementSubjects(instant, show);
  if (subject === null || !isUnscheduled(subject) || !review?.node) return false;
  const { pods } = getPlacementSubjects({ ...instant, objects: next }, show);
  return pods.some((item) => item.id === subject.id && !isUnscheduled(item));
}

export function interpolateInTwoParts(
  from: readonly Mark[],
  decided: readonly Mark[],
  to: readonly Mark[],
  share: number,
): Mark[] {
  return share < DEPARTURE
    ? interpolateMarks(from, decided, share / DEPARTURE)
    : interpolateMarks(decided, to, (share - DEPARTURE) / (1 - DEPARTURE));
}

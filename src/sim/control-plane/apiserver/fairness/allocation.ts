/**
 * API Priority and Fairness: divides an API server's seats (units of concurrency) among its
 * priority levels according to their demand (apiserver pkg/util/flowcontrol:
 * `updateBorrowingLocked` in apf_controller.go, and conc_alloc.go).
 */

import { sumBy } from '../../../base/kernel/lists';
import type { PriorityLevelState } from './types';

type Level = Pick<PriorityLevelState, 'seats' | 'bounds' | 'peakDemand' | 'smoothedDemand'>;

/** Lets a level without any demand or guarantee still get seats that no other level can take. */
const MIN_TARGET = 0.001;

const isExempt = ({ seats }: Level): boolean => seats === null;

/**
 * Returns the seats that a level does not lend in the next period: as many of its own as it has just
 * needed. An exempt level keeps all that it needed, also beyond its own.
 */
export function getGuaranteedSeats(level: Level): number {
  const { bounds, peakDemand } = level;
  const needed = isExempt(level) ? peakDemand : Math.min(bounds.nominal, peakDemand);
  return Math.max(bounds.lower, needed);
}

/** Returns a function that gives the new limit of each of the `levels` that is not exempt. */
export function allocateSeats(levels: readonly Level[]): (level: Level) => number {
  const limited = levels.filter((level) => !isExempt(level));
  const total = sumBy(levels, ({ bounds }) => bounds.nominal);
  const leftByExempt = total - sumBy(levels.filter(isExempt), getGuaranteedSeats);
  const lowerSum = sumBy(limited, ({ bounds }) => bounds.lower);
  const guaranteedSum = sumBy(limited, getGuaranteedSeats);
  if (leftByExempt <= lowerSum) return ({ bounds }) => bounds.lower;
  if (leftByExempt <= guaranteedSum) {
    // Not all guarantees can be met, so each level gets the same fraction of its lendable part.
    const fraction = (leftByExempt - lowerSum) / (guaranteedSum - lowerSum);
    return (level) => {
      const { lower } = level.bounds;
      return lower + Math.round((getGuaranteedSeats(level) - lower) * fraction);
    };
  }
  // Kubernetes divides the whole total here, without subtracting the exempt levels' seats.
  const factor = findFairFactor(limited, total);
  return (level) => Math.round(scaleTarget(level, factor));
}

function getTarget(level: Level): number {
  return Math.max(MIN_TARGET, getGuaranteedSeats(level), level.smoothedDemand);
}

function scaleTarget(level: Level, factor: number): number {
  const seats = Math.max(getGuaranteedSeats(level), factor * getTarget(level));
  return Math.min(level.bounds.upper, seats);
}

/**
 * Returns the factor at which the levels' scaled targets add up to `total`. That sum grows linearly,
 * except for a bend at each factor where a level meets one of its bounds.
 */
function findFairFactor(levels: readonly Level[], total: number): number {
  const sumAt = (factor: number) => sumBy(levels, (level) => scaleTarget(level, factor));
  const bends = levels.flatMap((level) => [
    getGuaranteedSeats(level) / getTarget(level),
    level.bounds.upper / getTarget(level),
  ]);
  let previous = 0;
  for (const bend of new Set(bends.sort((a, b) => a - b))) {
    if (sumAt(bend) >= total) {
      const slope = (sumAt(bend) - sumAt(previous)) / (bend - previous);
      return previous + (total - sumAt(previous)) / slope;
    }
    previous = bend;
  }
  return previous;
}

/** Plays a sequence on both sides, finds the steps that differ, and shrinks a difference. */

import { canonicalJson } from '../../src/sim/base/kernel/json';
import type { PlayedStep, Sequence, Target } from './target';

/** The first place at which two masked outcomes differ. */
export interface Mismatch {
  /** A path such as `body.spec.ports[0].port`. */
  readonly path: string;
  readonly real: unknown;
  readonly orrery: unknown;
}

export interface ComparedStep<Step, Outcome> extends PlayedStep<Step, Outcome> {
  readonly mismatch: Mismatch | null;
}

export interface Comparer<Step, Outcome> {
  readonly target: Target<Step, Outcome>;
  readonly openSequence: () => Promise<Sequence<Step, Outcome>>;
}

export function findMismatch(real: unknown, orrery: unknown, path = ''): Mismatch | null {
  if (canonicalJson(real ?? null) === canonicalJson(orrery ?? null)) return null;
  if (isContainer(real) && isContainer(orrery) && Array.isArray(real) === Array.isArray(orrery))
    for (const key of new Set([...Object.keys(real), ...Object.keys(orrery)])) {
      const inner = Array.isArray(real) ? `${path}[${key}]` : `${path}${path && '.'}${key}`;
      const mismatch = findMismatch(real[key], orrery[key], inner);
      if (mismatch !== null) return mismatch;
    }
  return { path, real, orrery };
}

function isContainer(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

/** Plays the steps until they end or the states of the two sides diverge. */
export async function compareSequence<Step, Outcome>(
  { target, openSequence }: Comparer<Step, Outcome>,
  steps: readonly Step[],
): Promise<ComparedStep<Step, Outcome>[]> {
  const sequence = await openSequence();
  const compared: ComparedStep<Step, Outcome>[] = [];
  for (const step of steps) {
    const played = { step, ...(await sequence.play(step)) };
    const mismatch = findMismatch(target.mask(played.real, step), target.mask(played.orrery, step));
    compared.push({ ...played, mismatch });
    if (mismatch !== null && target.hasDiverged(played)) break;
  }
  await sequence.close();
  return compared;
}

/**
 * Shrinks a sequence whose last step differs: drops earlier steps in ever smaller chunks, then
 * simplifies each remaining step. A candidate counts if its last step differs at the same path.
 * It plays at most `budget` steps, because each one goes to the real system.
 */
export async function shrinkDifference<Step, Outcome>(
  comparer: Comparer<Step, Outcome>,
  found: readonly ComparedStep<Step, Outcome>[],
  budget: number,
): Promise<readonly ComparedStep<Step, Outcome>[]> {
  const { target } = comparer;
  const getSignature = (last: ComparedStep<Step, Outcome> | undefined) =>
    last && [last.mismatch?.path, target.isRejected(last.real), target.isRejected(last.orrery)];
  const signature = String(getSignature(found.at(-1)));
  let best = found;
  let stepsLeft = budget;
  const getSteps = () => best.map(({ step }) => step);
  const tryCandidate = async (steps: readonly Step[]) => {
    if (steps.length > stepsLeft) return false;
    stepsLeft -= steps.length;
    const compared = await compareSequence(comparer, steps);
    const isSame = String(getSignature(compared[steps.length - 1])) === signature;
    if (isSame) best = compared;
    return isSame;
  };
  const dropChunks = async (size: number) => {
    for (let end = best.length - 1; end > 0; end -= size)
      await tryCandidate(getSteps().filter((_, i) => i < end - size || i >= end));
  };
  for (let size = best.length - 1; size > 0; size = size === 1 ? 0 : Math.ceil(size / 2))
    await dropChunks(size);
  const simplifyOnce = async (index: number) => {
    for (const simpler of target.simplify?.(getSteps()[index] as Step) ?? [])
      if (await tryCandidate(getSteps().with(index, simpler))) return true;
    return false;
  };
  for (let index = best.length - 1; index >= 0; index -= 1) while (await simplifyOnce(index));
  return best;
}

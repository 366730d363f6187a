/** One run of the differential test: generate, compare, shrink, write vectors. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Comparer, compareSequence, type Mismatch, shrinkDifference } from './compare';
import { Programs } from './programs';
import { Random } from './random';
import type { Target } from './target';

export interface RunOptions {
  readonly name: string;
  readonly seed: number;
  readonly steps: number;
  /** The number of differences to shrink. The others are written as they were found. */
  readonly shrink: number;
  /** The folder for vectors. */
  readonly out: string;
}

export interface Difference extends Mismatch {
  /** The steps that lead to the difference. The last one differs. */
  readonly steps: readonly string[];
  /** The real system rejected the step, and Orrery accepted it. */
  readonly isWronglyAccepted: boolean;
  readonly vector: string;
}

export interface Report {
  readonly target: string;
  readonly seed: number;
  readonly sequences: number;
  readonly steps: number;
  readonly agreed: number;
  /** The number of steps that the real system rejected. */
  readonly rejected: number;
  readonly wronglyAccepted: number;
  /** The number of differences that a second play did not show. They count as agreement. */
  readonly raced: number;
  readonly differences: readonly Difference[];
}

/** The most steps that shrinking one difference may play. */
const SHRINK_BUDGET_STEPS = 120;

export async function runDifferential<Step, Outcome>(
  target: Target<Step, Outcome>,
  options: RunOptions,
  onDifference: (difference: Difference) => void = () => {},
): Promise<Report> {
  const programs = new Programs();
  try {
    const openSequence = await target.start(programs);
    return await compareSequences({ target, openSequence }, options, onDifference);
  } catch (error) {
    // A server that has exited explains a lost connection.
    programs.checkRunning();
    throw error;
  } finally {
    await programs.stop();
  }
}

async function compareSequences<Step, Outcome>(
  comparer: Comparer<Step, Outcome>,
  { name, seed, steps: maxSteps, shrink, out }: RunOptions,
  onDifference: (difference: Difference) => void,
): Promise<Report> {
  const { target } = comparer;
  const differences: Difference[] = [];
  let [sequences, steps, rejected, raced] = [0, 0, 0, 0];
  while (steps < maxSteps) {
    sequences += 1;
    const generated = target.generate(new Random(seed, `sequence ${sequences}`));
    const play = () => compareSequence(comparer, generated.slice(0, maxSteps - steps));
    const first = await play();
    const second = target.hasRaces && countMismatches(first) > 0 ? await play() : first;
    const compared = countMismatches(second) < countMismatches(first) ? second : first;
    raced += countMismatches(first) - countMismatches(compared);
    steps += compared.length;
    for (const [index, { mismatch, real, orrery }] of compared.entries()) {
      if (target.isRejected(real)) rejected += 1;
      if (mismatch === null) continue;
      const found = compared.slice(0, index + 1);
      const budget = differences.length < shrink ? SHRINK_BUDGET_STEPS : 0;
      const shrunk = await shrinkDifference(comparer, found, budget);
      const id = `${name}-${seed}-${sequences}-${index + 1}`;
      const vector = join(out, target.area, `${id}.json`);
      mkdirSync(join(out, target.area), { recursive: true });
      writeFileSync(vector, `${JSON.stringify(target.toVector(id, shrunk), null, 1)}\n`);
      const difference = {
        ...(shrunk.at(-1)?.mismatch ?? mismatch),
        steps: shrunk.map(({ step }) => target.formatStep(step)),
        isWronglyAccepted: target.isRejected(real) && !target.isRejected(orrery),
        vector,
      };
      differences.push(difference);
      onDifference(difference);
    }
  }
  const wronglyAccepted = differences.filter(({ isWronglyAccepted }) => isWronglyAccepted).length;
  const agreed = steps - differences.length;
  return {
    target: name,
    seed,
    sequences,
    steps,
    agreed,
    rejected,
    wronglyAccepted,
    raced,
    differences,
  };
}

function countMismatches(steps: readonly { readonly mismatch: Mismatch | null }[]): number {
  return steps.filter(({ mismatch }) => mismatch !== null).length;
}

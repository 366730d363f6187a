/** Computes a whole lesson's "In a real cluster" blocks and the results of its task. */

import type { BranchLookup } from '../../player/branchCache';
import type { History } from '../../player/history';
import { createFinding, type Finding } from '../../scenario/format/findings';
import { isAttempt } from '../../scenario/run/attempts';
import { playAttempt } from '../lessons/attempt';
import type { AttemptResult, RealBlock } from '../protocol/types';
import { computeRealBlocks } from './realCluster';

export interface LessonMaterial {
  /** By step. */
  readonly real: readonly (readonly RealBlock[])[];
  /** By button of the summary; null for a button that only Explore shows. */
  readonly attempts: readonly (AttemptResult | null)[];
}

/** `history` must be complete. */
export async function computeLessonMaterial(
  history: History,
  getBranch: BranchLookup,
): Promise<LessonMaterial> {
  const { lesson, summary } = history.input.scenario;
  const real: RealBlock[][] = [];
  for (const i of lesson.keys()) real.push(await computeRealBlocks(history, getBranch, i));
  const attempts: (AttemptResult | null)[] = [];
  for (const button of summary?.actions ?? []) {
    const isPlayed = isAttempt(button) && (button.at ?? 0) <= history.computedUntil;
    attempts.push(isPlayed ? await playAttempt(history, button) : null);
  }
  return { real, attempts };
}

/** Reports the items that the run cannot supply, and the answers that it contradicts. */
export function findMaterialProblems({ real, attempts }: LessonMaterial): Finding[] {
  return [
    ...real.flatMap((blocks, i) =>
      blocks.flatMap(({ problem }, j) =>
        problem === undefined
          ? []
          : createFinding(['lesson', i, 'real', j, problem.field], problem.message, problem.fix),
      ),
    ),
    ...attempts.flatMap((result, i) => [
      ...(result?.expectations ?? []).flatMap(({ ok, path, expected, actual, hint }, j) =>
        ok
          ? []
          : createFinding(
              ['summary', 'actions', i, 'expect', j],
              `after this attempt, ${path} is ${JSON.stringify(actual)} (expected: ${expected})`,
              hint ?? 'change "at" or "after", or correct the answer and its expectation',
            ),
      ),
      ...(result?.missingFacts ?? []).map((name) =>
        createFinding(
          ['summary', 'actions', i, 'facts', name],
          `the fact ${name} has no value after this attempt`,
          'check its path, and use moments that happen before the attempt ends',
        ),
      ),
    ]),
  ];
}

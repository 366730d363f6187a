/** Benchmark of `orrery grade`. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { countUsableCores } from '../../src/cli/find/workerPool';
import { loadShippedLab, runGradeCommand } from '../../src/cli/grade';
import { processIo } from '../../src/cli/io';
import { createProgress } from '../../src/cli/progress';
import { createAssignment } from '../../src/protocols/assignment/formats';
import { createSolvedHandIn } from '../../tests/support/handIns';
import { type BenchResults, BenchUsageError, roundTo } from './measure';

/** One lab of each kind: building, troubleshooting, and one with a constraint and trials. */
const DEFAULT_LABS = ['first-deployment', 'pending-pods', 'survive-a-zone'];

/**
 * `npm run bench -- grade [N [LAB…]]` grades a quarter, a half and all of N hand-ins, each with the
 * reference solutions for its own seed. It measures wall time including the start of the threads,
 * so it needs idle cores.
 */
export async function benchGrade(count: number, ids: readonly string[]): Promise<BenchResults> {
  if (!Number.isInteger(count) || count < 1)
    throw new BenchUsageError('usage: bench grade [N [LAB…]]');
  const labs = ids.length > 0 ? [...ids] : DEFAULT_LABS;
  const assignment = createAssignment({ id: 'bench', title: 'Benchmark', labs });
  // Without `revisions`, the assignment has the same labs in every version that is compared.
  const documents = await Promise.all(labs.map((id) => loadShippedLab(id, { engine: 15 })));
  const folder = mkdtempSync(join(tmpdir(), 'orrery-grade-'));
  const [assignmentFile, handInsDir] = [join(folder, 'assignment.json'), join(folder, 'hand-ins')];
  const results: Record<string, number> = { cores: countUsableCores(), labs: labs.length };
  try {
    mkdirSync(handInsDir);
    writeFileSync(assignmentFile, JSON.stringify(assignment));
    let [written, previousSeconds] = [0, 0];
    for (const size of new Set([4, 2, 1].map((divisor) => Math.ceil(count / divisor)))) {
      const added = size - written;
      const progress = createProgress(processIo);
      for (; written < size; written += 1) {
        progress.update(() => `writing hand-in ${written + 1} of ${size}`);
        const handIn = createSolvedHandIn(assignment, `student ${written}`, documents);
        writeFileSync(join(handInsDir, `${written}.json`), JSON.stringify(handIn));
      }
      progress.clear();
      let output = '';
      const out = (text: string) => {
        output += text;
      };
      const startedAt = performance.now();
      await runGradeCommand([assignmentFile, handInsDir, '--json'], { ...processIo, out });
      const seconds = (performance.now() - startedAt) / 1_000;
      const rows: { labsPassed: number }[] = JSON.parse(output).rows;
      results[`${size} hand-ins, s`] = roundTo(seconds, 1);
      // Equal values for the last two sizes mean that the time grows linearly.
      results[`${size} hand-ins, s per added one`] = roundTo((seconds - previousSeconds) / added);
      results[`${size} hand-ins, labs passed`] = rows.reduce((sum, row) => sum + row.labsPassed, 0);
      previousSeconds = seconds;
    }
    return results;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

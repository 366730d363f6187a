/**
 * A mutant is a lab's solution with one small change. The files in right-mutants list those that
 * are right answers too, under the names that `npm run sim -- ID --prove` prints.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';
import type { Lab } from '../../../../src/scenario/format/labTypes';
import type { LabChecker } from '../../../../src/scenario/labs/checker';
import { tryMutants } from '../../../../src/scenario/labs/mutants';

const FOLDER = 'tests/unit/scenario/labs/right-mutants';
/** By the lab's id, and then by the mutant's name. */
const RIGHT_MUTANTS: Record<string, Record<string, string>> = Object.assign(
  {},
  ...readdirSync(FOLDER).map((file) => parse(readFileSync(`${FOLDER}/${file}`, 'utf8'))),
);

/** Lists the mutants of a lab's solution that pass, and are not known to be right answers. */
export async function findWrongPasses(
  id: string,
  lab: Lab,
  checker: LabChecker,
): Promise<string[]> {
  const { passed } = await tryMutants(lab, checker);
  return passed.filter((name) => !RIGHT_MUTANTS[id]?.[name]);
}

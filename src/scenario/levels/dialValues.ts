/**
 * After a level, dials let the student watch the real component with other values of the lab's
 * variables. This builds the scenario for such values.
 */

import { withSeed } from '../labs/seeds';
import type { WrittenLab, WrittenPart } from '../labs/withoutSolution';
import { readDocument } from '../read';
import type { Scenario } from '../types';

/** The chosen value of each variable, by its name. */
export type DialValues = Readonly<Record<string, string | number>>;

/** `document` must be a valid level. Returns null if it is not valid with these values. */
export function withDialValues(
  document: object,
  seed: number,
  values: DialValues,
): Scenario | null {
  const { lab } = document as WrittenLab;
  // A variable lists the values that a seed chooses from, so a list of one fixes it.
  const lists = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, [value]]));
  const fixValues = (part: WrittenPart) => ({
    ...part,
    variables: { ...part.variables, ...lists },
  });
  const variants = lab.variants && { variants: lab.variants.map(fixValues) };
  const result = readDocument(
    withSeed({ ...document, lab: { ...fixValues(lab), ...variants } }, seed),
  );
  return 'scenario' in result ? result.scenario : null;
}

/** Reads a level again with other values of its variables. */

import { withSeed } from '../labs/seeds';
import type { WrittenLab, WrittenPart } from '../labs/withoutSolution';
import { readDocument } from '../read';
import type { Scenario } from '../types';

/** By variable. */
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

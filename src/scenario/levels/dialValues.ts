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
  const lists = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, [value]]));
  const narrow = (part: WrittenPart) => ({ ...part, variables: { ...part.variables, ...lists } });
  const variants = lab.variants && { variants: lab.variants.map(narrow) };
  const read = readDocument(withSeed({ ...document, lab: { ...narrow(lab), ...variants } }, seed));
  return 'scenario' in read ? read.scenario : null;
}

/**
 * Builds the hard mode of a troubleshooting lab. A variant is a version of the lab that injects one
 * fault. Hard mode combines the faults of two variants, which must differ in their `group`.
 */

import type { LocalizedText } from '../../i18n/text';
import { applyMergePatch } from '../../sim/base/kernel/json';
import { randomUint32 } from '../../sim/base/kernel/random';
import type { WrittenPart } from './withoutSolution';

interface Grouped {
  readonly group?: unknown;
}

/** How long the cluster may take to recover after a repair, unless the lab sets `settle`. */
const DEFAULT_SETTLE = '30s';
const TWO_FAULTS = { en: 'There are two faults.', ko: '장애는 2개예요.' };

/** Returns the index pairs of all variants with different groups, with the lower index first. */
export function listPairs(variants: readonly Grouped[]): [number, number][] {
  const grouped = [...variants.entries()].filter(([, { group }]) => group !== undefined);
  return grouped.flatMap(([first, { group }]) =>
    grouped
      .filter(([second, other]) => second > first && other.group !== group)
      .map(([second]): [number, number] => [first, second]),
  );
}

/**
 * Shuffles deterministically. Seeds pick faults from the shuffled list, so that a student cannot
 * guess one seed's fault from the previous seed's.
 */
export function scramble<T>(items: readonly T[]): T[] {
  return items
    .map((item, index) => ({ item, key: randomUint32(0, 'lab/order', index) }))
    .sort((a, b) => a.key - b.key)
    .map(({ item }) => item);
}

/**
 * Returns a variant with the faults of both variants. The first fault may mask the second, so the
 * result shows the first variant's symptom. Its solution repairs the first fault, waits for the
 * cluster to settle, and then repairs the second.
 */
export function combineVariants(lab: WrittenPart, [first, second]: [number, number]): WrittenPart {
  const variants = lab.variants as readonly WrittenPart[];
  const [firstVariant = {}, secondVariant = {}] = [variants[first], variants[second]];
  const joinLists = (key: string) => [firstVariant[key] ?? [], secondVariant[key] ?? []].flat();
  const [firstRepair, secondRepair] = [
    firstVariant.solution ?? lab.solution,
    secondVariant.solution ?? lab.solution,
  ];
  const causes = [firstVariant.cause ?? lab.cause, secondVariant.cause ?? lab.cause];
  // The variants' `wrong` and `alternatives` solutions are left out, because they assume a single
  // fault.
  return {
    name: `pair-${first + 1}-${second + 1}`,
    variables: { ...firstVariant.variables, ...secondVariant.variables },
    cluster: applyMergePatch(firstVariant.cluster ?? {}, secondVariant.cluster ?? {}),
    objects: joinLists('objects'),
    timeline: joinLists('timeline'),
    hints: joinLists('hints'),
    symptom: joinTexts([firstVariant.symptom, TWO_FAULTS], ' '),
    ...(causes.some(Boolean) && { cause: joinTexts(causes, '\n\n') }),
    ...(Array.isArray(firstRepair) &&
      Array.isArray(secondRepair) && {
        solution: [...firstRepair, { wait: lab.settle ?? DEFAULT_SETTLE }, ...secondRepair],
      }),
  };
}

/** Joins texts per language. Each text is either one string for both languages, or `{ en, ko }`. */
function joinTexts(texts: readonly unknown[], separator: string): LocalizedText {
  const join = (lang: keyof LocalizedText) =>
    texts
      .flatMap((text) => (text ? String(Object(text)[lang] ?? Object(text).en ?? text).trim() : []))
      .join(separator);
  return { en: join('en'), ko: join('ko') };
}

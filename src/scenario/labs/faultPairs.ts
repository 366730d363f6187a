/**
 * Builds the hard setting of a troubleshooting lab. Each variant of the lab plants one fault, and a
 * hard run has the faults of two variants, which must be of different groups.
 */

import type { LocalizedText } from '../../i18n/text';
import { applyMergePatch } from '../../sim/kernel/json';
import { randomUint32 } from '../../sim/kernel/random';
import type { WrittenPart } from './withoutSolution';

interface Grouped {
  readonly group?: unknown;
}

/** How long the cluster gets to recover after a repair, unless the lab says otherwise. */
const DEFAULT_SETTLE = '30s';
const TWO_FAULTS = { en: 'There are two faults.', ko: '장애는 2개예요.' };

/** Returns the indexes of every two variants of different groups, the earlier variant first. */
export function listPairs(variants: readonly Grouped[]): [number, number][] {
  const grouped = [...variants.entries()].filter(([, { group }]) => group !== undefined);
  return grouped.flatMap(([first, { group }]) =>
    grouped
      .filter(([second, other]) => second > first && other.group !== group)
      .map(([second]): [number, number] => [first, second]),
  );
}

/** Shuffles in the same way each time, so that one seed's fault gives no hint of the next seed's. */
export function scramble<T>(items: readonly T[]): T[] {
  return items
    .map((item, index) => ({ item, key: randomUint32(0, 'lab/order', index) }))
    .sort((a, b) => a.key - b.key)
    .map(({ item }) => item);
}

/**
 * Returns one variant with the faults of both. The first may hide the second, so the pair has the
 * first's symptom, and the second is repaired once the first's repair has settled.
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
  // A variant's wrong and alternative solutions are left out: each is written for its fault alone.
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

/** A written text is one string for both languages, or a map of them. */
function joinTexts(texts: readonly unknown[], separator: string): LocalizedText {
  const join = (lang: keyof LocalizedText) =>
    texts
      .flatMap((text) => (text ? String(Object(text)[lang] ?? Object(text).en ?? text).trim() : []))
      .join(separator);
  return { en: join('en'), ko: join('ko') };
}

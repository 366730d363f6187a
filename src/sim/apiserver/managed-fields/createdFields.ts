/**
 * The fields of a new object. They depend on its layout rather than its values, so the pods of one
 * template or the Events of one component share a result.
 */

import { isJsonObject, isSameJson } from '../../kernel/json';
import { memoizeByIdentity } from '../../kernel/memoize';
import type { Shape } from './shapes';
import { type Comparison, compareValues } from './structuredMerge';

const MAX_LAYOUTS_PER_SHAPE = 4;

const getRecentLayouts = memoizeByIdentity(
  (_: Shape): { readonly example: unknown; readonly comparison: Comparison }[] => [],
);

/** Equals `compareValues(shape, {}, object, true)`. */
export function compareWithEmpty(shape: Shape, object: unknown): Comparison {
  const layouts = getRecentLayouts(shape);
  for (const { example, comparison } of layouts)
    if (hasSameLayout(example, object)) return comparison;
  const comparison = compareValues(shape, {}, object, true);
  if (layouts.unshift({ example: object, comparison }) > MAX_LAYOUTS_PER_SHAPE) layouts.pop();
  return comparison;
}

/**
 * Only strings may differ, unless they are Go's zero value of a string or a quantity, or are in a
 * list, where they may be keys.
 */
function hasSameLayout(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a === 'string' && typeof b === 'string')
    return a !== '' && b !== '' && a !== '0' && b !== '0';
  if (!isJsonObject(a) || !isJsonObject(b)) return isSameJson(a, b);
  for (const name in a) if (!hasSameLayout(a[name], b[name])) return false;
  for (const name in b) if (!Object.hasOwn(a, name)) return false;
  return true;
}

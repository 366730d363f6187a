/** Says in a sentence what a goal's check found. It leaves out expected values, which give the fix away. */

import type { LocalizedText } from '../../i18n/text';
import { describeValue, type Found, type Match, type PathRule } from './found';
import { describeChange, describeMatches, KUBERNETES_RULES } from './kubernetesRules';
import { MACHINE_RULES } from './machineRules';
import { STORE_RULES } from './storeRules';

interface FailedCheck {
  readonly path: string;
  readonly expected: string;
  readonly actual: unknown;
  readonly isObjectMissing?: true;
  readonly change?: { readonly kind: string; readonly what: string };
  readonly matches?: readonly Match[];
}

const RULES: readonly PathRule[] = [...KUBERNETES_RULES, ...MACHINE_RULES, ...STORE_RULES];

/** Code is in backticks. */
export function describeFound(check: FailedCheck): LocalizedText {
  const { expected, actual, isObjectMissing = false, change, matches } = check;
  const path = check.path.replace(/\[(\d+|\*)\]/g, '.$1');
  if (change && !isObjectMissing) return describeChange(path, change.kind, change.what);
  if (actual === 'unchanged' && expected.startsWith('is not'))
    return describeChange(path, 'unchanged', path);
  if (matches) return describeMatches(path, matches, expected === 'matches: 0');
  const value = actual === 'no such path' ? undefined : actual;
  const found: Found = {
    value,
    count: Number(value ?? 0),
    wanted: Number(/^(?:equals|at least) (\d+)/.exec(expected)?.[1] ?? 0),
    isObjectMissing,
  };
  // Only the rules for fields and keys can word the several values of a `*`.
  const isWorded =
    !Array.isArray(value) || /^(objects|endpoints)\.|\.(items|keys)\.|\.(serving|lead)$/.test(path);
  for (const [pattern, toSentence] of isWorded ? RULES : []) {
    const match = pattern.exec(path);
    if (match !== null) return toSentence(found, ...match.slice(1));
  }
  return describeValue({ en: `\`${path}\``, ko: `\`${path}\`` }, value);
}

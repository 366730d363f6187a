/**
 * Matches tolerations against taints (component-helpers scheduling/corev1/helpers.go, api
 * core/v1/toleration.go).
 */

import type { Pod, Taint, Toleration } from '../types';

export function podToleratesTaint(
  { spec: { tolerations = [] } }: Pick<Pod, 'spec'>,
  taint: Taint,
): boolean {
  return tolerations.some((toleration) => toleratesTaint(toleration, taint));
}

export function toleratesTaint(
  { effect, key = '', operator, value = '' }: Toleration,
  taint: Taint,
): boolean {
  if (effect !== undefined && effect !== taint.effect) return false;
  if (key !== '' && key !== taint.key) return false;
  if (operator === 'Exists') return true;
  if (operator === 'Gt' || operator === 'Lt')
    return compareNumbers(taint.value ?? '', operator, value);
  return (operator === undefined || operator === 'Equal') && value === (taint.value ?? '');
}

const DECIMAL_INTEGER = /^(0|-?[1-9]\d*)$/;

/** Only an API server with TaintTolerationComparisonOperators stores these operators. */
function compareNumbers(taintValue: string, operator: 'Gt' | 'Lt', value: string): boolean {
  if (!DECIMAL_INTEGER.test(taintValue) || !DECIMAL_INTEGER.test(value)) return false;
  return operator === 'Gt'
    ? BigInt(taintValue) > BigInt(value)
    : BigInt(taintValue) < BigInt(value);
}

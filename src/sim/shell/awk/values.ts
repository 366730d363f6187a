/** awk's values, and its operators on them. */

import { formatFloat } from '../commands/format';
import { UnsimulatedError } from '../limits';

/** Text from outside the program is a number if it looks like one. Null has not been set. */
export type AwkValue = number | string | { readonly input: string } | null;

export function toText(value: AwkValue): string {
  if (typeof value !== 'number') return typeof value === 'string' ? value : (value?.input ?? '');
  return Number.isSafeInteger(value) ? `${value}` : formatFloat(value, 'g', 6);
}

const NUMBER = /^\s*[-+]?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?\s*/i;

export function toNumber(value: AwkValue): number {
  return typeof value === 'number' ? value : Number(NUMBER.exec(toText(value))?.[0] ?? 0);
}

export function isNumeric(value: AwkValue): boolean {
  if (value === null || typeof value === 'number') return true;
  return typeof value !== 'string' && NUMBER.exec(value.input)?.[0] === value.input;
}

export function isTrue(value: AwkValue): boolean {
  return isNumeric(value) ? toNumber(value) !== 0 : toText(value) !== '';
}

const ARITHMETIC: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  // JavaScript's own powers may differ between engines.
  '^'(base, exponent) {
    if (!Number.isInteger(exponent) || Math.abs(exponent) > 128)
      throw new UnsimulatedError(`the exponent ${exponent} in awk`);
    let power = 1;
    for (let i = Math.abs(exponent); i > 0; i -= 1) power *= base;
    return exponent < 0 ? 1 / power : power;
  },
};

export function applyOperator(op: string, left: AwkValue, right: AwkValue): AwkValue {
  if (op === 'concat') return toText(left) + toText(right);
  const result = ARITHMETIC[op]?.(toNumber(left), toNumber(right));
  if (result !== undefined) {
    // mawk prints `inf`, and the other awks stop.
    if (!Number.isFinite(result))
      throw new UnsimulatedError('a division by zero or an overflow in awk');
    return result;
  }
  const convert = isNumeric(left) && isNumeric(right) ? toNumber : toText;
  const [a, b] = [convert(left), convert(right)];
  return Number(op === '!=' ? a !== b : op.includes(a === b ? '=' : a < b ? '<' : '>'));
}

/** awk's values, and its operators on them. */

import { formatFloat } from '../commands/format';
import { UnsimulatedError } from '../limits';

/**
 * `{ input }` is text from outside the program, such as a field, which counts as a number if it
 * looks like one. Null is the value of a variable that has not been set.
 */
export type AwkValue = number | string | { readonly input: string } | null;

const DEFAULT_PRECISION = 6;

export function toText(value: AwkValue): string {
  if (value === null) return '';
  if (typeof value === 'string') return value;
  if (typeof value === 'object') return value.input;
  // awk's default format for other numbers is `%.6g`.
  return Number.isSafeInteger(value) ? `${value}` : formatFloat(value, 'g', DEFAULT_PRECISION);
}

/** The decimal number at the start of a text, with the blanks around it. */
const NUMBER = /^\s*[-+]?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?\s*/i;
const MAX_EXPONENT = 128;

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
  // Multiplies, because the result of `**` may differ between JavaScript engines.
  '^'(base, exponent) {
    if (!Number.isInteger(exponent) || Math.abs(exponent) > MAX_EXPONENT)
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
    // Implementations differ here (mawk prints `inf`, the others abort), so it is not simulated.
    if (!Number.isFinite(result))
      throw new UnsimulatedError('a division by zero or an overflow in awk');
    return result;
  }
  return compare(op, left, right) ? 1 : 0;
}

/** Compares as numbers if both values are numeric, and otherwise as texts. */
function compare(op: string, left: AwkValue, right: AwkValue): boolean {
  const convert = isNumeric(left) && isNumeric(right) ? toNumber : toText;
  const [a, b] = [convert(left), convert(right)];
  if (op === '!=') return a !== b;
  if (a === b) return op === '==' || op === '<=' || op === '>=';
  return a < b ? op === '<' || op === '<=' : op === '>' || op === '>=';
}

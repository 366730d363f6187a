/**
 * Parses and formats quantities such as `500m`, `64Mi` and `1e3` (apimachinery
 * pkg/api/resource/quantity.go).
 */

export const MILLI_CPU_PER_CPU = 1_000;

const SUFFIXES: Readonly<Record<string, readonly [base: bigint, exponent: number]>> = {
  n: [10n, -9],
  u: [10n, -6],
  m: [10n, -3],
  '': [10n, 0],
  k: [10n, 3],
  M: [10n, 6],
  G: [10n, 9],
  T: [10n, 12],
  P: [10n, 15],
  E: [10n, 18],
  Ki: [2n, 10],
  Mi: [2n, 20],
  Gi: [2n, 30],
  Ti: [2n, 40],
  Pi: [2n, 50],
  Ei: [2n, 60],
};
const QUANTITY_PATTERN =
  /^([+-]?)(\d+(?:\.\d*)?|\.\d+)(?:([eE])([+-]?\d{1,3})|([KMGTPE]i|[numkMGTPE]|))$/;

/** Returns the value in billionths, the finest precision, rounded up; null = invalid. */
export function parseQuantityNanos(text: string): bigint | null {
  const match = QUANTITY_PATTERN.exec(text);
  if (match === null) return null;
  const [, sign, number = '', exponential, exponent = '0', suffix = ''] = match;
  const [integerPart = '', fraction = ''] = number.split('.');
  const [base, power] =
    exponential === undefined ? (SUFFIXES[suffix] ?? [10n, 0]) : [10n, Number(exponent)];
  let value = BigInt(integerPart + fraction) * 10n ** 9n;
  let divisor = 10n ** BigInt(fraction.length);
  if (power >= 0) value *= base ** BigInt(power);
  else divisor *= base ** BigInt(-power);
  const rounded = (value + divisor - 1n) / divisor;
  return sign === '-' ? -rounded : rounded;
}

/** Returns whole units such as bytes or pods, rounded up; 0 for an invalid quantity. */
export function toWholeUnits(text: string | undefined): number {
  return roundUpToUnit(text, 1_000_000_000n);
}

/** Returns thousandths, the unit for CPU, rounded up. */
export function toMilliValue(text: string | undefined): number {
  return roundUpToUnit(text, 1_000_000n);
}

const roundedCache = new Map<string, number>();

/** Cached, because the same few quantities are parsed for every pod and node. */
function roundUpToUnit(text: string | undefined, unit: bigint): number {
  if (text === undefined) return 0;
  const key = `${unit}/${text}`;
  let value = roundedCache.get(key);
  if (value === undefined) {
    const nanos = parseQuantityNanos(text) ?? 0n;
    value = Number(nanos > 0n ? (nanos + unit - 1n) / unit : nanos / unit);
    roundedCache.set(key, value);
  }
  return value;
}

/** Returns ParseQuantity's error message, or '' if the quantity is valid. */
export function getQuantityError(text: string): string {
  if (parseQuantityNanos(text.trim()) !== null) return '';
  return /^[+-]?(\d+(\.\d*)?|\.\d+)([eEinumkKMGTP]+)$/.test(text.trim())
    ? "unable to parse quantity's suffix"
    : "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
}

const canonicalCache = new Map<string, string>();

/**
 * Formats a quantity as the API server does: `0.5` is `500m`, `1024Mi` is `1Gi` and `2000M` is `2G`
 * (Quantity.CanonicalizeBytes). An invalid quantity is returned as is.
 */
export function canonicalizeQuantity(text: string): string {
  let result = canonicalCache.get(text);
  if (result === undefined) {
    result = canonicalize(text.trim());
    canonicalCache.set(text, result);
  }
  return result;
}

const DECIMAL_SUFFIXES = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E'] as const;
const BINARY_SUFFIXES = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'] as const;
const NANOS_PER_UNIT = 10n ** 9n;

function canonicalize(text: string): string {
  const nanos = parseQuantityNanos(text);
  return nanos === null ? text : formatInStyleOf(text, nanos);
}

/** Returns a negative number if `a` is less than `b`. */
export function compareQuantities(a: string, b: string): number {
  return Number((parseQuantityNanos(a) ?? 0n) - (parseQuantityNanos(b) ?? 0n));
}

/** The sum is binary or decimal like the first operand, unless that is zero (Quantity.Add). */
export function addQuantities(a: string, b: string): string {
  const first = parseQuantityNanos(a) ?? 0n;
  return formatInStyleOf(first === 0n ? b : a, first + (parseQuantityNanos(b) ?? 0n));
}

function formatInStyleOf(text: string, nanos: bigint): string {
  if (nanos === 0n) return '0';
  const size = nanos < 0n ? -nanos : nanos;
  // Small or fractional values with a binary suffix are written with a decimal one.
  if (text.endsWith('i') && size >= 1024n * NANOS_PER_UNIT && nanos % NANOS_PER_UNIT === 0n) {
    const [number, power] = factorOutPowers(
      nanos / NANOS_PER_UNIT,
      1024n,
      BINARY_SUFFIXES.length - 1,
    );
    return `${number}${BINARY_SUFFIXES[power]}`;
  }
  const [number, power] = factorOutPowers(nanos, 1000n, DECIMAL_SUFFIXES.length - 1);
  if (!/[eE][+-]?\d+$/.test(text)) return `${number}${DECIMAL_SUFFIXES[power]}`;
  const exponent = 3 * power - 9;
  return exponent === 0 ? String(number) : `${number}e${exponent}`;
}

/** Divides a number by `base` while it divides evenly, at most `maxPower` times. */
function factorOutPowers(
  number: bigint,
  base: bigint,
  maxPower: number,
): readonly [bigint, number] {
  let [rest, power] = [number, 0];
  while (power < maxPower && rest % base === 0n) {
    rest /= base;
    power += 1;
  }
  return [rest, power];
}

/** Quantities such as `500m`, `64Mi`, `1e3` (apimachinery pkg/api/resource/quantity.go). */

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
const QUANTITY = /^([+-]?)(\d+(?:\.\d*)?|\.\d+)(?:([eE])([+-]?\d{1,3})|([KMGTPE]i|[numkMGTPE]|))$/;

/** In billionths, the finest that there is; null = it is no quantity. Finer digits are rounded up. */
export function nanosOf(text: string): bigint | null {
  const match = QUANTITY.exec(text);
  if (match === null) return null;
  const [, sign, number = '', exponential, exponent = '0', suffix = ''] = match;
  const [whole = '', fraction = ''] = number.split('.');
  const [base, power] =
    exponential === undefined ? (SUFFIXES[suffix] ?? [10n, 0]) : [10n, Number(exponent)];
  let value = BigInt(whole + fraction) * 10n ** 9n;
  let divisor = 10n ** BigInt(fraction.length);
  if (power >= 0) value *= base ** BigInt(power);
  else divisor *= base ** BigInt(-power);
  const rounded = (value + divisor - 1n) / divisor;
  return sign === '-' ? -rounded : rounded;
}

/** Whole units, rounded up: bytes, pods, gigabytes of nothing. 0 for what is no quantity. */
export function unitsOf(text: string | undefined): number {
  return rounded(text, 1_000_000_000n);
}

/** Thousandths, rounded up: what a processor is counted in. */
export function milliValueOf(text: string | undefined): number {
  return rounded(text, 1_000_000n);
}

const known = new Map<string, number>();

/** The same few quantities are read again and again, for every pod and node. */
function rounded(text: string | undefined, unit: bigint): number {
  if (text === undefined) return 0;
  const key = `${unit}/${text}`;
  let value = known.get(key);
  if (value === undefined) {
    const nanos = nanosOf(text) ?? 0n;
    value = Number(nanos > 0n ? (nanos + unit - 1n) / unit : nanos / unit);
    known.set(key, value);
  }
  return value;
}

/** Why a text is no quantity, in the words of ParseQuantity; '' = it is one. */
export function quantityError(text: string): string {
  if (nanosOf(text.trim()) !== null) return '';
  return /^[+-]?(\d+(\.\d*)?|\.\d+)([eEinumkKMGTP]+)$/.test(text.trim())
    ? "unable to parse quantity's suffix"
    : "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
}

const canonical = new Map<string, string>();

/**
 * The way in which the API server writes a quantity: `0.5` is `500m`, `1024Mi` is `1Gi`, `2000M` is `2G`
 * (Quantity.CanonicalizeBytes). What is no quantity stays as it is.
 */
export function canonicalQuantity(text: string): string {
  let written = canonical.get(text);
  if (written === undefined) {
    written = canonicalize(text.trim());
    canonical.set(text, written);
  }
  return written;
}

const DECIMAL = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E'] as const;
const BINARY = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'] as const;
const ONE = 10n ** 9n;

function canonicalize(text: string): string {
  const nanos = nanosOf(text);
  return nanos === null ? text : writtenLike(text, nanos);
}

/** Negative if the first is less. */
export function compareQuantities(a: string, b: string): number {
  return Number((nanosOf(a) ?? 0n) - (nanosOf(b) ?? 0n));
}

/** Binary or decimal as the first one is, unless that is zero (Quantity.Add). */
export function sumOf(a: string, b: string): string {
  const first = nanosOf(a) ?? 0n;
  return writtenLike(first === 0n ? b : a, first + (nanosOf(b) ?? 0n));
}

function writtenLike(text: string, nanos: bigint): string {
  if (nanos === 0n) return '0';
  const size = nanos < 0n ? -nanos : nanos;
  // Small or broken numbers of a binary suffix are written with a decimal one.
  if (text.endsWith('i') && size >= 1024n * ONE && nanos % ONE === 0n) {
    const [number, power] = reduced(nanos / ONE, 1024n, BINARY.length - 1);
    return `${number}${BINARY[power]}`;
  }
  const [number, power] = reduced(nanos, 1000n, DECIMAL.length - 1);
  if (!/[eE][+-]?\d+$/.test(text)) return `${number}${DECIMAL[power]}`;
  const exponent = 3 * power - 9;
  return exponent === 0 ? String(number) : `${number}e${exponent}`;
}

/** Takes whole powers out of a number, at most so many. */
function reduced(number: bigint, base: bigint, most: number): readonly [bigint, number] {
  let [rest, power] = [number, 0];
  while (power < most && rest % base === 0n) {
    rest /= base;
    power += 1;
  }
  return [rest, power];
}

/**
 * The types of unquoted YAML scalars as kubectl and the API server see them: `resolve` of go-yaml
 * v2, followed by the conversion to JSON in sigs.k8s.io/yaml. It is neither YAML 1.1 nor 1.2.
 */

/** An integer is a bigint and a float is a number, since Go treats the two differently. */
export type ScalarValue = string | boolean | null | bigint | number;

const WORDS = new Map<string, ScalarValue>(
  (
    [
      [true, 'y Y yes Yes YES true True TRUE on On ON'],
      [false, 'n N no No NO false False FALSE off Off OFF'],
      [null, ' ~ null Null NULL'],
      [Number.NaN, '.nan .NaN .NAN'],
      [Number.POSITIVE_INFINITY, '.inf .Inf .INF +.inf +.Inf +.INF'],
      [Number.NEGATIVE_INFINITY, '-.inf -.Inf -.INF'],
    ] as const
  ).flatMap(([value, words]) => words.split(' ').map((word) => [word, value] as const)),
);

const INTEGER = /^([-+]?)(0x[\da-f]+|0o?[0-7]+|0b[01]+|0|[1-9]\d*)$/i;
const FLOAT = /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:e[-+]?\d+)?$/i;
/** After a leading dot, Go's own syntax applies, which has underscores only between digits. */
const DOT_FLOAT = /^\.\d+(?:_\d+)*(?:e[-+]?\d+(?:_\d+)*)?$/i;

/** Timestamps, times such as `12:30` and numbers that overflow a float stay strings. */
export function resolveScalar(text: string): ScalarValue {
  const word = text.length <= 5 ? WORDS.get(text) : undefined;
  if (word !== undefined) return word;
  if (!/^[-+.\d]/.test(text) || (text[0] === '.' && !DOT_FLOAT.test(text))) return text;
  const digits = text.replaceAll('_', '');
  const integer = parseInteger(digits);
  if (integer !== null) return integer;
  return FLOAT.test(digits) && Number.isFinite(Number(digits)) ? Number(digits) : text;
}

/** Go's ParseInt with base 0, then ParseUint, which takes no sign. */
function parseInteger(text: string): bigint | null {
  // go-yaml parses what follows `0b` once more, and so accepts a sign there.
  const [, sign, digits] = INTEGER.exec(text.replace(/^0b([-+])/, '$10b')) ?? [];
  if (digits === undefined) return null;
  const magnitude = BigInt(digits.replace(/^0(?=\d)/, '0o'));
  const limit = sign === '' ? 2n ** 64n : sign === '+' ? 2n ** 63n : 2n ** 63n + 1n;
  return magnitude >= limit ? null : sign === '-' ? -magnitude : magnitude;
}

/** Throws for what JSON cannot hold. Integers beyond 2^53 are rounded, as by `JSON.parse`. */
export function toJsonValue(value: ScalarValue): string | boolean | null | number {
  if (typeof value === 'bigint') return Number(value);
  if (typeof value !== 'number') return value;
  if (Number.isFinite(value)) return value === 0 ? 0 : value;
  const name = Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  throw new Error(`json: unsupported value: ${name}`);
}

/** The key `on` becomes "true", and `0x10` becomes "16". Throws for a key that has no such form. */
export function toJsonKey(value: ScalarValue): string {
  if (value === null) throw new Error('unsupported map key of type: %!s(<nil>), key: <nil>');
  if (typeof value === 'bigint' && value >= 2n ** 63n)
    throw new Error(`unsupported map key of type: uint64, key: 0x${value.toString(16)}`);
  return typeof value === 'number' ? formatFloat32(Math.fround(value)) : String(value);
}

/** Go's `strconv.FormatFloat(value, 'g', -1, 32)`, with YAML's names for what is not finite. */
function formatFloat32(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? '.nan' : value > 0 ? '.inf' : '-.inf';
  if (Object.is(value, -0)) return '-0';
  let fractionDigits = 0;
  while (Math.fround(Number(value.toExponential(fractionDigits))) !== value) fractionDigits += 1;
  const shortest = value.toExponential(fractionDigits);
  const exponent = Number(shortest.split('e')[1]);
  return exponent < -4 || exponent >= 6
    ? shortest.replace(/(e[-+])(\d)$/, '$10$2')
    : String(Number(shortest));
}

/** Schemas for small values in scenarios: durations, latencies, names and bilingual texts. */

import * as v from 'valibot';
import type { LatencyModel } from '../../base/network/types';

const MICROS_PER_UNIT: Readonly<Record<string, number>> = {
  us: 1,
  ms: 1_000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
};
const DURATION_PATTERN = /^(\d+(?:\.\d+)?)(us|ms|s|m|h)$/;

/** Parses a duration such as `150ms` into microseconds; NaN if it is invalid. */
export function parseDuration(text: string): number {
  const match = DURATION_PATTERN.exec(text);
  if (match === null) return Number.NaN;
  return Math.round(Number(match[1]) * (MICROS_PER_UNIT[match[2] ?? ''] ?? Number.NaN));
}

const DURATION_HELP = 'write a duration with its unit: 500us, 150ms, 1.5s, 2m';

/** Formats microseconds in the largest unit that needs no fraction: `1.5s` becomes `1500ms`. */
export function serializeDuration(micros: number): string {
  if (micros % 1_000_000 === 0) return `${micros / 1_000_000}s`;
  return micros % 1_000 === 0 ? `${micros / 1_000}ms` : `${micros}us`;
}
/**
 * Suggests a fix for common mistakes: a missing unit, a space before the unit, or a spelled-out
 * unit.
 */
function formatDurationHelp({ input }: { readonly input: unknown }): string {
  const [, number, name = ''] =
    /^(\d+(?:\.\d+)?)\s*([a-zµ]*)\.?$/i.exec(String(input).trim()) ?? [];
  const unit = name === '' ? 's' : UNIT_SPELLINGS.find(([pattern]) => pattern.test(name))?.[1];
  if (number === undefined || unit === undefined) return DURATION_HELP;
  return `did you mean ${number}${unit}? Durations have a unit: 500us, 150ms, 1.5s, 2m`;
}
const UNIT_SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/^(us|µs|micro(second)?s?)$/i, 'us'],
  [/^(ms|msecs?|milli(second)?s?)$/i, 'ms'],
  [/^(s|secs?|seconds?)$/i, 's'],
  [/^(m|mins?|minutes?)$/i, 'm'],
  [/^(h|hrs?|hours?)$/i, 'h'],
];

export const duration = v.pipe(
  v.string(formatDurationHelp),
  v.regex(DURATION_PATTERN, formatDurationHelp),
  v.transform(parseDuration),
  v.description('A duration with its unit, such as 150ms or 1.5s.'),
  v.metadata({ write: serializeDuration }),
);

/** A duration above zero, such as an interval or the length of a run. */
export const positiveDuration = v.pipe(duration, v.minValue(1, 'write a duration above 0'));

/** A duration that may be negative, such as an offset. */
export const signedDuration = v.pipe(
  v.string(DURATION_HELP),
  v.regex(/^-?\d+(?:\.\d+)?(us|ms|s|m|h)$/, DURATION_HELP),
  v.transform((text) =>
    text.startsWith('-') ? -parseDuration(text.slice(1)) : parseDuration(text),
  ),
);

/** A duration, or `none`. */
export const durationOrNone = v.pipe(
  v.union([v.literal('none'), duration], `${DURATION_HELP}, or none`),
  v.transform((value) => (value === 'none' ? null : value)),
  v.metadata({
    write: (micros: number | null) => (micros === null ? 'none' : serializeDuration(micros)),
  }),
);

export const probability = v.pipe(
  v.number('write a probability from 0 to 1'),
  v.minValue(0, 'write a probability of at least 0'),
  v.maxValue(1, 'write a probability of at most 1'),
);

export function integer(min: number, max: number) {
  const message = `write a whole number from ${min} to ${max}`;
  return v.pipe(
    v.number(message),
    v.integer(message),
    v.minValue(min, message),
    v.maxValue(max, message),
  );
}

export const name = v.pipe(
  v.string('write a name'),
  v.regex(
    /^[a-z][a-z0-9-]{0,31}$/,
    'write a name of lowercase letters, digits and hyphens that starts with a letter, such as e1',
  ),
);

export const optionalName = v.optional(
  v.union([v.literal(''), name], 'write a name such as cut'),
  '',
);

const durationRange = v.pipe(
  v.strictObject({ min: duration, max: duration }),
  v.check(({ min, max }) => min <= max, 'write a min that is not above max'),
);

function serializeLatency(model: LatencyModel): unknown {
  switch (model.kind) {
    case 'constant':
      return serializeDuration(model.value);
    case 'uniform':
      return { min: serializeDuration(model.min), max: serializeDuration(model.max) };
    case 'exponential':
      return {
        exponential: { min: serializeDuration(model.min), mean: serializeDuration(model.mean) },
      };
    case 'pareto': {
      const { min, max, weight, scale, shape } = model;
      return {
        pareto: {
          min: serializeDuration(min),
          max: serializeDuration(max),
          weight,
          scale: serializeDuration(scale),
          shape,
        },
      };
    }
    case 'trace':
      return { trace: model.values.map(serializeDuration) };
  }
}

/** Message latency: `10ms`, `{min, max}`, or one of the named distributions. */
export const latency = v.pipe(
  v.union(
    [
      v.pipe(
        duration,
        v.transform((value): LatencyModel => ({ kind: 'constant', value })),
      ),
      v.pipe(
        durationRange,
        v.transform((range): LatencyModel => ({ kind: 'uniform', ...range })),
      ),
      v.pipe(
        v.strictObject({ exponential: v.strictObject({ min: duration, mean: duration }) }),
        v.transform(({ exponential }): LatencyModel => ({ kind: 'exponential', ...exponential })),
      ),
      v.pipe(
        v.strictObject({
          pareto: v.strictObject({
            min: duration,
            max: duration,
            weight: probability,
            scale: duration,
            shape: v.pipe(v.number(), v.gtValue(0, 'write a shape above 0')),
          }),
        }),
        v.transform(({ pareto }): LatencyModel => ({ kind: 'pareto', ...pareto })),
      ),
      v.pipe(
        v.strictObject({ trace: v.pipe(v.array(duration), v.minLength(1), v.maxLength(10_000)) }),
        v.transform(({ trace }): LatencyModel => ({ kind: 'trace', values: trace })),
      ),
    ],
    'write a latency as 10ms, {min: 10ms, max: 15ms}, {exponential: {min, mean}}, {pareto: {min, max, weight, scale, shape}} or {trace: [10ms, 12ms]}',
  ),
  v.description(
    'One-way delay: a duration, {min, max}, or an exponential, pareto or trace distribution.',
  ),
  v.metadata({ write: serializeLatency }),
);

const text = v.pipe(
  v.string('write a string'),
  v.minLength(1, 'write at least one character'),
  v.maxLength(2_000, 'write at most 2,000 characters'),
);

/**
 * A text in both languages, or one text used for both, since an author who writes for one class
 * needs only one.
 */
export const bilingual = v.pipe(
  v.union([text, v.strictObject({ en: v.optional(text), ko: v.optional(text) })], ({ input }) =>
    typeof input === 'number' || typeof input === 'boolean'
      ? `write a string in quotation marks: "${input}"`
      : 'write a string, or {en: …, ko: …}',
  ),
  v.check(
    (value) => typeof value === 'string' || (value.en ?? value.ko) !== undefined,
    'write a string, or {en: …, ko: …}',
  ),
  v.transform((value) => {
    if (typeof value === 'string') return { en: value, ko: value };
    const { en, ko } = value;
    return { en: en ?? ko ?? '', ko: ko ?? en ?? '' };
  }),
);

/** Quality settings of a network link. */
export const linkQualityFields = {
  latency: v.optional(latency),
  jitter: v.optional(duration),
  loss: v.optional(probability),
  duplicate: v.optional(probability),
  reorder: v.optional(v.boolean('write true or false')),
};

/** Per-link overrides. Omitted settings come from the network. */
export const linkFields = {
  from: name,
  to: name,
  oneWay: v.optional(v.boolean('write true or false'), false),
  ...linkQualityFields,
};

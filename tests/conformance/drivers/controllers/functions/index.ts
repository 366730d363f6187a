/** Runs the function cases: adapts the controllers' functions to the vectors' names and shapes. */

import { compareLoosely } from '../../compare';
import type { CaseFailure } from '../../types';
import { formatMicros, isDuration, parseMicros } from '../durations';
import { desiredReplicas } from './autoscaler';
import { CLIENT_FUNCTIONS } from './client';
import { CLUSTER_FUNCTIONS } from './cluster';
import { DEPLOYMENT_FUNCTIONS } from './deployment';
import { JOB_FUNCTIONS } from './jobs';
import { POD_FUNCTIONS } from './pods';

export const FUNCTIONS: Readonly<Record<string, (input: never, out: unknown) => unknown>> = {
  ...CLIENT_FUNCTIONS,
  ...CLUSTER_FUNCTIONS,
  ...DEPLOYMENT_FUNCTIONS,
  ...JOB_FUNCTIONS,
  ...POD_FUNCTIONS,
  desiredReplicas,
};

export interface FunctionCase {
  readonly fn: string;
  readonly in?: unknown;
  readonly out?: unknown;
}

export function runFunctionCase({ fn, in: input, out }: FunctionCase): CaseFailure | null {
  const answer = FUNCTIONS[fn]?.(omitNullFields(input ?? {}) as never, out);
  if (isRecord(out) && out.ordered === false)
    return compareLoosely(fn, getSortedNames(out), getSortedNames(answer));
  return compareLoosely(fn, toCanonical(out), toCanonical(pickExpectedFields(out, answer)));
}

/** A field that is null means the same as one that is missing. In a list, null stays. */
function omitNullFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(omitNullFields);
  if (!isRecord(value)) return value;
  const fields = Object.entries(value).filter(([, field]) => field !== null);
  return Object.fromEntries(fields.map(([name, field]) => [name, omitNullFields(field)]));
}

/** Writes equal durations and times alike, such as `1m` and `60s`. */
function toCanonical(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(toCanonical);
  if (isRecord(value))
    return Object.fromEntries(
      Object.entries(value).map(([name, field]) => [name, toCanonical(field)]),
    );
  if (typeof value !== 'string') return value ?? null;
  if (/^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(value)) return new Date(value).toISOString();
  return isDuration(value) ? formatMicros(parseMicros(value)) : value;
}

function getSortedNames(answer: unknown): string[] {
  return (answer as { readonly names: readonly string[] }).names.toSorted();
}

/** Keeps only the fields of `actual` that `expected` has. */
function pickExpectedFields(expected: unknown, actual: unknown): unknown {
  if (!isRecord(expected) || !isRecord(actual)) return actual;
  return Object.fromEntries(Object.keys(expected).map((name) => [name, actual[name]]));
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Compares an API server response with the `expect` block of a vector. */

import type { ApiResponse, WatchedChange } from '../../../../src/sim/kube/api/api';
import { DEFAULT_VERSION } from '../../../../src/sim/kube/api/release';
import type { KubeList, KubeObject, Status } from '../../../../src/sim/kube/api/types';
import { getPath } from '../compare';
import type { CaseFailure } from '../types';

/** The `expect` block as the vectors' README defines it. Every field that is present must match. */
export interface ExpectedResponse {
  readonly code?: number;
  readonly reason?: string;
  readonly message?: string;
  readonly messageContains?: string;
  readonly details?: object;
  readonly text?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly headersAbsent?: readonly string[];
  readonly object?: object;
  readonly absent?: readonly string[];
  readonly warning?: string;
  readonly warnings?: readonly string[];
  readonly itemNames?: readonly string[];
  readonly remainingItemCount?: number;
  readonly continueSet?: boolean;
  readonly managers?: readonly unknown[];
  readonly events?: readonly object[];
  readonly table?: {
    readonly columns: readonly (readonly [string, string, number])[];
    readonly cells: readonly unknown[];
  };
}

/** The parts of a response that a vector can check. */
export interface ObservedResponse extends ApiResponse {
  /** The events of a watch, collected until it closed. */
  readonly events: readonly WatchedChange[];
}

type Fields = Readonly<Record<string, unknown>>;

/** What a newer release responds. */
export interface LaterExpectation {
  readonly since: string;
  readonly expect: ExpectedResponse;
}

/**
 * Returns the expectation for the default release: `later` replaces `expect`, except that its
 * object is merged over the older one.
 */
export function applyLaterExpectation(
  expect: ExpectedResponse,
  later: LaterExpectation | undefined,
): ExpectedResponse {
  if (later === undefined || Number(later.since.split('.')[1]) > DEFAULT_VERSION.minor)
    return expect;
  const { object } = later.expect;
  return expect.object === undefined || object === undefined
    ? later.expect
    : { ...later.expect, object: mergeDeep(expect.object, object) as object };
}

function mergeDeep(a: unknown, b: unknown): unknown {
  if (!isFields(a) || !isFields(b) || isMatcher(a) || isMatcher(b)) return b;
  const both = Object.entries(b).map(([key, value]) => [key, mergeDeep(a[key], value)]);
  return { ...a, ...Object.fromEntries(both) };
}

/** Returns the first expectation that the response does not meet. */
export function findUnmetExpectation(
  expect: ExpectedResponse,
  response: ObservedResponse,
): CaseFailure | null {
  const status = response.body as Partial<Status> | null;
  const list = response.body as Partial<KubeList> | null;
  const table = response.body as {
    readonly columnDefinitions?: readonly Fields[];
    readonly rows?: readonly Fields[];
  };
  const header = (name: string) =>
    (name.toLowerCase() === 'warning' ? getWarningHeaders(response)[0] : undefined) ??
    response.headers?.[name.toLowerCase()];
  const checks: readonly (readonly [keyof ExpectedResponse, unknown, (boolean | undefined)?])[] = [
    ['code', response.code],
    ['reason', status?.reason ?? ''],
    ['message', status?.message ?? ''],
    [
      'messageContains',
      status?.message ?? '',
      status?.message?.includes(expect.messageContains ?? ''),
    ],
    ['details', status?.details],
    [
      'headers',
      response.headers,
      Object.entries(expect.headers ?? {}).every(([name, value]) => header(name) === value),
    ],
    [
      'headersAbsent',
      response.headers,
      expect.headersAbsent?.every((name) => header(name) === undefined),
    ],
    ['text', response.body, String(response.body).startsWith(expect.text ?? '')],
    ['object', response.body],
    [
      'absent',
      response.body,
      expect.absent?.every((path) => getPath(response.body, path) === undefined),
    ],
    [
      'warning',
      response.warnings,
      getWarningHeaders(response).some((text) => text.includes(expect.warning ?? '')),
    ],
    ['warnings', response.warnings ?? []],
    ['itemNames', list?.items?.map(({ metadata }) => metadata.name)],
    ['remainingItemCount', list?.metadata?.remainingItemCount],
    ['continueSet', (list?.metadata?.continue ?? '') !== ''],
    ['events', response.events],
    [
      'managers',
      (response.body as KubeObject | null)?.metadata?.managedFields?.map(
        ({ manager, operation, fieldsV1 }) => [
          manager,
          operation,
          Object.keys(fieldsV1?.['f:data'] ?? fieldsV1?.['f:spec'] ?? {}),
        ],
      ),
    ],
    [
      'table',
      {
        columns: table?.columnDefinitions?.map(({ name, type, priority }) => [
          name,
          type,
          priority,
        ]),
        cells: table?.rows?.map(({ cells }) => cells),
      },
    ],
  ];
  for (const [name, actual, holds] of checks) {
    const expected = expect[name];
    if (expected === undefined) continue;
    if (!(holds ?? matchesSubset(expected, actual, name === 'table')))
      return { message: name, expected, actual };
  }
  return null;
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns each warning as its header has it, and as its client prints it. */
function getWarningHeaders({ warnings = [] }: ObservedResponse): string[] {
  return [...warnings.map((text) => `299 - ${JSON.stringify(text)}`), ...warnings];
}

function isMatcher(value: Fields): boolean {
  return '$matches' in value || '$present' in value;
}

/**
 * Expected keys must match and extra keys are ignored; arrays must have equal length. In a table,
 * null stands for a cell that depends on the time.
 */
function matchesSubset(expected: unknown, actual: unknown, isTable: boolean): boolean {
  if (Array.isArray(expected))
    return (
      Array.isArray(actual) &&
      expected.length === actual.length &&
      expected.every((item, i) => matchesSubset(item, actual[i], isTable))
    );
  if (expected === null) return isTable || actual == null;
  if (!isFields(expected)) return expected === actual;
  if ('$matches' in expected)
    return actual != null && new RegExp(String(expected.$matches)).test(String(actual));
  if ('$present' in expected) return (actual != null) === expected.$present;
  return (
    isFields(actual) &&
    Object.entries(expected).every(([key, value]) => matchesSubset(value, actual[key], isTable))
  );
}

import type { ApiResponse, WatchedChange } from '../../../../src/kube/api';
import type { KubeList, KubeObject, Status } from '../../../../src/kube/types';
import type { CaseFailure } from '../types';

/** What the vectors' README says of `expect`: every field that is given must hold. */
export interface Expected {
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

/** What of an answer can be expected. */
export interface Heard extends ApiResponse {
  /** Of a watch, until it has closed. */
  readonly events: readonly WatchedChange[];
}

type Fields = Readonly<Record<string, unknown>>;

/** A newer release answers as `later` says; objects are merged over what the older one has answered. */
export function newest(expect: Expected, later: Expected | undefined): Expected {
  if (later === undefined) return expect;
  return expect.object === undefined || later.object === undefined
    ? later
    : { ...later, object: merged(expect.object, later.object) as object };
}

function merged(a: unknown, b: unknown): unknown {
  if (!isFields(a) || !isFields(b)) return b;
  const both = Object.entries(b).map(([key, value]) => [key, merged(a[key], value)]);
  return { ...a, ...Object.fromEntries(both) };
}

/** The first thing that does not hold. */
export function unmet(expect: Expected, heard: Heard): CaseFailure | null {
  const status = heard.body as Partial<Status> | null;
  const list = heard.body as Partial<KubeList> | null;
  const table = heard.body as {
    readonly columnDefinitions?: readonly Fields[];
    readonly rows?: readonly Fields[];
  };
  const header = (name: string) => heard.headers?.[name.toLowerCase()];
  const checks: readonly (readonly [keyof Expected, unknown, (boolean | undefined)?])[] = [
    ['code', heard.code],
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
      heard.headers,
      Object.entries(expect.headers ?? {}).every(([name, value]) => header(name) === value),
    ],
    [
      'headersAbsent',
      heard.headers,
      expect.headersAbsent?.every((name) => header(name) === undefined),
    ],
    ['text', heard.body, String(heard.body).startsWith(expect.text ?? '')],
    ['object', heard.body],
    ['absent', heard.body, expect.absent?.every((path) => !has(heard.body, path.split('.')))],
    ['warning', heard.warnings, heard.warnings?.includes(expect.warning ?? '')],
    ['warnings', heard.warnings ?? []],
    ['itemNames', list?.items?.map(({ metadata }) => metadata.name)],
    ['remainingItemCount', list?.metadata?.remainingItemCount],
    ['continueSet', (list?.metadata?.continue ?? '') !== ''],
    ['events', heard.events],
    [
      'managers',
      (heard.body as KubeObject | null)?.metadata?.managedFields?.map(
        ({ manager, operation, fieldsV1 }) => [
          manager,
          operation,
          Object.keys(fieldsV1['f:data'] ?? fieldsV1['f:spec'] ?? {}),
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
    if (!(holds ?? fits(expected, actual))) return { message: name, expected, actual };
  }
  return null;
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Named keys are equal, further ones are free; lists are as long as each other. Cells that depend on the time are null. */
function fits(expected: unknown, actual: unknown): boolean {
  if (Array.isArray(expected))
    return (
      Array.isArray(actual) &&
      expected.length === actual.length &&
      expected.every((one, i) => fits(one, actual[i]))
    );
  if (!isFields(expected)) return expected === null || expected === actual;
  if ('$matches' in expected) return new RegExp(String(expected.$matches)).test(String(actual));
  if ('$present' in expected) return actual !== undefined && actual !== null;
  return (
    isFields(actual) && Object.entries(expected).every(([key, value]) => fits(value, actual[key]))
  );
}

function has(value: unknown, [first = '', ...rest]: readonly string[]): boolean {
  if (!isFields(value) || !(first in value)) return false;
  return rest.length === 0 || has(value[first], rest);
}

import { differ } from '../differ';
import type { CaseFailure, Driver } from '../types';
import { CLOUD_FUNCTIONS } from './fakeCloud';
import { FUNCTIONS } from './functions';
import { JOB_FUNCTIONS } from './jobs';
import { CONTROLLERS, type ReconcileCase, reconcile } from './reconcile';
import { earlierDriver, recordedDriver } from './recorded';

const ALL: Readonly<Record<string, (given: never) => unknown>> = {
  ...FUNCTIONS,
  ...JOB_FUNCTIONS,
  ...CLOUD_FUNCTIONS,
};

interface ControllerCase {
  readonly kind: 'function' | 'reconcile';
  readonly controller: string;
  readonly fn?: string;
  readonly in?: unknown;
  readonly out?: unknown;
}

/** Files of cases, and those with runs of the real programs. */
export function controllersDriver(file: unknown): Driver | undefined {
  const { format, about = '' } = file as { readonly format: string; readonly about?: string };
  if (format !== 'recorded/1') return casesDriver;
  return about.includes('1.34')
    ? recordedDriver
    : about.includes('1.20')
      ? earlierDriver
      : undefined;
}

const casesDriver: Driver = Object.assign(
  (testCase: Record<string, unknown>, file: unknown): CaseFailure | null => {
    const { kind, fn = '', in: given, out } = testCase as unknown as ControllerCase;
    const { baseline } = file as { readonly baseline: string };
    if (kind === 'reconcile') return reconcile(testCase as unknown as ReconcileCase, baseline);
    const answer = ALL[fn]?.(given as never);
    if (isRecord(out) && out.ordered === false) return differ(fn, namesIn(out), namesIn(answer));
    return differ(fn, out, alike(out, answer));
  },
  {
    lacks: (testCase: Record<string, unknown>) => {
      const { kind, controller, fn = '' } = testCase as unknown as ControllerCase;
      if (kind === 'function') return fn in ALL ? '' : fn;
      return controller in CONTROLLERS ? '' : controller;
    },
  },
);

function namesIn(answer: unknown): string[] {
  return (answer as { readonly names: readonly string[] }).names.toSorted();
}

/** Of an object only the expected fields count. */
function alike(expected: unknown, actual: unknown): unknown {
  if (!isRecord(expected) || !isRecord(actual)) return actual;
  return Object.fromEntries(Object.keys(expected).map((name) => [name, actual[name]]));
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

import { compareLoosely } from '../compare';
import type { CaseFailure, Driver } from '../types';
import { CLOUD_FUNCTIONS } from './fakeCloud';
import { CONTROLLER_FUNCTIONS } from './functions';
import { JOB_FUNCTIONS } from './jobs';
import { CONTROLLERS_BY_VECTOR_NAME, type ReconcileCase, runReconcileCase } from './reconcile';
import { recordedDriver, recordedDriver120 } from './recorded';

const ALL_FUNCTIONS: Readonly<Record<string, (input: never) => unknown>> = {
  ...CONTROLLER_FUNCTIONS,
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

/**
 * Picks the driver for a controllers file, which holds either cases or recorded runs of the real
 * controllers.
 */
export function controllersDriver(file: unknown): Driver | undefined {
  const { format, about = '' } = file as { readonly format: string; readonly about?: string };
  if (format !== 'recorded/1') return casesDriver;
  return about.includes('1.34')
    ? recordedDriver
    : about.includes('1.20')
      ? recordedDriver120
      : undefined;
}

const casesDriver: Driver = Object.assign(
  (testCase: Record<string, unknown>, file: unknown): CaseFailure | null => {
    const { kind, fn = '', in: input, out } = testCase as unknown as ControllerCase;
    const { baseline } = file as { readonly baseline: string };
    if (kind === 'reconcile')
      return runReconcileCase(testCase as unknown as ReconcileCase, baseline);
    const answer = ALL_FUNCTIONS[fn]?.(input as never);
    if (isRecord(out) && out.ordered === false)
      return compareLoosely(fn, getSortedNames(out), getSortedNames(answer));
    return compareLoosely(fn, out, pickExpectedFields(out, answer));
  },
  {
    lacks: (testCase: Record<string, unknown>) => {
      const { kind, controller, fn = '' } = testCase as unknown as ControllerCase;
      if (kind === 'function') return fn in ALL_FUNCTIONS ? '' : fn;
      return controller in CONTROLLERS_BY_VECTOR_NAME ? '' : controller;
    },
  },
);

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

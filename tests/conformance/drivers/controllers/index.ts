/** Conformance driver for the controllers. */

import type { CaseFailure, Driver } from '../types';
import { FUNCTIONS, type FunctionCase, runFunctionCase } from './functions';
import { CONTROLLERS_BY_VECTOR_NAME, type ReconcileCase, runReconcileCase } from './reconcile';
import { recordedDriver, recordedDriver120 } from './recorded';

type ControllerCase =
  | (FunctionCase & { readonly kind: 'function' })
  | (ReconcileCase & { readonly kind: 'reconcile' });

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
  (testCase: Record<string, unknown>, file: Record<string, unknown>): CaseFailure | null => {
    const vector = testCase as unknown as ControllerCase;
    return vector.kind === 'reconcile'
      ? runReconcileCase(vector, String(file.baseline ?? '1.32'))
      : runFunctionCase(vector);
  },
  {
    lacks: (testCase: Record<string, unknown>) => {
      const vector = testCase as unknown as ControllerCase;
      if (vector.kind === 'function') return vector.fn in FUNCTIONS ? '' : vector.fn;
      return vector.controller in CONTROLLERS_BY_VECTOR_NAME ? '' : vector.controller;
    },
  },
);

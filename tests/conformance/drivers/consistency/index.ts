import type { Driver } from '../types';
import { formulaDrivers } from './formulas';
import { checkHistoryCase } from './histories';

/**
 * Drivers by the file's format, without its version suffix. A format that is not listed is reported
 * as skipped.
 */
const DRIVERS_BY_FORMAT: Readonly<Record<string, Driver>> = {
  'consistency-history': checkHistoryCase,
  ...formulaDrivers,
};

/** Returns the driver for one consistency file, or undefined if there is none. */
export function consistencyDriver(file: unknown): Driver | undefined {
  const { format } = (file ?? {}) as { readonly format?: unknown };
  const [name = ''] = typeof format === 'string' ? format.split('/') : [];
  return Object.hasOwn(DRIVERS_BY_FORMAT, name) ? DRIVERS_BY_FORMAT[name] : undefined;
}

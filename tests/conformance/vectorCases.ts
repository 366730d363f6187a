/** Finds conformance vector files and turns their contents into runnable cases. */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Driver } from './drivers/types';

/** The result of running one case. */
export interface CaseResult {
  readonly area: string;
  readonly file: string;
  readonly id: string;
  readonly status: 'passed' | 'failed' | 'skipped';
  /** The failure message, or the missing feature that caused a skip. */
  readonly message?: string;
  readonly expected?: unknown;
  readonly actual?: unknown;
}

/** Every vector file below a folder, in byte order. Throws when the folder cannot be read. */
export function listVectorFiles(folder: string): string[] {
  if (statSync(folder).isFile()) return [folder];
  return readdirSync(folder, { withFileTypes: true })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return listVectorFiles(path);
      return entry.name.endsWith('.json') ? [path] : [];
    });
}

/** Returns a file's area, which is the name of its folder. */
export function getVectorArea(file: string): string {
  return basename(dirname(file));
}

/** One runnable case of a vector file. */
export interface VectorCase {
  readonly id: string;
  /** What the case is skipped for: a driver, or a feature that is not modeled. Empty if it runs. */
  readonly missingFeature: string;
  readonly play: () => Promise<CaseResult>;
}

/**
 * The cases of a file. Run them in order, because the steps of a recorded session depend on each
 * other.
 */
export interface VectorCaseList {
  readonly cases: readonly VectorCase[];
  /** Releases shared resources; call it after the last case. */
  readonly close: () => Promise<void>;
}

/**
 * Loads the cases of a file. An unreadable file yields one failing case; a case without a driver is
 * skipped.
 */
export function loadVectorCases(
  path: string,
  driverFor: (area: string, document: unknown) => Driver | undefined,
): VectorCaseList {
  const where = { area: getVectorArea(path), file: basename(path) };
  const unreadable = (message: string): VectorCaseList => {
    const id = `${where.file}#0`;
    const play = async (): Promise<CaseResult> => ({ ...where, id, status: 'failed', message });
    return { cases: [{ id, missingFeature: '', play }], close: async () => {} };
  };
  let document: unknown;
  try {
    document = JSON.parse(readFileSync(path, 'utf8'));
  } catch (error) {
    return unreadable(`not JSON: ${getErrorMessage(error)}`);
  }
  const list = findCaseList(document);
  if (list === null) return unreadable('the file holds no list of cases');
  const driver = driverFor(where.area, document);
  const cases = list.map((testCase, index): VectorCase => {
    const id = getCaseId(testCase, index) ?? `${where.file}#${index}`;
    const missingFeature =
      driver === undefined
        ? 'a driver'
        : (driver.lacks?.((testCase ?? {}) as Record<string, unknown>) ?? '');
    const play = async (): Promise<CaseResult> => {
      if (driver === undefined || missingFeature !== '')
        return { ...where, id, status: 'skipped', message: missingFeature };
      try {
        if (typeof testCase !== 'object' || testCase === null)
          throw new Error('the case is not an object');
        const failure = await driver(
          testCase as Record<string, unknown>,
          document as Record<string, unknown>,
        );
        if (failure !== null) return { ...where, id, status: 'failed', ...failure };
        return { ...where, id, status: 'passed' };
      } catch (error) {
        return { ...where, id, status: 'failed', message: getErrorMessage(error) };
      }
    };
    return { id, missingFeature, play };
  });
  return { cases, close: async () => driver?.close?.() };
}

/**
 * Finds the cases in any of the supported layouts: a bare array, a `cases` array, or several named
 * arrays (histories, rows, …).
 */
function findCaseList(document: unknown): unknown[] | null {
  if (Array.isArray(document)) return document;
  if (typeof document !== 'object' || document === null) return null;
  const { cases, steps } = document as { cases?: unknown; steps?: unknown };
  if (Array.isArray(cases)) return cases;
  // In a recorded session only the steps are cases; the setup objects are not.
  if (Array.isArray(steps)) return steps;
  const lists = Object.values(document).filter((value): value is unknown[] => Array.isArray(value));
  return lists.length === 0 ? null : lists.flat();
}

function getCaseId(testCase: unknown, index: number): string | null {
  const { id, name, run } = (testCase ?? {}) as { id?: unknown; name?: unknown; run?: unknown };
  const command = typeof run === 'string' ? `${index + 1} ${run}` : run;
  return (
    [id, name, command].find((text): text is string => typeof text === 'string' && text !== '') ??
    null
  );
}

function getErrorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

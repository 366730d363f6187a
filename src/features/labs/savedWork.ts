/** The student's saved work, by lab and seed. */

import { useMemo } from 'react';
import { ENGINE } from '../../protocols/link/link';
import { listKeys, readValue, useStorageVersion, writeValue } from './labStorage';
import { createWork, mergeWork, type SavedWork, toSavedWork } from './labWork';

const KEY_PREFIX = 'work ';

function getKey(lab: string, seed: number): string {
  return `${KEY_PREFIX}${lab} ${seed}`;
}

/** Returns empty work if none is saved. */
export function readWork(lab: string, seed: number): SavedWork {
  return toSavedWork(readValue(getKey(lab, seed))) ?? createWork(lab, seed);
}

/** Fields that are not in `changes` keep their stored values, which another tab may have set. */
export function updateWork(lab: string, seed: number, changes: Partial<SavedWork>): void {
  const mark = changes.actions && { engine: Number(ENGINE) };
  writeValue(getKey(lab, seed), {
    ...readWork(lab, seed),
    ...changes,
    ...mark,
    savedAt: Date.now(),
  });
}

export function readAllWork(): SavedWork[] {
  return listKeys()
    .filter((key) => key.startsWith(KEY_PREFIX))
    .flatMap((key) => toSavedWork(readValue(key)) ?? []);
}

export function useAllWork(): readonly SavedWork[] {
  const version = useStorageVersion();
  // biome-ignore lint/correctness/useExhaustiveDependencies: `version` stands for the stored values
  return useMemo(readAllWork, [version]);
}

/** Merges work from a progress file. Returns the number of labs that gained something. */
export function importWork(added: readonly SavedWork[]): number {
  const changedLabs = new Set<string>();
  for (const work of added) {
    const current = readWork(work.lab, work.seed);
    const merged = mergeWork(current, work);
    if (JSON.stringify(merged) === JSON.stringify(current)) continue;
    writeValue(getKey(work.lab, work.seed), merged);
    changedLabs.add(work.lab);
  }
  return changedLabs.size;
}

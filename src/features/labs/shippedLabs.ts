/** The files in public/labs, validated at build time. Each document is fetched when it is opened. */

import { lazyImport } from '../../hooks/lazyModule';
import type { LabEntry } from '../../scenario/labs/types';
import { bundledScenarios } from '../home/bundledScenarios';

/** Sorted by `order`. A list groups them by chapter. */
export const LAB_ENTRIES: readonly LabEntry[] = Object.values(
  import.meta.glob<LabEntry>('../../../public/labs/*.yaml', {
    query: '?lab',
    import: 'default',
    eager: true,
  }),
).sort((a, b) => a.order - b.order);

const documentLoaders = new Map(
  Object.entries(
    import.meta.glob<object>('../../../public/labs/*.yaml', {
      query: '?document',
      import: 'default',
    }),
  ).map(([path, load]) => [path.replace(/.*\/|\.yaml$/g, ''), lazyImport(load)]),
);

/** A shipped lesson's task has the lesson's id. */
export async function loadTaskDocument(id: string): Promise<object | null> {
  return (await bundledScenarios.read(id))?.summary?.task?.document ?? null;
}

/** Returns the document as written, for `readDocument(withSeed(…))`; null for an unknown id. */
export async function loadLabDocument(id: string): Promise<object | null> {
  return (await documentLoaders.get(id)?.()) ?? null;
}

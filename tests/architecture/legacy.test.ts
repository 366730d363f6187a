/** The convention for old algorithms, which src/sim/README.md describes. */

import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import { buildImportGraph } from './importGraph';
import { modules } from './projectFiles';

const graph = [...buildImportGraph(modules)];
const legacyFiles = [...modules].filter(([file]) => /^src\/sim\/(.*\/)?(legacy|older)/.test(file));

describe.each(legacyFiles)('%s', (file, text) => {
  test("is in its component's legacy folder, and its exports say so", () => {
    expect(file).toMatch(/^src\/sim\/[\w-]+\/[\w-]+\/legacy\/\w+\.ts$/);
    const exported = text.match(/^export \S+ \w+/gm);
    expect(exported?.filter((name) => !/legacy/i.test(name))).toEqual([]);
  });

  test('is imported by one file, which asks for the correction of the same name', () => {
    const importers = graph.flatMap(([from, targets]) => (targets.includes(file) ? from : []));
    expect(importers).toHaveLength(1);
    const choice = new RegExp(`hasCorrection\\([^']+'${basename(file, '.ts')}'`);
    expect(modules.get(importers[0] ?? '')).toMatch(choice);
  });
});

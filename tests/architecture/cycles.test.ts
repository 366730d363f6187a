import { expect, test } from 'vitest';
import { buildImportGraph, findCycles } from './importGraph';
import { modules } from './projectFiles';

test('no modules import each other in a cycle', () => {
  expect(findCycles(buildImportGraph(modules))).toEqual([]);
});

test('a cycle is found through values, types, re-exports and dynamic imports', () => {
  const graph = buildImportGraph(
    new Map([
      ['a/index.ts', "import { b } from '../b';\nimport { far } from 'far';"],
      ['b.tsx', "import './b.css';\nimport type {\n  C,\n} from './c';"],
      ['c.ts', "export type * from './d';"],
      ['d.ts', "export const a = () => import(\n  './a'\n);"],
      ['e.ts', "import { c } from './c';"],
    ]),
  );
  expect(findCycles(graph)).toEqual([['a/index.ts', 'b.tsx', 'c.ts', 'd.ts']]);
});

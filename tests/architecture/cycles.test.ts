import { expect, test } from 'vitest';
import { modules } from './files';
import { circlesIn, graphOf } from './imports';

test('no modules import each other in a circle, not even types', () => {
  expect(circlesIn(graphOf(modules))).toEqual([]);
});

test('a circle is found, whether of values, types or what is passed on', () => {
  const graph = graphOf(
    new Map([
      ['a/index.ts', "import { b } from '../b';\nimport { far } from 'far';"],
      ['b.tsx', "import './b.css';\nimport type {\n  C,\n} from './c';"],
      ['c.ts', "export type * from './a';\nexport const d = import('./d');"],
      ['d.ts', "import { c } from './c';"],
    ]),
  );
  expect(circlesIn(graph)).toEqual([['a/index.ts', 'b.tsx', 'c.ts']]);
});

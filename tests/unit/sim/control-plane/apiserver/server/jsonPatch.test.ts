/** Expected values follow RFC 6902 and the description of strategic merge patches. */

import { expect, test } from 'vitest';
import { applyJsonPatch } from '../../../../../../src/sim/control-plane/apiserver/server/jsonPatch';

const DOCUMENT = { list: [1, 2], 'a/b': 3, '~1': 4 };

test.each<[title: string, patch: Record<string, unknown>[], changed: object | undefined]>([
  ['add inserts before an index', [{ op: 'add', path: '/list/1', value: 9 }], { list: [1, 9, 2] }],
  [
    'add appends at the length and at -',
    [
      { op: 'add', path: '/list/2', value: 8 },
      { op: 'add', path: '/list/-', value: 9 },
    ],
    { list: [1, 2, 8, 9] },
  ],
  ['add fails beyond the length', [{ op: 'add', path: '/list/3', value: 9 }], undefined],
  ['add creates no parent', [{ op: 'add', path: '/x/y', value: 9 }], undefined],
  ['replace fails at the length', [{ op: 'replace', path: '/list/2', value: 9 }], undefined],
  ['remove shifts later items', [{ op: 'remove', path: '/list/0' }], { list: [2] }],
  ['remove fails for a missing field', [{ op: 'remove', path: '/x' }], undefined],
  [
    '~1 is a slash and ~01 is not',
    [
      { op: 'replace', path: '/a~1b', value: 8 },
      { op: 'replace', path: '/~01', value: 9 },
    ],
    { 'a/b': 8, '~1': 9 },
  ],
  [
    'move removes before it adds',
    [{ op: 'move', from: '/list/0', path: '/list/1' }],
    { list: [2, 1] },
  ],
  [
    'copy keeps its source',
    [{ op: 'copy', from: '/list/0', path: '/list/-' }],
    { list: [1, 2, 1] },
  ],
  ['test compares by value', [{ op: 'test', path: '/list', value: [1, 2] }], {}],
  [
    'a failed test fails the whole patch',
    [
      { op: 'test', path: '/list/0', value: '1' },
      { op: 'add', path: '/x', value: 9 },
    ],
    undefined,
  ],
])('in a JSON patch, %s', (_, patch, changed) => {
  expect(applyJsonPatch(DOCUMENT, patch)).toEqual(changed && { ...DOCUMENT, ...changed });
});

/** Expected values follow RFC 6902 and the description of strategic merge patches. */

import { expect, test } from 'vitest';
import { applyStrategicMergePatch } from '../../../../../src/sim/kube/api/strategicMerge';

const [A, B, C] = ['a', 'b', 'c'].map((name) => ({ name, image: '1' }));
const SPEC = { containers: [A, B], tolerations: [{ key: 'a' }], nodeSelector: { a: '1', b: '1' } };

test.each<[title: string, patch: object, changed: object]>([
  [
    'a list without a merge key is replaced',
    { tolerations: [{ key: 'b' }] },
    { tolerations: [{ key: 'b' }] },
  ],
  [
    'a changed item stays in its place',
    { containers: [{ name: 'b', image: '2' }] },
    { containers: [A, { name: 'b', image: '2' }] },
  ],
  ['a new item comes first', { containers: [C] }, { containers: [C, A, B] }],
  ['an empty list removes no item', { containers: [] }, {}],
  [
    '$patch: delete removes an item',
    { containers: [{ name: 'a', $patch: 'delete' }] },
    { containers: [B] },
  ],
  [
    '$patch: replace replaces a list',
    { containers: [C, { $patch: 'replace' }] },
    { containers: [C] },
  ],
  [
    '$patch: replace replaces a map',
    { nodeSelector: { $patch: 'replace', c: '1' } },
    { nodeSelector: { c: '1' } },
  ],
  ['null removes a key', { nodeSelector: { a: null } }, { nodeSelector: { b: '1' } }],
  [
    '$retainKeys clears the other keys',
    { nodeSelector: { $retainKeys: ['a'] } },
    { nodeSelector: { a: '1' } },
  ],
  [
    '$setElementOrder alone reorders',
    { '$setElementOrder/containers': [{ name: 'b' }, { name: 'a' }] },
    { containers: [B, A] },
  ],
])('in a strategic merge patch, %s', (_, patch, changed) => {
  expect(applyStrategicMergePatch('PodSpec', SPEC, patch)).toEqual({
    value: { ...SPEC, ...changed },
    error: '',
  });
});

test('finalizers merge as a set, from which a directive deletes', () => {
  const merge = (patch: object) =>
    applyStrategicMergePatch('ObjectMeta', { finalizers: ['a', 'b'] }, patch).value;
  expect(merge({ finalizers: ['b', 'c'] })).toEqual({ finalizers: ['a', 'b', 'c'] });
  expect(merge({ '$deleteFromPrimitiveList/finalizers': ['a'] })).toEqual({ finalizers: ['b'] });
});

test.each(['__proto__', 'constructor', 'toString'])(
  'a key named %s is patched like any other',
  (name) => {
    const patchData = (before, value) =>
      applyStrategicMergePatch('ConfigMap', before, { data: { [name]: value } }).value;
    const added = patchData({ data: {} }, 'a');
    expect(JSON.stringify(added)).toBe(`{"data":{"${name}":"a"}}`);
    expect(JSON.stringify(patchData(added, null))).toBe('{"data":{}}');
    const unknown = applyStrategicMergePatch('ConfigMap', {}, { [name]: { a: 'b' } });
    expect(JSON.stringify(unknown)).toBe(`{"value":{"${name}":{"a":"b"}},"error":""}`);
  },
);

test('a directive that is a map is an error, in a map and in a list', () => {
  const odd = { $patch: { toString: 1 } };
  const error = 'unknown patch type: map[toString:1] in map: map[$patch:map[toString:1]]';
  expect(applyStrategicMergePatch('Pod', {}, odd).error).toBe(error);
  const before = { containers: [{ name: 'a' }] };
  expect(applyStrategicMergePatch('PodSpec', before, { containers: [odd] }).error).toBe(error);
});

test('a deletion from a list is ignored unless it is a list', () => {
  const before = { finalizers: ['a'] };
  const patch = { '$deleteFromPrimitiveList/finalizers': 1 };
  expect(applyStrategicMergePatch('ObjectMeta', before, patch).value).toBe(before);
});

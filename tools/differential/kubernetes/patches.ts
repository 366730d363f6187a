/** Turns random edits of a manifest into a patch of one of the three types. */

import type { Random } from '../random';
import { applyEdits, type Edit, generateEdits, getField } from './edits';
import type { Manifest } from './manifests';

export type PatchType = 'json' | 'merge' | 'strategic';

export function generatePatch(random: Random, manifest: Manifest, type: PatchType): unknown {
  const edits = generateEdits(random, manifest);
  if (type === 'json') return edits.map((edit) => toOperation(random, edit));
  const edited = applyEdits(manifest, edits);
  // A merge patch cannot address an item, so it holds the whole list.
  const fields = edits.map(({ path }): Edit => {
    const index = path.findIndex((key) => typeof key === 'number');
    const outer = index < 0 ? path : path.slice(0, index);
    return { path: outer, value: getField(edited, outer) ?? null };
  });
  if (type === 'strategic' && random.chance(0.15)) {
    const { path, value } = random.pick(fields);
    const holder = Array.isArray(value) ? [...path, 0] : path.slice(0, -1);
    fields.push({ path: [...holder, '$patch'], value: random.word('delete replace merge remove') });
  }
  return applyEdits({}, fields);
}

function toOperation(random: Random, { path: keys, value }: Edit): object {
  const path = keys
    .map((key) => `/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`)
    .join('');
  const op = value === undefined ? 'remove' : random.word('add add replace');
  return random.weighted<object>([
    [30, { op, path, value }],
    [1, { op: 'test', path, value }],
    [1, { op: random.word('copy move'), from: '/metadata/name', path }],
    [1, { op: 'set', path, value }],
    [1, { op, path: path.slice(1), value }],
    [0.5, { op: 'add', path }],
  ]);
}

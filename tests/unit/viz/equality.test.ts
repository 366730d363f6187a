import { expect, test } from 'vitest';
import { memoizeByValue } from '../../../src/viz/equality';
import { createRoundHandle } from '../../../src/viz/kit/handle';
import { prepareHandles } from '../../../src/viz/prepareHandles';

test('a memoized layout is repeated only for arguments with another value', () => {
  const layout = memoizeByValue((at: { x: number }, names: string[]) => ({ ...at, names }));
  const first = layout({ x: 1 }, ['a']);
  expect(layout({ x: 2 }, ['a'])).toEqual({ x: 2, names: ['a'] });
  expect(layout({ x: 1 }, ['a', 'b'])).toEqual({ x: 1, names: ['a', 'b'] });
  expect(layout({ x: 1 }, ['a'])).toBe(first);
});

test('a memoized layout keeps what is in use, and forgets the rest', () => {
  const layout = memoizeByValue((x: number) => ({ x }));
  const [used, unused] = [layout(0), layout(1)];
  for (let x = 2; x < 100; x += 1) {
    layout(x);
    expect(layout(0)).toBe(used);
  }
  expect(layout(1)).not.toBe(unused);
});

test('a handle stays the same object until its target needs another size', () => {
  const marks = [createRoundHandle('cut', { id: 'cut/e1', label: 'Cut' }, { x: 0, y: 0 })];
  const prepare = (targetSize: number) =>
    prepareHandles(marks, { allows: () => true, targetSize, invitedKey: null, moved: null })[0];
  expect(prepare(24)).toBe(prepare(24));
  expect(prepare(44)?.parts?.at(-1)?.path).toBe('M-11 -11h44v44h-44z');
});

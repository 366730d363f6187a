import { expect, test } from 'vitest';
import { getFieldHint } from '../../../../../src/features/teaching/builder/fieldHints';

const TEXT = `apiVersion: orrery/v1
kind: Scenario
cluster:
  etcd:
    fsync: 1ms
  images:
    shop: { uses: { grows: 10Mi } }
  unheard: 1
timeline:
  - { at: 1s, do: crash, target: e1 }
  - do: slow
    target: e2
---
apiVersion: v1
kind: Pod
metadata: { name: web }
`;

const hover = (words: string, text = TEXT) => getFieldHint(text, text.indexOf(words));

test('a key shows its description, and marks itself', () => {
  const from = TEXT.indexOf('fsync');
  expect(hover('sync')).toEqual({
    from,
    to: from + 5,
    title: 'fsync',
    text: 'How long the disk takes to make a write durable.',
  });
});

test('a key is found inside a map of names, and in flow style', () => {
  expect(hover('grows')?.text).toBe('How much more memory it uses every second.');
});

test("an action's field is described for that action", () => {
  expect(hover('target: e1')?.text).toContain('to stop');
  expect(hover('target: e2')?.text).toContain('disk');
});

test.each(['ms', 'shop', 'unheard', 'name: web'])('%s has no hint', (words) => {
  expect(hover(words)).toBeNull();
});

test('a mistake further down leaves the hints above it', () => {
  expect(hover('fsync', TEXT.replace('e1 }', 'e1'))?.title).toBe('fsync');
});

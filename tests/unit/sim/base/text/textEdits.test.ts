import { expect, test } from 'vitest';
import { applyTextEdits, findTextEdits } from '../../../../../src/sim/base/text/textEdits';

const formatPod = (version: number, uid: string) =>
  `metadata:\n  name: web\n  resourceVersion: "${version}"\n  uid: ${uid}\nspec: {}\n`;

test('removed lines are found although the object now has another version and UID', () => {
  const edits = findTextEdits(formatPod(7, 'a'), 'metadata:\n  name: web\nspec: {}\n');
  expect(applyTextEdits(formatPod(8, 'b'), edits)).toBe('metadata:\n  name: web\nspec: {}\n');
});

test('an insertion after such a line keeps its new value', () => {
  const addLabels = (text: string) => text.replace('  uid', '  labels: {}\n  uid');
  const edits = findTextEdits(formatPod(7, 'a'), addLabels(formatPod(7, 'a')));
  expect(applyTextEdits(formatPod(8, 'a'), edits)).toBe(addLabels(formatPod(8, 'a')));
});

test('an edit of any other line that has changed fits nowhere', () => {
  const edit = { line: 2, remove: '  name: db\n', insert: '' };
  expect(applyTextEdits(formatPod(7, 'a'), [edit])).toEqual(edit);
});

import { expect, test } from 'vitest';
import { suggestKeyboard, suggestSpelling } from '../../../src/explain/suggestSpelling';

test.each([
  ['sh: kubctl: command not found; there is kubectl', 'Did you mean kubectl?'],
  [`error: the server doesn't have a resource type "pdos"`, 'Did you mean pods?'],
  ['sh: docker: command not found', ''],
  ['sh: etcdctl: command not found', ''],
])('%s', (output, suggestion) => expect(suggestSpelling(output, 'en')).toBe(suggestion));

test('a command in Hangul gets a hint about the keyboard, but an argument does not', () => {
  expect(suggestKeyboard('ㅏㅕㅠㄷㅊ시 get pods', 'ko')).toContain('한/영');
  expect(suggestKeyboard('니', 'en')).toContain('Hangul mode');
  expect(suggestKeyboard('echo 안녕', 'en')).toBe('');
});

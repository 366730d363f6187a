import { expect, test } from 'vitest';
import { isHostName } from '../../../../../src/sim/nodes/shell/hostName';
import { takeCommand } from '../../../../../src/sim/nodes/shell/takeCommand';

test.each([
  ['cp-1.example', true],
  ['a'.repeat(64), true],
  ['a'.repeat(65), false],
  ['-a', false],
  ['a-', false],
  ['a..b', false],
  ['a_b', false],
])('%s is a host name: %s', (name, isValid) => {
  expect(isHostName(name)).toBe(isValid);
});

test.each([
  ['echo a \\\nb', { command: 'echo a b' }],
  ['if true; then\necho a\nfi', { command: 'if true; then\necho a\nfi' }],
  ['cat <<END | wc\na\n  END', { command: 'cat | wc', stdin: 'a\n' }],
  ["cat <<'END'\n$a\nEND", { command: 'cat', stdin: '$a\n' }],
  ['cat <<END\n$a\nEND', { command: 'cat <<END\n$a\nEND' }],
])('the command %j ends before the next line', (text, expected) => {
  const [first = '', ...rows] = [...text.split('\n'), 'next'];
  expect(takeCommand(first, rows)).toMatchObject(expected);
  expect(rows).toEqual(['next']);
});

test.each(['echo "a', 'cat <<END'])('%s is incomplete without its end', (first) => {
  expect(takeCommand(first, ['b'])).toBeNull();
});

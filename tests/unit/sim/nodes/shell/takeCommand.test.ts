/** Where a command ends in a text of several. */

import { expect, test } from 'vitest';
import { takeCommand } from '../../../../../src/sim/nodes/shell/takeCommand';

function take(text: string) {
  const [first = '', ...rest] = text.split('\n');
  const taken = takeCommand(first, rest);
  return taken && { command: taken.command, stdin: taken.stdin, rest };
}

test.each<[title: string, text: string, command: string, stdin?: string]>([
  ['a backslash joins lines', 'echo \\\na \\  \nb', 'echo a b'],
  ['a quote keeps its line break', 'echo "a\nb"', 'echo "a\nb"'],
  ['a plain here-document becomes the input', 'cat <<EOF | wc\na\n  EOF', 'cat | wc', 'a\n'],
  ['so does a quoted one with a variable', "cat <<'EOF'\n$a\nEOF", 'cat', '$a\n'],
])('%s', (_, text, command, stdin) => {
  expect(take(`${text}\nnext`)).toEqual({ command, stdin, rest: ['next'] });
});

test.each([
  ['has a variable', 'cat <<EOF\n$a\nEOF'],
  ['loses its tabs', 'cat <<-EOF\n\ta\nEOF'],
  ['belongs to a later command', 'true; cat <<EOF\na\nEOF'],
  ['belongs to the end of a pipeline', 'true | cat <<EOF\na\nEOF'],
  ['is not standard input', 'cat 3<<EOF\na\nEOF'],
])('a here-document that %s stays in the command', (_, command) => {
  expect(take(`${command}\nnext`)).toEqual({ command, stdin: undefined, rest: ['next'] });
});

test.each(['echo "a\nb', 'cat <<EOF\na', 'if true; then'])('%j is incomplete', (text) => {
  expect(take(text)).toBeNull();
});

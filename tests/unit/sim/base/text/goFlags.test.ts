import { expect, test } from 'vitest';
import { type FlagDefinition, readArguments } from '../../../../../src/sim/base/text/goFlags';

const FLAGS: Record<string, FlagDefinition> = {
  all: { name: 'all', implied: 'true' },
  watch: { name: 'watch', implied: 'true' },
  output: { name: 'output' },
};
const SHORTHANDS: Record<string, string> = { A: 'all', w: 'watch', o: 'output' };

function read(line: string, isGoFlag = false): string[] {
  const find = (name: string, isShorthand: boolean) =>
    FLAGS[isShorthand ? (SHORTHANDS[name] ?? '') : name];
  return [...readArguments(line.split(' '), { find, isGoFlag })].map((argument) => {
    if (argument.kind === 'flag') return `${argument.flag.name}=${argument.value}`;
    return 'error' in argument ? argument.error : `${argument.kind} ${argument.word}`;
  });
}

test.each([
  ['-Aw pods', ['all=true', 'watch=true', 'operand pods']],
  ['-owide -o=json --output yaml', ['output=wide', 'output=json', 'output=yaml']],
  ['--all false --all=false', ['all=true', 'operand false', 'all=false']],
  ['- -- -w x', ['operand -', 'rest -w', 'rest x']],
  ['-o', ["flag needs an argument: 'o' in -o"]],
  [
    '--nope -x ---all',
    ['unknown flag: --nope', "unknown shorthand flag: 'x' in -x", 'bad flag syntax: ---all'],
  ],
])('pflag reads %s', (line, expected) => {
  expect(read(line)).toEqual(expected);
});

test("Go's flag package takes one dash, and stops at the first operand", () => {
  expect(read('-all -nope pods -watch', true)).toEqual([
    'all=true',
    'flag provided but not defined: -nope',
    'operand pods',
    'rest -watch',
  ]);
});

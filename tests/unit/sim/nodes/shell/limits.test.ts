/** No script can hang the page or fill its memory. */

import { expect, test } from 'vitest';
import { DEBIAN, runScript } from './runScript';

const BASH = { shell: 'bash', machine: DEBIAN };

test.each([
  'while true; do :; done',
  'while :; do echo line; done',
  'yes',
  'yes | cat | grep y > /dev/null',
  'seq 1 1e12',
  'seq 1 0 2 | tail -n 1',
  'while :; do sleep 0; done',
  'f() { g=1; }; until false; do f | f; done',
  'echo "#!/tmp/s" > s; chmod +x s; ./s',
])('%s gives up its turn with little output and state', (script) => {
  const { steps } = runScript(script, { ...BASH, maxSteps: 3 });
  expect(steps.map(({ isBusy }) => isBusy)).toEqual([true, true, true]);
  for (const { output, process } of steps) {
    expect(output.length).toBeLessThan(4_000);
    expect(JSON.stringify(process).length).toBeLessThan(50_000);
  }
});

test.each([
  ['x=a; while :; do x=$x$x; done', 'a text of more than'],
  ['x=$(yes)', 'a text of more than'],
  ['yes > f', 'a text of more than'],
  ['yes | sort', 'a text of more than'],
  ['echo a > f; while :; do cat f f >> f; done', 'a text of more than'],
  ['printf %999999999s', 'a text of more than'],
  ['x=$(printf %200000s); i=0; while :; do eval "v$((i++))=\\$x"; done', 'characters in memory'],
  ['printf %200000s > f; i=0; while :; do cp f f$((i++)); done', 'characters in all'],
  [':() { :|:& }; :; sleep 9', 'processes'],
  ['while :; do sleep 9 & done', 'processes'],
  ['f() { f; }; f', 'nested too deeply'],
  ['f() { echo $(f); }; f', 'processes'],
  ['echo ". ./s" > s; . ./s', 'nested too deeply'],
  ['echo {1..1000000000}', 'words'],
  [`echo ${'{a,b}'.repeat(40)}`, 'words|much work'],
  [`echo $((${'('.repeat(5_000)}1${')'.repeat(5_000)}))`, 'nested too deeply'],
  [`${'if :; then '.repeat(5_000)}`, 'nested too deeply'],
  [`echo ${'$('.repeat(2_000)}${')'.repeat(2_000)}`, 'nested too deeply'],
  [`x=$(printf %100000s); echo "\${x%%*a}"`, 'much work'],
  ["printf %100000s > f; grep -E '( ?){900}x' f", 'much work'],
])('script %# is stopped and says why', (script, limit) => {
  const { code, stderr, unsimulated } = runScript(script, BASH);
  expect(stderr).toMatch(new RegExp(`Orrery: the process was stopped.*(${limit})`));
  expect([code, unsimulated.length]).toEqual([137, 1]);
});

test.each([
  `echo ${'a'.repeat(200)}! | grep -E '^(a+)+$'`,
  `echo ${'a'.repeat(200)} | sed -nE 's/(a*)*b/x/p' | grep x`,
  `case ${'a'.repeat(200)} in ${'*a'.repeat(30)}b) ;; *) false; esac`,
])('a pattern that would backtrack for years just fails: %#', (script) => {
  expect(runScript(script)).toMatchObject({ code: 1, text: '' });
});

test('names of JavaScript properties are ordinary names', () => {
  const script =
    'echo "[$constructor]"; __proto__=1; export __proto__; printenv __proto__; toString';
  expect(runScript(script).text).toBe('[]\n1\nsh: toString: not found\n');
});

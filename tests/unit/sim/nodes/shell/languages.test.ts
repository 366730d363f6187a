/** The rules of awk and jq, as POSIX and jq's manual state them, one on each row. */

import { beforeAll, describe, expect, test } from 'vitest';
import { loadJq } from '../../../../../src/sim/nodes/shell/jq/load';
import { DEBIAN_TOOLS } from '../../../../../src/sim/nodes/shell/toolSets';
import { DEBIAN, runScript } from './runScript';

function runInTerminal(script: string) {
  const tools = [...DEBIAN_TOOLS, 'jq'];
  return runScript(script, {
    shell: 'bash',
    machine: { ...DEBIAN, role: 'workstation', tools, hasJq: true },
  });
}

describe('awk', () => {
  test.each([
    ['print 7 - 2 - 1, 8 / 2 / 2, 2 ^ 3 ^ 2, -2 ^ 2, 1 " " 2 + 3', '4 2 512 -4 1 5'],
    ['print 1 / 3, 1e6, "3x" + 1, ".5" * 2, "x" + 0', '0.333333 1000000 4 1 0'],
    ['print (1 || 0 && 0), (0 && 1), (0 || 1), !0, !"", !"0"', '1 0 1 1 1 0'],
    ['print (unset == 0), (unset == ""), (2 > 2), (2 >= 2), (2 != 2)', '1 1 0 1 0'],
    ['i = 5; a = i++; b = ++i; c = i--; print a, b, c, i', '5 7 7 6'],
    ['i = 10; i -= 2; i *= 3; i /= 4; i %= 4; print i', '2'],
    ['a[1]; a[2]; delete a[1]; print (1 in a), (2 in a); delete a; print (2 in a)', '0 1\n0'],
    ['a[1, 2] = 3; print ((1, 2) in a), ((2, 1) in a)', '1 0'],
    ['a[1] = 2; a[2] = 3; for (k in a) sum += a[k]; print sum', '5'],
    ['while (i < 3) i++; if (i == 2) print "two"; else print i', '3'],
    ['print toupper("a"), tolower("B"), int(-3.9), sqrt(9), index("a", "b")', 'A b -3 3 0'],
    ['s = "aaa"; n = sub(/a/, "b", s); print n, s', '1 baa'],
    ['print split("a.b", p, "."), split(" a  b c ", p), split("", p)', '2 3 0'],
    ['print sprintf("%3d|%-2s|%c|%%", 7.9, "a", "xy")', '  7|a |x|%'],
    [String.raw`print "a\"b\/c\td"`, 'a"b/c\td'],
    ['print ENVIRON["HOME"]', '/root'],
  ])('%s', (statements, expected) => {
    expect(runInTerminal(`awk 'BEGIN { ${statements} }'`).text).toBe(`${expected}\n`);
  });

  test.each([
    [`echo a:b:c | awk -F: -v n=2 '{ print $n, $NF, NF }'`, 'b c 3\n'],
    [`echo a b | awk '{ $4 = "d"; print; $0 = "x"; print NF }'`, 'a b  d\n1\n'],
    [`seq 3 | awk '$1 == 2 { next } { print } END { print NR }'`, '1\n3\n3\n'],
    [`seq 3 | awk '{ print; exit 4 } END { print "end" }'; echo $?`, '1\nend\n4\n'],
    [`seq 4 | awk '{ getline; print }'`, '2\n4\n'],
    [`seq 3 | awk '/2/,/2/'`, '2\n'],
    [`seq 0 1 | awk '$1'`, '1\n'],
    [`echo 1 > a; echo 2 > b; awk '{ print FILENAME, FNR, NR, x }' x=y a b`, 'a 1 1 y\nb 1 2 y\n'],
    [String.raw`printf 'a\nb\n\n\nc\n' | awk -v RS= '{ print NF }'`, '2\n1\n'],
    [`echo old > f; seq 2 | awk '{ print > "f" }'; cat f`, '1\n2\n'],
    [`echo old > f; echo new | awk '{ print >> "f" }'; cat f`, 'old\nnew\n'],
    [`(echo 1; sleep 1; echo 2) | awk '{ sum += $1 } END { print sum, NR }'`, '3 2\n'],
    [`awk 'function f(a, n) { a[1] = n++ } BEGIN { n = 1; f(b, n); print b[1], n }'`, '1 1\n'],
    [`awk 'BEGIN { print ( }' 2> /dev/null; echo $?`, '2\n'],
  ])('%s', (script, expected) => {
    expect(runInTerminal(script).text).toBe(expected);
  });

  test.each(['print 1 / 0', 'print 2 ^ 0.5', 'print rand()', 'getline'])(
    '"%s" before the input says that it is not simulated',
    (statement) => {
      expect(runInTerminal(`awk 'BEGIN { ${statement} }'`).text).toContain('is not simulated');
    },
  );
});

describe('jq', () => {
  beforeAll(loadJq);

  test.each<[filter: string, results: unknown[]]>([
    ['[3, 1, 2] | first, last, nth(1), reverse', [3, 2, 1, [2, 1, 3]]],
    ['[3, 1, 2] | min_by(.), max_by(.), sort_by(-.)', [1, 3, [3, 2, 1]]],
    [
      '[2, 1, 2] | unique, (group_by(.) | map(length))',
      [
        [1, 2],
        [1, 2],
      ],
    ],
    ['[true, false] | any, all', [true, false]],
    [
      'first(4, 5), last(4, 5), nth(1; 4, 5, 6), isempty(empty), isempty(1)',
      [4, 5, 5, true, false],
    ],
    ['1 | [while(. < 4; . * 2)], until(. > 4; . * 2)', [[1, 2], 8]],
    ['[range(2; 4)], [limit(0; 1)], (2 | IN(1, 2))', [[2, 3], [], true]],
    ['{a: 1} | to_entries, with_entries(.value += 1)', [[{ key: 'a', value: 1 }], { a: 2 }]],
    ['{a: 1, b: 2} | del(.a), pick(.a), add', [{ b: 2 }, { a: 1 }, 3]],
    ['{a: 5} | (.a = 1), (.a |= . * 2), (.a -= 1)', [{ a: 1 }, { a: 10 }, { a: 4 }]],
    ['{a: [1]} | [paths], getpath(["a", 0])', [[['a'], ['a', 0]], 1]],
    ['[1, [2]] | [.. | numbers]', [[1, 2]]],
    ['"aba" | sub("a"; "x"), gsub("a"; "x"), .[1:], .[:1]', ['xba', 'xbx', 'ba', 'a']],
    ['reduce (1, 2, 3) as $n (0; . + $n), [foreach (1, 2) as $n (0; . + $n)]', [6, [1, 3]]],
    ['[1, {b: 2}] as [$a, {b: $b}] | $a - $b', [-1]],
    ['1 + 2 as $n | $n * 10', [30]],
    ['(1, 2, 3) | if . == 1 then "a" elif . == 2 then "b" end', ['a', 'b', 3]],
    ['(false // 1), (0 // 1), ((null, 2) // 3)', [1, 0, 2]],
    ['{end: 1, a: [2]} | .end, ."end", .a.[0], .constructor', [1, 1, 2, null]],
    ['null | length, has("a"), .a.b', [0, false, null]],
    ['("" | split(",")), 5.9 % 3.9, ("12" | tonumber)', [[], 2, 12]],
    ['"a" | tostring, tojson, @base64 "<\\(.)>"', ['a', '"a"', '<YQ==>']],
    ['[try error("x")], [1 | .[]?]', [[], []]],
    ['try (1 | .[]) catch .', ['Cannot iterate over number (1)']],
    ['try ([] | has("a")) catch .', ['Cannot check whether array has a string key']],
  ])('%s', (filter, results) => {
    const lines = results.map((result) => `${JSON.stringify(result)}\n`);
    expect(runInTerminal(`jq -cn '${filter}'`).text).toBe(lines.join(''));
  });

  test.each([
    [`echo '"a" "b"' | jq -j .`, 'ab', 0],
    [`echo '[1]' | jq --tab .`, '[\n\t1\n]\n', 0],
    [`echo '{"id":10276657743932975437}' | jq .id`, '10276657743932975437\n', 0],
    [`(echo '[1,'; sleep 1; echo '2]') | jq -c .`, '[1,2]\n', 0],
    ['echo 1 | jq -e empty', '', 4],
    ['echo 1 | jq -e false', 'false\n', 1],
    [`echo '[1' | jq .`, '', 5],
    ['echo NAME | jq .', '', 5],
    ['jq -n unknown', '', 3],
    ['jq -n --argjson a nonsense .', '', 2],
  ])('%s', (script, stdout, code) => {
    expect(runInTerminal(script)).toMatchObject({ stdout, code });
  });
});

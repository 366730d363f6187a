/** Options and messages of single commands, as their manuals state them. */

import { describe, expect, test } from 'vitest';
import { formatArchive, parseArchive } from '../../../../../src/sim/nodes/shell/commands/tarFormat';
import { formatSyntaxProblem } from '../../../../../src/sim/nodes/shell/syntaxMessages';
import { DEBIAN_TOOLS } from '../../../../../src/sim/nodes/shell/toolSets';
import { DEBIAN, runScript } from './runScript';

/** The order of their PIDs is not that of their starts. */
const PROCESSES = [
  { pid: 101, argv: ['/usr/bin/etcd', '--name=a'], startedAt: 2 },
  { pid: 102, argv: ['etcd', '--name=b'], startedAt: 3, isFrozen: true },
  { pid: 103, argv: ['etcdctl', 'watch'], startedAt: 1 },
];

function runOnNode(script: string) {
  const tools = [...DEBIAN_TOOLS, 'ps', 'pgrep', 'pidof'];
  return runScript(script, {
    shell: 'bash',
    machine: { ...DEBIAN, role: 'node', tools, processes: PROCESSES },
  });
}

test.each([
  ['pgrep -d, etcd', '101,102,103\n'],
  ['pgrep -cx etcd', '2\n'],
  ['pgrep -ci ETCD', '3\n'],
  ['pgrep -n etcd; pgrep -o etcd', '102\n103\n'],
  ['pgrep -af name=b', '102 etcd --name=b\n'],
  ['pgrep name=b; echo $?', '1\n'],
  ['pidof etcd; pidof -s etcd; pidof none; echo $?', '102 101\n102\n1\n'],
  ['ps -o stat= -C etcd', 'S\nT\n'],
  ['ps -o comm -p 103', 'COMMAND\netcdctl\n'],
  ['ps --no-headers -p 999; echo $?', '1\n'],

  ['touch -d 2020-01-01 a; touch -d 2021-01-01 b; ls -t; ls -tr', 'b\na\na\nb\n'],
  ['touch -d 2020-01-02 a; ls -l a', '-rw-r--r-- 1 root root 0 Jan  2  2020 a\n'],
  ["touch -d '2025-03-01 10:20' a; ls -o a", '-rw-r--r-- 1 root 0 Mar  1 10:20 a\n'],
  ['mkdir -p d/e; touch d/e/f; ls -R d; ls -d d', 'd:\ne\n\nd/e:\nf\nd\n'],
  ['ls none 2> /dev/null; echo $?', '2\n'],
  ['echo a > f; ln -s f l; stat -c %F l; stat -Lc "%F %b" l', 'symbolic link\nregular file 8\n'],
  ['mkdir -p d/e; echo a > d/e/f; du d; du -sh d', '8\td/e\n12\td\n12K\td\n'],
  ['mkdir d; echo a > d/f; du -a d', '4\td/f\n8\td\n'],

  ['echo a > f; gzip -c f > g; ls; gzip -t f 2> /dev/null; echo $?', 'f\ng\n1\n'],
  ['echo a > f; gzip -k f; echo b > f; gzip -f f; zcat f.gz', 'b\n'],
  ['touch a ab; tar cf t a ab; tar tf t a', 'a\n'],
  ['echo old > f; tar cf t f; echo new > f; tar xf t; cat f', 'old\n'],

  [String.raw`printf 'a b\0c\0' | xargs -0 -n1 echo`, 'a b\nc\n'],
  [String.raw`printf 'a \nb\nc\n' | xargs -L1`, 'a b\nc\n'],
  [`echo "'a" | xargs 2> /dev/null; echo $?`, '1\n'],

  [String.raw`printf 'a\\\nb\n' > f; read x < f; read -r y < f; echo "$x $y"`, 'ab a\\\n'],
  ['printf a | { read x; echo "$? $x"; }', '1 a\n'],
  [`seq 2 > f; mapfile -t a < f; mapfile b < f; echo "\${#a[@]} \${#a[0]} \${#b[0]}"`, '2 1 2\n'],
  [`a=(x y z); ab=1; read -a a <<< w; echo "\${a[@]} $ab"`, 'w 1\n'],
  [`a=([10]=x [9]=y); echo "\${a[@]}"`, 'y x\n'],

  ['sleep 9 & kill -0 $!; echo $?; kill $!; wait $!; echo $?', '0\n143\n'],
  ['sleep 9 & kill -s KILL %1; wait $!; echo $?', '137\n'],
  ['kill 999 2> /dev/null; echo $?', '1\n'],
])('%s', (script, expected) => {
  expect(runOnNode(script).stdout).toBe(expected);
});

describe('a tar archive', () => {
  const entry = {
    kind: 'file',
    text: 'a'.repeat(513),
    mode: 0o4750,
    uid: 1,
    gid: 2,
    modifiedAt: 3_000_000,
  } as const;

  test('keeps owners, modes and times, and a name that needs the prefix field', () => {
    const members = [
      { name: `${'d'.repeat(90)}/${'f'.repeat(90)}`, entry },
      { name: 'link', entry: { ...entry, kind: 'link', text: 'target' } as const },
    ];
    expect(parseArchive(formatArchive(members))).toEqual(members);
  });

  test('has the checksum of ustar: the sum of its header, with spaces in that field', () => {
    const header = formatArchive([{ name: 'f', entry }]).slice(0, 512);
    const [start, end] = [148, 156];
    const blanked = header.slice(0, start) + ' '.repeat(end - start) + header.slice(end);
    const sum = [...blanked].reduce((total, byte) => total + byte.charCodeAt(0), 0);
    expect(Number.parseInt(header.slice(start, end), 8)).toBe(sum);
  });

  test('that ends inside a file is refused', () => {
    expect(parseArchive(formatArchive([{ name: 'f', entry }]).slice(0, 1_024))).toBeNull();
  });
});

test.each([
  ['bash', 'fi', null, "syntax error near unexpected token `fi'"],
  ['bash', null, '"', 'unexpected EOF while looking for matching `"\''],
  ['bash', null, 'fi', 'syntax error: unexpected end of file'],
  ['dash', '>', null, 'Syntax error: redirection unexpected'],
  ['dash', 'echo', 'do', 'Syntax error: word unexpected (expecting "do")'],
  ['dash', 'for ((', null, 'Syntax error: Bad for loop variable'],
  ['ash', 'newline', null, 'syntax error: unexpected newline'],
  ['ash', null, "'", 'syntax error: unterminated quoted string'],
] as const)('%s words the token %s, where %s is due', (dialect, token, expected, message) => {
  expect(formatSyntaxProblem({ token, expected, line: 1 }, dialect)).toBe(message);
});

test('date says that a directive is not simulated', () => {
  expect(runScript('date +%U').unsimulated.join()).toContain('date +%U');
});

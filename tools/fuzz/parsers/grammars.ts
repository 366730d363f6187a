/** Grammars of the languages that Orrery parses, with the edge cases of each. */

import { CTL_COMMANDS } from '../../../src/sim/clients/etcdctl/ctl/commands';
import { type Grammar, NUMBERS, ODD_NAMES, words } from './generators';

export const SHELL: Grammar = {
  start: ['‹pipeline›', '‹pipeline› ‹operator› ‹start›'],
  operator: [';', ';', '&&', '||', '&'],
  pipeline: [
    '‹command›',
    'cat a | ‹pipeline›',
    '‹command› | ‹pipeline›',
    '‹command› ‹redirection›',
  ],
  redirection: ['> a', '>> a', '< a', '2>&1', '2>/dev/null', '> ‹word›', '3> a'],
  command: [
    'echo ‹word› ‹word›',
    'cat a a',
    'cat a>>a;wc -l a',
    'base64 a|base64|base64',
    'cat ‹word›',
    'sort',
    'wc -l',
    'ls',
    'base64',
    'base64 -d',
    'head -n ‹number›',
    'tail -‹number›',
    "grep ‹option› '‹pattern›' a",
    "awk 'NR>1 {print ‹columns›}'",
    'sleep ‹number›',
  ],
  option: words('-E -E -i -v -c -F -A2 -B999999999'),
  pattern: [
    'a',
    '‹pattern›‹pattern›',
    '(‹pattern›|‹pattern›)',
    '(a|a)',
    '‹pattern›*',
    '.*',
    '[a-c]',
    '^',
    'x$',
    'a{‹number›}',
    '\\',
  ],
  columns: ['$1', '$0, ‹columns›', '$NF, ‹columns›'],
  word: [
    'a',
    "'‹word› ‹word›'",
    '"‹word›"',
    '\\‹word›',
    '$?',
    `\${‹word›}`,
    '$(‹word›)',
    '*',
    '#',
    ...ODD_NAMES,
  ],
  number: NUMBERS,
};

const FIELDS = [...words('items metadata name labels spec containers ports kind'), ...ODD_NAMES];

export const JSON_PATH: Grammar = {
  start: ['{‹path›}', 'text‹start›', '‹start›‹start›', '{range ‹path›}‹start›{end}', '{"\\n"}'],
  path: ['.items', '.items[*]‹step›', '‹path›‹step›', '‹step›', '@', '$'],
  step: [
    '.‹field›',
    '..‹field›',
    '..',
    '.*',
    '[‹index›]',
    '[?(@‹step›)]',
    '[?(@‹step›‹comparison›)]',
  ],
  index: ['*', '‹number›', '‹number›:‹number›', '::‹number›', "'‹field›'", '‹index›,‹index›'],
  comparison: ['=="web"', '!=‹number›', '<‹number›', '>=true', '==@‹step›'],
  field: [...FIELDS, 'a\\.b'],
  number: NUMBERS,
};

export const GO_TEMPLATE: Grammar = {
  start: [
    '{{‹pipeline›}}',
    'text ‹start›',
    '‹start›‹start›',
    '{{range ‹pipeline›}}‹start›{{end}}',
    '{{range $i, $x := $.items}}‹start›{{end}}',
    '{{if ‹pipeline›}}‹start›{{else if ‹pipeline›}}‹start›{{else}}‹start›{{end}}',
    '{{with ‹pipeline›}}‹start›{{end}}',
    '{{$x := ‹pipeline›}}‹start›{{$x = print $x $x}}',
    ' {{- ‹pipeline› -}} ',
    '{{/* a */}}',
    '{{define "t"}}{{template "t"}}{{end}}{{template "t"}}',
  ],
  pipeline: [
    '‹operand›',
    '‹function› ‹operands›',
    '‹pipeline› | ‹function›',
    'printf "%‹number›‹verb›%‹verb›" ‹operands›',
  ],
  function: words('print println len index and or not eq ne lt exists base64decode printf'),
  verb: words('d s v q t x % .9f'),
  operands: ['‹operand›', '‹operand› ‹operands›'],
  operand: [
    '.',
    '$',
    '$.items',
    '.‹field›.‹field›',
    '$x',
    '(‹pipeline›)',
    '(‹pipeline›).‹field›',
    '"‹field›"',
    '"\\""',
    '`a`',
    '‹number›',
    'true',
  ],
  field: FIELDS,
  number: NUMBERS,
};

const DURATION_RULES: Grammar = {
  duration: ['‹number›‹unit›', '‹duration›‹duration›', '.5‹unit›', '1.‹unit›', '‹number›'],
  unit: words('s m h ms us µs ns d'),
  number: NUMBERS,
};
export const DURATION: Grammar = { ...DURATION_RULES, start: ['‹duration›'] };

export const CRON: Grammar = {
  ...DURATION_RULES,
  start: ['‹schedule›', '‹schedule›', 'TZ=‹zone› ‹schedule›'],
  zone: ['Asia/Seoul', 'America/New_York', 'Australia/Lord_Howe', ...ODD_NAMES],
  schedule: [
    '‹field› ‹field› ‹field› ‹field› ‹field›',
    '‹field› * * * *',
    '0 0 31 2 *',
    '0 0 29 feb ‹field›',
    ', * * * *',
    '@daily',
    '@every ‹duration›',
  ],
  field: ['*', '*', '?', '‹number›', '‹field›,‹field›', '‹number›-‹number›', '‹field›/‹number›'],
};

export const QUANTITY: Grammar = {
  start: ['‹number›‹suffix›', '‹number›.‹number›‹suffix›', '.‹number›', '‹number›e‹number›'],
  suffix: ['', ...words('m Mi Gi Ei k K E n u i e-999')],
  number: NUMBERS,
};

export const SELECTOR: Grammar = {
  start: ['‹requirement›', '‹requirement›,‹start›'],
  requirement: [
    '‹key›‹operator›‹value›',
    '‹key›',
    '!‹key›',
    '‹key› in (‹values›)',
    '‹key› notin (‹values›)',
  ],
  operator: words('= == != < >'),
  key: ['app', 'metadata.name', 'status.phase', 'example.org/tier', ...ODD_NAMES],
  values: ['‹value›', '‹value›, ‹values›'],
  value: ['web', '', 'a\\,b', ...NUMBERS],
};

export const ETCDCTL: Grammar = {
  start: [
    '‹command›',
    '‹prefix›‹global› ‹command›',
    '‹prefix›‹command› \\\n ‹global›',
    'export ‹assignment›\n‹start›',
    'txn\n‹comparison›\n\n‹command›\n\nget a',
  ],
  prefix: ['etcdctl ', 'etcdutl ', 'sudo -E ‹prefix›', '‹assignment› ‹prefix›'],
  assignment: ['ETCDCTL_API=3', 'ETCDCTL_ENDPOINTS=‹endpoint›', 'A=$A$A‹word›', '__proto__=1'],
  command: CTL_COMMANDS.flatMap(({ name, flags, arity: [minArgs] }) =>
    ['', ...flags].map(
      (flag) =>
        `${name}${' ‹word›'.repeat(minArgs)}${flag && ` --${flag.replace('=', '=‹word›')}`}`,
    ),
  ),
  global: [
    '--endpoints=‹endpoint›',
    '--cacert ‹word›',
    '-w table',
    '--user a:‹word›',
    '--command-timeout=‹number›s',
    '‹global› ‹global›',
  ],
  endpoint: [
    'e1:2379',
    'https://[127.0.0.1]:2379',
    'http://‹word›:‹number›',
    '‹endpoint›,‹endpoint›',
  ],
  comparison: ['mod("a") > "‹number›"', 'value("\\"") = "‹word›"', 'constructor("a") = "1"'],
  word: ['a', '1', 'e1=‹endpoint›', '"a ‹word›"', "''", '$A', '\\ ', '‹number›', ...ODD_NAMES],
  number: NUMBERS,
};

/** `PAYLOAD` is replaced with an encoded value. */
export const LINK: Grammar = {
  start: [
    '‹fragment›',
    '‹url›',
    '‹before›‹url›‹after›',
    'https://safe.example/?url=https%3A%2F%2Fa.example%2F%2523%2Fs%2Fjobs&a=1',
  ],
  url: ['https://school.example/orrery/‹fragment›', 'https://school.example/%23/s/jobs%3Ft%3D2s'],
  before: ['See ', '(', '<a href="', '> \t', '[url='],
  after: ['.', ')', '">', '을', '%20', '&amp;amp;t=1s', ' \r\n> ', '‹after›‹after›', '‹after›a'],
  fragment: ['#‹route›', '#‹route›?‹parameters›'],
  route: ['/s/jobs', '/x/PAYLOAD', '/build/PAYLOAD', '/why-pending', '/live/abc', '/'],
  parameters: ['‹parameter›', '‹parameter›&‹parameters›'],
  parameter: [
    't=‹number›s',
    'a=PAYLOAD',
    '‹name›=‹number›',
    '‹name›=raft,net',
    'f=etcd/e1',
    'fbclid=a',
  ],
  name: [...words('k seed n step p tab req with of lang rate h w b m mn e'), ...ODD_NAMES],
  number: NUMBERS,
};

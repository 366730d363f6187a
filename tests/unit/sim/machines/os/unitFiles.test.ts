/** Expected values follow systemd.unit(5), systemd.service(5), systemd.exec(5) and systemd.time(7). */

import { describe, expect, test } from 'vitest';
import {
  findMissingUnit,
  listStartOrder,
} from '../../../../../src/sim/machines/os/unitDependencies';
import {
  createUnit,
  listUnitNames,
  loadUnitFiles,
  parseTimeSpan,
  readDescription,
  readRestartPolicy,
  readService,
} from '../../../../../src/sim/machines/os/unitFiles';
import { createUnitLinks } from '../../../../../src/sim/machines/os/unitLinks';
import { findLoadError } from '../../../../../src/sim/machines/os/unitLoading';
import { toFiles } from './files';

const [ETC, USR] = ['/etc/systemd/system/a.service', '/usr/lib/systemd/system/a.service'];

test.each([
  ['a unit in /etc hides that in /usr/lib', [ETC, USR], [ETC]],
  [
    'drop-ins of /usr/lib apply to a unit in /etc',
    [ETC, `${USR}.d/1.conf`],
    [ETC, `${USR}.d/1.conf`],
  ],
  [
    'a drop-in in /etc hides one of the same name',
    [USR, `${ETC}.d/1.conf`, `${USR}.d/1.conf`],
    [USR, `${ETC}.d/1.conf`],
  ],
  [
    'drop-ins apply by name, whatever their folder',
    [USR, `${USR}.d/2.conf`, `${ETC}.d/1.conf`],
    [USR, `${ETC}.d/1.conf`, `${USR}.d/2.conf`],
  ],
  [
    'a drop-in ends in .conf and is in no subfolder',
    [USR, `${USR}.d/1.conf.bak`, `${USR}.d/x/1.conf`],
    [USR],
  ],
  ['a drop-in alone is no unit', [`${ETC}.d/1.conf`], []],
])('%s', (_, paths, expected) => {
  const files = toFiles(Object.fromEntries(paths.map((path) => [path, ''])));
  expect(Object.keys(loadUnitFiles(files, 'a'))).toEqual(expected);
});

test("units are the .service files of systemd's folders, each once", () => {
  const files = toFiles({ [ETC]: '', [USR]: '', '/root/b.service': '', [`${ETC}.bak`]: '' });
  expect(listUnitNames(files)).toEqual(['a']);
});

describe('the command line', () => {
  const files = toFiles({ '/one': 'A="1 2"\n#B=0', '/two': 'A=3' });
  const start = (...texts: string[]) => {
    const service = readService(Object.fromEntries(texts.entries()), { files, name: 'host' });
    return service instanceof Error ? service.message : service.argv.join('|');
  };
  const braced = (name: string) => `\${${name}}`;

  test.each([
    ['$A is split at spaces', 'Environment="A=1 2"\nExecStart=x $A', 'x|1|2'],
    [
      'a variable in braces stays one word',
      `Environment="A=1 2"\nExecStart=x ${braced('A')}`,
      'x|1 2',
    ],
    [
      'an unset $A is no argument, but in braces an empty one',
      `ExecStart=x $A ${braced('A')}`,
      'x|',
    ],
    ['$A within a word is not replaced', 'Environment=A=1\nExecStart=x --a=$A', 'x|--a=$A'],
    ['quotes keep a word together', `ExecStart=x "1 2" '3 4'`, 'x|1 2|3 4'],
    [
      'one line may set several variables, and the later wins',
      'Environment=A=1 B=2\nEnvironment=A=3\nExecStart=x $A $B',
      'x|3|2',
    ],
    ['an empty Environment= resets the list', 'Environment=A=1\nEnvironment=\nExecStart=x $A', 'x'],
    [
      'a file overrides Environment=, even a later one',
      'EnvironmentFile=/one\nEnvironment=A=0\nExecStart=x $A $B',
      'x|1|2',
    ],
    [
      'a later file overrides an earlier one',
      'EnvironmentFile=/one\nEnvironmentFile=-/two\nExecStart=x $A',
      'x|3',
    ],
    ['a file with - may be missing', 'EnvironmentFile=-/no\nExecStart=x', 'x'],
    [
      'a file without - must exist',
      'EnvironmentFile=/no\nExecStart=x',
      'Failed to load environment files: No such file or directory',
    ],
    [
      'the last empty ExecStart= drops all before it',
      'ExecStart=\nExecStart=x\nExecStart=\nExecStart=y',
      'y',
    ],
    ['a prefix is not part of the path', 'ExecStart=-x', 'x'],
    ['%% is a percent sign', 'ExecStart=x %%H %H', 'x|%H|host'],
    ['a semicolon starts a comment', 'ExecStart=x \\\n; 1 \\\n 2', 'x|2'],
    ['space around = is ignored', 'ExecStart = x', 'x'],
  ])('%s', (_, lines, expected) => {
    expect(start(`[Service]\n${lines}`)).toBe(expected);
  });

  test('a drop-in needs its own section header', () => {
    expect(start('[Service]\nExecStart=x', 'ExecStart=\nExecStart=y')).toBe('x');
  });

  test.each([
    ['', '/'],
    ['WorkingDirectory=~', '/root'],
    ['WorkingDirectory=/a\nWorkingDirectory=/b/', '/b'],
  ])('with %j it runs in %s', (lines, cwd) => {
    const loaded = { a: `[Service]\nExecStart=x\n${lines}` };
    expect(readService(loaded, { files, name: 'host' })).toMatchObject({ cwd });
  });
});

test.each([
  [
    'by default nothing restarts, and the delay is 100 ms',
    '',
    { when: 'no', delay: 100_000, hasStartLimit: true },
  ],
  ['the last Restart= wins', 'Restart=always\nRestart=on-failure', { when: 'on-failure' }],
  ['an invalid Restart= is ignored', 'Restart=always\nRestart=yes', { when: 'always' }],
  ['the last RestartSec= wins', 'RestartSec=10\nRestartSec=2', { delay: 2e6 }],
  [
    'an interval of zero turns the start limit off',
    '[Unit]\nStartLimitIntervalSec=0',
    { hasStartLimit: false },
  ],
  ['any other interval keeps it', '[Unit]\nStartLimitIntervalSec=10', { hasStartLimit: true }],
  [
    'StartLimitIntervalSec= is not a key of [Service]',
    'StartLimitIntervalSec=0',
    { hasStartLimit: true },
  ],
  [
    'StartLimitInterval=, its older name, is a key of [Service]',
    'StartLimitInterval=0',
    { hasStartLimit: false },
  ],
])('%s', (_, lines, expected) => {
  expect(readRestartPolicy({ a: `[Service]\n${lines}` })).toMatchObject(expected);
});

test.each([
  ['5', 5],
  ['500ms', 0.5],
  ['1min 30s', 90],
  ['2 h', 7200],
  ['5x', Number.NaN],
  ['soon', Number.NaN],
])('the time span %s is %d s', (text, seconds) => {
  expect(parseTimeSpan(text)).toBe(seconds * 1e6);
});

// The texts are those of `systemd-analyze verify` 252.
test.each([
  [['ExecStart=x', 'ExecStart=y'], 'more than one'],
  [['ExecStart=x ; y'], 'more than one'],
  [['[Unit]\nExecStart=x'], 'has no ExecStart='],
  [['ExecStart=bin/true'], 'Neither a valid executable name nor an absolute path: bin/true'],
  [['ExecStart=/bin/'], 'Executable path specifies a directory: /bin/'],
  [['ExecStart=/bin/true "a'], 'Unbalanced quoting'],
  [['ExecStart=x\nWorkingDirectory=a'], 'WorkingDirectory= path is not absolute: a'],
  [['ExecStart=x\nType=oneshot\nRestart=always'], "isn't allowed for Type=oneshot"],
  [['ExecStart=x\nType=dbus'], 'no D-Bus service name'],
  [['ExecStart=x\n[Install'], "Invalid section header '[Install'"],
  [['ExecStart=x', 'ExecStart=\nExecStart=-/bin/y "it\'s" \\"'], 'loaded'],
  [['ExecStart=x\nExecStart=y\nType=oneshot'], 'loaded'],
])('the unit files %j give: %s', (texts, detail) => {
  const loaded = Object.fromEntries(texts.map((text, i) => [i, `[Service]\n${text}`]));
  expect(findLoadError('a', loaded)?.detail ?? 'loaded').toContain(detail);
});

test('a unit can be enabled if [Install] names a target', () => {
  const texts = ['[Install]\nWantedBy=t', '[Install]\nRequiredBy=t', '[Unit]\nWantedBy=t'];
  expect(texts.map((a) => Object.keys(createUnitLinks('a', { a })))).toEqual([
    ['/etc/systemd/system/t.wants/a.service'],
    ['/etc/systemd/system/t.requires/a.service'],
    [],
  ]);
});

test("a drop-in's description replaces the unit's", () => {
  const unit = createUnit({ a: '[Unit]\nDescription=1', b: '[Unit]\nDescription=2' });
  expect(readDescription(unit)).toBe('2');
});

describe('dependencies', () => {
  // Builds units from their [Unit] lines, in which `b` stands for `b.service`.
  const toLoader =
    (units: Partial<Record<string, string>>) =>
    (name: string): Record<string, string> =>
      name in units
        ? { [name]: `[Unit]\n${units[name]?.replace(/\b[a-z]\b/g, '$&.service')}` }
        : {};

  test.each([
    [
      'Wants= and Requires= are followed through other units',
      { a: 'Wants=b\nAfter=b', b: 'Requires=c\nAfter=c', c: '' },
      'c b a',
    ],
    [
      'a wanted unit that cannot start does not stop the other',
      { a: 'Wants=b', b: 'Requires=c' },
      'a',
    ],
    ['a required unit that cannot start stops the other', { a: 'Requires=b', b: 'Requires=c' }, ''],
    ['Requires= counts only under [Unit]', { a: '[Service]\nRequires=b' }, 'a'],
    ['units may require each other', { a: 'Requires=b\nAfter=b', b: 'Requires=a' }, 'b a'],
  ])('%s', (_, units, order) => {
    expect(listStartOrder(['a'], toLoader(units)).join(' ')).toBe(order);
  });

  test('the unit that is not found is named, however deep', () => {
    expect(findMissingUnit('a', toLoader({ a: 'Requires=b', b: 'Requires=c' }))).toBe('c');
  });
});

/** Reads systemd's unit files (systemd.unit(5), systemd.service(5), systemd.exec(5)). */

import { isSameJson } from '../../base/kernel/json';
import type { Micros } from '../../base/kernel/types';
import type { FileTree } from '../../kube/component-base/files';
import type { MachineState, Unit } from '../../nodes/host/machineTypes';
import { readTextFile } from '../../nodes/kubelet/runtime/fileSystem';

/** A file in a later folder hides one of the same name in an earlier folder. */
const UNIT_FOLDERS = ['/lib/systemd/system', '/usr/lib/systemd/system', '/etc/systemd/system'];

/** A unit that has never run. */
export function createUnit(loaded: Unit['loaded'] = {}): Unit {
  const history = { since: 0, pid: 0, argv: [], exitCode: null, restarts: 0 };
  return { ...history, state: 'inactive', isEnabled: false, loaded };
}

/** The units are kept in a plain object, so a name that every object has is no unit's. */
export function listUnitNames(files: FileTree): string[] {
  const names = Object.keys(files).flatMap((path) => {
    const [, folder = '', name = ''] = /^(.*)\/([\w.:-]+)\.service$/.exec(path) ?? [];
    return UNIT_FOLDERS.includes(folder) && !(name in {}) ? name : [];
  });
  return [...new Set(names)].sort();
}

const EXIT_NAMES: Readonly<Record<number, string>> = {
  0: '/SUCCESS',
  1: '/FAILURE',
  2: '/INVALIDARGUMENT',
  200: '/CHDIR',
  203: '/EXEC',
  255: '/EXCEPTION',
};

export const formatExitStatus = (code: number) => `${code}${EXIT_NAMES[code] ?? ''}`;

/** Returns the unit file and its drop-ins in the order in which they apply; none without the first. */
export function loadUnitFiles(files: FileTree, unit: string): Unit['loaded'] {
  const candidates = UNIT_FOLDERS.map((folder) => `${folder}/${unit}.service`);
  const main = candidates.findLast((path) => path in files);
  if (main === undefined) return {};
  const dropIns = new Map<string, string>();
  for (const prefix of candidates.map((path) => `${path}.d/`))
    for (const path of Object.keys(files))
      if (path.startsWith(prefix) && /^[^/]+\.conf$/.test(path.slice(prefix.length)))
        dropIns.set(path.slice(prefix.length), path);
  const paths = [main, ...[...dropIns.keys()].sort().flatMap((name) => dropIns.get(name) ?? [])];
  return Object.fromEntries(paths.map((path) => [path, readTextFile(files, path) ?? '']));
}

export function needsDaemonReload({ files, units }: MachineState, unit: string): boolean {
  return !isSameJson(loadUnitFiles(files, unit), units[unit]?.loaded);
}

function splitWords(text: string): string[] {
  const words = text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  return words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));
}

/** A comment is dropped even between continued lines, and an escaped backslash continues none. */
export function splitLines(text: string): string[] {
  return text
    .replace(/^[ \t]*[#;].*\r?\n?/gm, '')
    .replace(/\\(\\|\r?\n)/g, (pair, second) => (second === '\\' ? pair : ' '))
    .split(/[\r\n]/)
    .map((line) => line.trim());
}

function readAssignments(lines: readonly string[]): [string, string][] {
  return lines.flatMap((line): [string, string][] => {
    const [, key, value = ''] = /^(\w+)\s*=(.*)$/.exec(line) ?? [];
    return key === undefined ? [] : [[key, value.trim()]];
  });
}

interface Setting {
  readonly section: string;
  /** The whole line, if it is no assignment. */
  readonly key: string;
  readonly value: string;
}

export function listSettings(loaded: Unit['loaded']): Setting[] {
  return Object.values(loaded).flatMap((text) => {
    let section = '';
    return splitLines(text).flatMap((line) => {
      if (line.startsWith('[')) section = line;
      if (line === '' || line === section) return [];
      const [, key = line, value = ''] = /^([^\s=]+)\s*=(.*)$/.exec(line) ?? [];
      return { section, key, value: value.trim() };
    });
  });
}

/** The values of a setting. An empty assignment drops the earlier ones. */
export function readSetting(loaded: Unit['loaded'], name: string, within = '[Service]'): string[] {
  const values = listSettings(loaded).flatMap(({ section, key, value }) =>
    section === within && key === name ? value : [],
  );
  return values.slice(values.lastIndexOf('') + 1);
}

export const readDescription = ({ loaded }: Unit, name = 'Description'): string =>
  readSetting(loaded, name, '[Unit]').at(-1) ?? '';

const isPolicy = (text: string) =>
  /^(no|always|on-(success|failure|abnormal|watchdog|abort))$/.test(text);

/** systemd's default is also the least delay here, which keeps a crash loop's events bounded. */
const RESTART_DELAY_MICROS: Micros = 100_000;
const MICROS_PER_UNIT: readonly (readonly [RegExp, Micros])[] = [
  [/^(ms|msec)$/, 1e3],
  [/^(s|sec|seconds?|)$/, 1e6],
  [/^(m|min|minutes?)$/, 6e7],
  [/^(h|hr|hours?)$/, 36e8],
];

/** Reads `5`, `0.5s` or `1min 30s` (systemd.time(7)). NaN for anything else. */
export function parseTimeSpan(text: string): Micros {
  let micros = 0;
  const rest = text.replace(/(\d{1,5}(?:\.\d+)?) ?([a-z]*) ?/gy, (_, count, unit) => {
    micros += count * (MICROS_PER_UNIT.find(([pattern]) => pattern.test(unit))?.[1] ?? Number.NaN);
    return '';
  });
  return rest === '' ? Math.round(micros) : Number.NaN;
}

export function readRestartPolicy(loaded: Unit['loaded']) {
  const delay = parseTimeSpan(readSetting(loaded, 'RestartSec').at(-1) ?? '');
  return {
    when: readSetting(loaded, 'Restart').findLast(isPolicy) ?? 'no',
    delay: Math.max(RESTART_DELAY_MICROS, delay || 0),
    hasStartLimit: !listSettings(loaded).some(
      ({ section, key, value }) =>
        value === '0' &&
        (key === 'StartLimitInterval' || (key === 'StartLimitIntervalSec' && section === '[Unit]')),
    ),
  };
}

const MISSING_ENVIRONMENT = 'Failed to load environment files: No such file or directory';

const isAbsolute = (path: string) => /^-?\//.test(path);

export interface Service {
  readonly argv: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  readonly warnings: readonly string[];
}

/** Environment files are read at each start, so they need no `daemon-reload`. Only they can fail. */
export function readService(
  loaded: Unit['loaded'],
  { files, name: host }: Pick<MachineState, 'files' | 'name'>,
): Service | Error {
  // Of the specifiers, only the host name and the percent sign are replaced.
  const read = (name: string) =>
    readSetting(loaded, name).map((text) =>
      text.replace(/%[Hl%]/g, (specifier) => (specifier === '%%' ? '%' : host)),
    );
  const [command = ''] = read('ExecStart');
  const env = new Map(readAssignments(read('Environment').flatMap(splitWords)));
  for (const path of read('EnvironmentFile').filter(isAbsolute)) {
    const text = readTextFile(files, path.replace(/^-/, ''));
    if (text === null && !path.startsWith('-')) return new Error(MISSING_ENVIRONMENT);
    for (const [key, value] of readAssignments(splitLines(text ?? '')))
      env.set(key, value.replace(/^(["'])(.*)\1$/, '$2'));
  }
  const argv = splitWords(command.replace(/^[-+!]+/, '')).flatMap((word) =>
    /^\$\w+$/.test(word)
      ? splitWords(env.get(word.slice(1)) ?? '')
      : word.replace(/\$\{(\w+)\}/g, (_, key) => env.get(key) ?? ''),
  );
  const warnings = [
    ...readSetting(loaded, 'Restart')
      .filter((text) => !isPolicy(text))
      .map((text) => `Failed to parse service restart specifier, ignoring: ${text}`),
    ...read('EnvironmentFile')
      .filter((path) => !isAbsolute(path))
      .map((path) => `EnvironmentFile= path is not absolute, ignoring: ${path}`),
  ];
  const cwd = read('WorkingDirectory').at(-1)?.replace(/^~$/, '/root') ?? '/';
  return { argv, warnings, cwd: cwd.replace(/(?<=.)\/$/, ''), env: Object.fromEntries(env) };
}

/** Reads systemd's unit files (systemd.unit(5), systemd.service(5), systemd.exec(5)). */

import { isSameJson } from '../kernel/json';
import { readTextFile } from '../kubelet/runtime/fileSystem';
import type { FileTree } from '../shell/types';
import type { MachineState, Unit, UnitName } from './types';

/** A file in a later folder hides one of the same name in an earlier folder. */
const UNIT_FOLDERS = ['/usr/lib/systemd/system', '/etc/systemd/system'];

/** Returns the unit file and its drop-ins in the order in which they apply; none without the first. */
export function loadUnitFiles(files: FileTree, unit: UnitName): Unit['loaded'] {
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

export function needsDaemonReload({ files, units }: MachineState, unit: UnitName): boolean {
  return !isSameJson(loadUnitFiles(files, unit), units[unit].loaded);
}

function splitWords(text: string): string[] {
  const words = text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  return words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));
}

function splitLines(text: string): string[] {
  return text
    .replace(/\\\r?\n/g, ' ')
    .split(/[\r\n]/)
    .map((line) => line.trim());
}

function readAssignments(lines: readonly string[]): [string, string][] {
  return lines.flatMap((line): [string, string][] => {
    const [, key, value = ''] = /^(\w+)\s*=(.*)$/.exec(line) ?? [];
    return key === undefined ? [] : [[key, value.trim()]];
  });
}

/** The values of a `[Service]` setting. An empty assignment drops the earlier ones. */
function readSetting(loaded: Unit['loaded'], name: string): string[] {
  const lines = Object.values(loaded).flatMap((text) => {
    let section = '';
    return splitLines(text).filter((line) => {
      if (line.startsWith('[')) section = line;
      return section === '[Service]';
    });
  });
  const values = readAssignments(lines).flatMap(([key, value]) => (key === name ? value : []));
  return values.slice(values.lastIndexOf('') + 1);
}

export interface Service {
  readonly argv: readonly string[];
  /** Null if a failed start is final. */
  readonly restartSeconds: number | null;
  readonly warnings: readonly string[];
}

/** Environment files are read at each start, so they need no `daemon-reload`. */
export function readService(loaded: Unit['loaded'], files: FileTree): Service | Error {
  const [command, second] = readSetting(loaded, 'ExecStart');
  if (command === undefined)
    return new Error('Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.');
  if (second !== undefined)
    return new Error(
      'Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing.',
    );
  const env = new Map(readAssignments(readSetting(loaded, 'Environment').flatMap(splitWords)));
  for (const path of readSetting(loaded, 'EnvironmentFile')) {
    const text = readTextFile(files, path.replace(/^-/, ''));
    if (text === null && !path.startsWith('-'))
      return new Error('Failed to load environment files: No such file or directory');
    for (const [key, value] of readAssignments(splitLines(text ?? '')))
      env.set(key, value.replace(/^(["'])(.*)\1$/, '$2'));
  }
  const argv = splitWords(command).flatMap((word) =>
    /^\$\w+$/.test(word)
      ? splitWords(env.get(word.slice(1)) ?? '')
      : word.replace(/\$\{(\w+)\}/g, (_, key) => env.get(key) ?? ''),
  );
  const policies = readSetting(loaded, 'Restart');
  const isPolicy = (text: string) =>
    /^(no|always|on-(success|failure|abnormal|watchdog|abort))$/.test(text);
  const warnings = policies
    .filter((text) => !isPolicy(text))
    .map((text) => `Failed to parse service restart specifier, ignoring: ${text}`);
  const restarts = /^(always|on-failure)$/.test(policies.findLast(isPolicy) ?? '');
  const seconds = Number(/^(\d{1,5})s?$/.exec(readSetting(loaded, 'RestartSec').at(-1) ?? '')?.[1]);
  return { argv, warnings, restartSeconds: restarts ? seconds || 1 : null };
}

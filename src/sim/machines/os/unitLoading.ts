/**
 * Validates unit files, and finds the error with which systemd would refuse to start a unit
 * (load-fragment.c, service_verify). The messages are those of `systemd-analyze verify` 252.
 */

import type { Unit } from '../../nodes/host/machineTypes';
import { listRequiredUnits } from './unitDependencies';
import { readSetting, splitLines } from './unitFiles';

interface LoadError {
  readonly state: 'not-found' | 'masked' | 'bad-setting' | 'error';
  /** The message that systemctl prints. */
  readonly reason: string;
  /** The message that is written to the journal. */
  readonly detail?: string;
}

export function findLoadError(name: string, loaded: Unit['loaded']): LoadError | null {
  const unit = `Unit ${name}.service`;
  const texts = Object.values(loaded);
  const [main] = texts;
  if (main === undefined) return { state: 'not-found', reason: `${unit} not found.` };
  // A unit is masked by a symlink to /dev/null, which reads as an empty file.
  if (main === '') return { state: 'masked', reason: `${unit} is masked.` };
  const unclosedHeader = splitLines(main).find(
    (line) => line.startsWith('[') && !line.endsWith(']'),
  );
  if (unclosedHeader !== undefined)
    return {
      state: 'error',
      reason: `${unit} failed to load properly, please adjust/correct and reload service manager: Bad message`,
      detail: `Invalid section header '${unclosedHeader}'`,
    };
  const detail = findBadSetting(loaded);
  return detail === null
    ? null
    : { state: 'bad-setting', reason: `${unit} has a bad unit file setting.`, detail };
}

function findBadSetting(loaded: Unit['loaded']): string | null {
  const read = (key: string) => readSetting(loaded, key).at(-1) ?? '';
  const commands = readSetting(loaded, 'ExecStart').flatMap((line) => line.split(/\s;\s/));
  const commandError = commands.map(findCommandError).find((error) => error !== null);
  if (commandError) return commandError;
  // Besides `/`, the path may start with `-` (optional), `~` (home) or `%` (a specifier).
  if (/^[^-/~%]/.test(read('WorkingDirectory')))
    return `WorkingDirectory= path is not absolute: ${read('WorkingDirectory')}`;
  const isOneshot = read('Type') === 'oneshot';
  if (commands.length === 0)
    return 'Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.';
  if (commands.length > 1 && !isOneshot)
    return 'Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing.';
  if (isOneshot && /^(always|on-success)$/.test(read('Restart')))
    return "Service has Restart= set to either always or on-success, which isn't allowed for Type=oneshot services. Refusing.";
  if (read('Type') === 'dbus' && read('BusName') === '')
    return 'Service is of type D-Bus but no D-Bus service name has been specified. Refusing.';
  return null;
}

const ESCAPED_OR_QUOTED = /\\.|"(\\.|[^"\\])*"|'[^']*'/g;
/** Captures a command's executable, skipping systemd's special prefixes such as `-` and `@`. */
const EXECUTABLE = /^[-+!@:]*["']?([^\s"']*)/;
/**
 * Matches a relative path such as `bin/app`. A leading `%` is not matched, because it begins a
 * systemd specifier, which may expand to an absolute path.
 */
const RELATIVE_PATH = /^[^/%].*\//;

function findCommandError(command: string): string | null {
  if (/["']/.test(command.replace(ESCAPED_OR_QUOTED, '')))
    return `Unbalanced quoting, ignoring: "${command}"`;
  const path = EXECUTABLE.exec(command)?.[1] ?? '';
  if (path.endsWith('/')) return `Executable path specifies a directory: ${path}`;
  return RELATIVE_PATH.test(path)
    ? `Neither a valid executable name nor an absolute path: ${path}`
    : null;
}

/**
 * Returns the first load error of the unit or of any unit that it requires, or null. Either kind of
 * error makes systemd's start job fail.
 */
export function findJobError(
  name: string,
  load: (name: string) => Unit['loaded'],
): LoadError | null {
  const errors = listRequiredUnits(name, load).map((unit) => findLoadError(unit, load(unit)));
  return errors.find((error) => error !== null) ?? null;
}

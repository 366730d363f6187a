/**
 * Why systemd refuses to start a unit (load-fragment.c, service_verify). The messages are those of
 * `systemd-analyze verify` 252.
 */

import type { Unit } from './types';
import { listRequiredUnits } from './unitDependencies';
import { readSetting, splitLines } from './unitFiles';

interface LoadError {
  readonly state: 'not-found' | 'masked' | 'bad-setting' | 'error';
  /** What systemctl says. */
  readonly reason: string;
  /** What the journal says. */
  readonly detail?: string;
}

export function findLoadError(name: string, loaded: Unit['loaded']): LoadError | null {
  const unit = `Unit ${name}.service`;
  const texts = Object.values(loaded);
  const [main] = texts;
  if (main === undefined) return { state: 'not-found', reason: `${unit} not found.` };
  // A link to /dev/null reads as an empty file.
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
/** The first word, after the prefixes that say how it is run. */
const EXECUTABLE = /^[-+!@:]*["']?([^\s"']*)/;
/** `%` begins a specifier, which may stand for an absolute path. */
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

/** A job fails as a whole if the unit, or one that it requires, cannot be loaded. */
export function findJobError(
  name: string,
  load: (name: string) => Unit['loaded'],
): LoadError | null {
  const errors = listRequiredUnits(name, load).map((unit) => findLoadError(unit, load(unit)));
  return errors.find((error) => error !== null) ?? null;
}

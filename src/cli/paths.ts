/** Makes relative paths mean what they mean in the shell in which the command was typed. */

import { accessSync, constants, existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { quoteForShell } from '../sim/base/text/commandLine';
import { UsageError } from './errors';
import { isInstalled, PACKAGE_DIR } from './packageFiles';

/**
 * Changes to the folder in which `npm run SCRIPT` was typed. npm starts a script in the package's
 * folder and passes the caller's as INIT_CWD. Every descendant of any npm script inherits that
 * variable, so it counts only if this process is that very script of this package.
 */
export function enterCallerFolder(script: string): void {
  const { INIT_CWD, npm_lifecycle_event, npm_package_json = 'package.json' } = process.env;
  const isOwnScript =
    npm_lifecycle_event === script &&
    isCheckout(dirname(npm_package_json)) &&
    isCheckout(process.cwd());
  if (isOwnScript && INIT_CWD !== undefined && existsSync(INIT_CWD)) process.chdir(INIT_CWD);
}

/** Returns the command that runs a scenario file when it is typed in the current folder. */
export function formatSimCommand(file: string): string {
  if (isInstalled())
    return `${process.env.npm_command === 'exec' ? 'npx --no-install ' : ''}orrery sim ${quoteShellWord(file)}`;
  const prefix = isCheckout(findPackageDir(process.cwd()))
    ? ''
    : ` --prefix ${quoteShellWord(PACKAGE_DIR)}`;
  return `npm${prefix} run sim -- ${quoteShellWord(file)}`;
}

/** Quotes a word for a POSIX shell, if it needs quoting. Backslashes of Windows paths are kept. */
export function quoteShellWord(word: string): string {
  return /^[\p{L}\p{N}_./:@%+=,\\-]+$/u.test(word) ? word : quoteForShell(word);
}

/**
 * Returns an option's output file, or null if it is not given. Throws if it cannot be written, so
 * that a command fails before its work and not after.
 */
export function checkWritable(option: string, path: string | undefined): string | null {
  if (path === undefined) return null;
  const canWrite = existsSync(path)
    ? !isFolder(path) && isWritable(path)
    : path !== '' && isFolder(dirname(path)) && isWritable(dirname(path));
  if (canWrite) return path;
  throw new UsageError(
    `${option} ${path}: it cannot be written; name a file in a folder that exists`,
  );
}

/** Like `checkWritable`, for a folder that is created if it is missing. */
export function checkWritableFolder(option: string, path: string | undefined): string | null {
  if (path === undefined) return null;
  let existing = resolve(path);
  while (!existsSync(existing) && dirname(existing) !== existing) existing = dirname(existing);
  if (path !== '' && isFolder(existing) && isWritable(existing)) return path;
  throw new UsageError(`${option} ${path}: it cannot be written; name a folder`);
}

export function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

function isCheckout(folder: string): boolean {
  return existsSync(folder) && realpathSync(folder) === realpathSync(PACKAGE_DIR);
}

/** Returns the nearest folder with a package.json, as npm finds it, or else the root. */
function findPackageDir(folder: string): string {
  const parent = dirname(folder);
  return parent === folder || existsSync(join(folder, 'package.json'))
    ? folder
    : findPackageDir(parent);
}

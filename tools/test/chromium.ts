/** Finds the browser that tests, benchmarks and generated pictures use. */

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const BROWSER_PATHS = [
  // The headless shell comes first, because it opens pages faster than a full browser.
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
  '/usr/bin/google-chrome-stable',
  '/snap/bin/chromium',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
];

/**
 * Returns the path of Chromium or Chrome, or null. With `mayInstall`, a missing browser is
 * installed with apt if that needs no password.
 */
export function findChromium({ mayInstall = false } = {}): string | null {
  const installedPath = findInstalledBrowser();
  if (installedPath !== null || !mayInstall) return installedPath;
  installChromium();
  return findInstalledBrowser();
}

function findInstalledBrowser(): string | null {
  const configuredPath = process.env.CHROME_PATH;
  if (configuredPath !== undefined && existsSync(configuredPath)) return configuredPath;
  return BROWSER_PATHS.find((path) => existsSync(path)) ?? null;
}

function installChromium(): void {
  if (process.platform !== 'linux' || !existsSync('/usr/bin/apt-get')) return;
  const isRoot = process.getuid?.() === 0;
  if (!isRoot && spawnSync('sudo', ['-n', 'true'], { stdio: 'ignore' }).status !== 0) return;
  const runApt = (...args: string[]) =>
    isRoot ? runCommand('apt-get', args) : runCommand('sudo', ['-n', 'apt-get', ...args]);
  if (!runApt('update', '-qq')) return;
  const installPackage = (name: string) =>
    runApt('install', '-y', '-qq', '--no-install-recommends', name, 'fonts-liberation');
  if (!installPackage('chromium-headless-shell')) installPackage('chromium');
}

/** Runs a command with its output on standard error, and returns whether it succeeded. */
function runCommand(command: string, args: readonly string[]): boolean {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  return spawnSync(command, args, { stdio: ['ignore', 2, 2], env }).status === 0;
}

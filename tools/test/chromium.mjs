import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

/**
 * Finds Chromium or Chrome, and installs the system package if none is present and that is allowed.
 */
const BROWSER_PATHS = [
  // The headless shell comes first: opening a full browser window costs more than loading a test's
  // page.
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

function findInstalledBrowser() {
  const configuredPath = process.env.CHROME_PATH;
  if (configuredPath !== undefined && existsSync(configuredPath)) return configuredPath;
  return BROWSER_PATHS.find((path) => existsSync(path)) ?? null;
}

function run(command, args) {
  return (
    spawnSync(command, args, {
      stdio: ['ignore', 2, 2],
      env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
    }).status === 0
  );
}

function install() {
  if (process.platform !== 'linux' || !existsSync('/usr/bin/apt-get')) return;
  const root = process.getuid?.() === 0;
  const sudo = !root && spawnSync('sudo', ['-n', 'true'], { stdio: 'ignore' }).status === 0;
  if (!root && !sudo) return;
  const apt = (...args) => (root ? run('apt-get', args) : run('sudo', ['-n', 'apt-get', ...args]));
  if (!apt('update', '-qq')) return;
  const installPackages = (...names) =>
    apt('install', '-y', '-qq', '--no-install-recommends', ...names, 'fonts-liberation');
  if (!installPackages('chromium-headless-shell')) installPackages('chromium');
}

/** Returns the path of a browser, or null. */
export function findChromium({ mayInstall = false } = {}) {
  const installedPath = findInstalledBrowser();
  if (installedPath !== null || !mayInstall) return installedPath;
  install();
  return findInstalledBrowser();
}

if (process.argv[1]?.endsWith('chromium.mjs')) {
  const path = findChromium({ mayInstall: true });
  if (path === null) {
    process.stderr.write(
      'The browser tests need Chromium or Chrome: install the package "chromium" or set CHROME_PATH.\n',
    );
    process.exit(1);
  }
  process.stdout.write(
    `${path} ${execFileSync(path, ['--version', '--no-sandbox'], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] })}`,
  );
}

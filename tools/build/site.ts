/**
 * Builds `dist` in two stages, and skips what is up to date. The bundle alone plays everything. The
 * precomputed files, which take most of the time, only make it open sooner and give links a preview.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
import { isSiteUnfinished, PACKAGE_DIR } from '../../src/cli/packageFiles';
import { isBuiltFrom, recordBuild } from './buildRecord';
import { hashSite } from './inputHashes';

const SITE_DIR = join(PACKAGE_DIR, 'dist');
const VITE = ['node_modules/vite/bin/vite.js', 'build', '--configLoader', 'runner'];

export function isBundleCurrent(): boolean {
  return isBuiltFrom(SITE_DIR, hashSite(PACKAGE_DIR));
}

export function isPrecomputed(): boolean {
  return !isSiteUnfinished(SITE_DIR);
}

/** Resolves to whether it succeeded, as do the functions below. Each prints its own errors. */
export function bundleSite(): Promise<boolean> {
  return runStage(() => runVite([], { ORRERY_BUNDLE_ONLY: '1' }));
}

/** In the background, it leaves the cores to the browser that shows the site. */
export function precomputeSite({ inBackground = false } = {}): Promise<boolean> {
  const args = ['--import', 'tsx', 'tools/build/precompute.ts', SITE_DIR];
  const precompute = () => runNode(args, {}, inBackground);
  // A bundle of older sources must not be recorded as current.
  return isBundleCurrent() ? runStage(precompute) : precompute();
}

export function runVite(args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<boolean> {
  return runNode([...VITE, '--logLevel', 'warn', ...args], env, false);
}

/** Records what the site is built from, unless that has changed meanwhile. */
async function runStage(stage: () => Promise<boolean>): Promise<boolean> {
  const sourcesHash = hashSite(PACKAGE_DIR);
  const succeeded = await stage();
  if (succeeded && hashSite(PACKAGE_DIR) === sourcesHash) recordBuild(SITE_DIR, sourcesHash);
  return succeeded;
}

async function runNode(
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  inBackground: boolean,
): Promise<boolean> {
  const child = spawn(process.execPath, args, {
    cwd: PACKAGE_DIR,
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, ...env },
  });
  if (inBackground && child.pid !== undefined)
    setPriority(child.pid, constants.priority.PRIORITY_LOW);
  // A terminal's Ctrl+C reaches the child by itself, but `kill` does not.
  const stop = (signal: NodeJS.Signals) => {
    child.kill(signal);
    process.kill(process.pid, signal);
  };
  process.once('SIGTERM', stop);
  const [code] = await once(child, 'exit');
  process.off('SIGTERM', stop);
  return code === 0;
}

/**
 * Keeps a bundle of a checkout's command in `.cache`, because compiling the sources on every call
 * takes longer than most runs. This file is plain JavaScript, so that a call needs no loader.
 */

import { spawnSync } from 'node:child_process';
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';

const INPUTS = ['src', 'tools/build', 'package.json', 'node_modules/.package-lock.json'];
const PREFIX = 'command-';
/** A running `orrery serve` still loads files from the bundle with which it started. */
const KEPT_BUNDLES = 8;

/**
 * Returns the entry of a bundle that is as new as the sources, and builds it if there is none.
 * Returns null if the checkout is read-only or the build fails.
 * @param {string} root The checkout's folder.
 * @returns {string | null}
 */
export function prepareCommand(root) {
  const cache = join(root, '.cache');
  const bundle = join(cache, PREFIX + hashInputs(root));
  const entry = join(bundle, 'cli.js');
  if (!existsSync(entry)) {
    try {
      buildBundle(root, cache, bundle);
      removeOldBundles(cache);
    } catch {
      // Another call may have finished the same bundle first.
    }
  }
  return existsSync(entry) ? entry : null;
}

/** @param {string} root */
function hashInputs(root) {
  const hash = createHash('sha256');
  /** @param {string} path */
  const add = (path) => {
    const stats = statSync(join(root, path), { throwIfNoEntry: false });
    if (!stats?.isDirectory()) hash.update(`${path} ${stats?.size} ${stats?.mtimeMs}\n`);
    else for (const name of readdirSync(join(root, path))) add(join(path, name));
  };
  for (const path of INPUTS) add(path);
  return hash.digest('hex').slice(0, 16);
}

/**
 * Builds under another name and then renames, so that no call sees half a bundle.
 * @param {string} root
 * @param {string} cache
 * @param {string} bundle
 */
function buildBundle(root, cache, bundle) {
  const draft = join(cache, PREFIX + randomUUID());
  mkdirSync(draft, { recursive: true });
  try {
    const args = ['--import', 'tsx', 'tools/build/command.ts', draft];
    const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: 'ignore' });
    if (status === 0) renameSync(draft, bundle);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}

/** @param {string} cache */
function removeOldBundles(cache) {
  const newestFirst = readdirSync(cache)
    .filter((name) => name.startsWith(PREFIX))
    .map((name) => join(cache, name))
    .sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs);
  for (const folder of newestFirst.slice(KEPT_BUNDLES))
    rmSync(folder, { recursive: true, force: true });
}

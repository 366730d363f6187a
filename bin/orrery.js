#!/usr/bin/env node
import { existsSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const tsconfig = `${root}tsconfig.json`;
if (existsSync(tsconfig)) {
  // A checkout bundles its sources whenever they change, so the command is never older than they are.
  const entry = (await import('../tools/build/commandCache.mjs')).prepareCommand(root);
  if (entry !== null) await import(pathToFileURL(entry).href);
  else {
    // The sources need no writable folder, and a mistake in them is reported with its place.
    (await import('tsx/esm/api')).register({ tsconfig });
    await import('../src/cli/run.ts');
  }
} else {
  await import('../lib/node/cli.js');
}

/** Loads simulation code into build scripts and tests as a single Node bundle. */

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';

/** Inside node_modules, so that the bundle can resolve its dependencies. */
const CACHE_DIR = resolve('node_modules/.cache/orrery');

/**
 * Bundles a module that imports the simulation for Node, and loads it. Vite and Playwright would
 * transform its hundreds of files one by one, which takes ten times as long. Style sheets are left
 * out.
 */
export async function importBundled<Module>(entry: string): Promise<Module> {
  // Code imported by the Vite config cannot use `import()` after the config has been loaded.
  return createRequire(import.meta.url)(await bundleForNode(entry));
}

/** Returns the path of the bundle, which is deleted when this process exits. */
export async function bundleForNode(entry: string): Promise<string> {
  mkdirSync(CACHE_DIR, { recursive: true });
  const outDir = mkdtempSync(join(CACHE_DIR, 'bundled-'));
  process.once('exit', () => rmSync(outDir, { recursive: true, force: true }));
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins: [
      {
        // This module finds the package's folders from its own place.
        name: 'package-url',
        transform: (code, id) =>
          id.endsWith('src/cli/packageFiles.ts')
            ? code.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id)))
            : null,
      },
    ],
    build: {
      ssr: entry,
      outDir,
      target: 'es2023',
      rolldownOptions: { output: { entryFileNames: 'entry.mjs', chunkFileNames: '[hash].mjs' } },
    },
  });
  return join(outDir, 'entry.mjs');
}

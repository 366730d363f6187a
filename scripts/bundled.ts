import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { build } from 'vite';

/** From here the libraries are found. */
const CACHE = resolve('node_modules/.cache/orrery');

/**
 * A module that brings the simulation along, bundled for Node and loaded. Vite and Playwright would translate its
 * hundreds of files one by one, which takes ten times as long. Sheets of style are left out.
 */
export async function bundled<Module>(entry: string): Promise<Module> {
  mkdirSync(CACHE, { recursive: true });
  const outDir = mkdtempSync(join(CACHE, 'bundled-'));
  process.once('exit', () => rmSync(outDir, { recursive: true, force: true }));
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    build: {
      ssr: entry,
      outDir,
      target: 'es2023',
      rolldownOptions: { output: { entryFileNames: 'entry.mjs', chunkFileNames: '[hash].mjs' } },
    },
  });
  // What Vite's configuration imports cannot use `import()` once that has been read.
  return createRequire(import.meta.url)(join(outDir, 'entry.mjs'));
}

/**
 * Node module hooks that compile the TypeScript under `src` to plain JavaScript. They replace tsx
 * in tests, because tsx names every closure at run time, which slows the simulation down.
 */

import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transformWithOxc } from 'vite';

/** The second folder supplies the simulation's import `#api-descriptions`. */
const SOURCE_URLS = ['../../src/', '../build/descriptions/'].map(
  (folder) => new URL(folder, import.meta.url).href,
);

/** Completes the relative imports of source files, which have no extension. */
export function resolve(specifier, context, nextResolve) {
  if (specifier.startsWith('.') && isSourceFile(context.parentURL)) {
    for (const suffix of ['.ts', '/index.ts']) {
      const url = new URL(specifier + suffix, context.parentURL);
      if (existsSync(url)) return { url: url.href, shortCircuit: true };
    }
  }
  return nextResolve(specifier, context);
}

/** Compiles a source file. The source map keeps the line numbers of stack traces right. */
export async function load(url, context, nextLoad) {
  if (!isSourceFile(url)) return nextLoad(url, context);
  const path = fileURLToPath(url);
  const { code, map } = await transformWithOxc(readFileSync(path, 'utf8'), path);
  const mapJson = JSON.stringify({ ...map, sourcesContent: undefined });
  const mapUrl = `data:application/json;base64,${Buffer.from(mapJson).toString('base64')}`;
  return {
    format: 'module',
    source: `${code}\n//# sourceMappingURL=${mapUrl}`,
    shortCircuit: true,
  };
}

function isSourceFile(url = '') {
  return SOURCE_URLS.some((folder) => url.startsWith(folder)) && url.endsWith('.ts');
}

/**
 * Node module hooks that compile the TypeScript under `src` to plain JavaScript. They replace tsx
 * in tests, because tsx names every closure at run time, which slows the simulation down.
 */

import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const ROOT = new URL('../../', import.meta.url);
/** Compiled files, one for each source file. `npm ci` empties it, so a new compiler starts afresh. */
const CACHE = new URL('node_modules/.cache/orrery/compiled/', ROOT);
/** Part of each compiled file's stamp, so that a change of these files compiles it again. */
const SETTINGS = ['../../tsconfig.json', './typeScriptLoader.mjs', './objectSpread.mjs']
  .map((path) => hash(readFileSync(new URL(path, import.meta.url), 'utf8')))
  .join();
/** It is plain JavaScript, but gains from `avoidLeadingSpreads` too. */
const FROZEN_ENGINE_URL = new URL('tools/engine12/engine12.js', ROOT).href;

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

/** Every worker loads the whole simulation, so only the first compiles it. */
export async function load(url, context, nextLoad) {
  if (!isSourceFile(url) && url !== FROZEN_ENGINE_URL) return nextLoad(url, context);
  const path = fileURLToPath(url);
  const text = readFileSync(path, 'utf8');
  const stamp = `/*${hash(SETTINGS + text)}*/`;
  const file = new URL(hash(url), CACHE);
  const stored = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (stored.startsWith(stamp))
    return { format: 'module', source: stored.slice(stamp.length), shortCircuit: true };
  const source = await compile(text, path);
  store(file, stamp + source);
  return { format: 'module', source, shortCircuit: true };
}

/** The source map keeps the line numbers of stack traces right. */
async function compile(text, path) {
  const { avoidLeadingSpreads } = await import('./objectSpread.mjs');
  const source = avoidLeadingSpreads(text, path);
  if (path.endsWith('.js')) return source;
  const { transformWithOxc } = await import('vite');
  const { code, map } = await transformWithOxc(source, path);
  const mapJson = JSON.stringify({ ...map, sourcesContent: undefined });
  const mapUrl = `data:application/json;base64,${Buffer.from(mapJson).toString('base64')}`;
  return `${code}\n//# sourceMappingURL=${mapUrl}`;
}

/** Writes under another name and then renames, so that no worker reads half a file. */
function store(file, content) {
  try {
    const draft = new URL(randomUUID(), CACHE);
    mkdirSync(CACHE, { recursive: true });
    writeFileSync(draft, content);
    renameSync(draft, file);
  } catch {
    // The checkout is read-only, or on Windows another worker has the file open.
  }
}

function hash(text) {
  return createHash('sha1').update(text).digest('hex');
}

function isSourceFile(url = '') {
  return SOURCE_URLS.some((folder) => url.startsWith(folder)) && url.endsWith('.ts');
}

/**
 * Node module hooks that compile the TypeScript under `src` to plain JavaScript. They replace tsx
 * in tests, because tsx names every closure at run time, which slows the simulation down.
 */

import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'rolldown/utils';

const ROOT = new URL('../../', import.meta.url);
/** Compiled files, one for each source file. `npm ci` empties it, so a new compiler starts afresh. */
const CACHE = new URL('node_modules/.cache/orrery/compiled/', ROOT);
/** Part of each compiled file's stamp, so that a change of these files compiles it again. */
const SETTINGS = ['../../tsconfig.json', './typeScriptLoader.mjs']
  .map((path) => hash(readFileSync(new URL(path, import.meta.url), 'utf8')))
  .join();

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
export function load(url, context, nextLoad) {
  if (!isSourceFile(url)) return nextLoad(url, context);
  const path = fileURLToPath(url);
  const text = readFileSync(path, 'utf8');
  const stamp = `/*${hash(SETTINGS + text)}*/`;
  const file = new URL(hash(url), CACHE);
  const stored = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (stored.startsWith(stamp))
    return { format: 'module', source: stored.slice(stamp.length), shortCircuit: true };
  const source = compile(text, path);
  store(file, stamp + source);
  return { format: 'module', source, shortCircuit: true };
}

/** The source map keeps the line numbers of stack traces right. */
function compile(text, path) {
  const { code, map, errors } = transformSync(path, text, { sourcemap: true });
  if (errors.length > 0) throw new SyntaxError(errors.map(({ message }) => message).join('\n'));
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

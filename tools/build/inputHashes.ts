/**
 * Hashes what each part of the build depends on, so that an unchanged part is not made again.
 *
 * The bundle must name precomputed files that do not exist yet, so their names are these hashes
 * too.
 */

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** Everything depends on the build's own code and on the installed libraries. */
const TOOLS = [
  'tools/build',
  'package.json',
  'package-lock.json',
  'node_modules/.package-lock.json',
];

/**
 * Folders of `src` that the simulation cannot import (see tests/architecture). A folder that is
 * missing here counts as a dependency, which costs only time.
 */
const DRAWING_LAYERS = ['store', 'styles', 'hooks', 'viz', 'components', 'views'];
const OUTER_LAYERS = ['content', 'features', 'app', 'api', 'cli'];

/** Changes whenever the run of a scenario may change. */
export function hashEngine(root = '.'): string {
  return hashSources(root, [...DRAWING_LAYERS, ...OUTER_LAYERS]);
}

/** Changes whenever the picture of a scenario may change. */
export function hashDrawing(root = '.'): string {
  return hashSources(root, OUTER_LAYERS);
}

/** The builder shows these pages of the manual, and takes its template from one. */
export const BUNDLED_DOCS = ['lesson', 'lab'].flatMap((kind) => [
  `docs/write-a-${kind}.md`,
  `docs/write-a-${kind}.ko.md`,
]);

/** Changes whenever any file of the built site may change. */
export function hashSite(root = '.'): string {
  const paths = ['src', 'public', 'index.html', 'vite.config.ts', 'LICENSE'];
  // Vite sets NODE_ENV to this default while it builds.
  const { ORRERY_SITE = '', NODE_ENV = 'production' } = process.env;
  const files = listFiles(root, [...paths, 'tsconfig.json', ...BUNDLED_DOCS, ...TOOLS]);
  return hashValue([hashFiles(root, files), ORRERY_SITE, NODE_ENV]);
}

function hashSources(root: string, omittedLayers: readonly string[]): string {
  const layers = readdirSync(join(root, 'src')).filter((name) => !omittedLayers.includes(name));
  const files = listFiles(root, [...layers.sort().map((name) => `src/${name}`), ...TOOLS]);
  return hashFiles(
    root,
    files.filter((file) => !file.endsWith('.md')),
  );
}

/** Hashes names and contents. A missing file differs from an empty one. */
export function hashFiles(root: string, files: readonly string[]): string {
  const hash = createHash('sha256');
  for (const file of files) {
    const size = statSync(join(root, file), { throwIfNoEntry: false })?.size;
    hash.update(`${file} ${size}\n`);
    if (size !== undefined) hash.update(readFileSync(join(root, file)));
  }
  return hash.digest('hex');
}

export function hashValue(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex');
}

/** Lists the files at or below these paths, in the same order on every system. */
export function listFiles(root: string, paths: readonly string[]): string[] {
  return paths.flatMap((path) => {
    const stats = statSync(join(root, path), { throwIfNoEntry: false });
    if (stats === undefined) return [];
    if (!stats.isDirectory()) return [path];
    const names = readdirSync(join(root, path)).sort();
    return listFiles(
      root,
      names.map((name) => `${path}/${name}`),
    );
  });
}

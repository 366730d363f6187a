import { readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';

/** Reports the gzip size of what a visit fetches from dist/. Only the home page's JavaScript has a limit. */
const KB = 1024;
const MAX_HOME_KB = 160;
const LARGEST_SCRIPTS_SHOWN = 10;

const manifest = JSON.parse(readFileSync('dist/.vite/manifest.json', 'utf8'));
const chunks = Object.values(manifest).filter(({ file }) => file.endsWith('.js'));
const assets = readdirSync('dist/assets').map((name) => `assets/${name}`);

/** A chunk is named after its source file, or after its group in tools/build/viteChunks.ts. */
function findChunks(name) {
  const matches = chunks.filter((chunk) => chunk.name === name);
  if (matches.length === 0) throw new Error(`the manifest has no chunk named ${name}`);
  return matches;
}

/** The files of these chunks and of all that they import statically. */
function collectFiles(roots, files = new Set()) {
  for (const { file, imports = [] } of roots) {
    if (files.has(file)) continue;
    files.add(file);
    collectFiles(
      imports.map((key) => manifest[key]),
      files,
    );
  }
  return files;
}

/** What the page fetches for these chunks on a first visit. */
function collectPageFiles(names) {
  const entries = chunks.filter(({ isEntry }) => isEntry);
  return [...collectFiles([...entries, ...['page', ...names].flatMap(findChunks)])];
}

function measureGzipBytes(files) {
  return files.reduce((sum, file) => sum + gzipSync(readFileSync(`dist/${file}`)).length, 0);
}

function sortLargestFirst(items, getFiles) {
  return items
    .map((item) => ({ item, bytes: measureGzipBytes(getFiles(item)) }))
    .sort((a, b) => b.bytes - a.bytes)
    .map(({ item }) => item);
}

function printSize(label, files) {
  const kilobytes = (measureGzipBytes(files) / KB).toFixed(1);
  const count = files.length > 1 ? ` (${files.length} files)` : '';
  process.stdout.write(`${kilobytes.padStart(7)} KB  ${label}${count}\n`);
}

// Home fetches the list of its map's drawings, and then one drawing. The largest one counts.
const homeMap = manifest['public/examples/try-cluster.yaml?map'];
const drawings = homeMap.dynamicImports.map((key) => manifest[key].file);
const [largestDrawing] = sortLargestFirst(drawings, (file) => [file]);
const home = [...collectPageFiles(['Home', 'catalog']), homeMap.file, largestDrawing];
const isOverBudget = measureGzipBytes(home) > MAX_HOME_KB * KB;
printSize(`home, of ${MAX_HOME_KB} KB${isOverBudget ? ': OVER BUDGET' : ''}`, home);
if (isOverBudget) process.exitCode = 1;
printSize('of which the map, with its largest drawing', [homeMap.file, largestDrawing]);

const collectLessonFiles = (figure) => collectPageFiles(['session', 'lesson', figure]);
const figures = chunks.map(({ name }) => name).filter((name) => /Figure$/.test(name));
const figuresBySize = sortLargestFirst(figures, collectLessonFiles);
for (const figure of [figuresBySize.at(-1), figuresBySize[0]])
  printSize(`a lesson with ${figure}, without its worker`, collectLessonFiles(figure));
printSize('a run, without its panels and worker', collectPageFiles(['session', 'RunPage']));

const pageFiles = new Set(chunks.map(({ file }) => file));
const scripts = assets.filter((file) => file.endsWith('.js'));
for (const file of sortLargestFirst(scripts, (script) => [script]).slice(0, LARGEST_SCRIPTS_SHOWN))
  printSize(`${file}, ${pageFiles.has(file) ? 'on the page' : 'in a worker'}`, [file]);
const headStarts = assets.filter((file) => file.endsWith('.json'));
const [largestHeadStart] = sortLargestFirst(headStarts, (file) => [file]);
printSize(`${largestHeadStart}, the largest head start of a lesson (data)`, [largestHeadStart]);
for (const file of assets.filter((name) => name.endsWith('.bin')))
  printSize(`${file}, a stored start (data)`, [file]);

/**
 * The size of all files that the service worker caches, as stored. A host that compresses sends the
 * same bytes.
 */
const { files } = JSON.parse(/^const BUILD=(.*);$/m.exec(readFileSync('dist/sw.js', 'utf8'))[1]);
let [stored, unpacked] = [0, 0];
for (const url of ['sw.js', ...files.map(({ url }) => (url === './' ? 'index.html' : url))]) {
  const bytes = readFileSync(`dist/${url}`);
  stored += (/\.(?:woff2|png)$/.test(url) ? bytes : gzipSync(bytes)).length;
  unpacked += bytes.length;
}
const formatMegabytes = (bytes) => `${(bytes / 1e6).toFixed(2).padStart(7)} MB`;
process.stdout.write(
  `${formatMegabytes(stored)}  offline, ${files.length} files: stored, and transferred with gzip\n` +
    `${formatMegabytes(unpacked)}  offline: transferred by a host that does not compress\n`,
);

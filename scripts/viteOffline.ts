import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build, type Plugin, type Rolldown } from 'vite';
import { type Contents, IMPORTED, isSource, NEEDED, relink } from '../src/app/offline/contents.ts';

/** Beside the page and its assets. Sources of scenarios, schemas and pages for previews are not needed to run. */
const BESIDE = /^(?:icon.*|manifest\.webmanifest)$/;

/**
 * Once everything is written: gives the build a version, and writes the service worker, the table of contents from
 * which the page packs the classroom file, and for `npm run size` the list of what is precached. See docs/offline.md.
 */
export function offline(): Plugin {
  return {
    name: 'offline',
    apply: 'build',
    writeBundle: {
      order: 'post',
      sequential: true,
      async handler({ dir = 'dist' }) {
        const read = (path: string) => readFileSync(join(dir, path));
        const write = (path: string, text: string) => writeFileSync(join(dir, path), text);
        const assets = readdirSync(join(dir, 'assets')).filter((name) => !isHeadStart(name));
        const beside = readdirSync(dir).filter((name) => BESIDE.test(name));
        const scripts = assets.filter((name) => name.endsWith('.js'));
        checkLinks(new Map(scripts.map((name) => [name, String(read(`assets/${name}`))])));

        const page = String(read('index.html'));
        const loader = await script('src/app/offline/fileLoader.ts');
        const version = createHash('sha256')
          .update([page, loader, ...assets, ...beside.map(read)].join())
          .digest('hex')
          .slice(0, 12);
        const meta = `<meta name="version" content="${version}" />`;
        write('index.html', page.replace('<title>', `${meta}\n    <title>`));

        const sizes = assets.map((name) => {
          const bytes = read(`assets/${name}`);
          return {
            name,
            plain: bytes.length,
            kept: (isSource(name) ? gzipSync(bytes) : bytes).length,
          };
        });
        const stored = sizes.reduce((sum, { kept }) => sum + kept, 0);
        const entries = page.matchAll(/(?:<script|rel="stylesheet")[^>]*"\.\/assets\/([^"]+)"/g);
        const contents: Contents = {
          files: Object.fromEntries(sizes.map(({ name, plain }) => [name, plain])),
          entries: [...entries].map(([, name = '']) => name),
          loader,
          icon: String(read('icon.svg')),
          stored,
          packed: Math.round((stored * 4) / 3),
        };
        write(`offline-${version}.json`, JSON.stringify(contents));

        const hashed = [`offline-${version}.json`, ...assets.map((name) => `assets/${name}`)];
        const files = [
          ...['./', ...beside].map((url) => ({ url, revision: version })),
          ...hashed.map((url) => ({ url, revision: null })),
        ];
        const worker = await script('src/app/offline/serviceWorker.ts');
        write('sw.js', `const BUILD=${JSON.stringify({ version, files })};\n${worker}`);
      },
    },
  };
}

const scenarioIds = ['public/scenarios', 'public/examples']
  .flatMap((folder) => readdirSync(folder))
  .map((file) => file.replace('.yaml', ''));

/** They only bridge the time in which a worker's code is on its way. */
function isHeadStart(name: string): boolean {
  return scenarioIds.includes(name.replace(/-[\w-]{8}\.json$/, ''));
}

/** One classic script. */
async function script(entry: string): Promise<string> {
  const built = await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    define: { 'process.env.NODE_ENV': '"production"' },
    build: { write: false, target: 'es2023', lib: { entry, formats: ['iife'], name: 'orrery' } },
  });
  return (built as Rolldown.RolldownOutput[])[0]?.output[0].code ?? '';
}

/** Throws if the classroom file could not run these scripts, which no test would notice for one that is rarely used. */
export function checkLinks(built: ReadonlyMap<string, string>): void {
  const scripts = new Map([...built].map(([name, code]) => [name, relink(code)]));
  const named = (name: string, how: RegExp) =>
    [...(scripts.get(name) ?? '').matchAll(how)].map(([, other = '']) => other);
  for (const [name, code] of scripts) {
    const [left] =
      /["'`](?:\.\/)?[\w.-]+-[\w-]{8}\.(?:js|css|json|woff2|wasm|png|svg|txt)["'`]/.exec(
        code.replace(/m\.f=\[[^\]]*\]/, '').replace(NEEDED, ''),
      ) ?? [];
    if (left !== undefined)
      throw new Error(`${name} names ${left} in a way that relink does not know`);
  }
  const ofWorkers = new Set(
    [...scripts.keys()].flatMap((name) => named(name, /\.address\("(.+?)"/g)),
  );
  for (const name of ofWorkers) for (const other of named(name, NEEDED)) ofWorkers.add(other);
  const cleared = new Set<string>();
  function follow(name: string, way: readonly string[]): void {
    if (way.includes(name))
      throw new Error(`a worker imports in a circle: ${[...way, name].join(' → ')}`);
    if (cleared.has(name)) return;
    for (const other of named(name, IMPORTED)) follow(other, [...way, name]);
    cleared.add(name);
  }
  for (const name of ofWorkers) follow(name, []);
}

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';
import type { Scenario } from '../src/scenario/types';
import { bundled } from './bundled';

type Figures = typeof import('./lessonPages');

/**
 * Compiles scenario files to complete scenarios while building: `import scenario from './x.yaml'`. The page
 * then needs neither the YAML library nor the schemas for what is shipped, and an invalid one fails the build.
 * `./x.yaml?entry` is only what lists show of it, `./x.yaml?picture` what is seen of it before it begins,
 * `./x.yaml?text` the file as it is written. In a build, `headStart` is the address of how its run begins,
 * and each of them gets a page of its own below `s/` (docs/links.md).
 */
export function scenarios(): Plugin {
  let figures: Promise<Figures> | null = null;
  const shipped = new Map<string, Scenario>();
  return {
    name: 'scenarios',
    enforce: 'pre',
    async load(id) {
      const [file = '', query = ''] = id.split('?');
      if (!file.endsWith('.yaml')) return null;
      this.addWatchFile(file);
      const text = readFileSync(file, 'utf8');
      figures ??= bundled<Figures>('scripts/lessonPages.ts');
      const { read, listed, pictureOf, beginningOf } = await figures;
      const parsed = read(text);
      if ('scenario' in parsed) {
        const { scenario } = parsed;
        if (/public\/(?:scenarios|examples)\//.test(file)) shipped.set(scenario.id, scenario);
        const parts: Readonly<Record<string, () => unknown>> = {
          text: () => text,
          entry: () => listed(scenario),
          picture: () => pictureOf(scenario),
        };
        const found = (await parts[query]?.()) ?? scenario;
        const code = `export default ${JSON.stringify(found)};`;
        if (query !== '' || this.environment.mode !== 'build') return code;
        const source = JSON.stringify(await beginningOf(scenario), plain);
        const asset = this.emitFile({ type: 'asset', name: `${scenario.id}.json`, source });
        return `${code} export const headStart = import.meta.ROLLUP_FILE_URL_${asset};`;
      }
      const problems = parsed.problems.map(
        ({ line, column, path, message, remedy }) =>
          `${line}:${column} ${path}: ${message}; ${remedy}`,
      );
      return this.error(`${file}\n${problems.join('\n')}`);
    },
    // Beside the bundle: the page itself never fetches them.
    async writeBundle({ dir = 'dist' }, bundle) {
      if (figures === null) return;
      const { pagesOf, siteOf } = await figures;
      const fonts = Object.keys(bundle).filter((name) => /^assets\/fonts-.*\.css$/.test(name));
      const pages = await pagesOf([...shipped.values()], siteOf(process.env.ORRERY_SITE), fonts);
      for (const [path, content] of pages) {
        mkdirSync(dirname(join(dir, path)), { recursive: true });
        writeFileSync(join(dir, path), content);
      }
    },
  };
}

/** What a worker could send and JSON would lose fails the build. */
function plain(key: string, value: unknown): unknown {
  const isLost =
    value instanceof Map ||
    value instanceof Set ||
    (typeof value === 'number' && !Number.isFinite(value));
  if (isLost) throw new Error(`${key} cannot be written as JSON`);
  return value;
}

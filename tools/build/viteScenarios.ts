import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Plugin } from 'vite';
import { hasHardSetting } from '../../src/scenario/labs/seedRanges';
import type { LabEntry } from '../../src/scenario/labs/types';
import type { Scenario } from '../../src/scenario/types';
import type { RenderedDrawing } from './drawHomeMap';
import { importBundled } from './importBundled';

type LessonPagesModule = typeof import('./lessonPages');

let lessonPages: Promise<LessonPagesModule> | null = null;

/** Loads the part of the build that runs the simulation. All plugins share one copy. */
export function loadLessonPages(): Promise<LessonPagesModule> {
  lessonPages ??= importBundled<LessonPagesModule>('tools/build/lessonPages.ts');
  return lessonPages;
}

/**
 * Compiles scenario files at build time: `import scenario from './x.yaml'`. The page then needs
 * neither the YAML library nor the schemas for bundled scenarios, and an invalid one fails the
 * build. `./x.yaml?entry` gives the catalog entry, `./x.yaml?summary` its summary,
 * `./x.yaml?digest` a lesson's digest,
 * `./x.yaml?passages` its text for search,
 * `./x.yaml?map` the home page's map (which imports each drawing on demand, as
 * `./x.yaml?map-0-en`), and `./x.yaml?text` the source. For a lab or a guide's `README.md`, `?lab` gives its entry in
 * the list and `./x.yaml?document` the document before a seed is applied. In a build,
 * `headStart` is the URL of the
 * precomputed start of the run, and each scenario gets a static page under `s/` (docs/links.md).
 * An `ID.revisions.json` loses the revisions that the page has in another form.
 */
export function scenariosPlugin(): Plugin {
  const bundledScenarios = new Map<string, Scenario>();
  const mapsBySource = new Map<string, Promise<readonly RenderedDrawing[]>>();
  return {
    name: 'scenarios',
    enforce: 'pre',
    async load(id) {
      const [file = '', query = ''] = id.split('?');
      const guideId = /public\/guides\/([^/]+)\/README\.md$/.exec(file)?.[1];
      const archivedId = /public\/archive\/([^/]+)\.revisions\.json$/.exec(file)?.[1];
      if (!file.endsWith('.yaml') && (guideId ?? archivedId) === undefined) return null;
      this.addWatchFile(file);
      const text = readFileSync(file, 'utf8');
      if (archivedId !== undefined)
        return JSON.stringify(
          (await loadLessonPages()).listEarlierRevisions(archivedId, JSON.parse(text)),
        );
      const {
        parseScenarioCached,
        toCatalogEntry,
        buildDigest,
        buildSearchPage,
        renderHomeMap,
        getHeadStart,
        computeRevision,
        readShippedGuide,
      } = await loadLessonPages();
      // JSON is YAML too.
      const yaml = guideId === undefined ? text : JSON.stringify(readShippedGuide(guideId));
      const parsed = parseScenarioCached(yaml);
      if ('scenario' in parsed) {
        const { scenario } = parsed;
        if (/public\/(?:scenarios|examples)\//.test(file))
          bundledScenarios.set(scenario.id, scenario);
        if (query.startsWith('map')) {
          const map = mapsBySource.get(text) ?? renderHomeMap(scenario);
          mapsBySource.set(text, map);
          return generateMapModule(await map, basename(file), query);
        }
        const revision = computeRevision(Object(parsed.document));
        const exportsByQuery: Readonly<Record<string, () => unknown>> = {
          text: () => text,
          document: () => parsed.document,
          lab: () => ({
            ...toLabEntry(scenario),
            revision,
            ...(hasHardSetting(Object(parsed.document)) && { hasHardSetting: true }),
          }),
          digest: () => buildDigest(scenario),
          passages: () => buildSearchPage(scenario),
          summary: () => scenario.description,
          entry: () => toCatalogEntry(scenario),
        };
        const exported = (await exportsByQuery[query]?.()) ?? { ...scenario, revision };
        const code = `export default ${JSON.stringify(exported)};`;
        if (query !== '' || this.environment.mode !== 'build') return code;
        const source = JSON.stringify(await getHeadStart(scenario), assertJsonSafe);
        const asset = this.emitFile({ type: 'asset', name: `${scenario.id}.json`, source });
        return `${code} export const headStart = import.meta.ROLLUP_FILE_URL_${asset};`;
      }
      const problems = parsed.problems.map(
        ({ line, column, path, message, fix }) => `${line}:${column} ${path}: ${message}; ${fix}`,
      );
      return this.error(`${file}\n${problems.join('\n')}`);
    },
    // The static pages are written outside the bundle, because the app never fetches them.
    async writeBundle({ dir = 'dist' }, bundle) {
      if (lessonPages === null) return;
      const { buildLessonPages, readSiteUrl } = await lessonPages;
      const fonts = Object.keys(bundle).filter((name) => /^assets\/fonts-.*\.css$/.test(name));
      const pages = await buildLessonPages(
        [...bundledScenarios.values()],
        readSiteUrl(process.env.ORRERY_SITE),
        fonts,
      );
      for (const [path, content] of pages) {
        mkdirSync(dirname(join(dir, path)), { recursive: true });
        writeFileSync(join(dir, path), content);
      }
    },
  };
}

function toLabEntry({
  id,
  title,
  description,
  level,
  minutes,
  lab,
}: Scenario): Omit<LabEntry, 'revision'> {
  if (lab === undefined) throw new Error(`${id} has no "lab" section`);
  const { chapter, order, lessons } = lab;
  return {
    id,
    title,
    summary: description,
    ...(lab.outage && { isOnCall: true }),
    level,
    minutes,
    chapter,
    order,
    lessons,
    ...(lab.parts && { isGuide: true }),
    ...(lab.takeover && { role: lab.takeover.role, rule: lab.cause }),
  };
}

/** The module of one drawing for a query such as `map-0-en`, or of the list of drawings for `map`. */
function generateMapModule(map: readonly RenderedDrawing[], file: string, query: string): string {
  const [, index, lang] = query.split('-');
  if (lang === 'en' || lang === 'ko')
    return `export default ${JSON.stringify(map[Number(index)]?.markup[lang])};`;
  const drawings = map.map(({ markup, ...drawing }, i) => {
    const loaders = Object.keys(markup).map(
      (key) => `${key}: async () => (await import('./${file}?map-${i}-${key}')).default`,
    );
    return `{ ...${JSON.stringify(drawing)}, loadMarkup: { ${loaders.join(', ')} } }`;
  });
  return `export default [${drawings.join(', ')}];`;
}

/** JSON replacer that fails the build on values that a worker could send but JSON would lose. */
function assertJsonSafe(key: string, value: unknown): unknown {
  const isLost =
    value instanceof Map ||
    value instanceof Set ||
    (typeof value === 'number' && !Number.isFinite(value));
  if (isLost) throw new Error(`${key} cannot be written as JSON`);
  return value;
}

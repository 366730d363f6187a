import { readFileSync } from 'node:fs';
import { createServer, type Plugin, type ViteDevServer } from 'vite';
import { PATH } from '../src/app/gallery/lessonPath';
import type { Picture } from '../src/app/gallery/library';
import { entryOf, type Opening, openingOf, posterOf } from '../src/app/gallery/poster';
import type { Parts } from '../src/components/contract';
import { partsOf } from '../src/components/list';
import type { ClusterSpec } from '../src/components/spec';
import type { HeadStart } from '../src/player/headStart';
import type { Scenario } from '../src/scenario/types';
import { parseScenario } from '../src/scenario/yaml';

// Frames are drawn later, when modules can no longer be fetched.
// All that decides is whether there is a laboratory.
const cluster = await partsOf({ lab: null } as ClusterSpec);
const laboratory = await partsOf({ lab: {} } as ClusterSpec);

/**
 * Compiles scenario files to complete scenarios while building: `import scenario from './x.yaml'`. The page
 * then needs neither the YAML library nor the schemas for what is shipped, and an invalid one fails the build.
 * `./x.yaml?entry` is only what lists show of it, `./x.yaml?picture` what is seen of it before it begins,
 * `./x.yaml?text` the file as it is written. In a build, `headStart` is the address of how its run begins.
 */
export function scenarios(): Plugin {
  let server: Promise<ViteDevServer> | null = null;
  /** Figures bring sheets of style along, which only a server of Vite's own can read. */
  async function figures(): Promise<Figures> {
    server ??= createServer({
      configFile: false,
      appType: 'custom',
      logLevel: 'error',
      optimizeDeps: { noDiscovery: true },
      server: { middlewareMode: true, hmr: false, ws: false, watch: null },
    });
    return (await (await server).ssrLoadModule('/scripts/drawFigure.ts')) as Figures;
  }
  const begun = new Map<string, Promise<HeadStart>>();
  /** Each is run once. */
  function begin(text: string, scenario: Scenario): Promise<HeadStart> {
    const start = begun.get(text) ?? figures().then(({ beginningOf }) => beginningOf(scenario));
    begun.set(text, start);
    return start;
  }
  return {
    name: 'scenarios',
    enforce: 'pre',
    async closeBundle() {
      await (await server)?.close();
      server = null;
    },
    async load(id) {
      const [file = '', query = ''] = id.split('?');
      if (!file.endsWith('.yaml')) return null;
      this.addWatchFile(file);
      const text = readFileSync(file, 'utf8');
      const parsed = parseScenario(text);
      if ('scenario' in parsed) {
        const { scenario } = parsed;
        const parts: Readonly<Record<string, () => unknown>> = {
          text: () => text,
          entry: () => ({ ...entryOf(scenario), command: homeOpeningOf(scenario)?.command }),
          picture: async () => pictureOf(scenario, await begin(text, scenario), await figures()),
        };
        const found = (await parts[query]?.()) ?? scenario;
        const code = `export default ${JSON.stringify(found)};`;
        if (query !== '' || this.environment.mode !== 'build') return code;
        const source = JSON.stringify(await begin(text, scenario), plain);
        const asset = this.emitFile({ type: 'asset', name: `${scenario.id}.json`, source });
        return `${code} export const headStart = import.meta.ROLLUP_FILE_URL_${asset};`;
      }
      const problems = parsed.problems.map(
        ({ line, column, path, message, remedy }) =>
          `${line}:${column} ${path}: ${message}; ${remedy}`,
      );
      return this.error(`${file}\n${problems.join('\n')}`);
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

type Figures = typeof import('./drawFigure');

async function pictureOf(
  scenario: Scenario,
  start: HeadStart,
  { firstPictureOf, overviewOf }: Figures,
): Promise<Picture> {
  const drawn = await firstPictureOf(scenario, start);
  const opening = homeOpeningOf(scenario);
  return drawn === null
    ? { kind: 'mini', layout: posterOf(scenario, partsFor(scenario.cluster)) }
    : { kind: 'figure', drawn, ...(opening && { overview: await overviewOf(opening) }) };
}

/** Only the lesson that home begins with has one. */
function homeOpeningOf(scenario: Scenario): Opening | null {
  const isFirst = scenario.id === PATH[0]?.lessons[0];
  return isFirst ? openingOf(scenario, partsFor(scenario.cluster)) : null;
}

function partsFor({ lab }: ClusterSpec): Parts {
  return lab === null ? cluster : laboratory;
}

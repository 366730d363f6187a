import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { SECOND } from '../../src/sim/kernel/time.ts';
import { loadLessonPages } from './viteScenarios.ts';

/** The examples whose start the build stores. Of two starts of one example, the longer comes first. */
const STORED_STARTS = [
  // These open at 10 s, which is the time of a first command.
  { id: 'playground', until: 10 * SECOND },
  { id: 'two-nodes', until: 10 * SECOND },
  // A guide copies its files to the cluster at 2 s, when most of the start's work is done.
  { id: 'two-nodes', until: 2 * SECOND },
];

/**
 * Stores the booted clusters (docs/design/player.md). `page` writes the files, and `worker` gives
 * the worker their list. Neither applies to the development server.
 */
export function storedStartsPlugins(): { readonly page: Plugin; readonly worker: Plugin } {
  let starts: ReturnType<typeof storeExamples> | undefined;
  const getStarts = () => (starts ??= storeExamples());
  return {
    page: {
      name: 'stored-starts',
      apply: 'build',
      async generateBundle() {
        for (const { name, bytes } of await getStarts())
          this.emitFile({ type: 'asset', fileName: `assets/${name}`, source: bytes });
      },
    },
    worker: {
      name: 'stored-start-list',
      enforce: 'pre',
      load: {
        filter: { id: /stored-start\/builtFiles\.ts$/ },
        async handler() {
          const files = (await getStarts()).map(({ key, until, name }) => ({ key, until, name }));
          return `export const STORED_START_FILES = ${JSON.stringify(files)};`;
        },
      },
    },
  };
}

async function storeExamples() {
  const { parseScenarioCached, storeStart } = await loadLessonPages();
  return Promise.all(
    STORED_STARTS.map(({ id, until }) => {
      const parsed = parseScenarioCached(readFileSync(`public/examples/${id}.yaml`, 'utf8'));
      if (!('scenario' in parsed)) throw new Error(`${id}: ${parsed.problems[0]?.message}`);
      return storeStart(parsed.scenario, until);
    }),
  );
}

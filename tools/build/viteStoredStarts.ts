import type { Plugin } from 'vite';
import { getEngineHash, loadScenarioModules } from './viteScenarios.ts';

/**
 * Gives the worker the list of stored starts (docs/design/player.md). Their files are written after
 * the bundle. The development server has none.
 */
export function storedStartsPlugin(): Plugin {
  return {
    name: 'stored-start-list',
    enforce: 'pre',
    load: {
      filter: { id: /stored-start\/builtFiles\.ts$/ },
      async handler() {
        const starts = (await loadScenarioModules()).listStoredStarts(getEngineHash());
        const files = starts.map(({ key, until, name }) => ({ key, until, name }));
        return `export const STORED_START_FILES = ${JSON.stringify(files)};`;
      },
    },
  };
}

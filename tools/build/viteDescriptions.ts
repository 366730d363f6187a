import type { Plugin } from 'vite';
import { loadScenarioModules } from './viteScenarios.ts';

/** Gives the page the API's descriptions as data, since their module reads files in Node. */
export function descriptionsPlugin(): Plugin {
  return {
    name: 'api-descriptions',
    enforce: 'pre',
    load: {
      filter: { id: /descriptions\/apiDescriptions\.ts$/ },
      async handler() {
        const { API_DESCRIPTIONS } = await loadScenarioModules();
        return `export const API_DESCRIPTIONS = ${JSON.stringify(API_DESCRIPTIONS)};`;
      },
    },
  };
}

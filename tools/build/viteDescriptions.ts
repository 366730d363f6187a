import type { Plugin } from 'vite';
import { API_DESCRIPTIONS } from './descriptions/apiDescriptions.ts';

/** Gives the page the API's descriptions as data, since their module reads files in Node. */
export function descriptionsPlugin(): Plugin {
  return {
    name: 'api-descriptions',
    enforce: 'pre',
    load: {
      filter: { id: /descriptions\/apiDescriptions\.ts$/ },
      handler: () => `export const API_DESCRIPTIONS = ${JSON.stringify(API_DESCRIPTIONS)};`,
    },
  };
}

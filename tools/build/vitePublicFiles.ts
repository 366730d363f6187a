import sirv from 'sirv';
import type { Plugin } from 'vite';

/**
 * Serves `public` in development. Its scenarios are both files to download and modules that the page
 * imports. Vite warns of each import from its own public folder, so there it is given none.
 */
export function publicFilesPlugin(): Plugin {
  return {
    name: 'public-files',
    apply: 'serve',
    config: () => ({ publicDir: false }),
    configureServer(server) {
      server.middlewares.use(sirv('public', { dev: true, extensions: [] }));
    },
  };
}

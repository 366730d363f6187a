/** Serves `dist` to the tests. The project's own config takes seconds to load its build plugins. */

import { defineConfig, type Plugin } from 'vite';
import { notFoundPlugin } from '../../../tools/build/viteNotFound.ts';

/** An asset's name holds its hash, so a reload, a new tab or a new worker need not ask for it again. */
const cacheAssets: Plugin = {
  name: 'cache-assets',
  configurePreviewServer: ({ middlewares }) =>
    void middlewares.use('/assets', (_request, response, next) => {
      response.setHeader('Cache-Control', 'max-age=3600, immutable');
      next();
    }),
};

export default defineConfig({ base: './', plugins: [notFoundPlugin(), cacheAssets] });

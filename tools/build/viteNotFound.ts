import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Connect, Plugin } from 'vite';

/**
 * Serves the 404 page for links that lost their `#`, such as `/x/1.…`, as web hosts do; that page
 * redirects to the intended link. Vite would serve `index.html`, whose relative scripts would not
 * load.
 */
export function notFoundPlugin(): Plugin {
  const serveNotFoundPage: Connect.NextHandleFunction = ({ url = '' }, response, next) => {
    if (!/^\/(?:%23|[sx]\/)/i.test(url)) return next();
    response.setHeader('Content-Type', 'text/html; charset=utf-8');
    response.end(readFileSync('public/404.html'));
  };
  return {
    name: 'lost-links',
    configureServer: ({ middlewares }) => void middlewares.use(serveNotFoundPage),
    // Serve the static pages under `s/` as any web host would.
    configurePreviewServer: ({ middlewares, config }) =>
      void middlewares.use((request, response, next) => {
        const [, path, query = ''] = /^(\/s\/[\w-]+[\w./-]*)(\?.*)?$/.exec(request.url ?? '') ?? [];
        if (path === undefined || !existsSync(join(config.build.outDir, path)))
          return serveNotFoundPage(request, response, next);
        if (!/^\/s\/[\w-]+$/.test(path)) return next();
        response.writeHead(301, { Location: `${path}/${query}` }).end();
      }),
  };
}

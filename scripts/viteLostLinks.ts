import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Connect, Plugin } from 'vite';

/**
 * A link that lost its `#`, such as `/x/1.…`, gets the page that web hosts show for what they do not
 * have; it leads to where the link meant. Vite would answer with `index.html`, whose scripts are not there.
 */
export function lostLinks(): Plugin {
  const answer: Connect.NextHandleFunction = ({ url = '' }, response, next) => {
    if (!/^\/(?:%23|[sx]\/)/i.test(url)) return next();
    response.setHeader('Content-Type', 'text/html; charset=utf-8');
    response.end(readFileSync('public/404.html'));
  };
  return {
    name: 'lost-links',
    configureServer: ({ middlewares }) => void middlewares.use(answer),
    // What is built below `s/` is served as any web host would.
    configurePreviewServer: ({ middlewares, config }) =>
      void middlewares.use((request, response, next) => {
        const [, path, query = ''] = /^(\/s\/[\w-]+[\w./-]*)(\?.*)?$/.exec(request.url ?? '') ?? [];
        if (path === undefined || !existsSync(join(config.build.outDir, path)))
          return answer(request, response, next);
        if (!/^\/s\/[\w-]+$/.test(path)) return next();
        response.writeHead(301, { Location: `${path}/${query}` }).end();
      }),
  };
}

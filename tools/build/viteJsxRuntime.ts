import { resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

/**
 * Compiles the page's JSX to `src/app/jsxRuntime.ts`. The option `jsxImportSource` is not used,
 * because it takes a package, which the development server would bundle as a dependency.
 */
export function jsxRuntimePlugin(): Plugin {
  const runtime = normalizePath(resolve('src/app/jsxRuntime.ts'));
  return {
    name: 'jsx-runtime',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^react\/jsx-(dev-)?runtime$/ },
      handler: (_id, importer = '') => (/\.tsx(\?|$)/.test(importer) ? runtime : null),
    },
  };
}

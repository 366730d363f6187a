import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { hashFiles } from './inputHashes.ts';

const SOURCE = 'tools/engine12/engine12.js';

/**
 * Copies the frozen engine into the site. It is a finished bundle of 4 MB, which the bundler would
 * only parse and minify again. `link` points imports at the copy, and `copy` writes it.
 */
export function engine12Plugins(): { readonly link: Plugin; readonly copy: Plugin } {
  const name = `engine12-${hashFiles('.', [SOURCE]).slice(0, 8)}.js`;
  return {
    link: {
      name: 'link-engine-12',
      apply: 'build',
      enforce: 'pre',
      resolveId: {
        filter: { id: /^#engine-12$/ },
        handler: () => ({ id: `./${name}`, external: true }),
      },
    },
    copy: {
      name: 'copy-engine-12',
      apply: 'build',
      generateBundle() {
        this.emitFile({ type: 'asset', fileName: `assets/${name}`, source: readFileSync(SOURCE) });
      },
    },
  };
}

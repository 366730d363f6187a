/**
 * Vitest keeps each transformed module under a hash of its text. The result also has the full paths
 * of the module's imports, so this plugin adds those to the key.
 */

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vitest/config';

const RELATIVE_IMPORT = /(?<=\b(?:from|import)[ (]\s*')\.[^']*(?=')/g;
const SUFFIXES = ['.ts', '.tsx', '/index.ts'];

export const moduleCacheKey: Plugin = {
  name: 'module-cache-key',
  configureVitest({ experimental_defineCacheKeyGenerator }) {
    experimental_defineCacheKeyGenerator(({ id, sourceCode }) => {
      // A glob's result depends on a folder. Vitest notices only the globs without a type argument.
      if (sourceCode.includes('import.meta.glob')) return false;
      const paths = sourceCode.match(RELATIVE_IMPORT)?.map((path) => join(dirname(id), path)) ?? [];
      return paths.map((path) => SUFFIXES.find((suffix) => existsSync(path + suffix))).join();
    });
  },
};

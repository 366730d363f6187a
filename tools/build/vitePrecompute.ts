import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { UNFINISHED_MARKER } from '../../src/cli/packageFiles.ts';

/**
 * Adds the precomputed files once the bundle is written. With ORRERY_BUNDLE_ONLY, the caller does
 * that later (see site.ts).
 */
export function precomputePlugin(): Plugin {
  return {
    name: 'precompute',
    apply: 'build',
    writeBundle: {
      order: 'post',
      sequential: true,
      handler({ dir = 'dist' }) {
        writeFileSync(join(dir, UNFINISHED_MARKER), '');
        if (process.env.ORRERY_BUNDLE_ONLY === '1') return;
        const args = ['--import', 'tsx', 'tools/build/precompute.ts', dir];
        if (spawnSync(process.execPath, args, { stdio: 'inherit' }).status !== 0)
          this.error('The precomputed files could not be written.');
      },
    },
  };
}

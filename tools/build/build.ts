/** `npm run build`. With `--quick` it leaves out the precomputed files. Other arguments go to Vite. */

import { bundleSite, isBundleCurrent, isPrecomputed, precomputeSite, runVite } from './site';

async function build(args: readonly string[]): Promise<boolean> {
  const isQuick = args.includes('--quick');
  const viteArgs = args.filter((arg) => arg !== '--quick');
  if (viteArgs.length > 0) return runVite(viteArgs, { ORRERY_BUNDLE_ONLY: isQuick ? '1' : '' });
  if (!isBundleCurrent() && !(await bundleSite())) return false;
  return isQuick || isPrecomputed() || precomputeSite();
}

process.exitCode = (await build(process.argv.slice(2))) ? 0 : 1;

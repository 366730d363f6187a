/**
 * Adds head starts, stored starts and static pages to the bundled site in a folder. The site plays
 * without them. Threads share the work, and a result that is in the cache is only copied.
 *
 * Previews are drawn with the lesson's own figure, so no picture is implemented twice. Playing
 * every run to its end would double the build time, so `npm run regenerate` records the values that
 * lessons quote in `lessonFacts/`.
 */

import { once } from 'node:events';
import { readdirSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { UNFINISHED_MARKER } from '../../src/cli/packageFiles';
import { parseSiteUrl } from '../../src/cli/siteUrl';
import { tuneForWorkerThreads } from '../../src/cli/v8Flags';
import { bundleForNode } from './importBundled';
import { hashDrawing, hashEngine, hashSite } from './inputHashes';
import type { PrecomputeSettings } from './precomputeSettings';
import { ResultCache } from './resultCache';

const CACHE_DIR = '.cache/precomputed';
/** Each thread loads and warms up its own simulation, so more than a few gain nothing. */
const MAX_THREADS = 4;

// Exits in order, so that the threads' temporary bundle is deleted.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));

const [siteDir = 'dist'] = process.argv.slice(2);
const sourcesHash = hashSite();
const settings: PrecomputeSettings = {
  siteDir,
  cacheDir: CACHE_DIR,
  siteUrl: readSiteUrl(process.env.ORRERY_SITE),
  fonts: readdirSync(join(siteDir, 'assets')).filter((name) => /^fonts-.*\.css$/.test(name)),
  engineHash: hashEngine(),
  drawingHash: hashDrawing(),
};
const script = await bundleForNode('tools/build/precomputeThread.ts');
// Otherwise the new code's results would be cached under the old code's hash.
assertSourcesUnchanged();

tuneForWorkerThreads();
const nextJob = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
const threadCount = Math.min(MAX_THREADS, availableParallelism());
const usedKeys = await Promise.all(Array.from({ length: threadCount }, runThread));
// Otherwise another build may have replaced the bundle, and these files would not be its own.
assertSourcesUnchanged();
new ResultCache(CACHE_DIR).keepOnly(new Set(usedKeys.flat()));
rmSync(join(siteDir, UNFINISHED_MARKER), { force: true });

function assertSourcesUnchanged(): void {
  if (hashSite() === sourcesHash) return;
  process.stderr.write('The sources have changed during the build, so it is unfinished.\n');
  process.exit(1);
}

/** Resolves to the keys of the results that the thread has used. */
async function runThread(): Promise<readonly string[]> {
  const thread = new Worker(script, { execArgv: [], workerData: { settings, nextJob } });
  const [keys] = await once(thread, 'message');
  await thread.terminate();
  return keys;
}

/** Returns `ORRERY_SITE` with a trailing slash, or '' if it is unset. Throws if it is not a URL. */
function readSiteUrl(value = ''): string {
  const url = value === '' ? '' : parseSiteUrl(value);
  if (url !== null) return url;
  throw new Error(`ORRERY_SITE=${value}: write a URL such as https://example.org/orrery/`);
}

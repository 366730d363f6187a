import { createServer } from 'node:net';
import { defineConfig } from '@playwright/test';
import { findChromium } from './tools/test/chromium';

const executablePath = findChromium();
const isRoot = process.getuid?.() === 0;
// A free port lets `npm start` and the tests of another checkout run at the same time.
process.env.ORRERY_PORT ??= String(await findFreePort());
// Playwright's workers load this file too, and inherit the port through the environment.
const port = process.env.ORRERY_PORT;

/**
 * As in tools/test/v8Flags.ts: with no idle core, only very hot code is worth optimizing, and
 * memory is cheaper than collecting it or compiling a function again.
 */
const JS_FLAGS = [
  '--invocation-count-for-maglev=2000',
  '--no-maglev-inlining',
  '--invocation-count-for-turbofan=100000',
  '--no-flush-bytecode',
  '--single-threaded-gc',
  '--min-semi-space-size=16',
  '--initial-old-space-size=256',
];

export default defineConfig({
  testDir: 'tests/e2e',
  // Tests in one file mostly open the same run, which their shared page has already computed.
  fullyParallel: false,
  // A test often waits for motion or for its next poll, and another can then use its core.
  workers: '150%',
  // The timeouts only end a test that hangs, so they are long enough for a busy machine.
  timeout: 300_000,
  expect: { timeout: 60_000 },
  forbidOnly: true,
  // A test that passes only on retry is a bug.
  retries: 0,
  snapshotPathTemplate: '{testDir}/reference/{arg}{ext}',
  use: {
    baseURL: `http://127.0.0.1:${port}`,
    viewport: { width: 1440, height: 900 },
    // A service worker would bypass a test's routes and fetch the whole build on each first visit.
    serviceWorkers: 'block',
    // Otherwise the server would compress every file again for each first visit.
    extraHTTPHeaders: { 'Accept-Encoding': 'identity' },
    actionTimeout: 90_000,
    screenshot: 'only-on-failure',
    launchOptions: {
      ...(executablePath === null ? {} : { executablePath }),
      args: [
        ...(isRoot ? ['--no-sandbox'] : []),
        '--disable-gpu',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        '--no-first-run',
        '--font-render-hinting=none',
        `--js-flags=${JS_FLAGS.join(' ')}`,
      ],
    },
  },
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --config tests/e2e/support/previewConfig.ts --configLoader runner --host 127.0.0.1 --port ${port} --strictPort`,
    url: `http://127.0.0.1:${port}`,
    // A server that is already running may serve another build.
    reuseExistingServer: false,
  },
});

function findFreePort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer().on('error', reject);
    server.listen(0, '127.0.0.1', () => {
      const address = server.address();
      server.close(() => resolve(typeof address === 'object' ? (address?.port ?? 0) : 0));
    });
  });
}

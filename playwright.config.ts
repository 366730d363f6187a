import { createServer } from 'node:net';
import { defineConfig } from '@playwright/test';
import { chromium } from './tools/test/chromium.mjs';

const executablePath = chromium();
const asRoot = process.getuid?.() === 0;
/** A port of their own, found free, so that `npm start` and the tests of another checkout may run meanwhile. */
process.env.ORRERY_PORT ??= String(await freePort());
// Playwright's workers read this file as well, and inherit what stands in the environment.
const port = process.env.ORRERY_PORT;

export default defineConfig({
  testDir: 'tests/e2e',
  // Neighbours in a file mostly open the same run, which their page then has already.
  fullyParallel: false,
  workers: 2,
  timeout: 60_000,
  // A machine that others keep busy takes its time; what fails then is no fault.
  expect: { timeout: 15_000 },
  forbidOnly: true,
  ...(process.env.ORRERY_FULL !== '1' && { grepInvert: /@full/ }),
  // On a page of its own, and told as flaky: a fault fails twice, a machine that stood still for a moment does not.
  retries: 1,
  snapshotPathTemplate: '{testDir}/reference/{arg}{ext}',
  use: {
    baseURL: `http://127.0.0.1:${port}`,
    viewport: { width: 1440, height: 900 },
    // It would answer in place of a test's routes, and fetch the whole build for each first visit.
    serviceWorkers: 'block',
    // The server would compress every file anew for each first visit.
    extraHTTPHeaders: { 'Accept-Encoding': 'identity' },
    launchOptions: {
      ...(executablePath === null ? {} : { executablePath }),
      args: [
        ...(asRoot ? ['--no-sandbox'] : []),
        '--disable-gpu',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        '--no-first-run',
        '--font-render-hinting=none',
        // As in tools/test/v8Flags.mjs: no core is idle, so only what is very hot is worth the dear optimiser.
        '--js-flags=--invocation-count-for-turbofan=30000 --single-threaded-gc --min-semi-space-size=16',
      ],
    },
  },
  webServer: {
    command: `npx vite preview --configLoader runner --host 127.0.0.1 --port ${port} --strictPort`,
    url: `http://127.0.0.1:${port}`,
    // A server that is already there may serve another build.
    reuseExistingServer: false,
  },
});

function freePort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer().on('error', reject);
    server.listen(0, '127.0.0.1', () => {
      const address = server.address();
      server.close(() => resolve(typeof address === 'object' ? (address?.port ?? 0) : 0));
    });
  });
}

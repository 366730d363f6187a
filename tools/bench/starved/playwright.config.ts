/** Runs `tests/e2e/starvedHour.bench.ts` for `npm run bench -- starved`, which supplies the server. */

import { defineConfig } from '@playwright/test';
import base from '../../../playwright.config';

const MINUTE_MS = 60_000;

export default defineConfig({
  testDir: '../../../tests/e2e',
  testMatch: 'starvedHour.bench.ts',
  outputDir: '../../../test-results/starved',
  timeout: 60 * MINUTE_MS,
  expect: { timeout: 5 * MINUTE_MS },
  use: {
    ...base.use,
    // The benchmarks' server always compresses.
    extraHTTPHeaders: {},
    baseURL: process.env.ORRERY_BENCH_ADDRESS ?? '',
    actionTimeout: 5 * MINUTE_MS,
  },
});

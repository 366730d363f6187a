import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { parse } from 'yaml';
import { NIGHTLY } from '../support/nightly';
import { expect, test } from './support/test';
import type { TraceRequest } from './support/traces';

/**
 * The same input gives the same trace in Node and in Chromium, both in a page and in the shipped
 * worker. All runs use one blank page, because the UI is not under test. In CI, each lesson's
 * walk compares the trace of its own seed.
 */
test.describe.configure({ mode: 'default' });

/** The trace hashes of every shipped scenario in Node. The hashes suite verifies them. */
const hashes: Record<string, Record<string, string>> = JSON.parse(
  readFileSync('tests/unit/scenario/hashes.json', 'utf8'),
);
const worker = `/assets/${readdirSync('dist/assets').find((name) => /^worker-.*\.js$/.test(name))}`;

let blankPage: Page;
test.beforeAll(async ({ browser, baseURL }) => {
  const { build } = await import('vite');
  const built = await build({
    configFile: false,
    logLevel: 'silent',
    build: {
      write: false,
      lib: { entry: 'tests/e2e/support/traces.ts', formats: ['iife'], name: 'traces' },
    },
  });
  const [output] = Array.isArray(built) ? built : [built];
  if (output === undefined || !('output' in output)) throw new Error('nothing was built');
  blankPage = await browser.newPage();
  // A worker can only be started by a page of the same origin.
  const address = `${baseURL}/bare`;
  await blankPage.route(address, (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await blankPage.goto(address);
  await blankPage.evaluate(output.output[0].code);
});
test.afterAll(() => blankPage.close());

function hashInBrowser(request: TraceRequest): Promise<string> {
  return blankPage.evaluate(
    (data) =>
      (globalThis as unknown as { traceHash(request: TraceRequest): Promise<string> }).traceHash(
        data,
      ),
    request,
  );
}

for (const [name, bySeed] of Object.entries(hashes)) {
  // A scenario, or a scenario and one of its own branches.
  const [id = '', branch = 'A'] = name.split(' ');
  const document = () => parse(readFileSync(`public/scenarios/${id}.yaml`, 'utf8'));

  for (const [seed, hash] of Object.entries(bySeed)) {
    const run = { seed: Number(seed), branch };

    test(`${name}, seed ${seed}: Chromium's worker produces Node's trace`, NIGHTLY, async () => {
      expect(await hashInBrowser({ ...run, document: document(), worker })).toBe(hash);
    });

    if (['minority-leader', 'first-election'].includes(name))
      test(`${name}, seed ${seed}: Chromium's page produces Node's trace`, NIGHTLY, async () => {
        expect(await hashInBrowser({ ...run, document: document(), worker: null })).toBe(hash);
      });
  }
}

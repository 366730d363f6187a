import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { build } from 'vite';
import { parse } from 'yaml';
import { sampleSweep } from '../support/sampleSweep';
import { expect, loadNodeModel, test } from './support/test';
import type { TraceRequest } from './support/traces';

/**
 * The same input gives the same trace in Node and in Chromium, both in a page and in the shipped
 * worker. All runs use one blank page, because the UI is not under test.
 */
test.describe.configure({ mode: 'default' });

/** The trace hashes of every shipped scenario in Node. The hashes suite verifies them. */
const hashes: Record<string, Record<string, string>> = JSON.parse(
  readFileSync('tests/unit/scenario/hashes.json', 'utf8'),
);
const worker = `/assets/${readdirSync('dist/assets').find((name) => /^worker-.*\.js$/.test(name))}`;

let blankPage: Page;
test.beforeAll(async ({ browser, baseURL }) => {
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

/** Selects one seed for a lab or a whole cluster, and all three in the full run. */
async function selectSeeds(document: unknown, bySeed: Record<string, string>) {
  const read = (await loadNodeModel()).readDocument(document);
  if (!('scenario' in read)) return [];
  const { cluster, seed: scenarioSeed } = read.scenario;
  const only = cluster.kube !== null ? 42 : cluster.lab !== null ? scenarioSeed : null;
  return Object.entries(bySeed).filter(
    ([seed]) => process.env.ORRERY_FULL === '1' || only === null || Number(seed) === only,
  );
}

const sample = sampleSweep('traces', Object.keys(hashes), 6);

for (const [name, bySeed] of Object.entries(hashes)) {
  // A scenario, or a scenario and one of its own branches.
  const [id = '', branch = 'A'] = name.split(' ');
  const document = () => parse(readFileSync(`public/scenarios/${id}.yaml`, 'utf8'));

  test(`${name}: Chromium's worker produces the same traces as Node`, sample(name), async () => {
    const seeds = await selectSeeds(document(), bySeed);
    expect(seeds).not.toHaveLength(0);
    for (const [seed, hash] of seeds)
      expect(
        await hashInBrowser({ document: document(), seed: Number(seed), branch, worker }),
      ).toBe(hash);
  });

  if (['minority-leader', 'first-election'].includes(name))
    test(`${name}: Chromium's page produces the same traces as Node`, async () => {
      const seeds = await selectSeeds(document(), bySeed);
      expect(seeds.map(([seed]) => seed)).toEqual(['1', '7', '42']);
      for (const [seed, hash] of seeds)
        expect(
          await hashInBrowser({ document: document(), seed: Number(seed), branch, worker: null }),
        ).toBe(hash);
    });
}

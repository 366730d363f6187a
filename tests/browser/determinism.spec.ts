import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { build } from 'vite';
import { parse } from 'yaml';
import { SHIPPED, seedsOf } from '../scenario/shipped';
import { expect, test } from './support/test';
import type { TraceOf } from './support/traces';

/**
 * The same input gives the same trace in Node and in Chromium, there in a page and in the worker that is shipped.
 * All of them are played in one page that holds nothing else: the interface is no part of the question.
 */
test.describe.configure({ mode: 'default' });

/** What Node made of every shipped scenario; `tests/scenario/hashes.suite.ts` holds it to that. */
const hashes: Record<string, Record<string, string>> = JSON.parse(
  readFileSync('tests/scenario/hashes.json', 'utf8'),
);
const worker = `/assets/${readdirSync('dist/assets').find((name) => /^worker-.*\.js$/.test(name))}`;

let bare: Page;
test.beforeAll(async ({ browser, baseURL }) => {
  const built = await build({
    configFile: false,
    logLevel: 'silent',
    build: {
      write: false,
      lib: { entry: 'tests/browser/support/traces.ts', formats: ['iife'], name: 'traces' },
    },
  });
  const [output] = Array.isArray(built) ? built : [built];
  if (output === undefined || !('output' in output)) throw new Error('nothing was built');
  bare = await browser.newPage();
  // Of the same origin as the worker, which no other page may start.
  const address = `${baseURL}/bare`;
  await bare.route(address, (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await bare.goto(address);
  await bare.evaluate(output.output[0].code);
});
test.afterAll(() => bare.close());

function hashIn(what: TraceOf): Promise<string> {
  return bare.evaluate(
    (asked) =>
      (globalThis as unknown as { traceHash(what: TraceOf): Promise<string> }).traceHash(asked),
    what,
  );
}

/** Every day one seed of a laboratory or of a whole cluster, all three of them in the full run. */
function seedsHere(id: string): ReadonlySet<string> {
  const scenario = SHIPPED.find((one) => one.id === id);
  if (scenario === undefined) return new Set();
  const isLong = scenario.cluster.kube !== null && process.env.ORRERY_FULL !== '1';
  return new Set((isLong ? [42] : seedsOf(scenario)).map(String));
}

for (const [name, bySeed] of Object.entries(hashes)) {
  // A scenario, or a scenario and one of its own branches.
  const [id = '', branch = 'A'] = name.split(' ');
  const seeds = Object.entries(bySeed).filter(([seed]) => seedsHere(id).has(seed));
  const document = () => parse(readFileSync(`public/scenarios/${id}.yaml`, 'utf8'));

  test(`${name}: Chromium's worker gives the traces of Node`, async () => {
    expect(seeds).not.toHaveLength(0);
    for (const [seed, hash] of seeds)
      expect(await hashIn({ document: document(), seed: Number(seed), branch, worker })).toBe(hash);
  });

  if (['minority-leader', 'first-election'].includes(name))
    test(`${name}: Chromium's page gives them, too`, async () => {
      expect(seeds.map(([seed]) => seed)).toEqual(['1', '7', '42']);
      for (const [seed, hash] of seeds)
        expect(
          await hashIn({ document: document(), seed: Number(seed), branch, worker: null }),
        ).toBe(hash);
    });
}

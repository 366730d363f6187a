import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { build } from 'vite';
import { parse } from 'yaml';
import { expect, FULL_RUN, inNode, lessonsByFigure, test } from './support/test';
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
async function seedsHere(document: unknown, bySeed: Record<string, string>) {
  const read = (await inNode()).readDocument(document);
  if (!('scenario' in read)) return [];
  const { cluster, seed: own } = read.scenario;
  const only = cluster.kube !== null ? 42 : cluster.lab !== null ? own : null;
  return Object.entries(bySeed).filter(
    ([seed]) => process.env.ORRERY_FULL === '1' || only === null || Number(seed) === only,
  );
}

/** Every figure stands for other components. */
const DAILY = [...lessonsByFigure(), 'minority-leader', 'first-election'];

for (const [name, bySeed] of Object.entries(hashes)) {
  // A scenario, or a scenario and one of its own branches.
  const [id = '', branch = 'A'] = name.split(' ');
  const document = () => parse(readFileSync(`public/scenarios/${id}.yaml`, 'utf8'));

  const when = DAILY.includes(id) ? {} : FULL_RUN;
  test(`${name}: Chromium's worker gives the traces of Node`, when, async () => {
    const seeds = await seedsHere(document(), bySeed);
    expect(seeds).not.toHaveLength(0);
    for (const [seed, hash] of seeds)
      expect(await hashIn({ document: document(), seed: Number(seed), branch, worker })).toBe(hash);
  });

  if (['minority-leader', 'first-election'].includes(name))
    test(`${name}: Chromium's page gives them, too`, async () => {
      const seeds = await seedsHere(document(), bySeed);
      expect(seeds.map(([seed]) => seed)).toEqual(['1', '7', '42']);
      for (const [seed, hash] of seeds)
        expect(
          await hashIn({ document: document(), seed: Number(seed), branch, worker: null }),
        ).toBe(hash);
    });
}

/** Measures how long a dropped app takes to serve its users, in the page. */

import { availableParallelism, loadavg } from 'node:os';
import { join } from 'node:path';
import { FIRST_ANSWER_SCRIPT } from './answer';
import { type BrowserHarness, VIEWPORT, withBrowserHarness } from './browser';
import { type BenchResults, quantile, roundTo } from './measure';
import { WINDOW_SETTLE_MS } from './open';
import { startThrottledServer, UNTHROTTLED } from './throttledServer';

const TIMEOUT_MS = 400_000;

const FEW_WORKLOADS = 5;

/** Each returns the workloads and their replicas for a number of pods. */
export const APP_SHAPES: Readonly<Record<string, (pods: number) => [number, number]>> = {
  'big workloads': (pods) => [FEW_WORKLOADS, Math.ceil(pods / FEW_WORKLOADS)],
  'small workloads': (pods) => [Math.ceil(pods), 1],
};

interface Visit {
  /** That of another build. */
  readonly address?: string;
  readonly hash: string;
  readonly script: string;
  /** The property of `window` in which the script leaves the time. */
  readonly awaits: string;
}

/** Each Deployment has a Service and probes, and one is slow to become ready, as in a real shop. */
export function writeApp(workloads: number, replicas: number): string {
  const documents = Array.from({ length: workloads }, (_, i) => {
    const name = `part${i}`;
    const [metadata, labels] = [{ name }, { app: name }];
    const probe = { tcpSocket: { port: 8080 }, initialDelaySeconds: i === 1 ? 20 : 0 };
    const container = {
      name,
      image: `example.com/${name}:1`,
      resources: { requests: { cpu: '100m', memory: '64Mi' } },
      readinessProbe: probe,
      livenessProbe: probe,
    };
    const template = { metadata: { labels }, spec: { containers: [container] } };
    const spec = { replicas, selector: { matchLabels: labels }, template };
    const type = i === 0 ? 'LoadBalancer' : 'ClusterIP';
    const ports = [{ port: 80, targetPort: 8080 }];
    return [
      { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec },
      { apiVersion: 'v1', kind: 'Service', metadata, spec: { type, selector: labels, ports } },
    ];
  });
  return documents
    .flat()
    .map((document) => JSON.stringify(document))
    .join('\n---\n');
}

/**
 * Drops the app as soon as the tab is there, and notes when its served users have been painted.
 * Passed as a string, because tsx would inject helpers that the page does not have.
 */
function createDropScript(manifests: string): string {
  return `(async () => {
  const waitFor = async (holds) => {
    while (!holds()) await new Promise(requestAnimationFrame);
  };
  await waitFor(() => document.querySelector('[data-sample]'));
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([${JSON.stringify(manifests)}], 'app.yaml'));
  const droppedAt = performance.now();
  document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  await waitFor(() => document.querySelector('#stage')?.textContent.includes('all served'));
  setTimeout(() => {
    window.sinceVisit = performance.now();
    window.sinceDrop = window.sinceVisit - droppedAt;
  });
})();`;
}

interface Options {
  readonly runs: number;
  readonly dist?: string;
  /** A checkout with a build in its `dist`. */
  readonly root?: string;
}

/** Compares twelve workloads with the playground's first answer, and with the build in `root`. */
export function benchOwnApp(options: Options): Promise<BenchResults> {
  const { runs, root, ...build } = options;
  return withBrowserHarness(async (harness) => {
    const other = root ? await startThrottledServer(join(root, 'dist'), UNTHROTTLED) : undefined;
    const playground = { hash: '#/s/playground', script: FIRST_ANSWER_SCRIPT };
    const app = createDrop(12, 1, 'sinceVisit');
    const visits: readonly Visit[] = [
      { ...playground, awaits: 'firstAnswer' },
      app,
      ...(other ? [{ ...app, address: other.address }] : []),
    ];
    const [answer = 0, twelve = 0, earlier] = await measureVisits(harness, visits, runs).finally(
      () => other?.close(),
    );
    return {
      'playground: visit to answer, ms': roundTo(answer, 0),
      '12 workloads: visit to users, ms': roundTo(twelve, 0),
      '12 workloads / playground': roundTo(twelve / answer),
      ...(earlier !== undefined && {
        '12 workloads in the other build, ms': roundTo(earlier, 0),
        'this build / the other': roundTo(twelve / earlier),
      }),
      'load average': describeLoad(),
    };
  }, build);
}

/** Compares an app of so many pods with one of a tenth, as five workloads and as one a pod. */
export function benchLargeApp(pods: number, options: Options): Promise<BenchResults> {
  const { runs, root: _root, ...build } = options;
  return withBrowserHarness(async (harness) => {
    const results: Record<string, number | string> = {};
    for (const [name, getShape] of Object.entries(APP_SHAPES)) {
      const visits = [pods / 10, pods].map((count) => createDrop(...getShape(count), 'sinceDrop'));
      const [few = 0, many = 0] = await measureVisits(harness, visits, runs);
      results[`${name}: drop to users, ms`] = formatGrowth(roundTo(few, 0), roundTo(many, 0));
    }
    return { ...results, 'load average': describeLoad() };
  }, build);
}

export function formatGrowth(few: number, many: number): string {
  return `${few} and ${many}, ${roundTo(many / few, 1)} times`;
}

function createDrop(workloads: number, replicas: number, awaits: string): Visit {
  return { hash: '#/own-app', script: createDropScript(writeApp(workloads, replicas)), awaits };
}

function describeLoad(): string {
  return `${roundTo(loadavg()[0] ?? 0, 1)} on ${availableParallelism()} cores`;
}

/** Returns the medians. The visits take turns, so that a busy moment does not affect only one. */
async function measureVisits(
  harness: BrowserHarness,
  visits: readonly Visit[],
  runs: number,
): Promise<number[]> {
  const samples = new Map(visits.map((visit): [Visit, number[]] => [visit, []]));
  for (let run = 0; run < runs; run += 1)
    for (const [visit, times] of samples) times.push(await measureVisit(harness, visit));
  return [...samples.values()].map((times) => quantile(times, 0.5));
}

async function measureVisit(
  { browser, address: ownAddress }: BrowserHarness,
  { address = ownAddress, hash, script, awaits }: Visit,
): Promise<number> {
  const context = await browser.newContext({ viewport: VIEWPORT, locale: 'en-GB' });
  try {
    const page = await context.newPage();
    await page.addInitScript(script);
    await page.waitForTimeout(WINDOW_SETTLE_MS);
    await page.goto(address + hash, { waitUntil: 'commit' });
    const time = await page.waitForFunction((name) => Reflect.get(window, name), awaits, {
      polling: 50,
      timeout: TIMEOUT_MS,
    });
    return Number(await time.jsonValue());
  } finally {
    await context.close();
  }
}

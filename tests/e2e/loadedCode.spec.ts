/** A page fetches only the code that it runs. The build lists the source files of each script. */

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, open, test } from './support/test';

/** What runs a database. The presets and names are settings, against which any action is checked. */
const DATABASES = /^src\/sim\/databases\/(component|queries|protocols|checker|measure)\b/;
const KUBEADM =
  /^src\/sim\/machines\/(kubeadm|install|terminal|os\/component|programs\/asProgram)\b/;
const KUBERNETES = /^src\/sim\/(control-plane\/(?!etcd)[\w-]+\/component|nodes\/shell)\b/;

/** Returns the source files that the page and its worker fetch until the run is ready. */
async function listFetchedSources(page: Page, hash: string): Promise<string[]> {
  const sources = JSON.parse(readFileSync('dist/.vite/sources.json', 'utf8'));
  const fetched: string[] = [];
  await page.context().route('**/assets/*.js', (route) => {
    fetched.push(...Object.keys(sources[new URL(route.request().url()).pathname.slice(1)] ?? {}));
    return route.continue();
  });
  await open(page, hash);
  return fetched;
}

const select = (files: string[], pattern: RegExp) => files.filter((file) => pattern.test(file));

test('a Raft lesson fetches no CAP database, and no Kubernetes', async ({ cold }) => {
  const files = await listFetchedSources(cold, '#/s/first-election');
  expect(files).toContain('src/sim/control-plane/etcd/component.ts');
  expect([DATABASES, KUBERNETES, KUBEADM].flatMap((code) => select(files, code))).toEqual([]);
});

test('the home page fetches no kubeadm, and no CAP database', async ({ cold }) => {
  const files = await listFetchedSources(cold, '#/');
  expect(select(files, KUBERNETES)).not.toEqual([]);
  expect([DATABASES, KUBEADM].flatMap((code) => select(files, code))).toEqual([]);
});

for (const [id, code] of [
  ['cap-side-by-side', DATABASES],
  ['static-pods', KUBEADM],
] as const)
  test(`${id} fetches the code that those pages do without`, async ({ cold }) => {
    expect(select(await listFetchedSources(cold, `#/s/${id}`), code)).not.toEqual([]);
  });

import { gunzipSync, gzipSync } from 'node:zlib';
import {
  enableSaveData,
  expect,
  getFingerprint,
  getTraceFingerprint,
  open,
  test,
} from './support/test';

/** Changes the trace's digests, which are the last field of a start. A run that uses the file shows that. */
function withOtherDigests(file: Buffer): Buffer {
  const json = JSON.parse(gunzipSync(file).toString());
  const digests: unknown[] = json.graph.root.at(-1);
  // The first item is the array's shape.
  digests.fill(0, 1);
  return gzipSync(JSON.stringify(json));
}

test('a cluster opens from its stored start, and a damaged one changes nothing', async ({
  cold: page,
}) => {
  test.slow();
  await enableSaveData(page.context());
  async function visit(changeFile: (file: Buffer) => Buffer) {
    await page.goto('about:blank');
    await page.context().unrouteAll();
    await page.context().route('**/assets/two-nodes-*.bin', async (route) => {
      const file = await (await route.fetch()).body();
      await route.fulfill({ body: changeFile(file) });
    });
    await open(page, '#/s/two-nodes');
    return { state: await getFingerprint(page), trace: await getTraceFingerprint(page) };
  }
  const stored = await visit((file) => file);
  expect(await visit((file) => file.subarray(0, 1_000))).toEqual(stored);
  expect((await visit(withOtherDigests)).trace).not.toBe(stored.trace);
});

test('the suggested commands do not wait for the worker', async ({ cold: page }) => {
  await enableSaveData(page.context());
  await page.context().route('**/assets/worker-*.js', () => undefined);
  await page.goto('/#/s/playground', { waitUntil: 'commit' });
  await expect(page.getByRole('button', { name: 'kubectl get nodes' })).toBeVisible({
    timeout: 30_000,
  });
});

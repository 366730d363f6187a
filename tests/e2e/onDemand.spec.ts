/** What the worker computes and sends for a command. `waitUntilReady` would ask for the whole run. */

import type { Page } from '@playwright/test';
import { ROTATING } from './support/plainTest';
import { expect, snapshot, test } from './support/test';
import { chooseFromMenu } from './support/workspace';

/** Runs in the page. Counts what the workers send, as JSON, and the calls that await an answer. */
function watchWorkers() {
  const traffic = { bytes: 0, pendingIds: new Set<number>() };
  Object.assign(window, { traffic });
  window.Worker = class extends Worker {
    constructor(...args: ConstructorParameters<typeof Worker>) {
      super(...args);
      this.addEventListener('message', ({ data }) => {
        traffic.bytes += new Blob([JSON.stringify(data)]).size;
        if (!('progress' in data)) traffic.pendingIds.delete(data.id);
      });
    }
    override postMessage(message: { id: number }) {
      if (message.id >= 0) traffic.pendingIds.add(message.id);
      super.postMessage(message);
    }
  };
}

/** Returns the bytes so far, once the picture rests and the worker has been quiet for a second. */
async function countBytes(page: Page): Promise<number> {
  let bytes = -1;
  await expect
    .poll(
      async () => {
        const before = bytes;
        const traffic = await page.evaluate(() => {
          const { bytes, pendingIds } = Reflect.get(window, 'traffic');
          return { bytes, pending: pendingIds.size };
        });
        bytes = traffic.bytes;
        return [bytes === before, traffic.pending, (await snapshot(page)).playback];
      },
      { intervals: [1_000], timeout: 90_000 },
    )
    .toEqual([true, 0, 'paused']);
  return bytes;
}

test(
  'a command sends under 200 KB, and the rest of the run comes when it is wanted',
  ROTATING,
  async ({ cold: page }) => {
    const prompt = page.locator('[data-console] textarea');
    async function enter(command: string): Promise<number> {
      const before = await countBytes(page);
      await prompt.fill(command);
      await prompt.press('Enter');
      await expect(page.locator(`[data-command="${command}"] [data-output]`)).toContainText(
        'created',
      );
      const bytes = (await countBytes(page)) - before;
      test.info().annotations.push({ type: 'bytes', description: `${command}: ${bytes}` });
      return bytes;
    }
    await page.addInitScript(watchWorkers);
    await page.goto('/#/s/playground?rate=2');
    await prompt.waitFor();
    await chooseFromMenu(page, 'Other controls', 'Timeline');
    expect(await enter('kubectl create cm a')).toBeLessThan(200_000);
    expect(await enter('kubectl create cm b')).toBeLessThan(200_000);
    await expect(page.locator('.tl-track-computing')).toHaveCount(0);

    const { at, end } = await snapshot(page);
    expect(end.at).toBeGreaterThan(at + 55e6);
    await page.getByRole('slider').last().press('End');
    await expect.poll(async () => (await snapshot(page)).at).toBe(end.at);
    expect((await snapshot(page)).end.step).toBeGreaterThan(end.step + 1_000);
  },
);

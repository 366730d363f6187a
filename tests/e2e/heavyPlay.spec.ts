import type { Page } from '@playwright/test';
import { formatLink } from '../../src/protocols/link/link';
import { expect, open, snapshot, test } from './support/test';

/**
 * Seven members with one second of latency, so everything sent during a second is in flight at
 * once.
 */
const HEAVY = {
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'heavy', title: 'Heavy' },
  until: '40s',
  cluster: {
    etcd: { preset: 'paper', members: 7, heartbeat: '200ms', election: '8s' },
    network: { latency: { min: '900ms', max: '1100ms' }, clientLatency: '400ms' },
    clients: [{ name: 'c1', member: 'leader', loop: 'open', every: '150ms', key: 'x' }],
  },
};
const START = 22_000_000;

/** Serializes the drawing, ignoring which mark has the keyboard focus. */
function readDrawings(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    ['svg.raft-ring'].map((drawing) =>
      [...document.querySelectorAll(`${drawing} :is(path, text, rect, g)`)]
        .map((mark) =>
          ['d', 'x', 'class', 'transform', 'aria-label']
            .map((name) => mark.getAttribute(name) ?? '')
            .concat(mark.children.length === 0 ? (mark.textContent ?? '') : '')
            .join(' '),
        )
        .sort()
        .join('\n'),
    ),
  );
}

function countMessagesInFlight(page: Page): Promise<number> {
  return page.evaluate(() => {
    const shown = window.orrery?.snapshot() as { objects: Record<string, unknown> } | undefined;
    return Object.keys(shown?.objects ?? {}).filter((key) => key.startsWith('flight/')).length;
  });
}

test('with many messages in flight the drawing is up to date as soon as the run pauses', async ({
  page,
}) => {
  const route = { kind: 'custom', document: HEAVY } as const;
  const link = await formatLink({ route, view: { t: START, seed: 42, rate: 1 } });
  await open(page, link);
  await expect(page.locator('svg.raft-ring').first()).toBeVisible();
  for (let pauses = 0; pauses < 4; pauses += 1) {
    const { at: before } = await snapshot(page);
    await page.keyboard.press('Alt+k');
    await expect.poll(async () => (await snapshot(page)).at).toBeGreaterThan(before + 300_000);
    await page.keyboard.press('Alt+k');
    await page.evaluate(() => window.orrery?.settled());
    const { at } = await snapshot(page);
    expect(await countMessagesInFlight(page)).toBeGreaterThan(120);
    const shown = await readDrawings(page);
    // Seeking away and back gives the same picture.
    await page.evaluate((to) => window.orrery?.seek({ at: to }), START - 5_000_000);
    await page.evaluate(() => window.orrery?.settled());
    const elsewhere = await readDrawings(page);
    expect(elsewhere).not.toEqual(shown);
    await page.evaluate((to) => window.orrery?.seek({ at: to }), at);
    await page.evaluate(() => window.orrery?.settled());
    expect(await readDrawings(page)).toEqual(shown);
  }
});

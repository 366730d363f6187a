import type { Page } from '@playwright/test';
import { expect, getTraceFingerprint, open, snapshot, test } from './support/test';

const GESTURES = process.env.ORRERY_FULL === '1' ? 300 : 30;
const SEED = Number(process.env.ORRERY_SEED ?? 1);

function createRandom(seed: number) {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
}

/** Returns a point on one of the elements, or null if there is none. */
function pickPoint(page: Page, selector: string, random: () => number) {
  return page.locator(selector).evaluateAll(
    (elements, { which, x, y }) => {
      const box = elements[Math.floor(which * elements.length)]?.getBoundingClientRect();
      return box ? { x: box.x + x * box.width, y: box.y + y * box.height } : null;
    },
    { which: random(), x: 0.15 + 0.7 * random(), y: 0.15 + 0.7 * random() },
  );
}

async function makeGesture(page: Page, random: () => number): Promise<void> {
  const choice = random();
  if (choice < 0.05) return page.keyboard.press('Control+z');
  if (choice < 0.1) return page.keyboard.press('Alt+k');
  const isDrag = choice < 0.2;
  const from = await pickPoint(page, isDrag ? '#stage' : '[data-handle]', random);
  const to = isDrag ? await pickPoint(page, '#stage', random) : null;
  if (from === null) return;
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  if (to !== null) await page.mouse.move(to.x, to.y, { steps: 3 });
  await page.mouse.up();
}

function countActions(page: Page): Promise<number> {
  return page.evaluate(() => {
    const state = window.orrery?.snapshot() as { branches: { actions: number }[] };
    return Math.max(...state.branches.map(({ actions }) => actions));
  });
}

for (const picture of ['cluster', 'election', 'partition', 'placement'])
  test(`random gestures on try-${picture} give no error, and their link replays alike`, async ({
    page,
    cold,
  }) => {
    const random = createRandom(SEED);
    await open(page, `#/s/try-${picture}`);
    for (let i = 0; i < GESTURES; i += 1) {
      await makeGesture(page, random);
      if (random() > 0.15) continue;
      // Waits and rewinds, which would take too long in real time.
      const at = (await snapshot(page)).at + Math.round((random() - 0.1) * 8e6);
      await page.evaluate((to) => window.orrery?.seek({ at: Math.max(1e6, to) }), at);
    }
    await page.evaluate(() => window.orrery?.seek('end'));
    await expect(page.locator('.panel-failed')).toHaveCount(0);
    expect(await countActions(page)).toBeGreaterThan(GESTURES / 5);
    const fingerprint = await getTraceFingerprint(page);
    await expect(page).toHaveURL(new RegExp(`h=${fingerprint}`));
    await open(cold, new URL(page.url()).hash);
    expect(await getTraceFingerprint(cold)).toBe(fingerprint);
    expect(await countActions(cold)).toBe(await countActions(page));
  });

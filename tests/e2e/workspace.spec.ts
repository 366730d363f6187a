import {
  expect,
  expectAccessible,
  getFingerprint,
  getTraceFingerprint,
  open,
  SIZES,
  SMOKE,
  snapshot,
  test,
  waitUntilReady,
} from './support/test';

/** Each link has a time, because a link without one may open a lesson. */
const LINKS = ['minority-leader?t=2.92s', 'first-election?t=0.912s'];

for (const size of SIZES) {
  test.describe(`at ${size.width}×${size.height}`, () => {
    test.use({ viewport: { width: size.width, height: size.height } });
    const theme = size.name === 'projector' ? '&theme=projector' : '';

    test('a first visit opens paused at its moment and requests no animation frame', async ({
      cold: page,
    }) => {
      // The second link opens in a page that is already loaded.
      for (const link of LINKS) {
        await open(page, `#/s/${link}${theme}`);
        await expect
          .poll(async () => ((await snapshot(page)) as { scenario?: string }).scenario)
          .toBe(link.split('?')[0]);
        expect((await snapshot(page)).playback).toContain('paused');
        expect((await snapshot(page)).step).toBeGreaterThan(0);
        await expect(
          page.locator('[data-panel="raft"] svg.raft-ring [data-entity="etcd/e1"]'),
        ).toBeVisible();
        const frames = await page.evaluate(async () => {
          let requested = 0;
          const real = window.requestAnimationFrame;
          window.requestAnimationFrame = (callback) => {
            requested += 1;
            return real.call(window, callback);
          };
          await new Promise((done) => setTimeout(done, 600));
          window.requestAnimationFrame = real;
          return requested;
        });
        expect(frames).toBe(0);
      }
    });

    test('has no accessibility violation, and nothing is wider than the window', async ({
      page,
    }) => {
      await open(page, `#/s/minority-leader?t=2.92s${theme}`);
      await expectAccessible(page);
      const wide = await page.evaluate(
        () => document.documentElement.scrollWidth > window.innerWidth,
      );
      expect(wide).toBe(false);
    });

    test('plays to the end', async ({ page }) => {
      await open(page, `#/s/first-election?t=0.9s&rate=100&free=1${theme}`);
      await page.keyboard.press('Space');
      await expect
        .poll(async () => (await snapshot(page)).at, { timeout: 30_000 })
        .toBe((await snapshot(page)).end.at);
    });
  });
}

test('the home page and both themes are accessible', async ({ page }) => {
  await open(page, '#/');
  await expect(page.getByRole('heading', { name: 'Orrery' })).toBeVisible();
  await expectAccessible(page);
  await open(page, '#/s/minority-leader?t=2.92s&theme=dark&lang=ko');
  await expectAccessible(page);
});

test('the arrow keys step, Home and End seek', SMOKE, async ({ page }) => {
  await open(page, '#/s/minority-leader?free=1');
  const { step } = await snapshot(page);
  await page.keyboard.press('ArrowRight');
  await expect.poll(async () => (await snapshot(page)).step).toBeGreaterThan(step);
  await page.keyboard.press('ArrowLeft');
  await expect.poll(async () => (await snapshot(page)).step).toBeLessThanOrEqual(step);
  await page.keyboard.press('Home');
  await expect.poll(async () => (await snapshot(page)).at).toBe(0);
  await page.keyboard.press('End');
  await expect.poll(async () => (await snapshot(page)).at).toBe((await snapshot(page)).end.at);
});

test('dragging on the timeline scrubs', async ({ page }) => {
  await open(page, '#/s/minority-leader?t=2.92s');
  const box = await page.locator('.tl-scrubber').boundingBox();
  if (box === null) throw new Error('the timeline is not drawn');
  const before = (await snapshot(page)).at;
  await page.mouse.move(box.x + box.width * 0.2, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width * 0.3, box.y + box.height / 2, { steps: 5 });
  await page.mouse.up();
  await expect.poll(async () => (await snapshot(page)).at).toBeLessThan(before);
});

test('a link reproduces the same instant elsewhere', async ({ cold: page, context, baseURL }) => {
  await open(page, '#/s/minority-leader?seed=7&free=1');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await page.evaluate(() => window.orrery?.settled());
  await expect.poll(() => page.url()).toMatch(/[?&](k|t)=/);
  const before = await getFingerprint(page);
  // The URL may still describe the first step.
  await expect(page).toHaveURL(new RegExp(`[?&]h=${await getTraceFingerprint(page)}`));
  await page.reload();
  await waitUntilReady(page);
  expect(await getFingerprint(page)).toBe(before);
  const other = await context.newPage();
  await open(other, page.url().slice((baseURL ?? '').length + 1));
  expect(await getFingerprint(other)).toBe(before);
});

test('the keyboard alone reaches a member and its fields', async ({ page }) => {
  await open(page, '#/s/minority-leader?t=2.92s');
  const ring = page.locator('svg.raft-ring [data-entity][tabindex="0"]');
  await ring.focus();
  // A client's terminal is to the right of e1, and e2 is below that.
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowDown');
  const focused = await page.evaluate(() => document.activeElement?.getAttribute('data-entity'));
  expect(focused).toBe('etcd/e2');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('complementary').getByText('etcd/e2')).toBeVisible();
});

test('the table view shows the same as the drawing', async ({ page }) => {
  await open(page, '#/s/minority-leader?t=2.92s');
  await page.keyboard.press('t');
  const row = page.locator('.raft-table tr[data-entity="etcd/e1"]');
  await expect(row).toContainText('leader');
  await expect(row).toHaveAttribute('data-state', 'leader');
});

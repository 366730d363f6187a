import { nightlyUnless } from '../support/nightly';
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
import { chooseFromMenu, openTab } from './support/workspace';

/** Each link has a time, because a link without one may open a lesson. */
const LINKS = ['minority-leader?t=2.92s', 'first-election?t=0.912s'];

for (const size of SIZES) {
  test.describe(`at ${size.width}×${size.height}`, nightlyUnless(size.name === 'study'), () => {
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
      await expect.poll(async () => (await snapshot(page)).at).toBe((await snapshot(page)).end.at);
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
  // The scale is even until the milestones arrive, and a drag keeps the scale that it began with.
  await expect(page.locator('.tl-milestones li').first()).toBeAttached();
  const box = await page.locator('.tl-scrubber').boundingBox();
  if (box === null) throw new Error('the timeline is not drawn');
  const before = (await snapshot(page)).at;
  await page.mouse.move(box.x + box.width * 0.2, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width * 0.3, box.y + box.height / 2, { steps: 5 });
  await page.mouse.up();
  await expect.poll(async () => (await snapshot(page)).at).toBeLessThan(before);
});

test('a link reproduces the same instant elsewhere', async ({ reloading: page, page: other }) => {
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
  await open(other, new URL(page.url()).hash);
  expect(await getFingerprint(other)).toBe(before);
});

test('the keyboard alone reaches a member and its fields', async ({ page }) => {
  await open(page, '#/s/minority-leader?t=2.92s');
  const ring = page.locator('svg.raft-ring [data-entity][tabindex="0"]');
  await ring.focus();
  // Their link and a client's terminal lie between e1 and e2.
  for (let presses = 0; (await ring.getAttribute('data-entity')) !== 'etcd/e2'; presses += 1) {
    expect(presses).toBeLessThan(4);
    await page.keyboard.press('ArrowRight');
  }
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'etcd member e2' })).toBeVisible();
});

test('the table view shows the same as the drawing', async ({ page }) => {
  await open(page, '#/s/minority-leader?t=2.92s');
  await page.keyboard.press('Alt+t');
  await expect(page.getByRole('row', { name: /^etcd member e1/ })).toContainText(/leader/i);
  await chooseFromMenu(page, 'More', 'Logs');
  const row = page.locator('#stage tr[data-entity="etcd/e1"]');
  await expect(row).toContainText('leader');
  await expect(row).toHaveAttribute('data-state', 'leader');
});

test.describe('the frame', () => {
  test.use({ viewport: { width: 1366, height: 768 } });

  test('gives the picture 560 px beside the terminal, whatever is typed or opened', async ({
    page,
  }) => {
    await open(page, '#/s/playground?lang=en');
    const picture = page.locator('[data-panel="cluster"]');
    const box = await picture.boundingBox();
    expect(box?.height).toBeGreaterThanOrEqual(560);
    await openTab(page, 'Activity');
    // Nearly every letter of this line is a shortcut with Alt.
    await page.keyboard.type('kubectl create deployment web --image=nginx\n');
    await expect(page.getByRole('log')).toContainText('deployment.apps/web created');
    await expect(page.locator('[data-undo]')).toBeEnabled();
    await expect(page.getByRole('dialog')).toHaveCount(0);
    expect(await picture.boundingBox()).toEqual(box);
    await picture.locator('[data-entity="kubelet/node-a"]').first().dispatchEvent('click');
    await expect(page.getByRole('tab', { selected: true })).toHaveText('Inspect');
    expect(await picture.boundingBox()).toEqual(box);
  });

  test('has a dock that can be dragged, maximized and hidden', async ({ page }) => {
    await open(page, '#/s/first-election?t=3s&lang=en');
    const dock = page.getByRole('region', { name: 'Dock' });
    const edge = page.getByRole('separator', { name: 'Width of the dock' });
    await expect(dock).toHaveCSS('width', '420px');
    await edge.hover();
    await page.mouse.down();
    await page.mouse.move(742, 400);
    await page.mouse.up();
    await edge.press('ArrowLeft');
    await expect(dock).toHaveCSS('width', '640px');
    for (const width of ['1366px', '640px']) {
      await page.getByRole('button', { name: 'Maximize the dock' }).click();
      await expect(dock).toHaveCSS('width', width);
    }
    await chooseFromMenu(page, 'More', 'Picture only');
    await expect(dock).toBeHidden();
    await page.getByRole('button', { name: 'Show the dock' }).click();
    await page.getByRole('tab', { selected: true }).press('Home');
    await expect(page.getByRole('tabpanel', { name: 'Statechart' })).toBeVisible();
    for (const _ of ['Terminal', 'Activity']) await page.keyboard.press('ArrowRight');
    await expect(page.getByRole('tabpanel', { name: 'Activity' })).toBeVisible();
  });

  test("passes a clicker's keys through the prompt", async ({ page }) => {
    await open(page, '#/s/first-election?t=3s&lang=en');
    await page.keyboard.type('etcd');
    await page.keyboard.press('PageUp');
    await expect.poll(async () => (await snapshot(page)).at).toBeLessThan(3_000_000);
    await expect(page.locator('[data-console] textarea')).toHaveValue('etcd');
  });

  test('reaches other panels and the seed through More', async ({ page }) => {
    await open(page, '#/s/first-election?t=3s&lang=en');
    await chooseFromMenu(page, 'More', 'Logs');
    await expect(page).toHaveURL(/p=logs/);
    await page.getByRole('button', { name: 'Raft', exact: true }).click();
    await expect(page.locator('[data-panel="raft"]')).toBeVisible();
    await chooseFromMenu(page, 'More');
    await expectAccessible(page);
    await page.getByRole('textbox', { name: 'Seed' }).fill('9');
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/seed=9/);
  });

  test("on a phone, has its menus under the bar's ⋯, and a sheet that is pulled up", async ({
    page,
  }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await open(page, '#/s/first-election?t=3s&lang=en');
    // The sheet is pulled first, because an action's story moves its handle.
    await page.getByRole('button', { name: 'Maximize the dock' }).hover();
    await page.mouse.down();
    await page.mouse.move(200, 200);
    await page.mouse.up();
    await expect(page.locator('#dock')).toHaveCSS('height', '796px');
    await page.keyboard.press('Enter');
    await chooseFromMenu(page, 'Break', 'Stop a component', 'etcd e1');
    await expect(page.locator('[data-undo]')).toHaveAccessibleName('Undo: stop e1');
  });
});

test('scripts can read which parts of the page are open', async ({ page }) => {
  await open(page, '#/s/first-election?t=3s&p=net&f=etcd/e1&lang=en');
  expect(await snapshot(page)).toMatchObject({
    view: { inspectorOpen: true, consoleOpen: false, networkOpen: true, branchesOpen: false },
  });
  await chooseFromMenu(page, 'More', 'Logs');
  await expect(page.locator('[data-foot="raft"]')).toBeVisible();
  await openTab(page, 'Terminal');
  expect(await snapshot(page)).toMatchObject({
    view: { inspectorOpen: false, consoleOpen: true, networkOpen: false },
  });
});

test('presenting at 1024×768 counts the steps, and keeps its exit in view', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await open(page, '#/s/playground?lang=en');
  await page.keyboard.press('Alt+p');
  await chooseFromMenu(page, 'Change', 'Deploy an app');
  await expect(page.locator('.stage-band').getByText(/Step \d of \d/)).toHaveCSS(
    'clip-path',
    'none',
  );
  await expect(page.locator('.header-more')).toHaveCSS('opacity', '0');
  const exit = page.getByRole('button', { name: 'Exit (Esc)' });
  await expect(exit).toHaveCSS('opacity', '1');
  await exit.click();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  await expect.poll(() => page.evaluate(() => document.fullscreenElement)).toBeNull();
});

test('a presentation that ends before full screen is granted leaves it again', async ({
  cold: page,
}) => {
  await open(page, '#/s/first-election');
  await page.evaluate(() => {
    const granted = new Promise((resolve) => addEventListener('grant', resolve));
    const { dataset } = document.body;
    document.documentElement.requestFullscreen = async () => {
      dataset.screen = 'requested';
      await granted;
      dataset.screen = 'full';
    };
    document.exitFullscreen = async () => {
      dataset.screen = 'window';
    };
  });
  await page.keyboard.press('p');
  await expect(page.locator('body')).toHaveAttribute('data-screen', 'requested');
  await page.keyboard.press('p');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  await page.evaluate(() => dispatchEvent(new Event('grant')));
  await expect(page.locator('body')).toHaveAttribute('data-screen', 'window');
});

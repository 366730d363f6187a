import { readdirSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { createOlderLessonLink } from './support/links';
import { ROTATING, plainTest as test } from './support/plainTest';
import { open, snapshot, waitUntilReady, test as warmTest } from './support/test';
import { chooseFromMenu } from './support/workspace';

/**
 * No failure takes down the whole page. Requests fail on purpose here and log console errors, so
 * the tests on a page of their own do not check the console.
 */
const failed = (page: Page) => page.locator('[data-part="failed"]');
const answered = (page: Page) => page.locator('.question:is(.answered, .pinned)');

// Playwright starts this file last, because its fixtures differ. All workers share it.
test.describe.configure({ mode: 'parallel' });

test('a lazy chunk that fails to load shows an error in place, and loads on "Try again"', async ({
  page,
}) => {
  await page.route('**/assets/ShareDialog-*.js', (route) => route.abort());
  await open(page, '#/s/minority-leader?free=1&t=4s');
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByRole('dialog')).toContainText('This part could not be fetched.');
  await expect(page.locator('[data-panel="raft"]').first()).toBeAttached();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.getByRole('button', { name: 'Share' }).click();
  // Reopening requests the chunk again, and that attempt must have failed too.
  await expect(failed(page)).toBeVisible();
  await page.unroute('**/assets/ShareDialog-*.js');
  await failed(page).getByRole('button', { name: 'Try again' }).click();
  await expect(page.getByRole('dialog', { name: 'Share' })).toBeVisible();
});

test('the map shows without the code that checks lines, and a line says that it is missing', async ({
  page,
}) => {
  await page.route('**/assets/lineActions-*.js', (route) => route.abort());
  await open(page, '#/s/playground?lang=en');
  await expect(page.locator('#stage [data-entity*="node-a"]').first()).toBeVisible();
  await page.locator('[data-console] textarea').fill('kubectl get nodes');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-console]')).toContainText('This part could not be fetched.');
  await expect(page.locator('[data-console]')).toContainText('kubectl get nodes');
});

test('styles that failed to load are fetched when the network returns', async ({ page }) => {
  await page.route('**/assets/Workspace-*.css', (route) => route.abort());
  await open(page, '#/s/first-election?free=1&t=0s');
  const hasStyles = () =>
    [...document.styleSheets].some((sheet) => {
      try {
        return /Workspace-/.test(sheet.href ?? '') && sheet.cssRules.length > 0;
      } catch {
        // The rules of a sheet that failed to load cannot be read.
        return false;
      }
    });
  expect(await page.evaluate(hasStyles)).toBe(false);
  await page.unroute('**/assets/Workspace-*.css');
  // A retry that was already under way may still fail after the first event.
  await expect(async () => {
    await page.evaluate(() => window.dispatchEvent(new Event('online')));
    expect(await page.evaluate(hasStyles)).toBe(true);
  }).toPass();
});

test('after a new deployment "Try again" returns to the same instant, branch and answers', async ({
  page,
}) => {
  await page.route('**/assets/ShareDialog-*.js', (route) => route.fulfill({ status: 404 }));
  await open(page, `${await createOlderLessonLink('split-vote')}?step=4`);
  await page.locator('.question .choices button').first().click();
  await expect.poll(async () => (await snapshot(page)).playback).toBe('paused');
  await page.evaluate(() => window.orrery?.settled());
  await expect(answered(page)).toHaveCount(1);
  const before = await snapshot(page);
  await page.evaluate(() => Object.assign(window, { old: true }));
  await page.getByRole('button', { name: 'Share' }).click();
  await failed(page).getByRole('button', { name: 'Try again' }).click();
  await page.waitForFunction(() => !('old' in window) && window.orrery !== undefined);
  await waitUntilReady(page);
  const after = await snapshot(page);
  expect([after.at, after.step]).toEqual([before.at, before.step]);
  await expect(answered(page)).toHaveCount(1);
});

test(
  'without a service worker, a presenter loads everything ahead and outlasts the network',
  ROTATING,
  async ({ page, context }) => {
    const missing = new Set(
      readdirSync('dist/assets').filter((name) => /\.(?:js|css)$/.test(name)),
    );
    // Earlier revisions are fetched only for a run that needs them.
    for (const name of missing) if (/\.revisions-/.test(name)) missing.delete(name);
    page.on('requestfinished', (request) => missing.delete(request.url().split('/').at(-1) ?? ''));
    await open(page, '#/s/minority-leader');
    await chooseFromMenu(page, 'More', 'Present');
    // The page prefetches every built file while idle, including those of its workers.
    await expect.poll(() => [...missing], { timeout: 90_000 }).toEqual([]);
    await context.setOffline(true);
    // A route turns the HTTP cache off, which could otherwise stand in for the network.
    await context.route('**/assets/*', (route) => route.abort());
    await page.keyboard.press('Escape');
    await page.keyboard.press('e');
    await expect(page.locator('.run-page')).toBeVisible();
    await chooseFromMenu(page, 'More', 'Network');
    await expect(page.locator('[data-panel="network"] svg').first()).toBeVisible();
    await page.keyboard.press('?');
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Alt+l');
    await expect(page.getByRole('dialog', { name: 'Share' })).toBeVisible();
    await page.keyboard.press('Escape');
    // Another scenario, with a consistency cluster that this page has not loaded before.
    await page.evaluate(() => {
      window.location.hash = '/s/ca-illusion?free=1';
    });
    await expect(page.locator('[data-panel="cap"]').first()).toBeVisible();
    await expect(failed(page)).toHaveCount(0);
    await expect(page.locator('.notice, .failure')).toHaveCount(0);
  },
);

test('a scenario that cannot be fetched leaves the current one open', async ({ page }) => {
  await page.route('**/assets/quorum-loss-*.js', (route) => route.abort());
  await open(page, '#/s/first-election?free=1');
  await page.evaluate(() => {
    window.location.hash = '/s/quorum-loss';
  });
  await expect(page.locator('[data-notice="unfetched"]')).toBeVisible();
  expect(await page.title()).toContain('Orrery');
  await expect(page.locator('[data-panel="raft"]').first()).toBeVisible();
  await page.unroute('**/assets/quorum-loss-*.js');
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(page.locator('[data-notice="unfetched"]')).toHaveCount(0);
  await expect(page.locator('html')).toHaveAttribute('data-busy', 'false');
});

test.describe('an Explore page whose code throws', () => {
  test.beforeEach(async ({ page }) => {
    await page.route('**/assets/RunPage-*.js', async (route) => {
      const body = await (await route.fetch()).text();
      const names = [...(/export\{([^}]*)\}/.exec(body)?.[1] ?? '').matchAll(/as (\w+)/g)];
      // The chunk has several exports, and any of them may be the page or a namespace that holds
      // it.
      const broken =
        'const broken=()=>{throw new Error("broken on purpose")};broken.default=broken;';
      const list = names.map(([, name]) => `broken as ${name}`).join();
      await route.fulfill({ body: `${broken}export{${list}}`, contentType: 'text/javascript' });
    });
    await page.goto('/#/s/minority-leader?t=4s');
    await expect(page.getByRole('alert')).toContainText('broken on purpose');
  });

  test('offers a way home', async ({ page }) => {
    await page.getByRole('button', { name: 'Home' }).click();
    await expect(page.locator('.home .home-hour')).toBeVisible();
  });

  test('can be restored', async ({ page }) => {
    const restore = page.getByRole('button', { name: /^Restore/ });
    await restore.click();
    await expect(restore).toBeEnabled();
    await page.unroute('**/assets/RunPage-*.js');
    await expect(async () => {
      // A reload that an earlier click began can remove the button between the check and the click.
      if (await restore.isVisible()) await restore.click({ timeout: 5_000 });
      await expect(page.locator('[data-panel="raft"]').first()).toBeVisible({ timeout: 5_000 });
    }).toPass();
    await expect.poll(async () => (await snapshot(page)).at).toBe(4_000_000);
  });
});

test('a run that an exception stops says so, and can be shared and rewound', async ({
  page,
  context,
}) => {
  test.slow();
  // The worker throws when the API server stores an object of this name.
  const fault = `JSON.stringify = new Proxy(JSON.stringify, { apply(target, self, args) {
    if (args[0]?.metadata?.name === 'poison' && args[0].metadata.uid) throw new TypeError('broken on purpose');
    return target(...args);
  } });`;
  await context.route('**/assets/worker-*.js', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: fault + (await response.text()) });
  });
  const type = async (line: string) => {
    await expect(page.locator('[data-console]')).toHaveAttribute('data-console', 'ready');
    await page.locator('[data-console] textarea').fill(line);
    await page.keyboard.press('Enter');
  };
  const output = page.locator('[data-output]').last();
  await open(page, '#/s/playground?e=13');
  await type('kubectl create configmap kept');
  await expect(output).toContainText('configmap/kept created');
  await type('kubectl create configmap poison');
  await expect(page.locator('.failure')).toContainText('broken on purpose');

  await page.getByRole('button', { name: 'Share' }).click();
  const link = page.getByRole('textbox', { name: 'Link' });
  await expect(link).toHaveValue(/&a=/);
  const url = await link.inputValue();
  await page.goto('about:blank');
  await open(page, new URL(url).hash);
  await expect(page.locator('.failure')).toContainText('broken on purpose');

  await page
    .locator('.failure')
    .getByRole('button', { name: /^Restore/ })
    .click();
  await expect(output).toContainText('configmap/kept created');
  await type('kubectl get configmap kept -o name');
  await expect(output).toHaveText('configmap/kept');
  await expect(page.locator('.failure')).toHaveCount(0);
});

test('links that lost their "#" still open', async ({ page }) => {
  for (const path of ['/s/minority-leader?t=2s', '/%23/s/minority-leader?t=2s']) {
    await page.goto(path);
    await page.waitForURL(/\/#\/s\/minority-leader/);
    await page.waitForFunction(() => window.orrery !== undefined);
    await waitUntilReady(page);
    expect((await snapshot(page)).at).toBe(2_000_000);
  }
  await page.goto('/%23/why-pending');
  await expect(page).toHaveTitle(/Pending/);
});

warmTest(
  'a dropped file with an error shows its position, a valid one opens, and Back returns',
  async ({ page }) => {
    await open(page, '#/s/first-election?free=1');
    const drop = (name: string, text: string) =>
      page.evaluate(
        ([file = '', content = '']) => {
          const dataTransfer = new DataTransfer();
          dataTransfer.items.add(new File([content], file));
          document.body.dispatchEvent(
            new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }),
          );
        },
        [name, text],
      );
    const head = 'apiVersion: orrery/v1\nkind: Scenario\nmetadata:\n  name: mine\n';
    await drop('mine.yaml', `${head}  title: Raft: the basics\n`);
    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText('mine.yaml cannot be opened yet');
    await expect(dialog).toContainText('Line 5, column 10');
    expect(page.url()).toContain('#/s/first-election');
    const lesson = 'lesson:\n  - { stop: 5s, say: One }\n  - { stop: 2s, say: Two }\n';
    await dialog.getByRole('textbox').fill(`${head}  title: "Raft: the basics"\n${lesson}`);
    await dialog.getByRole('button', { name: 'Open', exact: true }).click();
    await expect(page).toHaveTitle(/Raft: the basics/);
    await expect(page.locator('[data-notice="doubts"]')).toContainText('8:13 lesson[1].stop');
    await chooseFromMenu(page, 'More', 'Edit');
    await expect(page.locator('.bd-problems li')).toHaveText([/^Line 8step 2 stops no later/]);
    await page.goBack();
    await expect(page).toHaveTitle(/Raft: the basics/);
    await page.goBack();
    await expect(page).toHaveTitle(/Raft leader election/);
  },
);

warmTest('in a 700×400 frame a member is visible', async ({ page }) => {
  await page.setViewportSize({ width: 700, height: 400 });
  await open(page, `${await createOlderLessonLink('split-vote')}?step=4`);
  const member = page.locator('[data-figure="ring"] [data-entity="etcd/e1"]').first();
  const box = await member.boundingBox();
  expect(box).not.toBeNull();
  expect((box?.y ?? 0) + (box?.height ?? 0)).toBeLessThan(300);
});

test("a run's link shows the frame's shape until its page has loaded", async ({ page }) => {
  // The route stays in place, because removing it stops intercepting while requests are under way.
  let release: () => void;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/assets/RunPage-*.js', (route) => released.then(() => route.continue()));
  await page.goto('/#/s/first-election?t=1s', { waitUntil: 'commit' });
  await expect(page.locator('.skeleton')).toBeVisible();
  release();
  await expect(page.locator('.workspace')).toBeVisible();
  await expect(page.locator('.skeleton')).toHaveCount(0);
});

// Korean needs more font files than English.
test('an untouched home page makes at most 207 requests', async ({ browser }) => {
  const page = await browser.newPage({ locale: 'ko', serviceWorkers: 'block' });
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  // The last thing that a visit does by itself. Whatever it prefetched would follow at once.
  const registration = page.waitForEvent('console', (it) => /Service Worker/.test(it.text()));
  await open(page, '');
  await registration;
  await page.waitForTimeout(2_000);
  expect(requested.length, requested.join('\n')).toBeLessThanOrEqual(207);
  await page.close();
});

import type { Page } from '@playwright/test';
import { nightlyUnless } from '../support/nightly';
import { holdMotion } from './support/fastClock';
import {
  expect,
  expectAccessible,
  open,
  SAMPLED_EVENTS,
  SIZES,
  snapshot,
  test,
  waitUntilReady,
} from './support/test';
import { openFold } from './support/workspace';

const MEMBERS = ['etcd/e1', 'etcd/e2', 'etcd/e3', 'etcd/e4', 'etcd/e5'];
const CHART = '[data-figure="statechart"]';

/** Creates a seeded random number generator, so that the test is repeatable. */
function createRandom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return state / 2 ** 32;
  };
}

async function openChart(page: Page, hash: string): Promise<void> {
  await open(page, hash);
  await openFold(page, 'Full statechart');
  await openFold(page, 'What comes next');
  await page.locator('#stage').focus();
}

function seek(page: Page, step: number): Promise<void> {
  return page.evaluate((to) => window.orrery?.seek({ step: to }), step);
}

function selectEntity(page: Page, entity: string): Promise<void> {
  // A message in flight may cover the entity's center, so the click is dispatched directly.
  return page.locator(`svg.raft-ring [data-entity="${entity}"]`).first().dispatchEvent('click');
}

function getMachineState(page: Page, entity: string): Promise<string> {
  return page.evaluate(async (id) => String((await window.orrery?.machine(id))?.value), entity);
}

function getBranches(page: Page): Promise<{ branch: string; branches: string[] }> {
  return page.evaluate(() => {
    const state = window.orrery?.snapshot() as
      | { branch: string; branches: { name: string }[] }
      | undefined;
    return { branch: state?.branch ?? '', branches: state?.branches.map(({ name }) => name) ?? [] };
  });
}

const activeStates = (page: Page) =>
  page
    .locator(`${CHART} [data-active="true"]`)
    .evaluateAll((states) => states.map((state) => state.getAttribute('data-state-path')));

test(`at ${SAMPLED_EVENTS} events the chart shows the state of the running machine`, async ({
  page,
}) => {
  test.slow();
  await openChart(page, '#/s/minority-leader?t=2.92s&f=etcd/e1');
  const { end } = await snapshot(page);
  const next = createRandom(42);
  for (let i = 0; i < SAMPLED_EVENTS; i += 1) {
    const step = 1 + Math.floor(next() * (end.step - 1));
    const entity = MEMBERS[i % MEMBERS.length] ?? 'etcd/e1';
    await seek(page, step);
    await selectEntity(page, entity);
    await expect(page.locator('[data-panel="inspector"] article')).toHaveAttribute(
      'data-entity',
      entity,
    );
    const state = await getMachineState(page, entity);
    await expect.poll(() => activeStates(page), `${entity} at event ${step}`).toEqual([state]);
  }
});

test('firing a timer forks and changes the role that the chart shows', async ({ page }) => {
  await holdMotion(page);
  await openChart(page, '#/s/minority-leader?t=0.9s&f=etcd/e2');
  await expect.poll(() => activeStates(page)).toEqual(['follower']);
  const before = await snapshot(page);
  const next = page.locator('[data-possible="TIMER_FIRED"]');
  await next.getByRole('button').click();
  // Pause where the action left the cursor. Its steps would otherwise play on to the election.
  await waitUntilReady(page);
  const { at, step } = await snapshot(page);
  await page.evaluate((to) => window.orrery?.seek(to), { at, step });
  await expect.poll(() => activeStates(page)).toEqual(['precandidate']);
  expect(await getBranches(page)).toMatchObject({ branch: 'B', branches: ['A', 'B'] });
  expect(await getMachineState(page, 'etcd/e2')).toBe('precandidate');
  expect((await snapshot(page)).at - before.at).toBeLessThanOrEqual(1);
  await expect(page.locator(`${CHART} .transition.last`)).toContainText('set off by hand');
  // The original run still exists.
  await page.keyboard.press('Control+z');
  await expect.poll(async () => (await getBranches(page)).branch).toBe('A');
  await expect.poll(() => activeStates(page)).toEqual(['follower']);
});

test('the keyboard alone chooses a transition in the chart and fires it', async ({ page }) => {
  await openChart(page, '#/s/minority-leader?t=0.9s&f=etcd/e2');
  const stops = page.locator(`${CHART} svg [tabindex="0"]`);
  await expect(stops).toHaveCount(1);
  await stops.focus();
  const focused = () =>
    page.evaluate(() => document.activeElement?.getAttribute('data-transition') ?? '');
  for (const key of ['ArrowDown', 'ArrowUp', 'ArrowLeft'])
    if (!(await focused()).startsWith('follower:')) await page.keyboard.press(key);
  expect(await focused()).toMatch(/^follower:/);
  const { step } = await snapshot(page);
  await page.keyboard.press('Enter');
  await expect(page.locator(`${CHART} [aria-pressed="true"].transition`)).toHaveCount(1);
  // The chart handles the arrow keys while it has the focus.
  expect((await snapshot(page)).step).toBe(step);
  for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']) {
    if (await page.locator(`${CHART} .transition.selected.enabled`).count()) break;
    await page.keyboard.press(key);
    await page.keyboard.press('Enter');
  }
  await page.keyboard.press('Shift+Enter');
  await expect.poll(async () => (await getBranches(page)).branch).toBe('B');
});

test('a chart that cannot be drawn says so, and is drawn on retry', async ({ cold: page }) => {
  await page.route('**/elk-worker*', (route) => route.abort());
  await openChart(page, '#/s/minority-leader?t=0.9s&f=etcd/e2');
  const chart = page.locator(CHART);
  const again = chart.getByRole('button', { name: 'Try again' });
  await expect(again).toBeVisible();
  await expect(chart.locator('svg')).toHaveCount(0);
  // The caption does not depend on the drawing.
  await expect(chart.locator('figcaption')).toContainText('follower');
  await page.unroute('**/elk-worker*');
  await again.click();
  await expect.poll(() => activeStates(page)).toEqual(['follower']);
  await expect(again).toHaveCount(0);
});

test('an event shows its causes, its effects and its body', async ({ page }) => {
  await openChart(page, '#/s/minority-leader?t=2.92s&f=etcd/e1');
  const inspector = page.locator('[data-panel="inspector"]');
  await openFold(page, 'Recent events');
  await inspector.locator('button[data-event]').first().click();
  const causes = inspector.locator('[data-causes] button[data-event]');
  await expect(causes.first()).toBeVisible();
  await inspector.getByRole('button', { name: 'Why?' }).click();
  await expect(page.locator('.why-tab [data-why]')).toBeVisible();
  await page.keyboard.press('Escape');
  const cause = await causes.first().getAttribute('data-event');
  await causes.first().click();
  await expect(inspector.locator('article')).toHaveAttribute('data-event', cause ?? '');
  await expect(inspector.locator('[data-effects]')).toBeVisible();
  await openFold(page, 'Raw event');
  await expect(inspector.locator('pre').last()).toContainText('"type"');
});

test('while the run plays the chart is not queried on every frame', async ({ cold: page }) => {
  await page.addInitScript(() => {
    const real = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (this: Worker, ...args: [message: unknown]) {
      const { dataset } = document.documentElement;
      if (JSON.stringify(args[0]).includes('"chart"'))
        dataset.asked = String(Number(dataset.asked ?? 0) + 1);
      real.apply(this, args);
    };
  });
  const countChartQueries = () =>
    page.evaluate(() => Number(document.documentElement.dataset.asked ?? 0));
  await openChart(page, '#/s/minority-leader?t=0.9s&rate=0.5&free=1&f=etcd/e2');
  await expect(page.locator(`${CHART} [data-active="true"]`)).toHaveCount(1);
  const queriesWhilePaused = await countChartQueries();
  expect(queriesWhilePaused).toBeGreaterThan(0);
  await page.keyboard.press('Space');
  await expect.poll(async () => (await snapshot(page)).playback).toContain('playing');
  // Half a simulated second takes many frames at this rate, however busy the machine is.
  await expect.poll(async () => (await snapshot(page)).at).toBeGreaterThan(1_400_000);
  // One query when playback starts, and one for each role change.
  expect((await countChartQueries()) - queriesWhilePaused).toBeLessThanOrEqual(4);
  await expect(page.locator(`${CHART} [data-active="true"]`)).toHaveCount(1);
  await expect(page.locator('[data-possible]')).toHaveCount(0);
  await page.keyboard.press('Space');
  await expect(page.locator('[data-possible="TIMER_FIRED"]')).toHaveCount(1);
});

for (const size of SIZES) {
  test(
    `at ${size.width}×${size.height} nothing of the chart overlaps or is cut off`,
    nightlyUnless(size.name === 'study'),
    async ({ page }) => {
      await page.setViewportSize({ width: size.width, height: size.height });
      const theme = size.name === 'projector' ? '&theme=projector' : '';
      await openChart(page, `#/s/minority-leader?t=2.92s&f=etcd/e3${theme}`);
      await expect(page.locator(`${CHART} svg`)).toBeVisible();
      const found = await page.locator(CHART).evaluate((figure) => {
        const outer = figure.closest('[data-panel="inspector"]')?.getBoundingClientRect();
        const boxes = [
          ...figure.querySelectorAll(
            '.state:not(.frame) .body, .transition .is-event, .transition .is-guard',
          ),
        ]
          .map((mark) => ({
            text: mark.parentElement?.textContent,
            box: mark.getBoundingClientRect(),
          }))
          .filter(({ box }) => box.width > 0);
        const svg = figure.querySelector('svg')?.getBoundingClientRect();
        return {
          cut: boxes.filter(
            ({ box }) => box.left < (outer?.left ?? 0) || box.right > (outer?.right ?? 0),
          ),
          overlaps: boxes.flatMap((a, i) =>
            boxes
              .slice(i + 1)
              .filter(
                ({ box }) =>
                  a.box.left < box.right - 1 &&
                  box.left < a.box.right - 1 &&
                  a.box.top < box.bottom - 4 &&
                  box.top < a.box.bottom - 4,
              )
              .map((b) => `${a.text} / ${b.text}`),
          ),
          height: (svg?.height ?? 0) / Number.parseFloat(getComputedStyle(figure).fontSize),
        };
      });
      expect(found.overlaps).toEqual([]);
      expect(found.cut).toEqual([]);
      expect(found.height).toBeLessThanOrEqual(240 / 12);
      if (size.name !== 'phone') await expectAccessible(page);
    },
  );
}

test("the scheduler's card marks an error in an expression, and restarts it with a valid one", async ({
  page,
}) => {
  await open(page, '#/s/replicas-heal?lang=en&t=3s&f=scheduler/scheduler');
  await page.getByText('How default-scheduler scores').click();
  const restart = page.getByRole('button', { name: 'Restart with these' });
  await page.getByLabel('Your own score').fill('size(node.lables)');
  await expect(page.locator('.scoring-form mark')).toContainText('lables');
  await expect(restart).toBeDisabled();
  await page.getByLabel('Examples').selectOption('fewest pods');
  await restart.click();
  await expect(page).toHaveURL(/&a=/);
  // The scheduler's config file already has this value, so there is nothing to apply.
  await expect(restart).toBeDisabled();
  await expect(page.getByLabel('Your own score')).toHaveValue(/size\(node\.pods\)/);
});

/** Compare: two runs in the stage's picture. */

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { CORE_CHAPTERS, listCoreLessons } from '../../src/features/session/catalog/lessonPath';
import { formatLink, type Link, parseLink } from '../../src/protocols/link/link';
import { COMPONENT_PICTURES } from '../../src/store/panelSelectors';
import { nightlyUnless } from '../support/nightly';
import { linkToCurrentStep } from './support/editions';
import { waitForExperiment } from './support/experiment';
import { speedUpMotion } from './support/fastClock';
import { findPageProblems } from './support/pageShapes';
import {
  expect,
  expectAccessible,
  loadNodeModel,
  open,
  reduceMotion,
  snapshot,
  test,
} from './support/test';

const getSentence = (page: Page) => page.locator('[data-difference]');
const getRing = (page: Page, side: string) => page.locator(`[data-compared="${side}"] [data-ring]`);
const crash = (target: string) => ({ do: 'crash', target, signal: 'KILL' }) as const;

const readSource = (id: string) => readFileSync(`public/scenarios/${id}.yaml`, 'utf8');

async function readScenario(id: string) {
  const parsed = (await loadNodeModel()).parseScenario(readSource(id));
  if (!('scenario' in parsed)) throw new Error(`${id} is valid`);
  return parsed.scenario;
}

const linkToStep = (id: string, stepId: string) =>
  formatLink({ route: { kind: 'scenario', id }, view: { stepId, lang: 'en' } });

test('appears after an action, plays to the ringed consequence, and is kept by its link', async ({
  reloading: page,
}) => {
  await speedUpMotion(page);
  await open(page, '#/s/try-election?lang=en');
  const button = page.getByRole('button', { name: 'Compare' });
  await expect(button).toHaveCount(0);
  await page.getByRole('button', { name: 'Switch off e3' }).click();
  await button.click();
  await expect(getSentence(page)).toContainText(/another member leads.*Without it, e3 leads/);
  await expect(getRing(page, 'other')).toHaveAttribute('data-ring', 'etcd/e3');
  await expect(getRing(page, 'own')).not.toHaveAttribute('data-ring', 'etcd/e3');
  await expect(page).toHaveURL(/d=without/);
  await expect.poll(async () => (await snapshot(page)).playback).toBe('paused');
  await expectAccessible(page);
  const { at } = await snapshot(page);
  await expect(page).toHaveURL(new RegExp(`t=${at / 1e6}s`));
  await page.reload();
  await expect(getRing(page, 'other')).toBeVisible();
  expect(await snapshot(page)).toMatchObject({ at, besideAt: at, beside: 'without' });
  await page.keyboard.press('Alt+d');
  await expect(page.locator('.compare')).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Switch off e1' })).toBeVisible();
});

test('answers a what-if by keyboard and clicker, in turns on a narrow screen', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await reduceMotion(page);
  await open(page, '#/s/taints?n=2&ed=27554d88&lang=en');
  await page.keyboard.press('`');
  const line = page.getByRole('textbox').first();
  await line.fill('kubectl taint node node-3 gpu=true:NoSchedule');
  await line.press('Enter');
  await page.getByRole('button', { name: 'Compare' }).press('Enter');
  await expect(getSentence(page)).toContainText(/pod new\. Without it, new runs on node-3/);
  await expect(getRing(page, 'own')).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('PageDown');
  await expect(getRing(page, 'other')).toBeVisible();
  await expect(page.locator('[data-compared="own"]')).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.lesson-page')).toBeVisible();
  await expect(page).toHaveURL(/taints\?(.*&)?(step|n)=2/);
});

test('shows two tries of an experiment, and leads back to them', async ({ page }) => {
  await reduceMotion(page);
  const { id } = (await readScenario('taints')).lesson.find(({ experiment }) => experiment);
  await open(page, await linkToStep('taints', id));
  await waitForExperiment(page, 'set');
  for (const tries of [1, 2]) {
    await page.getByRole('button', { name: /^Show/ }).first().click();
    await expect(page.locator('[data-try]')).toHaveCount(tries);
  }
  await page.getByRole('button', { name: 'Compare with try 1' }).click();
  await expect(getSentence(page)).toContainText(/This try.*other try/);
  await expect(getSentence(page)).not.toHaveAttribute('data-difference', 'none');
  await expect(page).toHaveURL(/[?&]d=/);
  await page.getByRole('button', { name: /^Back to step/ }).click();
  await expect(page.locator('[data-try]')).toHaveCount(2);
});

test('a what-if counts no problems during its lesson’s pause of the scheduler', async ({
  page,
}) => {
  await reduceMotion(page);
  await open(page, await linkToStep('taints', 'reserve-gpu'));
  await waitForExperiment(page, 'set');
  await page.keyboard.press('`');
  await expect(page.getByRole('textbox').first()).toBeVisible();
  await page.evaluate(() => window.orrery?.settled());
  await expect(page.locator('.problem-count')).toHaveCount(0);
  await page.locator('.story-buttons .is-play').click();
  await expect(page.locator('.problem-count')).toHaveCount(1);
});

test('opens with a scenario that has a branch of its own, also in a frame', async ({
  page: shared,
  cold,
}) => {
  const document = {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'two-ways', title: 'Two ways' },
    until: '6s',
    poster: '4s',
    branches: [{ label: 'with a stop', actions: [{ do: 'crash', at: '3s', target: 'leader' }] }],
  };
  const link = await formatLink({ route: { kind: 'custom', document }, view: { lang: 'en' } });
  for (const [page, hash] of [
    [shared, link],
    [cold, `?mode=embed${link}`],
  ] as const) {
    await open(page, hash);
    await expect(page.locator('[data-compared="own"] h2')).toHaveText('Branch A The original run');
    await expect(page.locator('[data-compared="other"] h2')).toHaveText('Branch B with a stop');
    await expect(getSentence(page)).toContainText(/Branch A: .*Branch B: /);
  }
});

const HOME = 'try-cluster';
const SCREENS = [
  { name: 'a laptop', width: 1366, height: 640, theme: 'light', lang: 'en' },
  { name: 'a projector', width: 1024, height: 768, theme: 'projector', lang: 'en' },
  { name: 'a phone', width: 390, height: 664, theme: 'light', lang: 'ko' },
] as const;

/** Opens the map, a component, or a what-if at a lesson's last step. Returns that moment's link. */
async function openPicture(page: Page, id: string, panel?: string): Promise<Link> {
  const route = { kind: 'scenario', id } as const;
  if (id === HOME) return { route, view: { t: 25e6, ...(panel && { panels: [panel] }) } };
  const step = (await readScenario(id)).lesson.findLast(
    ({ experiment, ask }) => !experiment && !ask,
  );
  await open(page, `${linkToCurrentStep(id, step.id)}&lang=en`);
  await page.keyboard.press('`');
  await expect(page).toHaveURL(/whatif=/);
  return (await parseLink(new URL(page.url()).hash)).link;
}

/** Switches a node or a member off at the link's moment, and compares. */
async function linkToComparison({ route, view }: Link, settings: Link['view']) {
  const { cluster = null, until = Infinity } =
    route.id === HOME ? {} : await readScenario(route.id);
  const node = cluster === null ? 'node-a' : cluster.kube?.kubelets[0]?.name;
  const action = crash(cluster?.lab ? 'n1' : (node ?? 'leader'));
  const { k, fingerprint, checksums, ...kept } = view;
  const t = Math.min(view.t + 1, until);
  const { packActions } = await loadNodeModel();
  const actions = packActions([{ at: t, action, isTouch: true }]);
  return formatLink({ route, view: { ...kept, ...settings, t, actions, beside: 'without' } });
}

const FIGURES = new Map(
  CORE_CHAPTERS.flatMap(listCoreLessons).map((id) => [
    /^figure: (.+)/m.exec(readSource(id))?.[1],
    id,
  ]),
);
const PICTURES = [
  { name: 'the map', id: HOME },
  ...Object.entries(COMPONENT_PICTURES).map(([name, panels]) => ({ name, id: HOME, panels })),
  ...[...FIGURES].map(([figure, id]) => ({ name: `the figure ${figure}`, id })),
];

for (const { name, id, panels } of PICTURES)
  test(
    `${name} fits twice, or in turns, on every screen`,
    nightlyUnless(['the map', 'scheduler', 'the figure ring'].includes(name)),
    async ({ page }) => {
      await reduceMotion(page);
      await speedUpMotion(page);
      const link = await openPicture(page, id, panels);
      for (const { name: screen, theme, lang, ...size } of SCREENS) {
        await page.setViewportSize(size);
        await open(page, await linkToComparison(link, { theme, lang }));
        await expect(page.locator('.step-caption')).not.toContainText('…');
        await page.locator('.story-buttons .is-play').click();
        await expect(getSentence(page)).toBeVisible();
        await page.evaluate(() => window.orrery?.settled());
        await expect.poll(async () => (await snapshot(page)).playback).toBe('paused');
        const sides = page.locator('[data-compared]:has(svg text)');
        await expect(sides).toHaveCount(size.width > 800 ? 2 : 1);
        await expect(page.locator('.compare [data-busy]:empty')).toHaveCount(0);
        const texts = '.compare .panel-space:not(:has(.panel-space)) text, .compare h2 b';
        const problems = await findPageProblems(page, { frame: '.compare', texts }, 11);
        expect.soft(problems, screen).toEqual([]);
      }
    },
  );

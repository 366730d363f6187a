import { readFileSync } from 'node:fs';
import { encodePayload } from '../../src/protocols/link/payload';
import { holdMotion } from './support/fastClock';
import { expect, expectAccessible, open, SMOKE, test } from './support/test';
import { presentFirstPart, presentTalk } from './support/workspace';

test('the first hour begins with a slide, whose touch leads on', SMOKE, async ({ page }) => {
  await holdMotion(page);
  await open(page, '#/talk/first-hour?lang=en');
  await page.locator('[data-slide-id="shop"] [data-handle^="delete/"]').last().click();
  await page.getByRole('button', { name: /^Skip/ }).click();
  await expect(page.locator('[data-frame="sentence"] dfn').first()).toHaveText('pod');
  await page.getByRole('button', { name: /^Next/ }).click();
  await expect(page).toHaveURL(/slide\/shop\/grow\//);
  await expect(page.locator('.talk-menu summary')).toContainText('of 6');
});

test('a talk is built, printed, and played from its link with a clicker', async ({
  reloading: page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/talk?lang=en');
  await page.getByLabel('Title of the talk').fill('<b>Week 3</b>');
  await page.getByLabel('Link to a moment').fill('#/s/minority-leader?t=3s');
  await page.keyboard.press('Enter');
  const parts = page.locator('.talk-parts li');
  await expect(parts).toHaveCount(1);
  for (const id of ['replicas-heal', 'pending-pods']) {
    await page.getByRole('searchbox').fill(id);
    await page.locator('.talk-picker .talk-offers button').click();
  }
  await expect(parts).toHaveCount(3);
  await parts.nth(1).getByLabel('Move up').click();
  await page.getByLabel('Last step').selectOption({ index: 0 });
  await parts.first().getByLabel('Minutes').fill('12');
  await parts.last().getByLabel('Minutes').fill('30');
  await expect(page.locator('output')).toHaveText('45 min');
  await expectAccessible(page);

  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download handout' }).click();
  const handout = readFileSync(await (await download).path(), 'utf8');
  expect(handout).not.toContain('<b>Week 3');
  expect(handout.match(/<h1/g)).toHaveLength(4);
  expect(handout).toMatch(/<figcaption><b>1/);
  expect(handout).not.toMatch(/<figcaption><b>2/);

  const link = await page.getByLabel('Link to the talk').inputValue();
  await page.evaluate(() => localStorage.removeItem('orrery.talk'));
  await page.goto(link);
  await expect(page.getByRole('heading', { name: '<b>Week 3</b>' })).toBeVisible();
  await presentFirstPart(page);
  await expect(page.locator('[data-frame=forward].primary')).toHaveText('Next part');
  await expect(page.locator('.frame-footer .place')).toHaveText('1 of 1');
  await expect(page.locator('html')).toHaveAttribute('data-clicker');
  await page.keyboard.press('PageDown');
  await expect(page.locator('html')).toHaveAttribute('data-time', '3000000');
  await expect(page.locator('.header')).toContainText('Part 2 of 3');
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('data-time', '3000000');
  await expect(page.locator('.header')).toContainText('Part 2 of 3');
  // A press is ignored while the page loads.
  await expect(async () => {
    await page.keyboard.press('PageDown');
    expect(page.url()).toContain('#/lab/pending-pods');
  }).toPass();
  await expect(page.locator('.header')).toContainText('Part 3 of 3');
});

test('a presented talk has a title, a summary without homework, and an ending', async ({
  reloading: page,
}) => {
  const parts = [{ kind: 'lesson', target: 'taints', minutes: 1, from: 'summary' }];
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, `#/talk/${await encodePayload({ version: 1, title: 'Week 3', parts })}?lang=en`);
  await presentFirstPart(page);
  const summary = page.locator('.lesson-summary');
  await expect(summary).toContainText('A common misconception');
  await expect(summary.locator('a, button')).toHaveCount(0);
  await expect(summary.locator('section').last()).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.header')).toContainText('Part 1 of 1');

  await page.keyboard.press('PageUp');
  const title = page.locator('.title-slide section');
  await expect(title).toHaveText('Week 3Taints and tolerations');
  await page.reload();
  await expect(title).toBeVisible();
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Start' }).click();
  await expect(page.locator('[data-frame=forward]')).toHaveText('Next part');
  // A press before the step is shown never leaves a part, whose end the class has yet to see.
  await expect(summary).toContainText('A common misconception');
  await expect(page.locator('html')).toHaveAttribute('data-clicker');
  await page.keyboard.press('PageDown');
  await expect(page.locator('.ending')).toHaveText('What we coveredTaints and tolerations');
  await page.keyboard.press('q');
  await expect(page.getByRole('img', { name: /QR code.*#\/talk\/(?!slide)/ })).toBeVisible();
});

test('Share adds an experiment to the talk, and the picker tags its lesson', async ({ page }) => {
  await open(page, '#/s/taints?s=reserve-gpu&lang=en');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('button', { name: 'Add to talk' }).click();
  await page.getByRole('button', { name: 'Added. Open the talk' }).click();
  for (const end of ['First step', 'Last step'])
    await expect(page.getByLabel(end).locator('option:checked')).toContainText('Get train onto');
  await page.getByRole('searchbox').fill('experiment');
  const offers = page.locator('.talk-picker .talk-offers button');
  await expect(offers.filter({ hasText: 'Taints and tolerations' })).toContainText('Experiment');
  await expect(offers.filter({ hasNotText: 'Experiment' })).toHaveCount(0);
});

test('a what-if on a pod or a command is narrated, and the clicker returns', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/replicas-heal?s=summary&theme=projector&lang=en');
  const sentence = page.locator('.step-sentence');
  async function clickBack(): Promise<void> {
    await expect(page.locator('html')).toHaveAttribute('data-clicker');
    // Each press goes back one sentence, and the last returns to the lesson.
    for (let presses = 0; presses < 8 && (await sentence.count()) > 0; presses += 1) {
      await page.keyboard.press('PageUp');
      await page.evaluate(() => window.orrery.settled());
    }
    await expect(page.locator('.lesson-summary')).toBeVisible();
  }
  await page.locator('.picture [data-entity^="pod/"]').first().click();
  await page
    .locator('.thing-card fieldset')
    .getByRole('button', { name: /^Delete/ })
    .first()
    .click();
  await expect(sentence).toContainText('delete');
  await expect(page.locator('[data-figure="replicas"]')).toBeVisible();
  await clickBack();
  // The key is ignored until the step has its picture.
  await expect(async () => {
    await page.keyboard.press('`');
    await expect(page.locator('.what-if-page')).toBeVisible({ timeout: 2_000 });
  }).toPass();
  await expect(page.locator('[data-console] textarea')).toBeFocused();
  await page
    .locator('[data-console] textarea')
    .fill('kubectl create deployment more --image=nginx');
  await page.keyboard.press('Enter');
  await expect(sentence).toContainText('You ran kubectl create deployment more');
  await clickBack();
});

test('a moment that is added while its command runs opens at the first step', async ({ page }) => {
  const command = 'kubectl create deployment web --image=nginx';
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/playground?lang=en');
  await page.locator('[data-console] textarea').fill(command);
  await page.keyboard.press('Enter');
  await page.locator('.header-more summary').click();
  await page.getByRole('button', { name: 'Add to talk' }).click();
  await page.getByRole('button', { name: 'Added. Open the talk' }).click();
  await page.locator('.talk-part-title', { hasText: command }).click();
  await page.locator('.step-sentence', { hasText: 'Step 1 of' }).waitFor();
});

test('the clicker plays each command of a demonstration, which a small projector can read', async ({
  page,
}) => {
  const commands = ['kubectl create deployment web --image=nginx --replicas=9', 'kubectl get pods'];
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 1024, height: 768 });
  await open(page, '#/s/playground?lang=en');
  const [prompt, entries] = [page.locator('[data-console] textarea'), page.locator('.tty-entry')];
  for (const command of commands) {
    await prompt.fill(command);
    await page.keyboard.press('Enter');
  }
  await page.locator('.header-more summary').click();
  await page.getByRole('button', { name: 'Add to talk' }).click();
  await page.getByRole('button', { name: 'Added. Open the talk' }).click();
  await presentTalk(page);
  const sentence = page.locator('.step-sentence');
  await expect(entries).toHaveText([/deployment.apps\/web created/]);
  await expect(sentence).toContainText('Step 1 of');
  const count = Number(/of (\d+)/.exec((await sentence.textContent()) ?? '')?.[1]);

  // The clicker discards a command of the presenter's own, and returns to the step.
  await prompt.fill('kubectl get namespaces');
  await page.keyboard.press('Enter');
  await expect(entries.last()).toContainText('kube-system');
  await expect(page.locator('html')).toHaveAttribute('data-clicker');
  await page.keyboard.press('PageUp');
  await expect(entries).toHaveCount(1);
  await expect(sentence).toContainText('Step 1 of');

  for (let step = 1; step <= count; step += 1) await page.keyboard.press('PageDown');
  await expect(sentence).toContainText('9 pods are Ready');
  await page.keyboard.press('PageDown');
  await expect(entries.last()).toHaveAttribute('data-command', 'kubectl get pods');
  await expect(sentence).toContainText('Step 1 of 2');
  await expect(entries.last().locator('.tty-line')).toBeInViewport({ ratio: 1 });
  // The header is the first of the eight rows.
  const row = await entries.last().locator('[data-names^="pod/"]').nth(6).boundingBox();
  expect((row?.y ?? Infinity) + (row?.height ?? 0)).toBeLessThan(
    (await prompt.boundingBox())?.y ?? 0,
  );
});

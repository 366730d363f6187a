import { expect, expectAccessible, open, test } from './support/test';

test('on a projector two branches fit side by side, and the screen can be blacked out', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await open(page, '#/s/minority-leader?step=6&e=8&p=raft&theme=projector&lang=en');
  await page.locator('[data-panel="raft"] [data-entity="etcd/e4"] .body').click({ force: true });
  await page.locator('.inspector').getByRole('button', { name: /^Stop/ }).click();
  await expect(page.locator('#narration')).toContainText('You changed the run: stop e4.');
  await page.getByRole('button', { name: 'Share' }).click({ trial: true });
  await page.keyboard.press('Alt+d');
  for (const side of ['own', 'other'])
    await expect(page.locator(`[data-compared="${side}"] [data-panel="raft"]`)).toBeInViewport({
      ratio: 0.99,
    });
  await page.keyboard.press('.');
  await expect(page.locator('.blackout')).toBeVisible();
});

test.describe('on a phone held sideways', () => {
  test.use({ hasTouch: true });
  test('a lesson has its options in view, and one press too many can be undone', async ({
    page,
  }) => {
    await page.setViewportSize({ width: 700, height: 400 });
    await open(page, '#/s/minority-leader?step=3&e=8&lang=en');
    await expect(page.locator('[data-option]').last()).toBeInViewport({
      ratio: 0.99,
    });
    await page.locator('.story-marks button').last().dispatchEvent('click');
    const next = String(await page.locator('.next-lesson b').textContent());
    await page.keyboard.press('PageDown');
    await expect(page.locator('h1')).toContainText(next);
    await page.keyboard.press('PageUp');
    await expect(page.locator('.next-lesson b')).toHaveText(next);
  });
});

test('a touch plays on the stage in the lesson’s figure, has a link, and leads back to the step', async ({
  reloading: page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/minority-leader?n=4&theme=projector&lang=en');
  const e4 = page.locator('#stage [data-entity="etcd/e4"]');
  async function switchOff(): Promise<void> {
    await page.locator('[data-handle="power/e4"]').click();
    await expect(e4).toHaveAttribute('aria-label', /stopped/);
  }
  async function expectStep(): Promise<void> {
    await expect(page.locator('.step-text p')).toHaveAttribute('data-step', '5');
    await expect(e4).toHaveAttribute('aria-label', /leader/);
  }
  await expectStep();
  const inLesson = await page.locator('#stage').boundingBox();
  await switchOff();
  await expect(page.locator('h1')).toHaveText('Network partitions and split brain · What if?');
  const onStage = await page.locator('#stage').boundingBox();
  expect(onStage.height).toBeGreaterThanOrEqual(inLesson.height);
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Back to step 4' }).press('Enter');
  await expectStep();
  await expect(page.locator('#stage')).toBeFocused();
  await expect(page).not.toHaveURL(/&a=/);
  await switchOff();
  await expect(page).toHaveURL(/&a=/);
  await page.reload();
  await expect(e4).toHaveAttribute('aria-label', /stopped/);
  await expect(page.locator('.step-caption')).not.toBeEmpty();
  await page.keyboard.press('Escape');
  await expectStep();
});

test('a presenter’s touch needs no confirmation', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/minority-leader?lang=en');
  await expect(page.locator('[data-gesture]')).toHaveCount(2);
  await page.keyboard.press('p');
  await expect(page.locator('.header-exit')).toBeAttached();
  await page.locator('[data-handle="cut/e3"]').click();
  await expect(page.getByRole('button', { name: 'Back to step 1' })).toBeVisible();
});

test('a what-if in an experiment plays its setting’s run, and is no try', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/taints?s=reserve-gpu&lang=en');
  const experiment = page.locator('.activity-frame.experiment');
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(experiment).toHaveAttribute('data-status', 'judged');
  await page.getByRole('button', { name: 'Show me' }).click();
  await expect(experiment).toHaveAttribute('data-phase', 'show');
  await expect(experiment).toHaveAttribute('data-status', 'judged');
  const notebook = page.locator('.experiment-notebook');
  const before = await notebook.textContent();
  await page.locator('[data-handle="power/large-node"]').click();
  await expect(page.locator('.step-caption')).toContainText('large-node');
  await expect(page.locator('[data-figure] [data-entity="node/gpu-node"]').first()).toBeVisible();
  await page.getByRole('button', { name: 'Back to step 3' }).click();
  await expect(experiment).toHaveAttribute('data-status', 'judged');
  await expect(notebook).toHaveText(before);
});

test('the clicker leads from a what-if through its comparison and back', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 1024, height: 768 });
  await open(page, '#/s/minority-leader?lang=en');
  await expect(page.locator('[data-gesture]')).toHaveCount(2);
  await page.keyboard.press('p');
  await page.locator('[data-handle="power/e1"]').click();
  await expect(page.locator('[data-compare]')).toHaveText('Compare', { useInnerText: true });
  const pressUntil = (selector: string) =>
    expect(async () => {
      await page.keyboard.press('PageDown');
      await page.evaluate(() => window.orrery?.settled());
      await expect(page.locator(selector).first()).toBeVisible({ timeout: 500 });
    }).toPass();
  await pressUntil('[data-compared]');
  await expect(page.locator('[data-difference]')).toContainText('Without it');
  await pressUntil('[data-gesture]');
});

test('keys that are typed while the terminal opens reach its prompt', async ({ page }) => {
  await open(page, '#/s/rbac?lang=en');
  await expect(page.locator('.lesson-figure svg').first()).toBeVisible();
  await page.keyboard.type('`kubectl get pods');
  await expect(page.locator('.tty-prompt textarea')).toHaveValue('kubectl get pods');
});

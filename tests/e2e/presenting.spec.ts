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
    await expect(page.locator(`[data-panel="raft"][data-side="${side}"]`)).toBeInViewport({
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
    await page.locator('.track button').last().dispatchEvent('click');
    const next = String(await page.locator('.next-lesson b').textContent());
    await page.keyboard.press('PageDown');
    await expect(page.locator('h1')).toContainText(next);
    await page.keyboard.press('PageUp');
    await expect(page.locator('.next-lesson b')).toHaveText(next);
  });
});

test('a touch plays in a lesson’s figure, has a link, and leads back to the step or into Explore', async ({
  reloading: page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/minority-leader?n=4&theme=projector&lang=en');
  const e4 = page.locator('.picture [data-entity="etcd/e4"]');
  async function switchOff(): Promise<void> {
    await page.locator('[data-handle="power/e4"]').click();
    await expect(e4).toHaveAttribute('aria-label', /stopped/);
  }
  async function expectStep(): Promise<void> {
    await expect(page.locator('.step-text p')).toHaveAttribute('data-step', '5');
    await expect(e4).toHaveAttribute('aria-label', /leader/);
  }
  await expectStep();
  const stage = await page.locator('#stage').boundingBox();
  await switchOff();
  expect(await page.locator('#stage').boundingBox()).toEqual(stage);
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Back to step 4' }).press('Enter');
  await expectStep();
  await expect(page.locator('#stage')).toBeFocused();
  await expect(page).not.toHaveURL(/&a=/);
  await switchOff();
  await expect(page).toHaveURL(/&a=/);
  await page.reload();
  await expect(e4).toHaveAttribute('aria-label', /stopped/);
  await expect(page.locator('.step-text p')).not.toBeEmpty();
  await page.keyboard.press('PageDown');
  await expectStep();
  await switchOff();
  await page.keyboard.press('e');
  await expect(page.getByText('You changed the run: stop e4.')).toBeVisible();
  await page.keyboard.press('Alt+e');
  await expectStep();
});

test('the folded commands of a step do not cover its options', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/cap-databases?step=6&theme=projector&lang=en');
  const title = await page.locator('.real-cluster summary').boundingBox();
  const options = await page.locator('.options').boundingBox();
  expect(title?.y).toBeGreaterThanOrEqual(Number(options?.y) + Number(options?.height));
});

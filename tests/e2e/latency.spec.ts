import { expect, expectAccessible, open, test } from './support/test';
import { chooseFromMenu } from './support/workspace';

/** At 9 s a write has timed out and a read is still waiting. */
const AT = '#/s/quorum-loss?t=9s&free=1';
const PANEL = '[data-panel="latency"]';

test('the latency panel opens from the palette, and its marks select the responses', async ({
  page,
}) => {
  await open(page, `${AT}&lang=en`);
  await page.keyboard.press('/');
  await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
  await page.keyboard.type('latency over');
  await expect(page.locator('[cmdk-item][aria-selected="true"]')).toContainText('Open latency');
  await page.keyboard.press('Enter');
  const panel = page.locator(PANEL);
  const marks = panel.getByRole('group').getByRole('button');
  await expect(marks).toHaveCount(4);
  await panel
    .getByRole('button', { name: /^writer: put x=2 at e1, unknown after 7/ })
    .press('Enter');
  await expect(
    page.getByRole('heading', { name: /^put x=2: etcdserver: request timed out/ }),
  ).toBeVisible();
  await expect(
    panel.getByRole('button', { name: /^strict: get x at e1, waiting for 5/ }),
  ).toHaveCount(1);
  await expectAccessible(page);
  await chooseFromMenu(page, 'More', 'Show as table');
  await expect(panel.getByRole('row')).toHaveCount(5);
});

test('the latency marks have Korean labels', async ({ page }) => {
  await open(page, `${AT}&lang=ko&p=latency`);
  await expect(
    page.locator(PANEL).getByRole('button', { name: /^strict: e1에 get x, 5.*째 대기 중/ }),
  ).toHaveCount(1);
});

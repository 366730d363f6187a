import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { formatLink } from '../../src/protocols/link/link';
import { expect, expectAccessible, open, test } from './support/test';
import { chooseFromMenu, openTab } from './support/workspace';

test('"why 0/3" in the palette leads to the unbound claim and its instant', async ({ page }) => {
  const document = {
    ...parse(readFileSync('public/examples/workloads.yaml', 'utf8')),
    until: '8s',
    poster: '7s',
    timeline: [],
  };
  await open(
    page,
    await formatLink({ route: { kind: 'custom', document }, view: { t: 7e6, lang: 'en' } }),
  );
  await page.keyboard.press('/');
  await page.locator('dialog input').fill('why 0/3');
  await page.getByRole('option', { name: /StatefulSet db/ }).click();
  const claim = page.locator('[data-why=claimUnbound] li').last();
  await expect(claim).toContainText('no persistent volumes available');
  await expect(page.getByRole('button', { name: 'Add a volume' })).toBeEnabled();
  await expect(page.locator('.workload-history select')).toHaveValue('statefulset/default/db');
  await openTab(page, 'Inspect');
  await expect(page.getByTitle('kubectl scale statefulset/db --replicas=4')).toBeVisible();
  await page.getByRole('tab', { name: 'Why' }).click();
  await expect(claim).toBeVisible();
  await expectAccessible(page);
  await claim.getByRole('button', { name: /^Go to/ }).click();
  // The claim is older than the scheduler's refusal of its pod.
  await expect(page.locator('.workload-history header p')).not.toContainText('has no volume');
  await expect(page.locator('.workload-history select')).toHaveValue('statefulset/default/db');

  await test.step('both branches keep the selected workload after one of them deletes it', async () => {
    await chooseFromMenu(page, 'Change');
    await page.locator('[data-item=delete]').click();
    await page.locator('.cluster-menu').getByTitle('kubectl delete statefulset/db').click();
    await expect(page.locator('[data-command]').last()).toContainText('kubectl delete');
    await page.keyboard.press('End');
    await expect(page.locator('.workload-history')).toContainText('does not exist');
    await expect(page.locator('[data-action]')).toHaveCount(0);
    await page.keyboard.press('Alt+d');
    await expect(page.locator('.workload-history option:checked')).toHaveText([
      'statefulset/db',
      'statefulset/db',
    ]);
  });
});

test("Explore keeps the lesson's CronJob selected", async ({ page }) => {
  await open(page, '#/s/jobs?ed=27fd0b6b&s=cronjob&lang=en');
  await expect(page.locator('[data-entity="cronjob/default/tick"]')).toBeVisible();
  await page.keyboard.press('e');
  await expect(page.locator('[data-panel=jobs]')).toContainText('CronJob');
  await chooseFromMenu(page, 'Change');
  await page.locator('[data-item=delete]').click();
  await expect(page.getByTitle('kubectl delete cronjob/tick')).toBeVisible();
});

test('an image that is assumed to exist is listed as an assumption, not a warning', async ({
  page,
}) => {
  const spec = { containers: [{ name: 'a', image: 'pg:1' }] };
  const document = {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'mine', title: 'Mine' },
    until: '2s',
    cluster: { nodes: 1 },
    objects: [{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'db' }, spec }],
  };
  await open(page, await formatLink({ route: { kind: 'custom', document }, view: { lang: 'en' } }));
  await expect(page.locator('[data-notice=doubts]')).toHaveText(/^What this run assumes.*"pg:1"/);
});

test('the tab of stories leads to the example', async ({ page }) => {
  await open(page, '#/?lang=en');
  await page.getByRole('link', { name: 'Stories' }).click();
  const link = await page.getByRole('link', { name: 'Stuck workloads' }).getAttribute('href');
  await open(page, `${link}?t=4s&of=statefulset/default/db`);
  await expect(page.locator('.workload-history select')).toHaveValue('statefulset/default/db');
});

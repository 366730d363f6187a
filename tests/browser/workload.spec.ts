import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { formatLink } from '../../src/link/link';
import { expect, expectAccessible, open, test } from './support/test';

test('"why 0/3" leads from the palette to the claim that knows, and to its instant', async ({
  page,
}) => {
  const document = {
    ...parse(readFileSync('docs/workloads.yaml', 'utf8')),
    until: '8s',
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
  await expect(page.locator('.course select')).toHaveValue('statefulset/default/db');
  await expectAccessible(page);
  await claim.getByRole('button', { name: /^Go to/ }).click();
  // The claim is older than the scheduler's refusal of its pod.
  await expect(page.locator('.course header p')).not.toContainText('has no volume');
  await expect(page.locator('.course select')).toHaveValue('statefulset/default/db');
});

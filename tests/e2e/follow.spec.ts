import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { downloadFromShare } from './support/share';
import { expect, open, test } from './support/test';
import { showLastStep } from './support/workspace';

async function download(page: Page, format: string): Promise<string> {
  const file = await downloadFromShare(page, `Sequence diagram: deployment/web: ${format}`);
  return readFile(await file.path(), 'utf8');
}

test('the sequence diagram of a typed Deployment can be exported', async ({ page }) => {
  await open(page, '#/s/playground?lang=en');
  await page.locator('[data-console] textarea').fill('kubectl create deployment web --image=nginx');
  await page.locator('[data-console] textarea').press('Enter');
  await showLastStep(page);
  expect(await download(page, 'Mermaid')).toContain('scheduler->>apiserver: POST pods/binding');
  expect(await download(page, 'SVG')).toMatch(/^<svg .*scheduler.*POST pods\/binding/s);
});

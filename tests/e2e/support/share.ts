import type { Download, Page } from '@playwright/test';

/** Downloads a file from Share, by its button's name, and closes the dialog. */
export async function downloadFromShare(page: Page, name: string | RegExp): Promise<Download> {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Files' }).click();
  const saved = page.waitForEvent('download');
  await dialog.getByRole('button', { name }).click();
  const download = await saved;
  await dialog.getByRole('button', { name: 'Close' }).click();
  await dialog.waitFor({ state: 'detached' });
  return download;
}

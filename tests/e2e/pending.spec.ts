import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { toYamlLines } from '../../src/explain/pending/dumpText';
import { EXAMPLE_FAILED_MESSAGE } from '../../src/explain/pending/exampleDump';
import { createLargeDump } from '../../tools/bench/largeDump';
import { expect, expectAccessible, open, SMOKE, test } from './support/test';

const readPaste = (name: string) =>
  readFileSync(`tests/unit/explain/pending/pastes/${name}`, 'utf8');
const sentence = (page: Page) => page.locator('.wp .home-headline');
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

/**
 * Pastes or drops a text and records each progress value until a result is shown. With `cancels` it
 * cancels at the first value.
 */
async function submitDump(
  page: Page,
  how: 'paste' | 'drop',
  text: string,
  cancels = false,
): Promise<number[]> {
  await expect(page.locator('.wp textarea')).toBeFocused();
  return page.evaluate(
    (input) =>
      new Promise<number[]>((resolve) => {
        const seen = new Set<number>();
        const observer = new MutationObserver(() => {
          const bar = document.querySelector('progress');
          if (bar) seen.add(bar.value);
          if (input.cancels) document.querySelector<HTMLElement>('.wp-reading button')?.click();
          if (seen.size === 0 || !document.querySelector('[data-pod], .wp textarea')) return;
          observer.disconnect();
          resolve([...seen]);
        });
        observer.observe(document.body, { subtree: true, childList: true, attributes: true });
        const data = new DataTransfer();
        if (input.how === 'paste') data.setData('text/plain', input.text);
        else data.items.add(new File([input.text], 'cluster.json'));
        const init = { bubbles: true, cancelable: true, clipboardData: data, dataTransfer: data };
        document.activeElement?.dispatchEvent(
          input.how === 'paste' ? new ClipboardEvent('paste', init) : new DragEvent('drop', init),
        );
      }),
    { how, text, cancels },
  );
}

test(
  'from home to the example: each fragment names as many nodes as it counts',
  SMOKE,
  async ({ page }) => {
    await open(page, '#/');
    await page.getByRole('link', { name: 'Stories' }).click();
    await page.getByRole('link', { name: 'Why is my pod Pending?' }).click();
    await press(page, 'Open an example');
    await expect(sentence(page)).toContainText('On a-1 it lacks 300m CPU');
    const counts = await page
      .locator('.wp-fragment')
      .evaluateAll((all) =>
        all.map((item) => [
          Number.parseInt(item.textContent, 10),
          item.querySelectorAll('[data-node]').length,
        ]),
      );
    expect(counts).toEqual([1, 2, 2, 3, 4, 6, 8].map((count) => [count, count]));
    await page.locator('[data-node="a-2"]').first().press('Enter');
    await expect(page.locator('[data-node][aria-pressed="true"]')).toHaveText(['a-2', 'a-2']);
    await expect(page.locator('[data-remedy="a-2"] h3')).toHaveCount(2);
    await expectAccessible(page);
    expect(
      await page.evaluate(() => JSON.stringify([location.hash, localStorage, sessionStorage])),
    ).toMatch(/^\["#\/why-pending",(?!.*search-2)/);
  },
);

test('a scheduler message pasted into the search leads to its explanation', async ({ page }) => {
  await open(page, '#/?lang=ko&theme=dark');
  await page.locator('.header-search').click();
  await page.getByRole('dialog').getByRole('combobox').fill(EXAMPLE_FAILED_MESSAGE);
  await page.getByRole('option', { name: /Pending일까요/ }).click();
  await expect(page.locator('.wp-funnel b')).toHaveText(['25', '24', '17', '9', '2', '0']);
  await expectAccessible(page);
});

test('pasted events of two pods get one cause each', async ({ page }) => {
  await open(page, '#/why-pending');
  await page.locator('.wp textarea').fill(readPaste('two-pods.txt'));
  await press(page, 'Explain');
  await expect(sentence(page)).toContainText('2 pods are Pending. ledger: The claim ledger-data');
  await page.getByRole('button', { name: /^search/ }).click();
  await expect(page.locator('[data-reason="cpu"]')).toBeVisible();
  await expectAccessible(page);
});

test('a described node and a pod, pasted one after the other, are checked together', async ({
  page,
}) => {
  await open(page, '#/why-pending');
  await page.locator('.wp textarea').fill(readPaste('describe-node.txt'));
  await press(page, 'Explain');
  await expect(page.locator('.wp-events')).toContainText('cpu 1300m/3');
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    document.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }, readPaste('pod.yaml'));
  await expect(sentence(page)).toContainText('On worker-1 it lacks 700m CPU');
});

test('500 nodes and 5,000 pods load with progress, and are too many for a run', async ({
  page,
}) => {
  await open(page, '#/why-pending');
  const progress = await submitDump(page, 'drop', JSON.stringify(createLargeDump(500, true)));
  expect(progress.filter((value) => value > 0 && value < 1)).not.toEqual([]);
  await expect(page.locator('.wp-foot')).toContainText('cluster.json: 500 nodes, 5,000 pods');
  await press(page, 'Board');
  await expect(page.locator('.ng-row').first()).toBeVisible();
  await press(page, 'Try it in the workspace');
  await expect(page.getByRole('dialog')).toContainText('too large for a run: 500 nodes');
});

test('2 MB of YAML can be canceled while it is read, and each broken document has its line', async ({
  page,
}) => {
  const lines = createLargeDump(44).items.flatMap((item, i) => [
    '---',
    ...toYamlLines(item),
    ...(i % 40 === 20 ? ['broken: a: b'] : []),
  ]);
  const text = lines.join('\n');
  expect(text.length).toBeGreaterThan(2_000_000);
  await open(page, '#/why-pending');
  await submitDump(page, 'paste', text, true);
  // The page rendered while it was still reading.
  expect((await submitDump(page, 'paste', text)).length).toBeGreaterThan(1);
  await expect(page.locator('.wp-problems li b')).toHaveText(
    lines.flatMap((line, i) => (line.startsWith('broken') ? `line ${i + 1}` : [])),
  );
  await expect(sentence(page)).toContainText('none of 43 nodes');
});

test('a dump opened on the home page becomes a run after confirmation, and is still there afterwards', async ({
  page,
}) => {
  await open(page, '#/');
  await page.locator('.header summary').click();
  await press(page, 'Open a file…');
  const buffer = Buffer.from(JSON.stringify(createLargeDump(1, true)));
  await page
    .locator('input[type="file"]:not([webkitdirectory])')
    .setInputFiles({ name: 'small.json', mimeType: 'application/json', buffer });
  await press(page, 'Try it in the workspace');
  await press(page, 'Open the run');
  await expect(page).toHaveTitle(/A node for big-0/);
  await page.goBack();
  await expect(sentence(page)).toContainText('big-0 does not fit');
});

test('on a phone the Explain button does not cover the typed text', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '#/why-pending');
  const field = page.locator('#wp-text');
  await field.fill('long typed text '.repeat(60));
  const { y = 0, height = 0 } = (await field.boundingBox()) ?? {};
  expect((await page.locator('.wp-field .btn').boundingBox())?.y).toBeGreaterThan(y + height);
});

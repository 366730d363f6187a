/** The home page's pictures on a small projector. */

import { nightlyUnless } from '../support/nightly';
import { expect, open, test } from './support/test';

const MIN_FONT_PIXELS = 18;

const STORIES = [
  { picture: 'try-cluster', handles: ['power/node-b'], outcome: 'nodeLossRepaired' },
  { picture: 'try-election', handles: ['power/e3'], outcome: 'leaderReplaced' },
  { picture: 'try-partition', handles: ['cut/sites', 'write', 'read'], outcome: 'staleRead' },
  { picture: 'try-placement', handles: ['add-pod'], outcome: 'podPlaced' },
];

/** Runs in the page. A drawing's text counts at the size to which it is scaled. */
function listSmallTexts(minPixels: number): string[] {
  const found: string[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { parentElement: element, textContent } = walker.currentNode;
    if (!textContent?.trim() || !element?.checkVisibility({ visibilityProperty: true })) continue;
    if (element.closest('.sr-only') !== null) continue;
    const scale = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : 1;
    const pixels = (Number.parseFloat(getComputedStyle(element).fontSize) * scale).toFixed(1);
    if (Number(pixels) < minPixels) found.push(`${textContent}: ${pixels} px`);
  }
  return found;
}

test.use({ viewport: { width: 1024, height: 768 } });

for (const lang of ['en', 'ko'])
  test(
    `no text is under 18 px at any sentence of a story, in ${lang}`,
    nightlyUnless(lang === 'en'),
    async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const smallTexts = new Set<string>();
      async function measure(): Promise<void> {
        for (const text of await page.evaluate(listSmallTexts, MIN_FONT_PIXELS))
          smallTexts.add(text);
      }
      async function step(outcome: string): Promise<string | null> {
        await page.locator('#stage').press('ArrowRight');
        const isDone = await page.locator(`[data-try="${outcome}"]`).getAttribute('data-done');
        await measure();
        return isDone;
      }
      for (const { picture, handles, outcome } of STORIES) {
        await open(page, `#/s/${picture}?theme=projector&lang=${lang}`);
        await measure();
        for (const key of handles) await page.locator(`[data-handle="${key}"]`).click();
        await expect.poll(() => step(outcome), { intervals: [50] }).toBe('true');
      }
      expect([...smallTexts]).toEqual([]);
    },
  );

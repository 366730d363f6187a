import { expect, type Page } from '@playwright/test';

/** Waits until an experiment has drawn its setting, which `window.orrery.settled` does not cover. */
export async function waitForExperiment(page: Page, status: 'set' | 'judged'): Promise<void> {
  const picture = `.experiment[data-status="${status}"] [aria-busy="false"] > .picture svg`;
  await page.locator(picture).first().waitFor();
}

/**
 * Takes a clicker to an experiment's rule, with motion reduced. `check` sees the setup, the tempting
 * choice, the right one and the rule.
 */
export async function clickToRule(
  page: Page,
  check: (screen: string) => Promise<unknown> = async () => {},
): Promise<void> {
  await waitForExperiment(page, 'set');
  await check('setup');
  for (const screen of ['tempting', 'right', 'rule']) {
    await page.keyboard.press('PageDown');
    if (screen === 'rule') await passNewCase(page);
    await waitForExperiment(page, 'judged');
    await check(screen);
  }
  await expect(page.locator('.experiment')).toHaveAttribute('data-phase', 'rule');
}

/** Takes a clicker through the new case, if the experiment has one. */
async function passNewCase(page: Page): Promise<void> {
  const experiment = page.locator('.experiment:is([data-phase="ask"], [data-phase="rule"])');
  if ((await experiment.getAttribute('data-phase')) === 'rule') return;
  for (const status of ['set', 'judged'] as const) {
    await waitForExperiment(page, status);
    expect((await measureExperiment(page)).faults).toEqual([]);
    await page.keyboard.press('PageDown');
  }
}

/** Lists the parts that are cut off or shortened, and returns the boxes that must never move. */
export function measureExperiment(page: Page): Promise<{ faults: string[]; boxes: string }> {
  return page.evaluate(() => {
    const all = (selectors: string) => [...document.querySelectorAll(selectors)];
    const footerTop = all('.frame-footer')[0].getBoundingClientRect().top;
    const parts = all('.experiment-goals li, .lesson-figure, [data-handle^="control/"] .body');
    const isOutside = ({ top, left, right, bottom }: DOMRect) =>
      top < 0 || left < 0 || right > innerWidth || bottom > footerTop + 1;
    const faults = [
      ...parts.filter((part) => isOutside(part.getBoundingClientRect())),
      ...all('.experiment, [data-frame="sentence"]').filter(
        (part) => part.scrollHeight > part.clientHeight + 1,
      ),
      ...all('.control-rows text').filter(({ textContent }) => textContent.includes('…')),
    ].map((part) => `${part.getAttribute('class')} "${part.textContent.slice(0, 40)}" is cut off`);
    const boxes = [
      ...parts,
      ...all('[data-frame=forward], .experiment-bench > .experiment-notebook'),
    ].map((part) => {
      const { x, y, height } = part.getBoundingClientRect();
      return [x, y, height].map(Math.round).join();
    });
    return { faults, boxes: boxes.join(' ') };
  });
}

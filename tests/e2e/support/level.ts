/** Plays a level on its drawing. */

import type { Locator, Page } from '@playwright/test';
import { expect } from './test';

export function getLevel(page: Page): Locator {
  return page.locator('.labs-workspace[data-busy="false"] .level');
}

/** Makes each move by `press`, and skips its film. It needs reduced motion, with which films wait. */
export async function playMoves(
  page: Page,
  moves: readonly string[],
  press: (target: Locator) => Promise<void> = (target) => target.click(),
): Promise<void> {
  const level = getLevel(page);
  for (const move of moves) {
    await expect(level).toHaveAttribute('data-phase', 'turn');
    const count = Number(await level.getAttribute('data-moves'));
    const handle = level.locator(`svg [data-move="${move}"]`).first();
    const pick = level.locator(`svg [data-pick="${move}"]`);
    await expect(handle.or(pick).first()).toBeInViewport({ ratio: 0.9 });
    if ((await handle.count()) === 0) await press(pick);
    await press(handle);
    await level.and(page.locator(`[data-moves="${count + 1}"][data-phase="film"]`)).waitFor();
    await page.keyboard.press('1');
  }
}

import { expect, type Locator } from '@playwright/test';

/** Drags a dial to the stop with this text, releases it, and waits until it has answered. */
export async function turnDial(slider: Locator, text: string): Promise<void> {
  const lastIndex = Number(await slider.getAttribute('max'));
  await slider.dispatchEvent('pointerdown');
  for (let index = 0; index <= lastIndex; index += 1) {
    await slider.fill(String(index));
    if ((await slider.getAttribute('aria-valuetext'))?.split(', ')[0]?.endsWith(text)) break;
  }
  await slider.dispatchEvent('pointerup');
  await expect(slider.locator('xpath=../..')).toHaveAttribute('data-pending', 'false');
  await expect(slider).toHaveAttribute('aria-valuetext', new RegExp(text));
}

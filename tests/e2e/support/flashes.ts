/** Measures flashing as WCAG 2.3.1 defines it, from screenshots. */

import type { Page } from '@playwright/test';

/** WCAG's ten degrees of the visual field, on its 1024×768 reference screen. */
const FIELD = { width: 341, height: 256 };
/** The area in pixels that may flash: a quarter of the field. */
export const FLASH_LIMIT = (FIELD.width * FIELD.height) / 4;
/** The number of frames that represent one second. */
export const FRAMES = 30;

/**
 * Returns the largest number of pixels within one field that flash more than three times a second
 * (WCAG 2.3.1). `show` puts each frame of that second on the screen. This is stricter than WCAG:
 * the pixels need not flash together.
 */
export async function measureFlashingArea(
  page: Page,
  show: (frame: number) => Promise<unknown>,
): Promise<number> {
  const session = await page.context().newCDPSession(page);
  const screenshots: string[] = [];
  for (let frame = 0; frame < FRAMES; frame += 1) {
    await show(frame);
    screenshots.push(
      (await session.send('Page.captureScreenshot', { optimizeForSpeed: true })).data,
    );
  }
  await session.detach();
  if (new Set(screenshots).size < 2) throw new Error('nothing has changed on the screen');
  return page.evaluate(measure, { shots: screenshots, field: FIELD });
}

async function measure({ shots: screenshots, field }: { shots: string[]; field: typeof FIELD }) {
  const [width, height] = [innerWidth, innerHeight];
  const canvasContext = new OffscreenCanvas(width, height).getContext('2d', {
    willReadFrequently: true,
  });
  if (canvasContext === null) throw new Error('no canvas');
  const linear = Float32Array.from({ length: 256 }, (_, value) =>
    value <= 10 ? value / 255 / 12.92 : ((value / 255 + 0.055) / 1.055) ** 2.4,
  );
  /**
   * Counts opposing changes of at least `minChange` from the last peak or valley, where the darker
   * end is under `below`.
   */
  function createChangeCounter(minChange: number, below: number) {
    const peaks = new Float32Array(width * height).fill(Number.NaN);
    const directions = new Int8Array(width * height);
    const turns = new Uint8Array(width * height);
    function see(i: number, value: number): void {
      const peak = peaks[i] ?? 0;
      const direction = Math.sign(value - peak);
      if (Number.isNaN(peak) || direction === directions[i]) peaks[i] = value;
      else if (Math.abs(value - peak) >= minChange && Math.min(value, peak) < below) {
        peaks[i] = value;
        directions[i] = direction;
        turns[i] = (turns[i] ?? 0) + 1;
      }
    }
    return { see, turns };
  }
  const light = createChangeCounter(0.1, 0.8);
  const red = createChangeCounter(20, Number.POSITIVE_INFINITY);
  for (const screenshot of screenshots) {
    const bytes = Uint8Array.from(atob(screenshot), (letter) => letter.charCodeAt(0));
    canvasContext.drawImage(await createImageBitmap(new Blob([bytes])), 0, 0);
    const { data } = canvasContext.getImageData(0, 0, width, height);
    const at = (i: number) => linear[data[i] ?? 0] ?? 0;
    for (let i = 0; i < width * height; i += 1) {
      const r = at(4 * i);
      const g = at(4 * i + 1);
      const b = at(4 * i + 2);
      light.see(i, 0.2126 * r + 0.7152 * g + 0.0722 * b);
      red.see(i, r >= 0.8 * (r + g + b) ? (r - g - b) * 320 : 0);
    }
  }
  // A summed-area table: each cell counts the flashing pixels above it and to its left.
  const sums = new Uint32Array((width + 1) * (height + 1));
  const sum = (x: number, y: number) => (x < 0 || y < 0 ? 0 : (sums[y * width + x] ?? 0));
  let maxArea = 0;
  for (let i = 0; i < width * height; i += 1) {
    const [x, y] = [i % width, Math.floor(i / width)];
    // Three flashes are six changes.
    const flashes = Math.max(light.turns[i] ?? 0, red.turns[i] ?? 0) > 6 ? 1 : 0;
    sums[i] = flashes + sum(x - 1, y) + sum(x, y - 1) - sum(x - 1, y - 1);
    const [left, top] = [x - field.width, y - field.height];
    maxArea = Math.max(maxArea, sum(x, y) - sum(left, y) - sum(x, top) + sum(left, top));
  }
  return maxArea;
}

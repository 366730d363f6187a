import type { Page } from '@playwright/test';

/** WCAG's ten degrees of the field of view, on its screen of 1024×768. */
const FIELD = { width: 341, height: 256 };
/** Pixels: a quarter of that may flash. */
export const FLASH_LIMIT = (FIELD.width * FIELD.height) / 4;
/** Frames that stand for one second. */
export const FRAMES = 30;

/**
 * The most pixels within one field that flash more than three times in a second (WCAG 2.3.1), read off screenshots.
 * `show` puts each of the second's frames on the screen. Stricter than WCAG: the pixels need not flash together.
 */
export async function flashingArea(
  page: Page,
  show: (frame: number) => Promise<unknown>,
): Promise<number> {
  const camera = await page.context().newCDPSession(page);
  const shots: string[] = [];
  for (let frame = 0; frame < FRAMES; frame += 1) {
    await show(frame);
    shots.push((await camera.send('Page.captureScreenshot', { optimizeForSpeed: true })).data);
  }
  await camera.detach();
  if (new Set(shots).size < 2) throw new Error('nothing has changed on the screen');
  return page.evaluate(measure, { shots, field: FIELD });
}

async function measure({ shots, field }: { shots: string[]; field: typeof FIELD }) {
  const [width, height] = [innerWidth, innerHeight];
  const paper = new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true });
  if (paper === null) throw new Error('no canvas');
  const linear = Float32Array.from({ length: 256 }, (_, value) =>
    value <= 10 ? value / 255 / 12.92 : ((value / 255 + 0.055) / 1.055) ** 2.4,
  );
  /** Counts opposing changes of at least `least`, from the last peak or valley; the darker end lies `below`. */
  function counter(least: number, below: number) {
    const peaks = new Float32Array(width * height).fill(Number.NaN);
    const ways = new Int8Array(width * height);
    const turns = new Uint8Array(width * height);
    function see(i: number, value: number): void {
      const peak = peaks[i] ?? 0;
      const way = Math.sign(value - peak);
      if (Number.isNaN(peak) || way === ways[i]) peaks[i] = value;
      else if (Math.abs(value - peak) >= least && Math.min(value, peak) < below) {
        peaks[i] = value;
        ways[i] = way;
        turns[i] = (turns[i] ?? 0) + 1;
      }
    }
    return { see, turns };
  }
  const light = counter(0.1, 0.8);
  const red = counter(20, Number.POSITIVE_INFINITY);
  for (const shot of shots) {
    const bytes = Uint8Array.from(atob(shot), (letter) => letter.charCodeAt(0));
    paper.drawImage(await createImageBitmap(new Blob([bytes])), 0, 0);
    const { data } = paper.getImageData(0, 0, width, height);
    const at = (i: number) => linear[data[i] ?? 0] ?? 0;
    for (let i = 0; i < width * height; i += 1) {
      const r = at(4 * i);
      const g = at(4 * i + 1);
      const b = at(4 * i + 2);
      light.see(i, 0.2126 * r + 0.7152 * g + 0.0722 * b);
      red.see(i, r >= 0.8 * (r + g + b) ? (r - g - b) * 320 : 0);
    }
  }
  // Each cell sums up what flashes above it and to its left.
  const sums = new Uint32Array((width + 1) * (height + 1));
  const sum = (x: number, y: number) => (x < 0 || y < 0 ? 0 : (sums[y * width + x] ?? 0));
  let most = 0;
  for (let i = 0; i < width * height; i += 1) {
    const [x, y] = [i % width, Math.floor(i / width)];
    // Three flashes are six changes.
    const flashes = Math.max(light.turns[i] ?? 0, red.turns[i] ?? 0) > 6 ? 1 : 0;
    sums[i] = flashes + sum(x - 1, y) + sum(x, y - 1) - sum(x - 1, y - 1);
    const [left, top] = [x - field.width, y - field.height];
    most = Math.max(most, sum(x, y) - sum(left, y) - sum(x, top) + sum(left, top));
  }
  return most;
}

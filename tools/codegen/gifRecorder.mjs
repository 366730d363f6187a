/** Records a part of a page as an animated GIF, for `pictures.mjs`. */

import { createRequire } from 'node:module';
import { Resvg } from '@resvg/resvg-js';

// In Node, gifenc's exports can be required but not imported by name.
const require = createRequire(import.meta.url);
const { GIFEncoder } = require('gifenc');
const { encodeFrameDelta } = require('../../src/features/export/gifFrame.ts');

const FRAME_MS = 80;
const MAX_FRAMES = 400;

/**
 * Stops the page's clock and advances it frame by frame, so that a slow computer drops no frames.
 * `page.clock.install()` must have been called before the page loaded. `clip` is the area to record.
 */
export async function startRecording(page, clip) {
  const { width, height } = clip;
  const gif = GIFEncoder();
  let previousPixels = new Uint32Array(width * height);
  let frameCount = 0;
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 2_000);

  async function recordFrame() {
    frameCount += 1;
    if (frameCount > MAX_FRAMES) throw new Error(`The recording exceeds ${MAX_FRAMES} frames.`);
    await page.clock.runFor(FRAME_MS);
    const pixels = decodePng(await page.screenshot({ clip }), clip);
    gif.writeFrame(...encodeFrameDelta(previousPixels, pixels, width, height, FRAME_MS));
    previousPixels = pixels;
  }

  return {
    async recordFor(durationMs) {
      for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += FRAME_MS) await recordFrame();
    },
    async recordUntilVisible(locator) {
      while (!(await locator.isVisible())) await recordFrame();
    },
    /** Returns the bytes of the GIF file. */
    finish() {
      gif.finish();
      return gif.bytes();
    },
  };
}

/** Returns one RGBA number for each pixel. resvg decodes a PNG that is wrapped in an SVG. */
function decodePng(png, { width, height }) {
  const size = `width="${width}" height="${height}"`;
  const source = `data:image/png;base64,${png.toString('base64')}`;
  const image = `<image ${size} image-rendering="optimizeSpeed" href="${source}"/>`;
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" ${size}>${image}</svg>`;
  const { pixels } = new Resvg(svg, { font: { loadSystemFonts: false } }).render();
  return new Uint32Array(new Uint8Array(pixels).buffer);
}

import { readFileSync } from 'node:fs';
import { chromium as browsers } from '@playwright/test';
import { findChromium } from '../test/chromium';

/**
 * Renders the installed app's icons from public/icon.svg. Run `npx tsx tools/codegen/icons.mjs`
 * after changing that file.
 */

/**
 * Name, size in pixels, and the fraction that the drawing fills. A mask may crop everything outside
 * a circle of 80%.
 */
const ICONS = [
  ['icon-192', 192, 0.84],
  ['icon-512', 512, 0.84],
  ['icon-maskable', 512, 0.66],
];
const { background_color: backgroundColor } = JSON.parse(
  readFileSync('public/manifest.webmanifest', 'utf8'),
);

const browser = await browsers.launch({ executablePath: findChromium() ?? undefined });
for (const [name, size, share] of ICONS) {
  const page = await browser.newPage({ viewport: { width: size, height: size } });
  await page.setContent(
    `<body style="margin:0;height:100vh;display:grid;place-items:center;background:${backgroundColor}">
    <style>svg{width:${share * 100}%}</style>${readFileSync('public/icon.svg', 'utf8')}`,
  );
  await page.screenshot({ path: `public/${name}.png` });
}
await browser.close();

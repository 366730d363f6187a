import { chromium as browsers } from '@playwright/test';
import { preview } from 'vite';
import { findChromium } from '../test/chromium';

/** Regenerates the README's picture from the build in `dist`. */

const FOLDER = 'docs/pictures';

const executablePath = findChromium();
if (executablePath === null)
  throw new Error('The pictures need Chromium or Chrome: install it or set CHROME_PATH.');
const server = await preview({ configFile: false, base: './', preview: { port: 0 } });
const browser = await browsers.launch({
  executablePath,
  args: ['--font-render-hinting=none', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])],
});

const COMMANDS = [
  'kubectl create deployment cache --image=redis --replicas=2',
  'kubectl create deployment web --image=nginx --replicas=3',
];

try {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en-US' });
  await page.goto(`${server.resolvedUrls.local[0]}#/s/playground`);
  const prompt = page.locator('[data-console] textarea');
  for (const command of COMMANDS) {
    await prompt.fill(command);
    await page.evaluate(() => window.orrery.settled());
    await prompt.press('Enter');
  }
  // The picture is taken when the scheduler has chosen a node for the first web pod.
  await page.locator('.map-drawing .kit-message', { hasText: 'Bind web' }).waitFor();
  await page
    .locator('.map-drawing [data-layer="nodes"][data-entity^="pod/default/web"]')
    .first()
    .waitFor();
  await page.keyboard.press('Alt+k');
  await page.evaluate(() => window.orrery.settled());
  await page.screenshot({ path: `${FOLDER}/map.png` });
} finally {
  await browser.close();
  await server.close();
}

/** The home page while only the users' dots move. */

import { expect, open, test } from './support/test';

/** Counts React's commits, and defines `readDots()`, which gives each request's place and size. */
const SCRIPT = `
  window.commits = 0;
  window.__REACT_DEVTOOLS_GLOBAL_HOOK__ = {
    supportsFiber: true,
    inject: () => 1,
    onCommitFiberRoot: () => { window.commits += 1; },
  };
  window.readDots = () => Object.fromEntries(
    [...document.querySelectorAll('.home-live .kit-request')].map((dot) => {
      const { x, y, width } = dot.getBoundingClientRect();
      return [dot.dataset.entity, [x, y, width]];
    }),
  );`;

/** Presses Pause at the very time of a frame that has sprites, and returns its dots. */
const PAUSE = `(async () => {
  do await new Promise(requestAnimationFrame);
  while (document.querySelector('.sprite') === null);
  const dots = readDots();
  performance.now = () => document.timeline.currentTime;
  document.querySelector('button[aria-label="Pause"]').click();
  delete performance.now;
  return dots;
})()`;

type Dots = Record<string, number[]>;

test('the dots move without a commit or a layout, and a pause leaves them in place', async ({
  cold: page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.addInitScript(SCRIPT);
  await open(page, '#/');
  const tab = await page.context().newCDPSession(page);
  await tab.send('Performance.enable');
  async function countWork() {
    const { metrics } = await tab.send('Performance.getMetrics');
    const layouts = metrics.find(({ name }) => name === 'LayoutCount')?.value ?? 0;
    return [layouts, await page.evaluate<number>('commits')];
  }
  const readNextFrame = () => page.evaluate('new Promise(requestAnimationFrame).then(readDots)');

  // A frame in which a request begins is not calm, so this looks for others.
  await expect(async () => {
    const before = await countWork();
    expect(before).not.toContain(0);
    expect(await readNextFrame()).not.toEqual(await readNextFrame());
    expect(await countWork()).toEqual(before);
  }).toPass({ intervals: [50] });

  const moving = await page.evaluate<Dots>(PAUSE);
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect(page.locator('.sprite')).toHaveCount(0);
  const paused = await page.evaluate<Dots>('readDots()');
  const requests = Object.keys(moving).filter((request) => request in paused);
  expect(requests.length).toBeGreaterThan(3);
  for (const request of requests)
    expect(paused[request]).toEqual(moving[request]?.map((value) => expect.closeTo(value, 0)));
});

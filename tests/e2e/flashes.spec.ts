/** Measures WCAG 2.3.1. */

import { nightlyUnless } from '../support/nightly';
import { FLASH_LIMIT, FRAMES, measureFlashingArea } from './support/flashes';
import { expect, open, pickLessonPerFigure, snapshot, test } from './support/test';

const HIGHEST_RATE = 100;

test.use({ viewport: { width: 1024, height: 768 } });

for (const [side, every, area] of [
  [150, 4, 150 * 150],
  [150, 5, 0],
] as const)
  test(
    `the flash meter finds ${area} px in a square that flips every ${every} frames`,
    nightlyUnless(area > 0),
    async ({ page }) => {
      await open(page, '#/s/first-election?t=0s&free=1');
      const square = await page.evaluateHandle((pixels) => {
        const element = document.body.appendChild(document.createElement('div'));
        element.style.cssText = `position: fixed; inset: 99px; z-index: 999; width: ${pixels}px; height: ${pixels}px`;
        return element;
      }, side);
      const found = await measureFlashingArea(page, (frame) =>
        square.evaluate(
          (element, color) => element.style.setProperty('background', color),
          Math.floor(frame / every) % 2 === 0 ? 'black' : 'white',
        ),
      );
      await square.evaluate((element) => element.remove());
      expect(found).toBe(area);
    },
  );

// The projector theme has the largest marks and the strongest contrast. The light theme shows more
// of the two busiest lessons.
for (const [theme, ids] of [
  ['projector', pickLessonPerFigure()],
  ['light', ['stale-read', 'sloppy-quorum']],
] as const)
  for (const id of ids)
    test(
      `2.3.1: ${id} (${theme}) flashes in less than WCAG's area at the highest rate`,
      nightlyUnless(theme === 'light' && id === 'stale-read'),
      async ({ page }) => {
        await open(page, `#/s/${id}?t=0s&free=1&theme=${theme}`);
        // A shorter run is spread over the whole second. The step is not a multiple of the heartbeat
        // interval, which would look static.
        const span = Math.min((await snapshot(page)).end.at, HIGHEST_RATE * 1e6) * 0.987;
        const area = await measureFlashingArea(page, (frame) =>
          page.evaluate(
            async (at) => {
              await window.orrery?.seek({ at });
              await window.orrery?.settled();
            },
            Math.floor((span * frame) / (FRAMES - 1)),
          ),
        );
        test.info().annotations.push({ type: 'flashing pixels', description: String(area) });
        expect(area).toBeLessThan(FLASH_LIMIT);
      },
    );

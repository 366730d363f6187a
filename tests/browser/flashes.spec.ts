import { FLASH_LIMIT, FRAMES, flashingArea } from './support/flashes';
import { expect, lessonsByFigure, open, snapshot, test } from './support/test';

/** WCAG 2.3.1, measured. Thirty screenshots take seconds, so all of this belongs to the full run. */

const isFull = process.env.ORRERY_FULL === '1';
const HIGHEST_RATE = 100;

test.use({ viewport: { width: 1024, height: 768 } });

for (const [side, every, area] of isFull
  ? ([
      [150, 4, 150 * 150],
      [150, 5, 0],
    ] as const)
  : [])
  test(`the meter finds ${area} px in a square that turns every ${every} frames`, async ({
    page,
  }) => {
    await open(page, '#/s/first-election?t=0s&free=1');
    const square = await page.evaluateHandle((pixels) => {
      const one = document.body.appendChild(document.createElement('div'));
      one.style.cssText = `position: fixed; inset: 99px; z-index: 999; width: ${pixels}px; height: ${pixels}px`;
      return one;
    }, side);
    const found = await flashingArea(page, (frame) =>
      square.evaluate(
        (one, colour) => one.style.setProperty('background', colour),
        Math.floor(frame / every) % 2 === 0 ? 'black' : 'white',
      ),
    );
    await square.evaluate((one) => one.remove());
    expect(found).toBe(area);
  });

// The wall has the largest marks and the strongest contrast; a desk shows more of the two busiest.
for (const [theme, ids] of [
  ['projector', lessonsByFigure()],
  ['light', ['stale-read', 'sloppy-quorum']],
] as const)
  for (const id of isFull ? ids : [])
    test(`2.3.1: ${id} (${theme}) flashes in less than WCAG's area at the highest rate`, async ({
      page,
    }) => {
      await open(page, `#/s/${id}?t=0s&free=1&theme=${theme}`);
      // A run that would be over sooner is spread over the second. No multiple of a heartbeat, which would stand still.
      const span = Math.min((await snapshot(page)).end.at, HIGHEST_RATE * 1e6) * 0.987;
      const area = await flashingArea(page, (frame) =>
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
    });

/** Changes the controls of an open experiment or dial, and times the answers. */

import type { Page } from '@playwright/test';

export interface TimedChoice {
  readonly millis: number;
  /** Whether the page had to wait for the setting's run. */
  readonly wasComputed: boolean;
}

/**
 * Gives each control each of its other values, so no setting comes twice. Run is pressed in the
 * frame after a change, and the time ends with the first frame that plays or shows the result.
 */
export function timeChoices(page: Page): Promise<TimedChoice[]> {
  return page.evaluate(async () => {
    const presses = [...document.querySelectorAll<SVGElement>('[data-handle^="control/"]')].flatMap(
      ({ dataset: { handle }, role, ariaPressed, ariaValueNow, ariaValueMax }) => {
        if (role !== 'slider') return ariaPressed === 'true' ? [] : [{ handle, key: 'Enter' }];
        // A slider comes from both ends, because a dial computes the nearest values ahead.
        const below = Number(ariaValueNow);
        const above = Number(ariaValueMax) - below;
        return [
          ...Array.from({ length: below }, (_, i) => (i === 0 ? 'Home' : 'ArrowRight')),
          ...Array.from({ length: above }, (_, i) => (i === 0 ? 'End' : 'ArrowLeft')),
        ].map((key) => ({ handle, key }));
      },
    );
    const choices: TimedChoice[] = [];
    for (const { handle, key } of presses) {
      const element = document.querySelector(`[data-handle="${handle}"]`);
      const valueBefore = element?.ariaValueNow;
      const before = performance.now();
      element?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
      let wasComputed = false;
      for (;;) {
        await new Promise(requestAnimationFrame);
        const status = document.querySelector<HTMLElement>('.experiment')?.dataset.status;
        if (status === 'playing' || status === 'judged') break;
        if (status === 'set') document.querySelector<HTMLElement>('[data-frame=forward]')?.click();
        else if (status === 'computing') wasComputed = true;
        else throw new Error(`after ${handle}, the experiment's status is ${status}`);
      }
      // Another control may keep this one from changing.
      if (element?.ariaPressed === 'true' || element?.ariaValueNow !== valueBefore)
        choices.push({ millis: performance.now() - before, wasComputed });
    }
    return choices;
  });
}

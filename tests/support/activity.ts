/** Operates the open activity as a clicker does. */

import { act } from 'react';
import { expect } from 'vitest';
import type { Direction } from '../../src/store/activity';
import type { Store } from '../../src/store/store';

/** Resolves to false if the activity has no step left in that direction. */
export function pressClicker(page: Store, direction: Direction): Promise<boolean> {
  const activity = page.getState().activity ?? expect.fail('no activity is open');
  return act(async () => (direction > 0 ? activity.next() : activity.back()));
}

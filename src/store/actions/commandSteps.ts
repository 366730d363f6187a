/** Store actions for showing a command's effects step by step, as each component reacts to it. */

import type { CommandPlayback } from '../commandSteps';
import type { Store } from '../store';

/** The playback has reached another command or step, or has learned more of them. */
export function showCommandProgress(store: Store, changes: Partial<CommandPlayback>): void {
  store.setState(({ steps }) => ({ steps: { ...steps, ...changes } }));
}

/** Moves the time at which the next action happens. The cursor catches up with it. */
export function movePresent(store: Store, present: number): void {
  store.setState(({ steps }) => ({ steps: { ...steps, present } }));
}

/** Closes the clicked step after a seek. With `keepsPresent`, the next action keeps its time. */
export function leaveCommandStep(store: Store, keepsPresent: boolean): void {
  store.setState(({ steps }) => ({
    steps: { ...steps, opened: null, present: keepsPresent ? steps.present : null },
  }));
}

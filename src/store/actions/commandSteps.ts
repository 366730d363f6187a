/** Store actions for showing a command's effects step by step, as each component reacts to it. */

import type { CommandPlayback } from '../commandSteps';
import type { Store } from '../store';

/** Updates the playback when it reaches another command or step, or more steps become known. */
export function showCommandProgress(store: Store, changes: Partial<CommandPlayback>): void {
  store.setState(({ steps }) => ({ steps: { ...steps, ...changes } }));
}

/**
 * Sets `present`, the simulated time at which the user's next action will happen. The timeline's
 * cursor may lag behind that time while the steps play.
 */
export function movePresent(store: Store, present: number): void {
  store.setState(({ steps }) => ({ steps: { ...steps, present } }));
}

/**
 * Closes the step that the user had opened, after a seek on the timeline. Also clears `present`, so
 * that the next action happens at the cursor, unless `keepsPresent` is set.
 */
export function leaveCommandStep(store: Store, keepsPresent: boolean): void {
  store.setState(({ steps }) => ({
    steps: { ...steps, opened: null, present: keepsPresent ? steps.present : null },
  }));
}

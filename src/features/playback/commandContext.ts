/** What a command works with while it has its turn. */

import type { CommandStepControls, Session } from '../../store/services/session';
import type { Store } from '../../store/store';
import type { CaptionPacer } from './captionPacer';
import type { CommandQueue } from './commandQueue';
import type { RunLoop } from './runLoop';

export interface CommandContext {
  readonly store: Store;
  readonly loop: RunLoop;
  readonly turn: CommandQueue;
  /** The session whose commands run in this turn. */
  readonly session: Session;
  /** Null if the page does not show the steps of commands. */
  readonly controls: CommandStepControls | null;
  readonly captions: CaptionPacer;
  /** Called when a lesson step has reached its stop. */
  readonly onLessonStop: () => void;
}

/** Runs `next` once the steps of the command at the cursor are known; synchronously if they are. */
export function afterStepsKnown<T>(
  { controls, turn }: CommandContext,
  next: () => T | Promise<T>,
): T | Promise<T> {
  const pending = controls?.pendingSteps;
  if (pending == null) return next();
  return pending.then(() => {
    turn.signal.throwIfAborted();
    return next();
  });
}

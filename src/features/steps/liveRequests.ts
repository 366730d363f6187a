/** Unfolds the requests that real clients send to `orrery serve`. */

import { ORIGINAL_BRANCH } from '../../store/branches';
import { isPlaying } from '../../store/playback';
import type { Session } from '../../store/services/session';
import { isStalled } from '../../store/steps';
import type { State, Store } from '../../store/store';
import type { StepPlayer } from './stepPlayer';

/** One command sends several requests. It counts as over after a pause of this length. */
const PAUSE_MICROS = 400_000;
const MAX_COMPARED_REQUESTS = 20;

/** Plays the request that does the most of each command. Returns a function that stops this. */
export function followLiveRequests(store: Store, session: Session, player: StepPlayer): () => void {
  let handledUntil: number | undefined;
  let isAsking = false;

  async function ask({ steps: { command }, playback }: State, now: number): Promise<void> {
    const from = handledUntil ?? now;
    handledUntil ??= now;
    const entries = await session.query('transcript', { at: now });
    const requests = entries.filter(({ since, isOwn }) => isOwn && since > from);
    if (now - (requests.at(-1)?.since ?? now) >= PAUSE_MICROS) {
      handledUntil = now;
      const writes = requests.filter(({ hasChanged }) => hasChanged);
      const commands = await Promise.all(
        (writes.length > 0 ? writes : requests)
          .slice(-MAX_COMPARED_REQUESTS)
          .map(({ event }) => session.query('steps', { event })),
      );
      const longest = commands
        .sort((a, b) => (a?.steps.length ?? 0) - (b?.steps.length ?? 0))
        .pop();
      if (longest && isPlaying(playback)) player.replay(longest);
    } else if (command !== null && (!command.isFinal || isStalled(command))) {
      const grown = await session.query('steps', { event: command.event });
      if (grown !== null && store.getState().steps.command === command) player.grow(grown);
    }
  }

  return store.subscribe((state, before) => {
    const { run, branches } = state;
    if (run?.input.now === undefined || branches.current !== ORIGINAL_BRANCH.name) return;
    if (isAsking || run.computedUntil === before.run?.computedUntil) return;
    isAsking = true;
    void ask(state, run.computedUntil)
      // A crashed run shows its own error.
      .catch(() => undefined)
      .finally(() => {
        isAsking = false;
      });
  });
}

/** The app without a browser, with a frame clock that the test turns. */

import type { LinkResolution } from '../../src/features/session/links/linkResolution';
import { resolveLink } from '../../src/features/session/links/resolveLink';
import { createSession } from '../../src/features/session/playback/session';
import { getCommandRunner } from '../../src/features/tools/command-steps/useCommandRunner';
import { nextTask } from '../../src/player/nextTask';
import type { RunLimits } from '../../src/player/runLimits';
import { parseLink } from '../../src/protocols/link/link';
import { getCaptionSentence } from '../../src/store/captions';
import { createOrreryStore, type State, type Store } from '../../src/store/store';
import { InProcessPlayer } from '../../src/worker/inProcessPlayer';
import { loadSharedStart } from './sharedStarts';
import { createTestLibrary } from './testApp';

const FRAME_MS = 100;
const MAX_FRAMES = 5_000;

/** `hash` is a link to a shipped scenario. */
export async function openPlayedApp(hash: string, limits?: RunLimits) {
  const library = createTestLibrary(/^#\/s\/([\w-]+)/.exec(hash)?.[1] ?? '');
  return openResolvedApp(await resolveLink(await parseLink(hash), hash, library), limits);
}

export async function openResolvedApp(
  { place, openOptions, view }: LinkResolution,
  limits?: RunLimits,
) {
  if (openOptions === null) throw new Error(`no run opens: ${JSON.stringify(place.notice)}`);
  const store = createOrreryStore(view);
  const app = createPlayedSession(store, limits);
  store.setState({ place });
  getCommandRunner(app).start();
  await app.session.open(openOptions);
  await app.settle();
  return app;
}

export function createPlayedSession(store: Store, limits?: RunLimits) {
  const player = new InProcessPlayer(limits, limits ? undefined : loadSharedStart);
  const queries: string[] = [];
  const pending = new Set<Promise<unknown>>();
  const query = player.query.bind(player);
  player.query = (name, request) => {
    const answer = query(name, request);
    queries.push(name);
    pending.add(answer);
    return answer.finally(() => pending.delete(answer));
  };
  let onFrame: ((millis: number) => void) | null = null;
  let millis = 0;
  let alarm: { at: number; callback: () => void } | null = null;
  const session = createSession({
    store,
    createPlayer: () => player,
    clock: {
      request(callback) {
        onFrame = callback;
        return 1;
      },
      cancel() {
        onFrame = null;
      },
      timer: {
        now: () => millis,
        wait(duration, callback) {
          alarm = { at: millis + duration, callback };
          return () => {
            alarm = null;
          };
        },
      },
    },
    onLessonStop: () => undefined,
  });

  /** No screen time passes while the player works, so the computer's speed changes nothing. */
  async function settle(): Promise<void> {
    do {
      await Promise.allSettled(pending);
      await session.waitUntilSettled();
      await nextTask();
    } while (pending.size > 0);
  }

  /** Plays until `isDone` or a pause. Returns the screen seconds, and the sentences that were shown. */
  async function playUntil(isDone: (state: State) => boolean = () => false) {
    const sentences: (string | undefined)[] = [];
    for (let frame = 0; frame < MAX_FRAMES; frame += 1) {
      await settle();
      const state = store.getState();
      const sentence = getCaptionSentence(state)?.en;
      if (sentence !== sentences.at(-1)) sentences.push(sentence);
      if (isDone(state) || state.request.playing === null)
        return { seconds: (frame * FRAME_MS) / 1_000, sentences };
      millis += FRAME_MS;
      if (alarm !== null && alarm.at <= millis) {
        alarm.callback();
        alarm = null;
      }
      onFrame?.(millis);
    }
    throw new Error('playback does not end');
  }

  return { store, session, queries, settle, playUntil };
}

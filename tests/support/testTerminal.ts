import { vi } from 'vitest';
import { resolveLink } from '../../src/features/session/links/resolveLink';
import { createSession } from '../../src/features/session/playback/session';
import { getCommandRunner } from '../../src/features/tools/command-steps/useCommandRunner';
import { splitCommands } from '../../src/features/tools/console/commandLines';
import { submitLines } from '../../src/features/tools/console/consoleController';
import { resetConsoleForRun } from '../../src/features/tools/console/consoleStore';
import type { Orrery } from '../../src/hooks/useOrrery';
import { nextTask } from '../../src/player/nextTask';
import { parseLink } from '../../src/protocols/link/link';
import { isPlaying } from '../../src/store/playback';
import { createOrreryStore } from '../../src/store/store';
import type { View } from '../../src/store/view';
import { InProcessPlayer } from '../../src/worker/inProcessPlayer';
import type { Player } from '../../src/worker/protocol/types';
import { loadSharedStart } from './sharedStarts';
import { createTestLibrary } from './testApp';

const FRAME_MS = 100;
let openCount = 0;

/** Opens a managed cluster's terminal without a browser, on a clock that the test advances. */
export async function openTerminal(
  view: Partial<View> = {},
  createPlayer = (): Player => new InProcessPlayer(undefined, loadSharedStart),
) {
  const hash = '#/s/playground?t=5s&e=13';
  const library = createTestLibrary('playground');
  const { place, openOptions } = await resolveLink(await parseLink(hash), hash, library);
  if (openOptions === null) throw new Error('the playground does not open');
  vi.stubGlobal('window', { location: { hash } });
  const store = createOrreryStore(view);
  let onFrame = (_millis: number) => {};
  let now = 0;
  const session = createSession({
    store,
    createPlayer,
    clock: {
      request(callback) {
        onFrame = callback;
        return 1;
      },
      cancel() {},
    },
    onLessonStop() {},
  });
  store.setState({ place });
  await session.open(openOptions);
  await session.waitUntilSettled();
  // The terminal uses nothing else of the page.
  const orrery = { store, session } as Orrery;
  const player = getCommandRunner(orrery);
  const stopSteps = player.start();
  openCount += 1;
  resetConsoleForRun(String(openCount));
  return {
    orrery,
    store,
    session,
    player,
    stopSteps,
    type: (text: string) => submitLines(orrery, splitCommands(text, 'kubectl') ?? []),
    /** Lets screen time pass, until playback pauses at the latest. */
    async watch(seconds: number) {
      await session.waitUntilSettled();
      await session.waitUntilComputed();
      const end = now + seconds * 1000;
      for (; now < end && isPlaying(store.getState().playback); now += FRAME_MS) {
        onFrame(now);
        await session.waitUntilSettled();
        await nextTask();
      }
    },
  };
}

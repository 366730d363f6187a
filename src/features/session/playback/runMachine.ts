/**
 * The XState machine of playback: it decides whether to open a run, compute, seek, play or pause.
 * Like a controller, it decides from the desired state (the store's `request`), so the timing of
 * changes does not matter. `runLoop.ts` implements the side effects.
 */

import { fromCallback, fromPromise, setup } from 'xstate';
import type { RunRequest } from '../../../store/request';

type RunEvent =
  /** Another run is requested, or none at all. Whatever the player is doing no longer matters. */
  | { readonly type: 'OPEN' | 'CLOSE' }
  | { readonly type: 'FAIL' }
  /** The rest of the request has changed, or more of the run has been computed. */
  | { readonly type: 'CHANGE' }
  /** The page wants to see how far a run has got on its way to the target. */
  | { readonly type: 'PREVIEW' };

/** Each asynchronous job shows its result in the store, unless its signal has aborted. */
export interface RunWork {
  getRequest(): RunRequest;
  isTargetComputed(): boolean;
  /** Records in the request how far the run must be computed, which makes the player do so. */
  requestComputing(): void;
  open(signal: AbortSignal): Promise<void>;
  seek(signal: AbortSignal): Promise<void>;
  preview(signal: AbortSignal): Promise<void>;
  /**
   * Returns a function that stops the clock. The clock fetches its frames itself, because a state
   * for each would slow playback.
   */
  startClock(): () => void;
  /** A seek or a pause is requested, and the clock waits for no frame. */
  shouldStopClock(): boolean;
  replacePlayer(): void;
  showFailure(error: unknown): void;
}

export function createRunMachine(work: RunWork) {
  /** A failure goes into the request, and comes back as FAIL. */
  const createJob = (run: (signal: AbortSignal) => Promise<void>) =>
    fromPromise(({ signal }) =>
      run(signal).catch((error: unknown) => {
        if (!signal.aborted) work.showFailure(error);
      }),
    );
  return setup({
    types: { events: {} as RunEvent, tags: '' as 'moving' },
    guards: {
      canSeek: () => work.getRequest().target !== null && work.isTargetComputed(),
      wantsSeek: () => work.getRequest().target !== null,
      wantsPlay: () => work.getRequest().playing !== null,
      shouldStopClock: () => work.shouldStopClock(),
    },
    actors: {
      open: createJob(work.open),
      seek: createJob(work.seek),
      preview: createJob(work.preview),
      clock: fromCallback(() => work.startClock()),
    },
    actions: {
      replacePlayer: () => work.replacePlayer(),
      requestComputing: () => work.requestComputing(),
    },
  }).createMachine({
    id: 'run',
    initial: 'closed',
    on: { OPEN: '.opening', CLOSE: '.closed', FAIL: '.broken' },
    states: {
      closed: {},
      opening: { tags: 'moving', invoke: { src: 'open', onDone: 'deciding' } },
      deciding: {
        always: [
          { guard: 'canSeek', target: 'seeking' },
          { guard: 'wantsSeek', target: 'computing' },
          { guard: 'wantsPlay', target: 'playing' },
          { target: 'paused' },
        ],
      },
      paused: { on: { CHANGE: 'deciding' } },
      computing: { entry: 'requestComputing', on: { CHANGE: 'deciding', PREVIEW: 'previewing' } },
      // A frame holds only the changes since the previous one, so none may be dropped: the states
      // that wait for a frame ignore CHANGE, and look at the request again afterward.
      previewing: { tags: 'moving', invoke: { src: 'preview', onDone: 'deciding' } },
      seeking: { tags: 'moving', invoke: { src: 'seek', onDone: 'deciding' } },
      playing: {
        invoke: { src: 'clock' },
        on: { CHANGE: { guard: 'shouldStopClock', target: 'deciding' } },
      },
      broken: { on: { OPEN: 'recovering' } },
      recovering: { entry: 'replacePlayer', always: 'opening' },
    },
  });
}

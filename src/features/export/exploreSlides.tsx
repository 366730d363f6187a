/** Renders Explore's panels off screen, for video and table exports. */

import { createRef } from 'react';
import { flushSync } from 'react-dom';
import { type Orrery, OrreryContext, useOrreryState } from '../../hooks/useOrrery';
import { formatRunTime } from '../../player/narration';
import { nextTask } from '../../player/nextTask';
import { advanceTime } from '../../player/playbackRate';
import { createPlayer } from '../../player/workerPlayer';
import { adoptGuesses } from '../../store/actions/questions';
import { showFrame } from '../../store/actions/request';
import { getVisibleTimes } from '../../store/loadedRun';
import type { Session } from '../../store/services/session';
import { copyStore, type State, type Store } from '../../store/store';
import { captureSvgImage, type SvgImage } from '../../viz/capture/domToSvg';
import { browserClock } from '../playback/drawingLoop';
import { createSession } from '../playback/session';
import { Picture } from '../workspace/Picture';
import { createOffscreenRenderer, type ExportJob, SLIDE_SIZE, type VideoSource } from './offscreen';
import { type Rows, readTableRows, waitForFrames } from './tableRows';

/** A second copy of Explore's panels, backed by a separate store. */
function ExploreSlide() {
  const title = useOrreryState(({ run, view }) => run?.input.scenario.title[view.lang]);
  const at = useOrreryState(({ instant }) => instant.at);
  return (
    <div className="slide explored" style={SLIDE_SIZE}>
      <p className="slide-foot">
        <span>{title}</span>
        <span>{formatRunTime(at)}</span>
      </p>
      <Picture variant="study" isBare />
    </div>
  );
}

function cloneStore(state: State): Store {
  return copyStore({ ...state, comparedBranch: null, view: { ...state.view, cutting: null } });
}

/** How many animation frames to wait for a panel's code and size. */
const MAX_WAIT_FRAMES = 600;

/** `waitUntilDrawn` resolves when all of the panels' queries have been answered. */
async function renderOffscreenPanels(
  orrery: Orrery,
  store: Store,
  session: Session,
  { signal }: ExportJob,
) {
  const pendingQueries = new Set<Promise<unknown>>();
  const query: Session['query'] = (name, request) => {
    const answer = session.query(name, request);
    pendingQueries.add(answer);
    return answer;
  };
  const slide = createOffscreenRenderer(
    signal,
    store.getState().view.lang,
  )(
    <OrreryContext
      value={{ ...orrery, store, session: { ...session, query }, containerRef: createRef() }}
    >
      <ExploreSlide />
    </OrreryContext>,
  );
  async function waitUntilDrawn(): Promise<void> {
    do {
      const queries = [...pendingQueries];
      pendingQueries.clear();
      await Promise.allSettled(queries);
      // One task for React to render the response, and one for the queries that follow.
      await nextTask();
      await nextTask();
      signal.throwIfAborted();
    } while (pendingQueries.size > 0);
  }
  const isLoading = () =>
    !slide.querySelector('.panel-space') || slide.querySelector('.panel-space:empty');
  for (
    let waitedFrames = 0;
    isLoading() && waitedFrames < MAX_WAIT_FRAMES && !signal.aborted;
    waitedFrames += 1
  )
    await waitForFrames(1);
  for (let pass = 0; pass < 2; pass += 1) {
    await waitUntilDrawn();
    await waitForFrames(2);
  }
  return { slide, waitUntilDrawn };
}

/**
 * Returns the verdicts and scores that the scheduler board would show now, or null if no pod has
 * been attempted.
 */
export async function readFilterResults(orrery: Orrery, job: ExportJob): Promise<Rows | null> {
  const state = orrery.store.getState();
  const { place, view } = state;
  const store = cloneStore({
    ...state,
    place: place.page === 'stage' ? { ...place, panels: ['scheduler'] } : place,
    view: { ...view, tab: 'matrix' },
  });
  const { slide } = await renderOffscreenPanels(orrery, store, orrery.session, job);
  const table = slide.querySelector('.ng-matrix, .ng-brief');
  return table && readTableRows(table);
}

/**
 * Plays the run at the user's speed between two simulated times (microseconds). It uses a separate
 * player, so the user's cursor does not move.
 */
export function createExploreVideo(
  orrery: Orrery,
  from: number,
  until: number,
  seconds: number,
): VideoSource {
  return {
    seconds,
    async *frames(rate, job) {
      const state = orrery.store.getState();
      const { run, view, branches, selection, workload } = state;
      if (run === null) return;
      const store = cloneStore(state);
      job.signal.throwIfAborted();
      const player = createPlayer();
      job.signal.addEventListener('abort', () => player.close());
      const session = createSession({
        store,
        createPlayer: () => player,
        clock: browserClock,
        onLessonStop() {},
      });
      const opening = { input: run.input, branchSet: branches, selection, workload, bookmarks: [] };
      await session.open({
        ...opening,
        comparedBranchName: null,
        expectedFingerprint: null,
        moment: 'start',
      });
      await session.waitUntilComputed();
      await session.waitUntilSettled();
      const { playback, run: computedRun } = store.getState();
      if (playback.state === 'broken') throw new Error(playback.message);
      adoptGuesses(store, state.guesses);
      showFrame(store, await player.seek({ at: from }));
      const { slide, waitUntilDrawn } = await renderOffscreenPanels(orrery, store, session, job);
      const times = getVisibleTimes((computedRun ?? run).timeline);
      let finalImage: SvgImage | null = null;
      for (let frame = 0; frame < seconds * rate; frame += 1) {
        if (finalImage !== null && frame % rate === 0) return;
        const image: SvgImage = finalImage ?? (await captureSvgImage(slide, ''));
        yield image;
        const { at, end: runEnd } = store.getState().instant;
        const end = Math.min(until, runEnd.at);
        if (at >= end) {
          finalImage = image;
          continue;
        }
        const pace = { at: from, wallSeconds: (frame + 1) / rate, compress: view.compress, end };
        const next = await player.seek(
          view.rate === 'events'
            ? { screenMillis: 1_000 / rate, until: end }
            : { at: Math.floor(advanceTime({ ...pace, rate: view.rate, visibleTimes: times })) },
        );
        flushSync(() => showFrame(store, next));
        await waitUntilDrawn();
      }
    },
  };
}

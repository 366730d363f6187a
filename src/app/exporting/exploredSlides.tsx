import { createRef } from 'react';
import { flushSync } from 'react-dom';
import { nextTask } from '../../player/nextTask';
import { advance } from '../../player/pace';
import { createPlayer } from '../../player/workerPlayer';
import type { Session } from '../../store/services/session';
import { visibleTimes } from '../../store/shownRun';
import { createOrreryStore, type State, type Store, showFrame } from '../../store/store';
import { printTime } from '../../ui/narration';
import { type Orrery, OrreryContext, useOrreryState } from '../../ui/orrery';
import { browserClock } from '../playback/drawingLoop';
import { createSession } from '../playback/session';
import { Panels } from '../stage/Panels';
import { frames, type Rows, rowsOfTable } from './sheetRows';
import { type Still, stillOf } from './stillPicture';
import { type Job, openStudio, type Reel, SLIDE } from './studio';

/** Explore's panels once more, in a store of their own. */

function Slide() {
  const title = useOrreryState(({ run, view }) => run?.input.scenario.title[view.lang]);
  const at = useOrreryState(({ instant }) => instant.at);
  return (
    <div className="slide explored" style={SLIDE}>
      <p className="slide-foot">
        <span>{title}</span>
        <span>{printTime(at)}</span>
      </p>
      <Panels layout="wide" hasTools={false} />
    </div>
  );
}

function copyOf(state: State): Store {
  const store = createOrreryStore();
  store.setState({ ...state, beside: null, view: { ...state.view, cutting: null } });
  return store;
}

/** Frames that a panel gets for its size and its code. */
const PATIENCE = 600;

/** `drawn` resolves when the panels have heard all that they have asked the run. */
async function staged(page: Orrery, store: Store, session: Session, { signal }: Job) {
  const asked = new Set<Promise<unknown>>();
  const query: Session['query'] = (name, ask) => {
    const answer = session.query(name, ask);
    asked.add(answer);
    return answer;
  };
  const slide = openStudio(
    signal,
    store.getState().view.lang,
  )(
    <OrreryContext value={{ ...page, store, session: { ...session, query }, box: createRef() }}>
      <Slide />
    </OrreryContext>,
  );
  async function drawn(): Promise<void> {
    do {
      const waiting = [...asked];
      asked.clear();
      await Promise.allSettled(waiting);
      // One task for React to draw the answer, one for what it then asks.
      await nextTask();
      await nextTask();
      signal.throwIfAborted();
    } while (asked.size > 0);
  }
  const isComing = () =>
    !slide.querySelector('.panel-space') || slide.querySelector('.panel-space:empty');
  for (let waited = 0; isComing() && waited < PATIENCE && !signal.aborted; waited += 1)
    await frames(1);
  for (let turn = 0; turn < 2; turn += 1) {
    await drawn();
    await frames(2);
  }
  return { slide, drawn };
}

/** The scheduler's verdicts and scores as its board would show them now; null = it has tried no pod yet. */
export async function verdictsOf(page: Orrery, job: Job): Promise<Rows | null> {
  const store = copyOf(page.store.getState());
  store.setState(({ place, view }) => ({
    place: place.page === 'stage' ? { ...place, panels: ['scheduler'] } : place,
    view: { ...view, tab: '', networkOpen: false },
  }));
  const { slide } = await staged(page, store, page.session, job);
  const table = slide.querySelector('.ng-matrix, .ng-brief');
  return table && rowsOfTable(table);
}

/**
 * The run as Play would show it, at the viewer's rate, between two virtual times in microseconds. A player of its own
 * computes it, so the viewer's cursor stays where it is.
 */
export function exploredReel(page: Orrery, from: number, until: number, seconds: number): Reel {
  return {
    seconds,
    async *frames(rate, job) {
      const state = page.store.getState();
      const { run, view, branches, selection, workload } = state;
      if (run === null) return;
      const store = copyOf(state);
      job.signal.throwIfAborted();
      const player = createPlayer();
      job.signal.addEventListener('abort', () => player.close());
      const session = createSession({
        store,
        createPlayer: () => player,
        clock: browserClock,
        onLessonStop() {},
      });
      const opening = { input: run.input, forest: branches, selection, workload, bookmarks: [] };
      await session.open({ ...opening, beside: null, proof: null, moment: 'start' });
      await session.computed();
      await session.settled();
      const { playback, run: whole } = store.getState();
      if (playback.state === 'broken') throw new Error(playback.message);
      store.setState({ guesses: state.guesses });
      showFrame(store, await player.seek({ at: from }), null);
      const { slide, drawn } = await staged(page, store, session, job);
      const times = visibleTimes((whole ?? run).timeline);
      let last: Still | null = null;
      for (let frame = 0; frame < seconds * rate; frame += 1) {
        if (last !== null && frame % rate === 0) return;
        const still: Still = last ?? (await stillOf(slide, ''));
        yield still;
        const { at, end: ending } = store.getState().instant;
        const end = Math.min(until, ending.at);
        if (at >= end) {
          last = still;
          continue;
        }
        const pace = { at: from, wallSeconds: (frame + 1) / rate, compress: view.compress, end };
        const next = await player.seek(
          view.rate === 'events'
            ? { watch: 1_000 / rate, until: end }
            : { at: Math.floor(advance({ ...pace, rate: view.rate, visibleTimes: times })) },
        );
        flushSync(() => showFrame(store, next, null));
        await drawn();
      }
    },
  };
}

/** Connects the timeline component to the store and session. */

import { useCallback, useMemo } from 'react';
import { lazyComponent } from '../../hooks/lazyModule';
import { hasInspectorColumn, type PageLayout } from '../../hooks/pageLayout';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { PlaybackRate } from '../../player/playbackRate';
import { isPlaying } from '../../store/playback';
import { formatSelection, parseSelection } from '../../store/selection';
import { changeView, getQuestionHorizon, select } from '../../store/store';
import { dropBookmark } from '../../store/timelineMarks';
import { selectVisibleChain } from '../inspector/chainNavigation';
import { Timeline, type TimelineProps } from '../timeline/Timeline';
import { useEventDetails, useTimelineOverlays } from '../timeline/useTimelineOverlays';

// Loaded on first use.
const BookmarksPanel = lazyComponent(() => import('../timeline/BookmarksPanel'));

const NO_LANES: TimelineProps['lanes'] = [];

/** Reserves the timeline's space until it is drawn, so that the layout does not shift. */
export function TimelinePlaceholder({ layout }: { layout: PageLayout }) {
  return (
    <div className="timeline-strip" id="timeline" tabIndex={-1}>
      <div className={`tl tl-${getTimelineVariant(layout)}`} />
    </div>
  );
}

function getTimelineVariant(layout: PageLayout): NonNullable<TimelineProps['variant']> {
  return layout === 'projector' || layout === 'article' ? layout : 'study';
}

/** The timeline at the bottom of Explore. */
export function TimelineStrip({ layout }: { layout: PageLayout }) {
  const { store, session } = useOrrery();
  const timeline = useOrreryState(({ run }) => run?.timeline ?? null);
  const scenarioLanes = useOrreryState(({ run }) => run?.input.scenario.lanes ?? NO_LANES);
  const hasActed = useOrreryState(({ run }) => (run?.input.actions.length ?? 0) > 0);
  // The user's actions always get a lane, even if the scenario does not list one.
  const lanes = useMemo(
    (): TimelineProps['lanes'] =>
      hasActed && !scenarioLanes.includes('you') ? ['you', ...scenarioLanes] : scenarioLanes,
    [scenarioLanes, hasActed],
  );
  const { at, step, end } = useOrreryState(({ instant }) => instant);
  const playback = useOrreryState((state) => state.playback);
  const selection = useOrreryState((state) => formatSelection(state.selection));
  const chain = useOrreryState(selectVisibleChain);
  const hiddenFrom = useOrreryState(getQuestionHorizon);
  const { rate, compress, lang, reducedMotion, marksOpen } = useOrreryState(({ view }) => view);
  const marks = useTimelineOverlays();
  const onDescribe = useEventDetails();

  const handlers = useMemo(
    () => ({
      onSeek: session.step,
      onPlay: session.play,
      onPause: session.pause,
      onScrub(phase: 'start' | 'move' | 'end', to: number) {
        if (phase === 'start') session.scrubStart();
        session.seek({ at: to });
        if (phase === 'end') session.scrubEnd();
      },
      onRate: (to: PlaybackRate) => changeView(store, { rate: to }),
      onCompress: (on: boolean) => changeView(store, { compress: on }),
      onSwitchBranch: (name: string) => void session.switchBranch(name),
      onRemoveBookmark: (to: number) =>
        store.setState((state) => ({ marks: dropBookmark(state.marks, to) })),
      onToggleMarks: () => changeView(store, { marksOpen: !store.getState().view.marksOpen }),
    }),
    [store, session],
  );
  const onSelect = useCallback(
    (name: string | null) => {
      select(store, parseSelection(name));
      if (name !== null && !hasInspectorColumn(layout, store.getState()))
        changeView(store, { inspectorOpen: true });
    },
    [store, layout],
  );

  return (
    <div className="timeline-strip" id="timeline" tabIndex={-1}>
      {marksOpen && <BookmarksPanel />}
      <Timeline
        timeline={timeline}
        at={at}
        step={step}
        end={end}
        lanes={lanes}
        playing={isPlaying(playback)}
        rate={rate}
        actualRate={
          playback.state === 'playing' && playback.factor < 1 && rate !== 'events'
            ? rate * playback.factor
            : null
        }
        compress={compress}
        lang={lang}
        variant={getTimelineVariant(layout)}
        reducedMotion={reducedMotion}
        selection={selection}
        chain={chain}
        hiddenFrom={hiddenFrom}
        onSelect={onSelect}
        onDescribe={onDescribe}
        marksOpen={marksOpen}
        {...marks}
        {...handlers}
      />
    </div>
  );
}

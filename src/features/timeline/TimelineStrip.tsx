/** Connects the timeline component to the store and session. */

import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { lazyComponent } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { PlaybackRate } from '../../player/playbackRate';
import type { LayoutVariant } from '../../scenario/panel';
import { isPlaying } from '../../store/playback';
import { formatSelection, parseSelection } from '../../store/selection';
import { changeView, getQuestionHorizon, type State, select } from '../../store/store';
import { dropBookmark } from '../../store/timelineMarks';
import { selectVisibleChain } from '../inspector/chainNavigation';
import { ActivityTimeline, type ActivityVariant } from './ActivityTimeline';
import { Timeline, type TimelineProps } from './Timeline';
import { useEventDetails, useTimelineOverlays } from './useTimelineOverlays';

// Loaded on first use.
const BookmarksPanel = lazyComponent(() => import('./BookmarksPanel'));

const NO_LANES: TimelineProps['lanes'] = [];

/** Reserves the timeline's space until it is drawn, so that the layout does not shift. */
export function TimelinePlaceholder({ layout }: { layout: LayoutVariant }) {
  const variant = getTimelineVariant(layout);
  const { hasLanes } = useLanes();
  const isCompact = useOrreryState(isHeightScarce);
  const className =
    hasLanes && variant !== 'article'
      ? `tl-${variant}`
      : `tl-activity tl-activity-${variant} ${isCompact ? 'is-compact' : ''}`;
  return (
    <div className="timeline-strip" id="timeline" tabIndex={-1}>
      <div className={`tl ${className}`} />
    </div>
  );
}

/** The console and a consistency lab's tables need the height that more rows would take. */
function isHeightScarce(state: State): boolean {
  return state.run?.input.scenario.cluster.lab != null;
}

function getTimelineVariant(layout: LayoutVariant): ActivityVariant {
  return layout === 'projector' || layout === 'article' ? layout : 'study';
}

/**
 * The lanes are shown if the user prefers them, or while something needs them that only they draw.
 * The user can hide them even then.
 */
function useLanes() {
  const { store } = useOrrery();
  const isPreferred = useOrreryState(({ view }) => view.lanesOpen);
  const isNeeded = useOrreryState(
    ({ view, marks, comparedBranch }) =>
      view.marksOpen ||
      comparedBranch !== null ||
      marks.bookmarks.length + marks.breakpoints.length > 0,
  );
  const [isDismissed, setDismissed] = useState(false);
  if (isDismissed && !isNeeded) setDismissed(false);
  const hasLanes = isPreferred || (isNeeded && !isDismissed);
  const toggle = () => {
    setDismissed(hasLanes);
    changeView(store, { lanesOpen: !hasLanes, marksOpen: false });
  };
  return { hasLanes, toggle };
}

/** Sets `--timeline` to the strip's height, so that sheets and fixed bars end above it. */
function useHeightVariable() {
  const strip = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = strip.current;
    if (element === null) return;
    const observer = new ResizeObserver(() =>
      element.parentElement?.style.setProperty('--timeline', `${element.offsetHeight}px`),
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return strip;
}

/** The timeline at the bottom of Explore. */
export function TimelineStrip({ layout }: { layout: LayoutVariant }) {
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
      if (name !== null) changeView(store, { dock: 'inspect' });
    },
    [store, layout],
  );

  const onShowEvents = useCallback(
    (id: number) => {
      select(store, { kind: 'event', id });
      // On a phone the causal chain is below the fold, so the inspector shows the causes.
      changeView(store, { whyOpen: true, ...(layout === 'article' && { dock: 'inspect' }) });
    },
    [store, layout],
  );

  const variant = getTimelineVariant(layout);
  const isCompact = useOrreryState(isHeightScarce);
  const strip = useHeightVariable();
  const { hasLanes, toggle } = useLanes();
  // Each form has its own button, so the focus must move to the other one.
  const hasToggled = useRef(false);
  useEffect(() => {
    if (hasToggled.current) strip.current?.querySelector<HTMLElement>('.tl-lanes-button')?.focus();
    hasToggled.current = false;
  });

  const props = {
    ...{ timeline, at, step, end, lanes, rate, compress, lang, reducedMotion },
    ...{ selection, chain, hiddenFrom, onSelect, onDescribe, marksOpen },
    ...marks,
    ...handlers,
    playing: isPlaying(playback),
    actualRate:
      playback.state === 'playing' && playback.factor < 1 && rate !== 'events'
        ? rate * playback.factor
        : null,
    onToggleLanes() {
      hasToggled.current = true;
      toggle();
    },
  };
  return (
    <div className="timeline-strip" id="timeline" tabIndex={-1} ref={strip}>
      {marksOpen && <BookmarksPanel />}
      {hasLanes && variant !== 'article' ? (
        <Timeline {...props} variant={variant} />
      ) : (
        <ActivityTimeline
          {...props}
          variant={variant}
          isCompact={isCompact}
          onShowEvents={onShowEvents}
        />
      )}
    </div>
  );
}

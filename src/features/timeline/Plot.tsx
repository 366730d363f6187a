/** The timeline's plot: its drawing and its pointer and keyboard interaction. */

import {
  type KeyboardEvent,
  type PointerEvent,
  type ReactNode,
  type RefObject,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { lazyImport } from '../../hooks/lazyModule';
import { getPointerPosition } from '../../hooks/useSize';
import type { Lang } from '../../i18n/text';
import type { SeekTarget } from '../../player/types';
import type { EventView, TimelineView } from '../../sim/contract';
import { Canvas, LaneLabels, Playhead, PreviewRing, useElementWidth } from './Canvas';
import { drawTimeline } from './drawTimeline';
import type { TimelineChain } from './emphasis';
import type { TimelineExtras } from './extras';
import { type ScrubPhase, useHoverTarget, usePinch, useScrub } from './gestures';
import type { GhostLane } from './ghosts';
import type { EventDetails } from './HoverCard';
import type {
  Octagon,
  TimelineBookmark,
  TimelineBreakpoint,
  TimelineQuestion,
  TimelineSign,
} from './signs';
import {
  type ArrowKey,
  findNeighborTarget,
  findTargetAt,
  focusTarget,
  getElementTarget,
  getTargetBranch,
  getTargetEventId,
  getTargetSign,
  setTabStop,
  type TimelineTarget,
} from './targets';
import { layoutTimeline, type TimelineLayout } from './timelineLayout';
import { getVisibleRange, useZoom } from './zoom';

/** The plot's data and callbacks. */
export interface PlotProps {
  readonly timeline: TimelineView;
  /** The cursor: simulated time in microseconds, and the number of events delivered. */
  readonly at: number;
  readonly step: number;
  /** Built-in lane names, or a consistency lab's own. */
  readonly lanes: readonly string[];
  readonly compress: boolean;
  readonly lang: Lang;
  readonly variant: 'study' | 'projector';
  /** Entity id or `event/118`. */
  readonly selection: string | null;
  /** While a question is open, nothing after this time is shown or reachable. */
  readonly hiddenFrom?: number | null;
  /** How far the run has been computed; defaults to all of it. The rest is hatched. */
  readonly computedUntil?: number;
  /** The selection's causal chain: causes are solid, effects dashed, and other marks dimmed. */
  readonly chain?: TimelineChain | null;
  /** Other branches, drawn as thin lanes below the leader bands, starting where they diverge. */
  readonly otherBranches?: readonly GhostLane[];
  /** The current branch's letter, such as `B`. Used only with `otherBranches`. */
  readonly branch?: string;
  readonly bookmarks?: readonly TimelineBookmark[];
  readonly questions?: readonly TimelineQuestion[];
  /** Breakpoint hits, drawn as small octagons. */
  readonly breakpoints?: readonly TimelineBreakpoint[];
  /** The ids of the events that match the search; null if there is no search. */
  readonly matchedEventIds?: readonly number[] | null;
  onSeek(target: SeekTarget): void;
  onScrub(phase: ScrubPhase, at: number): void;
  onSelect(id: string | null): void;
  /** Fetches an event's details for the hover card; null if there is no such event. */
  onDescribe?(id: number): Promise<EventDetails | null>;
  /** Called when another branch is chosen. */
  onSwitchBranch?(name: string): void;
  /** Called to remove a bookmark. */
  onRemoveBookmark?(at: number): void;
}

interface Props extends PlotProps {
  /** The latest time that may be shown. */
  readonly visibleUntil: number;
  /** Content beside the plot. */
  readonly children?: ReactNode;
}

/** The zoom factor for one press of `+`. */
const ZOOM_STEP = 1.6;

export function Plot(props: Props) {
  const { timeline, lanes, at, step, compress, variant, lang, otherBranches } = props;
  const { hiddenFrom = null, computedUntil = timeline.end } = props;
  const box = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLDivElement>(null);
  const width = useElementWidth(box, 1010);
  const preview = useHoverTarget();
  const extras = useExtras();
  const zoomControl = useZoom(box, at);
  const { zoom } = zoomControl;
  // The caller may pass a new array every frame, so memoize on its content.
  const laneNames = lanes.join(' ');
  const plotLayout = useMemo(() => {
    const visibleRange = {
      timeline,
      lanes: laneNames.split(' '),
      width,
      compress,
      variant,
      hiddenFrom,
    };
    return layoutTimeline({
      ...visibleRange,
      computedUntil,
      lang,
      otherBranches: otherBranches ?? [],
      zoom,
    });
  }, [
    timeline,
    laneNames,
    width,
    compress,
    variant,
    hiddenFrom,
    computedUntil,
    lang,
    otherBranches,
    zoom,
  ]);
  const view = useMemo(
    () => ({ fullAxis: plotLayout.fullAxis, width: plotLayout.plotWidth }),
    [plotLayout],
  );
  const { setView } = zoomControl;
  useLayoutEffect(() => setView(view), [setView, view]);
  const { signs, octagons } = useTimelineSigns(extras, plotLayout, timeline.events, props);
  usePainting(canvas, {
    ...props,
    plotLayout,
    events: timeline.events,
    extras,
    signs,
    breakpointMarks: octagons,
  });

  const pick = (target: TimelineTarget) => {
    const [event, sign, branch] = [
      getTargetEventId(target),
      getTargetSign(target, signs),
      getTargetBranch(target),
    ];
    if (event !== null) {
      props.onSelect(target);
      // Put the cursor right after the event.
      props.onSeek({ step: event + 1 });
    } else if (sign !== null) props.onSeek({ at: sign.at });
    else if (branch !== null) props.onSwitchBranch?.(branch);
  };
  const playheadX = plotLayout.axis.toX(at, plotLayout.plotWidth);
  const scrub = useScrub({
    timeAt: (x) => Math.floor(plotLayout.axis.toTime(x, plotLayout.plotWidth)),
    playheadX,
    pickAt: (x, y, radius) => findTargetAt(plotLayout, signs, x, y, radius),
    onPick: pick,
    onScrub: (phase, time) => props.onScrub(phase, time),
  });
  const pinch = usePinch({
    onStart: scrub.cancel,
    onPinch: (factor, x, moved) => {
      zoomControl.zoomBy(factor, x);
      zoomControl.pan(moved);
    },
  });
  const zoomBy = (factor: number) => {
    const isPlayheadVisible = playheadX >= 0 && playheadX <= plotLayout.plotWidth;
    zoomControl.zoomBy(factor, isPlayheadVisible ? playheadX : undefined);
  };

  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>) => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const target = getElementTarget(event.target);
    const { key } = event;
    if (key === '+' || key === '=') zoomBy(ZOOM_STEP);
    else if (key === '-') zoomBy(1 / ZOOM_STEP);
    else if (key === '0') zoomControl.fit();
    else if (target === null || event.shiftKey) return;
    // Arrow keys normally step the run; inside the lanes they move between marks.
    else if (key.startsWith('Arrow') && canvas.current !== null)
      focusTarget(canvas.current, findNeighborTarget(plotLayout, signs, target, key as ArrowKey));
    else if (key === 'Enter') pick(target);
    else if (key === 'Delete' || key === 'Backspace') {
      const sign = getTargetSign(target, signs);
      if (sign?.kind !== 'bookmark') return;
      props.onRemoveBookmark?.(sign.at);
      if (canvas.current !== null)
        focusTarget(canvas.current, findNeighborTarget(plotLayout, signs, target, 'ArrowDown'));
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const updateHover = (event: PointerEvent<HTMLDivElement>) => {
    const { x, y } = getPointerPosition(event.currentTarget, event);
    preview.point(event.buttons > 0 ? null : findTargetAt(plotLayout, signs, x, y));
  };

  const { plotWidth } = plotLayout;
  const visibleRange = getVisibleRange(view, zoom);
  return (
    <>
      {variant === 'study' && (
        <LaneLabels plotLayout={plotLayout} branch={props.branch} lang={lang} />
      )}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the marks and the playhead in it are the controls */}
      <div
        className="tl-plot"
        ref={box}
        {...scrub.handlers}
        onPointerDown={(event) => {
          if (!pinch.down(event)) scrub.handlers.onPointerDown(event);
        }}
        onPointerMove={(event) => {
          if (pinch.move(event)) return;
          scrub.handlers.onPointerMove(event);
          updateHover(event);
        }}
        onPointerUp={(event) => {
          pinch.up(event);
          scrub.handlers.onPointerUp(event);
        }}
        onPointerCancel={(event) => {
          pinch.up(event);
          scrub.handlers.onPointerCancel(event);
        }}
        onPointerLeave={() => preview.point(null)}
        onDoubleClick={zoomControl.fit}
        onKeyDown={onKeyDown}
        onFocus={(event) => preview.focus(getElementTarget(event.target))}
        onBlur={preview.hide}
        onClick={(event) => {
          // Screen readers click without a pointer.
          const target = event.detail === 0 ? getElementTarget(event.target) : null;
          if (target !== null) pick(target);
        }}
      >
        <Canvas
          canvas={canvas}
          plotLayout={plotLayout}
          playheadX={playheadX}
          hidesFuture={hiddenFrom !== null}
          isWide={variant === 'study'}
          lang={lang}
        >
          <PreviewRing target={preview.target} plotLayout={plotLayout} />
        </Canvas>
        <Playhead
          at={at}
          step={step}
          start={timeline.start}
          stop={props.visibleUntil}
          x={Math.min(Math.max(playheadX, 0), plotWidth)}
          isOutOfView={playheadX < 0 || playheadX > plotWidth}
          height={plotLayout.frame.bottom}
          lang={lang}
          hasHandle={variant === 'study'}
        />
        {extras !== null && zoom.scale > 1 && (
          <extras.Overview {...visibleRange} width={plotWidth} onPan={zoomControl.panTo} />
        )}
        {extras !== null && preview.target !== null && (
          <extras.HoverCard
            target={preview.target}
            plotLayout={plotLayout}
            signs={signs}
            lang={lang}
            onDescribe={props.onDescribe}
            onEnter={preview.keepOpen}
            onLeave={() => preview.point(null)}
          />
        )}
      </div>
      {variant === 'study' && (
        <div className="tl-side">
          {props.children}
          {extras !== null && (
            <extras.ZoomControls
              isFit={zoom.scale <= 1}
              lang={lang}
              onZoom={zoomBy}
              onFit={zoomControl.fit}
            />
          )}
        </div>
      )}
    </>
  );
}

const NONE: readonly never[] = [];

/** Positions the bookmarks, questions and breakpoints. */
function useTimelineSigns(
  extras: TimelineExtras | null,
  plotLayout: TimelineLayout,
  events: readonly EventView[],
  {
    bookmarks = NONE,
    questions = NONE,
    breakpoints = NONE,
  }: Pick<PlotProps, 'bookmarks' | 'questions' | 'breakpoints'>,
): { readonly signs: readonly TimelineSign[]; readonly octagons: readonly Octagon[] } {
  const signs = useMemo(
    () => extras?.placeSigns(bookmarks, questions, plotLayout) ?? NONE,
    [extras, bookmarks, questions, plotLayout],
  );
  const octagons = useMemo(() => {
    if (extras === null || breakpoints.length === 0) return NONE;
    const lanes = new Map(events.map(({ id, lane }) => [id, lane]));
    return extras.placeOctagons(breakpoints, (id) => lanes.get(id), plotLayout);
  }, [extras, breakpoints, events, plotLayout]);
  return { signs, octagons };
}

interface PaintInput extends Pick<PlotProps, 'lang' | 'selection' | 'chain' | 'matchedEventIds'> {
  readonly plotLayout: TimelineLayout;
  readonly events: readonly EventView[];
  readonly extras: TimelineExtras | null;
  readonly signs: readonly TimelineSign[];
  readonly breakpointMarks: readonly Octagon[];
}

/** Redraws only what changed. A playback frame draws nothing here. */
function usePainting(canvas: RefObject<HTMLElement | null>, input: PaintInput): void {
  const { plotLayout, events, extras, signs, breakpointMarks, lang, selection } = input;
  const { chain = null, matchedEventIds = null } = input;
  useLayoutEffect(() => {
    if (canvas.current !== null) drawTimeline(canvas.current, plotLayout, lang);
  }, [canvas, plotLayout, lang]);

  useLayoutEffect(() => {
    if (canvas.current !== null) extras?.drawGhosts(canvas.current, plotLayout, lang);
  }, [canvas, extras, plotLayout, lang]);

  useLayoutEffect(() => {
    if (canvas.current !== null)
      extras?.drawSigns(canvas.current, plotLayout, signs, breakpointMarks, lang);
  }, [canvas, extras, plotLayout, signs, breakpointMarks, lang]);

  useLayoutEffect(() => {
    if (canvas.current === null || extras === null) return;
    extras.drawEmphasis(
      canvas.current,
      plotLayout,
      extras.computeEmphasis(plotLayout, events, chain, matchedEventIds),
    );
  }, [canvas, extras, plotLayout, events, chain, matchedEventIds]);

  useLayoutEffect(() => {
    if (canvas.current !== null)
      setTabStop(canvas.current, plotLayout, getTargetEventId(selection));
  }, [canvas, plotLayout, selection]);
}

/** Cached, so that a later timeline has it immediately. */
let cachedExtras: TimelineExtras | null = null;
const loadExtras = lazyImport(() => import('./extras'));

/** Lazy-loads the parts that the first picture does not need; null until then. */
function useExtras(): TimelineExtras | null {
  const [extras, setExtras] = useState(cachedExtras);
  useEffect(() => {
    if (cachedExtras !== null) return;
    let isMounted = true;
    loadExtras().then(
      ({ timelineExtras: loadedExtras }) => {
        cachedExtras = loadedExtras;
        if (isMounted) setExtras(loadedExtras);
      },
      // Offline, the timeline works without them.
      () => undefined,
    );
    return () => {
      isMounted = false;
    };
  }, []);
  return extras;
}

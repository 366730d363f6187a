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
import type { EventView, TimelineView } from '../../components/contract';
import type { Lang } from '../../i18n/text';
import type { SeekTarget } from '../../player/types';
import { later } from '../../ui/later';
import { pointIn } from '../../ui/size';
import { Canvas, LaneLabels, Playhead, PreviewRing, useWidth } from './Canvas';
import { draw } from './draw';
import type { TimelineChain } from './emphasis';
import type { Extras } from './extras';
import type { GhostLane } from './ghosts';
import type { EventAnswer } from './hoverCard';
import { type ScrubPhase, usePinch, usePreview, useScrub } from './input';
import { type Layout, layout } from './layout';
import type {
  Octagon,
  Sign,
  TimelineBookmark,
  TimelineBreakpoint,
  TimelineQuestion,
} from './signs';
import {
  type Arrow,
  branchOf,
  eventOf,
  focusOn,
  neighbour,
  setTabStop,
  signOf,
  type Target,
  targetAt,
  targetOf,
} from './targets';
import { inView, useZoom } from './zoom';

/** What is drawn, and what hands can do with it. */
export interface PlotProps {
  readonly timeline: TimelineView;
  /** Cursor: virtual time in microseconds and number of events delivered so far. */
  readonly at: number;
  readonly step: number;
  /** Names of the known lanes, or a laboratory's own. */
  readonly lanes: readonly string[];
  readonly compress: boolean;
  readonly lang: Lang;
  readonly variant: 'study' | 'projector';
  /** Entity id or `event/118`. */
  readonly selection: string | null;
  /** While a question is open: nothing after this time is shown or reachable. */
  readonly hiddenFrom?: number | null;
  /** How far the run has been computed; without it all of it is. The rest is hatched. */
  readonly computedUntil?: number;
  /** The causal chain of what is selected: causes in solid ink, effects dashed, the rest recedes. */
  readonly chain?: TimelineChain | null;
  /** Other branches of this run, drawn as thin lanes under the leaders from where they part. */
  readonly ghosts?: readonly GhostLane[];
  /** Name of the branch on the stage, e.g. `B`; only of use together with `ghosts`. */
  readonly branch?: string;
  readonly bookmarks?: readonly TimelineBookmark[];
  readonly questions?: readonly TimelineQuestion[];
  /** Where "pause when" conditions are met, as small octagons. */
  readonly breakpoints?: readonly TimelineBreakpoint[];
  /** Events that a search has found; null = nothing is searched. */
  readonly found?: readonly number[] | null;
  onSeek(target: SeekTarget): void;
  onScrub(phase: ScrubPhase, at: number): void;
  onSelect(id: string | null): void;
  /** What an event says, for the hover card; null when there is none. */
  onDescribe?(id: number): Promise<EventAnswer | null>;
  /** Another branch was chosen. */
  onBranch?(name: string): void;
  /** Takes a bookmark away. */
  onBookmark?(at: number): void;
}

interface Props extends PlotProps {
  /** Last time that may be shown. */
  readonly stop: number;
  /** What stands beside the plot. */
  readonly children?: ReactNode;
}

/** What one press of `+` does. */
const ZOOM_STEP = 1.6;

export function Plot(props: Props) {
  const { timeline, lanes, at, step, compress, variant, lang, ghosts } = props;
  const { hiddenFrom = null, computedUntil = timeline.end } = props;
  const box = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLDivElement>(null);
  const width = useWidth(box, 1010);
  const preview = usePreview();
  const extras = useExtras();
  const handle = useZoom(box, at);
  const { zoom } = handle;
  // The app may pass a fresh list with each frame; its words are what counts.
  const laneNames = lanes.join(' ');
  const drawn = useMemo(() => {
    const shown = { timeline, lanes: laneNames.split(' '), width, compress, variant, hiddenFrom };
    return layout({ ...shown, computedUntil, lang, ghosts: ghosts ?? [], zoom });
  }, [
    timeline,
    laneNames,
    width,
    compress,
    variant,
    hiddenFrom,
    computedUntil,
    lang,
    ghosts,
    zoom,
  ]);
  const view = useMemo(() => ({ base: drawn.base, width: drawn.plotWidth }), [drawn]);
  const { look } = handle;
  useLayoutEffect(() => look(view), [look, view]);
  const { signs, octagons } = useSigns(extras, drawn, timeline.events, props);
  usePainting(canvas, { ...props, drawn, events: timeline.events, extras, signs, octagons });

  const pick = (target: Target) => {
    const [event, sign, branch] = [eventOf(target), signOf(target, signs), branchOf(target)];
    if (event !== null) {
      props.onSelect(target);
      // Cursor right after the event: that many have been delivered then.
      props.onSeek({ step: event + 1 });
    } else if (sign !== null) props.onSeek({ at: sign.at });
    else if (branch !== null) props.onBranch?.(branch);
  };
  const playheadX = drawn.axis.toX(at, drawn.plotWidth);
  const scrub = useScrub({
    timeAt: (x) => Math.floor(drawn.axis.toTime(x, drawn.plotWidth)),
    playheadX,
    pickAt: (x, y, reach) => targetAt(drawn, signs, x, y, reach),
    onPick: pick,
    onScrub: (phase, time) => props.onScrub(phase, time),
  });
  const pinch = usePinch({
    onStart: scrub.cancel,
    onPinch: (factor, x, moved) => {
      handle.by(factor, x);
      handle.pan(moved);
    },
  });
  const zoomBy = (factor: number) => {
    const isSeen = playheadX >= 0 && playheadX <= drawn.plotWidth;
    handle.by(factor, isSeen ? playheadX : undefined);
  };

  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>) => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const target = targetOf(event.target);
    const { key } = event;
    if (key === '+' || key === '=') zoomBy(ZOOM_STEP);
    else if (key === '-') zoomBy(1 / ZOOM_STEP);
    else if (key === '0') handle.fit();
    else if (target === null || event.shiftKey) return;
    // The page's own arrows step the run; inside the lanes they move from mark to mark.
    else if (key.startsWith('Arrow') && canvas.current !== null)
      focusOn(canvas.current, neighbour(drawn, signs, target, key as Arrow));
    else if (key === 'Enter') pick(target);
    else if (key === 'Delete' || key === 'Backspace') {
      const sign = signOf(target, signs);
      if (sign?.kind !== 'bookmark') return;
      props.onBookmark?.(sign.at);
      if (canvas.current !== null)
        focusOn(canvas.current, neighbour(drawn, signs, target, 'ArrowDown'));
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const lookAt = (event: PointerEvent<HTMLDivElement>) => {
    const { x, y } = pointIn(event.currentTarget, event);
    preview.point(event.buttons > 0 ? null : targetAt(drawn, signs, x, y));
  };

  const { plotWidth } = drawn;
  const shown = inView(view, zoom);
  return (
    <>
      {variant === 'study' && <LaneLabels drawn={drawn} branch={props.branch} lang={lang} />}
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
          lookAt(event);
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
        onDoubleClick={handle.fit}
        onKeyDown={onKeyDown}
        onFocus={(event) => preview.focus(targetOf(event.target))}
        onBlur={preview.hide}
        onClick={(event) => {
          // Screen readers press without a pointer.
          const target = event.detail === 0 ? targetOf(event.target) : null;
          if (target !== null) pick(target);
        }}
      >
        <Canvas
          canvas={canvas}
          drawn={drawn}
          playheadX={playheadX}
          isHidden={hiddenFrom !== null}
          isWide={variant === 'study'}
          lang={lang}
        >
          <PreviewRing target={preview.target} drawn={drawn} />
        </Canvas>
        <Playhead
          at={at}
          step={step}
          start={timeline.start}
          stop={props.stop}
          x={Math.min(Math.max(playheadX, 0), plotWidth)}
          isBeyond={playheadX < 0 || playheadX > plotWidth}
          height={drawn.frame.bottom}
          lang={lang}
          hasHandle={variant === 'study'}
        />
        {extras !== null && zoom.scale > 1 && (
          <extras.Overview {...shown} width={plotWidth} onPan={handle.panTo} />
        )}
        {extras !== null && preview.target !== null && (
          <extras.HoverCard
            target={preview.target}
            drawn={drawn}
            signs={signs}
            lang={lang}
            onDescribe={props.onDescribe}
            onEnter={preview.stay}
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
              onFit={handle.fit}
            />
          )}
        </div>
      )}
    </>
  );
}

const NONE: readonly never[] = [];

/** Bookmarks, questions and places to pause, where the drawing has them. */
function useSigns(
  extras: Extras | null,
  drawn: Layout,
  events: readonly EventView[],
  {
    bookmarks = NONE,
    questions = NONE,
    breakpoints = NONE,
  }: Pick<PlotProps, 'bookmarks' | 'questions' | 'breakpoints'>,
): { readonly signs: readonly Sign[]; readonly octagons: readonly Octagon[] } {
  const signs = useMemo(
    () => extras?.placeSigns(bookmarks, questions, drawn) ?? NONE,
    [extras, bookmarks, questions, drawn],
  );
  const octagons = useMemo(() => {
    if (extras === null || breakpoints.length === 0) return NONE;
    const lanes = new Map(events.map(({ id, lane }) => [id, lane]));
    return extras.placeOctagons(breakpoints, (id) => lanes.get(id), drawn);
  }, [extras, breakpoints, events, drawn]);
  return { signs, octagons };
}

interface Painted extends Pick<PlotProps, 'lang' | 'selection' | 'chain' | 'found'> {
  readonly drawn: Layout;
  readonly events: readonly EventView[];
  readonly extras: Extras | null;
  readonly signs: readonly Sign[];
  readonly octagons: readonly Octagon[];
}

/** Draws what has changed and only then: a frame of a run that plays draws nothing here. */
function usePainting(canvas: RefObject<HTMLElement | null>, input: Painted): void {
  const { drawn, events, extras, signs, octagons, lang, selection } = input;
  const { chain = null, found = null } = input;
  useLayoutEffect(() => {
    if (canvas.current !== null) draw(canvas.current, drawn, lang);
  }, [canvas, drawn, lang]);

  useLayoutEffect(() => {
    if (canvas.current !== null) extras?.drawGhosts(canvas.current, drawn, lang);
  }, [canvas, extras, drawn, lang]);

  useLayoutEffect(() => {
    if (canvas.current !== null) extras?.drawSigns(canvas.current, drawn, signs, octagons, lang);
  }, [canvas, extras, drawn, signs, octagons, lang]);

  useLayoutEffect(() => {
    if (canvas.current === null || extras === null) return;
    extras.drawEmphasis(canvas.current, drawn, extras.emphasise(drawn, events, chain, found));
  }, [canvas, extras, drawn, events, chain, found]);

  useLayoutEffect(() => {
    if (canvas.current !== null) setTabStop(canvas.current, drawn, eventOf(selection));
  }, [canvas, drawn, selection]);
}

/** Kept when it has come: another timeline has it at once. */
let loaded: Extras | null = null;
const loadExtras = later(() => import('./extras'));

/** The parts that come after the first picture; null until they are there. */
function useExtras(): Extras | null {
  const [extras, setExtras] = useState(loaded);
  useEffect(() => {
    if (loaded !== null) return;
    let isMounted = true;
    loadExtras().then(
      ({ extras: parts }) => {
        loaded = parts;
        if (isMounted) setExtras(parts);
      },
      // Offline: the timeline stays what it is without them.
      () => undefined,
    );
    return () => {
      isMounted = false;
    };
  }, []);
  return extras;
}

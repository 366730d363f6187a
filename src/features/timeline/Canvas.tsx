import { memo, type ReactNode, type RefObject, useId, useLayoutEffect, useState } from 'react';
import { getLayoutRect } from '../../hooks/useSize';
import type { Lang } from '../../i18n/text';
import { formatSeconds } from '../../viz/axis';
import { LAYERS_ABOVE, LAYERS_BELOW } from './drawTimeline';
import { LANE_LABELS } from './laneLabels';
import { getTargetEventId, type TimelineTarget } from './targets';
import { estimateLabelWidth, formatCurrentEvent, timelineTexts } from './texts';
import type { TimelineLayout } from './timelineLayout';

/**
 * The React-owned parts of the timeline's drawing. The marks inside its layers are drawn with d3.
 */

interface CanvasProps {
  readonly canvas: RefObject<HTMLDivElement | null>;
  readonly plotLayout: TimelineLayout;
  readonly playheadX: number;
  /** An open question hides the rest of the run. */
  readonly isHidden: boolean;
  readonly isWide: boolean;
  readonly lang: Lang;
  /** The ring around the hovered or focused mark. */
  readonly children: ReactNode;
}

/** Marks at either end stick out by half their width. */
const OVERHANG = 10;

/**
 * Renders the layers, the veil over the future, and the hatching over hidden regions. The veil is
 * an HTML box between two SVGs: it moves every frame, and a moving SVG shape would force layout and
 * repaint of all the others.
 */
export function Canvas({
  canvas,
  plotLayout,
  playheadX,
  isHidden,
  isWide,
  lang,
  children,
}: CanvasProps) {
  const [hatch, clip] = [useId(), useId()];
  const { frame, plotWidth, width, computing } = plotLayout;
  const size = { width, height: frame.height };
  const veilX = playheadX < plotWidth ? Math.max(playheadX, 0) : plotWidth + OVERHANG;
  return (
    // biome-ignore lint/a11y/useSemanticElements: HTML has no element for a group of shapes
    <div ref={canvas} className="tl-canvas" role="group" aria-label={timelineTexts[lang].marks}>
      <svg {...size} role="presentation">
        {LAYERS_BELOW.map((name) => (
          <g key={name} data-layer={name} />
        ))}
      </svg>
      <div
        className="tl-veiled"
        style={{ left: -OVERHANG, width: plotWidth + 2 * OVERHANG, height: frame.veil }}
      >
        <div
          className="tl-veil"
          style={{ transform: `translateX(${Math.round((veilX + OVERHANG) * 2) / 2}px)` }}
        />
      </div>
      <svg {...size} className="tl-above" role="presentation">
        <defs>
          <pattern
            id={hatch}
            width="6"
            height="6"
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)"
          >
            <line y2="6" />
          </pattern>
          <clipPath id={clip}>
            <rect x={-OVERHANG} y={-4} width={plotWidth + 2 * OVERHANG} height={frame.height + 8} />
          </clipPath>
        </defs>
        {children}
        {LAYERS_ABOVE.map((name) => (
          <g
            key={name}
            data-layer={name}
            clipPath={name === 'folds' ? `url(#${clip})` : undefined}
          />
        ))}
        {[...plotLayout.sketched, ...(computing === null ? [] : [computing])].map((stretch) => {
          const kind = stretch === computing ? 'computing' : 'sketched';
          const label = timelineTexts[lang][kind];
          return (
            <HatchedRegion
              key={kind + stretch.x}
              kind={kind}
              {...stretch}
              y={0}
              height={frame.veil}
              middle={frame.veil / 2}
              fill={hatch}
              text={estimateLabelWidth(label, frame.font) < stretch.width ? label : ''}
            />
          );
        })}
        {isHidden && (
          <HatchedRegion
            kind="hidden"
            x={plotWidth}
            y={isWide ? 20 : 0}
            width={width - plotWidth}
            height={isWide ? frame.veil - 20 : frame.height - 2}
            middle={frame.veil / 2}
            fill={hatch}
            text={
              isWide &&
              estimateLabelWidth(timelineTexts[lang].hidden, frame.font) < width - plotWidth
                ? timelineTexts[lang].hidden
                : '?'
            }
          />
        )}
      </svg>
    </div>
  );
}

interface HatchedRegionProps {
  readonly kind: 'hidden' | 'computing' | 'sketched';
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** The vertical center of the text. */
  readonly middle: number;
  /** The id of the hatch pattern. */
  readonly fill: string;
  readonly text: string;
}

/** A hatched part of the run that cannot be shown, labeled with the reason. */
function HatchedRegion({ kind, middle, fill, text, ...box }: HatchedRegionProps) {
  return (
    <g className={`tl-${kind}`}>
      <rect {...box} fill={`url(#${fill})`} />
      <text x={box.x + box.width / 2} y={middle + 4} textAnchor="middle">
        {text}
      </text>
    </g>
  );
}

interface LaneProps {
  readonly plotLayout: TimelineLayout;
  /** The current branch's letter; shown only when there are other branches. */
  readonly branch?: string | undefined;
  readonly lang: Lang;
}

/** The lane names, left of the lanes. A line of text is 12 px high, like a lane. */
export const LaneLabels = memo(function LaneLabels({ plotLayout, branch, lang }: LaneProps) {
  const labels = timelineTexts[lang];
  const { frame, ghosts } = plotLayout;
  const { bands, axisY, veil } = frame;
  const hasBands = axisY !== null && bands.top < veil;
  return (
    <div className="tl-lane-labels" aria-hidden="true">
      {branch !== undefined && ghosts.length > 0 && (
        <span className="tl-branch" style={{ top: 3 }}>
          {labels.branch(branch)}
        </span>
      )}
      {frame.lanes.map(({ lane, y }) => (
        <span key={lane} style={{ top: y - 6 }}>
          {lane === 'you' ? labels.you : (LANE_LABELS[lane]?.[lang] ?? lane)}
        </span>
      ))}
      {hasBands && (
        <span style={{ top: Math.round((bands.top + veil) / 2) - 6 }}>{labels.leaders}</span>
      )}
      {ghosts.map(({ name, y }) => (
        <span key={name} style={{ top: y - 6 }}>
          {labels.branch(name)}
        </span>
      ))}
    </div>
  );
});

interface PlayheadProps {
  readonly at: number;
  readonly step: number;
  readonly start: number;
  readonly stop: number;
  readonly x: number;
  /**
   * The playhead is outside the visible range. It is pinned to the edge so that it stays focusable.
   */
  readonly isBeyond?: boolean;
  /** The line's height in pixels; defaults to the CSS value. */
  readonly height?: number;
  readonly lang: Lang;
  readonly hasHandle: boolean;
}

/**
 * A slider without key handlers, because ← and → step through events everywhere. The plot below it
 * handles dragging.
 */
export function Playhead({ hasHandle, lang, x, ...props }: PlayheadProps) {
  const labels = timelineTexts[lang];
  const { at, step, start, stop, isBeyond = false, height } = props;
  return (
    <div
      className={isBeyond ? 'tl-playhead is-beyond' : 'tl-playhead'}
      role="slider"
      tabIndex={0}
      aria-label={labels.playhead}
      aria-orientation="horizontal"
      aria-valuemin={Math.floor(start)}
      aria-valuemax={Math.floor(Math.max(start, stop))}
      aria-valuenow={Math.floor(at)}
      aria-valuetext={labels.position(formatSeconds(at), formatCurrentEvent(step, lang))}
      style={{ transform: `translateX(${Math.round(x * 2) / 2}px)`, height }}
    >
      {hasHandle && (
        <svg viewBox="-6 0 12 14" width="12" height="14" aria-hidden="true">
          <path d="M-6 0h12v8l-6 6l-6 -6z" />
        </svg>
      )}
    </div>
  );
}

/** A ring around the hovered or focused mark. */
export function PreviewRing({
  target,
  plotLayout,
}: {
  target: TimelineTarget | null;
  plotLayout: TimelineLayout;
}) {
  const mark =
    plotLayout.marks[plotLayout.markIndexByEvent.get(getTargetEventId(target) ?? -1) ?? -1];
  return mark === undefined ? null : (
    <circle
      className="tl-preview"
      cx={mark.x + mark.width / 2}
      cy={mark.y + 0.5}
      r={8.5 * plotLayout.frame.scale}
    />
  );
}

/** Returns an element's width in whole pixels, or `initial` before it is mounted. */
export function useElementWidth(element: RefObject<HTMLElement | null>, initial: number): number {
  const [width, setWidth] = useState(initial);
  useLayoutEffect(() => {
    const target = element.current;
    if (target === null) return;
    const measure = () => setWidth(Math.max(1, Math.floor(getLayoutRect(target).width)));
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(target);
    return () => observer.disconnect();
  }, [element]);
  return width;
}

import { memo, type ReactNode, type RefObject, useId, useLayoutEffect, useState } from 'react';
import type { Lang } from '../../i18n/text';
import { formatSeconds } from '../../ui/axis';
import { rectOf } from '../../ui/size';
import { LAYERS_ABOVE, LAYERS_BELOW } from './draw';
import { LANE_LABELS } from './laneLabels';
import type { Layout } from './layout';
import { eventOf, type Target } from './targets';
import { newestEvent, texts, textWidth } from './texts';

/** The frame of the drawing, which React owns; the marks in its layers are drawn by `draw.ts`. */

interface CanvasProps {
  readonly canvas: RefObject<HTMLDivElement | null>;
  readonly drawn: Layout;
  readonly playheadX: number;
  /** A question hides what lies behind it. */
  readonly isHidden: boolean;
  readonly isWide: boolean;
  readonly lang: Lang;
  /** The ring around what is looked at. */
  readonly children: ReactNode;
}

/** Marks at the very end stand out by half their width. */
const OVERHANG = 10;

/**
 * The layers, the veil over what is still to come, and the hatch over what may not be seen yet. The veil is
 * no shape of the drawing but a box between two of them: it moves in every frame, and a shape that moves has
 * all the others laid out and painted again.
 */
export function Canvas({
  canvas,
  drawn,
  playheadX,
  isHidden,
  isWide,
  lang,
  children,
}: CanvasProps) {
  const [hatch, clip] = [useId(), useId()];
  const { frame, plotWidth, width, computing } = drawn;
  const size = { width, height: frame.height };
  const future = playheadX < plotWidth ? Math.max(playheadX, 0) : plotWidth + OVERHANG;
  return (
    // biome-ignore lint/a11y/useSemanticElements: HTML has no element for a group of shapes
    <div ref={canvas} className="tl-canvas" role="group" aria-label={texts[lang].marks}>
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
          style={{ transform: `translateX(${Math.round((future + OVERHANG) * 2) / 2}px)` }}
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
        {[...drawn.sketched, ...(computing === null ? [] : [computing])].map((stretch) => {
          const kind = stretch === computing ? 'computing' : 'sketched';
          const words = texts[lang][kind];
          return (
            <Unknown
              key={kind + stretch.x}
              kind={kind}
              {...stretch}
              y={0}
              height={frame.veil}
              middle={frame.veil / 2}
              fill={hatch}
              words={textWidth(words, frame.font) < stretch.width ? words : ''}
            />
          );
        })}
        {isHidden && (
          <Unknown
            kind="hidden"
            x={plotWidth}
            y={isWide ? 20 : 0}
            width={width - plotWidth}
            height={isWide ? frame.veil - 20 : frame.height - 2}
            middle={frame.veil / 2}
            fill={hatch}
            words={
              isWide && textWidth(texts[lang].hidden, frame.font) < width - plotWidth
                ? texts[lang].hidden
                : '?'
            }
          />
        )}
      </svg>
    </div>
  );
}

interface UnknownProps {
  readonly kind: 'hidden' | 'computing' | 'sketched';
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** Height of the words' middle. */
  readonly middle: number;
  /** Name of the hatch. */
  readonly fill: string;
  readonly words: string;
}

/** A stretch of the run of which nothing can be said, and why. */
function Unknown({ kind, middle, fill, words, ...box }: UnknownProps) {
  return (
    <g className={`tl-${kind}`}>
      <rect {...box} fill={`url(#${fill})`} />
      <text x={box.x + box.width / 2} y={middle + 4} textAnchor="middle">
        {words}
      </text>
    </g>
  );
}

interface LaneProps {
  readonly drawn: Layout;
  /** Letter of the branch on the stage; of use only beside others. */
  readonly branch?: string | undefined;
  readonly lang: Lang;
}

/** Names of the lanes, left of them; a line of text is 12 px high like a lane. */
export const LaneLabels = memo(function LaneLabels({ drawn, branch, lang }: LaneProps) {
  const words = texts[lang];
  const { frame, ghosts } = drawn;
  const { bands, axisY, veil } = frame;
  const hasBands = axisY !== null && bands.top < veil;
  return (
    <div className="tl-lane-labels" aria-hidden="true">
      {branch !== undefined && ghosts.length > 0 && (
        <span className="tl-branch" style={{ top: 3 }}>
          {words.branch(branch)}
        </span>
      )}
      {frame.lanes.map(({ lane, y }) => (
        <span key={lane} style={{ top: y - 6 }}>
          {lane === 'you' ? words.you : (LANE_LABELS[lane]?.[lang] ?? lane)}
        </span>
      ))}
      {hasBands && (
        <span style={{ top: Math.round((bands.top + veil) / 2) - 6 }}>{words.leaders}</span>
      )}
      {ghosts.map(({ name, y }) => (
        <span key={name} style={{ top: y - 6 }}>
          {words.branch(name)}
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
  /** It stands outside of what is in view; still reachable by keyboard, at the edge. */
  readonly isBeyond?: boolean;
  /** Of its line in pixels; without it the sheet says. */
  readonly height?: number;
  readonly lang: Lang;
  readonly hasHandle: boolean;
}

/**
 * A slider whose arrows are the page's own: ← and → step through events everywhere, so it needs no
 * keys of its own. Dragging belongs to the plot under it.
 */
export function Playhead({ hasHandle, lang, x, ...props }: PlayheadProps) {
  const words = texts[lang];
  const { at, step, start, stop, isBeyond = false, height } = props;
  return (
    <div
      className={isBeyond ? 'tl-playhead is-beyond' : 'tl-playhead'}
      role="slider"
      tabIndex={0}
      aria-label={words.playhead}
      aria-orientation="horizontal"
      aria-valuemin={Math.floor(start)}
      aria-valuemax={Math.floor(Math.max(start, stop))}
      aria-valuenow={Math.floor(at)}
      aria-valuetext={words.position(formatSeconds(at), newestEvent(step, lang))}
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

/** Around the mark that is looked at. */
export function PreviewRing({ target, drawn }: { target: Target | null; drawn: Layout }) {
  const mark = drawn.marks[drawn.holders.get(eventOf(target) ?? -1) ?? -1];
  return mark === undefined ? null : (
    <circle
      className="tl-preview"
      cx={mark.x + mark.width / 2}
      cy={mark.y + 0.5}
      r={8.5 * drawn.frame.scale}
    />
  );
}

/** Width of an element in whole pixels; `initial` until it stands on a page. */
export function useWidth(element: RefObject<HTMLElement | null>, initial: number): number {
  const [width, setWidth] = useState(initial);
  useLayoutEffect(() => {
    const target = element.current;
    if (target === null) return;
    const measure = () => setWidth(Math.max(1, Math.floor(rectOf(target).width)));
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(target);
    return () => observer.disconnect();
  }, [element]);
  return width;
}

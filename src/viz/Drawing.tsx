/** The SVG frame for figures and panels, with keyboard navigation between marks. */

import './drawing.css';
import {
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  useCallback,
  useEffect,
  useLayoutEffect,
  useRef,
} from 'react';
import { findNearestMark, getArrowDirection, makeTabStop } from '../hooks/arrowNavigation';
import type { FigureProps } from '../hooks/viewProps';
import { drawMarks } from './drawMarks';
import type { Canvas } from './marks';
import { type HandleListener, useHandles } from './useHandles';

interface DrawingProps<M> {
  readonly className: string;
  readonly caption: string;
  /** The marks in unscaled units, with the size of their canvas. */
  readonly marks: M;
  readonly draw: (svg: SVGSVGElement, marks: M) => void;
  /** Scales everything uniformly, for projectors. */
  readonly scale: number;
  readonly onSelect: (id: string | null) => void;
  /** Learns of every use of a handle, also of one without an action. */
  readonly onHandle?: HandleListener | undefined;
  readonly onControl?: FigureProps['onControl'];
  /** How much the arrow keys prefer a mark straight ahead to a nearer one at the side. */
  readonly offAxisWeight?: number;
  readonly children?: ReactNode;
}

/** React owns the SVG element; D3 draws the marks. */
export function Drawing<M extends { readonly width: number; readonly height: number }>(
  props: DrawingProps<M>,
) {
  const { className, caption, draw, scale, onSelect, children } = props;
  const svg = useRef<SVGSVGElement>(null);
  const { canvas: marks, svgProps } = useHandles(
    svg,
    props.marks,
    scale,
    props.onHandle,
    props.onControl,
  );
  useLayoutEffect(() => {
    if (svg.current !== null) draw(svg.current, marks);
  }, [draw, marks]);
  const roving = useRovingFocus(svg, onSelect, props.offAxisWeight);
  return (
    // biome-ignore lint/a11y/useSemanticElements: an SVG cannot be a fieldset; the marks inside are the buttons
    <svg
      ref={svg}
      className={className}
      role="group"
      aria-label={caption}
      width={marks.width * scale}
      height={marks.height * scale}
      viewBox={`0 0 ${marks.width} ${marks.height}`}
      {...roving}
      {...svgProps}
    >
      {children}
    </svg>
  );
}

/** A drawing with a line under it that explains the selected mark. */
export function CaptionedDrawing({
  selection,
  ...props
}: Omit<DrawingProps<Canvas>, 'draw' | 'className'> & { readonly selection: string | null }) {
  const selected = props.marks.marks.find(({ target }) => target?.entity === selection);
  return (
    <div className="sheets live">
      <Drawing className="sheets-drawing" {...props} draw={drawMarks} />
      <p aria-live="polite">{selected?.target?.label}</p>
    </div>
  );
}

/**
 * One Tab stop per drawing: arrows move to the nearest mark in that direction, Enter or Space
 * selects, and Escape leaves. Marks are the buttons with `data-entity`. In-flight messages are
 * pointer-only; keyboard users reach their events on the timeline.
 */
function useRovingFocus(
  svg: RefObject<SVGSVGElement | null>,
  onSelect: (id: string | null) => void,
  offAxisWeight = 2,
) {
  const focusedId = useRef<string | null>(null);

  // After each draw, exactly one mark is reachable with Tab. New marks have no Tab stop, so nothing
  // needs to change while the current one still exists.
  const tabStop = useRef<SVGGElement | null>(null);
  useEffect(() => {
    const { current: before } = tabStop;
    const focusedEntity = focusedId.current ?? before?.dataset.entity;
    if (before?.isConnected === true && before.dataset.entity === focusedEntity) return;
    const marks = queryMarks(svg.current);
    tabStop.current =
      marks.find((mark) => mark.dataset.entity === focusedEntity) ?? marks[0] ?? null;
    makeTabStop(marks, tabStop.current ?? undefined);
  });

  const onKeyDown = useCallback(
    (event: KeyboardEvent<SVGSVGElement>) => {
      const mark = findMark(event.target);
      if (mark === null) return;
      const step = getArrowDirection(event.key);
      if (step !== undefined && !event.altKey && !event.shiftKey) {
        const next = findNearestMark(queryMarks(svg.current), mark, step, {
          bodySelector: BODY_SELECTOR,
          offAxisWeight,
        });
        event.preventDefault();
        event.stopPropagation();
        if (next !== null) {
          focusedId.current = next.dataset.entity ?? null;
          mark.setAttribute('tabindex', '-1');
          next.setAttribute('tabindex', '0');
          tabStop.current = next;
          next.focus();
        }
      } else if (event.key === 'Enter' || event.key === ' ') {
        event.preventDefault();
        event.stopPropagation();
        onSelect(mark.dataset.entity ?? null);
      } else if (event.key === 'Escape') {
        mark.blur();
      }
    },
    [svg, onSelect, offAxisWeight],
  );

  const onClick = useCallback(
    (event: { target: EventTarget }) => {
      const mark = findMark(event.target);
      if (mark === null) return;
      focusedId.current = mark.dataset.entity ?? null;
      onSelect(focusedId.current);
    },
    [onSelect],
  );

  return { onKeyDown, onClick };
}

const BODY_SELECTOR = '.body, .plate, rect';

function queryMarks(svg: SVGSVGElement | null): SVGGElement[] {
  return svg === null ? [] : [...svg.querySelectorAll<SVGGElement>('[data-entity][role="button"]')];
}

export function findMark(target: EventTarget): SVGGElement | null {
  return target instanceof Element ? target.closest<SVGGElement>('g[data-entity]') : null;
}

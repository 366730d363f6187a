/** The parts of the timeline that load right after the first picture. */

import { type PointerEvent, useRef } from 'react';
import { getPointerPosition } from '../../hooks/useSize';
import type { Lang } from '../../i18n/text';
import { setAttrs, setTexts } from '../../viz/svg';
import { roundPixel, selectLayer } from './drawTimeline';
import { computeEmphasis, drawEmphasis } from './emphasis';
import type { GhostGlyph, GhostMark, GhostRow } from './ghosts';
import { HoverCard } from './HoverCard';
import { drawSigns, placeOctagons, placeSigns } from './signs';
import { timelineTexts } from './texts';
import type { TimelineLayout } from './timelineLayout';

export const timelineExtras = {
  HoverCard,
  Overview,
  ZoomControls,
  drawEmphasis,
  drawGhosts,
  drawSigns,
  computeEmphasis,
  placeOctagons,
  placeSigns,
};
export type TimelineExtras = typeof timelineExtras;

interface OverviewProps {
  /** The visible range, as fractions (0 to 1) of the whole run. */
  readonly from: number;
  readonly to: number;
  readonly width: number;
  /** Starts the view at a fraction of the run. */
  onPan(fraction: number): void;
}

/** A thin, draggable bar above the plot that shows which part of the run is in view. */
function Overview({ from, to, width, onPan }: OverviewProps) {
  const grabOffset = useRef<number | null>(null);
  const getFraction = (event: PointerEvent<HTMLElement>) =>
    getPointerPosition(event.currentTarget, event).x / width;
  return (
    <div
      className="tl-overview"
      aria-hidden="true"
      style={{ width }}
      onPointerDown={(event) => {
        event.stopPropagation();
        event.currentTarget.setPointerCapture(event.pointerId);
        const fraction = getFraction(event);
        // A press outside the visible range centers the view there.
        grabOffset.current = fraction >= from && fraction <= to ? fraction - from : (to - from) / 2;
        onPan(fraction - grabOffset.current);
      }}
      onPointerMove={(event) => {
        event.stopPropagation();
        if (grabOffset.current !== null) onPan(getFraction(event) - grabOffset.current);
      }}
      onPointerUp={() => {
        grabOffset.current = null;
      }}
      onPointerCancel={() => {
        grabOffset.current = null;
      }}
    >
      <span style={{ left: from * width, width: Math.max(8, (to - from) * width) }} />
    </div>
  );
}

interface ZoomProps {
  readonly isFit: boolean;
  readonly lang: Lang;
  onZoom(factor: number): void;
  onFit(): void;
}

const ICONS = {
  out: 'M-5 0h10',
  in: 'M-5 0h10M0 -5v10',
  fit: 'M-6 -5v10M6 -5v10M-3 0h6M-1 -2l-2 2l2 2M1 -2l2 2l-2 2',
};

/** Zoom buttons for users without a mouse wheel. */
function ZoomControls({ isFit, lang, onZoom, onFit }: ZoomProps) {
  const labels = timelineTexts[lang];
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms
    <div className="tl-zoom" role="group" aria-label={labels.zoom}>
      <ZoomButton
        name={labels.zoomOut}
        shortcut="−"
        icon="out"
        isDisabled={isFit}
        onPress={() => onZoom(1 / 1.6)}
      />
      <ZoomButton
        name={labels.zoomIn}
        shortcut="+"
        icon="in"
        isDisabled={false}
        onPress={() => onZoom(1.6)}
      />
      <ZoomButton name={labels.fit} shortcut="0" icon="fit" isDisabled={isFit} onPress={onFit} />
    </div>
  );
}

interface ButtonProps {
  readonly name: string;
  /** The key that does the same while the plot has focus. */
  readonly shortcut: string;
  readonly icon: keyof typeof ICONS;
  readonly isDisabled: boolean;
  onPress(): void;
}

function ZoomButton({ name, shortcut, icon, isDisabled, onPress }: ButtonProps) {
  return (
    <button
      type="button"
      className="tl-button"
      aria-label={name}
      title={`${name} (${shortcut})`}
      aria-disabled={isDisabled}
      onClick={isDisabled ? undefined : onPress}
    >
      <svg viewBox="-16 -16 32 32" width="32" height="32" aria-hidden="true">
        <path d={ICONS[icon]} />
      </svg>
    </button>
  );
}

/** Paths relative to the mark's position, for a lane 12 px high. */
const GLYPHS: Readonly<Record<GhostGlyph, string>> = {
  action: 'm0 -3l3 5h-6z',
  loss: 'm-2 -2l4 4m0 -4l-4 4',
  decision: 'm0 -3l3 3l-3 3l-3 -3z',
  tick: 'm0 -2v4',
};
/** Leader bands are at the bottom of the lane, clear of the marks. */
const BAND_OFFSET = 3;
const BAND_HEIGHT = 3;

/** The hit area is as tall as the lane, for the pointer and the focus ring. */
const HIT_AREA_START = 'M0 -6';

/**
 * Draws each other branch as one group: a thin line, leader bands, and all marks as a single path.
 */
function drawGhosts(
  canvas: HTMLElement,
  { branchRows, plotWidth }: TimelineLayout,
  lang: Lang,
): void {
  const rows = selectLayer(canvas, 'ghosts')
    .selectAll<SVGGElement, GhostRow>('.tl-ghost')
    .data(branchRows, ({ name }) => name)
    .join((enter) => {
      const group = enter.append('g');
      group.attr('role', 'button').attr('tabindex', -1);
      group.append('path').attr('class', 'tl-ghost-bg');
      group.append('g').attr('class', 'tl-ghost-bands');
      group.append('path').attr('class', 'tl-ghost-line');
      group.append('path').attr('class', 'tl-ghost-marks');
      group.append('path').attr('class', 'tl-ghost-fork');
      group.append('text').attr('text-anchor', 'end').attr('y', 2);
      return group;
    })
    .call(setAttrs, {
      class: 'tl-ghost',
      'data-branch': ({ name }) => name,
      'aria-label': ({ name, label }) => timelineTexts[lang].goToBranch(name, label),
      transform: ({ y }) => `translate(0 ${y})`,
    });
  rows.select('.tl-ghost-bg').call(setAttrs, { d: `${HIT_AREA_START}H${plotWidth}v12H0z` });
  rows
    .select('text')
    .call(setAttrs, { x: ({ textX }) => roundPixel(textX) })
    .call(setTexts, ({ text }) => text);
  rows
    .select('.tl-ghost-line')
    .call(setAttrs, { d: ({ left, right }) => `M${roundPixel(left)} 0.5H${roundPixel(right)}` });
  rows
    .select('.tl-ghost-marks')
    .call(setAttrs, { d: ({ marks }) => marks.map(getGlyphPath).join('') });
  rows.select('.tl-ghost-fork').call(setAttrs, {
    d: ({ divergenceX }) => (divergenceX === null ? '' : `M${roundPixel(divergenceX)} -5v10`),
  });
  rows
    .select('.tl-ghost-bands')
    .selectAll<SVGRectElement, GhostRow['bands'][number]>('rect')
    .data(({ bands }) => bands)
    .join('rect')
    .call(setAttrs, {
      class: ({ tint }) => `tl-term-${tint}`,
      x: ({ x }) => roundPixel(x),
      y: BAND_OFFSET,
      width: ({ width }) => roundPixel(Math.max(width, 1)),
      height: BAND_HEIGHT,
    });
}

function getGlyphPath({ x, glyph }: GhostMark): string {
  return `M${roundPixel(x)} 0.5${GLYPHS[glyph]}`;
}

import { type PointerEvent, useRef } from 'react';
import type { Lang } from '../../i18n/text';
import { pointIn } from '../../ui/size';
import { attrs, say } from '../../ui/svg';
import { layerOf, round } from './draw';
import { drawEmphasis, emphasise } from './emphasis';
import type { GhostGlyph, GhostMark, GhostRow } from './ghosts';
import { HoverCard } from './hoverCard';
import type { Layout } from './layout';
import { drawSigns, placeOctagons, placeSigns } from './signs';
import { texts } from './texts';

/** What the first picture can do without; fetched right after it stands. */

export const extras = {
  HoverCard,
  Overview,
  ZoomControls,
  drawEmphasis,
  drawGhosts,
  drawSigns,
  emphasise,
  placeOctagons,
  placeSigns,
};
export type Extras = typeof extras;

interface OverviewProps {
  /** What is in view, as shares 0 … 1 of the whole run. */
  readonly from: number;
  readonly to: number;
  readonly width: number;
  /** Starts the view at a share. */
  onPan(share: number): void;
}

/** A thin line over the plot: which part of the run is in view. It can be taken and moved. */
function Overview({ from, to, width, onPan }: OverviewProps) {
  const grip = useRef<number | null>(null);
  const shareAt = (event: PointerEvent<HTMLElement>) =>
    pointIn(event.currentTarget, event).x / width;
  return (
    <div
      className="tl-overview"
      aria-hidden="true"
      style={{ width }}
      onPointerDown={(event) => {
        event.stopPropagation();
        event.currentTarget.setPointerCapture(event.pointerId);
        const share = shareAt(event);
        // Pressed beside the shown part, it comes there.
        grip.current = share >= from && share <= to ? share - from : (to - from) / 2;
        onPan(share - grip.current);
      }}
      onPointerMove={(event) => {
        event.stopPropagation();
        if (grip.current !== null) onPan(shareAt(event) - grip.current);
      }}
      onPointerUp={() => {
        grip.current = null;
      }}
      onPointerCancel={() => {
        grip.current = null;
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

/** Closer, farther, everything: for whoever has no wheel. */
function ZoomControls({ isFit, lang, onZoom, onFit }: ZoomProps) {
  const words = texts[lang];
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms
    <div className="tl-zoom" role="group" aria-label={words.zoom}>
      <ZoomButton
        name={words.zoomOut}
        cap="−"
        icon="out"
        isOff={isFit}
        onPress={() => onZoom(1 / 1.6)}
      />
      <ZoomButton name={words.zoomIn} cap="+" icon="in" isOff={false} onPress={() => onZoom(1.6)} />
      <ZoomButton name={words.fit} cap="0" icon="fit" isOff={isFit} onPress={onFit} />
    </div>
  );
}

interface ButtonProps {
  readonly name: string;
  /** The key that does it while the focus is on the plot. */
  readonly cap: string;
  readonly icon: keyof typeof ICONS;
  readonly isOff: boolean;
  onPress(): void;
}

function ZoomButton({ name, cap, icon, isOff, onPress }: ButtonProps) {
  return (
    <button
      type="button"
      className="tl-button"
      aria-label={name}
      title={`${name} (${cap})`}
      aria-disabled={isOff}
      onClick={isOff ? undefined : onPress}
    >
      <svg viewBox="-16 -16 32 32" width="32" height="32" aria-hidden="true">
        <path d={ICONS[icon]} />
      </svg>
    </button>
  );
}

/** Strokes relative to the mark's place, made for a lane of 12 px. */
const GLYPHS: Readonly<Record<GhostGlyph, string>> = {
  deed: 'm0 -3l3 5h-6z',
  loss: 'm-2 -2l4 4m0 -4l-4 4',
  decision: 'm0 -3l3 3l-3 3l-3 -3z',
  tick: 'm0 -2v4',
};
/** Tints lie at the foot of the lane, clear of the marks. */
const BAND_OFFSET = 3;
const BAND_HEIGHT = 3;

/** As tall as the lane, so that the pointer and the focus find it. */
const HIT = 'M0 -6';

/** Other branches, one group each: a hairline, tints of who led, and all marks as a single path. */
function drawGhosts(canvas: HTMLElement, { ghosts, plotWidth }: Layout, lang: Lang): void {
  const rows = layerOf(canvas, 'ghosts')
    .selectAll<SVGGElement, GhostRow>('.tl-ghost')
    .data(ghosts, ({ name }) => name)
    .join((enter) => {
      const fresh = enter.append('g');
      fresh.attr('role', 'button').attr('tabindex', -1);
      fresh.append('path').attr('class', 'tl-ghost-ground');
      fresh.append('g').attr('class', 'tl-ghost-bands');
      fresh.append('path').attr('class', 'tl-ghost-line');
      fresh.append('path').attr('class', 'tl-ghost-marks');
      fresh.append('path').attr('class', 'tl-ghost-parting');
      fresh.append('text').attr('text-anchor', 'end').attr('y', 2);
      return fresh;
    })
    .call(attrs, {
      class: 'tl-ghost',
      'data-branch': ({ name }) => name,
      'aria-label': ({ name, label }) => texts[lang].ghost(name, label),
      transform: ({ y }) => `translate(0 ${y})`,
    });
  rows.select('.tl-ghost-ground').call(attrs, { d: `${HIT}H${plotWidth}v12H0z` });
  rows
    .select('text')
    .call(attrs, { x: ({ textX }) => round(textX) })
    .call(say, ({ text }) => text);
  rows
    .select('.tl-ghost-line')
    .call(attrs, { d: ({ left, right }) => `M${round(left)} 0.5H${round(right)}` });
  rows.select('.tl-ghost-marks').call(attrs, { d: ({ marks }) => marks.map(glyphAt).join('') });
  rows
    .select('.tl-ghost-parting')
    .call(attrs, { d: ({ partsAt }) => (partsAt === null ? '' : `M${round(partsAt)} -5v10`) });
  rows
    .select('.tl-ghost-bands')
    .selectAll<SVGRectElement, GhostRow['bands'][number]>('rect')
    .data(({ bands }) => bands)
    .join('rect')
    .call(attrs, {
      class: ({ tint }) => `tl-term-${tint}`,
      x: ({ x }) => round(x),
      y: BAND_OFFSET,
      width: ({ width }) => round(Math.max(width, 1)),
      height: BAND_HEIGHT,
    });
}

function glyphAt({ x, glyph }: GhostMark): string {
  return `M${round(x)} 0.5${GLYPHS[glyph]}`;
}

/** Sizes and positions of the parts of the gate figure, for wide and narrow screens. */

import type { FigureProps } from '../../../hooks/viewProps';
import { FLAG_NAMES, type FlagName } from '../../../sim/apiserver/commandLine';
import type { GateView } from '../../../sim/apiserver/gateView';
import { type Area, type Point, STRIPE_WIDTH } from '../clusterMarks';
import { FEATURED_FLAGS, type GateTexts } from './gateTexts';

export interface GateLayoutInput
  extends Pick<FigureProps, 'size' | 'bounds' | 'show' | 'selection'> {
  readonly gate: GateView;
  readonly allLayers: ReadonlySet<string>;
  /** The state that the figure is animating toward; null = no animation. */
  readonly next: { readonly gate: GateView; readonly share: number } | null;
  readonly texts: GateTexts;
}

export const FIGURE_STAGES = [
  'authentication',
  'authorization',
  'mutation',
  'validation',
  'admission',
  'storage',
] as const;
export type FigureStage = (typeof FIGURE_STAGES)[number];

/**
 * Font sizes and heights: `head` is the space above the server, `pipeline` and `pipelineWithNotes`
 * hold the stages, and `foot` holds the response.
 */
const SIZE_PRESETS = {
  large: {
    type: { name: 20, small: 14, note: 17, verdict: 28, output: 17 },
    ...{
      radius: 20,
      card: 200,
      head: 36,
      row: 50,
      single: 80,
      pipeline: 140,
      pipelineWithNotes: 216,
      foot: 112,
    },
  },
  small: {
    type: { name: 14, small: 12, note: 12, verdict: 20, output: 14 },
    ...{
      radius: 14,
      card: 168,
      head: 26,
      row: 34,
      single: 52,
      pipeline: 96,
      pipelineWithNotes: 148,
      foot: 84,
    },
  },
  narrow: {
    type: { name: 14, small: 12, note: 12, verdict: 17, output: 12 },
    ...{
      radius: 10,
      card: 0,
      head: 80,
      row: 31,
      single: 48,
      pipeline: 188,
      pipelineWithNotes: 188,
      foot: 78,
    },
  },
};
const NARROW_WIDTH = 620;
/** Fractions of the width, spaced so that each stage's labels fit. */
const HORIZONTAL_POSITIONS = {
  stages: [0.09, 0.235, 0.365, 0.51, 0.695, 0.91],
  server: 0.805,
  store: 0.82,
};
/** For phones: pixels from the start of the pipeline. */
const VERTICAL_OFFSETS = { stages: [17, 48, 75, 102, 133, 172], server: 150, store: 156 };

/**
 * Scales the figure down if even its smallest preset does not fit, so that nothing is hidden under
 * the lesson's answer choices.
 */
export function getGateScale(
  { width, height }: Area,
  allLayers: ReadonlySet<string>,
  show = allLayers,
): number {
  const isNarrow = width < NARROW_WIDTH;
  const preset = isNarrow ? SIZE_PRESETS.narrow : SIZE_PRESETS.small;
  const { head, single, pipeline, pipelineWithNotes, foot } = preset;
  const requiredHeight =
    head +
    (hasFlagLayers(allLayers) ? single + pipeline : pipelineWithNotes) +
    foot +
    12 +
    getExtraFlagHeight(show, preset);
  return Math.max(0.5, Math.min(1, height / requiredHeight, isNarrow ? 1 : width / 760));
}

/** Returns the height that several flags above the stages need beyond that of a single flag. */
function getExtraFlagHeight(
  show: ReadonlySet<string>,
  { row, single }: typeof SIZE_PRESETS.small,
): number {
  const rows = show.has('stations') ? Math.ceil(getFlagsInLayers(show).length / 2) : 0;
  return Math.max(0, rows * row - single);
}

function getFlagsInLayers(layers: ReadonlySet<string>): FlagName[] {
  const named = FLAG_NAMES.filter((name) => layers.has(name));
  return layers.has('switches') ? [...new Set([...FEATURED_FLAGS, ...named])] : named;
}

function hasFlagLayers(layers: ReadonlySet<string>): boolean {
  return getFlagsInLayers(layers).length > 0;
}

/**
 * Returns the flags in the step's layers. A single flag is replaced by one that was just changed.
 */
function getVisibleFlags({ show, gate }: GateLayoutInput): FlagName[] {
  const named = getFlagsInLayers(show);
  const changedFlag = [...named, ...FLAG_NAMES].find((name) => gate.changedFlags.includes(name));
  return named.length === 1 && changedFlag !== undefined ? [changedFlag] : named;
}

/** Layers that Explore keeps. The others only illustrate one sentence. */
const PERSISTENT_LAYERS = ['rights', 'quota', 'names', 'file', ...FLAG_NAMES];

/**
 * Returns the layers of a step that Explore shows, including the stages as soon as there is a
 * request.
 */
export function getExploreLayers(step: readonly string[], { trace }: GateView): Set<string> {
  if (trace === null && step.join() === 'switches') return new Set(step);
  return new Set([
    'stations',
    'request',
    ...step.filter((layer) => PERSISTENT_LAYERS.includes(layer)),
  ]);
}

export type GateGeometry = ReturnType<typeof computeGeometry>;

export function computeGeometry(input: GateLayoutInput) {
  const { bounds, allLayers, show } = input;
  const isNarrow = bounds.width < NARROW_WIDTH;
  const isLarge =
    bounds.width >= 940 && bounds.height >= 396 + getExtraFlagHeight(show, SIZE_PRESETS.large);
  const preset = SIZE_PRESETS[isNarrow ? 'narrow' : isLarge ? 'large' : 'small'];
  const { type, radius, card } = preset;
  const names = getVisibleFlags(input);
  const [showsStages, hasMany] = [show.has('stations'), names.length > 1];
  const x = bounds.x + (isNarrow || !showsStages ? 0 : card + 24);
  const width = bounds.x + bounds.width - x;
  const columns = hasMany && (showsStages || !isNarrow) ? 2 : 1;
  const rows = Math.ceil(names.length / columns);
  const head = showsStages ? preset.head : SIZE_PRESETS.large.head;
  const standaloneRowHeight = Math.min(84, (bounds.height - head - 24) / rows);
  const row = showsStages ? (hasMany ? preset.row : preset.single) : standaloneRowHeight;
  const pad = isLarge ? 10 : 4;
  const flagsHeight = rows === 0 ? 0 : rows * row + pad;
  const pipelineHeight = showsStages
    ? hasFlagLayers(allLayers)
      ? preset.pipeline
      : preset.pipelineWithNotes
    : pad - 3;
  const foot = hasMany && !showsStages ? 0 : preset.foot;
  const top =
    bounds.y + Math.max(4, (bounds.height - head - flagsHeight - pipelineHeight - foot) / 2);
  const fullArea = { x, y: top + head, width, height: flagsHeight + pipelineHeight };
  const start = fullArea.y + flagsHeight;
  const rail = start + preset.pipeline - radius * 1.6;
  const serverSize = isNarrow
    ? { height: flagsHeight + VERTICAL_OFFSETS.server }
    : { width: width * HORIZONTAL_POSITIONS.server };
  const server = showsStages ? { ...fullArea, ...serverSize } : fullArea;
  const store = isNarrow
    ? {
        x,
        y: start + VERTICAL_OFFSETS.store,
        width,
        height: pipelineHeight - VERTICAL_OFFSETS.store,
      }
    : {
        x: x + width * HORIZONTAL_POSITIONS.store,
        y: start,
        width: width * (1 - HORIZONTAL_POSITIONS.store),
        height: pipelineHeight,
      };
  const half = width / 2 - 4;
  const cardHeight = isLarge ? 108 : 92;
  const sender = isNarrow
    ? { x, y: top, width: show.has('file') ? half : width, height: 58 }
    : {
        x: bounds.x,
        y: Math.min(rail + cardHeight / 2, start + pipelineHeight) - cardHeight,
        width: card,
        height: cardHeight,
      };
  /** Position 0 is the request's start, followed by the stages and its final position. */
  function at(position: number): Point {
    if (!isNarrow)
      return {
        x:
          position === 0
            ? bounds.x + card
            : x + width * (HORIZONTAL_POSITIONS.stages[position - 1] ?? 1.04),
        y: rail,
      };
    const first = flagsHeight === 0 ? top + sender.height : start;
    return {
      x: x + 30,
      y:
        position === 0
          ? first
          : start + (VERTICAL_OFFSETS.stages[position - 1] ?? pipelineHeight + 14),
    };
  }
  const radiusAt = (position: number) =>
    FIGURE_STAGES[position - 1] === 'mutation' ? radius * 0.55 : radius;
  const inset = STRIPE_WIDTH + (isNarrow && columns > 1 ? 0 : pad);
  return {
    ...{ isNarrow, type, radius, radiusAt, server, store, sender, at },
    switches: {
      x: x + inset,
      y: fullArea.y + pad,
      width: server.width - 2 * inset,
      names,
      columns,
      row,
    },
    file: isNarrow
      ? { ...sender, x: x + half + 8 }
      : { x: bounds.x, y: isLarge ? fullArea.y : top, width: card, height: cardHeight - 20 },
    answer: { x, y: start + pipelineHeight + pad, width },
  };
}

export function moveAlongRail({ isNarrow }: GateGeometry, { x, y }: Point, by: number): Point {
  return isNarrow ? { x, y: y + by } : { x: x + by, y };
}

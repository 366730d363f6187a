import type { FigureProps } from '../../hooks/viewProps';
import { type Figure, findFigure } from '../../scenario/figures';
import type { LayoutVariant, Size } from '../../scenario/panel';
import type { LessonStep, Scenario } from '../../scenario/types';
import type { Area } from '../../viz/geometry';

export interface LessonLayout extends LessonAreas {
  /** The part of the stage that the figure and the options share. */
  readonly size: Size;
  readonly choicesPlacement: Figure['choicesPlacement'];
  /** "In a real cluster" has a column beside the figure. Otherwise it is folded below it. */
  readonly hasSidePanel: boolean;
  /** Absent if no step has the layer `statechart`. */
  readonly statechart?: StatechartArea;
}

export interface StatechartArea extends Area {
  /** Unless the statechart has a column of its own, it takes turns with what else is there. */
  readonly placement: 'own-column' | 'side-panel' | 'for-options';
}

/**
 * Lays out a whole lesson. It takes no step, so the figure cannot move between steps: whatever one
 * step needs, such as a row of options, is left free in all of them.
 */
export function layoutLesson(
  stage: Size,
  scenario: Pick<Scenario, 'figure' | 'lesson'>,
  { isProjector = false, isPresenting = false } = {},
): LessonLayout {
  const layout = layoutFigure(stage, scenario, isProjector, isPresenting);
  return scenario.lesson.some(showsStatechart) ? addStatechart(layout, stage, isProjector) : layout;
}

function layoutFigure(
  stage: Size,
  { figure, lesson }: Pick<Scenario, 'figure' | 'lesson'>,
  isProjector: boolean,
  isPresenting: boolean,
): LessonLayout {
  const { choicesPlacement = 'beside', fillsStage = false } = findFigure(figure ?? '') ?? {};
  const hasQuestions = lesson.some(({ ask }) => ask !== null);
  const hasSideRoom = !isProjector && !isPresenting && stage.width >= MIN_SIDE_PANEL_STAGE_WIDTH;
  if (hasSideRoom && needsSidePanel(lesson)) {
    const areas = layoutBesidePanel(stage, hasQuestions, figure === 'ring');
    return { ...areas, choicesPlacement: 'below', hasSidePanel: true };
  }
  const endsWithOptions = hasQuestions && choicesPlacement === 'below';
  const size = lesson.some(hasRealBlocks) ? getStageAboveFold(stage, endsWithOptions) : stage;
  const { bounds, aside } = layoutLessonAreas(size, choicesPlacement, isProjector);
  return {
    size,
    bounds: fillsStage && !hasQuestions ? extendToStage(bounds, size) : bounds,
    aside,
    choicesPlacement,
    hasSidePanel: false,
  };
}

function showsStatechart(step: LessonStep | undefined): boolean {
  return step?.scene?.show.includes('statechart') ?? false;
}

/** Returns where a step shows the statechart. On a phone, it gives way to a question's options. */
export function findStatechartArea(
  { statechart }: LessonLayout,
  lesson: readonly LessonStep[],
  step: number,
): StatechartArea | null {
  if (statechart === undefined || !showsStatechart(lesson[step])) return null;
  const hasOptions = lesson[step]?.ask != null || lesson[step - 1]?.ask != null;
  return statechart.placement === 'for-options' && hasOptions ? null : statechart;
}

/** `share` is of the stage's width; see lessonStatechart.css. The others are in pixels. */
const STATECHART = { share: 0.28, margin: 12, foldedTitle: 32 };

function addStatechart(layout: LessonLayout, stage: Size, isProjector: boolean): LessonLayout {
  if (stage.width < PHONE.maxWidth)
    return { ...layout, statechart: { ...layout.aside, placement: 'for-options' } };
  const { share, margin, foldedTitle } = STATECHART;
  const x = layout.hasSidePanel ? layout.size.width : Math.round(stage.width * (1 - share));
  const placeAbove = (bottom: number): StatechartArea => ({
    x,
    y: margin,
    width: stage.width - x - margin,
    height: bottom - margin,
    placement: layout.hasSidePanel ? 'side-panel' : 'own-column',
  });
  if (layout.hasSidePanel) return { ...layout, statechart: placeAbove(stage.height - foldedTitle) };
  if (layout.choicesPlacement === 'beside' && stage.width >= DESKTOP.minWidth && !isProjector) {
    const areas = layoutLessonAreas({ ...layout.size, width: x }, 'beside', true);
    return { ...layout, ...areas, statechart: placeAbove(stage.height - margin) };
  }
  const { bounds, aside } = layoutLessonAreas(layout.size, 'below', true);
  const gap = margin + (layout.choicesPlacement === 'beside' ? NUMBERS_BUTTON_WIDTH : 0);
  return {
    ...layout,
    bounds: { ...bounds, width: x - bounds.x - gap },
    aside,
    choicesPlacement: 'below',
    statechart: placeAbove(bounds.height),
  };
}

export function hasRealBlocks({ real = [] }: LessonStep): boolean {
  return real.length > 0;
}

/**
 * YAML is read beside its picture. A few commands are not worth a column in every step, and neither
 * is material that would leave it empty for more than the first step.
 */
function needsSidePanel(lesson: readonly LessonStep[]): boolean {
  if (!lesson.slice(0, 2).some(hasRealBlocks)) return false;
  const steps = lesson.filter(hasRealBlocks);
  const hasYaml = steps.some(({ real = [] }) => real.some(({ object }) => object !== undefined));
  return steps.length * 2 >= lesson.length || (hasYaml && steps.length * 3 >= lesson.length);
}

/**
 * Divides the lesson area, identically for all steps: the figure goes in `bounds`, and options and
 * notes go in `aside`, beside or below it.
 */
export interface LessonAreas {
  readonly bounds: FigureProps['bounds'];
  readonly aside: FigureProps['bounds'];
}

/** In pixels. The margins match those in the drawings. */
const DESKTOP = { minWidth: 1_280, margin: 120, aside: 384, gap: 112, minFigureWidth: 704 };
/** A wider figure would show more detail than fits in the projector's large text. */
const PROJECTOR = { margin: 24, gap: 64, maxFigureWidth: 592 };
const PHONE = { maxWidth: 640, margin: 16, aside: 192, edge: 28 };
/** A row of options below the figure. */
const OPTIONS_ROW = { height: 64, edge: 16 };

/** The projector's large text needs the narrow margins at any width. */
export function layoutLessonAreas(
  { width, height }: Size,
  choicesPlacement: Figure['choicesPlacement'],
  isProjector = false,
): LessonAreas {
  if (width < PHONE.maxWidth) {
    const horizontal = { x: PHONE.margin, width: width - 2 * PHONE.margin };
    const top = Math.max(0, height - PHONE.aside - PHONE.edge);
    return {
      bounds: { ...horizontal, y: 0, height: top },
      aside: { ...horizontal, y: top + 8, height: height - top - 8 - PHONE.edge },
    };
  }
  const isTight = isProjector || width < DESKTOP.minWidth;
  const margin = isTight ? PROJECTOR.margin : DESKTOP.margin;
  const contentWidth = width - 2 * margin;
  if (choicesPlacement === 'below') {
    const top = height - OPTIONS_ROW.height - 2 * OPTIONS_ROW.edge;
    return {
      bounds: { x: margin, y: 0, width: contentWidth, height: top },
      aside: {
        x: margin,
        y: top + OPTIONS_ROW.edge,
        width: contentWidth,
        height: OPTIONS_ROW.height,
      },
    };
  }
  const figureWidth = isTight
    ? Math.min(PROJECTOR.maxFigureWidth, (contentWidth - PROJECTOR.gap) / 2)
    : Math.max(DESKTOP.minFigureWidth, contentWidth - DESKTOP.aside - DESKTOP.gap);
  const right = margin + contentWidth;
  const left = isTight
    ? right - figureWidth
    : Math.max(margin + figureWidth + DESKTOP.gap / 2, right - DESKTOP.aside);
  return {
    bounds: { x: margin, y: 0, width: figureWidth, height },
    aside: { x: left, y: 0, width: right - left, height },
  };
}

/** The figure's share of the width beside "In a real cluster" or the summary; see lessonPage.css. */
const FIGURE_SHARE = 0.62;
/** The ring draws clients and votes in its upper right corner, where the Numbers button also is. */
const NUMBERS_BUTTON_WIDTH = 64;
/** In a narrower window, "In a real cluster" is folded. */
const MIN_SIDE_PANEL_STAGE_WIDTH = 1_024;

/** Divides the area left of a side panel. A question's options go in a row below the figure. */
export function layoutBesidePanel(
  stage: Size,
  hasOptionsRow: boolean,
  avoidsNumbersButton = false,
): LessonAreas & { readonly size: Size } {
  const size = { width: Math.round(stage.width * FIGURE_SHARE), height: stage.height };
  const horizontal = { x: PROJECTOR.margin, width: size.width - 2 * PROJECTOR.margin };
  const top = size.height - OPTIONS_ROW.height - 2 * OPTIONS_ROW.edge;
  return {
    size,
    bounds: {
      ...horizontal,
      width: horizontal.width - (avoidsNumbersButton ? NUMBERS_BUTTON_WIDTH : 0),
      y: 0,
      height: hasOptionsRow ? top : size.height,
    },
    aside: { ...horizontal, y: top + OPTIONS_ROW.edge, height: OPTIONS_ROW.height },
  };
}

/**
 * The summary takes the side panel's column, or makes one if the lesson has none. On a phone it is
 * below the figure, in place of the options.
 */
export function layoutSummary(stage: Size, steps: LessonLayout): LessonLayout {
  if (steps.hasSidePanel) return steps;
  if (stage.width >= PHONE.maxWidth) return { ...steps, ...layoutBesidePanel(stage, false) };
  return { ...steps, bounds: { ...steps.bounds, height: stage.height - PHONE.edge } };
}

/** The height of a phone's stage that gives the summary's figure the size that it had in the steps. */
export function getSummaryStageHeight({ bounds }: LessonLayout): number {
  return bounds.height + PHONE.edge;
}

/** Extends a figure over the space of the options. On a phone, a folded panel's title stays free. */
function extendToStage(bounds: LessonAreas['bounds'], stage: Size): LessonAreas['bounds'] {
  const edge = stage.width < PHONE.maxWidth ? PHONE.edge : 0;
  // A figure that grows sideways stops short of the Numbers button.
  const width = Math.max(bounds.width, stage.width - 2 * bounds.x - 1.5 * NUMBERS_BUTTON_WIDTH);
  return { ...bounds, width, height: stage.height - bounds.y - edge };
}

/** The height of the folded title of "In a real cluster", less the margin of what is above it. */
const FOLDED_TITLE_HEIGHT = { belowFigure: 24, belowOptions: 14 };

/** Returns the stage above a folded panel's title. A phone's layout always leaves that row free. */
function getStageAboveFold(stage: Size, endsWithOptions: boolean): Size {
  if (stage.width < PHONE.maxWidth) return stage;
  const titleHeight = FOLDED_TITLE_HEIGHT[endsWithOptions ? 'belowOptions' : 'belowFigure'];
  return { ...stage, height: stage.height - titleHeight };
}

/** An attempt has no options, so a figure that leaves room for them at its side is centered. */
export function layoutAttemptBounds(
  stage: Size,
  figure: string,
  isProjector: boolean,
): LessonAreas['bounds'] {
  const { choicesPlacement = 'beside', fillsStage } = findFigure(figure) ?? {};
  const { bounds } = layoutLessonAreas(stage, choicesPlacement, isProjector);
  return fillsStage
    ? extendToStage(bounds, stage)
    : { ...bounds, x: (stage.width - bounds.width) / 2 };
}

export function getFigureVariant(width: number, isProjector: boolean): LayoutVariant {
  if (width < PHONE.maxWidth) return 'article';
  return isProjector ? 'projector' : 'study';
}

import type { FigureProps } from '../../hooks/viewProps';
import type { Figure } from '../../scenario/figures';
import type { LayoutVariant, Size } from '../../scenario/panel';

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

/** On the summary screen a full-width figure is redrawn in the space left beside the text. */
export function layoutSummaryAreas(
  stage: Size,
  choicesPlacement: Figure['choicesPlacement'],
  isProjector = false,
): LessonAreas & { readonly size: Size } {
  const { bounds, aside } = layoutLessonAreas(stage, 'beside', isProjector);
  if (choicesPlacement === 'beside' || stage.width < PHONE.maxWidth)
    return { bounds, aside, size: stage };
  const width = aside.x - PROJECTOR.margin;
  return {
    aside,
    size: { width, height: stage.height },
    bounds: { ...bounds, width: width - PROJECTOR.margin - bounds.x },
  };
}

export function getFigureVariant(width: number, isProjector: boolean): LayoutVariant {
  if (width < PHONE.maxWidth) return 'article';
  return isProjector ? 'projector' : 'study';
}

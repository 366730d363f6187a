import './sheetFigure.css';
import { useEffect, useState } from 'react';
import { usePanelQuery } from '../hooks/queryHooks';
import { useIsCompared, useOrrery, useOrreryState } from '../hooks/useOrrery';
import type { FigureProps, PanelProps } from '../hooks/viewProps';
import type { Size } from '../scenario/format/size';
import type { ViewObject } from '../sim/cluster/inspection/viewObject';
import { focusWorkload } from '../store/actions/focus';
import { findLessonStepAt } from '../store/lessonSteps';
import { findRootWorkload } from '../store/selectors';
import { type State, select } from '../store/store';
import { placeOnStage } from './arrange';
import { CaptionedDrawing, Drawing } from './Drawing';
import { drawMarks } from './drawMarks';
import { fitFluidCanvas, getFluidSize } from './fluidCanvas';
import { interpolateMarks } from './interpolateMarks';
import { BASE_FONT_SIZE } from './kit/kitMark';
import { createLabelMark } from './kit/label';
import type { Mark } from './marks';

/**
 * A figure that draws a few objects as labeled sheets. It has a wide and a narrow layout, scaled to
 * the available space.
 */
export interface SheetSpec {
  /** The name of the figure and of its view model. */
  readonly name: string;
  readonly caption: Readonly<Record<FigureProps['lang'], string>>;
  /** The panel's text while there is nothing to draw, and the reason. */
  readonly empty: Readonly<Record<FigureProps['lang'], readonly [string, why: string]>>;
  /** The figure has no view model and is drawn from a frame's objects. */
  readonly drawsFromFrame?: true;
  /** The layers shown in the panel. */
  readonly panelLayers: readonly string[];
  /** Less than usual, for a figure that must leave room for the users' band or a statechart. */
  readonly minNarrowHeight?: number;
  /** The narrow layout has room for an experiment's controls, as usually only the wide one has. */
  readonly fitsControlsWhenNarrow?: boolean;
  /** Returns the marks of all layers; `getVisibleMarks` filters them. */
  readonly layout: (input: SheetInput) => Mark[];
}

export interface SheetInput extends Pick<FigureProps, 'instant' | 'show' | 'lang'> {
  readonly isNarrow: boolean;
  /** In the kit's units. Defaults to the smallest. */
  readonly canvas?: Size;
  /** An experiment's controls, which a figure with the layer `controls` must draw. */
  readonly controls?: FigureProps['controls'];
}

/** The part of a spec that a figure without a panel needs. */
type FigureSpec = Pick<SheetSpec, 'minNarrowHeight' | 'fitsControlsWhenNarrow' | 'layout'>;

/**
 * For a layout that decides by itself what a step shows: names the layer of each thing, by which a
 * question finds its candidates. `layers` has the layer for each kind of entity.
 */
export function nameLayers(
  marks: readonly Mark[],
  layers: Readonly<Record<string, string>>,
  show: ReadonlySet<string>,
): Mark[] {
  return marks.map((mark) => {
    const layer = layers[mark.target?.entity.split('/')[0] ?? ''] ?? '';
    return show.has(layer) ? { ...mark, layer } : mark;
  });
}

export function getVisibleMarks({ layout }: FigureSpec, input: SheetInput): Mark[] {
  return layout(input).filter(({ layer }) => layer === '' || input.show.has(layer));
}

type SheetLayoutProps = Pick<
  FigureProps,
  'instant' | 'size' | 'bounds' | 'show' | 'transition' | 'lang' | 'selection' | 'controls'
>;

/** Centers the figure in the available space. */
function layoutSheets(
  sheets: FigureSpec,
  { instant, size, bounds, show, transition, lang, selection, controls }: SheetLayoutProps,
) {
  const needsWide = controls !== undefined && !sheets.fitsControlsWhenNarrow;
  const minNarrowHeight = needsWide ? Number.POSITIVE_INFINITY : sheets.minNarrowHeight;
  const { isNarrow, paper, scale } = fitFluidCanvas(bounds, minNarrowHeight);
  const from = getVisibleMarks(sheets, {
    instant,
    show: transition?.fromLayers ?? show,
    lang,
    isNarrow,
    canvas: paper,
    controls,
  });
  const to = transition
    ? getVisibleMarks(sheets, {
        instant: { ...instant, objects: transition.objects },
        show,
        lang,
        isNarrow,
        canvas: paper,
        controls,
      })
    : from;
  const marks = interpolateMarks(from, to, transition?.share ?? 0);
  return placeOnStage({ ...paper, marks }, scale, { size, bounds, selection });
}

export function SheetFigure({
  sheets,
  ...props
}: FigureProps & { readonly sheets: FigureSpec & Pick<SheetSpec, 'caption'> }) {
  return (
    <div className="sheets">
      <Drawing
        className="sheets-drawing"
        caption={sheets.caption[props.lang]}
        {...layoutSheets(sheets, props)}
        draw={drawMarks}
        onSelect={props.onSelect}
        onControl={props.onControl}
      />
    </div>
  );
}

function layoutEmptyState({ empty }: SheetSpec, input: SheetInput): Mark[] {
  const { width, height } = getFluidSize(input);
  const [text, label] = empty[input.lang];
  const item = { id: 'empty', text, label, style: 'middle quiet' };
  return [createLabelMark(item, { x: width / 2, y: height / 2 }, BASE_FONT_SIZE, width)];
}

/** Returns the frame with a figure's own view objects, as a lesson's scene has them. */
export function addViews(
  { at, objects }: PanelProps['instant'],
  views: Iterable<readonly [string, ViewObject]> | undefined,
): PanelProps['instant'] {
  const added = new Map(views);
  const get = (key: string) => added.get(key) ?? objects.get(key);
  return { at, objects: { get, values: () => [...objects.values(), ...added.values()] } };
}

/** Space for the label of the clicked mark. */
const CAPTION_HEIGHT = 24;
const PHONE_HEIGHT = 336;

/** The figure as an Explore panel, for either side of a comparison. */
export function SheetPanel(props: PanelProps & { readonly sheets: SheetSpec }) {
  const isCompared = useIsCompared();
  const { sheets, instant: frame, variant } = props;
  const show = new Set(
    useOrreryState((state) => getLessonLayers(state, sheets.name)) ?? sheets.panelLayers,
  );
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const [selection, setSelection] = useState<string | null>(null);
  const viewModel = usePanelQuery('figureViews', { figure: sheets.name });
  const size: Size = {
    ...props.size,
    height: variant === 'article' ? PHONE_HEIGHT : props.size.height - CAPTION_HEIGHT,
  };
  const instant = sheets.drawsFromFrame ? frame : addViews(frame, viewModel);
  const bounds = { ...size, x: 2, y: 0, width: size.width - 4 };
  const layout =
    sheets.drawsFromFrame || instant.objects.get(sheets.name)
      ? sheets.layout
      : (input: SheetInput) => layoutEmptyState(sheets, input);
  const drawing = layoutSheets(
    { ...sheets, layout },
    { instant, size, bounds, show, lang, selection },
  );
  // The toolbar and the workload view follow the workload that is drawn.
  const workload = drawing.marks.marks
    .flatMap(({ target }) => findRootWorkload(frame.objects, target?.entity ?? '') ?? [])
    .at(-1);
  useEffect(() => {
    if (workload && !isCompared) focusWorkload(store, workload);
  }, [store, workload, isCompared]);
  if (viewModel === undefined) return <div data-busy />;
  function onSelect(id: string | null): void {
    setSelection(id);
    if (id !== null && frame.objects.get(id) !== undefined) select(store, { kind: 'entity', id });
  }
  return (
    <CaptionedDrawing
      caption={sheets.caption[lang]}
      {...drawing}
      selection={selection}
      onSelect={onSelect}
    />
  );
}

/**
 * Returns the current step's layers while the lesson's narration is shown beside its figure in
 * Explore.
 */
export function getLessonLayers({ run, place, instant, branches }: State, name: string) {
  if (run === null || place.page !== 'stage' || branches.current !== 'A') return undefined;
  const { lesson, figure } = run.input.scenario;
  if (figure !== name || (place.fromLessonStep ?? lesson.length) === lesson.length)
    return undefined;
  return lesson[findLessonStepAt(run.lesson.steps, instant.at)]?.scene?.show;
}

import './sheets.css';
import { useEffect, useState } from 'react';
import type { Size } from '../scenario/panel';
import { workloadOf } from '../store/selectors';
import { lessonStepAt } from '../store/steps';
import { type State, select } from '../store/store';
import { useAsked } from './asking';
import { Drawing } from './Drawing';
import { blend, drawMarks, highlighted, type Mark, word } from './marks';
import { useOrrery, useOrreryState } from './orrery';
import type { FigureProps, PanelProps } from './viewProps';

/** A figure of a few objects as sheets with words on them. It is set twice, wide and narrow, and enlarged to its room. */
export interface Sheets {
  /** Of its figure, and of its scenery. */
  readonly name: string;
  readonly caption: Readonly<Record<FigureProps['lang'], string>>;
  /** What stands in its panel while there is nothing to draw, and why. */
  readonly empty: Readonly<Record<FigureProps['lang'], readonly [string, why: string]>>;
  /** It has no scenery: it is drawn from the objects of a frame. */
  readonly isOfFrame?: true;
  /** The layers of its panel. */
  readonly live: readonly string[];
  /** What takes the narrow paper's place in a room that is too small for the wide one, if it can use any shape. */
  readonly paperFor?: (room: Size) => typeof NARROW;
  /** Of all layers: `marksOf` leaves out those that are not shown. */
  readonly layout: (input: SheetInput) => Mark[];
}

export interface SheetInput extends Pick<FigureProps, 'instant' | 'show' | 'lang'> {
  readonly isNarrow: boolean;
  /** Absent = `NARROW` or `WIDE`. */
  readonly paper?: typeof NARROW;
}

/** `type` = the size of ordinary words on it. */
export const WIDE = { width: 1_100, height: 420, type: 20 };
export const NARROW = { width: 358, height: 336, type: 14 };
/** The lesson's sentence stays larger. */
const LARGEST_TYPE = 22;

export function marksOf({ layout }: Sheets, input: SheetInput): Mark[] {
  return layout(input).filter(({ layer }) => layer === '' || input.show.has(layer));
}

type Staged = Pick<
  FigureProps,
  'instant' | 'size' | 'room' | 'show' | 'glide' | 'lang' | 'selection'
>;

/** On the paper whose words come out larger, in the middle of the room. */
function staged(sheets: Sheets, { instant, size, room, show, glide, lang, selection }: Staged) {
  const typeOn = ({ width, height, type }: typeof WIDE) =>
    Math.min(LARGEST_TYPE, type * Math.min(room.width / width, room.height / height));
  const isNarrow = typeOn(WIDE) < Math.min(16, typeOn(NARROW));
  const paper = isNarrow ? (sheets.paperFor?.(room) ?? NARROW) : WIDE;
  const scale = Math.max(0.25, typeOn(paper) / paper.type);
  const from = marksOf(sheets, { instant, show: glide?.shown ?? show, lang, isNarrow, paper });
  const to = glide
    ? marksOf(sheets, {
        instant: { ...instant, objects: glide.objects },
        show,
        lang,
        isNarrow,
        paper,
      })
    : from;
  const left = (room.x + room.width / 2) / scale - paper.width / 2;
  const top = (room.y + room.height / 2) / scale - paper.height / 2;
  const marks = highlighted(blend(from, to, glide?.share ?? 0), selection).map((mark) => ({
    ...mark,
    x: mark.x + left,
    y: mark.y + top,
  }));
  return { scale, marks: { width: size.width / scale, height: size.height / scale, marks } };
}

export function SheetFigure({ sheets, ...props }: FigureProps & { readonly sheets: Sheets }) {
  return (
    <div className="sheets">
      <Drawing
        className="sheets-drawing"
        caption={sheets.caption[props.lang]}
        {...staged(sheets, props)}
        draw={drawMarks}
        onSelect={props.onSelect}
      />
    </div>
  );
}

function vacancy({ empty }: Sheets, { lang, isNarrow }: SheetInput): Mark[] {
  const { width, height, type } = isNarrow ? NARROW : WIDE;
  const [text, label] = empty[lang];
  const words = [word(text, width / 2, height / 2, type, 'middle quiet')];
  return [
    {
      key: 'empty',
      look: 'plain',
      layer: '',
      x: 0,
      y: 0,
      width,
      height,
      words,
      is: { entity: 'empty', label },
    },
  ];
}

/** For what a mark says when it is clicked. */
const LINE = 24;

/** The figure at the cursor of whichever branch. */
export function SheetPanel(props: PanelProps & { readonly sheets: Sheets }) {
  const { sheets, instant: frame, side, variant } = props;
  const show = new Set(useOrreryState((state) => toldLayers(state, sheets.name)) ?? sheets.live);
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const [selection, setSelection] = useState<string | null>(null);
  const scenery = useAsked('scenery', { figure: sheets.name }, side);
  const size: Size = {
    ...props.size,
    height: variant === 'article' ? NARROW.height : props.size.height - LINE,
  };
  const instant = sheets.isOfFrame ? frame : { at: frame.at, objects: new Map(scenery) };
  const room = { ...size, x: 2, y: 0, width: size.width - 4 };
  const layout =
    sheets.isOfFrame || instant.objects.get(sheets.name)
      ? sheets.layout
      : (input: SheetInput) => vacancy(sheets, input);
  const drawn = staged({ ...sheets, layout }, { instant, size, room, show, lang, selection });
  // The toolbar and the workload view take up what is drawn.
  const workload = drawn.marks.marks
    .flatMap(({ is }) => workloadOf(frame.objects, is?.entity ?? '') ?? [])
    .at(-1);
  useEffect(() => {
    if (workload && side === 'own') store.setState({ workload });
  }, [store, workload, side]);
  if (scenery === undefined) return <div data-busy />;
  function onSelect(id: string | null): void {
    setSelection(id);
    if (id !== null && frame.objects.get(id) !== undefined) select(store, { kind: 'entity', id });
  }
  return (
    <div className="sheets live">
      <Drawing
        className="sheets-drawing"
        caption={sheets.caption[lang]}
        {...drawn}
        draw={drawMarks}
        onSelect={onSelect}
      />
      <p aria-live="polite">
        {drawn.marks.marks.find(({ is }) => is?.entity === selection)?.is?.label}
      </p>
    </div>
  );
}

/** While the lesson's sentence stands beside its picture, the picture has what that names. */
export function toldLayers({ run, place, instant, branches }: State, name: string) {
  if (run === null || place.page !== 'stage' || branches.current !== 'A') return undefined;
  const { lesson, figure } = run.input.scenario;
  if (figure !== name || (place.cameFrom ?? lesson.length) === lesson.length) return undefined;
  return lesson[lessonStepAt(run.lesson.steps, instant.at)]?.scene?.show;
}

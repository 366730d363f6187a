import '../cluster.css';
import './gate.css';
import { useState } from 'react';
import type { Size } from '../../../../scenario/panel';
import { lessonStepAt } from '../../../../store/steps';
import { changeView, select } from '../../../../store/store';
import { useAsked } from '../../../../ui/asking';
import { Drawing } from '../../../../ui/Drawing';
import { useOrrery, useOrreryState } from '../../../../ui/orrery';
import type { FigureProps, PanelProps } from '../../../../ui/viewProps';
import { drawCluster } from '../drawCluster';
import { layoutGate, liveLayers, scaleIn } from './gateLayout';
import { texts } from './gateTexts';

/** The request pipeline as a lesson's picture. */
export default function GateFigure(props: FigureProps) {
  const { instant, show, ever = show, glide, lang, variant, onSelect } = props;
  const [gate, coming] = [instant.objects.get('gate'), glide?.objects.get('gate')];
  if (gate?.kind !== 'gate') return null;
  const next = coming?.kind === 'gate' ? { gate: coming, share: glide?.share ?? 0 } : null;
  const scale = scaleIn(props.room, ever, show);
  const onPaper = ({ width, height }: Size) => ({ width: width / scale, height: height / scale });
  const room = { ...onPaper(props.room), x: props.room.x / scale, y: props.room.y / scale };
  const size = onPaper(props.size);
  return (
    <div className={`cluster-map gate-map story ${variant}`}>
      <Drawing
        className="cluster-drawing"
        caption={texts[lang].caption}
        marks={layoutGate({ ...props, size, room, gate, ever, next, texts: texts[lang] })}
        draw={drawCluster}
        scale={scale}
        onSelect={onSelect}
      />
    </div>
  );
}

/** With less room than this it is drawn smaller. */
const LEAST = { width: 980, height: 420 };
/** For what a mark says when it is clicked. */
const LINE = 44;

/** The picture of the lesson's step at the cursor of whichever branch. */
export function GatePicture({ size, side, variant }: PanelProps) {
  const lang = useOrreryState(({ view }) => view.lang);
  const layers = useOrreryState(({ run, place, instant }) => {
    if (run === null) return undefined;
    const { lesson } = run.input.scenario;
    // The closing task is set on the last picture, whenever its deeds are done.
    const isTask = place.page === 'stage' && place.cameFrom === lesson.length;
    return lesson.at(isTask ? -1 : lessonStepAt(run.lesson.steps, instant.at))?.scene?.show;
  });
  const { store } = useOrrery();
  const [selection, setSelection] = useState<string | null>(null);
  const gate = new Map(useAsked('scenery', { figure: 'gate' }, side)).get('gate');
  if (gate?.kind !== 'gate') return <div data-busy />;
  /** The server, its switches and its file lead to its card, where they can be changed. */
  const onSelect = (id: string | null) => {
    setSelection(id);
    const setting = id === 'token-file' ? 'tokens' : (id?.match(/^switch-(.+)/)?.[1] ?? '');
    if (side !== 'own' || (setting === '' && id !== gate.id)) return;
    select(store, { kind: 'entity', id: gate.id });
    changeView(store, { setting, inspectorOpen: true, hint: false });
  };
  const show = liveLayers(layers ?? [], gate);
  const isNarrow = size.width < 620;
  const height = variant === 'article' ? 404 : size.height - LINE;
  const scale = Math.max(
    0.5,
    isNarrow
      ? Math.min(1, height / 404)
      : Math.min(1, size.width / LEAST.width, height / LEAST.height),
  );
  const paper = {
    width: Math.floor(isNarrow ? size.width : size.width / scale),
    height: Math.floor(height / scale),
  };
  const margin = isNarrow ? 1 : 16;
  const room = { ...paper, x: margin, y: 0, width: paper.width - 2 * margin };
  const marks = layoutGate({
    gate,
    size: paper,
    room,
    show,
    ever: show,
    next: null,
    selection,
    texts: texts[lang],
  });
  return (
    <div className="cluster-map gate-map story">
      <Drawing
        className="cluster-drawing"
        caption={texts[lang].caption}
        marks={marks}
        draw={drawCluster}
        scale={scale}
        onSelect={onSelect}
      />
      <p aria-live="polite">{marks.things.find(({ id }) => id === selection)?.label}</p>
    </div>
  );
}

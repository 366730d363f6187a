import { useState } from 'react';
import { select } from '../../../store/store';
import { useAsked } from '../../../ui/asking';
import { Drawing } from '../../../ui/Drawing';
import { drawMarks, highlighted } from '../../../ui/marks';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { toldLayers } from '../../../ui/Sheets';
import type { PanelProps } from '../../../ui/viewProps';
import { sheets } from './CloudFigure';
import { borderLayout } from './cloudLayout';
import { texts } from './cloudTexts';
import { Deeds } from './ProviderCard';

/** Beside the drawing, for its outlines; under it, for the why and for each row of buttons. */
const SPARE = { width: 2, why: 26, row: 36, wall: 50 };
/** All buttons in one row. */
const BUTTONS = { study: 620, article: 620, projector: 900 };
/** The largest is taken that has room and costs no word. */
const TYPES = [22, 20, 18, 17, 16, 15];

/** The figure at the cursor, as large as its room, and what can be done to the provider. */
export default function CloudPanel({ instant, side, size, variant, isHalf }: PanelProps) {
  const { store } = useOrrery();
  const say = texts[useOrreryState(({ view }) => view.lang)];
  const show = new Set(useOrreryState((state) => toldLayers(state, sheets.name)) ?? sheets.live);
  const [chosen, choose] = useState<string | null>(null);
  const view = new Map(useAsked('scenery', { figure: sheets.name }, side)).get(sheets.name);
  if (view?.kind !== 'border') return <div data-busy />;
  const isPage = variant === 'article';
  const width = Math.min(1_300, size.width - SPARE.width);
  const row = variant === 'projector' ? SPARE.wall : SPARE.row;
  const foot = isHalf ? 0 : SPARE.why + Math.ceil(BUTTONS[variant] / size.width) * row;
  const height = isPage ? 460 : size.height - foot;
  // An Event on one side would put the rows of two branches out of line.
  if (isHalf) show.delete('event');
  const isBare = isHalf && width < 620;
  const sight = { view, at: instant.at, flights: [], show, say };
  const laid = (type: number) =>
    borderLayout(sight, { width, height, type, scrolls: true, isBare });
  const wordsIn = ({ marks }: typeof least) => marks.flatMap(({ words = [] }) => words).length;
  const least = laid(14);
  const drawn =
    TYPES.filter((type) => width >= (isBare ? 21 : 44) * type)
      .map(laid)
      .find((one) => one.height <= height + 1 && wordsIn(one) >= wordsIn(least)) ?? least;
  const lit = drawn.marks.find(({ is }) => is?.entity === chosen);
  const marks = highlighted(drawn.marks, chosen);
  function onSelect(id: string | null): void {
    choose(id === chosen ? null : id);
    if (id !== null && instant.objects.get(id)) select(store, { kind: 'entity', id });
  }
  const machine = view.bands
    .find(({ ware }) => ware === 'machines')
    ?.pairs.flat()
    .find(({ id }) => id === chosen)?.name;
  return (
    <div className="sheets live provider" style={isPage ? undefined : { height: size.height }}>
      <div>
        <Drawing
          className="sheets-drawing"
          caption={say.caption}
          marks={{ ...drawn, marks }}
          scale={1}
          draw={drawMarks}
          onSelect={onSelect}
        />
      </div>
      <footer>
        <p aria-live="polite">{lit?.is?.label ?? (isHalf ? '' : say.hint)}</p>
        {!isHalf && <Deeds machine={machine} />}
      </footer>
    </div>
  );
}

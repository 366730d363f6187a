import { useState } from 'react';
import { select } from '../../../store/store';
import { useAsked } from '../../../ui/asking';
import { Drawing } from '../../../ui/Drawing';
import { drawMarks } from '../../../ui/marks';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { toldLayers } from '../../../ui/Sheets';
import type { PanelProps } from '../../panel';
import { sheets } from './CloudFigure';
import { borderLayout } from './cloudLayout';
import { texts } from './cloudTexts';
import { Deeds } from './ProviderCard';

/** Beside the drawing, for a scroll bar; under it, for the why and for each row of buttons. */
const SPARE = { width: 16, why: 48, row: 36 };
/** All buttons in one row. */
const BUTTONS = { study: 620, article: 620, projector: 900 };

/** The figure at the cursor, as large as its room, and what can be done to the provider. */
export default function CloudPanel({ instant, side, size, variant }: PanelProps) {
  const { store } = useOrrery();
  const say = texts[useOrreryState(({ view }) => view.lang)];
  const show = new Set(useOrreryState((state) => toldLayers(state, sheets.name)) ?? sheets.live);
  const [chosen, choose] = useState<string | null>(null);
  const view = new Map(useAsked('scenery', { figure: sheets.name }, side)).get(sheets.name);
  if (view?.kind !== 'border') return <div data-busy />;
  const isPage = variant === 'article';
  const rows = side === 'own' ? Math.ceil(BUTTONS[variant] / size.width) : 0;
  const drawn = borderLayout(
    { view, at: instant.at, flights: [], show, say },
    {
      width: Math.min(1_300, size.width - (isPage ? 0 : SPARE.width)),
      height: isPage ? 460 : size.height - SPARE.why - rows * SPARE.row,
      type: variant === 'projector' ? 18 : size.width < 900 ? 14 : 16,
      scrolls: true,
    },
  );
  const lit = drawn.marks.find(({ is }) => is?.entity === chosen);
  const marks = drawn.marks.map((one) => (one === lit ? { ...one, look: `${one.look} lit` } : one));
  function onSelect(id: string | null): void {
    choose(id === chosen ? null : id);
    if (id !== null && instant.objects.get(id)) select(store, { kind: 'entity', id });
  }
  const machine = /^(?:machine |node\/|no node )(.+)/.exec(lit?.key ?? '')?.[1];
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
        <p aria-live="polite">{lit?.is?.label ?? say.hint}</p>
        {side === 'own' && <Deeds machine={machine} />}
      </footer>
    </div>
  );
}

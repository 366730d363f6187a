import './cloud.css';
import { NARROW, SheetFigure, type Sheets, WIDE } from '../../../ui/Sheets';
import type { FigureProps, NumbersOf } from '../../../ui/viewProps';
import { WARES } from '../types';
import { borderLayout, exists } from './cloudLayout';
import { texts } from './cloudTexts';

export const sheets: Sheets = {
  name: 'cloud',
  caption: { en: texts.en.caption, ko: texts.ko.caption },
  empty: { en: texts.en.empty, ko: texts.ko.empty },
  live: [...WARES, 'calls', 'event'],
  layout({ instant: { objects, at }, show, lang, isNarrow }) {
    const view = objects.get('cloud');
    if (view?.kind !== 'border') return [];
    const flights = [...objects.values()].filter((one) => one.kind === 'flight');
    const paper = { ...(isNarrow ? NARROW : WIDE), scrolls: false };
    // The way to the numbers stands in the upper corner of a wide stage.
    const air = isNarrow ? 6 : 42;
    const sight = { view, at, flights, show, say: texts[lang] };
    return borderLayout(sight, { ...paper, height: paper.height - air }).marks.map((one) => ({
      ...one,
      y: one.y + air,
    }));
  },
};

export default function CloudFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

export const numbers: NumbersOf = ({ instant, show, lang }) => {
  const view = instant.objects.get('cloud');
  const say = texts[lang];
  const rows = (view?.kind === 'border' ? view.bands : [])
    .filter(({ ware }) => show.has(ware))
    .map(({ ware, pairs, calls, refused }) => [
      say.wares[ware][1]?.[0] ?? ware,
      ...[
        pairs.filter(([inside]) => exists(inside)).length,
        pairs.filter(([, outside]) => exists(outside)).length,
        calls,
        refused,
      ].map(String),
    ]);
  return { ...say.numbers, rows };
};

/** The `services` figure: the first Service that the user made, from selector to endpoints. */

import type { FigureProps } from '../../../hooks/viewProps';
import { centerVertically } from '../../../viz/arrange';
import { getFluidSize, LOW_NARROW_HEIGHT } from '../../../viz/fluidCanvas';
import type { Mark } from '../../../viz/marks';
import { SheetFigure, type SheetInput } from '../../../viz/SheetFigure';
import { layoutService, layoutServicePlaceholders } from './serviceLayout';
import { texts } from './serviceTexts';

export const sheets = {
  caption: { en: texts.en.caption, ko: texts.ko.caption },
  minNarrowHeight: LOW_NARROW_HEIGHT,
  layout: layoutServices,
} as const;

export default function ServicesFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

function layoutServices(input: SheetInput): Mark[] {
  const view = input.instant.objects.get('services');
  const [labels, bounds] = [texts[input.lang], { x: 0, y: 0, ...getFluidSize(input) }];
  if (view?.kind !== 'services') return [];
  const marks =
    view.service === null
      ? layoutServicePlaceholders(bounds, labels)
      : layoutService(view.service, bounds, {
          objects: input.instant.objects,
          lang: input.lang,
          isNarrow: input.isNarrow,
          showsController: input.show.has('controller'),
          showsPorts: input.show.has('ports'),
        });
  return centerVertically(marks, bounds.height);
}

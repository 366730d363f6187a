/**
 * The lesson figure that shows the cluster beside its cloud provider, and the table with the same
 * numbers. `sheets` configures the shared `SheetFigure` component, which draws objects as labeled
 * cards.
 */

import type { FigureProps, NumbersTableBuilder } from '../../../hooks/viewProps';
import { CLOUD_RESOURCE_TYPES } from '../../../sim/kube/config/cloudSpec';
import { FLUID_SIZES, LOW_NARROW_HEIGHT } from '../../../viz/fluidCanvas';
import { measureControlRow } from '../../../viz/kit/controlRow';
import { SheetFigure, type SheetSpec } from '../../../viz/SheetFigure';
import { fitSheetsToControls } from '../../../viz/sheetControls';
import { findCloudView, itemExists } from '../cloudItems';
import { cloudTexts } from '../cloudTexts';
import { layoutProviderFigure } from './layoutProviderFigure';

export const sheets: SheetSpec = {
  name: 'cloud',
  caption: { en: cloudTexts.en.caption, ko: cloudTexts.ko.caption },
  empty: { en: cloudTexts.en.empty, ko: cloudTexts.ko.empty },
  panelLayers: [...CLOUD_RESOURCE_TYPES, 'calls', 'event'],

  layout: layoutProviderFigure,
};

const SHEETS_ABOVE_BAND: SheetSpec = { ...sheets, minNarrowHeight: LOW_NARROW_HEIGHT };

const SHEETS_WITH_FEW_CONTROLS: SheetSpec = { ...sheets, fitsControlsWhenNarrow: true };

export default function CloudProviderFigure(props: FigureProps) {
  const { show, controls } = props;
  // The narrow layout has larger text in a box that is nearly square.
  const hasFewControls =
    controls && measureControlRow(controls).width < FLUID_SIZES.narrow.min.width;
  if (hasFewControls && show.has('nodeObjects') && show.has('call'))
    return <SheetFigure {...props} sheets={SHEETS_WITH_FEW_CONTROLS} />;
  // A lesson that draws requests has the users' band below its figure.
  const spec = props.allLayers?.has('requests') ? SHEETS_ABOVE_BAND : sheets;
  return <SheetFigure {...props} sheets={fitSheetsToControls(spec, props)} />;
}

export const getCloudTable: NumbersTableBuilder = ({ instant, show, lang }) => {
  const view = findCloudView(instant.objects);
  const labels = cloudTexts[lang];
  const rows = (view?.bands ?? [])
    .filter(({ resourceType }) => show.has(resourceType))
    .map(({ resourceType, pairs, calls, refused }) => [
      labels.resourceTypes[resourceType],
      ...[
        pairs.filter(([stored]) => itemExists(stored)).length,
        pairs.filter(([, atProvider]) => itemExists(atProvider)).length,
        calls,
        refused,
      ].map(String),
    ]);
  return { ...labels.numbers, rows };
};

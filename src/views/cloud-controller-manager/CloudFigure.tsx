/** The lesson figure that shows the cluster beside its cloud provider. */

import './cloud.css';
import type { FigureProps, NumbersTableBuilder } from '../../hooks/viewProps';
import { CLOUD_RESOURCE_TYPES } from '../../sim/cloud-controller-manager/types';
import { NARROW_PAPER, SheetFigure, type SheetSpec, WIDE_PAPER } from '../../viz/SheetFigure';
import { itemExists } from './cloudItems';
import { layoutCloud } from './cloudLayout';
import { cloudTexts } from './cloudTexts';

export const sheets: SheetSpec = {
  name: 'cloud',
  caption: { en: cloudTexts.en.caption, ko: cloudTexts.ko.caption },
  empty: { en: cloudTexts.en.empty, ko: cloudTexts.ko.empty },
  panelLayers: [...CLOUD_RESOURCE_TYPES, 'calls', 'event'],
  layout({ instant: { objects, at }, show, lang, isNarrow }) {
    const view = objects.get('cloud');
    if (view?.kind !== 'border') return [];
    const messages = [...objects.values()].filter((item) => item.kind === 'flight');
    const canvas = { ...(isNarrow ? NARROW_PAPER : WIDE_PAPER), canScroll: false };
    // Leave room for the link to the table in the upper corner of a wide figure.
    const topMargin = isNarrow ? 6 : 42;
    const layoutData = { view, at, inFlightMessages: messages, show, labels: cloudTexts[lang] };
    return layoutCloud(layoutData, { ...canvas, height: canvas.height - topMargin }).marks.map(
      (item) => ({
        ...item,
        y: item.y + topMargin,
      }),
    );
  },
};

export default function CloudFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

export const getCloudTable: NumbersTableBuilder = ({ instant, show, lang }) => {
  const view = instant.objects.get('cloud');
  const labels = cloudTexts[lang];
  const rows = (view?.kind === 'border' ? view.bands : [])
    .filter(({ resourceType }) => show.has(resourceType))
    .map(({ resourceType, pairs, calls, refused }) => [
      labels.resourceTypes[resourceType][1]?.[0] ?? resourceType,
      ...[
        pairs.filter(([inside]) => itemExists(inside)).length,
        pairs.filter(([, outside]) => itemExists(outside)).length,
        calls,
        refused,
      ].map(String),
    ]);
  return { ...labels.numbers, rows };
};

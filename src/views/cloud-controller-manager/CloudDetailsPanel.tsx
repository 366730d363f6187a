/** The Explore panel of the cloud provider. */

import './cloud.css';
import { useState } from 'react';
import { usePanelQuery } from '../../hooks/queryHooks';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { PanelProps } from '../../hooks/viewProps';
import { select } from '../../store/store';
import { ExplainedDrawing } from '../../viz/ExplainedDrawing';
import { FLUID_SIZES } from '../../viz/fluidCanvas';
import { BASE_FONT_SIZE } from '../../viz/kit/kitMark';
import { addViews, getLessonLayers } from '../../viz/SheetFigure';
import { cloudTexts } from './cloudTexts';
import { CloudActionButtons } from './ProviderCard';
import { sheets } from './provider/CloudProviderFigure';

/**
 * Space beside the drawing for a scrollbar, and under it for the explanation and each row of
 * buttons.
 */
const RESERVED_SPACE = { width: 12, explanation: 26, row: 36, projectorRow: 50 };
/** The width that all buttons need in a single row. */
const BUTTON_ROW_WIDTH = { study: 700, article: 700, projector: 960 };
/** Rather than shrink below this, the drawing scrolls. */
const MIN_SCALE = { study: 1.25, article: 1, projector: 1.5 };
const MAX_SCALE = 1.6;
/** The panel shows more calls than a lesson, and an Event. */
const CALLS_HEIGHT = 26;
const MAX_HEIGHT = 460;
/** The narrow layout is almost twice as tall, so a panel keeps the wide one as long as it can. */
const MIN_WIDE_WIDTH = { study: 560, article: 620, projector: 620 };

/** Shows the cloud figure at the cursor, as large as fits, with the actions for the provider. */
export default function CloudDetailsPanel({ instant, side, size, variant, isHalf }: PanelProps) {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = cloudTexts[lang];
  const show = new Set(
    useOrreryState((state) => getLessonLayers(state, sheets.name)) ?? sheets.panelLayers,
  );
  const [selectedId, setSelectedId] = useState<string | null>(null);
  const views = usePanelQuery('figureViews', { figure: sheets.name }, side);
  if (views === undefined) return <div data-busy />;
  const width = Math.min(1_300, size.width - RESERVED_SPACE.width);
  const row = variant === 'projector' ? RESERVED_SPACE.projectorRow : RESERVED_SPACE.row;
  const footerHeight = isHalf
    ? 0
    : RESERVED_SPACE.explanation + Math.ceil(BUTTON_ROW_WIDTH[variant] / size.width) * row;
  const height = size.height - footerHeight;
  // An Event on only one side would misalign the rows of two branches.
  if (isHalf) show.delete('event');
  const isNarrow = width < MIN_WIDE_WIDTH[variant];
  const { narrow, wide } = FLUID_SIZES;
  const minWidth = isNarrow ? narrow.min.width : Math.min(width / MIN_SCALE.study, wide.min.width);
  const widest = Math.min(MAX_SCALE, width / minWidth);
  const scale = Math.min(widest, Math.max(MIN_SCALE[variant], height / 400));
  const { min } = isNarrow ? narrow : wide;
  const canvas = {
    width: width / scale - 2,
    height: Math.max(min.height + CALLS_HEIGHT, Math.min(MAX_HEIGHT, height / scale - 2)),
    type: BASE_FONT_SIZE,
  };
  const marks = sheets
    .layout({ instant: addViews(instant, views), show, lang, isNarrow, canvas })
    .map((mark) => ({ ...mark, x: mark.x + 1, y: mark.y + 1 }));
  function onSelect(id: string | null): void {
    setSelectedId(id === selectedId ? null : id);
    if (id !== null && instant.objects.get(id)) select(store, { kind: 'entity', id });
  }
  const machine = selectedId?.match(/^kubelet\/(.+)/)?.[1];
  return (
    <ExplainedDrawing
      className="sheets-drawing"
      caption={labels.caption}
      marks={{ width: canvas.width + 2, height: canvas.height + 2, marks }}
      height={size.height}
      hint={isHalf ? '' : labels.hint}
      {...{ scale, selectedId, onSelect }}
    >
      {!isHalf && <CloudActionButtons machine={machine} />}
    </ExplainedDrawing>
  );
}

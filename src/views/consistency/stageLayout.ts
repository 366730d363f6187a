/** The stores as they fill the stage: each on a plate, drawn as in a lesson, above its answers. */

import type { FigureProps } from '../../hooks/viewProps';
import type { LaneView, ReaderView } from '../../sim/consistency/laneView';
import { area } from '../../viz/geometry';
import { createPlateMark } from '../etcd/ring/partition';
import type { HostLayout } from '../network/cutGeometry';
import { layoutAnswers } from './answerStrip';
import { getCapClass } from './figureCaptions';
import { STORE_FIGURE_TEXTS } from './figureTexts';
import { labTexts } from './labTexts';
import { describeConfiguration, readLabObjects, summarizeReplicas } from './laneSummary';
import { placeNodes } from './storeGeometry';
import { sortBySide } from './storeMarks';
import { layoutRow, type Row } from './storesLayout';

type StageInput = Pick<FigureProps, 'instant' | 'size' | 'variant' | 'lang'>;

export const PLATE_GAP = 10;
/** The stage can be narrower for a moment, while the window is resized. */
const MIN_PLATE_WIDTH = 120;
/** The heights of a plate's parts, in font sizes. A low plate leaves out the later ones. */
const HEIGHTS = { title: 2.7, nodes: 3.8, clients: 4.5, answers: 4.2, values: 1.4 };

export function layoutStage({ instant, size, variant, lang }: StageInput): HostLayout {
  const { lanes, network } = readLabObjects(instant.objects);
  const pitch = size.height / lanes.length;
  const columns = lanes.length > 1 && pitch < (size.width >= 660 ? 160 : 70) ? 2 : 1;
  const width = Math.max(MIN_PLATE_WIDTH, (size.width + PLATE_GAP) / columns - PLATE_GAP);
  const height = (size.height + PLATE_GAP) / Math.ceil(lanes.length / columns) - PLATE_GAP;
  const projected = variant === 'projector' ? Math.min(18, width / 30, height / 12.5) : 0;
  const fontSize = Math.floor(Math.max(12, projected, Math.min(20, width / 46, height / 18)));
  const { title, nodes, ...optional } = HEIGHTS;
  let used = title + nodes;
  const [clients = 0, answers = 0, values = 0] = Object.values(optional).map((part) => {
    if ((used + part) * fontSize > height) return 0;
    used += part;
    return part;
  });
  const unit = height / used;
  const padding = Math.min(1.3 * fontSize, width / 35);
  const r = Math.min(1.6 * unit, width / (3.4 * (lanes[0]?.nodes.length ?? 1)));
  const show = new Set(['details', 'names', 'letters', 'answers', 'owners']);
  if (clients > 0) show.add('readers').add('writers');
  if (values > 0) show.add('values');
  const stores = lanes.map((lane, i) => {
    const [x, y] = [
      (i % columns) * (width + PLATE_GAP),
      Math.floor(i / columns) * (height + PLATE_GAP),
    ];
    const bounds = area(x + padding, y, width - 2 * padding, height);
    const rowY = y + (title + values + nodes / 2 - 0.1) * unit;
    const geometry = placeNodes([sortBySide(lane)], { ...bounds, y: rowY });
    const readers = geometry.nodes.flatMap(
      ({ name }) => lane.witnesses?.readers.find(({ node }) => node === name) ?? [],
    );
    const row: Row = {
      ...{ instant, lang, lane, network, fontSize, r, show, bounds, geometry },
      texts: labTexts[lang],
      figureTexts: STORE_FIGURE_TEXTS[lang],
      readers: readers.map((reader) => hideUsualWait(reader, instant.at)),
      register: readers[0]?.key ?? 'x',
      notes: describeStore(lane, lang),
      footY: rowY + r + 1.3 * unit,
      isStacked: false,
      arrivedMessages: [],
      reducedMotion: false,
    };
    const strip = { ...bounds, y: y + height - 3.6 * fontSize, height: 1.25 * fontSize };
    return {
      hosts: lane.nodes.flatMap(({ id }) => geometry.nodes.find((node) => node.id === id) ?? []),
      marks: [
        createPlateMark(`${lane.id} plate`, area(x, y, width, height)),
        ...layoutRow(row),
        ...(answers > 0 && lane.witnesses ? layoutAnswers(row, lane.witnesses, strip) : []),
      ],
    };
  });
  return { marks: stores.flatMap(({ marks }) => marks), rows: stores.map(({ hosts }) => hosts), r };
}

/** Requests never stop, so the last result stays unless the next takes far longer. */
function hideUsualWait(reader: ReaderView, now: number): ReaderView {
  const { heard, askedAt } = reader;
  return heard && now - (askedAt ?? now) < 2 * heard.took + 100_000
    ? { ...reader, askedAt: null }
    : reader;
}

/** What follows a store's title, most telling first. */
function describeStore(lane: LaneView, lang: StageInput['lang']): string[] {
  const { lost, isLossy } = summarizeReplicas(lane, labTexts[lang]);
  const capClass = getCapClass(lane);
  return [
    ...(isLossy && lost ? [lost] : []),
    capClass
      ? labTexts[lang].tradeOff[capClass]
      : describeConfiguration(lane.protocol, lane.nodes.length),
  ];
}

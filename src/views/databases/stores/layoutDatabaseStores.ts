/** The stores as they fill the stage: each drawn as in a lesson, above its results. */

import type { FigureProps } from '../../../hooks/viewProps';
import type { LaneView, ReaderView } from '../../../sim/databases/laneView';
import { area } from '../../../viz/geometry';
import type { HostLayout } from '../../hosts/cutGeometry';
import { consistencyTexts } from '../consistencyTexts';
import { describeConfiguration, readConsistencyObjects, summarizeReplicas } from '../laneSummary';
import { getCapClass } from './figureCaptions';
import { STORE_FIGURE_TEXTS } from './figureTexts';
import { groupByStore } from './groupByStore';
import { HEIGHTS, layoutStore, STORE_WIDTH } from './layoutStoresFigure';
import { CARD_HEIGHT, describeRequest, describeRow, layoutCards } from './resultCards';
import { layoutSites, type SiteGestures } from './sitesLayout';
import { placeStores } from './storeGeometry';
import { layoutHandleRow } from './storeHandles';

interface DatabaseStoresInput
  extends Pick<FigureProps, 'instant' | 'size' | 'variant' | 'lang'>,
    SiteGestures {
  /** Adds the handles to write, read and set the distance where the stores have no sites. */
  readonly hasHandleRow?: boolean;
  /** Earlier requests belong to a consistency cluster's setup. */
  readonly start?: number | undefined;
}

/** A smaller stage has no row of handles below its stores. */
const MIN_SIZE_FOR_HANDLE_ROW = { width: 560, height: 420 };

export function layoutDatabaseStores(input: DatabaseStoresInput): HostLayout {
  const { instant, size, variant, lang, start = 0 } = input;
  const { lanes, network } = readConsistencyObjects(instant.objects);
  const texts = STORE_FIGURE_TEXTS[lang];
  // The stage can be narrower for a moment, while the window is resized.
  const stage = area(0, 0, Math.max(240, size.width), size.height);
  const sites = layoutSites({ ...input, bounds: stage }, lanes);
  if (sites !== null) return sites;
  const hasRoom =
    size.width >= MIN_SIZE_FOR_HANDLE_ROW.width && size.height >= MIN_SIZE_FOR_HANDLE_ROW.height;
  const handleFont = variant === 'projector' ? 18 : 14;
  const handles =
    input.hasHandleRow && hasRoom && lanes[0]
      ? layoutHandleRow(lanes[0], network, texts, stage, handleFont)
      : [];
  const whole = { ...stage, height: Math.min(size.height, ...handles.map(({ y }) => y - 6)) };
  const { cells } = placeStores(lanes.length, whole, STORE_WIDTH, size.width > 860 ? 24 : 17);
  const stores = lanes.map((lane, i) => {
    const cell = cells[i] ?? whole;
    const fitting = Math.min(
      cell.width / STORE_WIDTH,
      cell.height / (variant === 'projector' ? 20 : 32),
    );
    const fontSize = Math.floor(
      Math.max(cell.width > 600 && cell.height > 260 ? 14 : 12, Math.min(20, fitting)),
    );
    const cardFont = variant === 'projector' ? fontSize : Math.min(15, fontSize);
    const columns = cell.width > 56 * cardFont ? 4 : 2;
    const sent =
      lane.sent?.filter(
        ({ askedAt, heard }) => lane.showsSent && (askedAt ?? heard?.sentAt ?? 0) >= start,
      ) ?? [];
    const cards = sent[0]
      ? sent
          .slice(cell.height < 27 * fontSize ? -columns : -4)
          .map((request) => describeRequest(request, texts))
      : lane.rows.flatMap((row) => (row.offered > 0 ? describeRow(row, lane, texts) : []));
    const cardsHeight = Math.max(1, Math.ceil(cards.length / columns)) * CARD_HEIGHT * cardFont;
    const show = new Set(['details', 'names', 'answers', 'owners', 'places', 'writers']);
    // The class covers a whole partition, during which a consistency cluster's settings change.
    if (start === 0) show.add('letters');
    const isWide = cell.width > 28 * fontSize;
    const readers = isWide && { readers: HEIGHTS.foot };
    // A small store leaves out the later of these. A consistency cluster's goals name the sides and
    // the results.
    const optional = {
      ...(start === 0 && readers),
      headings: HEIGHTS.heading,
      values: HEIGHTS.labels,
      ...(Object.keys(lane.clocks ?? {}).length > 0 && { remarks: HEIGHTS.labels }),
      ...(isWide && { cards: cardsHeight / fontSize }),
      ...readers,
    };
    let free = cell.height / fontSize - HEIGHTS.title - HEIGHTS.nodes;
    for (const [layer, height] of Object.entries(optional)) {
      if (height > free) continue;
      free -= height;
      show.add(layer);
    }
    if (!show.has('readers')) show.delete('writers');
    const bounds = { ...cell, height: cell.height - (show.has('cards') ? cardsHeight : 0) };
    const { marks, geometry } = layoutStore({
      ...{ instant, lang, lane, fontSize, show, bounds, arrivedMessages: [], reducedMotion: false },
      clients: sent[0]
        ? sent.slice(-1)
        : (lane.witnesses ?? []).map((client) => hideUsualWait(client, instant.at)),
      notes: describeStore(lane, lang, start === 0),
    });
    const below = { ...bounds, y: bounds.y + bounds.height };
    const across = Math.min(columns, Math.max(2, cards.length));
    if (show.has('cards')) marks.push(...layoutCards(cards, lane.id, below, across, cardFont));
    return { marks, ...geometry };
  });
  return {
    marks: [
      ...groupByStore(
        lanes,
        stores.map(({ marks }) => marks),
        lang,
      ),
      ...handles,
    ],
    rows: stores.map(({ nodes }) => nodes.toSorted((a, b) => a.name.localeCompare(b.name))),
    r: stores[0]?.r ?? 0,
  };
}

/** Requests never stop, so the last result stays unless the next takes far longer. */
function hideUsualWait(client: ReaderView, now: number): ReaderView {
  const { heard, askedAt } = client;
  return heard && now - (askedAt ?? now) < 2 * heard.took + 100_000
    ? { ...client, askedAt: null }
    : client;
}

/** What follows a store's title, most telling first. */
function describeStore(
  lane: LaneView,
  lang: DatabaseStoresInput['lang'],
  hasClass: boolean,
): string[] {
  // Without a workload, each request brings its own options.
  if (lane.witnesses?.length === 0) return [];
  const { lost, isLossy } = summarizeReplicas(lane, consistencyTexts[lang]);
  const capClass = hasClass && getCapClass(lane);
  return [
    ...(isLossy && lost ? [lost] : []),
    capClass
      ? consistencyTexts[lang].tradeOff[capClass]
      : describeConfiguration(lane.protocol, lane.nodes.length),
  ];
}

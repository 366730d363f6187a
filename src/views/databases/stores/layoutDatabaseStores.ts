/** The stores as they fill the stage: each drawn as in a lesson, above its results. */

import type { FigureProps } from '../../../hooks/viewProps';
import type { LaneView, ReaderView } from '../../../sim/databases/laneView';
import { area, clamp } from '../../../viz/geometry';
import type { HostLayout } from '../../hosts/cutGeometry';
import { consistencyTexts } from '../consistencyTexts';
import { describeConfiguration, readConsistencyObjects, summarizeReplicas } from '../laneSummary';
import { getCapClass } from './figureCaptions';
import { STORE_FIGURE_TEXTS } from './figureTexts';
import { groupByStore } from './groupByStore';
import { layoutStore } from './layoutStoresFigure';
import { CARD_HEIGHT, describeRequest, describeRow, layoutCards } from './resultCards';
import { layoutSites, type SiteGestures } from './sitesLayout';
import { placeStores } from './storeGeometry';
import { layoutHandleRow } from './storeHandles';
import { getMinRowSize, isInnerClient, MAX_ROW_SIZE, ROW_HEIGHTS } from './storeRows';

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

/** In font sizes: a narrower store has no clients and no cards. */
const MIN_WIDTH_FOR_CLIENTS = 28;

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
  const [wide, narrow] = [getMinRowSize(lanes, 'wide'), getMinRowSize(lanes, 'narrow')];
  // A narrow row asks for more spare width, so that stores stand above each other where they can.
  const { cells, fontSize: fitting } = placeStores(lanes.length, whole, [
    { width: wide.width + 7, height: wide.height + CARD_HEIGHT },
    { width: narrow.width + 7, height: narrow.height + 2 * CARD_HEIGHT },
  ]);
  const stores = lanes.map((lane, i) => {
    const cell = cells[i] ?? whole;
    const least = cell.width > 600 && cell.height > 260 ? 14 : 12;
    const fontSize = Math.floor(clamp(fitting, least, variant === 'projector' ? 20 : 16));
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
    const clients = sent[0]
      ? sent.slice(-1)
      : (lane.witnesses ?? []).map((client) => hideUsualWait(client, instant.at));
    const isWide =
      cell.width >= wide.width * fontSize && !clients.some((client) => isInnerClient(client, lane));
    const hasClients = cell.width > MIN_WIDTH_FOR_CLIENTS * fontSize;
    // Beside a wide row, a client's result takes more height than the nodes do.
    const readers = hasClients && { readers: isWide ? ROW_HEIGHTS.heading : ROW_HEIGHTS.foot };
    // A small store leaves out the later of these. A consistency cluster's goals name the sides and
    // the results.
    const optional = {
      headings: ROW_HEIGHTS.heading,
      ...(start === 0 && readers),
      values: ROW_HEIGHTS.label,
      ...(Object.keys(lane.clocks ?? {}).length > 0 && { remarks: ROW_HEIGHTS.label }),
      ...(hasClients && { cards: cardsHeight / fontSize }),
      ...readers,
    };
    let free = cell.height / fontSize - ROW_HEIGHTS.title - ROW_HEIGHTS.nodes;
    for (const [layer, height] of Object.entries(optional)) {
      if (height > free) continue;
      free -= height;
      show.add(layer);
    }
    if (!show.has('readers')) show.delete('writers');
    const room = cell.height - (show.has('cards') ? cardsHeight : 0);
    const height = Math.min(room, MAX_ROW_SIZE.height * fontSize);
    const bounds = { ...cell, y: cell.y + (room - height) / 2, height };
    const { marks, geometry } = layoutStore(
      {
        ...{
          instant,
          lang,
          lane,
          fontSize,
          show,
          bounds,
          arrivedMessages: [],
          reducedMotion: false,
        },
        clients,
        notes: describeStore(lane, lang, start === 0),
      },
      isWide ? 'wide' : 'narrow',
    );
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

/**
 * The picture of the consistency cluster's stores: each is a row of nodes.
 *
 * The distance between sites is not to scale, routine messages are left out, and a one-way cut
 * looks like a full one.
 */

import { min } from 'd3-array';
import type { FigureProps } from '../../../hooks/viewProps';
import type { LaneView, ReaderView } from '../../../sim/databases/laneView';
import { area, areasOverlap, insetArea, type Point } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import { getMinLabelSize, MIN_LABEL_SIZES } from '../../../viz/labelSize';
import { assignLayer, type Mark } from '../../../viz/marks';
import { createOmissionsMark } from '../../../viz/omissions';
import { measureText } from '../../../viz/text';
import { readConsistencyObjects } from '../laneSummary';
import { getCapLabel } from './figureCaptions';
import { layoutMessages } from './figureMessages';
import { layoutRegionTimes } from './regionTimes';
import { layoutSites, type SiteGestures } from './sitesLayout';
import { isClientLeft, layoutWorkloadClient } from './storeClients';
import { groupNodes } from './storeGeometry';
import { layoutCutHandle, layoutPowerHandles } from './storeHandles';
import {
  createStoreContext,
  type FigureInput,
  getProductName,
  getStoreTone,
  type StoreContext,
  type StoreInput,
} from './storeMarks';
import { layoutCuts, layoutNode, layoutPlates, layoutWires } from './storeNetwork';
import { layoutAdditions, layoutSummary, layoutUnreplicatedWrites } from './storeOutcomes';
import { layoutPager, listStorePages, type StorePage } from './storePages';
import { fitRows, isInnerClient, placeNodesInRow, type RowForm } from './storeRows';

const ROW_LAYERS = ['first', 'second', 'third', 'fourth'];

/** A step may show only some of the stores, or only one of two read modes. */
export function isLaneShown({ protocol, order }: LaneView, show: ReadonlySet<string>): boolean {
  if (ROW_LAYERS.some((row) => show.has(row))) return show.has(ROW_LAYERS[order] ?? '');
  if (!show.has('strict') && !show.has('local')) return true;
  const isLinearizable = 'reads' in protocol && protocol.reads === 'linearizable';
  return show.has(isLinearizable ? 'strict' : 'local');
}

const PADDING = 6;
/** The line that counts the clients without room and turns the page, in font sizes. */
const LINE_HEIGHT = 1.3;

type StoresFigureInput = FigureInput & SiteGestures & Pick<FigureProps, 'variant' | 'allLayers'>;

/**
 * The lesson figure, after `turns` presses on its pager. Two stores are there to be compared, so
 * they share a page even if that takes a `scale` below 1.
 */
export function layoutStoresFigure(input: StoresFigureInput, turns = 0) {
  const { instant, show } = input;
  const lanes = readConsistencyObjects(instant.objects).lanes.filter((lane) =>
    isLaneShown(lane, show),
  );
  const least = getMinLabelSize(input.bounds, input.variant);
  const isLegible = ({ scale }: { scale: number }) => scale * least >= MIN_LABEL_SIZES.article;
  const whole = layoutPage(input, lanes, least);
  if (lanes.length <= 2 || isLegible(whole)) return whole;
  const layoutPages = (size: number) =>
    listStorePages(lanes.length, size).map((page) =>
      layoutPage(input, lanes.slice(page.start, page.end), least, page),
    );
  let pages = [whole];
  for (let size = lanes.length - 1; size > 0 && !pages.every(isLegible); size -= 1)
    pages = layoutPages(size);
  return pages[turns % pages.length] ?? whole;
}

function layoutPage(
  input: StoresFigureInput,
  lanes: readonly LaneView[],
  least: number,
  page?: StorePage,
) {
  const { show, allLayers, bounds, lang } = input;
  const isPadded = bounds.width > 600;
  // Every step keeps room for the line, so that the stores do not move when it appears.
  const clientLayers = ['readers', 'writers'].filter((layer) => allLayers?.has(layer));
  const fullest = { ...input, show: new Set([...show, ...clientLayers]) };
  const hasLine =
    page !== undefined ||
    listOmittedClients(fullest, lanes, layoutLanes(fullest, lanes, least, isPadded).marks).length >
      0;
  if (!hasLine) return layoutLanes(input, lanes, least, isPadded);
  // The line takes the padding's room, so that the nodes keep their size.
  const above = { ...bounds, height: bounds.height - LINE_HEIGHT * least };
  const { marks, scale } = layoutLanes({ ...input, bounds: above }, lanes, least, false);
  const fontSize = least / scale;
  const left = min(marks, ({ x }) => x) ?? 0;
  const right = (bounds.x + bounds.width) / scale;
  const line = area(left, (above.y + above.height) / scale, right - left, LINE_HEIGHT * fontSize);
  const clients = listOmittedClients(input, lanes, marks);
  const note = createOmissionsMark({ clients }, { ...line, height: Infinity }, lang, fontSize);
  const pager = page ? layoutPager(page, line, lang, fontSize) : [];
  return { marks: [...marks, ...(note ? [note] : []), ...pager], scale };
}

/** Names each client that a layer asks for and that has no mark, by its node and its store. */
function listOmittedClients(
  { instant, show, lang }: FigureInput,
  lanes: readonly LaneView[],
  marks: readonly Mark[],
): string[] {
  const drawn = new Set(marks.map(({ key }) => key));
  return lanes.flatMap((lane) =>
    lane.nodes
      .flatMap(({ name }) => findClient(instant, lane, name) ?? [])
      .filter((client) => isAskedFor(client, show) && !drawn.has(client.id))
      .map(({ node }) => `${node} · ${lane.title[lang]}`),
  );
}

/** The node's client, if it only reads or only writes. */
function findClient({ objects }: FigureInput['instant'], lane: LaneView, node: string) {
  const client = objects.get(`${lane.id}/c${node.slice(1)}`);
  return client?.kind === 'reader' ? client : undefined;
}

function layoutLanes(
  input: StoresFigureInput,
  lanes: readonly LaneView[],
  least: number,
  isPadded: boolean,
) {
  const sites = layoutSites(input, lanes);
  if (sites !== null) return { marks: sites.marks, scale: 1 };
  const hasInnerClient = lanes.some((lane) => listClients(input, lane).inner.length > 0);
  const { cells, fontSize, form, scale } = fitRows(
    lanes,
    hasInnerClient ? ['narrow'] : ['wide', 'narrow'],
    insetArea(input.bounds, 0, isPadded ? PADDING : 0),
    least,
  );
  const show = new Set([...input.show, 'headings', 'remarks']);
  const marks = lanes.flatMap((lane, i) => {
    const store = { ...input, lane, clients: [], fontSize, bounds: cells[i] ?? input.bounds, show };
    return layoutStore({ ...store, clients: chooseClients(store, form) }, form).marks;
  });
  return { marks, scale };
}

/** `outer` are the first and last nodes' clients. `inner` can fill a layer that those leave empty. */
function listClients({ show, instant }: FigureInput, lane: LaneView) {
  const nodes = groupNodes(lane).flat();
  const all = nodes.flatMap((node) => {
    const client = findClient(instant, lane, node.name);
    // Lessons about distance follow the reader that is far from the leader.
    const isNear = show.has('places') && node.leads;
    return client && (client.writes || !isNear) ? client : [];
  });
  const outer = all.filter((client) => !isInnerClient(client, lane));
  const inner = all.filter(
    (client) => isAskedFor(client, show) && !outer.some(({ writes }) => writes === client.writes),
  );
  return { outer, inner };
}

function isAskedFor({ writes }: ReaderView, show: ReadonlySet<string>): boolean {
  return show.has(writes ? 'writers' : 'readers');
}

/** A store has room for one client in each half. */
function chooseClients(input: StoreInput, form: RowForm): ReaderView[] {
  const { outer, inner } = listClients(input, input.lane);
  if (inner.length === 0) return outer;
  const { geometry } = placeNodesInRow(input, form);
  const isLeft = (client: ReaderView) => isClientLeft(client, geometry.nodes, input.bounds);
  const shown = outer.filter((client) => isAskedFor(client, input.show));
  // A layer's only client comes before another layer's second.
  const ranked = [...shown.slice(0, 1), ...inner, ...shown.slice(1)];
  return [true, false].flatMap((side) => ranked.find((client) => isLeft(client) === side) ?? []);
}

/** One store. The stage draws it too, with the layer `details`. */
export function layoutStore(input: StoreInput, form: RowForm) {
  const { geometry, footY } = placeNodesInRow(input, form);
  const store = createStoreContext(input, geometry, footY);
  const routes = new Map<string, readonly Point[]>();
  const clients = input.clients.flatMap((client) => layoutWorkloadClient(client, store, routes));
  const messages = layoutMessages(store, routes);
  const nodes = geometry.nodes.flatMap((node) => layoutNode(node, store));
  const handles = [...layoutPowerHandles(store), ...layoutCutHandle(store)];
  const { trips, latencies } = layoutRegionTimes(store, messages, handles);
  const isUnderTrip = (mark: Mark) =>
    mark.key.endsWith(' heading') && trips.some((trip) => areasOverlap(trip, mark));
  const marks = [
    ...assignLayer('names', layoutTitle(store)),
    ...layoutPlates(store).filter((mark) => !isUnderTrip(mark)),
    ...layoutWires(store, trips.length > 0),
    ...clients,
    ...layoutCuts(store),
    ...nodes,
    ...assignLayer('places', [...trips, ...latencies]),
    ...assignLayer('alone', layoutUnreplicatedWrites(store)),
    ...assignLayer('list', layoutAdditions(store)),
    ...layoutSummary(store),
    ...messages,
    ...handles,
  ];
  return { marks, geometry };
}

/** The title, the real database behind it, and CP or AP. */
function layoutTitle({
  lane,
  show,
  lang,
  bounds,
  fontSize,
  figureTexts,
  notes,
}: StoreContext): Mark[] {
  const marks: Mark[] = [];
  const y = bounds.y + fontSize;
  const letters =
    show.has('letters') && bounds.width > 20 * fontSize ? getCapLabel(lane, figureTexts) : '';
  const tag = { id: `${lane.id} letters`, text: letters, tone: getStoreTone(lane), isSolid: true };
  const tagSize = measureTag(tag, fontSize);
  const right = bounds.x + bounds.width - (letters === '' ? 0 : tagSize.width + 0.6 * fontSize);
  let { x } = bounds;
  const append = (key: string, text: string, style: string, size: number) => {
    const mark = createLabelMark(
      {
        id: `${lane.id} ${key}`,
        text,
        style,
        ...(notes &&
          key === 'title' && {
            entity: lane.id,
            label: [text, letters, ...notes].filter(Boolean).join(', '),
          }),
      },
      { x, y },
      size,
      right - x,
    );
    marks.push(mark);
    x += mark.width + 0.6 * fontSize;
  };
  if (show.has('names')) {
    const title = lane.title[lang];
    append('title', title, 'strong', 1.1 * fontSize);
    const product = getProductName(lane, lang);
    const mode = product === 'etcd' && 'reads' in lane.protocol ? lane.protocol.reads : '';
    const note = title.toLowerCase().includes(mode) ? product : `${product}, ${mode}`;
    if (note !== '' && x + measureText(note, fontSize) <= right)
      append('product', note, 'quiet', fontSize);
  }
  if (letters !== '') marks.push(createTagMark(tag, { x, y: y - tagSize.height / 2 }, fontSize));
  const text = notes?.find((note) => x + measureText(note, fontSize) <= right);
  const noteX = x + bounds.x + bounds.width - right;
  if (text !== undefined)
    marks.push(
      createLabelMark({ id: `${lane.id} note`, text, style: 'quiet' }, { x: noteX, y }, fontSize),
    );
  return marks;
}

/** The picture of the consistency cluster's stores: side by side, under the same partition. */

import type { FigureProps } from '../../hooks/viewProps';
import type { LaneView, ReaderView } from '../../sim/consistency/laneView';
import { area, type Point } from '../../viz/geometry';
import { createClientMark } from '../../viz/kit/component';
import { createLabelMark } from '../../viz/kit/label';
import { createLinkMark } from '../../viz/kit/link';
import { createLogEntryMark } from '../../viz/kit/member';
import { createTagMark, measureTag, type TagItem } from '../../viz/kit/tag';
import { assignLayer, type Mark } from '../../viz/marks';
import { measureText, wrapText } from '../../viz/text';
import {
  getCapLabel,
  getDurabilityCaption,
  getReaderCaption,
  getStalenessCaption,
} from './figureCaptions';
import { layoutLatencies, layoutMessages } from './figureMessages';
import { readConsistencyObjects } from './laneSummary';
import { layoutSites, type SiteGestures } from './sitesLayout';
import { groupNodes, placeNodes, placeStores } from './storeGeometry';
import { layoutCutHandle, layoutPowerHandles } from './storeHandles';
import {
  createLineMarks,
  createStoreContext,
  type FigureInput,
  getProductName,
  getStoreTone,
  type StoreContext,
  type StoreInput,
} from './storeMarks';
import { layoutCuts, layoutNode, layoutPlates, layoutWires } from './storeNetwork';

const ROW_LAYERS = ['first', 'second', 'third', 'fourth'];

/** A step may show only some of the stores, or only one of two read modes. */
export function isShown({ protocol, order }: LaneView, show: ReadonlySet<string>): boolean {
  if (ROW_LAYERS.some((row) => show.has(row))) return show.has(ROW_LAYERS[order] ?? '');
  if (!show.has('strict') && !show.has('local')) return true;
  const isLinearizable = 'reads' in protocol && protocol.reads === 'linearizable';
  return show.has(isLinearizable ? 'strict' : 'local');
}

/** The least space for a store and its parts, in font sizes. `labels` is a line above and below. */
export const STORE_WIDTH = 30;
export const HEIGHTS = { title: 2.1, heading: 1.6, labels: 2.8, nodes: 4.8, foot: 4.2 };
const MIN_FONT_SIZE = 12;

/** The lesson figure. `scale` is below 1 if the stores do not fit with the smallest type. */
export function layoutStores(input: FigureInput & SiteGestures & Pick<FigureProps, 'variant'>) {
  const { objects } = input.instant;
  const lanes = readConsistencyObjects(objects).lanes.filter((lane) => isShown(lane, input.show));
  const sites = layoutSites(input, lanes);
  if (sites !== null) return { marks: sites.marks, scale: 1 };
  const padding = input.bounds.width > 600 ? 12 : 0;
  const whole = {
    ...input.bounds,
    y: input.bounds.y + padding,
    height: input.bounds.height - 1.5 * padding,
  };
  const { cells } = placeStores(lanes.length, whole, STORE_WIDTH, 21);
  const { width, height } = cells[0] ?? whole;
  const fitting = Math.min(width / STORE_WIDTH, height / 16);
  const scale = Math.max(0.25, Math.min(1, fitting / MIN_FONT_SIZE));
  const marks = lanes.flatMap((lane, i) => {
    const { x, y } = cells[i] ?? whole;
    const largest =
      input.variant === 'projector' ? Math.min(26, height / 21) : Math.min(20, height / 26);
    const fontSize = Math.max(MIN_FONT_SIZE, Math.min(largest, fitting));
    const inset = Math.max(0, width - 56 * fontSize) / 2;
    const bounds = area(
      (x + inset) / scale,
      y / scale,
      (width - 2 * inset) / scale,
      height / scale,
    );
    const show = new Set([...input.show, 'headings']);
    if (!show.has('values') || height > 19 * fontSize || show.has('clocks')) show.add('remarks');
    const nodes = groupNodes(lane).flat();
    const readers = [...new Set([nodes[0], nodes.at(-1)])].flatMap((node) => {
      const reader = objects.get(`${lane.id}/c${node?.name.slice(1)}`);
      // Lessons about distance follow the reader that is far from the leader.
      const isNear = show.has('places') && node?.leads;
      return reader?.kind === 'reader' && (reader.writes || !isNear) ? reader : [];
    });
    return layoutStore({ ...input, lane, readers, fontSize, bounds, show }).marks;
  });
  return { marks, scale };
}

/** One store. The stage draws it too, with the layer `details`. */
export function layoutStore(input: StoreInput) {
  const { lane, show, bounds, fontSize } = input;
  const isStage = show.has('details');
  const top = bounds.y + HEIGHTS.title * fontSize;
  const bottom =
    bounds.y + bounds.height - (isStage && !show.has('readers') ? 0 : HEIGHTS.foot * fontSize);
  const hasTwoLines = isStage || ['clocks', 'owners', 'places'].some((layer) => show.has(layer));
  const hasValues = show.has('values');
  const lines =
    Number(hasValues || !isStage) + Number(hasValues && hasTwoLines && show.has('remarks'));
  const margin = ((lines * HEIGHTS.labels) / 2 + 0.3) * fontSize;
  const groups = groupNodes(lane);
  const heading = show.has('headings') && groups.length > 1 ? HEIGHTS.heading * fontSize : 0;
  const plates = area(bounds.x, top, bounds.width, Math.max(0, bottom - top));
  const geometry = placeNodes(groups, plates, { top: margin + heading, bottom: margin }, fontSize);
  const store = createStoreContext(input, geometry, bottom + 0.6 * fontSize);
  const routes = new Map<string, readonly Point[]>();
  const clients = input.readers.flatMap((reader) => layoutClient(reader, store, routes));
  const messages = layoutMessages(store, routes);
  const nodes = geometry.nodes.flatMap((node) => layoutNode(node, store));
  const marks = [
    ...assignLayer('names', layoutTitle(store)),
    ...layoutPlates(store),
    ...layoutWires(store),
    ...clients,
    ...layoutCuts(store),
    ...nodes,
    ...assignLayer('places', layoutLatencies(store, [...messages, ...nodes])),
    ...assignLayer('alone', layoutUnreplicatedWrites(store)),
    ...assignLayer('list', layoutAdditions(store)),
    ...layoutSummary(store),
    ...messages,
    ...layoutPowerHandles(store),
    ...layoutCutHandle(store),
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

const RESULT_ICONS = { fail: 'cross', stale: 'warning' } as const;

/** A client in a corner below the plates. Adds its wire, which starts at its node, to `routes`. */
function layoutClient(
  reader: ReaderView,
  store: StoreContext,
  routes: Map<string, readonly Point[]>,
): Mark[] {
  const {
    geometry: { nodes, r },
    instant: { at },
    show,
    figureTexts,
    bounds,
    fontSize,
    footY,
  } = store;
  const { id, writes, key } = reader;
  const node = nodes.find(({ name }) => name === reader.node);
  const layer = writes ? 'writers' : 'readers';
  if (node === undefined || !show.has(layer)) return [];
  const name = `${writes ? 'put' : 'get'} ${key}`;
  const width = Math.min(
    bounds.width / 3,
    measureText(`$ ${name}`, fontSize, 'mono') + 1.5 * fontSize,
  );
  const isLeft = node === nodes[0] || node.x < bounds.x + bounds.width / 2;
  const inward = isLeft ? 1 : -1;
  const port = { x: node.x - inward * r, y: node.y };
  const wireX = node.x - inward * Math.min(3.8 * fontSize, 0.62 * store.geometry.slotWidth);
  // The box sits under its wire if its result still fits into its half.
  const corner = isLeft ? bounds.x : bounds.x + bounds.width;
  const slack = bounds.width / (store.readers[1] ? 2 : 1) - width - 10 * fontSize;
  const edge = corner + inward * Math.max(0, Math.min(slack, Math.abs(wireX - corner) - width / 2));
  // A client that runs on the server itself touches it, with no wire in between.
  const isAboard = show.has('aboard') && node === nodes[0];
  const box = isAboard
    ? area(Math.max(bounds.x, port.x - width), node.y - fontSize, width, 2 * fontSize)
    : area(isLeft ? edge : edge - width, footY, width, 2 * fontSize);
  const x = Math.max(box.x + fontSize, Math.min(box.x + width - fontSize, wireX));
  const route = isAboard ? [port, port] : [port, { x, y: port.y }, { x, y: box.y }];
  routes.set(id, route);
  const hasNewResponse = store.arrivedMessages.some(
    ({ type, to }) => type === 'Response' && to === id,
  );
  const caption = getReaderCaption(reader, { figureTexts, at, hasNewResponse, show });
  const result = caption === null ? '' : [caption.heading, ...caption.lines].join(' ');
  const label = figureTexts.readerAt(figureTexts[writes ? 'writer' : 'reader'], node.name, result);
  const entity = 'event' in reader ? `event/${reader.event}` : id;
  const marks = [
    createLinkMark({ id: `${id} link`, route, tone: 'ink' }, 0.6 * fontSize),
    createClientMark({ id, entity, name, label }, box, fontSize),
  ];
  if (caption === null) return assignLayer(layer, marks);
  const { tone, heading, lines } = caption;
  const tag: TagItem = {
    ...{ id: `${id} result`, text: heading, tone },
    ...(tone !== 'ink' && { isSolid: true, ...(slack > 0 && { icon: RESULT_ICONS[tone] }) }),
  };
  const size = measureTag(tag, fontSize);
  const beside = isAboard
    ? { x: box.x, y: box.y - fontSize }
    : { x: edge + inward * (width + 0.5 * fontSize), y: box.y + fontSize };
  const style = isLeft ? '' : 'right';
  return assignLayer(layer, [
    ...marks,
    tone === 'ink'
      ? createLabelMark({ ...tag, style: `${style} strong` }, beside, 1.1 * fontSize)
      : createTagMark(
          tag,
          { x: beside.x - (isLeft ? 0 : size.width), y: beside.y - size.height / 2 },
          fontSize,
        ),
    createLabelMark(
      { id: `${id} detail`, text: lines.join(' '), style: `${style} quiet` },
      { x: isLeft ? box.x : edge, y: box.y + 2.85 * fontSize },
      fontSize,
      bounds.width / 2,
    ),
  ]);
}

const WRITES_PER_LINE = 15;

/** A square for each write that only the first node has, crossed out once it is lost. */
function layoutUnreplicatedWrites({ lane, show, bounds, footY, fontSize }: StoreContext): Mark[] {
  const lost = lane.durability?.lost ?? 0;
  return Array.from({ length: show.has('alone') ? lost + lane.alone : 0 }, (_, i) => {
    const id = `${lane.id} write ${i}`;
    const x = bounds.x + fontSize * (i % WRITES_PER_LINE);
    const y = footY + fontSize * Math.floor(i / WRITES_PER_LINE);
    const size = 0.8 * fontSize;
    const entry = { id, text: '', state: 'committed', tone: getStoreTone(lane) } as const;
    return i < lost
      ? createLabelMark({ id, text: '', icon: 'cross', tone: 'fail' }, { x, y: y + size / 2 }, size)
      : createLogEntryMark(entry, area(x, y, size, size), 0.7 * fontSize);
  });
}

/** Three items of the list, each at the node that acknowledged it during the partition. */
function layoutAdditions(store: StoreContext): Mark[] {
  const { instant, lane, show, geometry, figureTexts, fontSize } = store;
  const view = instant.objects.get(`additions/${lane.name}`);
  if (!show.has('list') || view?.kind !== 'additions') return [];
  return view.samples.flatMap(({ node: name, value, isLost }) => {
    const node = geometry.nodes.find((candidate) => candidate.name === name);
    if (node === undefined) return [];
    const fate = show.has('lost') ? (isLost ? 'lost' : 'kept') : 'hidden';
    const tag: TagItem = {
      id: `${lane.id} item ${value}`,
      entity: node.id,
      label: figureTexts.addition(value, name, fate),
      text: geometry.slotWidth < 7 * fontSize ? `+${value}` : figureTexts.item(value),
      tone: fate === 'lost' ? 'fail' : getStoreTone(lane),
      isSolid: fate === 'lost',
      ...(fate !== 'hidden' && { icon: isLost ? 'cross' : 'check' }),
    };
    const x = node.x - measureTag(tag, fontSize).width / 2;
    const y = node.y + node.outward * (geometry.r + fontSize) - 0.83 * fontSize;
    return createTagMark(tag, { x, y }, fontSize);
  });
}

/** One sentence about the whole store. */
function layoutSummary({ lane, show, figureTexts, bounds, footY, fontSize }: StoreContext): Mark[] {
  const summary = show.has('lost')
    ? getDurabilityCaption(lane, figureTexts)
    : show.has('stale')
      ? getStalenessCaption(lane, figureTexts)
      : null;
  const hasPile = show.has('alone') && lane.alone + (lane.durability?.lost ?? 0) > 0;
  if (summary === null && !show.has('list') && !hasPile) return [];
  const note = hasPile ? figureTexts.onlyFirst : figureTexts.listNote;
  const { text, tone } = summary ?? { text: note, tone: 'ink' };
  const [size, style] = summary ? [1.2 * fontSize, 'strong tone'] : [fontSize, 'quiet'];
  const indent = hasPile ? (WRITES_PER_LINE + 1) * fontSize : 0;
  return createLineMarks(
    { id: `${lane.id} summary`, style: `middle ${style}`, tone },
    wrapText(text, size, bounds.width - indent, style),
    { x: bounds.x + (bounds.width + indent) / 2, y: footY + fontSize },
    size,
  );
}

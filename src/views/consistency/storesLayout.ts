/** The lesson figure of the lab's stores: one below the other, under the same partition. */

import type { FigureProps } from '../../hooks/viewProps';
import type { LaneView, ReaderView } from '../../sim/consistency/laneView';
import { type Area, area, type Point } from '../../viz/geometry';
import { createFrameMark } from '../../viz/kit/component';
import { createLabelMark } from '../../viz/kit/label';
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
import {
  isConfirmation,
  layoutLatencies,
  layoutMessages,
  type MessagesInput,
} from './figureMessages';
import { STORE_FIGURE_TEXTS } from './figureTexts';
import { labTexts } from './labTexts';
import { formatSpan, readLabObjects } from './laneSummary';
import { groupIntoRegions, placeNodes } from './storeGeometry';
import {
  createClientMarks,
  createLineMarks,
  createReplicaLink,
  createReplicaMarks,
  formatSiblings,
  getMemberRole,
  getProductName,
  getStoreTone,
  type PlacedNode,
  sortBySide,
} from './storeMarks';

type StoresInput = Pick<
  FigureProps,
  'instant' | 'bounds' | 'variant' | 'show' | 'arrivedMessages' | 'reducedMotion' | 'lang'
>;

export interface Row extends MessagesInput, Pick<StoresInput, 'lang'> {
  /** The store's part of the figure. */
  readonly bounds: Area;
  readonly readers: readonly ReaderView[];
  /** The top of what is drawn below the nodes. */
  readonly footY: number;
  /** Whether a client's result is below it instead of beside it. */
  readonly isStacked: boolean;
  /** The first of these that fits follows the title. */
  readonly notes?: readonly string[];
}

const ROW_LAYERS = ['first', 'second', 'third', 'fourth'];

/** A step may show only some of the stores, or only one of two read modes. */
export function isShown({ protocol, order }: LaneView, show: ReadonlySet<string>): boolean {
  if (ROW_LAYERS.some((row) => show.has(row))) return show.has(ROW_LAYERS[order] ?? '');
  if (!show.has('strict') && !show.has('local')) return true;
  const isLinearizable = 'reads' in protocol && protocol.reads === 'linearizable';
  return show.has(isLinearizable ? 'strict' : 'local');
}

/** The layers that draw below the nodes. */
const FOOT_LAYERS = ['readers', 'writers', 'places', 'alone', 'list', 'lost', 'stale'];

const MIN_FONT_SIZE = 12;
/** In a narrower figure, the results do not fit beside the clients. */
const MIN_WIDE_WIDTH = 640;

/** `scale` is below 1 if the stores do not fit with the smallest type. */
export function layoutStores(input: StoresInput): { marks: Mark[]; scale: number } {
  const { instant, show, lang, variant } = input;
  const { lanes, network } = readLabObjects(instant.objects);
  const stores = lanes
    .filter((lane) => isShown(lane, show))
    .map((lane) => ({
      lane,
      groups: show.has('places') ? groupIntoRegions(lane, network) : [sortBySide(lane)],
    }));
  const groups = stores[0]?.groups ?? [];
  const isStacked = input.bounds.width < MIN_WIDE_WIDTH || groups.length === 3;
  // Lengths are in units. The type is one unit large, up to its maximum.
  const headUnits = (show.has('clocks') && show.has('values') ? 7.1 : 5.8) + (groups[1] ? 0.5 : 0);
  const rowUnits = headUnits + (isStacked ? 8.7 : 6.9);
  const fittingUnit = Math.min(
    input.bounds.height / Math.max(1, stores.length) / rowUnits,
    input.bounds.width / (4.2 * (groups.flat().length + groups.length - 1)),
    36,
  );
  const scale = Math.max(0.25, Math.min(1, fittingUnit / MIN_FONT_SIZE));
  const unit = fittingUnit / scale;
  const maxFontSize = variant === 'projector' ? 26 : input.bounds.width < MIN_WIDE_WIDTH ? 14 : 20;
  const fontSize = Math.min(maxFontSize, unit);
  const [left, width] = [input.bounds.x / scale, input.bounds.width / scale];
  const pitch = input.bounds.height / scale / stores.length;
  const hasFoot = FOOT_LAYERS.some((layer) => show.has(layer));
  const height = (hasFoot ? rowUnits : headUnits + 3.5) * unit;
  const marks = stores.flatMap(({ lane, groups }, i) => {
    const top = input.bounds.y / scale + i * pitch + (pitch - height) / 2;
    const rowY = top + headUnits * unit;
    const readers = [...instant.objects.values()].filter(
      (object): object is ReaderView => object.kind === 'reader' && object.lane === lane.name,
    );
    const row: Row = {
      ...input,
      ...{ lane, network, readers, fontSize, isStacked },
      texts: labTexts[lang],
      figureTexts: STORE_FIGURE_TEXTS[lang],
      register: readers[0]?.key ?? 'x',
      r: 1.5 * unit,
      bounds: area(left, top, width, height),
      geometry: placeNodes(groups, area(left, rowY, width, 5.6 * unit)),
      footY: rowY + (isStacked ? 2.7 : 3.3) * unit,
    };
    return layoutRow(row);
  });
  return { marks, scale };
}

/** One store. The stage draws it too, with the layer `details`. */
export function layoutRow(row: Row): Mark[] {
  const clients = new Map<string, Point>();
  const clientMarks = layoutClients(row, clients);
  const messages = layoutMessages(row, clients);
  const { localLinks, remoteLinks, nodes } = row.geometry;
  return [
    ...assignLayer('names', layoutTitle(row)),
    ...assignLayer('places', layoutRegions(row)),
    ...[...localLinks, ...remoteLinks].map(([a, b]) => createReplicaLink(a, b, row)),
    ...layoutPartitionLabel(row),
    ...nodes.flatMap((node) => layoutNode(node, row)),
    ...assignLayer('places', layoutLatencies(row, messages, clientMarks)),
    ...clientMarks,
    ...assignLayer('alone', layoutUnreplicatedWrites(row)),
    ...assignLayer('list', layoutAdditions(row)),
    ...layoutSummary(row),
    ...messages,
  ];
}

/** The title, the real database behind it, and CP or AP. */
function layoutTitle({ lane, show, lang, bounds, fontSize, figureTexts, notes }: Row): Mark[] {
  const marks: Mark[] = [];
  const y = bounds.y + 1.6 * fontSize;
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

/** Names the gap between the sides, unless the space below the nodes is taken. */
function layoutPartitionLabel({ lane, geometry, show, figureTexts, fontSize, r }: Row): Mark[] {
  const [a, b] =
    [...geometry.localLinks, ...geometry.remoteLinks].find(
      ([left, right]) => left.side !== right.side && left.y === right.y,
    ) ?? [];
  if (a === undefined || b === undefined || show.has('alone') || show.has('list')) return [];
  const label = { id: `${lane.id} partition`, text: figureTexts.partition, style: 'middle no' };
  const hasRoom = measureText(label.text, fontSize) < b.x - a.x - 2 * r;
  if (show.has('details') && !(hasRoom && show.has('readers'))) return [];
  const y = a.y + (hasRoom ? 1.5 * fontSize : r + 0.5 * fontSize);
  return [createLabelMark(label, { x: (a.x + b.x) / 2, y }, fontSize)];
}

function layoutRegions({ geometry: { regions, slotWidth }, r, fontSize }: Row): Mark[] {
  const padding = Math.min(slotWidth / 2, 1.7 * r);
  return (regions.length > 1 ? regions : []).flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const width = (others.at(-1) ?? first).x - first.x + 2 * padding;
    const above = r + 1.7 * fontSize;
    const bounds = area(first.x - padding, first.y - above, width, above + 1.35 * r);
    return createFrameMark({ id: `${first.id} region`, title: '', kind: 'zone' }, bounds, fontSize);
  });
}

/**
 * Above a node is its value, or a check mark if it confirmed a write. A node that is not a replica
 * is dotted and shows the hint that it holds. Candidates are another lesson's topic.
 */
function layoutNode(node: PlacedNode, row: Row): Mark[] {
  const { show, arrivedMessages, register, readers, instant, geometry, fontSize, r } = row;
  const { id, x, y } = node;
  const isOutsider = show.has('owners') && (node.owns === false || node.role === 'gateway');
  const role = getMemberRole(node);
  const marks = createReplicaMarks(
    node,
    isOutsider ? 'learner' : role === 'candidate' && !show.has('details') ? 'follower' : role,
    row,
  );
  const at = { x, y: y - r - 0.85 * fontSize };
  const value = isOutsider
    ? (node.hinted?.[0] ?? '')
    : show.has('values')
      ? formatSiblings(node.values) || '–'
      : '';
  if (show.has('copies') && !isOutsider) {
    // The node that distributes a write has it too.
    const hasWrite = arrivedMessages.some((flight) =>
      isConfirmation(flight) ? flight.from === id : flight.type === 'Request' && flight.to === id,
    );
    const check = { id: `${id} value`, text: '✓', style: 'middle strong', layer: 'copies' };
    if (hasWrite) marks.push(createLabelMark(check, at, 1.2 * fontSize));
  } else if (value !== '') {
    const full = `${register}=${value}`;
    const text = measureText(full, fontSize, 'mono') < geometry.slotWidth ? full : value;
    const label = { id: `${id} value`, text, style: 'mono middle', layer: 'values' };
    marks.push(createLabelMark(label, at, fontSize));
  }
  if (show.has('clocks')) {
    const ahead = readers.find((reader) => reader.node === node.name)?.ahead ?? 0;
    const style = `middle ${ahead === 0 ? 'quiet' : 'strong no'}`;
    const clock = {
      id: `${id} clock`,
      text: formatSpan(instant.at + ahead),
      style,
      layer: 'clocks',
    };
    const clockY = at.y - (show.has('values') ? 1.3 * fontSize : 0);
    marks.push(createLabelMark(clock, { x, y: clockY }, fontSize));
  }
  return marks;
}

const RESULT_ICONS = { fail: 'cross', stale: 'warning' } as const;

/** A client at each end of the row, for its side. Adds their ports to `ports`. */
function layoutClients(row: Row, ports: Map<string, Point>): Mark[] {
  const { geometry, readers, show, figureTexts, bounds, fontSize, r, isStacked } = row;
  const { nodes, regions } = geometry;
  return [...new Set([nodes[0], nodes.at(-1)])].flatMap((outer, end) => {
    const reader = show.has('details')
      ? readers[end]
      : readers.find((candidate) => candidate.node === outer?.name);
    const node = nodes.find((candidate) => candidate.name === reader?.node);
    const layer = reader?.writes ? 'writers' : 'readers';
    if (node === undefined || reader === undefined || !show.has(layer)) return [];
    // Lessons about distance follow the reader that is far from the leader.
    const region = regions[1] && regions.find((members) => members.includes(node));
    if (!reader.writes && region?.some(({ leads }) => leads)) return [];
    const { id } = reader;
    const role = reader.writes ? figureTexts.writer : figureTexts.reader;
    const isTight = show.has('details') && bounds.width < 44 * fontSize;
    const name = isTight ? id.slice(id.lastIndexOf('/') + 1) : role;
    const width = measureText(`$ ${name}`, fontSize, 'mono') + 1.7 * fontSize;
    const centerX = isTight ? bounds.x + end * bounds.width : (outer ?? node).x;
    const x = Math.max(bounds.x, Math.min(bounds.x + bounds.width - width, centerX - width / 2));
    // A client that runs on the host itself touches it, with no link in between.
    const isAboard = show.has('aboard');
    const box = area(
      x,
      isAboard ? node.y + r : row.footY,
      width,
      (isStacked ? 1.8 : 2.4) * fontSize,
    );
    ports.set(id, { x: node.x, y: box.y });
    const hasNewResponse = row.arrivedMessages.some(
      ({ type, to }) => type === 'Response' && to === id,
    );
    const at = row.instant.at;
    const caption = getReaderCaption(reader, { figureTexts, at, hasNewResponse, show });
    const result = caption === null ? '' : [caption.heading, ...caption.lines].join(' ');
    const label = figureTexts.readerAt(role, node.name, result);
    const marks = createClientMarks({ id, name, label }, box, node, row);
    if (caption === null) return assignLayer(layer, marks);
    const { tone, heading } = caption;
    const tag: TagItem = {
      ...{ id: `${id} result`, text: heading, tone },
      ...(tone !== 'ink' && { icon: RESULT_ICONS[tone], isSolid: true }),
    };
    const size = measureTag(tag, fontSize);
    const isLeft = end === 0;
    const edges = isStacked ? [x, x + width] : [x + width + 0.7 * fontSize, x - 0.7 * fontSize];
    const edge = edges[end] ?? x;
    const top = isStacked ? box.y + box.height + 0.3 * fontSize : box.y - 0.2 * fontSize;
    const maxWidth = Math.abs(bounds.x + bounds.width / 2 - edge) - 0.2 * fontSize;
    const detail = caption.lines.join(' ');
    const lines = show.has('details') ? [caption.lines[0]?.replace(/,$/, '') ?? ''] : caption.lines;
    const style = isLeft ? '' : 'right';
    return assignLayer(layer, [
      ...marks,
      tone === 'ink'
        ? createLabelMark(
            { ...tag, style: `${style} strong` },
            { x: edge, y: top + size.height / 2 },
            1.2 * fontSize,
          )
        : createTagMark(tag, { x: isLeft ? edge : edge - size.width, y: top }, fontSize),
      ...createLineMarks(
        { id: `${id} detail`, style: `${style} quiet` },
        measureText(detail, fontSize) <= maxWidth ? [detail] : lines,
        { x: edge, y: top + size.height + 0.75 * fontSize },
        fontSize,
      ),
    ]);
  });
}

const WRITES_PER_LINE = 11;

/** Below the first node: a square for each write that only it has, crossed out once it is lost. */
function layoutUnreplicatedWrites({ lane, show, bounds, geometry, fontSize, r }: Row): Mark[] {
  const lost = lane.durability?.lost ?? 0;
  const top = (geometry.nodes[0]?.y ?? 0) + 1.4 * r;
  return Array.from({ length: show.has('alone') ? lost + lane.alone : 0 }, (_, i) => {
    const id = `${lane.id} write ${i}`;
    const x = bounds.x + fontSize * (i % WRITES_PER_LINE);
    const y = top + fontSize * Math.floor(i / WRITES_PER_LINE);
    const size = 0.8 * fontSize;
    const entry = { id, text: '', state: 'committed', tone: getStoreTone(lane) } as const;
    return i < lost
      ? createLabelMark({ id, text: '', icon: 'cross', tone: 'fail' }, { x, y: y + size / 2 }, size)
      : createLogEntryMark(entry, area(x, y, size, size), 0.7 * fontSize);
  });
}

/** Three items of the list, each below the node that acknowledged it during the partition. */
function layoutAdditions(row: Row): Mark[] {
  const { instant, lane, show, geometry, figureTexts, bounds, fontSize, r } = row;
  const view = instant.objects.get(`additions/${lane.name}`);
  if (!show.has('list') || view?.kind !== 'additions') return [];
  return view.samples.flatMap(({ node: name, value, isLost }) => {
    const node = geometry.nodes.find((candidate) => candidate.name === name);
    if (node === undefined) return [];
    const fate = show.has('lost') ? (isLost ? 'lost' : 'kept') : 'hidden';
    const fullText = figureTexts.item(value);
    const tag: TagItem = {
      id: `${lane.id} item ${value}`,
      entity: node.id,
      label: figureTexts.addition(value, name, fate),
      text: bounds.width < MIN_WIDE_WIDTH ? `+${value}` : fullText,
      tone: fate === 'lost' ? 'fail' : getStoreTone(lane),
      isSolid: fate === 'lost',
      ...(fate !== 'hidden' && { icon: isLost ? 'cross' : 'check' }),
    };
    const x = node.x - measureTag(tag, fontSize).width / 2;
    return createTagMark(tag, { x, y: node.y + 1.35 * r }, fontSize);
  });
}

/** One sentence about the whole store. */
function layoutSummary({ lane, show, figureTexts, bounds, footY, fontSize }: Row): Mark[] {
  const summary = show.has('lost')
    ? getDurabilityCaption(lane, figureTexts)
    : show.has('stale')
      ? getStalenessCaption(lane, figureTexts)
      : null;
  if (summary === null && !show.has('list')) return [];
  const { text, tone } = summary ?? { text: figureTexts.listNote, tone: 'ink' };
  const [size, style] = summary ? [1.2 * fontSize, 'strong tone'] : [fontSize, 'quiet'];
  const indent = show.has('alone') ? (WRITES_PER_LINE + 1) * fontSize : 0;
  return createLineMarks(
    { id: `${lane.id} summary`, style: `middle ${style}`, tone },
    wrapText(text, size, bounds.width - indent, style),
    { x: bounds.x + (bounds.width + indent) / 2, y: footY + (show.has('list') ? 2 : 1) * fontSize },
    size,
  );
}
